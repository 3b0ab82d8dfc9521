import { MandateError } from '../../errors.ts'

/**
 * Loads the client of a database, which users install themselves.
 * @throws INVALID_OPTIONS if it is not installed, or fails by itself. Waiting for the server would not help then.
 */
export async function loadClient<Client>(name: string, load: () => Promise<Client>): Promise<Client> {
  try {
    return await load()
  } catch (cause) {
    const { code = '', syscall } = cause as NodeJS.ErrnoException
    // Such as a lack of file descriptors, which may pass.
    if (syscall !== undefined) throw cause
    const message = ['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'].includes(code)
      ? `the package '${name}' is not installed: run \`npm install ${name}\``
      : `the package '${name}' cannot be loaded (${String(cause)}): install it again, or mark it as external in a bundle`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'database', expected: message }, { cause })
  }
}

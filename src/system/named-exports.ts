/** Some bundlers give a CommonJS module that is loaded by `import()` only a default export. */
export function namedExports<Module extends object>(loaded: Module): Module {
  return { ...(Reflect.get(loaded, 'default') as object | undefined), ...loaded }
}

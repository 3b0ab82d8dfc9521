import { LOCK_HASH_LENGTH, LOCK_INFIX } from '../../lock-contract/recognition.ts'

/** `isStoredAsLock()` in SQL. It may run for every row of a large table, where a regular expression would be slow. */
export const storedAsLock = (name: string): string =>
  `(rtrim(right(${name}, ${LOCK_INFIX.length + LOCK_HASH_LENGTH}), '0123456789abcdef') = '${LOCK_INFIX}')`

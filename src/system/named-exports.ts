/** In some bundles, `import()` of a CommonJS module has only a default export. This copies the names out of it. */
export function namedExports<Module extends object>(loaded: Module): Module {
  return { ...(Reflect.get(loaded, 'default') as object | undefined), ...loaded }
}

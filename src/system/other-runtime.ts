/** Returns 'Bun' or 'Deno' when running on one of them, and undefined on Node.js. */
export const otherRuntime = (): string | undefined => ['Bun', 'Deno'].find((name) => name in globalThis)

/** The runtime that stands in for Node.js, or undefined on Node.js itself. */
export const otherRuntime = (): string | undefined => ['Bun', 'Deno'].find((name) => name in globalThis)

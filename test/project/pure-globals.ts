// Part of the pure project (src/tsconfig.json). It stops compiling if a package's typings bring a platform's globals.
// @ts-expect-error The DOM's types must be absent.
export type Dom = typeof document;
// @ts-expect-error Node's types must be absent.
export type Node = typeof process;

// The modules that the build supplies to `bundle.ts` (`scripts/build/sandbox.mjs`).
declare module "quickjs-wasi/quickjs.wasm" {
  const bytes: Uint8Array<ArrayBuffer>;
  export default bytes;
}
declare module "bundled:*" {
  const source: string;
  export default source;
}

// Types for the part of hpack.js that we use. Each direction of a connection needs its own decompressor.
declare module "hpack.js" {
  interface Decompressor {
    write(block: Uint8Array): void;
    /** Decodes the bytes written so far. Throws if they are not a valid header block. */
    execute(): void;
    /** Returns the next header, or null after the last. */
    read(): { readonly name: string; readonly value: string } | null;
  }
  const hpack: {
    readonly decompressor: { create(options: { readonly table: { readonly size: number } }): Decompressor };
  };
  export default hpack;
}

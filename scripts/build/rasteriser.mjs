// Ships resvg, with which the terminal program draws PNG files. Brotli makes it a quarter smaller than the package's
// own compression does, and undoing it takes 20 ms. Compressing takes nine seconds, on a thread of Node's pool.
import { readFileSync, writeFileSync } from "node:fs";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";

const input = "node_modules/@resvg/resvg-wasm/index_bg.wasm";
const output = "dist/resvg.wasm.br";

/** Returns the files that it read and wrote. */
export async function writeRasteriser() {
  writeFileSync(output, await promisify(brotliCompress)(readFileSync(input)));
  return { inputs: [input, "scripts/build/rasteriser.mjs"], outputs: [output] };
}

// Ships resvg, with which the terminal program draws PNG files. Brotli makes it a seventh smaller than the package's
// own compression does, and undoing it takes 20 ms. Its best quality would save another seventh, but takes nine seconds.
import { readFileSync, writeFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";

const input = "node_modules/@resvg/resvg-wasm/index_bg.wasm";
const output = "dist/resvg.wasm.br";

/** Returns the files that it read and wrote. */
export function writeRasteriser() {
  writeFileSync(output, brotliCompressSync(readFileSync(input), { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }));
  return { inputs: [input], outputs: [output] };
}

// Compiles the checker's inner loops to WebAssembly, as a TypeScript module that the tests and every bundle can import.
import { join } from "node:path";
import { main } from "assemblyscript/asc";
import { root } from "../project.mjs";

const flags = "-O3 --noAssert --runtime stub --importMemory --initialMemory 1 --maximumMemory 65536".split(" ");

export async function moduleText() {
  let code;
  const { error, stderr } = await main(
    ["assembly/index.ts", "--baseDir", join(root, "src/simulator/checker/search"), "--outFile", "loops.wasm", ...flags],
    { writeFile: (_, contents) => void (code = contents) },
  );
  if (error) throw new Error(`The inner loops do not compile.\n${stderr}`);
  return `export const wasmBinary = /* @__PURE__ */ Uint8Array.of(${code.join()});\n`;
}

// The checked-in WebAssembly must match its sources.
import { expect, it } from "vitest";

const build: string = "../../../scripts/build/wasm.mjs";

it("the compiled inner loops are up to date (otherwise run `npm run generate`)", async () => {
  const { isWasmCurrent } = (await import(build)) as { isWasmCurrent(): boolean };
  expect(isWasmCurrent()).toBe(true);
});

// The entry point of sandbox.js, the only copy of QuickJS that is shipped. Pages, workers and the terminal program load
// it when they first need it.
import wasm from "quickjs-wasi/quickjs.wasm";
import guest from "bundled:./guest";
import type { CompiledScript } from "../public/kit";
import { createSandboxedScript } from "./sandboxed-script";

/** Returns a script for `loadUserLab` that runs compiled code in a new sandbox. */
export const sandboxedScript = (code: string): Promise<CompiledScript> => createSandboxedScript({ wasm, guest }, code);

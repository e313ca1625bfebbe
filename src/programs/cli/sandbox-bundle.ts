// Loads the pages' sandbox into the terminal program, so that QuickJS ships once.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { decodeUnicode } from "#base/unicode";
import type { CompiledScript } from "#simulator/lab-kit/public/kit";

/** The exports of `lab-kit/sandbox/bundle.ts`. */
type SandboxBundle = () => { sandboxedScript(code: string): Promise<CompiledScript> };

export const sandboxBundlePath = (): string => join(__dirname, "webview/sandbox.js");

export function sandboxedScript(code: string): Promise<CompiledScript> {
  const filename = sandboxBundlePath();
  const source = decodeUnicode(readFileSync(filename)).replace("export default ", '"use strict"; ');
  return (runInThisContext(source, { filename }) as SandboxBundle)().sandboxedScript(code);
}

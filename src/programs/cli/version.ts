// The version of the installed program.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeUnicode } from "#base/unicode";

/** Reads the version from the manifest, which lies beside `dist` in the extension and in the npm package. */
export function installedVersion(): string {
  const manifest = JSON.parse(decodeUnicode(readFileSync(join(__dirname, "../package.json")))) as {
    readonly version: string;
  };
  return manifest.version;
}

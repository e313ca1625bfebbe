// Installs a build in a desktop editor, unless it is there already. Installing replaces the files under open windows.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "#base/errors";

interface Editor {
  readonly command: string;
  /** Runs the editor's launcher, and returns its output. Throws if it fails. */
  readonly run: (args: readonly string[]) => string;
}

/** Returns what to tell the reader. Throws only if the editor is left without the extension. */
export function installBuild({ command, run }: Editor, vsix: string, dataFolder: string): string {
  const installed = (): string | undefined =>
    /^idsrg\.reading-group@\S+/im.exec(run(["--list-extensions", "--show-versions"]))?.[0];
  const record = join(dataFolder, "installed-build");
  const hash = createHash("sha256").update(readFileSync(vsix)).digest("hex");
  const describe = (version: string | undefined): string => JSON.stringify({ command, version, hash });
  const before = installed();
  if (before && existsSync(record) && readFileSync(record, "utf8") === describe(before))
    return "IDSRG Reader is up to date.";
  try {
    run(["--install-extension", vsix, "--force"]);
  } catch (error) {
    if (!installed()) throw error;
    return `${errorMessage(error).trim()}\nIDSRG Reader was not updated. Close every window of the editor, and run npm start again.`;
  }
  mkdirSync(dataFolder, { recursive: true });
  writeFileSync(record, describe(installed()));
  return before
    ? "IDSRG Reader is updated. In each window that was already open, run “Developer: Reload Window”."
    : "IDSRG Reader is installed, and opens with “Start here”.";
}

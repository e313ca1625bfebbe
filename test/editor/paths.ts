// Project paths. These scripts run both from source (under vitest) and from bundles in out/, so paths are resolved from
// the project root, never from a file's own location.
import { existsSync, mkdirSync, mkdtempSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** The project's root: the nearest folder above this file that holds tsconfig.base.json. */
export const projectRoot: string = findRoot(dirname(fileURLToPath(import.meta.url)));

function findRoot(from: string): string {
  let folder = from;
  while (!existsSync(join(folder, "tsconfig.base.json"))) {
    const parent = dirname(folder);
    if (parent === folder) throw new Error(`No tsconfig.base.json in any folder above ${from}`);
    folder = parent;
  }
  return folder;
}

/** Returns the editor's installation folder. Set READER_EDITOR_HOME to share one installation between checkouts. */
export function editorHome(): string {
  return resolve(process.env["READER_EDITOR_HOME"] ?? cachePath("editor"));
}

function withParent(path: string): string {
  mkdirSync(dirname(path), { recursive: true });
  return path;
}

/** Returns a path inside out/, creating its parent folder. */
export const outPath = (...parts: string[]): string => withParent(join(projectRoot, "out", ...parts));

/** Like `outPath`, for large trees. Packaging spends a millisecond on every file that is outside node_modules. */
export const cachePath = (...parts: string[]): string => withParent(join(projectRoot, "node_modules/.cache", ...parts));

/**
 * Creates a temporary folder. Its name is short because the editor puts sockets in it, whose paths are limited to 103
 * bytes on macOS. The path is canonical, because file watchers report neither macOS's link from /var to /private/var
 * nor a Windows short name such as RUNNER~1.
 */
export function temporaryFolder(): string {
  return mkdtempSync(join(realpathSync.native(tmpdir()), "reader-"));
}

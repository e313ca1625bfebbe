// File access for imports, on this computer's file system. The working directory plays the part of the workspace.
import { existsSync, readFileSync } from "node:fs";
import { relative, resolve, sep } from "node:path";
import { decodeText } from "#reading/decode-text";
import type { FileAccess } from "#reading/importer/season/file-access";
import { leavesFolder } from "./files";

export const localFiles: FileAccess<string> = {
  join: resolve,
  // The leading slash makes a Windows path look like the path of a URI.
  pathOf: (path) => resolve(path).replaceAll(sep, "/").replace(/^\/?/, "/"),
  exists: async (path) => existsSync(path),
  read: async (path) => (existsSync(path) ? decodeText(readFileSync(path)) : undefined),
  rootOf: (folder) => (leavesFolder(relative(".", folder)) ? folder : resolve(".")),
};

// Decides whether a workspace's simulation may run directly. Any other runs in the sandbox. The terminal program and
// the publisher have the same rule, in `site/own-code.ts`.
import * as vscode from "vscode";
import { guideFileName } from "../../../reading/session/guide-folder";
import { isSymbolicLink, mayExist, parentOf } from "../../platform/files";

const holdsGuide = (folder: vscode.Uri): Promise<boolean> => mayExist(vscode.Uri.joinPath(folder, guideFileName));

/** Returns false if any of these files in `labs` lies in a guide folder, or is reached through a link. */
export async function areOwnFiles(labs: vscode.Uri, paths: readonly string[]): Promise<boolean> {
  const withFolders = paths.flatMap((path) => path.split("/").map((_, at, names) => names.slice(0, at + 1).join("/")));
  const entries = [...new Set(withFolders)].map((path) => vscode.Uri.joinPath(labs, path));
  const folders = [parentOf(labs), ...entries.map(parentOf)];
  return !(await Promise.all([...folders.map(holdsGuide), ...entries.map(isSymbolicLink)])).includes(true);
}

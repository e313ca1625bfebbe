// Resolves the path in a link as Obsidian and Foam do: from the file that holds the link, from the vault's root, or as
// the end of any file's path.
import * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import { exists, filesUnder, parentOf, statIfExists } from "../platform/files";

/** Returns the vault that a personal folder is in, or else that folder. */
export async function vaultAround(home: vscode.Uri): Promise<vscode.Uri> {
  for (let folder = home; parentOf(folder).path !== folder.path; folder = parentOf(folder))
    if (await exists(vscode.Uri.joinPath(folder, ".obsidian")).catch(ignoring("an unreadable folder is no vault")))
      return folder;
  return home;
}

const isFile = async (uri: vscode.Uri): Promise<boolean> =>
  (((await statIfExists(uri).catch(ignoring("the link stays unresolved")))?.type ?? 0) & vscode.FileType.File) !== 0;

/** A path may omit ".md". `source` is the file that holds the link. */
export async function resolvePath(
  path: string,
  source: vscode.Uri | undefined,
  home: vscode.Uri,
): Promise<vscode.Uri | undefined> {
  const vault = await vaultAround(home);
  const isRelative = /^\.\.?\//.test(path);
  const isAbsolute = path.startsWith("/");
  const folders = [...(source && !isAbsolute ? [parentOf(source)] : []), ...(isRelative ? [] : [vault, home])];
  const spellings = [`${path}.md`, path];
  for (const folder of folders)
    for (const file of spellings.map((each) => vscode.Uri.joinPath(folder, each))) if (await isFile(file)) return file;
  if (isRelative || isAbsolute) return undefined;
  const ends = spellings.map((each) => `/${each}`.normalize().toLowerCase());
  return (await filesUnder(vault)).find((file) =>
    ends.some((end) => file.path.normalize().toLowerCase().endsWith(end)),
  );
}

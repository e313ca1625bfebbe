// Serves a season's files, and the pictures in notes, to a session's page, which has no access to the disk.
import * as vscode from "vscode";
import { isImagePath, pathInSeason } from "#reading/model/destination";
import { findNamedFile } from "#reading/model/file-names";
import { guideName } from "#reading/path/guide";
import { linkedFilesFolder } from "#reading/publishing/audience";
import type { readerHostContract } from "#programs/wire/reader";
import type { RpcHandlers } from "#programs/wire/rpc";
import { openExported } from "../../platform/open-external";
import type { SessionEntry } from "../../library/catalogue";
import type { SessionLibrary } from "../../library/library";
import type { NoteStore } from "../../notes/note-store";
import { readShownPicture } from "../../notes/shown-pictures";
import { exists, listEntries, readImage } from "../../platform/files";
import { openBeside } from "../paper/default-viewer";

async function pathsUnder(folder: vscode.Uri): Promise<readonly string[]> {
  const paths: string[] = [];
  for (const [name, type] of await listEntries(folder)) {
    if (/^\.|^node_modules$/.test(name)) continue;
    const inner = type === vscode.FileType.Directory && (await pathsUnder(vscode.Uri.joinPath(folder, name)));
    paths.push(...(inner ? inner.map((path) => `${name}/${path}`) : [name]));
  }
  return paths;
}

export function localFileHandlers(
  { library, notes }: { readonly library: SessionLibrary; readonly notes: NoteStore },
  entry: () => SessionEntry,
): Pick<RpcHandlers<typeof readerHostContract>, "image" | "openFile"> {
  const locate = async (path: string, guide?: string): Promise<vscode.Uri> => {
    const missing = new Error(vscode.l10n.t("There is no file “{0}” in the season's folder.", path));
    const isBorrowed = entry().session.borrowed?.some((each) => guideName(each) === guide);
    const owner = guide === undefined ? entry() : isBorrowed && (await library.session(guide));
    if (!owner || pathInSeason(path) !== path) throw missing;
    const folder = vscode.Uri.parse(owner.folder, true);
    for (const exact of [vscode.Uri.joinPath(folder, path), vscode.Uri.joinPath(folder, linkedFilesFolder, path)])
      if (await exists(exact)) return exact;
    const found = owner.origin === "workspace" ? findNamedFile(path, await pathsUnder(folder)) : undefined;
    if (found === undefined) throw missing;
    return vscode.Uri.joinPath(folder, found);
  };
  return {
    image: async ({ path, guide, from }) => {
      if (from !== undefined) return { bytes: await readShownPicture({ library, notes }, entry(), from, path) };
      const uri = await locate(path, guide);
      if (!isImagePath(path)) throw new Error(vscode.l10n.t("“{0}” is not an image.", path));
      return { bytes: await readImage(uri) };
    },
    openFile: async ({ path, guide }) => {
      const uri = await locate(path, guide);
      // Only slide decks go to another application, because the system would run a script or a program.
      if (/\.(?:pptx|odp|key)$/i.test(path) && vscode.workspace.isTrusted) await openExported(uri);
      else await openBeside(uri);
    },
  };
}

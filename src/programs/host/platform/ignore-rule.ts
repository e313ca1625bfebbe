// Makes Git ignore a members-only folder before the extension writes into it. See site/write/ignore-rule.ts.
import * as vscode from "vscode";
import { ignoreFile, membersOnlyFolder } from "#reading/publishing/audience";
import { writeUngated } from "./editor-file";
import { exists, statIfExists } from "./files";
import { lazy } from "./lazy";

const parentPath = new RegExp(`^.*/(?:sessions(?:/[^/]+)?|papers)(?=/${membersOnlyFolder}/)`);

/** Does nothing for a file that is not in such a folder. */
export async function ignoreMembersOnly(file: vscode.Uri): Promise<void> {
  const path = parentPath.exec(file.path)?.[0];
  if (path === undefined) return;
  const parent = file.with({ path });
  if (file.scheme === "file" && !(await exists(vscode.Uri.joinPath(parent, membersOnlyFolder))))
    (await lazy.membersOnly?.())?.prepareRepository(parent.fsPath);
  const own = vscode.Uri.joinPath(parent, ignoreFile.name);
  if (!(await statIfExists(own))?.size) await writeUngated(own, ignoreFile.text);
}

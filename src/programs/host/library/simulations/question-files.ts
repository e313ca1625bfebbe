// Stores the questions and answers of each simulation's own tab, in a Markdown file in the personal folder.
import * as vscode from "vscode";
import { describeSaveError } from "#base/save-error";
import { lastThreadIn, withThread } from "#reading/ask/saved-threads";
import { exists, listFolder } from "../../platform/files";
import { SharedTextFiles } from "../../platform/shared-text-file";
import type { NoteFolders } from "../note-folders";
import { isReadByGroup } from "../personal-folder";

const texts = new SharedTextFiles();

const folderIn = (root: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(root, "simulations");

export async function questionFilesIn(root: vscode.Uri): Promise<readonly vscode.Uri[]> {
  const names = (await listFolder(folderIn(root))).filter((name) => name.endsWith(".questions.md"));
  return names.map((name) => vscode.Uri.joinPath(folderIn(root), name));
}

export class QuestionFiles {
  constructor(
    readonly folders: Pick<NoteFolders, "home" | "homes">,
    /** The extension's storage, which takes new files while a group can read the personal folder. */
    readonly storage: vscode.Uri,
  ) {}

  async read(lab: string): Promise<string> {
    return lastThreadIn(await texts.read(await this.#fileOf(lab)));
  }

  async save(lab: string, base: string, thread: string): Promise<void> {
    const file = await this.#fileOf(lab);
    await texts
      .change(file, (text) => withThread(text, base, thread))
      .catch((cause: unknown) => {
        throw new Error(describeSaveError(cause, file.fsPath, "answer"), { cause });
      });
  }

  async #fileOf(lab: string): Promise<vscode.Uri> {
    const fileIn = (root: vscode.Uri): vscode.Uri =>
      vscode.Uri.joinPath(folderIn(root), `${encodeURIComponent(lab)}.questions.md`);
    const { home, homes } = this.folders;
    const isPersonal = homes.some((each) => String(each) === String(home)) && !(await isReadByGroup(home));
    const roots = [...(isPersonal ? homes : []), this.storage];
    for (const root of roots) if (await exists(fileIn(root))) return fileIn(root);
    return fileIn(isPersonal ? home : this.storage);
  }
}

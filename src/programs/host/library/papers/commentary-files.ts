// Finds the file that holds the reader's own commentary on a paper. Its front matter names the paper, so the file may
// be renamed, and serves every session on that paper.
import * as vscode from "vscode";
import { propertyIn } from "#reading/markdown/front-matter";
import type { Reading } from "#reading/model/session";
import { uniquePaperId } from "#reading/papers/identity/paper-session";
import { guessNote, isSamePaper, paperIdOf } from "#reading/papers/identity/resolve-paper";
import type { SessionEntry } from "../catalogue";
import type { NoteFolders } from "../note-folders";
import { isReadByGroup } from "../personal-folder";
import { listFolder, readText, unlessAbsent } from "../../platform/files";

const folderIn = (root: vscode.Uri): vscode.Uri => vscode.Uri.joinPath(root, "commentaries");

export async function commentariesIn(root: vscode.Uri): Promise<readonly vscode.Uri[]> {
  const names = (await listFolder(folderIn(root))).filter((name) => /^[^.].*\.md$/i.test(name));
  return names.toSorted().map((name) => vscode.Uri.joinPath(folderIn(root), name));
}

/** A drafted simulation lies beside its commentary, and beside the guide.md of a commentary that has been shared. */
export const simulationBeside = (file: vscode.Uri, id: string): vscode.Uri =>
  vscode.Uri.joinPath(file, "..", `${id}.lab.ts`);

/** A PDF's fingerprint outlasts a correction of its title. */
export const identityOf = ({ uri, pdf }: SessionEntry, reading: Reading) => ({
  title: reading.title,
  guessed: reading.note === guessNote || undefined,
  paper: paperIdOf(reading, uri),
  pdf: pdf?.fingerprint,
});

function isOn(text: string, entry: SessionEntry, reading: Reading): boolean {
  const { paper, pdf } = identityOf(entry, reading);
  const note = propertyIn(text, "guessed") === "true" ? guessNote : undefined;
  const written = { title: propertyIn(text, "title"), note };
  // An id that comes from a PDF's name may pass to another paper of that name.
  const hasId = propertyIn(text, "paper") === paper && (!entry.pdf || written.title === reading.title);
  return hasId || propertyIn(text, "pdf") === pdf || isSamePaper(written, reading);
}

export class CommentaryFiles {
  constructor(
    readonly folders: Pick<NoteFolders, "home" | "homes">,
    /** The extension's storage, which takes new files while a group can read the personal folder. */
    readonly storage: vscode.Uri,
  ) {}

  async find(entry: SessionEntry, reading: Reading): Promise<vscode.Uri | undefined> {
    for (const root of [...this.folders.homes, this.storage]) {
      const files = await commentariesIn(root);
      const texts = await Promise.all(files.map((file) => unlessAbsent(readText(file))));
      const file = files.find((_, at) => isOn(texts[at] ?? "", entry, reading));
      if (file) return file;
    }
    return undefined;
  }

  /** Returns a name that no other paper's commentary has. */
  async unusedFile({ title }: Reading): Promise<vscode.Uri> {
    const { home, homes } = this.folders;
    const isPersonal = homes.some((each) => String(each) === String(home)) && !(await isReadByGroup(home));
    const folder = folderIn(isPersonal ? home : this.storage);
    const used = (await listFolder(folder)).map((name) => name.toLowerCase().replace(/\.md$/, ""));
    return vscode.Uri.joinPath(folder, `${uniquePaperId(title, new Set(used))}.md`);
  }
}

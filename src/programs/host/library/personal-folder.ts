// Knows whether the personal folder can be used. One that has gone, or that the system refuses, takes no writes,
// because creating it again would split the reader's notes between two folders.
import * as vscode from "vscode";
import { hashText } from "#reading/hash";
import { ignoring } from "#programs/wire/failures";
import { contains, describeRefusal, exists, isSameFolder, parentOf, unlessAbsent, userHome } from "../platform/files";
import { guardWrites, hasSessions, writeWhole } from "../platform/group-gate";
import { errorWithRemedy } from "#base/save-error";
import type { NoteFolders } from "./note-folders";

export interface FolderTrouble {
  readonly kind: "missing" | "refused";
  /** Names the folder, the cause and the remedy. */
  readonly message: string;
}

export class PersonalFolder implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when a trouble begins or ends. */
  readonly onDidChange = this.#changed.event;
  readonly #folders: Pick<NoteFolders, "home">;
  readonly #storage: vscode.Uri;
  readonly #subscriptions: vscode.Disposable;
  /** The names of the markers of the folders that this window has found. */
  readonly #seen = new Set<string>();
  #trouble: FolderTrouble | undefined;

  constructor(folders: Pick<NoteFolders, "home">, storage: vscode.Uri) {
    this.#folders = folders;
    this.#storage = storage;
    this.#subscriptions = vscode.Disposable.from(
      this.#changed,
      guardWrites(async (target) => {
        const trouble = contains(folders.home, target) && !contains(storage, target) && (await this.check());
        if (trouble) throw errorWithRemedy(trouble.message);
      }),
    );
  }

  /** The result of the last check. */
  get trouble(): FolderTrouble | undefined {
    return this.#trouble;
  }

  /** A folder that has never existed is no trouble, and the first write creates it. Never rejects. */
  async check(): Promise<FolderTrouble | undefined> {
    const { home } = this.#folders;
    const trouble = await this.#troubleWith(home).catch((error: unknown): FolderTrouble => ({
      kind: "refused",
      message: describeRefusal(home, error),
    }));
    const hasChanged = trouble?.message !== this.#trouble?.message;
    this.#trouble = trouble;
    if (hasChanged) this.#changed.fire();
    return trouble;
  }

  /** Creates the folder if it is missing, because the reader has asked for that. */
  async startAgain(): Promise<void> {
    if ((await this.check())?.kind !== "missing") return;
    await vscode.workspace.fs.createDirectory(this.#folders.home);
    await this.check();
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  async #troubleWith(home: vscode.Uri): Promise<FolderTrouble | undefined> {
    if (contains(this.#storage, home)) return undefined;
    // The marker is a file, because the global state is shared by remote hosts that have the same paths.
    const name = hashText(String(home));
    const marker = vscode.Uri.joinPath(this.#storage, "homes", name);
    // macOS may refuse to list a folder whose existence it admits.
    if (await unlessAbsent(vscode.workspace.fs.readDirectory(home))) {
      if (!this.#seen.has(name) && this.#seen.add(name) && !(await exists(marker)))
        await writeWhole(marker, String(home)).catch(ignoring("the next window writes the marker"));
      return undefined;
    }
    // Versions of its notes also show that the folder has existed.
    const versions = vscode.Uri.joinPath(this.#storage, "versions", name);
    if (!(await exists(marker)) && !(await exists(versions))) return undefined;
    // A first save may have created the folder, and then its marker, since it was listed.
    if (await unlessAbsent(vscode.workspace.fs.readDirectory(home))) return undefined;
    const message = vscode.l10n.t(
      "Your personal folder, {0}, is missing. Reconnect its drive, or run “Choose Where Notes Are Saved…”.",
      home.fsPath,
    );
    return { kind: "missing", message };
  }
}

/** Ignores which folders are open, so that all windows agree. As in the gate, a home directory does not count. */
export async function isReadByGroup(folder: vscode.Uri): Promise<boolean> {
  const home = userHome();
  const candidates = withAncestors(folder).filter((each) => !home || !isSameFolder(each, home));
  return (await Promise.all(candidates.map(hasSessions))).includes(true);
}

function withAncestors(folder: vscode.Uri): readonly vscode.Uri[] {
  const parent = parentOf(folder);
  return parent.path === folder.path ? [folder] : [folder, ...withAncestors(parent)];
}

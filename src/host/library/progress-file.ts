// Stores the reader's progress in one file beside their personal notes. Reads come from memory, and writes are patches
// to the file's latest content, under its lock. A patch that cannot be written is sent again with the next one.
import * as vscode from "vscode";
import { progressInState } from "../../migrations/state-progress";
import { exists, isSameFolder, listFolder, parentOf, userHome } from "../platform/files";
import { isInGroupFolder } from "../platform/group-gate";
import { SharedTextFiles } from "../platform/shared-text-file";
import type { NoteFolders } from "./note-folders";
import type { ListableStore } from "./progress";
import {
  applyPatch,
  emptyDocument,
  formatDocument,
  importDocument,
  isSameJson,
  parseDocument,
  patchBetween,
  type ProgressDocument,
  type RecordPatch,
} from "./progress-document";

export const progressFileName = "reading-progress.json";

interface Dependencies {
  readonly folders: Pick<NoteFolders, "home">;
  /** Holds the file instead if a group can read the personal folder. */
  readonly storage: vscode.Uri;
  /** The editor's global state. */
  readonly state: ListableStore;
  /** Called when the file turns out to hold progress that this window had not seen. */
  readonly onChange: () => void;
}

export class ProgressFile implements ListableStore {
  readonly #dependencies: Dependencies;
  readonly #files = new SharedTextFiles();
  /** The file's content when it was last read, with every later patch applied. */
  #document: ProgressDocument;
  readonly #unsaved: RecordPatch[] = [];
  #queue: Promise<unknown> = Promise.resolve();
  /** A sync that is queued and has not started, which further callers share. */
  #nextSync: Promise<void> | undefined;

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
    this.#document = this.#inState();
  }

  keys(): readonly string[] {
    return Object.keys(this.#document.records);
  }

  get(key: string): unknown {
    return this.#document.records[key];
  }

  update(key: string, value: unknown): Promise<void> {
    const patch = patchBetween(key, this.get(key), value);
    this.#unsaved.push(patch);
    this.#document = applyPatch(this.#document, patch);
    return this.sync();
  }

  /** Reads the file, and writes whatever it lacks. Creates nothing while there is no progress. */
  sync(): Promise<void> {
    this.#nextSync ??= this.#queue.then(() => {
      this.#nextSync = undefined;
      return this.#sync();
    });
    this.#queue = this.#nextSync.catch(() => {}); // The caller gets the error, and the queue continues.
    return this.#nextSync;
  }

  async #sync(): Promise<void> {
    const { folders, storage, state } = this.#dependencies;
    const { home } = folders;
    const file = vscode.Uri.joinPath((await isReadByGroup(home)) ? storage : home, progressFileName);
    const lastFile = state.get(lastFileKey());
    const hasMoved = lastFile !== file.toString();
    const former = hasMoved && typeof lastFile === "string" ? await this.#readFormer(lastFile) : emptyDocument;
    const patches = [...this.#unsaved];
    await this.#files.change(file, (text) => {
      const stored = parseDocument(text);
      if (!stored) throw new Error(vscode.l10n.t("{0} is damaged. Repair it, or move it to start again.", file.fsPath));
      const merged = [former, this.#inState()].reduce(importDocument, stored);
      this.#show(this.#unsaved.reduce(applyPatch, merged));
      const after = patches.reduce(applyPatch, merged);
      return isSameJson(after, stored) ? text : formatDocument(after);
    });
    this.#unsaved.splice(0, patches.length);
    if (hasMoved) await state.update(lastFileKey(), file.toString());
  }

  #show(document: ProgressDocument): void {
    const hasChanged = !isSameJson(document.records, this.#document.records);
    this.#document = document;
    if (hasChanged) this.#dependencies.onChange();
  }

  #inState(): ProgressDocument {
    return { records: progressInState(this.#dependencies.state), imported: [] };
  }

  /** Reads the file in the previous personal folder. If that fails, the file is merely left behind. */
  async #readFormer(uri: string): Promise<ProgressDocument> {
    const text = await this.#files.read(vscode.Uri.parse(uri)).catch(() => "");
    return parseDocument(text) ?? emptyDocument;
  }
}

/** The global state is shared by all remote hosts, whose paths mean different things. */
const lastFileKey = (): string => `idsrg.progressFile ${vscode.env.remoteName ?? "local"}`;

/** Also finds a group whose folder is not open in this window. As in the gate, a home directory does not count. */
async function isReadByGroup(folder: vscode.Uri): Promise<boolean> {
  const home = userHome();
  const candidates = withAncestors(folder).filter((each) => !home || !isSameFolder(each, home));
  return (await Promise.all([isInGroupFolder(folder), ...candidates.map(hasSeason)])).includes(true);
}

function withAncestors(folder: vscode.Uri): readonly vscode.Uri[] {
  const parent = parentOf(folder);
  return parent.path === folder.path ? [folder] : [folder, ...withAncestors(parent)];
}

async function hasSeason(folder: vscode.Uri): Promise<boolean> {
  const sessions = vscode.Uri.joinPath(folder, "sessions");
  const found = (await listFolder(sessions)).map((name) => exists(vscode.Uri.joinPath(sessions, name, "season.md")));
  return (await Promise.all(found)).includes(true);
}

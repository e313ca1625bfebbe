// Records the versions of notes files as they change, and restores one.
import type * as vscode from "vscode";
import { mergeMissingAnchors, parseAnchorsFile, withRestorationsCounted } from "#reading/notes/anchors-file";
import { fileIdIn } from "#reading/notes/file-identity";
import type { NoteFileContents } from "#reading/notes/notes";
import { mayHaveNotes } from "#reading/notes/notes-file";
import type { NoteFiles } from "../../library/note-locations";
import type { FileCache } from "../../platform/file-cache";
import { SharedTextFiles } from "../../platform/shared-text-file";
import type { NoteIndex } from "../note-index";
import type { PairWriter } from "../pair-writer";
import { NoteNotSavedError } from "../plans/plan";
import type { VersionStore } from "./version-store";

export class NoteHistory implements vscode.Disposable {
  readonly #disk = new SharedTextFiles();
  readonly #files: FileCache;
  readonly #index: NoteIndex;
  readonly #pairs: PairWriter;
  readonly #versions: VersionStore;
  readonly #subscription: vscode.Disposable;

  constructor(files: FileCache, index: NoteIndex, pairs: PairWriter, versions: VersionStore) {
    this.#files = files;
    this.#index = index;
    this.#pairs = pairs;
    this.#versions = versions;
    // A file gets its first version when it first changes, whether through us or through another program.
    this.#subscription = files.onDidChange(({ uri, texts }) => {
      if (!texts) return;
      // A vault's other files may lie beside the notes.
      const isNotes =
        /\.md$/i.test(uri.path) &&
        (index.isNotesFile(uri) || mayHaveNotes(texts.before + texts.after) || fileIdIn(texts.after));
      if (!isNotes && !uri.path.endsWith(".anchors.json")) return;
      for (const text of [texts.before, texts.after]) void versions.tryRecord(index.firstNameOf(uri), text);
    });
  }

  /** Records a file's current content as a version. */
  async record(file: vscode.Uri): Promise<void> {
    await this.#files.update(file);
    await this.#versions.tryRecord(this.#index.firstNameOf(file), await this.#disk.read(file));
  }

  /** Restores an earlier version. The current content is stored as a version first, so that this can be undone. */
  restore({ markdown, anchors }: NoteFiles, contents: NoteFileContents): Promise<void> {
    return this.#pairs.guard(markdown, async () => {
      await this.#files.change(anchors, (text) =>
        parseAnchorsFile(text) && parseAnchorsFile(contents.anchors)
          ? withRestorationsCounted(mergeMissingAnchors(contents.anchors, text), text)
          : text,
      );
      await this.#files.change(markdown, async (text) => {
        await this.#versions.record(this.#index.firstNameOf(markdown), text).catch((error: unknown) => {
          throw new NoteNotSavedError(
            `Could not restore the version, because the current notes could not be backed up: ${String(error)}`,
          );
        });
        return contents.markdown;
      });
    });
  }

  dispose(): void {
    this.#subscription.dispose();
  }
}

// Stores each version of a notes file as an immutable file in the personal store.
// The layout mirrors each notes folder under a hash of its URI:
// versions/<folder>/notes/summer-2021/2-part-time-parliament.md/2030-01-31T10.20.30.456Z.<hash>.md
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { decodeUnicode } from "#base/unicode";
import { hashText } from "#reading/hash";
import { ignoring } from "#programs/wire/failures";
import { compress, decompress } from "#programs/wire/compress";
import { KeyedQueue } from "#programs/wire/queue";
import {
  isIntact,
  nextVersion,
  type FileVersion,
  parseVersionNames,
  sourceFolderFileName,
} from "#reading/notes/versions";
import { expiredVersions, type RetentionPolicy } from "./retention";
import type { PersonalStore } from "../../library/personal-store";
import { writeWhole } from "../../platform/group-gate";

export class VersionStore {
  /** The folder that contains all versions. */
  readonly root: vscode.Uri;
  readonly #store: PersonalStore;
  readonly #log: vscode.LogOutputChannel;
  readonly #queue = new KeyedQueue();
  /** The last recorded text of each file, to skip the common case in which it has not changed. */
  readonly #lastTexts = new Map<string, string>();

  constructor(store: PersonalStore, log: vscode.LogOutputChannel) {
    this.root = vscode.Uri.joinPath(store.storage, "versions");
    this.#store = store;
    this.#log = log;
  }

  /**
   * Records `text` as a version if it has changed. Only logs failures, so that they never block reading or writing
   * notes.
   */
  async tryRecord(file: vscode.Uri, text: string): Promise<void> {
    if (this.#lastTexts.get(file.toString()) === text) return;
    await this.record(file, text).catch((error: unknown) => {
      this.#log.warn(`Could not save a version of ${file.toString(true)}: ${errorMessage(error)}`);
    });
  }

  /** Resolves once `text` is stored as a version, and rejects on failure. Calls for the same file are serialized. */
  record(file: vscode.Uri, text: string): Promise<void> {
    // The times pair a Markdown file's versions with those of its anchors, so they must not depend on the queue.
    const now = Date.now();
    return this.#queue.run(file.toString(), () => this.#saveVersion(file, text, now));
  }

  /** Gives a file that has been moved the versions from its former place, which keeps them too. Only logs failures. */
  async tryCopyHistory(from: vscode.Uri, to: vscode.Uri): Promise<void> {
    const [source, target] = [this.folderOf(from), this.folderOf(to)];
    const copy = async (): Promise<void> => {
      const present = new Set((await this.list(target)).map(({ name }) => name));
      await this.#recordNotesFolder(to);
      for (const { name } of (await this.list(source)).filter((version) => !present.has(version.name)))
        await this.#write(vscode.Uri.joinPath(target, name), await this.#store.read(vscode.Uri.joinPath(source, name)));
    };
    await this.#queue.run(to.toString(), copy).catch((error: unknown) => {
      this.#log.warn(`Could not copy the versions of ${from.toString(true)}: ${errorMessage(error)}`);
    });
  }

  /** Returns the storage folder for a notes file's versions. */
  folderOf(file: vscode.Uri): vscode.Uri {
    const notesFolder = vscode.Uri.joinPath(file, "../..");
    const names = file.path.split("/").slice(-3);
    return vscode.Uri.joinPath(this.root, hashText(notesFolder.toString()), ...names);
  }

  /** The inverse of `folderOf`. Rejects with a user-facing message if the notes file cannot be determined. */
  async fileOf(folder: vscode.Uri): Promise<vscode.Uri> {
    const [locationHash = "", , ...names] = folder.path.slice(this.root.path.length + 1).split("/");
    const notesFolder = await this.#store
      .read(vscode.Uri.joinPath(this.root, locationHash, sourceFolderFileName))
      .then(decodeVersion)
      .then(
        (text) => vscode.Uri.parse(text, true),
        () => undefined,
      );
    if (notesFolder === undefined || hashText(notesFolder.toString()) !== locationHash) {
      throw new Error(
        vscode.l10n.t("Cannot find the notes that these versions belong to. Copy what you need from the text."),
      );
    }
    return vscode.Uri.joinPath(notesFolder, ...names);
  }

  /** Lists the versions in a folder, oldest first. Returns an empty list if the folder does not exist. */
  async list(folder: vscode.Uri): Promise<readonly FileVersion[]> {
    try {
      return parseVersionNames(await this.#store.list(folder));
    } catch (error) {
      const why = errorMessage(error);
      throw new Error(vscode.l10n.t("Could not read the versions of these notes: {0}", why), { cause: error });
    }
  }

  /** Reads a version. Rejects with a user-facing message if it is unreadable or corrupt. */
  async read(folder: vscode.Uri, version: FileVersion): Promise<string> {
    const text = await this.#store
      .read(vscode.Uri.joinPath(folder, version.name))
      .then(decodeVersion)
      .catch(ignoring("an unreadable version is left out"));
    if (text === undefined || !isIntact(version, text)) {
      throw new Error(vscode.l10n.t("This version is damaged. Choose an earlier or a later one."));
    }
    return text;
  }

  async #saveVersion(file: vscode.Uri, text: string, now: number): Promise<void> {
    const folder = this.folderOf(file);
    const versions = await this.list(folder);
    const next = nextVersion(versions, text, now, /\.\w+$/.exec(file.path)?.[0] ?? ".txt");
    if (next !== undefined) {
      if (versions.length === 0) await this.#recordNotesFolder(file);
      await this.#write(vscode.Uri.joinPath(folder, next.name), await encodeVersion(text));
      await this.#prune(folder, [...versions, next], file);
    }
    this.#lastTexts.set(file.toString(), text);
  }

  async #recordNotesFolder(file: vscode.Uri): Promise<void> {
    const notesFolder = vscode.Uri.joinPath(file, "../..");
    const recordUri = vscode.Uri.joinPath(this.root, hashText(notesFolder.toString()), sourceFolderFileName);
    await this.#write(recordUri, notesFolder.toString());
  }

  #write(file: vscode.Uri, content: string | Uint8Array): Promise<void> {
    return this.#store.write(file, (place) => writeWhole(place, content));
  }

  /** Deletes the versions that the user's retention policy does not keep. The default policy keeps all. */
  async #prune(folder: vscode.Uri, versions: readonly FileVersion[], file: vscode.Uri): Promise<void> {
    for (const { name } of expiredVersions(versions, policyFor(file), Date.now()))
      await this.#store.remove(vscode.Uri.joinPath(folder, name));
  }
}

/** Reads the retention policy. The setting is machine-scoped, so an untrusted workspace cannot change it. */
function policyFor(file: vscode.Uri): RetentionPolicy {
  const setting: unknown = vscode.workspace.getConfiguration("idsrg.notes", file).get("versions");
  return setting === "one" || setting === "safe" || setting === "landmarks" ? setting : "all";
}

/** Versions larger than this many bytes are compressed, because each change stores a full copy of the file. */
const uncompressedBytesMax = 20_000;

async function encodeVersion(text: string): Promise<Uint8Array> {
  const bytes = new TextEncoder().encode(text);
  return bytes.length > uncompressedBytesMax ? compress(bytes, "gzip") : bytes;
}

async function decodeVersion(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  // The gzip magic number, which cannot begin valid UTF-8.
  const isCompressed = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return decodeUnicode(isCompressed ? await decompress(bytes, "gzip") : bytes);
}

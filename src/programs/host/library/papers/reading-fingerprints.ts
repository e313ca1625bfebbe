// The fingerprints of readings' PDFs. On a cloud drive, reading a file downloads it, so each is read at most once, and
// only if its size shows that it may matter.
import type * as vscode from "vscode";
import { ignoring } from "#programs/wire/failures";
import { getOrInsert } from "#base/maps";
import { statIfExists } from "../../platform/files";
import { fingerprintsOf } from "./fingerprint";
import type { SessionReading } from "./same-paper";

type FileFinder = (paper: SessionReading) => Promise<vscode.Uri | undefined>;

export class ReadingFingerprints {
  readonly #findFile: FileFinder;
  /** By URI, size and modification time. */
  readonly #byFile = new Map<string, Promise<readonly string[]>>();
  /** By session URI and reading id. */
  readonly #latest = new Map<string, readonly string[]>();

  constructor(findFile: FileFinder) {
    this.#findFile = findFile;
  }

  /** Returns the forms of the fingerprint, the preferred one first. A file whose size is not in `sizes` is not read. */
  async of(
    paper: SessionReading & { readonly file?: vscode.Uri },
    sizes?: ReadonlySet<number>,
  ): Promise<readonly string[]> {
    const file = sizes?.size === 0 ? undefined : (paper.file ?? (await this.#findFile(paper)));
    const stat = file && (await statIfExists(file).catch(ignoring("an unreadable PDF is reported when it is opened")));
    if (!file || !stat) return this.known(paper);
    const key = `${String(file)} ${stat.size} ${stat.mtime}`;
    const isWanted = sizes?.has(stat.size) ?? true;
    const forms = await (isWanted ? getOrInsert(this.#byFile, key, () => fingerprintsOf(file)) : this.#byFile.get(key));
    if (forms?.length === 0) this.#byFile.delete(key);
    this.#latest.set(keyOf(paper), forms ?? []);
    return this.known(paper);
  }

  /** Like `of`, but makes no request. */
  known(paper: SessionReading): readonly string[] {
    return [this.#latest.get(keyOf(paper)) ?? [], paper.entry.pdf?.fingerprint ?? []].flat();
  }
}

/** Includes the title and the file, because a reading's id may pass to another paper. */
function keyOf({ entry, reading }: SessionReading): string {
  const { title, file } = entry.session.readings.find(({ id }) => id === reading) ?? {};
  return JSON.stringify([entry.uri, reading, title, file]);
}

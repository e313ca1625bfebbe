// Keeps the text of the user's PDFs searchable. The extension host never parses a PDF, so a webview extracts the text,
// which is then cached in the extension's storage until the file changes.
import * as vscode from "vscode";
import * as z from "zod/mini";
import { parseJson } from "#base/json";
import type * as Finding from "#reading/finding";
import { hashText } from "#reading/hash";
import { ignoring } from "#programs/wire/failures";
import { type PaperPages, paperPagesSchema } from "#programs/wire/paper-file";
import { lazy } from "../../platform/lazy";
import type { ReadingFile } from "./paper-files";
import { fileVersion, readPdf } from "./read-files";
import { writeWhole } from "../../platform/group-gate";
import { statIfExists, readText } from "../../platform/files";

/** Extracts a PDF's text in a webview. Returns undefined, or rejects, if that webview has closed. */
type TextExtractor = (bytes: Uint8Array) => Promise<PaperPages> | undefined;

export interface PaperSearchHit extends Finding.PaperTextHit {
  readonly source: ReadingFile;
  readonly isOpen: boolean;
}

/** A cache with neither pages nor `wasRead` may record a read that failed, and is ignored. */
const cacheSchema = z.extend(paperPagesSchema, { version: z.string(), wasRead: z.optional(z.boolean()) });

const isPdfName = ({ path }: vscode.Uri): boolean => /\.pdf$/i.test(path);

export class PaperTexts {
  readonly #folder: vscode.Uri;
  readonly #list: () => Promise<readonly ReadingFile[]>;
  /** By file version. */
  #files: ReadonlyMap<string, ReadingFile> = new Map();
  /** The file versions that are known to be cached, or that are being extracted. */
  readonly #claimed = new Set<string>();
  #index: Finding.PaperTextIndex | undefined;

  /** `list` returns every reading that has a file. */
  constructor(folder: vscode.Uri, list: () => Promise<readonly ReadingFile[]>) {
    this.#folder = folder;
    this.#list = list;
  }

  /** Extracts the text of each file that is not cached, stopping if the extractor's webview closes. */
  async extractMissing(
    extract: TextExtractor,
    progress?: (done: number, all: number) => void,
    only?: readonly vscode.Uri[],
  ): Promise<void> {
    const wanted = only && new Set(only.map(String));
    const files = [...(await this.#refresh())].filter(([, { file }]) => wanted?.has(String(file)) ?? true);
    for (const [done, [version, { file }]] of files.entries()) {
      if (!(await this.#extract(version, file, extract, () => progress?.(done, files.length)))) return;
    }
  }

  /** Extracts one file's text, unless it is cached. */
  async extract(file: vscode.Uri, extract: TextExtractor): Promise<void> {
    if (isPdfName(file)) await this.#extract(await fileVersion(file), file, extract);
  }

  /** Returns false if the extractor's webview has closed. */
  async #extract(version: string, file: vscode.Uri, extract: TextExtractor, onStart?: () => void): Promise<boolean> {
    if (this.#claimed.has(version)) return true;
    this.#claimed.add(version);
    if (await this.#cached(version, file)) return true;
    onStart?.();
    const content = await readPdf(file).catch(ignoring("an unreadable PDF is left out of the search"));
    if (!content) {
      // The file may be a cloud drive's placeholder, which can be read later although it has not changed.
      this.#claimed.delete(version);
      return true;
    }
    const text =
      content.kind === "bytes"
        ? await extract(content.bytes)?.catch(ignoring("an unreadable PDF is left out of the search"))
        : { pages: [] };
    if (!text) {
      this.#claimed.delete(version);
      return false;
    }
    this.#index?.add(version, text.pages);
    await writeWhole(this.#cacheOf(file), JSON.stringify({ version, wasRead: true, ...text }));
    return true;
  }

  /** Indexes the cached texts, one paper at a time. Returns the number of files whose text has yet to be extracted. */
  async load(token: vscode.CancellationToken): Promise<number> {
    const [files, { PaperTextIndex }] = await Promise.all([this.#refresh(), lazy.finding()]);
    const index = (this.#index ??= new PaperTextIndex());
    index.keepOnly(new Set(files.keys()));
    for (const [version, { file }] of files) {
      if (token.isCancellationRequested) break;
      const text = index.has(version) ? undefined : await this.#cached(version, file);
      if (text) index.add(version, text.pages);
    }
    return [...files.keys()].filter((version) => !index.has(version)).length;
  }

  /** The number of files that were last listed. */
  get count(): number {
    return this.#files.size;
  }

  /** Searches the papers that have been loaded so far. `openFiles` are the PDFs that the reader has open. */
  search(query: string, openFiles: readonly vscode.Uri[] = []): readonly PaperSearchHit[] {
    const uris = new Set(openFiles.map(String));
    const open = [...this.#files].filter(([, { file }]) => uris.has(String(file))).map(([version]) => version);
    return (this.#index?.search(query, undefined, open) ?? []).flatMap((hit) => {
      const source = this.#files.get(hit.paper);
      return source ? [{ ...hit, source, isOpen: open.includes(hit.paper) }] : [];
    });
  }

  async #refresh(): Promise<ReadonlyMap<string, ReadingFile>> {
    const files = (await this.#list()).filter(({ file }) => isPdfName(file));
    const versions = await Promise.all(files.map(async (each) => [await fileVersion(each.file), each] as const));
    return (this.#files = new Map(versions));
  }

  #cacheOf(file: vscode.Uri): vscode.Uri {
    return vscode.Uri.joinPath(this.#folder, `${hashText(file.toString())}.json`);
  }

  async #cached(version: string, file: vscode.Uri): Promise<PaperPages | undefined> {
    const cache = this.#cacheOf(file);
    if (!(await statIfExists(cache))) return undefined;
    const { data } = cacheSchema.safeParse(parseJson(await readText(cache)));
    return data?.version === version && (data.wasRead || data.pages.length > 0) ? data : undefined;
  }
}

// The folder of shared papers. It is listed on every call, so that withdrawing a paper takes effect at once.
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { replaceFiles } from "#programs/site/write/write-files";
import { getOrInsert } from "#base/maps";
import { decodeText } from "#reading/decode-text";
import { SourcePaper } from "#reading/guide-check/source-paper";
import {
  parseSharedPaper,
  type SharedPaper,
  sharedPaperId,
  type SharedPaperRecord,
  sharedPapersFolder,
} from "#programs/wire/shared-paper";

export const howToShare =
  "Only the user can share a paper: with “Annotate with Your Assistant” in the editor, or with “idsrg share FILE.pdf”.";

const sources = new WeakMap<SharedPaper, SourcePaper>();
export const sourceOf = (paper: SharedPaper): SourcePaper =>
  getOrInsert(sources, paper, () => new SourcePaper(paper.content));

export class SharedPapers {
  readonly #folder = sharedPapersFolder(process);
  /** Keyed by each file's name, time and size. */
  #parsed: ReadonlyMap<string, SharedPaper | undefined> = new Map();

  all(): readonly SharedPaper[] {
    const names = this.#folder !== undefined && existsSync(this.#folder) ? readdirSync(this.#folder).toSorted() : [];
    const entries = names.flatMap((name) => {
      const stat = statSync(this.#pathOf(name), { throwIfNoEntry: false });
      if (!stat?.isFile()) return [];
      const key = `${name} ${stat.mtimeMs} ${stat.size}`;
      return [
        [key, this.#parsed.get(key) ?? parseSharedPaper(name, decodeText(readFileSync(this.#pathOf(name))))] as const,
      ];
    });
    this.#parsed = new Map(entries);
    return entries.flatMap(([, paper]) => paper ?? []);
  }

  /** Without an id, returns the only shared paper. */
  require(id: string | undefined): SharedPaper {
    const all = this.all();
    const paper = all.find((each) => (id ? each.id === id : all.length === 1));
    if (paper) return paper;
    const shared = all.map((each) => each.id).join(", ") || "none";
    throw new Error(
      `${id ? `"${id}" is not shared.` : "Name a shared paper."} Shared papers: ${shared}. ${howToShare}`,
    );
  }

  /** Returns the paper's id. */
  add(record: SharedPaperRecord): string {
    const id = sharedPaperId(record, this.all());
    replaceFiles([[this.#pathOf(`${id}.json`), JSON.stringify(record)]]);
    return id;
  }

  remove({ id }: SharedPaper): void {
    rmSync(this.#pathOf(`${id}.json`), { force: true });
  }

  #pathOf(name: string): string {
    if (this.#folder === undefined) throw new Error("There is no home folder. Set IDSRG_SHARED_PAPERS to a folder.");
    return join(this.#folder, name);
  }
}

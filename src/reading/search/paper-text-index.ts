// Searches the pages of the user's PDFs. They have an index of their own, because a hundred papers would swamp the term
// statistics by which sessions are ranked.
import MiniSearch from "minisearch";
import { foldText } from "#base/text";
import { quotationTest } from "./exact-match";
import { exactAndOpenFirst } from "./order-hits";
import { excerpt, termsOf, wordsOf } from "./terms";

interface PaperPageText {
  /** The printed page number. */
  readonly label: string;
  /** In a saved article, the heading above the text. */
  readonly heading?: string | undefined;
  readonly text: string;
}

export interface PaperTextHit extends Pick<PaperPageText, "heading"> {
  /** As passed to `add`. */
  readonly paper: string;
  /** The printed page number. */
  readonly page: string;
  readonly excerpt: string;
  /** The excerpt's first sentence, or as much of it as the excerpt has. Find leads to the passage by these words. */
  readonly passage: string;
  /** Whether the page has the query word for word. */
  readonly isExact: boolean;
}

interface IndexedPage extends PaperPageText {
  readonly id: string;
  readonly paper: string;
}

const hitsMax = 20;
const hitsPerPaperMax = 3;
/** The minimum length for prefix search. A shorter prefix would match most pages. */
const prefixLengthMin = 3;

export class PaperTextIndex {
  readonly #index = new MiniSearch<IndexedPage>({
    fields: ["text"],
    autoVacuum: false,
    tokenize: termsOf,
    searchOptions: { tokenize: (terms) => terms.split(" "), combineWith: "AND" },
  });
  readonly #pages = new Map<string, IndexedPage>();
  readonly #papers = new Set<string>();

  has(paper: string): boolean {
    return this.#papers.has(paper);
  }

  /** Adds a paper, unless its key is indexed already. A changed file needs a new key. */
  add(paper: string, pages: readonly PaperPageText[]): void {
    if (this.has(paper)) return;
    this.#papers.add(paper);
    for (const [number, { label, heading, text }] of pages.entries()) {
      const page = { id: `${paper} ${number}`, paper, label, heading, text };
      this.#pages.set(page.id, page);
      this.#index.add(page);
    }
  }

  /** Removes all other papers. */
  keepOnly(papers: ReadonlySet<string>): void {
    for (const { id, paper } of this.#pages.values()) {
      if (papers.has(paper)) continue;
      this.#pages.delete(id);
      this.#index.discard(id);
    }
    for (const paper of this.#papers) if (!papers.has(paper)) this.#papers.delete(paper);
  }

  /**
   * Returns the best pages that contain all the query's words, apart from stop words. The last word may be incomplete.
   * Exact matches come first, and then the pages of the papers that are `open`.
   */
  search(query: string, excerptLength = 110, open: readonly string[] = []): readonly PaperTextHit[] {
    const words = wordsOf(query).filter(({ parts }) => parts.length > 0);
    const terms = words.flatMap(({ parts }) => parts);
    // The stem of "leases" would be a prefix of "least", so the word is completed as it was typed.
    const typed = foldText(words.at(-1)?.written.split("-").at(-1) ?? "");
    const completions = typed.length < prefixLengthMin ? [] : [{ queries: [typed], prefix: true }];
    const last = { combineWith: "OR" as const, queries: [...terms.slice(-1), ...completions] };
    const results = this.#index.search({ combineWith: "AND", queries: [...terms.slice(0, -1), last] });
    const isQuoted = quotationTest(query);
    const found = results.flatMap(({ id, terms: matched }) => {
      const page = this.#pages.get(id as string);
      return page ? { page, matched, isExact: isQuoted(page.text), isOpen: open.includes(page.paper) } : [];
    });
    const hits: PaperTextHit[] = [];
    for (const { page, matched, isExact } of exactAndOpenFirst(found)) {
      if (hits.filter((hit) => hit.paper === page.paper).length >= hitsPerPaperMax) continue;
      const text = excerpt(page.text, new Set(matched), excerptLength, isQuoted);
      const { paper, label, heading } = page;
      hits.push({ paper, page: label, heading, excerpt: text, passage: passageOf(text), isExact });
      if (hits.length === hitsMax) break;
    }
    return hits;
  }
}

/** Drops the ellipses, and the word that the second may have cut. */
const passageOf = (text: string): string => text.replace(/^…|(?<=[.?!]) .*|\s*\S*…$/gs, "");

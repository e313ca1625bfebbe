// Ranks the texts about one paper by how well they answer a question. Related and Search both use this ranking. It
// compares words, and needs no model.
import MiniSearch from "minisearch";
import { uniqueBy } from "#base/maps";
import { sum } from "#base/numbers";
import { conceptsOf } from "./concepts";
import { definitionStrength, termPattern } from "./defining-words";
import { termAskedAbout } from "./question";
import { termsOf } from "./terms";

export interface RankedText {
  /** An answer is a Discussion point, or a section whose title is a question. */
  readonly kind: "remark" | "answer" | "passage" | "idea";
  readonly title: string;
  readonly text: string;
  /** The section of the paper that the text belongs to. */
  readonly section?: string | undefined;
  /** The words of the paper that a remark stands beside. */
  readonly quotation?: string | undefined;
  /** Other names for the text's subject, separated by commas. */
  readonly keywords?: string | undefined;
  /** Set for a text from a guide to another paper: the names of that paper's system. */
  readonly otherSystem?: readonly string[] | undefined;
}

export interface Inquiry {
  /** An empty question asks for an explanation of the selection. */
  readonly question: string;
  /** The words that the reader has selected. May be empty. */
  readonly selection: string;
  /** The section being read: a number such as "4.1.2", or the title of an unnumbered section. */
  readonly section?: string | undefined;
}

export interface ScoredText<Text> {
  readonly text: Text;
  readonly score: number;
  readonly signals: Signals;
}

/** Each signal lies between 0 and 1. The weights are rounded from a logistic regression on 111 labelled questions. */
const weights = {
  /** The BM25 score, as a share of the best. */
  rank: 2.2,
  /** The share of the question's concepts that the text has. */
  question: 1.3,
  /** The same for the selection. */
  selection: 0.8,
  /** The share of the neighbouring pairs of words that the text has. */
  phrases: 1.4,
  /** The share of the text's title that was asked about. */
  title: 0.8,
  /** How near the text is to the section being read, or whether it is on another subject that the reader has named. */
  place: 1.9,
  /** Whether the text is a remark on the selected words. */
  quoted: 0.5,
  /** How clearly the text defines the term that was asked about. */
  defines: 2,
  /** Whether the text is on a subject that the reader has not named: an idea, or another paper. */
  unnamed: -1.1,
};
type Signals = Readonly<Record<keyof typeof weights, number>>;

/** Above this score, about nine texts in ten answer the question or bear on it. */
const relatedScoreMin = 4.6;
/** A text that trails the best by more than this is seldom on the same subject, unless it stands out by itself. */
const lagMax = 1.5;
const certainScore = 5.8;
/** A title that shares this much with the question, and it with the text, is close whatever has been selected. */
const restatedShareMin = 0.6;

/** Returns the texts that are close enough to show as related. */
export function closeEnough<Text>(ranked: readonly ScoredText<Text>[]): readonly ScoredText<Text>[] {
  const scoreMin = Math.min(certainScore, Math.max(relatedScoreMin, (ranked[0]?.score ?? 0) - lagMax));
  const close = ranked.filter(({ score }) => score >= scoreMin);
  if (close.length > 0) return close;
  return ranked.filter(
    ({ signals }) => signals.phrases > 0 && Math.min(signals.title, signals.question) >= restatedShareMin,
  );
}

/** A selection with more concepts than this is a passage, and each of its words says less about the question. */
const termConceptsMax = 4;

/**
 * How near a text on another subject is, if the reader names that subject and the paper's own guide barely does. An
 * idea is general, and another guide's passage may mention this paper only in passing.
 */
const subjectNearness = { remark: 1, answer: 1, passage: 0.5, idea: 0.5 };
const passingMentionsMax = 4;

const filler =
  /\b(?:here|right|simply|point of|whole|seems?|supposed|somebody|anybody|all this|at all|lots of|end up|give an example|rather than)\b/gi;

const pairsOf = (terms: readonly string[]): readonly string[] =>
  terms.slice(1).map((term, at) => `${terms[at]} ${term}`);

const spaced = (terms: readonly string[]): string => ` ${terms.join(" ")} `;

const shareIn = (terms: string, sought: readonly string[]): number =>
  sought.filter((each) => terms.includes(` ${each} `)).length / (sought.length || 1);

function entryOf<Text extends RankedText>(source: Text, id: number) {
  const { kind, title, text, keywords = "", quotation = "" } = source;
  // A passage's title is that of its whole section, so it is no statement of what the passage answers.
  const heading = kind === "passage" ? [] : conceptsOf(title);
  const body = conceptsOf(`${kind === "passage" ? title : ""} ${text} ${keywords} ${quotation}`);
  const subjects = kind === "idea" ? [title, ...keywords.split(", ")] : source.otherSystem;
  return {
    id,
    /** The names of the subject, unless that is the paper itself. */
    subjects: subjects?.map(conceptsOf).filter((name) => name.length > 0),
    source,
    heading,
    body,
    concepts: new Set([...heading, ...body]),
    terms: spaced(termsOf(`${title} ${text} ${keywords}`)),
    quoted: spaced(termsOf(quotation)),
    cited: [...text.matchAll(/§(\d+(?:\.\d+)*)/g)].map(([, number = ""]) => number),
  };
}

type Entry<Text extends RankedText> = ReturnType<typeof entryOf<Text>>;

export class TextRanker<Text extends RankedText> {
  readonly #entries: readonly Entry<Text>[];
  readonly #names: ReadonlySet<string>;
  /** The number of texts that have each concept. */
  readonly #counts = new Map<string, number>();
  readonly #index = new MiniSearch<Entry<Text>>({
    fields: ["heading", "body"],
    stringifyField: (concepts: readonly string[]) => concepts.join(" "),
    tokenize: (concepts) => concepts.split(" "),
    searchOptions: { boost: { heading: 1.5 } },
  });

  /** `names` are those of the paper's system, which say nothing about what a question asks. */
  constructor(texts: readonly Text[], names: readonly string[]) {
    this.#entries = texts.map(entryOf);
    this.#names = new Set(names.flatMap((name) => [...termsOf(name), ...conceptsOf(name)]));
    this.#index.addAll(this.#entries);
    for (const { concepts } of this.#entries)
      for (const concept of concepts) this.#counts.set(concept, (this.#counts.get(concept) ?? 0) + 1);
  }

  /** Returns every text that shares a concept with the inquiry, the best first, and at most one under each title. */
  rank({ question, selection, section }: Inquiry): readonly ScoredText<Text>[] {
    const gist = question.replaceAll(filler, " ");
    const selected = this.#conceptsIn(selection);
    const inQuestion = this.#conceptsIn(gist);
    const asked = inQuestion.length > 0 ? inQuestion : selected;
    const all = [...new Set([...asked, ...selected])];
    const selectionWeight = Math.min(1, termConceptsMax / 2 / selected.length + Number(asked === selected));
    const selectedTerms = termsOf(selection);
    const phrases = [...pairsOf(termsOf(gist)), ...(selected.length <= termConceptsMax ? pairsOf(selectedTerms) : [])];
    const quotable = selectedTerms.length > 1 ? pairsOf(selectedTerms) : selectedTerms;
    const term = termPattern(inQuestion.length > 0 ? (termAskedAbout(question) ?? "") : selection);
    const found = this.#index
      .search(all.join(" "), { boostTerm: (concept) => (asked.includes(concept) ? 1 : selectionWeight) })
      .flatMap(({ id, score, queryTerms }) => {
        const entry = this.#entries[id as number];
        // MiniSearch multiplies its score by the number of terms matched.
        return entry ? [{ entry, bm25: score / queryTerms.length }] : [];
      });
    const best = Math.max(...found.map(({ bm25 }) => bm25));
    const scored = found.map(({ entry, bm25 }): ScoredText<Text> => {
      const { source, heading, concepts, terms, quoted } = entry;
      const coverage = this.#share(asked, (concept) => concepts.has(concept));
      const title = this.#share([...new Set(heading)], (concept) => all.includes(concept));
      const named = entry.subjects?.filter((name) => name.every((concept) => all.includes(concept)));
      const isNew = named?.some((name) => this.#isNew(name));
      const signals = {
        rank: bm25 / best,
        question: coverage,
        selection: selected.length > 0 ? this.#share(selected, (concept) => concepts.has(concept)) : coverage,
        phrases: phrases.length > 0 ? shareIn(terms, phrases) : title,
        title,
        place: named ? Number(isNew) * subjectNearness[source.kind] : nearness(entry, section),
        quoted: Math.min(1, 2 * shareIn(quoted, quotable)),
        defines: term ? definitionBy(source, term) : 0,
        unnamed: Number(named?.length === 0),
      };
      const score = sum(Object.entries(weights).map(([name, weight]) => weight * signals[name as keyof Signals]));
      return { text: source, score, signals };
    });
    return uniqueBy(
      scored.toSorted((one, other) => other.score - one.score),
      ({ text }) => text.title,
    );
  }

  #conceptsIn(text: string): readonly string[] {
    return [...new Set(conceptsOf(text))].filter((concept) => !this.#names.has(concept));
  }

  /** Whether the paper's own guide says little about a subject. */
  #isNew(name: readonly string[]): boolean {
    const own = this.#entries.filter(({ subjects, concepts }) => !subjects && name.every((each) => concepts.has(each)));
    return own.length <= passingMentionsMax;
  }

  /** Returns the share of the concepts that pass a test. Rare concepts weigh more. */
  #share(concepts: readonly string[], test: (concept: string) => boolean): number {
    const weigh = (some: readonly string[]): number =>
      sum(some.map((concept) => Math.log(1 + this.#entries.length / (this.#counts.get(concept) ?? 1))));
    return weigh(concepts.filter(test)) / (weigh(concepts) || 1);
  }
}

/** A text defines a term in so many words, or by having it as its whole title. */
export function definitionBy({ title, text }: Pick<RankedText, "title" | "text">, term: RegExp): number {
  const isTitle = termAskedAbout(title)?.replace(term, "") === "";
  return isTitle ? 1 : definitionStrength(text, term);
}

/** Returns 1 for a text on the section being read, and less for one that cites it or is on an enclosing section. */
function nearness({ source, cited }: Entry<RankedText>, section: string | undefined): number {
  if (section === undefined) return 0;
  const own = source.section?.toLowerCase();
  if (own === section.toLowerCase()) return 1;
  if (own !== undefined && (section.startsWith(`${own}.`) || own.startsWith(`${section}.`))) return 0.7;
  return cited.includes(section) ? 0.5 : 0;
}

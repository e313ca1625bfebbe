// The search index shared by the editor, the website and the MCP server. It takes keywords or a whole question, and
// combines each passage's BM25 score with that of its session. The open paper's passages are ranked as they are for
// Related. Updates are incremental.
import MiniSearch, { type SearchResult } from "minisearch";
import { getOrInsert, uniqueBy } from "#base/maps";
import type { Note } from "../model/note";
import {
  type IndexedLab,
  type IndexedPage,
  type IndexedSession,
  isPassage,
  labDocuments,
  nameDocuments,
  namesOf,
  noteDocument,
  paperOf,
  passageDocuments,
  type SearchDocument,
  type SearchPlace,
  sinceTitle,
  sourceOf,
} from "./documents";
import { termPattern } from "./defining-words";
import { namingTest, quotationTest } from "./exact-match";
import { type GuideText, guideTexts, namesOfPaper } from "./guide-texts";
import { exactAndOpenFirst, type RankedHit } from "./order-hits";
import {
  asks,
  asksAboutBehaviour,
  definitionPattern,
  statesMishap,
  supposes,
  termAskedAbout,
  todayPattern,
} from "./question";
import { closeEnough, definitionBy, TextRanker } from "./rank-texts";
import { RunIndex } from "./run-index";
import { excerpt, matchingWords, termsOf, wordsOf } from "./terms";
import { countTerms, scoreTopics, type TermCounts } from "./topics";

export interface SearchHit extends RankedHit {
  /** The session's key as passed to `update`. For a simulation whose session is not indexed, that session's id. */
  readonly group: string;
  readonly place: SearchPlace;
  /** The title of the session's paper. Empty for a simulation whose session is not indexed. */
  readonly paper: string;
  /** A short label, such as "Spanner §4.1.1". Empty if `paper` is. */
  readonly source: string;
  /** The title of the simulation that has this run or rule. */
  readonly simulation?: string | undefined;
  /** The context of a passage, or the outcome of a run or rule. */
  readonly title: string;
  /** The text around the best match. */
  readonly excerpt: string;
  /** The words of the text that matched, in lower case. */
  readonly words: readonly string[];
  /** Whether it is a run or rule that was chosen as the answer to a question. */
  readonly isAnswer?: boolean;
}

/** A session that the reader has open, or a guide that it borrows. Without `reading`, all of its papers are open. */
export interface OpenPaper {
  readonly group: string;
  readonly reading?: string | undefined;
}

export interface SearchOptions {
  readonly excerptLength?: number;
  /** Unless this is set, words that are similar to those of the query match too. */
  readonly isSpeltRight?: boolean;
  readonly open?: readonly OpenPaper[];
}

interface Group {
  readonly session: IndexedSession;
  readonly page: IndexedPage;
  readonly texts: readonly SearchDocument[];
  readonly counts: TermCounts;
  /** By reading. Each is built for the first search while its paper is open. */
  readonly rankers: Map<string | undefined, TextRanker<GuideText>>;
  /** The terms of each name that the session goes by. */
  readonly names: readonly (readonly string[])[];
  /** The ids of all its documents, notes included. */
  readonly ids: ReadonlySet<string>;
}

interface Query {
  readonly text: string;
  readonly terms: readonly string[];
  readonly isQuestion: boolean;
  /** Maps each session to the terms that name it, if any. */
  readonly subjects: ReadonlyMap<string, readonly string[]>;
  /** Each session's score, as a share of the best. */
  readonly topics: ReadonlyMap<string, number>;
  /** Empty if the query names only other sessions. */
  readonly open: readonly OpenPaper[];
  readonly excerptLength: number;
  readonly isQuoted: (text: string) => boolean;
  readonly isNamed: (document: SearchDocument) => boolean;
}

interface Match extends Pick<RankedHit, "isComplete" | "isOpen"> {
  readonly document: SearchDocument;
  readonly group: string;
  /** The terms of the document that matched. */
  readonly terms: readonly string[];
}

interface Candidate extends Match {
  readonly score: number;
}

const hitsMax = 60;
/** How many of the open paper's passages may lead the list. */
const openHitsMax = 5;
/** The bonus for a passage that defines the term that is sought, as a share of the best score. */
const definitionBonus = 0.5;
const nameBoosts: Readonly<Record<SearchPlace["kind"], number>> = {
  text: 1,
  point: 1,
  step: 1,
  rule: 1.2,
  note: 1.6,
  scenario: 1.6,
  lab: 2,
  reading: 2,
  session: 2,
};
/** For a question, prose is worth more than the name of a session, simulation, run or rule. */
const nameWeight = 0.6;
/** The bonus for the passages of a session that a question names. */
const subjectBonus = 0.5;
/** The weight of a passage's session, relative to the passage itself. */
const topicWeight = 1.5;
/**
 * Each hit from a session lowers the score of that session's next hit by this factor, so that the first hits cover
 * several papers. A session that the query names is exempt.
 */
const repetitionFactor = 0.7;
/**
 * The weight of "Raft" in "how does Raft elect a leader?". The name chooses the session, but says little about which of
 * its passages has the answer.
 */
const subjectWeight = 0.3;

/** How many runs answer a question, after how many other hits, and the share of its concepts that they must have. */
const answering = {
  supposition: { count: 2, after: 0, coverageMin: 0.4 },
  question: { count: 1, after: 1, coverageMin: 0.6 },
};
/** The relevance of a run whose session has none of a question's words. The best session adds 1. */
const offTopicRelevance = 0.3;
const openRelevance = 4;

export class SearchIndex {
  readonly #index = new MiniSearch<SearchDocument>({
    fields: ["text", "title", "tags"],
    autoVacuum: false,
    tokenize: termsOf,
    searchOptions: { tokenize: (terms) => terms.split(" ") },
  });
  readonly #documents = new Map<string, SearchDocument>();
  readonly #groups = new Map<string, Group>();
  readonly #labs: readonly IndexedLab[];
  /** Built for the first question after a guide has changed. */
  #runs: RunIndex | undefined;
  /** The number of documents ever added to the index. For tests. */
  indexed = 0;

  constructor(labs: readonly IndexedLab[] = []) {
    this.#labs = labs;
    for (const document of labs.flatMap(labDocuments)) this.#add(document);
  }

  /** Adds or updates a session. */
  update(group: string, session: IndexedSession, page: IndexedPage, notes: readonly Note[]): void {
    const before = this.#groups.get(group);
    const { texts, counts, rankers } = before?.page === page ? before : this.#readSession(group, session, page);
    const tellsRuns = session.cues?.length || [...texts, ...(before?.texts ?? [])].some(({ run }) => run);
    if (before?.page !== page && tellsRuns) this.#runs = undefined;
    const documents = [...texts, ...notes.map((note) => noteDocument(group, session, note))];
    const ids = new Set(documents.map(({ id }) => id));
    for (const id of before?.ids ?? []) if (!ids.has(id)) this.#drop(id);
    for (const document of documents) {
      const old = this.#documents.get(document.id);
      if (old?.text === document.text && old.title === document.title && old.tags === document.tags) {
        this.#documents.set(document.id, document);
        continue;
      }
      if (old) this.#drop(document.id);
      this.#add(document);
    }
    this.#groups.set(group, { session, page, texts, counts, rankers, names: nameTermsOf(session), ids });
  }

  /** Removes all sessions that are not in `groups`. */
  keepOnly(groups: ReadonlySet<string>): void {
    for (const [group, { ids }] of this.#groups) {
      if (groups.has(group)) continue;
      for (const id of ids) this.#drop(id);
      this.#groups.delete(group);
    }
  }

  /** Returns a session's paper together with the guides that it borrows. `groupOf` takes "SEASON/SESSION". */
  withLenders(paper: OpenPaper, groupOf: (guide: string) => string | undefined): readonly OpenPaper[] {
    const { loans = [] } = this.#groups.get(paper.group)?.session ?? {};
    const lenders = loans.flatMap(({ reading, guide, listed }) => {
      const group = groupOf(guide);
      return group !== undefined && reading === (paper.reading ?? reading) ? { group, reading: listed } : [];
    });
    return [paper, ...lenders];
  }

  /** Returns the best matches, even if none has all the words. */
  search(
    query: string,
    { excerptLength = 110, isSpeltRight = false, open = [] }: SearchOptions = {},
  ): readonly SearchHit[] {
    const terms = this.#queryTerms(query.replace(todayPattern, sinceTitle));
    const isQuestion = asks(query, terms);
    const subjects = this.#subjectsOf(terms);
    const subjectTerms = new Set([...subjects.values()].flat());
    const results = this.#index.search(terms.join(" "), {
      boostTerm: (term) => (subjectTerms.has(term) && subjectTerms.size < terms.length ? subjectWeight : 1),
      boost: { text: 1.5, tags: isQuestion ? 1.5 : 3 },
      // The last word may be unfinished, and a word that occurs nowhere may be misspelt.
      prefix: (term, at) => at === terms.length - 1 || !this.#isKnown(term),
      fuzzy: (term) => !isSpeltRight && term.length > 4 && !this.#isKnown(term) && 0.2,
    });
    const counts = new Map([...this.#groups].map(([key, group]) => [key, group.counts]));
    const topics = scoreTopics(counts, [...new Set([...terms, ...(results[0]?.terms ?? [])])]);
    // A session may be named after a common word, such as "Snapshots", which the open guide writes in lower case.
    const names = matchingWords(query, subjectTerms);
    const isAboutOpen = open.some(
      ({ group }) =>
        subjects.get(group)?.length || names.every((name) => this.#groups.get(group)?.page.text.includes(` ${name}`)),
    );
    const parsed: Query = {
      text: query,
      terms,
      isQuestion,
      subjects,
      topics,
      open: isAboutOpen ? open : [],
      excerptLength,
      isQuoted: quotationTest(query),
      isNamed: namingTest(query),
    };
    const ranked = this.#rank(results, parsed);
    const matches = [
      ...this.#inOpenPapers(parsed),
      ...diversify(ranked, subjects),
      // However poor its score, an exact match must not be cut off.
      ...ranked.filter(({ document }) => isExact(document, parsed)).slice(0, hitsMax),
    ];
    const hits = uniqueBy(matches, ({ document }) => document).map((match) => this.#hitOf(match, parsed));
    return exactAndOpenFirst(this.#withAnswers(hits, parsed)).slice(0, hitsMax);
  }

  /** Returns the open papers' passages that have all the query's words, or that Related would show. */
  #inOpenPapers({ text: question, terms, open }: Query): readonly Match[] {
    const sought = new Set(terms);
    const matchCount = ({ text }: SearchDocument): number => matchingWords(text, sought).length;
    const found = open.flatMap(({ group, reading }) => {
      const ranked = this.#rankerOf(group, reading)?.rank({ question, selection: "" }) ?? [];
      const close = closeEnough(ranked);
      return ranked
        .filter((each) => each.signals.question === 1 || close.includes(each))
        .map(({ text, score, signals }) => {
          const document = text.parts.reduce(
            (best, part) => (matchCount(part) > matchCount(best) ? part : best),
            text.document,
          );
          return { document, group, terms, score, isComplete: signals.question === 1, isOpen: true };
        });
    });
    return found.toSorted((one, other) => other.score - one.score).slice(0, openHitsMax);
  }

  #rankerOf(key: string, reading: string | undefined): TextRanker<GuideText> | undefined {
    const group = this.#groups.get(key);
    if (!group) return undefined;
    const { session, page, texts, rankers } = group;
    return getOrInsert(
      rankers,
      reading,
      () => new TextRanker(guideTexts(session, texts, reading), namesOfPaper(session, page, reading)),
    );
  }

  #hitOf(match: Match, query: Query): SearchHit {
    const { document, group, terms, isComplete } = match;
    const { place, title, text, outcome } = document;
    const matched = new Set(terms);
    const session = this.#groups.get(group)?.session;
    const isRun = place.kind === "scenario" || place.kind === "rule";
    return {
      group,
      place,
      paper: session ? paperOf(session) : "",
      source: session ? sourceOf(session, document) : "",
      simulation: isRun ? this.#labs.find(({ id }) => id === place.lab)?.title : undefined,
      title: outcome ?? title,
      excerpt: excerpt(text, matched, query.excerptLength, query.isQuoted),
      words: matchingWords(text, matched),
      isComplete,
      isExact: isExact(document, query),
      isOpen: match.isOpen ?? (isComplete && isOpen({ ...document, group }, query)),
    };
  }

  /** Moves the runs that answer a question to the front, unless it quotes a note or a point. */
  #withAnswers(hits: readonly SearchHit[], query: Query): readonly SearchHit[] {
    const { text, terms, topics, subjects, open } = query;
    const isSupposition = supposes(text) || statesMishap(text, terms);
    if (terms.length < 2 || !(isSupposition || asksAboutBehaviour(text, terms))) return hits;
    const { count, after, coverageMin } = answering[isSupposition ? "supposition" : "question"];
    const owners = this.#owners();
    const relevanceOf = (lab: string): number => {
      const group = owners.get(lab) ?? "";
      const isSubject = subjects.get(group)?.length ?? 0;
      if (open.some((paper) => paper.group === group)) return openRelevance;
      return offTopicRelevance + (topics.get(group) ?? offTopicRelevance) + (isSubject > 0 ? subjectBonus : 0);
    };
    this.#runs ??= new RunIndex(
      this.#labs,
      [...this.#groups.values()].map(({ session }) => session),
      [...this.#groups.values()].flatMap(({ texts }) => texts),
    );
    const best = this.#runs.search(text, relevanceOf).slice(0, count);
    const answers = best.flatMap(({ id, lab, coverage }): readonly SearchHit[] => {
      const document = this.#documents.get(id);
      if (!document || coverage < coverageMin) return [];
      const group = owners.get(lab) ?? document.group;
      const match = { document, group, terms, isComplete: coverage === 1, isOpen: isOpen({ group }, query) };
      return [{ ...this.#hitOf(match, query), isAnswer: true }];
    });
    const [first] = hits;
    const isQuotation =
      first?.isComplete &&
      (first.place.kind === "note" || (first.place.kind === "point" && !/\b(?:if|happens)\b/i.test(text)));
    return uniqueBy([...hits.slice(0, isQuotation ? 1 : after), ...answers, ...hits], (hit) =>
      "lab" in hit.place ? hit.place : hit,
    );
  }

  /** Maps each simulation to the key of its session or, if it has none, of the first session that uses it. */
  #owners(): ReadonlyMap<string, string> {
    const groups = [...this.#groups];
    const borrowed = this.#labs
      .filter((lab) => lab.session === "")
      .flatMap(({ id }) => {
        const [key] = groups.find(([, { session }]) => session.labs.includes(id)) ?? [];
        return key === undefined ? [] : [[id, key] as const];
      });
    return new Map([
      ...borrowed,
      ...groups.flatMap(([key, { session }]) => this.#labsOf(session).map(({ id }) => [id, key] as const)),
    ]);
  }

  /** "pre-vote" means that term if the guides use it, and "pre" and "vote" only otherwise. */
  #queryTerms(query: string): readonly string[] {
    const terms = wordsOf(query).flatMap(({ parts, compound }) =>
      compound !== undefined && this.#isKnown(compound) ? [compound] : parts,
    );
    return [...new Set(terms)];
  }

  #isKnown(term: string): boolean {
    return [...this.#groups.values()].some(({ counts }) => counts.has(term));
  }

  /** Returns the sessions that the query names, each with the terms that name it. */
  #subjectsOf(terms: readonly string[]): ReadonlyMap<string, readonly string[]> {
    const isAsked = (name: readonly string[]): boolean => name.every((term) => terms.includes(term));
    return new Map([...this.#groups].map(([key, { names }]) => [key, names.filter(isAsked).flat()]));
  }

  #rank(results: readonly SearchResult[], query: Query): readonly Candidate[] {
    const { terms, isQuestion, subjects, topics } = query;
    const owners = this.#owners();
    const matches = results.flatMap((result) => {
      const document = this.#documents.get(result.id as string);
      return document ? [{ result, document }] : [];
    });
    const boostOf = isQuestion ? answerBoost(matches, query) : ({ place }: SearchDocument) => nameBoosts[place.kind];
    const boosted = matches.map(({ result, document }) => {
      const group = ("lab" in document.place && owners.get(document.place.lab)) || document.group;
      // A passage is about its session's subject without naming it. MiniSearch multiplies by the terms matched.
      const matched = new Set([...result.queryTerms, ...(subjects.get(group) ?? [])]).size;
      const score = (result.score / result.queryTerms.length) * matched * boostOf(document);
      return { terms: result.terms, document, group, score, isComplete: matched === terms.length };
    });
    const best = boosted.reduce((highest, { score }) => Math.max(highest, score), 0);
    const definitionIn = definitionTest(query);
    return boosted.map((candidate) => {
      const { document, group, score, isComplete } = candidate;
      // The reader's own note comes first if it has all the words, as does a point that the query names.
      const isOwnMatch = (document.place.kind === "note" && isComplete) || namesPoint(terms, document);
      const context = isOwnMatch ? 1 + topicWeight : topicWeight * (topics.get(group) ?? 0);
      const bonus = isQuestion && (isOwnMatch || subjects.get(group)?.length) ? subjectBonus : 0;
      const definition = isComplete && isPassage(document.place) ? definitionIn(document) : 0;
      return { ...candidate, score: score / best + context + bonus + definitionBonus * definition };
    });
  }

  #labsOf(session: IndexedSession): readonly IndexedLab[] {
    return this.#labs.filter((lab) => lab.session === session.id && session.labs.includes(lab.id));
  }

  #readSession(group: string, session: IndexedSession, page: IndexedPage): Pick<Group, "texts" | "counts" | "rankers"> {
    const names = nameDocuments(group, session);
    const blocks = passageDocuments(group, session, page);
    const labs = this.#labsOf(session).flatMap(labDocuments);
    const counts = countTerms(
      [...names.map(({ text }) => text), ...[...names, ...labs].map(({ tags }) => tags)],
      [...[...blocks, ...labs].map(({ text }) => text), ...[...names, ...labs].map(({ title }) => title)],
    );
    return { texts: [...names, ...blocks], counts, rankers: new Map() };
  }

  #add(document: SearchDocument): void {
    this.#documents.set(document.id, document);
    this.#index.add(document);
    this.indexed++;
  }

  #drop(id: string): void {
    this.#documents.delete(id);
    this.#index.discard(id);
  }
}

/** Whether one of a point's key phrases makes up most of the query. */
function namesPoint(terms: readonly string[], { place, tags }: SearchDocument): boolean {
  if (place.kind !== "point" || tags === "") return false;
  return tags.split(",").some((phrase) => {
    const words = wordsOf(phrase);
    const isAsked = words.every(
      ({ parts, compound = "" }) => terms.includes(compound) || parts.every((part) => terms.includes(part)),
    );
    return isAsked && 2 * words.flatMap(({ parts }) => parts).length > terms.length;
  });
}

const nameTermsOf = (session: IndexedSession): Group["names"] =>
  namesOf(session).map((name) => wordsOf(name).flatMap(({ parts }) => parts));

const isOpen = ({ group, reading }: Pick<SearchDocument, "group" | "reading">, { open }: Query): boolean =>
  open.some((paper) => paper.group === group && (reading === undefined || (paper.reading ?? reading) === reading));

const isExact = (document: SearchDocument, { isNamed, isQuoted }: Query): boolean =>
  isNamed(document) || isQuoted(document.text) || document.tags.split(",").some(isQuoted);

/** Returns a function that scores how clearly a passage defines the query's term. One word may be in any form. */
function definitionTest({ text, terms }: Query): (document: SearchDocument) => number {
  const asked = termAskedAbout(text);
  if (asked === undefined) return () => 0;
  const patterns = new Map<string, RegExp | undefined>();
  return (document) => {
    const forms = terms.length === 1 ? matchingWords(document.text, new Set(terms)) : [asked];
    const found = forms.flatMap((form) => getOrInsert(patterns, form, () => termPattern(form)) ?? []);
    return Math.max(0, ...found.map((term) => definitionBy(document, term)));
  };
}

/** Returns a function that weighs a match by how likely its kind and position make it to answer the question. */
function answerBoost(
  matches: readonly { readonly result: SearchResult; readonly document: SearchDocument }[],
  { text, terms, subjects }: Query,
): (document: SearchDocument) => number {
  const blocks = matches
    .flatMap(({ result, document: { id, group, place } }) =>
      "block" in place ? [{ id, group, result, ...place }] : [],
    )
    .toSorted((one, other) => other.block - one.block);
  // An article defines a term where it first uses it. The blocks are in reverse order, so the map keeps the first.
  const rest = terms.filter((term) => ![...subjects.values()].flat().includes(term));
  const sought = rest.length > 0 ? rest : terms;
  const uses = (definitionPattern.test(text) && sought.length <= 3 ? blocks : []).filter(
    ({ kind, result }) => kind === "text" && sought.every((term) => result.match[term]?.includes("text")),
  );
  const definitions = new Set(new Map(uses.map(({ id, group }) => [group, id])).values());
  const isAboutToday = todayPattern.test(text);
  return ({ id, title, place }) =>
    (isPassage(place) || place.kind === "note" ? 1 : nameWeight) *
    (definitions.has(id) ? 1.5 : 1) *
    (isAboutToday && title === sinceTitle ? 2 : 1);
}

/** Returns the best candidates. Repeated partial matches from one session are demoted in favour of other sessions. */
function diversify(candidates: readonly Candidate[], subjects: Query["subjects"]): readonly Candidate[] {
  const byScore = (one: Candidate, other: Candidate): number => other.score - one.score;
  const seen = new Map<string, number>();
  return candidates
    .toSorted(byScore)
    .slice(0, 10 * hitsMax)
    .map((candidate) => {
      const earlier = subjects.get(candidate.group)?.length ? 0 : (seen.get(candidate.group) ?? 0);
      seen.set(candidate.group, earlier + 1);
      // The penalty levels off, so that a poor match never overtakes a session's later, good ones.
      return { ...candidate, score: candidate.score * repetitionFactor ** Math.min(earlier / 2, 1.5) };
    })
    .toSorted(byScore)
    .slice(0, hitsMax);
}

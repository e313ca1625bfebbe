// Finds the run or rule that answers “What happens if…?”. A run's description is short, so it rarely has the
// learner's words, and would lose to any paragraph. Runs are therefore ranked among themselves, by concepts, by pairs
// of neighbouring concepts (a *leader* crashes), and by how clearly the question names their simulation. The
// passages that a guide writes beside a run supply the words that its description lacks.
import MiniSearch from "minisearch";
import { getOrInsert } from "#base/maps";
import { conceptsOf, isFault } from "./concepts";
import {
  type IndexedLab,
  type IndexedSession,
  ruleDocumentId,
  scenarioDocumentId,
  type SearchDocument,
} from "./documents";
import { asksWithoutRule } from "./question";
import { termsOf, wordsOf } from "./terms";

interface RunEntry {
  /** The id of its document in the main index. */
  readonly id: string;
  readonly lab: string;
  readonly kind: "scenario" | "rule";
  readonly heading: string;
  /** Includes the heading. */
  readonly text: string;
  /** The guides' words for it. */
  readonly told?: string | undefined;
  /** The passages beside which the guides show it. */
  readonly passages?: string | undefined;
}

export interface RunMatch {
  readonly id: string;
  readonly lab: string;
  readonly kind: RunEntry["kind"];
  /** Whether its heading has two neighbouring concepts of the question. */
  readonly isNamed: boolean;
  readonly score: number;
  /** The share of the question's concepts that the run or its simulation's names have. */
  readonly coverage: number;
}

/** A name of a simulation. `weight` falls from 1 as more simulations use the same words. */
interface Name {
  readonly lab: string;
  readonly phrase: string;
  readonly weight: number;
}

/** The weights of a word as written and of a pair, relative to a concept. */
const exactWeight = 0.4;
const pairWeight = 0.4;
/** A simulation's name chooses the simulation, but says little about which of its runs is meant. */
const nameTermWeight = 0.25;
/** Faults are common words here, but a run without the fault in question is no answer. */
const faultWeight = 1.5;
const missingFaultFactor = 0.7;
const nameBoost = 4;
const keywordWeight = 0.6;
/** A rule answers a question about leaving something out, and a run answers the others better. */
const ruleWeights = { asked: 1.15, unasked: 0.7 };
const closeRuleShare = 0.4;

function tokensOf(text: string): string[] {
  const concepts = conceptsOf(text);
  const pairs = concepts.slice(1).map((concept, at) => [concepts[at], concept].toSorted().join("+"));
  return [...concepts, ...pairs, ...termsOf(text).map((term) => `=${term}`)];
}

/** Returns a text's terms between spaces, so that one phrase can be sought in another. */
const phraseOf = (text: string): string =>
  ` ${wordsOf(text)
    .flatMap(({ parts }) => parts)
    .join(" ")} `;

function entriesOf({ id: lab, scenarios, rules = [] }: IndexedLab): readonly RunEntry[] {
  const entry = (id: string, kind: RunEntry["kind"], heading: string, ...rest: readonly string[]): RunEntry => ({
    id,
    lab,
    kind,
    heading,
    text: [heading, ...new Set(rest)].join(" "),
  });
  return [
    ...scenarios.flatMap(({ id, title, question = "", watch, outcome, events = "" }) =>
      outcome ? entry(scenarioDocumentId(lab, id), "scenario", `${title}. ${question}`, watch, outcome, events) : [],
    ),
    ...rules.map(({ id, title, statement }) => entry(ruleDocumentId(lab, id), "rule", `Without ${title}`, statement)),
  ];
}

const namingText = ({ id, title, keywords = [] }: IndexedLab): string => [id, title, ...keywords].join(", ");

function namesOf(labs: readonly IndexedLab[]): readonly Name[] {
  const texts = labs.map((lab) => phraseOf([namingText(lab), ...entriesOf(lab).map(({ text }) => text)].join(" ")));
  return labs.flatMap(({ id: lab, title, keywords = [] }) => {
    const name = (words: string, weight: number): Name => {
      const phrase = phraseOf(words);
      // Simulations of one session, such as gRPC's, share their name without making it a common word.
      const users = new Set(labs.filter((_, at) => texts[at]?.includes(phrase)).map(({ session }) => session));
      return { lab, phrase, weight: weight / Math.sqrt(Math.max(users.size, 1)) };
    };
    const titles = title
      .replace(/:.*/, "")
      .split(/ and |[()]/)
      .filter(Boolean);
    return [...[lab, ...titles].map((words) => name(words, 1)), ...keywords.map((words) => name(words, keywordWeight))];
  });
}

/** A rule has few words to match, but one that comes close adds more to the best run than a second, similar run. */
function withRuleSecond(matches: readonly RunMatch[]): readonly RunMatch[] {
  const [first, second] = matches;
  const rules = matches.filter(({ kind, lab }) => kind === "rule" && lab === first?.lab);
  const rule = rules.find(({ isNamed }) => isNamed) ?? rules[0];
  return first && second && rule && (rule.isNamed || rule.score >= closeRuleShare * second.score)
    ? [...new Set([first, rule, ...matches])]
    : matches;
}

export class RunIndex {
  readonly #index = new MiniSearch<RunEntry>({
    fields: ["heading", "text", "told", "passages"],
    storeFields: ["lab", "kind"],
    // Passages are long, so their pairs and exact words would mostly match by chance.
    tokenize: (text, field) => (field === "passages" ? [...conceptsOf(text)] : tokensOf(text)),
    searchOptions: {
      tokenize: (question) => [...new Set(tokensOf(question))],
      boost: { heading: 0.5, told: 0.3, passages: 0.5 },
    },
  });
  readonly #names: readonly Name[];
  readonly #namingConcepts: ReadonlyMap<string, readonly string[]>;

  constructor(labs: readonly IndexedLab[], sessions: readonly IndexedSession[], documents: readonly SearchDocument[]) {
    const told = new Map<string, string>();
    for (const { id, text } of sessions.flatMap(({ cues = [] }) => cues)) told.set(id, `${told.get(id) ?? ""} ${text}`);
    const beside = new Map<string, Set<string>>();
    for (const { run, title, text } of documents)
      if (run)
        getOrInsert(beside, run, () => new Set<string>())
          .add(title)
          .add(text);
    const passagesOf = (id: string): string => [...(beside.get(id) ?? [])].join(" ");
    this.#index.addAll(
      labs.flatMap(entriesOf).map((entry) => ({ ...entry, told: told.get(entry.id), passages: passagesOf(entry.id) })),
    );
    this.#names = namesOf(labs);
    this.#namingConcepts = new Map(labs.map((lab) => [lab.id, conceptsOf(namingText(lab))]));
  }

  /** Returns the matches, best first. `relevanceOf` is a factor for each simulation, from evidence outside its runs. */
  search(question: string, relevanceOf: (lab: string) => number): readonly RunMatch[] {
    const names = this.#namesIn(question);
    const nameTerms = new Set(names.filter(({ weight }) => weight >= 0.4).flatMap(({ phrase }) => phrase.split(" ")));
    const boostTerm = (token: string): number =>
      (token.startsWith("=") ? exactWeight : token.includes("+") ? pairWeight : 1) *
      (isFault(token) ? faultWeight : 1) *
      (token.split(/[=+]/).some((term) => term !== "" && nameTerms.has(term)) ? nameTermWeight : 1);
    const asked = [...new Set(conceptsOf(question))];
    const ruleWeight = asksWithoutRule(question) ? ruleWeights.asked : ruleWeights.unasked;
    const matches = this.#index
      .search(question, { boostTerm })
      .map((result): RunMatch => {
        const { id, lab, kind } = result as typeof result & RunEntry;
        const known = [...result.queryTerms, ...(this.#namingConcepts.get(lab) ?? [])];
        const coverage = asked.filter((concept) => known.includes(concept)).length / asked.length;
        const naming = Math.max(0, ...names.filter((name) => name.lab === lab).map(({ weight }) => weight));
        // MiniSearch multiplies by the number of tokens matched, which would count a word up to four times.
        const similarity = (result.score / result.queryTerms.length) * (kind === "rule" ? ruleWeight : 1);
        // A run that the guides discuss at length has most words somewhere, so its own description counts for more.
        const own = asked.filter(
          (one) => result.match[one]?.some((field) => field !== "passages") ?? known.includes(one),
        );
        // A fault that only a passage mentions may belong to the next run, so it counts as half missing.
        const missing = asked.filter(isFault).flatMap((one) => [known, own].filter((has) => !has.includes(one)));
        const fit = ((coverage + own.length / asked.length) / 2) * missingFaultFactor ** (missing.length / 2);
        const isNamed = result.terms.some((token) => token.includes("+") && result.match[token]?.includes("heading"));
        return {
          id,
          lab,
          kind,
          isNamed,
          coverage,
          score: similarity * fit * (1 + nameBoost * naming) * relevanceOf(lab),
        };
      })
      .toSorted((one, other) => other.score - one.score);
    return asksWithoutRule(question) ? withRuleSecond(matches) : matches;
  }

  /** "Fast Paxos" does not also name Paxos. */
  #namesIn(question: string): readonly Name[] {
    const whole = phraseOf(question);
    const names = this.#names.filter(({ phrase }) => whole.includes(phrase));
    return names.filter(({ phrase }) => !names.some((one) => one.phrase !== phrase && one.phrase.includes(phrase)));
  }
}

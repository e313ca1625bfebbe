// Finds the terms that a paper coins and keeps using, and the paper's own words on a well-known idea.
import { addToGroup, uniqueBy } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import type { FoundIdea } from "../ideas/find-ideas";
import type { Idea } from "../ideas/idea";
import { PhraseFinder } from "../ideas/phrases";
import { isProse, readSentences, type Sentence } from "../ideas/sentences";
import type { DefinedTerm } from "../papers/references/beside";
import { readBody } from "../papers/structure/body";
import { piecesOfLine } from "../papers/structure/excerpt";
import { dominantTextStyle } from "../papers/text/lines";
import type { PaperText } from "../papers/text/paper-text";
import { listMarker } from "../papers/text/prose";
import { definitionStrength, termPattern } from "./defining-words";
import { findDefinition } from "./definitions";

type OwnWords = Pick<DefinedTerm, "text" | "line">;

const shownMax = 3;
const usesMin = 4;
/** Each candidate costs a pass over the paper. */
const candidatesMax = 40;
const definitionLengthMax = 360;
const termWords = String.raw`\p{L}[\p{L}\d-]{2,}(?: \p{L}[\p{L}\d-]+){0,2}`;
const naming = String.raw`\b(?:called|termed|known as|referred to as) (?:an? |the )?`;
const coined = new RegExp(String.raw`[“"](${termWords})[.,]?[”"]|${naming}(${termWords})(?=[.,;:)])`, "gu");
/** Emphasis on one of these words is stress, and not a definition. */
const functionWord =
  /^(?:an[dy]|not|all|the|only|both|each|every|same|before|after|must|may|can|should|does|are|one|two|first|some|more|less|most|with|without|never|always|for|from|that|this|then|which|when|why|how|what|per|via|etc)\b|\b(?:of|the|and|to|in|is|al)$/i;

/** Yields between its passes over the text, because a book's terms take too long for one task. */
export function* findDefinedTerms(paper: PaperText): Generator<void, readonly DefinedTerm[]> {
  const body = readBody(paper);
  const sentences = readSentences(paper);
  const candidates = [...sentences.flatMap(coinedIn), ...emphasisedIn(paper)].filter(
    (each) => !functionWord.test(each),
  );
  yield;
  const finder = new PhraseFinder(uniqueBy(candidates, keyOf).map(singular));
  const uses = new Map<string, number[]>();
  for (const { text, paragraph, offset } of sentences)
    for (const { phrase, start } of finder.find(text))
      addToGroup(uses, phrase, body.indexAt(paragraph, offset + start));
  const title = paper.lines.slice(0, 3).map(({ text }) => text.toLowerCase());
  const terms = uniqueBy(candidates, keyOf)
    .map((term) => ({ term, uses: uses.get(singular(term)) ?? [] }))
    .filter(({ term, uses: lines }) => lines.length >= usesMin && !title.some((line) => line.includes(singular(term))))
    .toSorted((one, other) => other.uses.length - one.uses.length)
    .slice(0, candidatesMax);
  const defined: DefinedTerm[] = [];
  for (const each of terms) {
    yield;
    const found = quotedDefinition(paper, each.term);
    // A word that has been used freely for pages is an everyday one, and the emphasis on it is only stress.
    const earlierUses = each.uses.filter((line) => line < (found?.line ?? 0)).length;
    const isNew = earlierUses <= Math.max(2, each.uses.length / 4);
    if (found && isNew && isNameIn(found.text, each.term)) defined.push({ ...each, ...found });
  }
  // Of "cooling" and "cooling stage", which one sentence defines, the longer is the term.
  const isPartOf = (part: DefinedTerm, whole: DefinedTerm): boolean =>
    part !== whole && part.text === whole.text && keyOf(whole.term).includes(keyOf(part.term));
  return uniqueBy(
    defined.filter((each) => !defined.some((other) => isPartOf(each, other))),
    ({ text }) => text,
  );
}

const keyOf = (term: string): string => lettersAndDigits(singular(term));

const afterNoun = /^["”]?(?:$|[.,:;)—]| \(| \[| (?:which|that|is|are|of|if|in|to|for|and|with|where)\b)/;

/** Rejects run-in headings, and the adjectives and participles that authors stress or put in quotation marks. */
function isNameIn(sentence: string, term: string): boolean {
  const pattern = termPattern(term);
  const match = pattern && [...sentence.matchAll(pattern)][0];
  if (!pattern || !match) return false;
  const after = sentence.slice(match.index + match[0].length);
  if (match.index === 0 && /^(?:[.:]| \p{Lu})/u.test(after)) return false;
  if (definitionStrength(sentence, pattern) === 1 || /[ -]|.\p{Lu}/u.test(term)) return true;
  // A sentence that ends on a quoted word does not explain it, and only an article or a plural shows it to be a noun.
  const isNoun = /\b(?:an?|the) ["“]$/i.test(sentence.slice(0, match.index)) || term.endsWith("s");
  if (/^(?:\.["”]|["”]\.)$/.test(after) && !isNoun) return false;
  return afterNoun.test(after) && !/(?:ed|ing|ent|al)$/.test(term);
}

const singular = (term: string): string => term.toLowerCase().replace(/(?<=\p{L}{2}[^sui])s$/u, "");

const coinedIn = ({ text }: Sentence): readonly string[] =>
  [...text.matchAll(coined)].map(({ 1: quoted, 2: named = "" }) => quoted ?? named);

function emphasisedIn(paper: PaperText): readonly string[] {
  const { font } = dominantTextStyle(paper.lines);
  const isTerm = new RegExp(`^${termWords}$`, "u");
  return readBody(paper).paragraphs.flatMap(({ lines }) =>
    lines.flatMap((line) => {
      const pieces = piecesOfLine(paper, line);
      return pieces.some((piece) => piece.font === font)
        ? pieces.flatMap((piece) => {
            const words = piece.text
              .normalize("NFKC")
              .trim()
              .replace(/[.,:]$/, "");
            return piece.font !== font && isTerm.test(words) && !words.endsWith("-") ? [words] : [];
          })
        : [];
    }),
  );
}

/** A parameter list, or punctuation that only code and misread scans have. */
const codeOrNoise = /\p{L}[[(]\p{L}+: |\p{L}~|[;,]{2}/u;

function quotedDefinition(paper: PaperText, term: string): OwnWords | undefined {
  const found = findDefinition(paper, term);
  const text = found?.text.replace(listMarker, "") ?? "";
  return found?.isMarked && isProse(text) && !codeOrNoise.test(text) && text.length <= definitionLengthMax
    ? { text, line: found.line }
    : undefined;
}

/** Returns the terms that these lines use and that are defined elsewhere, the least familiar first. */
export const termsUsedIn = (terms: readonly DefinedTerm[], visible: readonly number[]): readonly DefinedTerm[] =>
  terms
    .filter(({ line, uses }) => !visible.includes(line) && uses.some((use) => visible.includes(use)))
    .toSorted((one, other) => one.uses.length - other.uses.length)
    .slice(0, shownMax);

const comparison =
  /\b(?:(?:stronger|weaker|stricter) than|differs? from|different from|not the same as|equivalent to)\b/;

const beforeSubject = /^(?:(?:an?|the) )?["“]?$/i;
const asides = String.raw`["”]?(?: \([^)]*\))?(?: \[[^\]]*\])?(?:, [^,]+,)?`;
const definingVerb = new RegExp(`^${asides} (?:(?:is|are) (?:an?|the|defined)|means|implies|consists? of|refers? to) `);
const praise = "important|popular|common|widely|well-|standard|key|critical|crucial|essential|major|main|promising";
/** "Log shipping is the de facto standard" has the form of a definition, but is an opinion. */
const appraisal = new RegExp(String.raw`^(?:\S+ ){0,2}(?:${praise}|good|best|most|natural|stronger|weaker)\b`);

/** Accepts only "X is a…", "X means…" and "…X: a…". Most other sentences that mark a well-known name only use it. */
function defines(sentence: string, name: string): boolean {
  const pattern = termPattern(name);
  const [before = "", after = ""] = pattern ? sentence.split(pattern) : [];
  if (!beforeSubject.test(before)) return /^["”]?: an? /.test(after);
  return definingVerb.test(after) && !appraisal.test(after.replace(definingVerb, ""));
}

/** An idea is also found by related terms, but a definition of "election timeout" is not one of leader election. */
function isOwnName({ title, text, names }: Idea, name: string): boolean {
  const pattern = termPattern(name);
  const own = [title, names[0]?.text, ...(text.match(/\*[^*]+\*/g) ?? [])];
  return pattern !== undefined && pattern.test(own.join("; "));
}

/** Returns the paper's definition of an idea, and the passage in which it compares two of the idea's names. */
export function ownWordsOn(paper: PaperText, { idea, mentions }: FoundIdea): readonly OwnWords[] {
  // An abbreviation is only spelt out, and a name that needs other words near it is too vague.
  const finder = new PhraseFinder(
    idea.names.flatMap(({ text, near, matchesCase }) => (near.length > 0 || matchesCase ? [] : text)),
  );
  const names = uniqueBy(
    mentions.map(({ name }) => name),
    keyOf,
  ).filter((name) => finder.find(name).length > 0);
  const [definition] = names.flatMap((name) => {
    const found = isOwnName(idea, name) ? quotedDefinition(paper, name) : undefined;
    // "ZooKeeper is a coordination service" only gives one of the idea's names for another.
    const isCircular = new Set(finder.find(found?.text ?? "").map(({ phrase }) => phrase)).size > 1;
    return found && !isCircular && defines(found.text, name) ? [found] : [];
  });
  const at = mentions.findIndex(({ sentence }) => {
    const found = finder.find(sentence);
    const [first, last] = [found[0], found.at(-1)];
    return first && last && first.phrase !== last.phrase && comparison.test(sentence.slice(first.end, last.start));
  });
  const [comparing, next] = at < 0 ? [] : mentions.slice(at);
  const isContinued = comparing && next?.sentence.startsWith(next.name) && next.line - comparing.line <= 2;
  const contrast = comparing && {
    text: isContinued ? `${comparing.sentence} ${next?.sentence}` : comparing.sentence,
    line: comparing.line,
  };
  return uniqueBy(
    [definition, contrast].filter((each) => each !== undefined),
    ({ line }) => line,
  );
}

// The second defence: looks for withheld text in the bytes of a website before it is written. It shares no code with
// the filter, so it also catches a page that gets its text some other way.
import { getOrInsert } from "../base/maps";
import { lettersAndDigits } from "../base/text";
import type { SiteFiles } from "./output-folder";

/** A text as it was written, and what the filter made of it. */
export interface FilteredText {
  /** The file's path, for the message. */
  readonly source: string;
  readonly written: string;
  readonly published: string;
}

/** A shorter phrase may be on the site by chance. */
const phraseLengthMin = 24;
/** Words without punctuation or markup, which HTML, JSON and calendars all leave as they are. */
const phrasePattern = /[\p{L}\p{N}]+(?: [\p{L}\p{N}]+)*/gu;

interface Phrase {
  readonly text: string;
  readonly source: string;
}

function withheldPhrases({ source, written, published }: FilteredText): readonly Phrase[] {
  if (written === published) return [];
  const kept = new Set(published.split(/\r?\n/));
  return written
    .split(/\r?\n/)
    .flatMap((line) => (kept.has(line) ? [] : (line.match(phrasePattern) ?? [])))
    .flatMap((text) => (text.length < phraseLengthMin ? [] : { text, source }));
}

const isText = (path: string): boolean => /\.(?:html|json|ics|svg|txt|csv|xml|css|js)$/i.test(path);

/** A calendar folds its lines, even within a word. */
const textOf = (content: string | Uint8Array): string =>
  (typeof content === "string" ? content : new TextDecoder().decode(content)).replaceAll("\r\n ", "");

/** Link destinations go, because a page shows the words on either side of one as a single phrase. */
const comparable = (text: string): string => lettersAndDigits(text.replace(/\]\([^)\s]*\)|\\n/g, " "));

/**
 * Throws if a file has a withheld phrase. `otherSources` return whatever else the site may repeat, such as the built-in
 * guides, because a private note may well quote those. Each is called only if a phrase is still unexplained.
 */
export function refuseLeaks(
  files: SiteFiles,
  texts: readonly FilteredText[],
  otherSources: readonly (() => readonly string[])[],
): void {
  const withheld = texts.flatMap(withheldPhrases);
  if (withheld.length === 0) return;
  const phrasesIn = phraseFinder(withheld);
  const tests = [() => texts.map(({ published }) => published), ...otherSources].map(lazySearch);
  const cleared = new Set<string>();
  for (const [path, content] of files) {
    if (!isText(path)) continue;
    for (const { text, source } of phrasesIn(textOf(content))) {
      if (cleared.has(text)) continue;
      if (!tests.some((isIn) => isIn(text)))
        throw new Error(
          `${source} withholds “${text}”, but ${path} would publish it. Remove it from one of the two, and publish again.`,
        );
      cleared.add(text);
    }
  }
}

function lazySearch(sources: () => readonly string[]): (phrase: string) => boolean {
  let texts: readonly string[] | undefined;
  const comparables: string[] = [];
  return (phrase) => {
    const wanted = lettersAndDigits(phrase);
    texts ??= sources();
    return texts.some((text, at) => (comparables[at] ??= comparable(text)).includes(wanted));
  };
}

const hashBase = 31;
const extendHash = (hash: number, code: number): number => (Math.imul(hash, hashBase) + code) | 0;

/** Hashes a phrase's first `phraseLengthMin` characters. */
function hashOfStart(text: string): number {
  let hash = 0;
  for (let at = 0; at < phraseLengthMin; at++) hash = extendHash(hash, text.charCodeAt(at));
  return hash;
}

/** The weight in the hash of the character that has just left the window. */
const leavingWeight = Array.from({ length: phraseLengthMin }).reduce<number>((weight) => extendHash(weight, 0), 1);

/** Rabin–Karp search, which reads each character of the site once, however many phrases there are. */
function phraseFinder(phrases: readonly Phrase[]): (text: string) => readonly Phrase[] {
  const byHash = new Map<number, Phrase[]>();
  // Most windows are rejected by the low 16 bits of their hash, which is much cheaper than a lookup in the map.
  const mayMatch = new Uint8Array(0x10000);
  for (const phrase of phrases) {
    const hash = hashOfStart(phrase.text);
    getOrInsert(byHash, hash, () => []).push(phrase);
    mayMatch[hash & 0xffff] = 1;
  }
  return (text) => {
    const found: Phrase[] = [];
    let hash = 0;
    for (let end = 0; end < text.length; end++) {
      const start = end + 1 - phraseLengthMin;
      const leaving = start > 0 ? Math.imul(text.charCodeAt(start - 1), leavingWeight) : 0;
      hash = extendHash(hash, text.charCodeAt(end) - leaving);
      if (mayMatch[hash & 0xffff] === 0) continue;
      for (const phrase of byHash.get(hash) ?? []) if (text.startsWith(phrase.text, start)) found.push(phrase);
    }
    return found;
  };
}

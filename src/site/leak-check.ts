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
  const byStart = new Map<string, Phrase[]>();
  for (const phrase of texts.flatMap(withheldPhrases))
    getOrInsert(byStart, phrase.text.slice(0, phraseLengthMin), () => []).push(phrase);
  if (byStart.size === 0) return;
  const tests = [() => texts.map(({ published }) => published), ...otherSources].map(lazySearch);
  const cleared = new Set<string>();
  for (const [path, content] of files) {
    if (!isText(path)) continue;
    for (const { text, source } of phrasesIn(textOf(content), byStart)) {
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
  let text: string | undefined;
  return (phrase) => (text ??= sources().map(comparable).join("\n")).includes(lettersAndDigits(phrase));
}

const longRun = new RegExp(String.raw`[\p{L}\p{N}][\p{L}\p{N} ]{${phraseLengthMin - 1},}`, "gu");

function* phrasesIn(text: string, byStart: ReadonlyMap<string, readonly Phrase[]>): Generator<Phrase> {
  // An escaped line break would otherwise join its "n" to the next word.
  for (const [run] of text.replaceAll("\\n", "\n").matchAll(longRun))
    for (let at = 0; at <= run.length - phraseLengthMin; at = run.indexOf(" ", at) + 1 || run.length)
      for (const phrase of byStart.get(run.slice(at, at + phraseLengthMin)) ?? [])
        if (run.startsWith(phrase.text, at)) yield phrase;
}

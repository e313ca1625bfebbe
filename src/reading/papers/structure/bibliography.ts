// Reads bibliography entries, by their citation key or at the destination of a link. A file may hold several
// bibliographies, such as the paper's and that of its errata, and each numbers its entries from 1.
import { addToGroup, memoize } from "#base/maps";
import { appendEntryLine, authorAndYear } from "../references/cited-entry";
import { findFloats } from "./floats";
import { isNextLine, type PaperLine } from "../text/lines";
import type { CharacterPosition } from "../text/paper-text";
import { authorYearKey, citationKey } from "../references/reference";

const linesMax = 24;
const entryKey = /^(?:\[([^\]]{1,12})\]|(\d{1,3})\.\s)/;
/** The maximum number of lines between a bibliography's title and its first entry. This excludes tables of contents. */
const titleGapMax = 6;

export interface BibliographyEntry {
  /** "[12]", "[Lam78]" or "Lamport 1978". */
  readonly label: string;
  readonly text: string;
  readonly lines: readonly PaperLine[];
}

export interface Bibliography {
  /** The bibliography's title line, or its first entry if it has no title. */
  readonly start: PaperLine;
  /** By a key such as "12", "Lam78" or "lamport 1978". */
  readonly entries: ReadonlyMap<string, BibliographyEntry>;
}

const isTitle = ({ text }: PaperLine): boolean =>
  text.length < 40 &&
  /^(?:[\dA-Z]{1,4}\.?)?(?:References?|REFERENCES?|Bibliography|BIBLIOGRAPHY)(?:andNotes|Cited)?[.:]?$/.test(
    text.replaceAll(" ", ""),
  );

export const findBibliographies = memoize((all: readonly PaperLine[]): readonly Bibliography[] => {
  const inFloats = new Set(findFloats(all).flatMap(({ captionLines }) => captionLines));
  const lines = all.filter(
    (line) => entryKey.test(line.text) || isTitle(line) || !(line.isInMargin || inFloats.has(line)),
  );
  const titles = lines.flatMap((line, index) => {
    const isFollowed = isTitle(line) && lines.slice(index + 1, index + 1 + titleGapMax).some(isFirstEntry);
    return isFollowed ? [index] : [];
  });
  // Without a title, require both "[1]" and "[2]": "1." could start any list, and "[1]" alone any line of text.
  const untitled = (): number =>
    lines.findLastIndex(
      ({ text }, index) =>
        text.startsWith("[1]") && lines.slice(index, index + linesMax).some((line) => line.text.startsWith("[2]")),
    );
  const hasNamedKey = ({ text }: PaperLine): boolean => /^\[\p{Lu}[^\],]{1,9}\d\d[a-z]?\] [\p{Lu}hw]/u.test(text);
  const firstNamed = (): number =>
    lines.findIndex(
      (line, index) =>
        hasNamedKey(line) && lines.slice(index, index + linesMax).filter(hasNamedKey).length > skippedMax,
    );
  const starts = titles.length > 0 ? titles : [Math.max(untitled(), firstNamed())];
  const keyed = starts.flatMap((index, number) => {
    const start = lines[index];
    return start ? [{ start, entries: entriesIn(lines.slice(index, starts[number + 1])) }] : [];
  });
  const start = lines.findLast(isTitle);
  if (keyed.length > 0 || !start) return keyed;
  const entries = authorYearEntries(lines.slice(lines.indexOf(start) + 1));
  return entries.size > 1 ? [{ start, entries }] : [];
});

/** Reads entries that have no keys, until the text stops looking like a bibliography. */
function authorYearEntries(lines: readonly PaperLine[]): ReadonlyMap<string, BibliographyEntry> {
  const found = new Map<string, BibliographyEntry[]>();
  for (let at = 0, misses = 0; at < lines.length && misses <= 2 * skippedMax;) {
    const entry = entryAt(lines, at);
    const [first, second] = entry.lines;
    if (
      !first ||
      (first.height > 1.12 * (lines[0]?.height ?? 0) && !second) ||
      /^(?:appendix|received \w+ \d|A\.? [^.,]+$)/i.test(first.text)
    )
      break;
    const { surname, year } = authorAndYear(entry.text) ?? {};
    // The text's citations are matched by the last word of a surname, but the label has all of it.
    const particles = /^(?:(?:de[nr]?|di|du|la|le|v[ao]n) )*/i.exec(entry.text)?.[0] ?? "";
    const label = `${entry.text.startsWith(particles + surname) ? particles : ""}${surname} ${year}`;
    if (surname && year) addToGroup(found, authorYearKey(surname, year), { ...entry, label });
    misses = year ? 0 : misses + 1;
    at += entry.lines.length;
  }
  // Entries with the same surname and year get keys that no citation has, because it could refer to either.
  return new Map(
    [...found].flatMap(([key, same]) =>
      same.map((entry, at) => [same.length > 1 ? `${key} ${at}` : key, entry] as const),
    ),
  );
}

const isFirstEntry = ({ text }: PaperLine): boolean =>
  /^(?:\[ ?(?:[1lI]|\p{L}[^\]]{1,11}) ?\]|1\.\s.*[,.].*[,.])/u.test(text);

/** A gap of up to this many numbers is attributed to unreadable entries. */
const skippedMax = 3;

function entriesIn(lines: readonly PaperLine[]): ReadonlyMap<string, BibliographyEntry> {
  const isBracketed = lines.find(isFirstEntry)?.text.startsWith("[");
  const starts = new Map<string, number[]>();
  lines.forEach(({ text }, index) => {
    const [, bracketed, numbered] = entryKey.exec(text) ?? [];
    const key = isBracketed ? bracketed?.replaceAll(" ", "") : numbered;
    if (key !== undefined) addToGroup(starts, key, index);
  });
  const entries = new Map<string, BibliographyEntry>();
  let last = { number: 0, index: 0 };
  for (const [key, indexes] of [...starts].toSorted(([one], [other]) => (Number(one) || 0) - (Number(other) || 0))) {
    const number = Number(key);
    // Require ascending numbers, so that a wrapped page number or a list in an appendix is not taken for an entry.
    const follows = (index: number): boolean => index >= last.index && number - last.number <= skippedMax + 1;
    const isNear = (index: number): boolean => isBracketed === true || index - last.index <= 1.5 * linesMax;
    const index = Number.isNaN(number) ? indexes[0] : indexes.find((each) => follows(each) && isNear(each));
    if (index === undefined) continue;
    if (!Number.isNaN(number)) last = { number, index };
    entries.set(citationKey(key), { ...entryAt(lines, index), label: `[${key}]` });
  }
  return entries;
}

/**
 * Returns the bibliographies that a citation may refer to. There are two if it lies between them, where it could belong
 * to an appendix of the first paper or to the text of the second.
 */
export function bibliographiesFor(
  all: readonly Bibliography[],
  { page, piece }: Omit<CharacterPosition, "offset">,
): readonly Bibliography[] {
  const before = all.findLast(({ start }) => start.page < page || (start.page === page && start.pieces[0] <= piece));
  const after = all[before ? all.indexOf(before) + 1 : 0];
  const isOnOwnPage = after?.start.page === page && before?.start.page !== page;
  return [isOnOwnPage ? undefined : before, after].filter((each) => each !== undefined);
}

/** Returns the entry at a link's destination, given in PDF units. Empty if there is no text there. */
export function textAtDestination(
  lines: readonly PaperLine[],
  { page, top, left }: { readonly page: number; readonly top: number; readonly left: number },
): string {
  const pageLines = lines.filter((line) => line.page === page);
  // A destination lies slightly above its text, at or before the left edge of the column.
  const below = pageLines.filter((line) => line.top <= top + line.height / 2 && line.left >= left - line.height);
  const first = below.reduce<PaperLine | undefined>(
    (best, line) => (best && (best.top > line.top || (best.top === line.top && best.left <= line.left)) ? best : line),
    undefined,
  );
  if (!first || top - first.top > 4 * first.height) return "";
  const entries = findBibliographies(lines).flatMap((bibliography) => [...bibliography.entries.values()]);
  return (entries.find((entry) => entry.lines[0] === first) ?? entryAt(pageLines, pageLines.indexOf(first))).text;
}

function entryAt(lines: readonly PaperLine[], start: number): Omit<BibliographyEntry, "label"> {
  const [first, ...rest] = lines.slice(start, start + linesMax);
  if (!first) return { text: "", lines: [] };
  const entry = [first];
  const isKeyed = ({ text }: PaperLine): boolean =>
    entryKey.test(first.text) &&
    entryKey.test(text) &&
    text.startsWith("[") === first.text.startsWith("[") &&
    !/^\[(?:online|accessed|n\. ?d)/i.test(text);
  for (const [index, line] of rest.entries()) {
    if (isKeyed(line)) break;
    const last = entry.at(-1) ?? first;
    const drop = last.top - line.top;
    if (line.page !== last.page || drop < -3 * line.height) {
      // An entry continues in the next column if that starts with an indented line.
      const isIndented = rest
        .slice(index)
        .some(
          ({ page, left, top }) =>
            page === line.page && top < line.top && left < line.left - 3 && left > line.left - 6 * line.height,
        );
      if (Math.abs(line.height - first.height) > 0.15 * first.height || !(isIndented || /[-,/]$/.test(last.text)))
        break;
    } else if (
      drop > 1.8 * Math.max(line.height, last.height) ||
      (!entryKey.test(first.text) && startsEntry(entry, line, rest[index + 1]))
    )
      break;
    entry.push(line);
  }
  return { text: entry.map(({ text }) => text).reduce(appendEntryLine), lines: entry };
}

/** Entries without keys have a hanging indent. */
function startsEntry(before: readonly PaperLine[], line: PaperLine, next: PaperLine | undefined): boolean {
  const indents = before
    .slice(1)
    .filter(({ page, top }) => page === line.page && top > line.top)
    .map(({ left }) => left);
  if (indents.length > 0) return line.left < Math.min(...indents) - 3;
  const [first = line] = before;
  const hangs = next !== undefined && isNextLine(line, next) && next.left > line.left + 3;
  return line.left <= first.left + 1 && (hangs || /\d[a-z]?\.$/.test(first.text));
}

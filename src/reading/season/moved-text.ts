// Private text that has been moved out of a season's file. It is stored as passages of whole lines, each below a header
// that says where it belongs, and is put back in memory for its owner. The public file keeps no trace of it.
import { diffIndices } from "node-diff3";
import { isObject, parseJson } from "#base/json";
import { addToGroup } from "#base/maps";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "../lossless";
import { findFrontMatter } from "../markdown/front-matter";
import { movedTextFileOf } from "../publishing/audience";

/** A line of the public text that is not blank, as its text and the number of equal lines above it. */
type Anchor = readonly [text: string, index: number];

interface Place {
  /** The nearest public lines. `below` is absent at the top of a file. */
  readonly below?: Anchor | undefined;
  readonly above?: Anchor | undefined;
  /** The number of blank lines between `below` and the passage. */
  readonly gap?: number | undefined;
  /** What the public text has instead, such as a sentence without its comment. */
  readonly replaces?: readonly string[] | undefined;
  readonly isField?: true | undefined;
}

interface Passage extends Place {
  readonly lines: readonly string[];
}

const header = /^<!-- moved (\{.*\}) -->$/s;

const isAnchor = (value: unknown): value is Anchor =>
  Array.isArray(value) && typeof value[0] === "string" && typeof value[1] === "number";

function parsePlace(json: string): Place {
  const data = parseJson(json);
  const { below, above, gap, replaces, isField } = isObject(data) ? data : {};
  return {
    below: isAnchor(below) ? below : undefined,
    above: isAnchor(above) ? above : undefined,
    gap: Number(gap) || 0,
    replaces: Array.isArray(replaces) ? replaces.map(String) : [],
    isField: isField === true || undefined,
  };
}

/** Text above the first header was written by hand, and belongs at the end. */
function parsePassages(moved: string): readonly Passage[] {
  const passages: (Place & { lines: string[] })[] = [{ below: ["", 0], lines: [] }];
  for (const line of withLineFeeds(moved).replace(/\n$/, "").split("\n")) {
    const place = header.exec(line)?.[1];
    if (place === undefined) passages.at(-1)?.lines.push(line);
    else passages.push({ ...parsePlace(place), lines: [] });
  }
  return passages.filter(({ lines }, at) => at > 0 || lines.some(hasText));
}

const hasText = (line: string): boolean => line.trim() !== "";

const formatPassage = ({ lines, ...place }: Passage): string =>
  `<!-- moved ${JSON.stringify(place).replaceAll(">", "\\u003e")} -->\n${lines.map((line) => `${line}\n`).join("")}`;

function anchorAt(lines: readonly string[], at: number): Anchor | undefined {
  const text = lines[at];
  return text === undefined ? undefined : [text, lines.slice(0, at).filter((line) => line === text).length];
}

function findAnchor(lines: readonly string[], [text, index]: Anchor): number | undefined {
  const found = text === "" ? [] : [...lines.keys()].filter((at) => lines[at] === text);
  return found[index] ?? found.at(-1);
}

/** Returns the line at which a passage goes, unless both of its neighbours have been edited. */
function lineFor({ below, above, gap = 0 }: Place, lines: readonly string[]): number | undefined {
  const previous = below ? findAnchor(lines, below) : -1;
  if (previous === undefined) return above && findAnchor(lines, above);
  const next = lines.findIndex((line, at) => at > previous && hasText(line));
  return Math.min(previous + 1 + gap, next < 0 ? lines.length : next);
}

const topLevelKeys = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => /^\w+(?=:)/.exec(line) ?? []);

/**
 * Returns a text with its moved passages back in place. Those that have lost their place go at the end, as do the
 * fields that the file has again, or all of them if `placesFields` is false.
 */
export function withMovedText(
  text: string,
  moved: string,
  placesFields = true,
  lostTitle = "## Private text\n\n",
): string {
  const passages = parsePassages(moved);
  if (passages.length === 0) return text;
  const lines = withLineFeeds(text).split("\n");
  const fields = topLevelKeys(findFrontMatter(text)?.yaml.split("\n") ?? []);
  const isRewritten = ({ lines: own, replaces = [] }: Passage): boolean =>
    topLevelKeys(own).some((key) => fields.includes(key) && !topLevelKeys(replaces).includes(key));
  const placed = passages.map((passage) => ({
    ...passage,
    at: passage.isField && (!placesFields || isRewritten(passage)) ? undefined : lineFor(passage, lines),
  }));
  const replaced = new Set(
    placed.flatMap(({ at, replaces = [] }) =>
      at !== undefined && replaces.every((line, offset) => lines[at + offset] === line)
        ? replaces.map((_, offset) => at + offset)
        : [],
    ),
  );
  const result = lines.map((line, at): readonly string[] => (replaced.has(at) ? [] : [line]));
  for (const { at, lines: own } of placed.toReversed())
    if (at !== undefined) result[at] = [...own, ...(result[at] ?? [])];
  const lost = placed.flatMap(({ at, isField, lines: own }) =>
    at !== undefined || !own.some(hasText)
      ? []
      : (isField ? own.map((line) => `    ${line}`) : own).join("\n").replace(/^\n+|\n+$/g, ""),
  );
  const whole = result.flat().join("\n");
  return lost.length === 0 ? whole : `${endingInBlankLine(whole)}${lostTitle}${lost.join("\n\n")}\n`;
}

/** Returns the moved text from which `withMovedText` rebuilds `whole` out of `shown`. */
export function movedTextBetween(whole: string, shown: string): string {
  const [all = [], kept = []] = [whole, shown].map((text) => withLineFeeds(text).split("\n"));
  const { bodyLine = 0 } = findFrontMatter(whole) ?? {};
  return diffIndices(all, kept)
    .map(({ buffer1: [line], buffer1Content: lines, buffer2: [at, count], buffer2Content: replaces }) => {
      const previous = kept.findLastIndex((each, index) => index < at && hasText(each));
      const next = kept.findIndex((each, index) => index >= at + count && hasText(each));
      return formatPassage({
        below: anchorAt(kept, previous),
        above: anchorAt(kept, next),
        gap: at - previous - 1 || undefined,
        replaces: count > 0 ? replaces : undefined,
        isField: line < bodyLine || undefined,
        lines,
      });
    })
    .join("");
}

export interface RestorablePassage {
  readonly text: string;
  /** Returns the file with the passage back in it, and the moved text that remains. */
  readonly restored: () => { readonly text: string; readonly moved: string };
}

/** Passages that only blank lines separate count as one, because one move may have stored them apart. */
export function restorablePassages(text: string, moved: string): readonly RestorablePassage[] {
  const groups = new Map<string, Passage[]>();
  for (const passage of parsePassages(moved))
    addToGroup(groups, JSON.stringify([passage.below, passage.above]), passage);
  const format = (passages: readonly Passage[]): string => passages.map(formatPassage).join("");
  return [...groups.values()].map((own) => ({
    text: own
      .flatMap(({ lines }) => lines)
      .join("\n")
      .replace(/^\n+|\s+$/g, ""),
    restored() {
      const shown = withMovedText(text, format(own), true, "");
      const whole = withMovedText(text, moved, true, "");
      return { text: keepingLineEndings(text, () => shown), moved: movedTextBetween(whole, shown) };
    },
  }));
}

/** Returns the 0-based lines of `whole` that `shown` lacks. */
export const linesLackingIn = (shown: string, whole: string): ReadonlySet<number> =>
  new Set(
    diffIndices(whole.split("\n"), shown.split("\n")).flatMap(({ buffer1: [start, length] }) =>
      Array.from({ length }, (_, at) => start + at),
    ),
  );

/**
 * Returns the new texts, by path within the season, that reduce a file to `shown`. Write them in order, so that the
 * text is safe before it leaves its file.
 */
export const textsAfterMove = (
  fileName: string,
  { text, moved }: { readonly text: string; readonly moved: string },
  shown: string,
): ReadonlyMap<string, string> =>
  new Map([
    [movedTextFileOf(fileName), movedTextBetween(withMovedText(text, moved), shown)],
    [fileName, text.includes("\r\n") ? shown.replace(/\r?\n/g, "\r\n") : shown],
  ]);

/** A session must still list its readings when the last one has moved. */
const withEmptyReadings = (text: string): string => text.replace(/^readings:[ \t]*\n(?=---\n|\w+:)/m, "readings: []\n");

/** Removes whole lines, and the blank line that would otherwise be doubled. */
export function withoutLines(text: string, { start, end }: { readonly start: number; readonly end: number }): string {
  const lines = text.split("\n");
  const isDoubled = end < lines.length - 1 && [lines[start - 1], lines[end]].every((line) => line === "");
  const rest = withEmptyReadings(lines.toSpliced(start, end - start + Number(isDoubled)).join("\n"));
  return rest === "" || rest.endsWith("\n") || !text.endsWith("\n") ? rest : `${rest}\n`;
}

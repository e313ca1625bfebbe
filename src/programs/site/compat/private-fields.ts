// Removes the private parts of a file that has YAML front matter.
import { isMap, isNode, isPair, isSeq, LineCounter, parseDocument, visit, type YAMLMap } from "yaml";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { withoutComments } from "./comments";
import { hasHeadingLink, withoutHeadingNames } from "./heading-links";
import { hasPrivateMarks, hasPrivateTag } from "#reading/publishing/privacy";
import { hasUnpairedMark, isOnlyRanges } from "./private-ranges";
import { isPrivateFile, listsPrivate } from "./private-files";
import { type AlsoWithheld, withoutPrivateText } from "./private-text";

/** Returns an empty text for a file that is private as a whole. */
export function withoutPrivateParts(source: string, also?: AlsoWithheld): string {
  if (isPrivateFile(source)) return "";
  const { opening = "", yaml = "", closing = "", bodyOffset = 0 } = findFrontMatter(source) ?? {};
  const readings = privateReadingIds(yaml);
  const kept = withoutPrivateFields(yaml, readings);
  const headings = also?.headings ?? [];
  const withoutNames = (text: string): string =>
    withoutHeadingNames(text, ({ key }) => headings.includes(key), text, headings);
  // Each value is a Markdown text of its own. The second pass reaches what YAML reads as a comment or a nested list.
  const fields = headings.length > 0 || hasHeadingLink(kept) ? withoutNames(mapValues(kept, withoutNames)) : kept;
  return opening + fields + closing + withoutPrivateText(source.slice(bodyOffset), { ...also, readings });
}

export function privateReadingIds(yaml: string): readonly string[] {
  if (!/private/i.test(yaml) && !hasPrivateTag(yaml)) return [];
  const shown = readingIds(withoutPrivateFields(yaml));
  return readingIds(yaml).filter((id) => !shown.includes(id));
}

function readingIds(yaml: string): readonly string[] {
  const readings = parseDocument(yaml, { schema: "failsafe" }).get("readings");
  return isSeq(readings) ? readings.items.flatMap((entry) => (isMap(entry) ? String(entry.get("id")) : [])) : [];
}

/**
 * Removes each field or list entry that is tagged #private or belongs to one of `readings`, with its nested lines, and
 * the comments in the others.
 */
export function withoutPrivateFields(yaml: string, readings: readonly string[] = []): string {
  if (!hasPrivateMarks(yaml) && !/private/i.test(yaml)) return yaml;
  const withheld = new Set(privateFieldLines(yaml, readings));
  return mapValues(
    yaml
      .split(/(?<=\n)/)
      .filter((_, at) => !withheld.has(at))
      .join(""),
    withoutComments,
  );
}

/** Returns the 0-based lines that `withoutPrivateFields` removes whole. */
export function privateFieldLines(yaml: string, readings: readonly string[]): readonly number[] {
  const openings = openingsOfPrivateValues(yaml, readings);
  // YAML allows a list to start in the same column as its field.
  const depthOf = (line: string): number => line.search(/\S|$/) + (/^\s*-\s/.test(line) ? 0.5 : 0);
  let indent = Infinity;
  const lines = yaml.split(/(?<=\n)/);
  const isKept = (line: string, at: number): boolean => {
    if (line.trim() !== "" && depthOf(line) <= indent) indent = Infinity;
    // A tag on a line of its own is about the field below it.
    const isTagged = hasPrivateTag(line) || (/^\s*#/.test(lines[at - 1] ?? "") && hasPrivateTag(lines[at - 1] ?? ""));
    if (indent === Infinity && (isTagged || openings.has(at))) indent = depthOf(line);
    return indent === Infinity;
  };
  return lines.flatMap((line, at) => (isKept(line, at) ? [] : at));
}

const makesNotePrivate = (text: string): boolean => hasPrivateTag(text) || hasUnpairedMark(text) || isOnlyRanges(text);

/** The fields that name an entry of a list, as a heading names its section. */
const namingKeys = ["id", "title", "ask"];

/** The fields that make up the evidence beside a question, as a figure and its caption do. */
const evidenceKeys = ["table", "figure", "lab", "play", "caption"];

/** Returns the 0-based first line of each tagged field, and the lines of each entry that is private as a whole. */
function openingsOfPrivateValues(yaml: string, readings: readonly string[]): ReadonlySet<number> {
  const lineCounter = new LineCounter();
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line - 1;
  const openings = new Set<number>();
  const coverEntry = ({ range }: YAMLMap): void => {
    if (!range) return;
    const last = lineAt(yaml.slice(0, range[1]).trimEnd().length);
    for (let line = lineAt(range[0]); line <= last; line++) openings.add(line);
  };
  const sourceOf = (node: unknown): string =>
    isNode(node) && node.range ? yaml.slice(node.range[0], node.range[2]) : "";
  visit(parseDocument(yaml, { lineCounter, schema: "failsafe" }), {
    Map(_, entry, path) {
      if (!isSeq(path.at(-1))) return;
      if (["tag", "tags"].some((name) => listsPrivate(sourceOf(entry.get(name, true))))) coverEntry(entry);
      const heads = [["caption"], ["figure"], ["lab"], ["table", 0]].map((keys) => sourceOf(entry.getIn(keys, true)));
      if (!entry.has("ask") || !heads.some(hasPrivateTag)) return;
      for (const { key } of entry.items)
        if (isNode(key) && key.range && evidenceKeys.includes(String(key))) openings.add(lineAt(key.range[0]));
    },
    Scalar(_, { range, value }, path) {
      const [start = 0, , end = 0] = range ?? [];
      const [parent, entry, list] = path.toReversed();
      const key = isPair(parent) && isNode(parent.key) ? parent.key : undefined;
      const namesPrivateReading = String(key) === "reading" && readings.includes(String(value));
      const isSwitch = isSeq(list) && /^private: (?:true|yes)$/i.test(`${String(key)}: ${String(value)}`);
      if (!namesPrivateReading && !isSwitch && !makesNotePrivate(yaml.slice(start, end))) return;
      openings.add(lineAt(key?.range?.[0] ?? start));
      const coversEntry = namesPrivateReading || isSwitch || namingKeys.includes(String(key));
      if (isMap(entry) && isSeq(list) && coversEntry) coverEntry(entry);
    },
  });
  return openings;
}

/** Returns the texts that a file renders as Markdown: its body, and each value of its front matter. */
export function markdownTextsOf(source: string): readonly string[] {
  const { yaml = "", bodyOffset = 0 } = findFrontMatter(source) ?? {};
  const texts = [source.slice(bodyOffset)];
  visit(parseDocument(yaml, { schema: "failsafe" }), { Scalar: (_, { value }) => void texts.push(String(value)) });
  return texts;
}

function mapValues(yaml: string, change: (value: string) => string): string {
  const pieces: string[] = [];
  let at = 0;
  visit(parseDocument(yaml, { schema: "failsafe" }), {
    Scalar(_, { range, value }) {
      const text = change(String(value));
      if (!range || text === String(value)) return;
      // JSON is valid YAML. A block scalar's range includes its line ending.
      pieces.push(yaml.slice(at, range[0]), JSON.stringify(text.trim()));
      at = range[0] + yaml.slice(range[0], range[1]).trimEnd().length;
    },
  });
  return pieces.join("") + yaml.slice(at);
}

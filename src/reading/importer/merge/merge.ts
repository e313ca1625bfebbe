// A three-way merge of a re-imported file, part by part. In a conflict, the user's version stays until they choose.
import { withLayoutOf, withoutDashes } from "./entry-layout";
import { invalidFieldLine, parentKey, type FilePart, splitIntoParts, type TextByKey, textByKey } from "./file-parts";
import { upgradeFile, wasDropped, withCallField } from "../compat/session-files";
import { withheldText } from "#reading/publishing/location";
import { keptLinesHeading } from "#reading/session/kept-lines";
import { fillOmittedParts, mergeKeptLines, mergeProse } from "./omitted-parts";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "#reading/lossless";

/** `before` is what the last import wrote, `now` is the file's content, and `next` is what this import would write. */
export interface MergeInputs {
  readonly before: string | undefined;
  readonly now: string | undefined;
  readonly next: string;
  /** The last import came from another file, so omissions in this one delete nothing. */
  readonly isOtherSource?: boolean;
}

export interface MergeConflict {
  readonly key: string;
  readonly here: string;
  readonly page: string;
  /** The page changed this part since the last import. Otherwise only the user did, or they declined it before. */
  readonly isNew: boolean;
}

export interface MergeResult {
  readonly text: string;
  readonly differences: readonly MergeConflict[];
}

/** `taken` lists the conflicting parts for which the page wins. Throws if the file cannot be merged without loss. */
export function mergeThreeWay(inputs: MergeInputs, taken: ReadonlySet<string> = new Set()): MergeResult {
  if (inputs.now === undefined) return { text: inputs.next, differences: [] };
  const before = inputs.before && withLineFeeds(inputs.before);
  const merged = mergeParts(
    { ...inputs, before, now: withLineFeeds(inputs.now), next: withLineFeeds(inputs.next) },
    taken,
  );
  return { ...merged, text: keepingLineEndings(inputs.now, () => merged.text) };
}

function mergeParts(
  { before, now: file, next, isOtherSource = false }: MergeInputs & { readonly now: string },
  taken: ReadonlySet<string>,
): MergeResult {
  const invalidLine = file === before || file === next ? undefined : invalidFieldLine(file);
  if (invalidLine !== undefined) {
    if (next === before) return { text: file, differences: [] };
    throw new Error(`Its front matter has an error on line ${invalidLine}. Correct that, then import again.`);
  }
  const upgraded = before === undefined || file === before ? file : upgradeFile(file, before);
  const now = withCallField(upgraded, before ?? "", next);
  if ((now === before && !isOtherSource) || now === next) return { text: next, differences: [] };
  const [old = [], here = [], incoming = []] = [before ?? "", now, next].map(splitIntoParts).map(withoutDashes);
  const baseTexts = textByKey(old);
  const fileTexts = textByKey(here);
  const page = fillOmittedParts(incoming, fileTexts, isOtherSource ? new Map() : baseTexts);
  const pageTexts = textByKey(page);
  const same = (one: string | undefined, other: string | undefined): boolean =>
    unquoteId(one?.trim()) === unquoteId(other?.trim());
  // A point with the user's material below it survives its removal from the page.
  const changed = new Set(here.filter(({ key, text }) => !same(baseTexts.get(key), text)).map(parentKey));
  const differences: MergeConflict[] = [];
  const kept = here.flatMap(({ key, text }): readonly FilePart[] => {
    const was = baseTexts.get(key);
    const is = pageTexts.get(key);
    if (is === undefined) {
      const stays = isOtherSource
        ? !isOldDay(key, fileTexts, pageTexts) && key !== "openSlot"
        : was === undefined || changed.has(parentKey({ key }));
      return stays ? [{ key, text }] : [];
    }
    if (same(text, is) || [text, is].every((part) => isListHead(key, part))) return [{ key, text }];
    if (key === `section ${keptLinesHeading}` && (isOtherSource || !same(text, was)))
      return [{ key, text: mergeKeptLines(text, is, isOtherSource ? "" : (was ?? "")) }];
    if (isOtherSource && /^(?:text|section )/.test(key)) return [{ key, text: mergeProse(text, is) }];
    // Without the ignored file that holds an older season's call, its placeholder is no edit of the group's.
    if (taken.has(key) || same(text, was) || (key === "where" && text.includes(withheldText)))
      return [{ key, text: is }];
    differences.push({ key, here: text, page: is, isNew: !same(is, was) });
    return [{ key, text }];
  });
  const there = new Set(kept.map(({ key }) => key));
  const points = new Set(kept.map(parentKey).filter((key) => key.startsWith("point/")));
  const result = [...kept];
  page.forEach((part, at) => {
    const isGone = (key: string): boolean => baseTexts.has(key) && !fileTexts.has(key) && !wasDropped(key, fileTexts);
    const deletedHere = isGone(part.key) || isGone(`${parentKey(part)}/id`);
    const isThere = part.key.startsWith("retired/") && points.has(parentKey(part).replace("retired", "point"));
    // Readings that were written by hand as "{ id: … }" form a single part, to which nothing can be added.
    const isClosed = part.key.startsWith("readings/") && fileTexts.get("readings")?.includes("{") === true;
    if (there.has(part.key) || deletedHere || isThere || isClosed) return;
    const above = page.slice(0, at).findLast(({ key }) => there.has(key));
    const place = above === undefined ? 0 : placeBelow(result, above, part);
    // A new section needs a blank line above it.
    const previous = result[place - 1];
    const separated = (text: string): string =>
      part.key.startsWith("section ") ? endingInBlankLine(text) : text.replace(/\n?$/, "\n");
    if (previous) result[place - 1] = { ...previous, text: separated(previous.text) };
    result.splice(place, 0, part);
    there.add(part.key);
  });
  return { text: withLists(withLayoutOf(splitIntoParts(now), result)), differences };
}

/** Returns the index for a new part. It must not split a list, or an entry, that goes on below `above` in this file. */
function placeBelow(parts: readonly FilePart[], above: FilePart, part: FilePart): number {
  const list = /^(?:readings|groups|retired)\//.exec(above.key)?.[0];
  const isInEntry = list === undefined || parentKey(part) === parentKey(above);
  const scope = list !== undefined && !part.key.startsWith(list) ? list : `${parentKey(above)}/`;
  return parts.findLastIndex(({ key }) => (isInEntry ? key === above.key : key.startsWith(scope))) + 1;
}

/** When a meeting moves, the old wording of its date is dropped. */
const isOldDay = (key: string, here: TextByKey, page: TextByKey): boolean =>
  key === "when" && page.has("meeting") && page.get("meeting") !== here.get("meeting");

/** The planner quotes ids, and the importer does not. */
const unquoteId = (text: string | undefined): string | undefined => text?.replace(/^(u?id: )"(.*)"$/, "$1$2");

const isListHead = (key: string, text: string): boolean =>
  /^(?:readings|groups|retired)$/.test(key) && /^\w+:\s*(?:\[\])?\s*$/.test(text);

/** Writes "key:" before a list with entries, and "key: []" for an empty one. */
function withLists(parts: readonly FilePart[]): string {
  return parts
    .map(({ key, text }, at) => {
      const filled = parts[at + 1]?.key.startsWith(`${key}/`) === true;
      if (filled && /^(?:readings|groups|retired)$/.test(key)) return text.replace(/^(\w+:)[ \t]*\[\]/, "$1");
      return isListHead(key, text) && !text.includes("[]") ? text.replace(":", ": []") : text;
    })
    .join("");
}

// The format of the anchors file: JSON beside the Markdown that records what each note is attached to, in the terms of
// the W3C annotation model. Unknown fields are preserved. Each anchor is one line, so that Git merges them whole.
// A deleted note leaves a tombstone in place of its anchor, so that a merge does not bring it back. Anchors and
// tombstones count how often their note has been restored, so that a tombstone from before a restoration is ignored.
import { isObject, type JsonObject, parseJson, stringOrEmpty } from "#base/json";
import { memoize } from "#base/maps";
import { findMergeConflicts, keepFirstSides, keepSecondSides } from "../markdown/conflict";
import { annotationMotivations, kindForMotivation } from "./motivations";
import {
  type Citation,
  type HighlightColour,
  type NoteKind,
  type NoteTarget,
  parseHighlightColour,
  type Quote,
} from "../model/note";

export interface NoteAnchor {
  /** The context of a quotation from a paper. Its reading and page are optional. */
  readonly cited?: CitationAnchor | undefined;
  readonly target: NoteTarget;
  /** Undefined if the file records no motivation. */
  readonly kind?: NoteKind | undefined;
  readonly colour?: HighlightColour | undefined;
  readonly creator?: string | undefined;
  readonly answers?: string | undefined;
  /** The keys of the headings, rules and definitions that were typed into the note's card, if they are known. */
  readonly ownBlocks?: readonly string[] | undefined;
  /** Set if the note was #private when last saved. Git keeps an anchor whole, but may drop a note's last line. */
  readonly isPrivate?: boolean | undefined;
  readonly created: string;
  readonly modified: string;
}

export type CitationAnchor = NonNullable<Citation["around"]> &
  Partial<Pick<Citation, "reading" | "page" | "heading" | "area" | "landmark" | "version">> & {
    /** The quotation as we wrote it, whatever the Markdown has become. If absent, the Markdown decides. */
    readonly exact?: string | undefined;
  };

/** The complete parsed file. */
export type AnchorsFile = JsonObject;

/** The last key among the anchors. It lets every anchor's line end in a comma, so lines can be added anywhere. */
const endKey = "end";

/**
 * Returns undefined if the text is not a valid anchors file, in which case it must not be overwritten. An unresolved
 * Git conflict yields the anchors of both sides, because a vault's editor does not show this file.
 */
export function parseAnchorsFile(text: string): AnchorsFile | undefined {
  if (text.trim() === "") return { version: 1, notes: {} };
  const conflicts = findMergeConflicts(text);
  if (conflicts.length === 0) return parseJsonAnchors(text);
  const ours = parseJsonAnchors(keepFirstSides(text, conflicts));
  const theirs = parseJsonAnchors(keepSecondSides(text, conflicts));
  if (!ours || !theirs) return undefined;
  // The Markdown may have the same conflict, whose merge needs both a note's anchor and its tombstone.
  const merged = withMissingAnchors(ours, theirs);
  const notes = Object.entries(entries(merged)).map(([id, entry]) => {
    const [deleted] = currentTombstones([ours, theirs], id);
    const restored = restoreCountIn([ours, theirs], id) || undefined;
    return [id, deleted !== undefined && isObject(entry) ? { ...entry, deleted, restored } : entry];
  });
  return { ...merged, notes: Object.fromEntries(notes) };
}

function parseJsonAnchors(text: string): AnchorsFile | undefined {
  const parsed = parseJson(text);
  const usable =
    isObject(parsed) && parsed["version"] === 1 && (parsed["notes"] === undefined || isObject(parsed["notes"]));
  if (!usable) return undefined;
  // Nothing else refers to the parsed object yet, so its thousands of anchors need not be copied.
  Reflect.deleteProperty(entries(parsed), endKey);
  return parsed;
}

export function serializeAnchorsFile(file: AnchorsFile): string {
  const linesOf = (object: JsonObject, indent: string): string =>
    Object.entries(object)
      .filter(([, value]) => value !== undefined)
      .map(([key, value]) => `${indent}${JSON.stringify(key)}: ${JSON.stringify(value)},\n`)
      .join("");
  const fields = linesOf({ ...file, notes: undefined }, "  ");
  return `{\n${fields}  "notes": {\n${linesOf(entries(file), "    ")}    "${endKey}": null\n  }\n}\n`;
}

const sessionOf = (entry: unknown): string | undefined =>
  (isObject(entry) && isObject(entry["target"]) && stringOrEmpty(entry["target"]["source"])) || undefined;

export function anchorOf(file: AnchorsFile, id: string): NoteAnchor | undefined {
  const entry = entries(file)[id];
  return Object.hasOwn(entries(file), id) && isObject(entry) ? parseAnchor(entry) : undefined;
}

/** Cached because reading a file needs each anchor twice: for its note's extent, and for its target. */
const parseAnchor = memoize((entry: JsonObject): NoteAnchor | undefined => {
  const target = isObject(entry["target"]) ? entry["target"] : {};
  const session = sessionOf(entry);
  if (session === undefined) return undefined;
  const selectors = Array.isArray(target["selector"]) ? target["selector"].filter(isObject) : [];
  const fragment = stringOrEmpty(selectors.find(({ type }) => type === "FragmentSelector")?.["value"]);
  const location =
    fragment === "" ? {} : fragment.startsWith(sectionPrefix) ? { section: fragment } : { point: fragment };
  const quote = parseQuote(selectors);
  const kind = kindForMotivation(stringOrEmpty(entry["motivation"]));
  const colour = parseHighlightColour(entry["colour"]);
  const creator = isObject(entry["creator"]) ? stringOrEmpty(entry["creator"]["name"]) : "";
  const answers = stringOrEmpty(entry["answers"]);
  const { ownBlocks } = entry;
  return {
    target: { session, ...location, ...(quote ? { quote } : {}) },
    created: stringOrEmpty(entry["created"]),
    modified: stringOrEmpty(entry["modified"]),
    ...(Array.isArray(ownBlocks) && { ownBlocks: ownBlocks.map(stringOrEmpty) }),
    ...(entry["private"] === true && { isPrivate: true }),
    ...(answers === "" ? {} : { answers }),
    ...(creator === "" ? {} : { creator }),
    ...(kind === undefined ? {} : { kind }),
    ...(colour === undefined ? {} : { colour }),
    ...(isObject(entry["cited"]) ? { cited: parseCitationAnchor(entry["cited"]) } : {}),
  };
});

function parseCitationAnchor(cited: JsonObject): CitationAnchor {
  const reading = stringOrEmpty(cited["source"]);
  const page = stringOrEmpty(cited["page"]);
  return {
    prefix: stringOrEmpty(cited["prefix"]),
    suffix: stringOrEmpty(cited["suffix"]),
    start: offsetFrom(cited["start"]),
    ...(typeof cited["exact"] === "string" && { exact: cited["exact"] }),
    ...(typeof cited["printed"] === "string" && { printed: cited["printed"] }),
    ...(reading === "" ? {} : { reading, page }),
    ...(typeof cited["heading"] === "string" && { heading: cited["heading"] }),
    ...parseArea(cited["area"]),
    ...parseLandmark(cited["landmark"]),
    ...(typeof cited["version"] === "string" && { version: cited["version"] }),
  };
}

function parseLandmark(landmark: unknown): Pick<Citation, "landmark"> {
  const { text, left, top, start } = isObject(landmark) ? landmark : {};
  const isValid = typeof text === "string" && typeof left === "number" && typeof top === "number";
  return isValid ? { landmark: { text, left, top, ...(start !== undefined && { start: offsetFrom(start) }) } } : {};
}

function parseArea(area: unknown): Pick<Citation, "area"> {
  const { left, bottom, right, top } = isObject(area) ? area : {};
  const isBox =
    typeof left === "number" && typeof bottom === "number" && typeof right === "number" && typeof top === "number";
  return isBox ? { area: { left, bottom, right, top } } : {};
}

function citationAnchorToJson({ reading, ...cited }: CitationAnchor): JsonObject {
  return { type: "TextQuoteSelector", ...(reading === undefined ? {} : { source: reading }), ...cited };
}

/** Returns the part of a citation that is stored in the anchor. A citation that was typed by hand has none. */
export function citationAnchorOf(citation: Citation | undefined): CitationAnchor | undefined {
  if (!citation?.around && !citation?.area && !citation?.version) return undefined;
  const { around, area, landmark, version, reading, page, heading, quotation } = citation;
  const words = quotation.trim() === "" ? {} : { exact: quotation.trim() };
  const optional = { ...(area && { area }), ...(landmark && { landmark }), ...(version && { version }) };
  return {
    ...words,
    prefix: "",
    suffix: "",
    start: 0,
    ...around,
    reading,
    page,
    ...(heading && { heading }),
    ...optional,
  };
}

function offsetFrom(value: unknown): number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0 ? value : 0;
}

/** Adds or replaces anchors. They are kept in the same order as the notes, so that both files merge the same way. */
export function withAnchors(
  file: AnchorsFile,
  added: readonly { readonly id: string; readonly anchor: NoteAnchor; readonly before?: string | undefined }[],
): AnchorsFile {
  const byId = new Map(Object.entries(entries(file)));
  const order = [...byId.keys()];
  for (const { id, anchor, before } of added) {
    if (!byId.has(id))
      order.splice(before !== undefined && byId.has(before) ? order.indexOf(before) : order.length, 0, id);
    byId.set(id, entryOf(anchor, byId.get(id)));
  }
  return { ...file, notes: Object.fromEntries(order.map((id) => [id, byId.get(id)])) };
}

/** Preserves the unknown fields of the existing entry. */
function entryOf(anchor: NoteAnchor, existing: unknown): JsonObject {
  const old = isObject(existing) ? existing : {};
  const oldTarget = isObject(old["target"]) ? old["target"] : {};
  const { cited: _, deleted, ...rest } = old;
  return {
    ...rest,
    ...(deleted === undefined ? {} : { restored: restoreCountOf(old) + 1 }),
    ...(anchor.cited ? { cited: citationAnchorToJson(anchor.cited) } : {}),
    ...(anchor.kind === undefined ? {} : { motivation: annotationMotivations[anchor.kind] }),
    ...(anchor.colour === undefined ? {} : { colour: anchor.colour }),
    ...(anchor.creator === undefined ? {} : { creator: { type: "Person", name: anchor.creator } }),
    ...(anchor.answers === undefined ? {} : { answers: anchor.answers }),
    ...(anchor.ownBlocks === undefined ? {} : { ownBlocks: anchor.ownBlocks }),
    private: anchor.isPrivate || undefined,
    target: { ...oldTarget, source: anchor.target.session, selector: selectors(anchor.target, oldTarget["selector"]) },
    created: anchor.created,
    modified: anchor.modified,
  };
}

export function withoutAnchor(file: AnchorsFile, id: string): AnchorsFile {
  return { ...file, notes: Object.fromEntries(Object.entries(entries(file)).filter(([key]) => key !== id)) };
}

/** Replaces a note's anchor with a tombstone, which holds a fingerprint of the note as it was deleted. */
export const withTombstone = (file: AnchorsFile, id: string, fingerprint: string): AnchorsFile => ({
  ...file,
  notes: { ...entries(file), [id]: { deleted: fingerprint, restored: restoreCountIn([file], id) || undefined } },
});

/** Returns the fingerprint with which a note was deleted. */
export function tombstoneOf(file: AnchorsFile, id: string): string | undefined {
  const entry = entries(file)[id];
  return (isObject(entry) && stringOrEmpty(entry["deleted"])) || undefined;
}

const restoreCountOf = (entry: unknown): number => (isObject(entry) ? offsetFrom(entry["restored"]) : 0);

const restoreCountIn = (files: readonly AnchorsFile[], id: string): number =>
  Math.max(0, ...files.map((file) => restoreCountOf(entries(file)[id])));

/** Returns the fingerprints of a note's tombstones in versions of one file, unless a restoration followed. */
export function currentTombstones(files: readonly AnchorsFile[], id: string): readonly string[] {
  const latest = restoreCountIn(files, id);
  return files.flatMap((file) => (restoreCountIn([file], id) === latest && tombstoneOf(file, id)) || []);
}

/** Counts a restoration for each anchor in `text` that replaces a tombstone in `previous`, and lowers no count. */
export function withRestorationsCounted(text: string, previous: string): string {
  const [file, before] = [parseAnchorsFile(text), parseAnchorsFile(previous)];
  if (!file || !before) return text;
  const notes = Object.entries(entries(file)).map(([id, entry]) => {
    const restored = restoreCountIn([before], id) + Number(isTombstone(entries(before)[id]) && !isTombstone(entry));
    return [id, isObject(entry) && restored > restoreCountOf(entry) ? { ...entry, restored } : entry];
  });
  return serializeAnchorsFile({ ...file, notes: Object.fromEntries(notes) });
}

const isTombstone = (entry: unknown): boolean => isObject(entry) && "deleted" in entry && !("target" in entry);

/** Returns the id of the session that the notes belong to; undefined if there is none, or more than one. */
export function sessionIdInAnchors(file: AnchorsFile): string | undefined {
  const sessions = new Set(anchoredNoteIds(file).map((id) => sessionOf(entries(file)[id])));
  if (sessions.size === 0) return summaryAnchorOf(file).source || undefined;
  return sessions.size === 1 ? [...sessions][0] : undefined;
}

/** Returns the summary's session, and when it was last edited in a page. Either is empty if unknown. */
export function summaryAnchorOf(file: AnchorsFile): { readonly source: string; readonly modified: string } {
  const { source, modified } = isObject(file["summary"]) ? file["summary"] : {};
  return { source: stringOrEmpty(source), modified: stringOrEmpty(modified) };
}

function withMissingAnchors(file: AnchorsFile, other: AnchorsFile): AnchorsFile {
  // An anchor replaces a tombstone, because its note is being restored.
  const missing = Object.entries(entries(other)).filter(
    ([id, entry]) => !Object.hasOwn(entries(file), id) || (isTombstone(entries(file)[id]) && !isTombstone(entry)),
  );
  return { ...other, ...file, notes: Object.fromEntries([...Object.entries(entries(file)), ...missing]) };
}

/** Adds the anchors that only `other` has. Returns `preferred` unchanged if either text is invalid. */
export function mergeMissingAnchors(preferred: string, other: string): string {
  const file = parseAnchorsFile(preferred);
  const otherFile = parseAnchorsFile(other);
  return file && otherFile ? serializeAnchorsFile(withMissingAnchors(file, otherFile)) : preferred;
}

/** Sets top-level fields, or removes those that are undefined. Returns an invalid text unchanged. */
export function withAnchorsFields(text: string, fields: JsonObject): string {
  const file = parseAnchorsFile(text);
  return file ? serializeAnchorsFile({ ...file, ...fields }) : text;
}

/** The prefix of section anchors, which distinguishes them from the ids of discussion points. */
const sectionPrefix = "section-";

const knownSelectorTypes = new Set(["FragmentSelector", "TextQuoteSelector", "TextPositionSelector"]);

function selectors({ point, section, quote }: NoteTarget, before: unknown): readonly JsonObject[] {
  const fragment = point ?? section;
  const unknown = Array.isArray(before)
    ? before.filter(isObject).filter(({ type }) => !knownSelectorTypes.has(stringOrEmpty(type)))
    : [];
  return [
    ...(fragment === undefined ? [] : [{ type: "FragmentSelector", value: fragment }]),
    ...(quote === undefined
      ? []
      : [
          { type: "TextQuoteSelector", exact: quote.exact, prefix: quote.prefix, suffix: quote.suffix },
          { type: "TextPositionSelector", start: quote.start, end: quote.start + quote.exact.length },
        ]),
    ...unknown,
  ];
}

function parseQuote(all: readonly JsonObject[]): Quote | undefined {
  const quote = all.find(({ type }) => type === "TextQuoteSelector");
  const exact = stringOrEmpty(quote?.["exact"]);
  if (exact === "") return undefined;
  const start = all.find(({ type }) => type === "TextPositionSelector")?.["start"];
  return {
    exact,
    prefix: stringOrEmpty(quote?.["prefix"]),
    suffix: stringOrEmpty(quote?.["suffix"]),
    start: offsetFrom(start),
  };
}

function entries(file: AnchorsFile): JsonObject {
  return isObject(file["notes"]) ? file["notes"] : {};
}

/** Returns the note ids in file order. */
export const anchoredNoteIds = (file: AnchorsFile): readonly string[] =>
  Object.entries(entries(file)).flatMap(([id, entry]) => (isTombstone(entry) ? [] : id));

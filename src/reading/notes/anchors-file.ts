// The format of the anchors file: JSON beside the Markdown that records what each note is attached to, in the terms of
// the W3C annotation model. Unknown fields are preserved.
import { isObject, type JsonObject, parseJson, stringOrEmpty } from "../../base/json";
import {
  type Citation,
  type HighlightColour,
  type NoteKind,
  type NoteTarget,
  parseHighlightColour,
  type Quote,
} from "./note";

export interface NoteAnchor {
  /** The context of a quotation from a paper. Files from early releases lack its reading and page. */
  readonly cited?: CitationAnchor | undefined;
  readonly target: NoteTarget;
  /** Undefined if the file records no motivation. */
  readonly kind?: NoteKind | undefined;
  readonly colour?: HighlightColour | undefined;
  readonly creator?: string | undefined;
  readonly answers?: string | undefined;
  readonly created: string;
  readonly modified: string;
}

export type CitationAnchor = NonNullable<Citation["around"]> &
  Partial<Pick<Citation, "reading" | "page" | "area" | "landmark" | "version">>;

/** The complete parsed file. */
type AnchorsFile = JsonObject;

/** Returns undefined if the text is not a valid anchors file, in which case it must not be overwritten. */
export function parseAnchorsFile(text: string): AnchorsFile | undefined {
  if (text.trim() === "") return { version: 1, notes: {} };
  const parsed = parseJson(text);
  const usable =
    isObject(parsed) && parsed["version"] === 1 && (parsed["notes"] === undefined || isObject(parsed["notes"]));
  return usable ? parsed : undefined;
}

export function serializeAnchorsFile(file: AnchorsFile): string {
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

export function anchorOf(file: AnchorsFile, id: string): NoteAnchor | undefined {
  const entry = entries(file)[id];
  if (!Object.hasOwn(entries(file), id) || !isObject(entry)) return undefined;
  const target = isObject(entry["target"]) ? entry["target"] : {};
  const session = stringOrEmpty(target["source"]);
  if (session === "") return undefined;
  const selectors = Array.isArray(target["selector"]) ? target["selector"].filter(isObject) : [];
  const fragment = stringOrEmpty(selectors.find(({ type }) => type === "FragmentSelector")?.["value"]);
  const location =
    fragment === "" ? {} : fragment.startsWith(sectionPrefix) ? { section: fragment } : { point: fragment };
  const quote = parseQuote(selectors);
  const kind = kindForMotivation(stringOrEmpty(entry["motivation"]));
  const colour = parseHighlightColour(entry["colour"]);
  const creator = isObject(entry["creator"]) ? stringOrEmpty(entry["creator"]["name"]) : "";
  const answers = stringOrEmpty(entry["answers"]);
  return {
    ...(answers === "" ? {} : { answers }),
    ...(creator === "" ? {} : { creator }),
    ...(kind === undefined ? {} : { kind }),
    ...(colour === undefined ? {} : { colour }),
    target: { session, ...location, ...(quote ? { quote } : {}) },
    created: stringOrEmpty(entry["created"]),
    modified: stringOrEmpty(entry["modified"]),
    ...(isObject(entry["cited"]) ? { cited: parseCitationAnchor(entry["cited"]) } : {}),
  };
}

function parseCitationAnchor(cited: JsonObject): CitationAnchor {
  const reading = stringOrEmpty(cited["source"]);
  const page = stringOrEmpty(cited["page"]);
  return {
    prefix: stringOrEmpty(cited["prefix"]),
    suffix: stringOrEmpty(cited["suffix"]),
    start: offsetFrom(cited["start"]),
    ...(typeof cited["printed"] === "string" && { printed: cited["printed"] }),
    ...(reading === "" ? {} : { reading, page }),
    ...parseArea(cited["area"]),
    ...parseLandmark(cited["landmark"]),
    ...(typeof cited["version"] === "string" && { version: cited["version"] }),
  };
}

function parseLandmark(landmark: unknown): Pick<Citation, "landmark"> {
  const { text, left, top } = isObject(landmark) ? landmark : {};
  const isValid = typeof text === "string" && typeof left === "number" && typeof top === "number";
  return isValid ? { landmark: { text, left, top } } : {};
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
  const { around, area, landmark, version, reading, page } = citation;
  const optional = { ...(area && { area }), ...(landmark && { landmark }), ...(version && { version }) };
  return { prefix: "", suffix: "", start: 0, ...around, reading, page, ...optional };
}

function offsetFrom(value: unknown): number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0 ? value : 0;
}

/** Adds or replaces anchors. They are kept in the same order as the notes, so that both files merge the same way. */
export function withAnchors(
  file: AnchorsFile,
  added: readonly { readonly id: string; readonly anchor: NoteAnchor; readonly before?: string | undefined }[],
): AnchorsFile {
  const all = Object.entries(entries(file));
  const ids = new Set(all.map(([id]) => id));
  const positionOf = (id: string | undefined): number =>
    id !== undefined && ids.has(id) ? all.findIndex((each) => each[0] === id) : -1;
  for (const { id, anchor, before } of added) {
    const position = positionOf(id);
    const next = positionOf(before);
    if (position >= 0) all[position] = [id, entryOf(anchor, all[position]?.[1])];
    else all.splice(next < 0 ? all.length : next, 0, [id, entryOf(anchor, undefined)]);
    ids.add(id);
  }
  return { ...file, notes: Object.fromEntries(all) };
}

/** Preserves the unknown fields of the existing entry. */
function entryOf(anchor: NoteAnchor, existing: unknown): JsonObject {
  const old = isObject(existing) ? existing : {};
  const oldTarget = isObject(old["target"]) ? old["target"] : {};
  const { cited: _, ...rest } = old;
  return {
    ...rest,
    ...(anchor.cited ? { cited: citationAnchorToJson(anchor.cited) } : {}),
    ...(anchor.kind === undefined ? {} : { motivation: annotationMotivations[anchor.kind] }),
    ...(anchor.colour === undefined ? {} : { colour: anchor.colour }),
    ...(anchor.creator === undefined ? {} : { creator: { type: "Person", name: anchor.creator } }),
    ...(anchor.answers === undefined ? {} : { answers: anchor.answers }),
    target: { ...oldTarget, source: anchor.target.session, selector: selectors(anchor.target, oldTarget["selector"]) },
    created: anchor.created,
    modified: anchor.modified,
  };
}

export function withoutAnchor(file: AnchorsFile, id: string): AnchorsFile {
  return { ...file, notes: Object.fromEntries(Object.entries(entries(file)).filter(([key]) => key !== id)) };
}

/** Returns the id of the session that the notes belong to; undefined if there is none, or more than one. */
export function sessionIdInAnchors(text: string): string | undefined {
  const file = parseAnchorsFile(text);
  if (!file) return undefined;
  const sessions = new Set(Object.keys(entries(file)).map((id) => anchorOf(file, id)?.target.session));
  if (sessions.size === 0) return summaryAnchorOf(file).source || undefined;
  return sessions.size === 1 ? [...sessions][0] : undefined;
}

/** Returns the summary's session, and when it was last edited in a page. Either is empty if unknown. */
export function summaryAnchorOf(file: AnchorsFile): { readonly source: string; readonly modified: string } {
  const { source, modified } = isObject(file["summary"]) ? file["summary"] : {};
  return { source: stringOrEmpty(source), modified: stringOrEmpty(modified) };
}

/** Adds the anchors that only an older version has. Returns `now` unchanged if either version is invalid. */
export function mergeMissingAnchors(now: string, olderText: string): string {
  const file = parseAnchorsFile(now);
  const older = parseAnchorsFile(olderText);
  const missing =
    file && older ? Object.entries(entries(older)).filter(([id]) => !Object.hasOwn(entries(file), id)) : [];
  return missing.length === 0
    ? now
    : serializeAnchorsFile({
        ...file,
        notes: Object.fromEntries([...Object.entries(entries(file ?? {})), ...missing]),
      });
}

/** The annotation model's motivations. It defines none for a to-do. */
export const annotationMotivations: Readonly<Record<NoteKind, string>> = {
  note: "commenting",
  highlight: "highlighting",
  question: "questioning",
  todo: "idsrg:todo",
};

export function kindForMotivation(motivation: string): NoteKind | undefined {
  return (Object.keys(annotationMotivations) as NoteKind[]).find((kind) => annotationMotivations[kind] === motivation);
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
export const anchoredNoteIds = (file: AnchorsFile): readonly string[] => Object.keys(entries(file));

// Writes and parses links to runs, sessions, discussion points, notes and papers. Fields stay readable, except for a
// run's steps and settings, which are compressed. An invalid link yields an error message.
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import type { LabTarget } from "./run";
import { parseRun } from "./run-text";
import { compressText, decompressText } from "./compress-text";

export type DeepLink =
  | { readonly kind: "run"; readonly run: LabTarget }
  | { readonly kind: "point"; readonly id: string; readonly season?: string }
  /** `at` is an anchor on the session's page. */
  | { readonly kind: "session"; readonly id: string; readonly season?: string; readonly at?: string }
  | { readonly kind: "note"; readonly id: string; readonly season?: string; readonly session?: string }
  | PaperLink;

/** A passage of a reading. It is found by its `note`, or else by its `page` and the `text` with which it starts. */
export interface PaperLink extends Readonly<Partial<Record<"session" | "page" | "note" | "text", string | undefined>>> {
  readonly kind: "paper";
  readonly id: string;
}

type LinkAnswer = DeepLink | { readonly kind: "refused"; readonly sentence: string };

/** The maximum length of a link. Browsers, mail programs and Windows truncate longer ones. */
export const linkCharactersMax = 2000;
/** The longest query that is parsed. */
const maxParsedLength = 16_000;

/** Returns a link that opens the run. `base` consists of the editor's URI scheme and the extension's id. */
export async function writeRunLink(base: string, run: SavedRun): Promise<string> {
  const { off, parameters, steps, turn, ...plain } = run;
  const packed = {
    ...(parameters && { parameters }),
    ...(steps && { steps }),
    ...(turn && { turn }),
    ...(off && !off.every(isPlain) && { off }),
    ...Object.fromEntries(Object.entries(plain).filter(([, value]) => value !== undefined && !isPlain(String(value)))),
  };
  const fields = [
    ...Object.entries(plain)
      .filter(([name, value]) => value !== undefined && !Object.hasOwn(packed, name))
      .map(([name, value]) => `${name}=${String(value)}`),
    ...(off && !packed.off ? [`off=${off.join(",")}`] : []),
    ...(Object.keys(packed).length > 0 ? [`more=${await compressText(JSON.stringify(packed))}`] : []),
  ];
  return `${base}/run?${fields.join("&")}`;
}

/** Returns a link to a session, a discussion point or a note. */
export function writePlaceLink(base: string, link: Exclude<DeepLink, { readonly kind: "run" | "paper" }>): string {
  const { kind, ...names } = link;
  const query = Object.entries(names).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  return `${base}/${kind}?${query.join("&")}`;
}

const isPlain = (text: string): boolean => /^[\w.-]+$/.test(text);

/** Parses a link. `path` and `query` have already been URL-decoded once, as VS Code provides them. */
export async function readLink(path: string, query: string): Promise<LinkAnswer> {
  const refused = (sentence: string): LinkAnswer => ({ kind: "refused", sentence });
  if (query.length > maxParsedLength) return refused("This link is not valid: it is too long.");
  const fields = fieldsOf(query);
  if (fields === undefined) return refused("This link is damaged. Copy it again.");
  switch (path.replace(/^\/|\/$/g, "")) {
    case "run":
      return parseRunLink(fields);
    case "session":
      return parsePlaceLink("session", fields) ?? refused("This link is incomplete: the session is missing.");
    case "point":
      return parsePlaceLink("point", fields) ?? refused("This link is incomplete: the discussion point is missing.");
    case "note":
      return parsePlaceLink("note", fields) ?? refused("This link is incomplete: the note is missing.");
    case "paper":
      return parsePaperLink(fields) ?? refused("This link is incomplete: the paper is missing.");
    default:
      return refused("This link does not point to a run, session, discussion point, note or paper.");
  }
}

type Fields = ReadonlyMap<string, string>;

function fieldsOf(query: string): Fields | undefined {
  const pairs = query
    .split("&")
    .filter((pair) => pair !== "")
    .map((pair): readonly [string, string] | undefined => {
      const at = pair.indexOf("=");
      return at < 1 ? undefined : [pair.slice(0, at), pair.slice(at + 1)];
    });
  return pairs.every((pair) => pair !== undefined) ? new Map(pairs) : undefined;
}

async function parseRunLink(fields: Fields): Promise<LinkAnswer> {
  const number = (name: string): Readonly<Record<string, unknown>> => {
    const text = fields.get(name);
    return text === undefined ? {} : { [name]: /^-?\d{1,16}$/.test(text) ? Number(text) : text };
  };
  const text = (name: string): Readonly<Record<string, unknown>> =>
    fields.has(name) ? { [name]: fields.get(name) } : {};
  const off = fields.get("off");
  const more = fields.get("more");
  const packed = more === undefined ? {} : await unpackJson(more);
  if (packed === undefined)
    return {
      kind: "refused",
      sentence: "This link is damaged, and its run cannot be opened. Check that you copied the whole link.",
    };
  const result = parseRun({
    ...packed,
    ...text("lab"),
    ...text("scenario"),
    ...text("moment"),
    ...text("check"),
    ...number("seed"),
    ...number("defaults"),
    ...number("step"),
    ...(off !== undefined && { off: off === "" ? [] : off.split(",") }),
  });
  return result.kind === "run"
    ? result
    : { kind: "refused", sentence: `This link cannot be opened. ${result.sentence}` };
}

async function unpackJson(packed: string): Promise<object | undefined> {
  try {
    const value: unknown = JSON.parse(await decompressText(packed));
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

function parsePlaceLink(kind: "session" | "point" | "note", fields: Fields): DeepLink | undefined {
  const [id, season, session, at] = ["id", "season", "session", "at"].map((name) => fields.get(name));
  if (id === undefined || ![id, season, session].every((name) => name === undefined || isName(name))) return undefined;
  const inSeason = { id, ...(season === undefined ? {} : { season }) };
  switch (kind) {
    case "point":
      return { kind, ...inSeason };
    case "session":
      return { kind, ...inSeason, ...(at !== undefined && anchorPattern.test(at) ? { at } : {}) };
    case "note":
      return { kind, ...inSeason, ...(session === undefined ? {} : { session }) };
  }
}

function parsePaperLink(fields: Fields): PaperLink | undefined {
  const field = (name: string): string | undefined => fields.get(name)?.slice(0, 150) || undefined;
  const [id, session, page, note, text] = ["id", "session", "page", "note", "text"].map(field);
  return id !== undefined && isName(id) ? { kind: "paper", id, session, page, note, text } : undefined;
}

/** A section's anchor, or a text fragment with the first words of a passage. */
const anchorPattern = /^(?:section-[\p{L}\p{M}\p{N}.-]{1,200}|:~:text=[\p{L}\p{M}\p{N} %]{1,600})$/u;

/** Accepts ids and folder names, but no paths or arbitrary text. */
const isName = (text: string): boolean => text.length <= 200 && /^[\p{L}\p{N}_. -]+$/u.test(text);

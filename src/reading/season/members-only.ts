// The details that a public season keeps out of Git: its calls, and its sheet's extra columns. They are stored in one
// ignored file, and are put back into the season's texts in memory. importer/season/private-details.ts takes them out.
import { parse, stringify } from "yaml";
import { isObject } from "#base/json";
import { findFrontMatter } from "../markdown/front-matter";
import type { ParsedSession, Season } from "../model/session";
import { detailsFile, membersOnlyFolder } from "../publishing/audience";
import { type Location, publicPart, splitLocation, withheldText } from "../publishing/location";
import { hasPrivateTag } from "../publishing/privacy";
import { isPrivateFile } from "../publishing/private-files";
import { dayOffWithoutReason } from "../schedule/days-off";
import { quoted, setField } from "../session/edit-front-matter";
import { extractKeptLines, fenceKeptLines, setKeptLines } from "../session/kept-lines";

/** The other fields in which a schedule may give a call. */
export const callFields = ["description", "title", "when", "presenter", "slides", "recording"] as const;
type CallField = (typeof callFields)[number];

/** What was taken out of one file. Only an older season has `where`, which holds both the room and the call. */
export interface FileDetails extends Location, Readonly<Partial<Record<CallField, string>>> {
  /** Lines of the `page` block. */
  readonly notes?: readonly string[];
  /** Paragraphs, in the order of their placeholders. */
  readonly calls?: readonly string[];
}

/** By file name. */
export type Details = Readonly<Record<string, FileDetails>>;

/** Stands for a paragraph about a call. */
export const callPlaceholder = "(call details not published)";

const isText = (value: unknown): value is string => typeof value === "string";
const isValidField = ([name, value]: [string, unknown]): boolean =>
  name === "notes" || name === "calls" ? Array.isArray(value) && value.every(isText) : isText(value);

/** Returns undefined if the text is damaged. */
export function parseDetails(text = ""): Details | undefined {
  try {
    const data: unknown = parse(text, { schema: "failsafe", logLevel: "error" }) || {};
    const isValid = (file: unknown): boolean => isObject(file) && Object.entries(file).every(isValidField);
    return isObject(data) && Object.values(data).every(isValid) ? (data as Details) : undefined;
  } catch {
    return undefined;
  }
}

export const damagedDetails = `${detailsFile} has an error. Correct it, or replace it with another member’s copy.`;

export const formatDetails = (details: Details): string =>
  "# Calls and notes from the schedule, by file. Git ignores this file, so give it to the members who need it.\n" +
  stringify(details, { lineWidth: 0, aliasDuplicateObjects: false });

/** Returns the top-level fields of a file's front matter, or none if it is invalid. */
export function fieldsOf(text: string): Readonly<Record<string, unknown>> {
  try {
    const data: unknown = parse(findFrontMatter(text)?.yaml ?? "", { schema: "failsafe", logLevel: "error" });
    return isObject(data) ? data : {};
  } catch {
    return {};
  }
}

export const locationIn = ({ where, call }: { readonly where?: unknown; readonly call?: unknown }): Location => ({
  ...(isText(where) && { where }),
  ...(isText(call) && { call }),
});

/** Returns what stays in a field whose call has been taken out. A link has nothing left. */
export const publicValue = (field: CallField, value: string): string | undefined =>
  field === "slides" || field === "recording" ? undefined : publicPart(value);

/** Returns a file's room and call, given its own fields. Whatever the file says supersedes what was taken out. */
function restoredLocation(own: Location, details: FileDetails): Location {
  if (details.where === undefined || !own.where?.includes(withheldText))
    return { ...(details.call && { call: details.call }), ...own };
  const { where, call } = splitLocation(details.where);
  const edited = own.where.replace(withheldText, "").trim();
  return { ...(call && { call }), ...own, where: (own.where === publicPart(details.where) && where) || edited };
}

/** Restores the fields that nobody has edited since, because an edit supersedes what was taken out. */
function withFields(text: string, details: FileDetails): string {
  const fields = fieldsOf(text);
  if (Object.keys(fields).length === 0) return text;
  const restored = callFields.flatMap((name) => {
    const value = details[name];
    return value !== undefined && fields[name] === publicValue(name, value) ? [[name, value] as const] : [];
  });
  return [...restored, ...Object.entries(restoredLocation(locationIn(fields), details))]
    .filter(([name, value]) => value !== fields[name])
    .reduce((result, [name, value]) => setField(name, quoted(value))(result), text);
}

/** Returns a file as it would be if nothing had been taken out. Imports and the planner work on this text. */
export function withDetails(text: string, details: FileDetails | undefined): string {
  if (details === undefined || text.trim() === "") return text;
  const { notes = [], calls = [] } = details;
  let next = 0;
  const whole = withFields(text, details).replaceAll(callPlaceholder, (mark) => calls[next++] ?? mark);
  if (notes.length === 0) return whole;
  const replaced = new Set([...notes, ...notes.map(dayOffWithoutReason)]);
  return setKeptLines([...extractKeptLines(whole).filter((line) => !replaced.has(line)), ...notes])(whole);
}

/** Returns the section in which members see a file's paragraphs and notes, or nothing if it has none. */
export function detailsSection({ notes = [], calls = [] }: FileDetails = {}): string {
  const blocks = [...calls, ...(notes.length === 0 ? [] : [fenceKeptLines(notes)])];
  return blocks.length === 0 ? "" : `${["## For members only", ...blocks].join("\n\n")}\n`;
}

/** Gives members the calls that are kept out of Git. A field added to the text would shift the lines below it. */
export function withStoredCalls<
  Parsed extends { readonly season: Season; readonly sessions: readonly ParsedSession[] },
>(parsed: Parsed, details: Details): Parsed {
  if (Object.keys(details).length === 0) return parsed;
  const restore = <Part extends Location & { readonly publicVersion?: Location }>(part: Part, name: string): Part => {
    const stored = details[name];
    if (stored === undefined) return part;
    const publicVersion = part.publicVersion && restore(part.publicVersion, name);
    return { ...part, ...restoredLocation(locationIn(part), stored), ...(publicVersion && { publicVersion }) };
  };
  const sessions = parsed.sessions.map((each) => ({ ...each, session: restore(each.session, each.session.fileName) }));
  const season = { ...restore(parsed.season, "season.md"), sessions: sessions.map(({ session }) => session) };
  return { ...parsed, season, sessions };
}

const wholeFilePath = new RegExp(`^${membersOnlyFolder}/((?:questions/|remarks/)?[^/]+\\.md)$`, "i");

/**
 * Maps the path of each wholly private file among `texts` to the name by which its season knows it. Only a file that
 * says it is private counts, so that name can never get it published.
 */
export const wholeFileNames = (texts: ReadonlyMap<string, string>): ReadonlyMap<string, string> =>
  new Map(
    [...texts].flatMap(([path, text]) => {
      const name = wholeFilePath.exec(path)?.[1];
      const isLone = name !== undefined && name !== "season.md" && !texts.has(name);
      return isLone && (isPrivateFile(text) || (hasPrivateTag(name) && !name.includes("/")))
        ? [[path, name] as const]
        : [];
    }),
  );

// The user's corrections to an import. They are stored with the season and reapplied to later versions of the page, so
// they identify lines and sessions by their text and never by position. The planner records only columns, guesses and
// removed rows here, and writes every other edit to the sessions' files.
// For the other fields, see compat/corrections.ts.
import * as z from "zod/mini";
import { isObject } from "#base/json";
import { isTimeZone } from "#reading/dates/instant";
import { scheduleReadingSchema, scheduleSessionSchema } from "./formats/schedule-schema";
import { columnKinds } from "./text/column-names";

/** "session" starts a session, "off" is a day without a meeting, and "text" is kept without being interpreted. */
const lineRoles = ["session", "title", "date", "presenter", "reading", "off", "text"] as const;
export type LineRole = (typeof lineRoles)[number];

export const editableFields = ["title", "date", "presenter", "where"] as const;
export type EditableField = (typeof editableFields)[number];

/** `line` identifies a session and `read` is the value that was replaced. If the page changes that value, it wins. */
const override = { line: z.string(), read: z.string() };
const typed = z.object({ ...override, field: z.enum(editableFields), text: z.string() });
export type FieldEdit = z.infer<typeof typed>;

export const correctionsSchema = z.object({
  /** By column name. */
  columns: z.record(z.string(), z.enum(columnKinds)),
  /** The columns that fit no field, but whose text may appear on the website. */
  publicColumns: z.optional(z.array(z.string())),
  /** The unplaced lines that may appear on the website. Recorded only if the page itself is kept out of Git. */
  publicLines: z.optional(z.array(z.string())),
  /** By the text of the line. */
  lines: z.record(z.string(), z.enum(lineRoles)),
  /** By the shape of the line (see similar.ts). `lines` takes precedence. */
  similarLines: z.optional(z.record(z.string(), z.enum(lineRoles))),
  /** Whether the links that match a pattern (see similar.ts) are readings. */
  similarLinks: z.optional(z.record(z.string(), z.boolean())),
  typed: z.optional(z.array(typed)),
  readings: z.optional(z.array(z.object({ ...override, list: z.array(scheduleReadingSchema) }))),
  added: z.optional(z.array(z.object({ line: z.string(), session: scheduleSessionSchema }))),
  removed: z.optional(z.array(z.string())),
  order: z.optional(z.array(z.string())),
  title: z.optional(z.string()),
  /** What the lists below the sessions' headings are. */
  lists: z.optional(z.enum(["points", "minutes"])),
  /** The year of the first meeting, for dates without one. */
  year: z.optional(z.int().check(z.minimum(1901), z.maximum(2199))),
  dayFirst: z.optional(z.boolean()),
  /** The IANA zone for times without one. */
  place: z.optional(z.string().check(z.refine(isTimeZone))),
  /** The name of the file that was imported last. Only that file can remove what it added. */
  source: z.optional(z.string()),
  /** The file of each of its sessions, by the session's line. */
  files: z.optional(z.record(z.string(), z.string())),
});
export type Corrections = z.infer<typeof correctionsSchema>;

export const noCorrections: Corrections = { columns: {}, lines: {} };

/** Reads stored corrections, skipping any field that is invalid. */
export function readCorrections(text: string): Corrections {
  try {
    const data: unknown = JSON.parse(text);
    const fields = Object.entries(isObject(data) ? data : {}).filter(
      ([key, value]) => correctionsSchema.safeParse({ ...noCorrections, [key]: value }).success,
    );
    return correctionsSchema.parse({ ...noCorrections, ...Object.fromEntries(fields) });
  } catch {
    return noCorrections;
  }
}

export const writeCorrections = (all: Corrections): string => `${JSON.stringify(all, undefined, 2)}\n`;

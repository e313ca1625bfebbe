// The schedule JSON that `schedule --json` prints and the importer accepts. media/schedule.schema.json is derived from
// this definition.
import * as z from "zod/mini";
import { readingKinds, readingRoles } from "#reading/model/session";

const described = <T extends z.ZodMiniType>(type: T, description: string): T => type.check(z.describe(description));
const optional = <T extends z.ZodMiniType>(type: T, description: string): z.ZodMiniOptional<T> =>
  z.optional(described(type, description));

export const scheduleReadingSchema = z.strictObject({
  title: z.string().check(z.regex(/\S/, "must not be empty")),
  link: optional(
    z
      .string()
      .check(z.regex(/^(?:https?:\/\/\S+|[^:]+|[^:]+\/.*)$/, "must be an http or https URL, or a relative path")),
    "A web URL, or the path to a file, relative to the schedule.",
  ),
  authors: optional(z.readonly(z.array(z.string())), "One name per author, given name first."),
  year: optional(z.int(), "The year of publication."),
  venue: optional(z.string(), "The conference or journal."),
  role: optional(z.enum(readingRoles), "Defaults to primary. Optional readings are related."),
  kind: optional(z.enum(readingKinds), "By default, inferred from the title and the link."),
});
export type ScheduleReading = z.infer<typeof scheduleReadingSchema>;

export const scheduleSessionSchema = z.strictObject({
  title: optional(z.string(), "Defaults to the title of the first reading."),
  number: optional(z.int().check(z.minimum(0)), "By default, sessions are numbered by date."),
  meeting: optional(z.string(), "A date (2027-03-02) or an instant with its offset (2027-03-02T18:00:00+01:00)."),
  minutes: optional(z.int().check(z.minimum(1), z.maximum(1440)), "The length of the meeting."),
  where: optional(z.string(), "The room, or the link to the call."),
  presenter: z.optional(z.string()),
  cancelled: optional(z.boolean(), "True for a day without a meeting. The title then gives the reason."),
  readings: z.optional(z.array(scheduleReadingSchema)),
  points: optional(z.array(z.string()), "Discussion points, each one line of Markdown."),
  notes: optional(z.array(z.string()), "Other text to keep with the session, such as links to slides."),
});
export type ScheduleSession = z.infer<typeof scheduleSessionSchema>;

export const scheduleSchema = z.strictObject({
  $schema: z.optional(z.string()),
  title: optional(z.string(), "The title of the season."),
  sessions: z.array(scheduleSessionSchema),
  assumptions: optional(z.array(z.string()), "Guesses that the importer made. Ignored on import."),
  cause: optional(z.string(), "Why the importer found no sessions. Ignored on import."),
  check: optional(
    z.array(z.unknown()),
    "The importer's warnings, and the text that it did not use. Ignored on import.",
  ),
});
export type Schedule = z.infer<typeof scheduleSchema>;

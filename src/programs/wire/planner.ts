// The messages between the extension host and the page that plans a season.
import * as z from "zod/mini";
import { correctionsSchema } from "#reading/importer/corrections";
import { meetingStatuses } from "#reading/planner/plan";
import { rhythms } from "#reading/planner/rhythm";
import { isTimeZone, parseDay } from "#reading/dates/instant";
import { audiences, privateMaterials, readingKinds } from "#reading/model/session";
import type { RpcContract } from "./rpc";

const emptySchema = z.object({});
const text = z.string();
const list = <Item extends z.ZodMiniType>(item: Item) => z.readonly(z.array(item));
const day = text.check(z.refine((value) => parseDay(value) !== undefined));
const time = text.check(z.regex(/^(?:(?:[01]\d|2[0-3]):[0-5]\d)?$/));

const paper = z.object({
  id: z.optional(text),
  title: text,
  link: text,
  file: z.optional(text),
  kind: z.optional(z.enum(readingKinds)),
  authors: z.optional(list(text)),
  year: z.optional(z.int()),
  venue: z.optional(text),
  pdf: z.optional(text),
  mirror: z.optional(text),
  sameAs: z.optional(text),
});

const meeting = z.object({
  key: text,
  number: z.optional(z.int()),
  status: z.enum(meetingStatuses),
  isPrivate: z.optional(z.boolean()),
  title: text,
  short: text,
  presenter: text,
  where: z.optional(text),
  call: z.optional(text),
  notes: z.optional(text),
  papers: list(paper),
  day: z.union([day, z.literal("")]),
  time,
});

export const planSchema = z.object({
  group: text,
  title: text,
  where: text,
  ask: text,
  /** A stored draft may lack these five. */
  call: z._default(text, ""),
  site: z._default(text, ""),
  book: z._default(text, ""),
  bookLink: z._default(text, ""),
  bookFile: z._default(text, ""),
  zone: text.check(z.refine(isTimeZone)),
  rhythm: z.enum(rhythms),
  time,
  start: day,
  meetings: list(meeting),
  daysOff: list(day),
  audience: z.optional(z.enum(audiences)),
  publish: z.optional(list(z.enum(privateMaterials))),
});

/** A schedule to import. Pasted text has no `file` name, and no `folder` against which to resolve its links. */
const source = z.object({ file: text, text, folder: z.optional(text) });
export type Source = z.infer<typeof source>;

const interpretation = z.object({ file: text, corrections: correctionsSchema, year: z.optional(z.int()) });

/** An unsaved import. `plan` is its result, and `keys` names the meeting of each session of the page. */
const pendingImport = z.object({
  source,
  interpretation,
  plan: planSchema,
  keys: list(text),
  /** Set until the user has said whether the day or the month comes first. */
  needsDateOrder: z.optional(z.boolean()),
  /** Set if the source has private text: what remains of it, and how many lines that affects. */
  redacted: z.optional(z.object({ text, privateLines: z.int() })),
});
export type PendingImport = z.infer<typeof pendingImport>;

/** Everything that has been entered and not saved. `plan` is an edited `base` or, with an import, its edited result. */
export const planDraftSchema = z.object({
  base: planSchema,
  plan: planSchema,
  pasted: text,
  pending: z.optional(pendingImport),
});
export type PlanDraft = z.infer<typeof planDraftSchema>;

const storedSeason = z.object({
  plan: planSchema,
  /** What else each session's file holds. */
  sessions: list(z.object({ key: text, questions: z.int(), hasMinutes: z.boolean(), hasOwnGuide: z.boolean() })),
  /** The last import, which decides whether a note is published. */
  imported: z.optional(z.object({ text, corrections: correctionsSchema })),
});
export type StoredSeason = z.infer<typeof storedSeason>;

const plannerSetup = z.object({
  /** The URI of the season's folder; undefined for a new season. */
  season: z.optional(text),
  stored: storedSeason,
  draft: z.optional(planDraftSchema),
  /** Identifies the draft in the page's own storage. */
  draftName: text,
  library: list(z.object({ id: text, name: text, shelf: text, paper })),
  today: day,
  /** The name of the folder for a new season. If undefined, a folder is created and named after the group. */
  folder: z.optional(text),
});
export type PlannerSetup = z.infer<typeof plannerSetup>;

const destination = z.enum(["folder", "another", "publish"]);
export type PlannerDestination = z.infer<typeof destination>;

/** The paper that a PDF is attached to, or without `index` the meeting whose paper it replaces. */
const pdfTarget = z.union([z.object({ key: text, index: z.optional(z.int()) }), z.literal("book")]);
export type PdfTarget = z.infer<typeof pdfTarget>;

export const plannerHostContract = {
  /** `zone` is the page's own, because the host may be a server elsewhere. */
  ready: { params: z.object({ zone: z.optional(text) }), result: plannerSetup },
  /** Without a draft, forgets the stored one. */
  keepDraft: { params: z.object({ draft: z.optional(planDraftSchema) }) },
  /** Refuses if the files no longer match the draft's base. The user may cancel when asked about a conflict. */
  save: {
    params: planDraftSchema,
    result: z.object({ outcome: z.enum(["saved", "refused", "cancelled"]), stored: storedSeason }),
  },
  chooseFolder: { params: emptySchema, result: z.object({ folder: z.optional(text) }) },
  /** Asks for the files if there are no `paths`. Reading them hides the page, so the result arrives as `addPapers`. */
  choosePdfs: { params: z.object({ paths: list(text), target: z.optional(pdfTarget) }) },
  /** Merges a source with the season in memory. Without an interpretation, starts from the stored corrections. */
  previewImport: { params: z.object({ source, interpretation: z.optional(interpretation) }), result: pendingImport },
  /** Asks for a file, which arrives as `importSource`. */
  chooseSource: { params: emptySchema },
  lookUp: { params: z.object({ link: text }), result: paper },
  openSession: { params: z.object({ key: text, atMinutes: z.boolean() }) },
  /** Returns the message that announces the next meeting, which is empty if none is planned. */
  announcement: { params: emptySchema, result: z.object({ text }) },
  /** Returns the plan as a spreadsheet's rows, without anything private. */
  rows: { params: z.object({ plan: planSchema, noteColumns: list(text) }), result: z.object({ text }) },
  goTo: { params: z.object({ destination }) },
} as const satisfies RpcContract;

export const plannerPageContract = {
  filesChanged: { params: storedSeason },
  addPapers: { params: z.object({ papers: list(paper), target: z.optional(pdfTarget) }) },
  importSource: { params: source },
  editMeeting: { params: z.object({ key: text }) },
} as const satisfies RpcContract;

// The messages about the papers that a session's page shows.
import * as z from "zod/mini";
import {
  bytesSchema,
  downloadFailureSchema,
  paperFileSchema,
  paperIdentitySchema,
  resourceHostContract,
  textPageContract,
} from "./paper-file";
import { backgroundCoreContract, backgroundEditorContract } from "./background";
import { commentaryContract, commentaryPageContract } from "./commentary";
import { languageModelContract, languageModelPageContract } from "./language-model";
import { paperAidsEditorContract, paperDetailsSchema } from "./paper-aids";
import { paperLocationSchema, paperTargetSchema } from "./paper-target";
import { firstPageContract, paperViewportSchema } from "./paper-viewport";
import { draftRecordSchema } from "./drafts/draft";
import type { RpcContract } from "./rpc";
import { labTarget } from "./run";
import { articlePageContract } from "./article";

const readingSchema = z.object({ reading: z.string() });

const statusSchema = z.object({ said: z.string() });

/** A sentence elsewhere that refers to a location in the paper, with a link to its session or simulation. */
const mention = z.object({
  place: paperLocationSchema,
  /** The title of the section, discussion point, scenario or simulation that contains the sentence. */
  title: z.string(),
  sentence: z.string(),
  leadsTo: z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("session"), session: z.string(), anchor: z.optional(z.string()) }),
    z.object({ kind: z.literal("lab"), target: labTarget }),
  ]),
});
export type PaperMention = z.infer<typeof mention>;

/** A rule of a simulation, and a phrase from the sentence in which the paper states it. See `RuleSentence`. */
const paperRule = z.object({
  lab: z.string(),
  id: z.string(),
  title: z.string(),
  statement: z.string(),
  phrase: z.string(),
  clause: z.optional(z.string()),
  after: z.optional(z.string()),
  before: z.optional(z.string()),
  restated: z.optional(z.string()),
  fit: z.optional(z.enum(["implied", "differs", "opposite"])),
  caveat: z.optional(z.string()),
});
export type PaperRule = z.infer<typeof paperRule>;

/** The built-in guide to a paper, and the guide's first simulation. `note` says which edition the guide follows. */
const paperGuide = z.object({ session: z.string(), lab: z.optional(z.string()), note: z.optional(z.string()) });

const numberRange = z.object({ first: z.int(), last: z.int() });

export const paperDescriptionSchema = z.object({
  /** Set if the reading is a chapter of the book in the file. */
  chapter: z.optional(
    z.object({
      book: z.string(),
      ranges: z.readonly(z.array(z.object({ first: z.string(), last: z.string() }))),
      name: z.string(),
      pages: z.optional(numberRange),
      listedPages: z.optional(numberRange),
    }),
  ),
  /** Appended to text that is copied with its citation. */
  citation: z.string(),
  mentions: z.array(mention),
  /** The rules that the paper states, and its title, by which a wrong PDF can be told unless it is empty. */
  stated: z.optional(z.object({ title: z.string(), rules: z.array(paperRule), vocabulary: z.optional(z.string()) })),
  guide: z.optional(paperGuide),
  /** The simulation of a paper that a built-in session lists as related reading. */
  lab: z.optional(z.string()),
  /** Present only for a standalone paper, which belongs to no session. */
  details: z.optional(paperDetailsSchema),
  /** The guide's glossary. */
  words: z.optional(
    z.array(z.object({ word: z.string(), meaning: z.string(), to: z.string(), detail: z.optional(z.string()) })),
  ),
});
export type PaperDescription = z.infer<typeof paperDescriptionSchema>;

const paperInfo = z.extend(paperDescriptionSchema, {
  /** The URL from which the host can download the paper. */
  link: z.nullable(z.string()),
  /** Whether every address of the paper is known to refuse programs. */
  needsBrowser: z.optional(z.boolean()),
  view: z.optional(paperViewportSchema),
  /** The user's name, for exported annotations. */
  user: z.optional(z.string()),
  drafts: z.array(draftRecordSchema),
  /** Distinguishes this page's drafts from those of other tabs that show the paper. */
  draftScope: z.optional(z.string()),
});
export type PaperInfo = z.infer<typeof paperInfo>;

/** What to show of one of the page's papers. With `fromOtherPanel`, Back returns to the previous panel. */
const paperRequest = z.extend(z.omit(paperTargetSchema, { session: true }), {
  query: z.optional(z.string()),
  /** Counts the PDF's pages from 1, whatever is printed on them. */
  page: z.optional(z.int().check(z.gte(1))),
  fromOtherPanel: z.optional(z.boolean()),
});
export type PaperRequest = z.infer<typeof paperRequest>;

/** The requests that both the extension and a website handle. */
export const paperCoreContract = {
  /** `paper` is absent if the reading cannot be a PDF. */
  paperInfo: { params: readingSchema, result: z.object({ paper: z.optional(paperInfo) }) },
  /** Returns a paper's local PDF. The contents are omitted if the file's version equals `cached`. */
  paperFile: {
    params: z.extend(readingSchema, { session: z.optional(z.string()), cached: z.optional(z.string()) }),
    result: z.object({ version: z.string(), file: z.optional(paperFileSchema) }),
  },
  ...resourceHostContract,
  ...backgroundCoreContract,
  /** Prompts the user for a PDF to attach. */
  choosePaper: { params: readingSchema },
  /** Gives the PDF that the user chose for one reading to another. Does nothing if they chose none. */
  movePaper: { params: z.extend(readingSchema, { to: z.string() }), result: z.object({ isMoved: z.boolean() }) },
  /** Reports the reading position. */
  paperView: { params: z.extend(readingSchema, { view: paperViewportSchema }) },
  /** Saves an annotated copy. Returns a status message, which is empty if the user cancelled. */
  saveExport: { params: z.extend(readingSchema, { bytes: bytesSchema }), result: statusSchema },
} as const satisfies RpcContract;

const uploadsSchema = z.array(z.object({ name: z.string(), bytes: bytesSchema }));
const detailsSchema = z.extend(readingSchema, { details: paperIdentitySchema });

/** The requests that only the extension handles. */
export const paperEditorContract = {
  ...firstPageContract,
  ...paperAidsEditorContract,
  ...backgroundEditorContract,
  ...languageModelContract,
  ...commentaryContract,
  /** Reports which paper is on screen, if any. */
  paperShown: { params: z.partial(readingSchema) },
  /** Reports the title and authors that were read from a standalone paper's file. */
  identified: { params: detailsSchema, result: paperDescriptionSchema },
  /** Stores a standalone paper's details as the user has confirmed them. */
  saveDetails: { params: detailsSchema, result: paperDescriptionSchema },
  /** A cancelled download is not a failure. `acceptsPage` answers a failure that had `canReadPage`. */
  download: {
    params: z.extend(readingSchema, { acceptsPage: z.optional(z.boolean()) }),
    result: z.object({ failure: z.optional(downloadFailureSchema) }),
  },
  /** Replaces a saved article with the page that is now at `link`. */
  downloadAgain: { params: z.extend(readingSchema, { link: z.string() }) },
  cancelDownload: { params: readingSchema },
  /** The host holds a protected file's password in memory, until the window closes. */
  rememberPassword: { params: z.extend(readingSchema, { password: z.string() }) },
  recallPassword: { params: readingSchema, result: z.object({ password: z.optional(z.string()) }) },
  /** Attaches the files that the user chose after `askForPaper`. The names of `pictures` may be paths. */
  uploadPaper: {
    params: z.extend(readingSchema, { files: uploadsSchema, pictures: z.optional(uploadsSchema) }),
  },
  /** Detaches a PDF that has turned out to be another paper, and opens it as a standalone one. */
  openOnItsOwn: { params: readingSchema },
} as const satisfies RpcContract;

/** The requests that the page handles. */
export const paperPageContract = {
  ...textPageContract,
  ...articlePageContract,
  ...commentaryPageContract,
  ...languageModelPageContract,
  showPaper: { params: paperRequest },
  /** The file has changed, so the page must request it again. */
  paperChanged: { params: readingSchema },
  /** The paper states other rules, as when an assistant has added a simulation. */
  rulesChanged: { params: z.extend(readingSchema, { stated: paperDescriptionSchema.shape.stated }) },
  /** Answers `choosePaper` in an editor that runs in a browser: the page shows the browser's file dialog. */
  askForPaper: { params: z.extend(readingSchema, { takesSeveral: z.boolean() }) },
  /** In bytes. `all` is set if the server reports it. */
  downloadProgress: { params: z.extend(readingSchema, { got: z.number(), all: z.optional(z.number()) }) },
} as const satisfies RpcContract;

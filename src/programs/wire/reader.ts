// The messages between the extension host and a reader panel, which shows a session: the Markdown file for one meeting.
import * as z from "zod/mini";
import { draftRecordSchema, recordIdSchema } from "./drafts/draft";
import { userLabCodeSchema } from "./user-lab-code";
import { paneRunCoreContract, paneRunEditorContract, userLabProblemSchema } from "./lab";
import { askHostContract, meetingEditorContract } from "./meeting";
import {
  importedNoteSchema,
  noteChangeSchema,
  noteGroupSchema,
  noteKindSchema,
  noteLinkSchema,
  noteSchema,
} from "./note";
import { noteBacklinkSchema } from "./note-backlink";
import { bytesSchema } from "./paper-file";
import { paperTargetSchema } from "./paper-target";
import { pathCoreContract, pathEditorContract, pathPageContract, pathProgressSchema } from "./path";
import { relatedContract } from "./related";
import type { RpcContract } from "./rpc";
import { figureTargetSchema, labTarget, savedLabSchema } from "./run";
import { paperCoreContract, paperEditorContract, paperPageContract } from "./paper";
import { pageSettingsSchema } from "./settings";
import { winsContract } from "./wins";

export type { Note, NoteTarget } from "./note";

const emptySchema = z.object({});
const localFileSchema = z.object({ path: z.string(), guide: z.optional(z.string()) });

/**
 * A scroll position that survives resizing: a block's index and an offset into it, in CSS pixels. `at` is a timestamp
 * in milliseconds; the page and the host both store the position, and the later one wins after a reload.
 */
export const readingPositionSchema = z.object({
  block: z.int(),
  offset: z.number(),
  at: z.optional(z.number()),
  /** The title of the section and the id of the scene that were being read, for "Start here". */
  heading: z.optional(z.string()),
  scene: z.optional(z.string()),
  /** The id of the scene up to which the guide has been read, which the host adds. Defaults to `scene`. */
  furthest: z.optional(z.string()),
});
export type ReadingPosition = z.infer<typeof readingPositionSchema>;

/** A paper that notes can cite. `own` is true if the user has its PDF. */
export const citablePaperSchema = z.object({ id: z.string(), title: z.string(), own: z.boolean() });
export type CitablePaper = z.infer<typeof citablePaperSchema>;

/** The state from which a reader panel is restored. `session` is the URI of its file. */
export const readerStateSchema = z.object({
  version: z.literal(1),
  session: z.string(),
  place: z.optional(readingPositionSchema),
  /** The paper that is on screen. */
  reading: z.optional(z.string()),
});

/** `reading` is set for whatever is written beside a PDF, which has drafts of its own. */
const onPaper = { reading: z.optional(z.string()) };

/** The requests that both the extension and a website handle. */
export const readerCoreContract = {
  openLab: { params: labTarget },
  /**
   * Saves a change and returns the resulting note, or rejects with the reason. Once it is saved, the host discards the
   * draft `records` that hold the change, in case the page has closed by then.
   */
  changeNote: {
    params: z.object({ change: noteChangeSchema, records: z.array(recordIdSchema), ...onPaper }),
    result: z.object({ note: z.optional(noteSchema) }),
  },
  /** Saves several notes, and returns how many were added. */
  addNotes: {
    params: z.object({ notes: z.array(importedNoteSchema), ...onPaper }),
    result: z.object({ added: z.int() }),
  },
  ...askHostContract,
  ...pathCoreContract,
  ...paneRunCoreContract,
  ...paperCoreContract,
  ...relatedContract,
  /** Returns the code of an embedded workspace simulation, as in `labHostContract`. */
  codeOf: { params: z.object({ lab: z.string() }), result: userLabCodeSchema },
  /** The page has loaded and is listening. */
  ready: {
    params: emptySchema,
    result: z.object({
      session: z.string(),
      id: z.string(),
      notes: z.array(noteSchema),
      papers: z.array(citablePaperSchema),
      mentions: z.array(noteBacklinkSchema),
      group: z.optional(noteGroupSchema),
      place: z.nullable(readingPositionSchema),
      path: pathProgressSchema,
      drafts: z.array(draftRecordSchema),
      settings: pageSettingsSchema,
      /** The paper that the tab was opened for, or showed before it was hidden. */
      reading: z.optional(z.string()),
    }),
  },
  openExternal: { params: z.object({ href: z.string() }) },
  /** Handles Back by returning to the panel from which the user navigated to this one. */
  goBeyond: { params: emptySchema },
  /** Covers the meeting with Start here, or with a website's home page. */
  leaveMeeting: { params: emptySchema },
  openSession: { params: z.object({ session: z.string(), anchor: z.optional(z.string()) }) },
  /** Opens a paper, at a place such as "§2.3" if one is given. */
  openPaper: { params: paperTargetSchema },
  /** Copies a link to an anchor on the page. */
  copyLink: { params: z.object({ anchor: z.string() }) },
  /** Sets the font size of all sessions, in pixels. */
  textSize: { params: z.object({ px: z.int() }) },
  place: { params: readingPositionSchema },
  /** Reports the URL fragment of the part that is on screen, for a website's address bar. */
  partShown: { params: z.object({ fragment: z.string() }) },
  /** Asks a website for a history entry, from which Back returns to the scroll position `top` in the guide. */
  markPlace: { params: z.object({ top: z.number() }), result: z.object({ isMarked: z.boolean() }) },
  /** Reports the run that the pane shows or, without `run`, that it follows the text again. */
  simulationShown: { params: z.object({ lab: z.string(), run: z.optional(labTarget) }) },
  /** Asks a website to copy the HTML that embeds that run. */
  embedRun: { params: z.object({ title: z.string() }) },
  /** Reports the anchors of all collapsible sections that are expanded. */
  unfolded: { params: z.object({ anchors: z.array(z.string()) }) },
} as const satisfies RpcContract;

/** The requests that only the extension handles. */
export const readerEditorContract = {
  ...meetingEditorContract,
  ...paperEditorContract,
  ...pathEditorContract,
  ...paneRunEditorContract,
  ...winsContract,
  /** Starts a command on the session, or on one of its readings. */
  run: {
    params: z.object({
      command: z.enum([
        "addQuestions",
        "addToCalendar",
        "copyBibtex",
        "draftGuide",
        "exportSession",
        "findInSession",
        "moveSeason",
        "newSession",
        "newSimulation",
      ]),
      reading: z.optional(z.string()),
      template: z.optional(z.string()),
    }),
  },
  /** Stores a draft's record, which the page gets back when it is reopened. */
  keepDraft: { params: z.extend(draftRecordSchema, onPaper) },
  /** Opens the Markdown file that holds a note, at the note. */
  openNote: { params: z.object({ id: z.string(), ...onPaper }) },
  /** Stores a PNG that was pasted into a note, and returns its path from the notes file. */
  pastePicture: { params: z.object({ bytes: bytesSchema, ...onPaper }), result: z.object({ path: z.string() }) },
  /** Follows a link in the reader's note with the id `from`. */
  followNoteLink: { params: z.object({ href: z.string(), from: z.string() }) },
  /** Lists the notes with a tag, on all papers, in the Notes view. */
  showTag: { params: z.object({ tag: z.string().check(z.minLength(1)) }) },
  /** Returns the papers, notes and files that match what was typed after "[[". */
  completeLink: { params: z.object({ query: z.string() }), result: z.object({ choices: z.array(noteLinkSchema) }) },
  /** Returns the notes folder, the file that takes new notes, and the other papers whose notes link here. */
  aboutNotes: {
    params: emptySchema,
    result: z.object({
      place: z.object({ folder: z.string(), path: z.string() }),
      linkedFrom: z.array(noteLinkSchema),
    }),
  },
  chooseNotesLocation: { params: emptySchema },
  /** Copies a quotation as Markdown, with a link to its passage. `printed` is the PDF's text, if that differs. */
  copyQuotation: {
    params: z.object({
      reading: z.string(),
      page: z.string(),
      heading: z.optional(z.string()),
      quotation: z.string(),
      isCode: z.optional(z.boolean()),
      printed: z.optional(z.string()),
    }),
  },
  /** Opens the session's file at a 0-based line. */
  showLine: { params: z.object({ line: z.int() }) },
  /** The `path` of `image` and `openFile` is relative to the folder that holds the session's files, or its `guide`. */
  openFile: { params: localFileSchema },
  /** With `from`, the id of a note, `path` is a picture's as that note spells it. */
  image: {
    params: z.extend(localFileSchema, { from: z.optional(z.string()) }),
    result: z.object({ bytes: bytesSchema }),
  },
  /** Reports the session to which Back would return, while the page is only being visited for a simulation. */
  originChanged: { params: z.object({ origin: z.optional(z.string()) }) },
  /** Returns to the session, given by its URI, from which a simulation took the reader to this one. */
  goBackTo: { params: z.object({ session: z.string() }) },
} as const satisfies RpcContract;

export const readerHostContract = { ...readerCoreContract, ...readerEditorContract };

/** The URI of the session that the reader comes from, if that is another. Back from a simulation returns there. */
const origin = z.optional(z.string());

/** The requests that the page handles. */
export const readerPageContract = {
  ...pathPageContract,
  ...paperPageContract,
  /** Opens a simulation beside whichever part of the session is on screen. */
  playBeside: { params: labTarget },
  /**
   * Opens a simulation and focuses the text. With `anchor`, goes to that passage, and offers the way back. `isEntry`
   * says that `target` is the run which the simulation's entry describes.
   */
  introduce: { params: z.object({ target: labTarget, anchor: z.optional(z.string()), isEntry: z.boolean(), origin }) },
  /** Continues a Back that began in another session: if this page is at a simulation's passage too, it goes back. */
  endExcursion: { params: emptySchema },
  /** Returns to this session's own place, because another session's page has taken over the way back. */
  abandonExcursion: { params: emptySchema },
  /** Lowers the pane's sheet in a narrow window. */
  lowerPane: { params: emptySchema },
  /** Returns from a simulation's passage, the notes or the group's points to what was being read. */
  returnToBookmark: { params: z.object({}) },
  /** Reopens a saved run beside the text, unless a simulation is open already. */
  resumeBeside: { params: savedLabSchema },
  /** Pins the run that a website's URL names or, without one, follows the text. */
  showRun: { params: z.object({ run: z.optional(labTarget) }) },
  /** The session file changed. */
  show: { params: z.object({ html: z.string() }) },
  /** A workspace simulation that the text may embed has changed. */
  codeChanged: { params: userLabCodeSchema },
  /** Such a simulation was saved, and does not compile. */
  codeFailed: { params: z.extend(userLabProblemSchema, { lab: z.string() }) },
  notes: {
    params: z.object({
      notes: z.array(noteSchema),
      papers: z.array(citablePaperSchema),
      mentions: z.array(noteBacklinkSchema),
      group: z.optional(noteGroupSchema),
    }),
  },
  /** Shows a part of the session where the reader left it. */
  showPart: { params: z.object({ part: z.enum(["guide", "check", "ready"]) }) },
  /** Scrolls to a heading or a discussion point. */
  reveal: { params: z.object({ anchor: z.string(), origin }) },
  /** Scrolls to the text being edited, without taking focus from the editor. */
  follow: { params: z.object({ anchor: z.string() }) },
  /** A setting has changed. */
  settings: { params: pageSettingsSchema },
  /** Records the current position for Back, before a jump or on arrival from another panel. */
  leave: { params: z.object({ fromOtherPanel: z.boolean() }) },
  /** Leaves the meeting. `wasLeading` is false if no meeting was on the screen. */
  stopLeading: { params: z.object({}), result: z.object({ wasLeading: z.boolean() }) },
  /** Goes back or forward in the navigation history. `moved` is false if there is no entry in that direction. */
  travel: { params: z.object({ direction: z.enum(["back", "forward"]) }), result: z.object({ moved: z.boolean() }) },
  /** Opens the meeting view at this discussion point, or at its overview. */
  discuss: { params: z.object({ point: z.optional(z.string()) }) },
  /** Toggles focus mode, which dims everything but the current paragraph. */
  toggleFocus: { params: emptySchema },
  /** Renders the page's figures as SVG, in document order. */
  pictures: {
    params: emptySchema,
    result: z.object({ pictures: z.array(z.object({ reference: figureTargetSchema, svg: z.string() })) }),
  },
  /**
   * Starts a note on the given discussion point, else on the selection, else on the whole session. A highlight is saved
   * immediately.
   */
  compose: { params: z.object({ kind: noteKindSchema, point: z.optional(z.string()) }) },
  /** Scrolls to a note and its target. */
  showNote: { params: z.object({ id: z.string() }) },
  /** Scrolls to a block and highlights the given words in it. */
  showWords: { params: z.object({ block: z.int(), words: z.array(z.string()) }) },
} as const satisfies RpcContract;

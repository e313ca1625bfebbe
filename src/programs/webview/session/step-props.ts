// The props that each step of a session's guided path receives, and the services that the path needs from its page.
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Forward } from "#programs/prerendered/path-bar.tsx";
import type { Path, PathReading, PathStep, ReadStep } from "#reading/path/path";
import type { PathProgress } from "#reading/path/progress";
import type { Remarks } from "#reading/remarks/remark";
import type { Note } from "#programs/wire/reader";
import type { PaperPlace } from "../follow/paper";
import type { PaperController } from "../pdf/paper-controller";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { NoteService } from "../notes/note-service";
import type { NotesView } from "../notes/notes-view";
import type { PaperRequest } from "#programs/wire/paper";
import { loadLocalImages } from "../platform/local-images";
import type { ReadableStore } from "../platform/store";
import type { Group } from "#programs/wire/meeting";
import type { ReaderHost } from "../platform/connection";
import type { Stills } from "../stage/showing";
import type { Pane } from "../pane/pane";
import type { PaneQuestion } from "../pane/state";
import type { Asking } from "../notes/notes-host";
import type { Conversations } from "./ask/conversations";

/** Both fields are absent for a reading that cannot be a PDF. */
export interface PaperLoad {
  readonly paper?: PaperController;
  /** Why the viewer could not be loaded. */
  readonly error?: string;
}

export interface OpenPapers {
  /** Opens a reading's viewer, unless it is open already. Never rejects. */
  readonly open: (reading: string) => Promise<PaperLoad>;
  /** The results so far, by reading. */
  readonly loads: ReadableStore<ReadonlyMap<string, PaperLoad>>;
}

/** The step of a reading's plan that a link has led to. */
export interface CitedStep {
  readonly reading: string;
  readonly step: string;
  /** The id of one of its remarks. */
  readonly remark?: string | undefined;
}

/** Where the reader left the commentary on a paper without its PDF. */
export interface PlanPosition {
  readonly place: PaperPlace;
  /** How far the top of its section was below the top of the view, in pixels. */
  readonly offset: number;
  /** The link that had been followed by then. */
  readonly citation: CitedStep | undefined;
}

export interface PathHost extends ReaderHost {
  readonly pane: Pane;
  readonly conversations: Conversations;
  /** Shows a question in the pane, and sends it if the reader has asked for that. */
  readonly ask: (question: PaneQuestion) => void;
  readonly asking: (paper: string | undefined) => Asking;
  readonly papers: OpenPapers;
  /** Requests the remarks on a reading that `hasRemarks`. Call it again when its `remarksVersion` changes. */
  readonly remarks: (reading: string) => Promise<Remarks>;
  /** Opens a paper at a place. */
  readonly showPaper: (request: PaperRequest) => void;
  /** Returns to the screen from which `showPaper` was called. Returns false if there is none. */
  readonly leavePaper: () => boolean;
  /** Directs the page's commands to the PDF that a step shows, or back to the guide. */
  readonly setShownPaper: (reading: string | undefined) => void;
  /** The forward button's action while there is more of the guide to read. */
  readonly guideForward: ReadableStore<Forward | undefined>;
  /** Changes the size of the text by a number of pixels. */
  readonly resizeText: (by: number) => void;
  /** By reading. */
  readonly planPositions: Map<string, PlanPosition>;
  readonly stills: Stills;
  /** Shows a place in the guide. */
  readonly reveal: (anchor: string) => void;
  /** Opens a discussion point in the discussion. An unknown id opens the first. */
  readonly openQuestion: (id: string) => void;
  readonly group: () => Promise<Group>;
  readonly notes: NoteService;
  readonly notesView: Pick<NotesView, "cardActions" | "editorActions" | "positionOf" | "focus">;
  /** Leads the meeting. */
  readonly discuss: () => void;
  readonly drafts: DraftStore;
  readonly showNote: (note: Note) => void;
}

/** Overrides the forward button. Passing undefined restores its default action of going to the next step. */
type SetForward = (forward: Forward | undefined) => void;

export interface StepProps<Step extends PathStep> {
  readonly path: Path;
  readonly step: Step;
  readonly progress: PathProgress;
  readonly update: (change: (progress: PathProgress) => PathProgress) => void;
  readonly notes: readonly Note[];
  /** The id of the point, note on a point or step that a link has opened, or `askKey()` if the reader wants to ask. */
  readonly openQuestion?: string | undefined;
  readonly selectedPoint?: string | undefined;
  readonly citation?: CitedStep | undefined;
  readonly host: PathHost;
  readonly setForward: SetForward;
}

export interface PaperProps extends StepProps<ReadStep> {
  readonly reading: PathReading;
  readonly paper: PaperController;
}

/** Overrides the forward button for as long as the calling component is mounted. */
export function useForward(setForward: SetForward, forward: Forward | undefined): void {
  const latest = useRef(forward);
  latest.current = forward;
  useLayoutEffect(() => {
    setForward(forward && { ...forward, act: forward.act && (() => latest.current?.act?.()) });
    return () => setForward(undefined);
  }, [forward?.label, forward?.scrolls, forward?.act === undefined]);
}

/** Returns the props that fill an element with HTML from our own renderer, which escapes its input. */
export const rendered = (html: string) => ({ dangerouslySetInnerHTML: { __html: html } });

/** Like `rendered`, for text that may show pictures. The ref is new each time, so that it also runs for new HTML. */
export const renderedWithImages = (html: string) => ({
  ...rendered(html),
  ref: (element: Element | null) => loadLocalImages(element),
});

/** Moves the focus to the forward button, or else to the current part, after the focused control has disappeared. */
export const focusForward = (): void =>
  [...document.querySelectorAll<HTMLElement>(".path-track > [aria-current], .path-forward")].at(-1)?.focus();

/** Returns the key of the draft that asks the group about a note, or else asks a new question. */
export const askKey = (note = ""): string => `ask ${note}`;

/** Returns the key of the draft that follows up the answer under a note or, given a reading's id, asks about it. */
export const followUpKey = (note = ""): string => `follow-up ${note}`;

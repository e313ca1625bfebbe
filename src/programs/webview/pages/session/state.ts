// The state of a session's page, and its transitions. Those between its screens are in screens.ts.
import type { Agenda } from "#reading/meeting/agenda";
import type { Proceedings } from "#reading/meeting/proceedings";
import { composePage } from "#reading/path/compose-page";
import type { FullPath } from "#reading/path/path";
import { currentStep, pathNotStarted } from "#reading/path/progress";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import type { CitablePaper, Note, ReadingPosition } from "#programs/wire/reader";
import { defaultPageSettings, type PageSettings } from "#programs/wire/settings";
import { meetingFragment, paperFragmentPrefix, partFragments } from "#programs/wire/site-links";
import { topOfPage } from "../../guide/reading-position";
import { noHistory, type PageHistory, recordJump } from "../../platform/page-history";
import type { KnownPdfs } from "#reading/path/track";
import type { SavedState } from "./saved-state";
import type { SavedPaper } from "../../pdf/paper-host";
import type { PaneRun, PaneRuns } from "../../pane/state";
import {
  readingScreen,
  type ScreenEvent,
  type ScreenState,
  shownReading,
  type StepOnScreen,
  updateScreen,
} from "./screens";

/** The data that comes with the page's HTML. */
export interface SessionContent {
  readonly fullPath: FullPath;
  readonly agenda: Agenda;
}

/** The data that the host supplies once the page is ready, and again when it changes. */
interface HostData {
  /** The URI of the session's file. */
  readonly session: string;
  readonly id: string;
  readonly notes: readonly Note[];
  readonly papers: readonly CitablePaper[];
  readonly mentions: readonly NoteBacklink[];
  readonly settings: PageSettings;
  /** The URL of the group's logo. */
  readonly logo: string | undefined;
}

/** What the reader left when a command took them to a simulation's passage. */
export interface Excursion {
  readonly place: ReadingPosition;
  readonly step: StepOnScreen;
  /** The paper that was open, if it is not on the reader's path. */
  readonly reading?: string | undefined;
  readonly run?: PaneRun | undefined;
  readonly closed?: PaneRun | undefined;
  /** The URI of the session that the reader was in, if that is another. */
  readonly origin?: string | undefined;
  /** The passage that the command led to. */
  readonly anchor: string;
}

export interface State extends SessionContent, HostData, ScreenState {
  /** Covers the papers that have been opened. */
  readonly pdfs: KnownPdfs;
  readonly place: ReadingPosition | undefined;
  readonly history: PageHistory<ReadingPosition>;
  /** While this is set, the position does not count as the reader's place in the guide. */
  readonly excursion?: Excursion | undefined;
  /** Counts the reader's moves to another part. Each part shows its own pane, so such a move sets their run aside. */
  readonly partChanges: number;
  readonly isFocusMode: boolean;
  readonly savedPapers: Readonly<Record<string, SavedPaper>>;
  /** Outlives the meeting's screen, so that a look at the guide does not restart the clock. */
  readonly meetingStartedAt: number | undefined;
  /** For each question from the floor, by its `questionKey`: the stop at which it was asked. */
  readonly askedAt: Readonly<Record<string, string>>;
  readonly proceedings: Proceedings;
}

export type PageEvent =
  | ScreenEvent
  | { readonly kind: "received"; readonly data: Partial<HostData & SessionContent> }
  | { readonly kind: "paperShown"; readonly reading: string | undefined }
  | { readonly kind: "paperChecked"; readonly reading: string; readonly hasPdf: boolean }
  | { readonly kind: "paperSaved"; readonly reading: string; readonly saved: SavedPaper }
  | { readonly kind: "askedFromFloor"; readonly key: string; readonly at: string }
  | { readonly kind: "proceeded"; readonly change: Partial<Proceedings> }
  | { readonly kind: "meetingBegan" | "clockRestarted"; readonly now: number }
  | { readonly kind: "scrolled"; readonly place: ReadingPosition }
  /** `runs` are those that the pane had, and `arrival` leads to the screen that holds the passage. */
  | ({ readonly kind: "excursionBegan"; readonly runs: PaneRuns; readonly arrival: ScreenEvent } & Pick<
      Excursion,
      "anchor" | "origin"
    >)
  /** The reader has gone back, or has stayed and is reading on. */
  | { readonly kind: "wentBack" | "readOn" }
  | { readonly kind: "jumped"; readonly from: ReadingPosition; readonly fromOtherPanel: boolean }
  | { readonly kind: "retraced"; readonly history: PageHistory<ReadingPosition> }
  | { readonly kind: "focusModeToggled" };

const noProceedings: Proceedings = { shown: [], isMinuted: false, isPreparing: true };

/** A meeting that began this long ago was a rehearsal or is over, so its tab reopens at the preparation. */
const meetingMsMax = 6 * 60 * 60_000;

function restoredMeeting(content: SessionContent, saved: SavedState["discussion"], now: number) {
  const { point = "", startedAt = now, askedAt = {}, proceedings = { shown: [], isMinuted: false } } = saved ?? {};
  const isInProgress = saved !== undefined && !proceedings.isPreparing && now - startedAt < meetingMsMax;
  return {
    screen: saved ? ({ kind: "meeting", point: isInProgress ? point : "" } as const) : readingScreen(content),
    meetingStartedAt: isInProgress ? startedAt : undefined,
    askedAt,
    proceedings: isInProgress ? proceedings : noProceedings,
  };
}

export const initialState = (content: SessionContent, saved: SavedState | undefined, now: number): State => ({
  ...content,
  session: saved?.session ?? "",
  id: "",
  notes: [],
  papers: [],
  mentions: [],
  settings: defaultPageSettings,
  logo: undefined,
  progress: undefined,
  pdfs: {},
  place: saved?.place,
  excursion: saved?.excursion,
  history: saved?.jumps ?? noHistory,
  savedPapers: saved?.papers ?? {},
  beforeLink: undefined,
  partChanges: 0,
  isFocusMode: saved?.focus ?? false,
  selectedPoint: saved?.selectedPoint,
  ...restoredMeeting(content, saved?.discussion, now),
});

export function update(state: State, event: PageEvent): State {
  const { screen, excursion } = state;
  switch (event.kind) {
    case "received":
      return { ...state, ...event.data };
    case "paperShown":
      return screen.kind === "path" ? { ...state, screen: { ...screen, reading: event.reading } } : state;
    case "paperChecked":
      return { ...state, pdfs: { ...state.pdfs, [event.reading]: event.hasPdf } };
    case "paperSaved":
      return { ...state, savedPapers: { ...state.savedPapers, [event.reading]: event.saved } };
    case "askedFromFloor":
      return { ...state, askedAt: { ...state.askedAt, [event.key]: event.at } };
    case "meetingBegan": {
      const { meetingStartedAt = event.now } = state;
      return {
        ...state,
        proceedings: { ...state.proceedings, isPreparing: false },
        meetingStartedAt: event.now - meetingStartedAt < meetingMsMax ? meetingStartedAt : event.now,
      };
    }
    case "proceeded":
      return { ...state, proceedings: { ...state.proceedings, ...event.change } };
    case "clockRestarted":
      return { ...state, meetingStartedAt: event.now };
    case "scrolled":
      return { ...state, place: event.place };
    case "excursionBegan": {
      const left = { ...(excursion ?? placeToLeave(state, event.runs)), anchor: event.anchor };
      const begun = { ...left, origin: event.origin ?? excursion?.origin };
      const history = hadPlace(begun) ? recordJump(state.history, begun.place) : state.history;
      const inGuide = updateScreen(
        { ...state, history, excursion: begun, arrivingAt: undefined },
        { kind: "guideOpened" },
      );
      // A visit to the article on a paper does not choose that paper.
      return event.arrival.kind === "guideOpened" ? inGuide : updateScreen(inGuide, event.arrival);
    }
    case "wentBack": {
      if (!excursion) return state;
      const { step, reading } = excursion;
      const returned = updateScreen(withoutExcursion(state), { kind: "stepChosen", step });
      return reading === undefined ? returned : { ...returned, screen: { kind: "paper", reading } };
    }
    case "readOn":
      return { ...state, excursion: undefined };
    case "jumped":
      return { ...state, history: recordJump(state.history, event.from, event.fromOtherPanel) };
    case "retraced":
      return { ...state, history: event.history };
    case "focusModeToggled":
      return { ...state, isFocusMode: !state.isFocusMode };
    default:
      return withScreenChanged(state, event);
  }
}

/** Applies a change of screen, together with its consequences for a meeting, an excursion and the pane. */
function withScreenChanged(before: State, event: ScreenEvent): State {
  const after = updateScreen(before, event);
  if (after === before) return before;
  const hasMoved = before.progress !== undefined && stepKey(after) !== stepKey(before);
  const isOtherPart = before.progress !== undefined && !keepsRun(event) && hasOtherPart(before, after);
  // A look at a further reading leads back to the meeting.
  const endsMeeting = before.screen.kind === "meeting" && ["guide", "path"].includes(after.screen.kind);
  return {
    // A reader who leaves for another part has not read up to the simulation's passage.
    ...(hasMoved ? withoutExcursion(after) : after),
    ...(isOtherPart && { partChanges: before.partChanges + 1 }),
    ...(endsMeeting && { proceedings: noProceedings }),
  };
}

const stepKey = ({ progress }: State): string => (progress?.isOpen ? `step ${progress.at}` : "guide");

const hasOtherPart = (before: State, after: State): boolean =>
  (after.screen !== before.screen || stepKey(after) !== stepKey(before)) && shownPart(after) !== shownPart(before);

/** A run stays while the reader looks up a citation and returns, and while a tab or a URL is being restored. */
const keepsRun = (event: ScreenEvent): boolean =>
  event.kind === "paperOpened"
    ? event.keepsRun === true
    : ["linkRetraced", "paperResumed", "partAddressed"].includes(event.kind);

/** Names the part that is on screen, by its fragment in a website's URL. Each paper is a part. */
export function shownPart({ screen, fullPath, progress }: State): string {
  if (screen.kind === "meeting") return meetingFragment;
  if (screen.kind === "paper") return paperFragmentPrefix + screen.reading;
  if (screen.kind === "guide" || !progress) return "";
  const steps = composePage(fullPath, progress).steps.filter(({ part }) => part !== "guide");
  const step = currentStep(steps, progress);
  if (step?.part === "read") return paperFragmentPrefix + step.reading;
  return step?.part === "ready" ? partFragments.ready : partFragments.check;
}

function placeToLeave(state: State, runs: PaneRuns): Omit<Excursion, "anchor"> {
  const { arrivingAt, screen, progress = pathNotStarted, place = topOfPage } = state;
  // A page that was opened for the excursion shows its run already.
  const { run, closed }: PaneRuns = arrivingAt === undefined ? runs : {};
  const reading = screen.kind === "paper" ? screen.reading : undefined;
  return { place, step: { at: progress.at, isOpen: progress.isOpen }, reading, run, closed };
}

const withoutExcursion = (state: State): State =>
  state.excursion ? { ...state, place: state.excursion.place, excursion: undefined } : state;

/** False if the reader had not begun, so that the way back leads to the top of the guide. */
export const hadPlace = ({ place, step, reading, run, origin }: Excursion): boolean =>
  place.block > 0 || step.isOpen || (reading ?? run ?? origin) !== undefined;

/** Returns the anchor of the simulation's passage that the reader is visiting. Nothing counts as reading meanwhile. */
export const visitedAnchor = ({ excursion, arrivingAt }: State): string | undefined => excursion?.anchor ?? arrivingAt;

/** Whether the paper on screen has its PDF. Undefined until that is known, and if no paper is on screen. */
export function hasShownPdf(state: State): boolean | undefined {
  const reading = shownReading(state);
  return reading === undefined ? undefined : state.pdfs[reading];
}

export const toSavedState = ({
  session,
  place,
  excursion,
  history,
  isFocusMode,
  screen,
  meetingStartedAt,
  askedAt,
  selectedPoint,
  proceedings,
  savedPapers,
}: State): SavedState => ({
  version: 1,
  session,
  ...(place && { place }),
  excursion,
  jumps: { back: [...history.back], forward: [...history.forward] },
  focus: isFocusMode,
  reading: shownReading({ screen }),
  papers: savedPapers,
  selectedPoint,
  ...(screen.kind === "meeting" && {
    discussion: { point: screen.point, startedAt: meetingStartedAt, askedAt, proceedings },
  }),
});

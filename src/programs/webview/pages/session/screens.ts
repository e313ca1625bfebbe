// Decides which screen of a session each of the reader's requests leads to, and what their progress then records.
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { isSharedQuestionId } from "#reading/model/point-header";
import { composePage } from "#reading/path/compose-page";
import { stepAt } from "#reading/path/guide-passages";
import { summariseParts } from "#reading/path/parts";
import { type FullPath, type PathPart, type PathStep, pointsOf, type ReadStep } from "#reading/path/path";
import {
  isStarted,
  pathNotStarted,
  type PathProgress,
  withPathResumed,
  withStepDone,
  withStepOpen,
} from "#reading/path/progress";
import { discussStep, guideStep, isInGuide, readyStep } from "#reading/path/steps";
import type { PaperRequest } from "#programs/wire/paper";
import type { Note } from "#programs/wire/reader";
import type { CitedStep } from "../../session/step-props";

export type Screen =
  | { readonly kind: "guide" }
  /** `reading` is set while the step shows a PDF, which then receives the page's commands. */
  | { readonly kind: "path"; readonly reading?: string | undefined }
  /** A paper that is not on the reader's path. */
  | { readonly kind: "paper"; readonly reading: string }
  /** `point` is the id of the current stop, and is empty until the meeting has begun. */
  | { readonly kind: "meeting"; readonly point: string };

export type StepOnScreen = Pick<PathProgress, "at" | "isOpen">;

/** The part of the page's state that says where the reader is. */
export interface ScreenState {
  readonly fullPath: FullPath;
  readonly notes: readonly Note[];
  readonly screen: Screen;
  readonly progress: PathProgress | undefined;
  /** The point, note, step or form that was last asked for. */
  readonly openQuestion?: string;
  /** The point that is selected in the discussion. */
  readonly selectedPoint: string | undefined;
  /** The section of a paper that a link has last led to. */
  readonly citation?: CitedStep | undefined;
  /** The anchor of the simulation's passage at which the page was opened, until its excursion has begun. */
  readonly arrivingAt?: string | undefined;
  /** The screen and the step from which a link led into a paper or to a point, for Back. */
  readonly beforeLink: { readonly screen: Screen; readonly at: string | undefined } | undefined;
}

export type ScreenEvent =
  /** The progress has been loaded, or changed by one of the screens or by another window. */
  | { readonly kind: "progressed"; readonly progress: PathProgress }
  /** `reading` is the paper whose article is wanted. It joins the reader's choice of papers. */
  | { readonly kind: "guideOpened"; readonly reading?: string | undefined }
  /** A link has led to a step, or to a remark near it. The step's paper joins the reader's choice. */
  | { readonly kind: "stepOpened"; readonly step: PathStep; readonly citation?: CitedStep }
  /** The sidebar or a command has chosen a step. */
  | { readonly kind: "stepChosen"; readonly step: StepOnScreen }
  /** A website's URL names a part. */
  | { readonly kind: "partAddressed"; readonly part: PathPart }
  /** Back returns from a point that `isLink` led to. */
  | { readonly kind: "questionOpened"; readonly id: string; readonly isLink?: boolean }
  | { readonly kind: "notesOpened" | "pathResumed" | "workResumed" }
  | { readonly kind: "paperOpened"; readonly request: PaperRequest; readonly keepsRun?: boolean }
  /** A paper is shown again where the reader left it, which adds nothing for Back. */
  | { readonly kind: "paperResumed"; readonly reading: string }
  | { readonly kind: "linkRetraced" | "meetingClosed" }
  | { readonly kind: "meetingOpened"; readonly point: string }
  | { readonly kind: "readingAdded"; readonly reading: string | undefined }
  | { readonly kind: "guideRead"; readonly how: "scrolled" | "pressed" | "ended" };

export function updateScreen<State extends ScreenState>(state: State, event: ScreenEvent): State {
  const { fullPath, screen, progress } = state;
  switch (event.kind) {
    case "progressed":
      return event.progress === progress ? state : withProgress({ ...state, progress: event.progress });
    case "guideOpened":
      return goTo(state, (before) => ({ ...withReading(fullPath, before, event.reading), isOpen: false }));
    case "stepOpened": {
      const { id, part, reading } = event.step;
      const citation = event.citation ?? (part === "read" ? { reading, step: id } : state.citation);
      return goTo({ ...withQuestion(state, id), citation }, (before) => {
        const isOnPath = composePage(fullPath, before).steps.some((step) => step.id === id);
        return withStepOpen(isOnPath ? before : withReading(fullPath, before, reading), id);
      });
    }
    case "stepChosen":
      return goToUnlessMeeting(state, (before) => ({ ...before, at: event.step.at, isOpen: event.step.isOpen }));
    case "partAddressed": {
      const { steps } = composePage(fullPath, progress ?? pathNotStarted);
      const first = summariseParts(steps, progress ?? pathNotStarted).find(({ part }) => part === event.part)?.step;
      const step = event.part === "guide" ? undefined : steps.find((each) => each === first);
      return updateScreen(state, step ? { kind: "stepOpened", step } : { kind: "guideOpened" });
    }
    case "questionOpened":
      return goTo(withQuestion(event.isLink ? withWayBack(state) : state, event.id), (before) => {
        const hasPoints = composePage(fullPath, before).topics.length > 0 || state.notes.some(isOnAgenda);
        return withStepOpen(before, (hasPoints ? discussStep : readyStep).id);
      });
    case "notesOpened":
      return goToUnlessMeeting(state, (before) => withStepOpen(before, readyStep.id));
    case "pathResumed":
      return progress?.isOpen ? state : updateScreen(state, { kind: "workResumed" });
    case "workResumed":
      return withProgress(state, (before) => withPathResumed(before, composePage(fullPath, before).steps));
    case "paperOpened": {
      const { request } = event;
      if (request.fromOtherPanel) return withPaper({ ...state, beforeLink: undefined }, request);
      return withPaper(shownReading(state) === request.reading ? state : withWayBack(state), request);
    }
    case "paperResumed":
      return withPaper(state, { reading: event.reading });
    case "linkRetraced": {
      const from = state.beforeLink;
      const returned = goToUnlessMeeting({ ...state, beforeLink: undefined }, (before) =>
        from ? { ...before, at: from.at, isOpen: from.screen.kind === "path" } : before,
      );
      return from?.screen.kind === "meeting" ? { ...returned, screen: from.screen } : returned;
    }
    case "meetingOpened":
      return withProgress({ ...state, screen: { kind: "meeting", point: event.point } }, (before) =>
        before.isOpen ? { ...before, isOpen: false } : before,
      );
    case "meetingClosed":
      return screen.kind === "meeting" ? goTo(state) : state;
    case "readingAdded":
      return withProgress(state, (before) => withReading(fullPath, before, event.reading));
    case "guideRead": {
      const read = progress && withGuideRead(fullPath, progress, event.how);
      return read === progress ? state : withProgress({ ...state, progress: read });
    }
  }
}

/** A page that was opened at a simulation's passage does not show the reader's step on the way there. */
export const readingScreen = (state: Pick<ScreenState, "fullPath"> & Partial<ScreenState>): Screen => ({
  kind: (state.progress?.isOpen && state.arrivingAt === undefined) || state.fullPath.isBarePaper ? "path" : "guide",
});

/** Returns the id of the paper that is on screen. */
export const shownReading = ({ screen }: Pick<ScreenState, "screen">): string | undefined =>
  "reading" in screen ? screen.reading : undefined;

type ProgressChange = (before: PathProgress) => PathProgress;

/** Changes the progress, and shows the screen that it names, whatever covers that screen. */
function goTo<State extends ScreenState>(state: State, change?: ProgressChange): State {
  const progress = state.progress && (change?.(state.progress) ?? state.progress);
  const screen = readingScreen({ ...state, progress });
  return { ...state, progress, screen: screen.kind === state.screen.kind ? state.screen : screen };
}

/** A meeting is on a shared screen, so only an explicit action may replace it with the reader's own notes. */
function goToUnlessMeeting<State extends ScreenState>(state: State, change?: ProgressChange): State {
  const next = goTo(state, change);
  return state.screen.kind === "meeting" ? { ...next, screen: state.screen } : next;
}

/** Changes the progress without uncovering a meeting or a further reading. */
function withProgress<State extends ScreenState>(state: State, change?: ProgressChange): State {
  const next = goToUnlessMeeting(state, change);
  return state.screen.kind === "paper" ? { ...next, screen: state.screen } : next;
}

const withWayBack = <State extends ScreenState>(state: State): State => ({
  ...state,
  beforeLink: { screen: state.screen, at: state.progress?.at },
});

function withQuestion<State extends ScreenState>(state: State, id: string): State {
  const isPoint = isSharedQuestionId(id) || pointsOf(state.fullPath).some((point) => point.id === id);
  return { ...state, openQuestion: id, selectedPoint: isPoint ? id : state.selectedPoint };
}

function withPaper<State extends ScreenState>(before: State, { reading, place, note, query }: PaperRequest): State {
  const { fullPath, progress } = before;
  // A link to one of the session's choices opens it with its guidance. A citation only looks something up.
  const isChosen =
    (place ?? note ?? query) === undefined && fullPath.readings.some(({ id, isOption }) => id === reading && isOption);
  const state = isChosen && progress ? { ...before, progress: withOption(fullPath, progress, reading) } : before;
  const step = stepOfPaper(state, reading, place);
  if (!step) return { ...state, screen: { kind: "paper", reading } };
  const cited = place === undefined ? undefined : stepAt(place, planOf(state, reading));
  return goTo({ ...state, citation: cited && { reading, step: cited.id } }, (each) => withStepOpen(each, step.id));
}

const planOf = ({ fullPath, progress }: ScreenState, reading: string): readonly ReadStep[] =>
  composePage(fullPath, progress ?? {}).readings.find(({ id }) => id === reading)?.steps ?? [];

/** Returns the step that shows a place in a paper, or undefined if the paper is not on the reader's path. */
export function stepOfPaper(state: ScreenState, reading: string, place: string | undefined): ReadStep | undefined {
  const { progress } = state;
  const steps = planOf(state, reading).filter((step) => step.depth !== "skip");
  return (
    (place === undefined ? undefined : stepAt(place, steps)) ??
    steps.find(({ id }) => id === progress?.at) ??
    steps.find(({ id }) => !progress?.done.includes(id)) ??
    steps[0]
  );
}

/** Adds a paper to those that the reader has chosen, unless it is on their path already. */
function withReading(fullPath: FullPath, progress: PathProgress, reading: string | undefined): PathProgress {
  if (reading === undefined) return progress;
  const { readings } = composePage(fullPath, progress);
  if (readings.some(({ id }) => id === reading)) return progress;
  return { ...progress, chosen: [...readings.filter(({ isOption }) => isOption).map(({ id }) => id), reading] };
}

/** Like `withReading`, but the paper replaces the default of a reader who has not begun. */
function withOption(fullPath: FullPath, progress: PathProgress, reading: string): PathProgress {
  const added = withReading(fullPath, progress, reading);
  return added === progress || progress.chosen || isStarted(progress) ? added : { ...progress, chosen: [reading] };
}

/** Scrolling alone does not move the reader's place back from a later step: they may be looking something up. */
function withGuideRead(fullPath: FullPath, before: PathProgress, how: "scrolled" | "pressed" | "ended"): PathProgress {
  const { steps } = composePage(fullPath, before);
  const unread = steps.filter(({ id, part }) => part === "guide" && !before.done.includes(id));
  if (unread.length === 0 || before.isOpen) return before;
  const isMove = before.at !== guideStep.id && (how === "pressed" || before.at === undefined || isInGuide(before.at));
  const moved = isMove ? withStepOpen(before, guideStep.id) : before;
  return how === "ended" ? unread.map(({ id }) => id).reduce(withStepDone, moved) : moved;
}

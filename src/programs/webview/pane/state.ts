// What the pane beside a session's text shows, and its transitions. The text's own picture is not part of this state,
// because it is derived from the reading position.
import { deepEqual } from "#simulator/kernel/canonical";
import type { Casts } from "#reading/model/scene";
import type { Note } from "#programs/wire/note";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import type { AskedRun } from "../player/asked-run";

/** A stretch of text with one picture: a scene of the guide, a section of the paper, or a discussion point. */
export interface PanePassage {
  /** Unique within the session. */
  readonly id: string;
  /** A short name, such as "§5.5". */
  readonly name?: string | undefined;
  /** The title of whatever the pane shows for it. */
  readonly title?: string | undefined;
  /** The id of the reading that it is about, if the session has several guides. */
  readonly reading?: string | undefined;
  /** The id of the protocol's vocabulary that the text uses. */
  readonly vocabulary?: string | undefined;
  /** The names in its picture, if they are not the guide's. */
  readonly casts?: Casts | undefined;
}

/** A question of the reader's own, whose answer covers the text's picture. */
export interface PaneQuestion {
  /** The question's note. One that was left empty is not saved until it has an answer. */
  readonly note: Note;
  /** The reading in whose PDF it was asked. */
  readonly paper?: string | undefined;
  /** False if the reader only wants to see its saved answer. */
  readonly sends: boolean;
  /** The `lab` fence of the run about which the reader is going to ask. The note is empty until they have. */
  readonly run?: string | undefined;
  /** The run beside the paper when the question was typed, which it may be about. */
  readonly pictured?: Omit<AskedRun, "lab"> | undefined;
  /** Whether closing the answer brings back the run that it has set aside. */
  readonly resumes?: boolean | undefined;
}

/** A simulation that the reader controls. */
export interface PaneRun {
  /** The Unix time at which it began, in milliseconds. */
  readonly id: number;
  readonly target: LabTarget;
  /** The id of the proposal with which it opens. */
  readonly proposal?: string | undefined;
  /** Whether it opens with the challenge to cause the failure that `target` ends in. */
  readonly isChallenge?: boolean | undefined;
  /** Its latest state, which supersedes `target`. */
  readonly saved?: SavedLab | undefined;
  /** The `activityOf` the first state that it saved. */
  readonly firstActivity?: string | undefined;
  /** The simulation's title, once it has loaded. */
  readonly title?: string | undefined;
  /** The passage that was being read when it began. */
  readonly from?: PanePassage | undefined;
}

/** A run stays, whatever the reader scrolls to, until they close it, ask for another picture, part or section. */
export interface PaneState {
  /** Without one, the pane shows the text's picture. */
  readonly run?: PaneRun | undefined;
  /** A run that was closed, or displaced by another. It is kept so that it can be resumed. */
  readonly closed?: PaneRun | undefined;
  /** Whether the run hides the text. */
  readonly isWide?: boolean;
  /** Whether the sheet of a narrow window is lowered, to leave the room to the text. */
  readonly isLowered?: true | undefined;
}

/** How the reader asked for a run, which decides whether it continues the one that they have. */
type RunRequest =
  /** By a link, by a press on a picture, or from the list of their runs. */
  | "opened"
  /** By “Take the controls”. */
  | "taken"
  /** By the simulation's entry. */
  | "entered"
  /** By the simulation's name alone. */
  | "named";

export type PaneEvent =
  | { readonly kind: RunRequest | "restored"; readonly run: PaneRun }
  | { readonly kind: "closed" | "resumed" }
  /** The reader has gone to a part or a section that has its own picture. */
  | { readonly kind: "setAside" }
  | { readonly kind: "sheetMoved"; readonly isLowered: boolean }
  /** Back has returned to a place at which the pane had these runs. */
  | ({ readonly kind: "returned" } & Pick<PaneState, "run" | "closed">)
  | { readonly kind: "resized"; readonly isWide: boolean }
  | { readonly kind: "played"; readonly id: number; readonly change: Pick<PaneRun, "saved" | "title"> };

export const countMoves = (run: Pick<LabTarget, "turn"> | undefined): number => run?.turn?.moves.length ?? 0;

/** Identifies the lesson, goal, scenario or chart that a run is in, whatever moves have been made there. */
const activityOf = ({ scenario, turn, isInventing = false }: SavedLab): string =>
  JSON.stringify([scenario, turn?.challenge, isInventing]);

/** Whether a run began at `target`, and the reader has not left that for another act, goal or run since. */
export const isRunOf = ({ target: start, saved, firstActivity }: PaneRun, target: LabTarget): boolean =>
  deepEqual({ ...start, casts: undefined }, { ...target, casts: undefined }) &&
  (saved === undefined || activityOf(saved) === firstActivity);

/** Whether `run` began at the picture that `taken` continues. Without moves, the moment must match too. */
function beganAtSamePicture(run: PaneRun, taken: PaneRun): boolean {
  const setupOf = ({ lab, scenario, off, parameters }: LabTarget) => [lab, scenario, off, parameters];
  if (run.from?.id !== taken.from?.id) return false;
  // The reader may have left the picture for the lesson or a goal.
  if (run.saved && run.target.turn && run.saved.turn?.from !== run.target.turn.from) return false;
  return countMoves(run.saved) > 0
    ? deepEqual(setupOf(run.target), setupOf(taken.target))
    : !taken.isChallenge && deepEqual(run.target, taken.target);
}

function continues(request: RunRequest, latest: PaneRun, asked: PaneRun): boolean {
  switch (request) {
    case "opened":
      return latest.id === asked.id;
    case "taken":
      return beganAtSamePicture(latest, asked);
    case "entered":
      return isRunOf(latest, asked.target);
    case "named":
      return latest.target.lab === asked.target.lab;
  }
}

/** Whether the reader has made a move in a run, or has left its first screen. */
const isPlayed = ({ saved, firstActivity }: PaneRun): boolean =>
  saved !== undefined && (countMoves(saved) > 0 || activityOf(saved) !== firstActivity);

/** Chooses the one run to keep: the first, unless only a later one has been played. */
function runToKeep(...candidates: readonly (PaneRun | undefined)[]): PaneRun | undefined {
  const runs = candidates.filter((each) => each !== undefined);
  return runs.find(isPlayed) ?? runs[0];
}

function withRunShown(state: PaneState, request: RunRequest, asked: PaneRun): PaneState {
  const runs = [state.run, state.closed];
  const run = runs.find((each) => each && continues(request, each, asked)) ?? asked;
  if (run === state.run) return state;
  return { run, closed: runToKeep(...runs.filter((each) => each !== run)), isWide: state.isWide ?? false };
}

function withChange(run: PaneRun, change: Pick<PaneRun, "saved" | "title">): PaneRun {
  // A run that came with a saved state may have left its first screen already.
  const firstActivity = run.saved ? run.firstActivity : change.saved && activityOf(change.saved);
  return { ...run, ...change, firstActivity };
}

export function update(state: PaneState, event: PaneEvent): PaneState {
  const next = updateRuns(state, event);
  const isLowered = leavesLowered(state, event) || undefined;
  return next.isLowered === isLowered ? next : { ...next, isLowered };
}

/** Whatever the reader asks to see in the pane raises its sheet. */
function leavesLowered({ isLowered }: PaneState, event: PaneEvent): boolean {
  if (event.kind === "sheetMoved") return event.isLowered;
  return isLowered === true && ["restored", "returned", "setAside", "resized", "played"].includes(event.kind);
}

function updateRuns(state: PaneState, event: PaneEvent): PaneState {
  const { run, closed, isWide = false } = state;
  switch (event.kind) {
    case "opened":
    case "taken":
    case "entered":
    case "named":
      return withRunShown(state, event.kind, event.run);
    case "restored": {
      if (run) return state;
      const isUpToDate = closed?.id === event.run.id && (closed.saved?.keptAt ?? 0) >= (event.run.saved?.keptAt ?? 0);
      return { run: isUpToDate ? closed : event.run, isWide };
    }
    case "closed":
      return run ? { closed: runToKeep(run, closed) } : state;
    case "setAside":
      return run ? { closed: run } : state;
    case "sheetMoved":
      return state;
    case "resumed":
      return closed ? withRunShown(state, "opened", closed) : state;
    case "returned": {
      if (event.run) return withRunShown(state, "opened", event.run);
      const earlier = [run, closed].find((each) => each && each.id === event.closed?.id) ?? event.closed;
      return { closed: runToKeep(earlier, run, closed) };
    }
    case "resized":
      return !run || isWide === event.isWide ? state : { ...state, isWide: event.isWide };
    case "played":
      if (run?.id === event.id) return { ...state, run: withChange(run, event.change) };
      // A run saves itself once more as it leaves the screen.
      return closed?.id === event.id ? { ...state, closed: withChange(closed, event.change) } : state;
  }
}

// The state of the pane beside a session's text, and its transitions.
import type { JSX } from "preact";
import { deepEqual } from "#simulator/kernel/canonical";
import type { Note } from "#programs/wire/note";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import type { AskedRun } from "../player/asked-run";
import type { RulesInPlay } from "../player/rules-in-play";
import type { Handover } from "../stage/handover";
import type { PanePassage, PaneRun } from "./pane-run";

export type { PanePassage, PaneRun };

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
  /** The reader's run that the answer has displaced, and that closing the answer brings back. */
  readonly resumes?: PaneRun | undefined;
}

/** The text's picture is derived from the reading position, so it needs no state here. */
type Backdrop = { readonly kind: "picture" } | { readonly kind: "answer"; readonly question: PaneQuestion };

/** A run stays, whatever the reader scrolls to, until they close it or ask for another picture, part or section. */
export type PaneContent =
  | Backdrop
  | { readonly kind: "run"; readonly run: PaneRun; readonly isWide: boolean; readonly covers: Backdrop };

/** What the text, its picture and the player report to each other while they are on screen. */
export interface PaneReports {
  /** The passage that is being read. Undefined if the text has nothing for the pane. */
  readonly passage?: PanePassage | undefined;
  /** The run that the text's picture offers to the reader. */
  readonly handover?: Handover | undefined;
  /** The box in which the reader asks about the paper on screen. */
  readonly box?: JSX.Element | undefined;
  /** The place for the run's card, in the unfolded entry at which the run began. */
  readonly column?: HTMLElement | undefined;
  /** The protocol that the reader is running. `switchRule` returns false if it has no such rule. */
  readonly protocol?: { readonly rules: RulesInPlay; readonly switchRule: (id: string) => boolean } | undefined;
}

export interface PaneState extends PaneReports {
  readonly content: PaneContent;
  /** A run that was closed, or displaced by another. It is kept so that it can be resumed. */
  readonly closed?: PaneRun | undefined;
  /** Whether the sheet of a narrow window is lowered, to leave the room to the text. */
  readonly isLowered?: boolean;
  /** The reader's latest request, unless the focus must not follow it into or out of a run. */
  readonly focusRequest?: PaneRequest | undefined;
}

/** The run on screen and the closed one. */
export type PaneRuns = Pick<PaneState, "closed"> & { readonly run?: PaneRun | undefined };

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

/** The reader asks to see something. This also raises the sheet, and moves the focus. */
export type PaneRequest =
  | { readonly kind: RunRequest; readonly run: PaneRun }
  | { readonly kind: "asked"; readonly question: PaneQuestion }
  /** “Close” shows what the run has covered. */
  | { readonly kind: "closed" }
  /** Shows a run again: by default, the closed one. */
  | { readonly kind: "resumed"; readonly run?: PaneRun }
  /** The reader wants the text's picture, in place of both their run and their answer. */
  | { readonly kind: "cleared" };

export type PaneEvent =
  | PaneRequest
  | { readonly kind: "restored"; readonly run: PaneRun }
  /** The reader has gone to a part or a section that has its own picture. */
  | { readonly kind: "setAside" }
  | { readonly kind: "answerDismissed" | "focusLeft" }
  | { readonly kind: "sheetMoved"; readonly isLowered: boolean }
  /** Back has returned to a place at which the pane had these runs. */
  | ({ readonly kind: "returned" } & PaneRuns)
  | { readonly kind: "resized"; readonly isWide: boolean }
  | { readonly kind: "played"; readonly id: number; readonly change: Pick<PaneRun, "saved" | "title"> }
  | { readonly kind: "reported"; readonly reports: PaneReports };

export const picture: Backdrop = { kind: "picture" };

const backdropOf = (content: PaneContent): Backdrop => (content.kind === "run" ? content.covers : content);

export const shownRun = ({ content }: PaneState): PaneRun | undefined =>
  content.kind === "run" ? content.run : undefined;

export const isWide = ({ content }: PaneState): boolean => content.kind === "run" && content.isWide;

/** Returns the open question, even while a run covers its answer. */
export function openQuestionOf({ content }: PaneState): PaneQuestion | undefined {
  const backdrop = backdropOf(content);
  return backdrop.kind === "answer" ? backdrop.question : undefined;
}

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
  const runs = [shownRun(state), state.closed];
  const run = runs.find((each) => each && continues(request, each, asked)) ?? asked;
  if (run === runs[0]) return state;
  const content: PaneContent = { kind: "run", run, isWide: isWide(state), covers: backdropOf(state.content) };
  return { ...state, content, closed: runToKeep(...runs.filter((each) => each !== run)) };
}

const withRunClosed = (state: PaneState, content: Backdrop): PaneState => ({
  ...state,
  content,
  closed: runToKeep(shownRun(state), state.closed),
});

function withChange(run: PaneRun, change: Pick<PaneRun, "saved" | "title">): PaneRun {
  // A run that came with a saved state may have left its first screen already.
  const firstActivity = run.saved ? run.firstActivity : change.saved && activityOf(change.saved);
  return { ...run, ...change, firstActivity };
}

export function update(state: PaneState, event: PaneEvent): PaneState {
  const { content, closed } = state;
  const run = shownRun(state);
  const backdrop = backdropOf(content);
  const granted = (next: PaneState, focusRequest: PaneRequest): PaneState => ({
    ...next,
    isLowered: false,
    focusRequest,
  });
  switch (event.kind) {
    case "opened":
    case "taken":
    case "entered":
    case "named":
      return granted(withRunShown(state, event.kind, event.run), event);
    case "resumed": {
      const resumed = event.run ?? closed;
      return granted(resumed ? withRunShown(state, "opened", resumed) : state, event);
    }
    case "asked":
      return granted(withRunClosed(state, { kind: "answer", question: event.question }), event);
    case "closed":
      return granted(withRunClosed(state, backdrop), event);
    case "cleared":
      return granted(withRunClosed(state, picture), event);
    case "setAside":
      return run ? { ...withRunClosed(state, backdrop), focusRequest: undefined } : state;
    case "answerDismissed":
      return { ...state, content: content.kind === "run" ? { ...content, covers: picture } : picture };
    case "restored": {
      if (run) return state;
      const isUpToDate = closed?.id === event.run.id && (closed.saved?.keptAt ?? 0) >= (event.run.saved?.keptAt ?? 0);
      return withRunShown({ ...state, closed: isUpToDate ? closed : undefined }, "opened", event.run);
    }
    case "returned": {
      if (event.run) return withRunShown(state, "opened", event.run);
      const earlier = [run, closed].find((each) => each && each.id === event.closed?.id) ?? event.closed;
      return { ...state, content: backdrop, closed: runToKeep(earlier, run, closed), focusRequest: undefined };
    }
    case "resized":
      if (content.kind !== "run" || content.isWide === event.isWide) return state;
      return { ...state, content: { ...content, isWide: event.isWide } };
    case "played":
      if (content.kind === "run" && content.run.id === event.id)
        return { ...state, content: { ...content, run: withChange(content.run, event.change) } };
      // A run saves itself once more as it leaves the screen.
      return closed?.id === event.id ? { ...state, closed: withChange(closed, event.change) } : state;
    case "sheetMoved":
      return { ...state, isLowered: event.isLowered };
    case "focusLeft":
      return { ...state, focusRequest: undefined };
    case "reported":
      return { ...state, ...event.reports };
  }
}

// The player's immutable state. Recordings are append-only, so an older state, which stores its length, stays valid.
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import type { SavedGame } from "#simulator/lab-kit/invent/game";
import type { Lab, LabProposal, Scenario } from "#simulator/lab-kit/lab";
import type { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import type { UnknownFields } from "#simulator/lab-kit/runs/run";
import type { AxisId } from "#simulator/views/space-time/time-axis.tsx";
import type { Beat } from "#simulator/views/diagram/beats";
import type { SelectionTarget } from "#simulator/views/selection";
import type { Turn } from "#simulator/lab-kit/play/turn";
import { pause, type Playback } from "./playback";

/** Maps a prediction's id to the index of the chosen answer, or to undefined if the user asked to be shown. */
type Answers = ReadonlyMap<string, number | undefined>;

/** The preparation of a long scenario, which takes more than a frame. */
interface BackgroundWork {
  readonly runner: ScriptRunner;
  readonly to: number;
  /**
   * A requested key step that has not been computed yet. The player seeks to it once it is, unless the cursor has
   * moved away from `from`.
   */
  readonly awaited?: { readonly moment: string; readonly from: number } | undefined;
}

/** A message about the run as a whole, with its actions. Cleared when the cursor moves. */
export interface Notice {
  readonly text: string;
  /** The saved steps that could not be replayed. */
  readonly unplayed?: readonly string[] | undefined;
  /** The step that the message refers to. */
  readonly step?: number | undefined;
  /** The previous state; undefined if nothing was replaced. */
  readonly undo?: PlayerState | undefined;
}

/**
 * The selected item. If a key step, an answer or a search selected it automatically, its causal relations are not
 * shown.
 */
type Selection = SelectionTarget & { readonly isAutomatic?: true };

/** The beat (the steps under one caption) that is being animated. The cursor is already at its end. */
interface PlayedBeat extends Beat {
  /** Whether playback started the beat. If so, it lasts long enough to read its caption, even with reduced motion. */
  readonly isPaced?: boolean;
}

/** The description of a run found by the checker, shown during and after its playback. */
export interface FoundRun extends Pick<Notice, "text" | "undo"> {
  /** A note on how the run's nodes differ from those of the run that it replaced. */
  readonly aside?: string | undefined;
  /** The run ends without a violation, but will never reach a goal. */
  readonly isDeadEnd: boolean;
}

/** The scenario narrates its run, and the user can go anywhere in it. */
interface StoryMode {
  readonly kind: "story";
  /** Whether the scenario has not been started yet, so that its title screen is shown instead of its first state. */
  readonly poster: boolean;
  /** Whether the scenario's questions are enabled. */
  readonly asking: boolean;
  readonly answers: Answers;
  readonly found?: FoundRun | undefined;
}

/** “Your turn”: the system runs by itself and responds to the user. */
interface TurnMode {
  readonly kind: "turn";
  /** Change it through `withTurn`, which shows its run and cursor in the player. */
  readonly turn: Turn;
  /** The story's conclusion, which stays on screen until something happens. */
  readonly conclusion?: string | undefined;
  /** Identifies the hint that the user has asked for (see `hintKeyOf`). */
  readonly hint?: string | undefined;
}

/** What the panel beside or under the picture can show. */
export type Side = "rules" | "journal";

type Mode = StoryMode | TurnMode;

/** What the player shows. A tool replaces the run's picture, and the run waits behind the last two. */
type View =
  | { readonly kind: "run" }
  | { readonly kind: "tool"; readonly id: string }
  | { readonly kind: "proposal"; readonly proposal: LabProposal }
  | { readonly kind: "invention" };

export interface PlayerState {
  readonly lab: Lab;
  readonly scenario: Scenario;
  readonly setup: RunSetup;
  readonly recording: Recording;
  /** The scenario's title, or that of a run found by the checker. */
  readonly title: string;
  /** The first and last state of a cycle that the run can repeat for ever. */
  readonly repeats: { readonly from: number; readonly to: number } | undefined;
  /** A rule whose failure a link has asked for, until the search for it starts. */
  readonly ruleToBreak?: string | undefined;
  /** The length of the recording. */
  readonly length: number;
  /** The index of the state shown: 0 is the initial state, and `i` is the state after step `i`. */
  readonly cursor: number;
  /** The animation towards the cursor, while it lasts. */
  readonly animation?: PlayedBeat | undefined;
  /** The beat that was played last. Its caption stays until the cursor moves. */
  readonly told?: Beat | undefined;
  readonly mode: Mode;
  readonly selected: Selection | undefined;
  /** Change it through `withPlayback`. */
  readonly playback: Playback;
  readonly view: View;
  /** What the user has opened in the side panel. */
  readonly side?: Side | undefined;
  /** What a reload needs to resume “Invent it”. */
  readonly savedGame?: SavedGame | undefined;
  /** Set while the space-time diagram is shown. */
  readonly picture?: "history" | undefined;
  /** The chosen vocabulary; undefined for the paper's own. */
  readonly vocabulary: string | undefined;
  /** The ids of the layers shown on the space-time diagram. */
  readonly layers: readonly string[];
  /** The clock used for the diagram's time axis. */
  readonly axis: AxisId;
  readonly notice: Notice | undefined;
  /** The previous run, for comparison, such as the one from before a change of settings. */
  readonly replaced: PlayerState | undefined;
  /** The other run of the comparison that is on screen. */
  readonly compared?: PlayerState | undefined;
  /** Unknown fields from the run's file, preserved for saving. */
  readonly unknownFields?: UnknownFields | undefined;
  readonly work?: BackgroundWork | undefined;
}

export const runView: View = { kind: "run" };

export const toolIn = ({ view }: PlayerState): string | undefined => (view.kind === "tool" ? view.id : undefined);
export const proposalIn = ({ view }: PlayerState): LabProposal | undefined =>
  view.kind === "proposal" ? view.proposal : undefined;
export const isInventing = ({ view }: PlayerState): boolean => view.kind === "invention";

/** Leaves a proposal or “Invent it”. A tool stays open, because it works on the run. */
export const backAtRun = (state: PlayerState): PlayerState =>
  proposalIn(state) || isInventing(state) ? { ...state, view: runView } : state;

/** Returns a snapshot for undo: paused, and without an undo history of its own. */
export const undoSnapshot = (state: PlayerState): PlayerState => ({
  ...pause(backAtRun(state)),
  animation: undefined,
  notice: undefined,
  replaced: undefined,
});

const waitingBehind = (state: PlayerState, view: View): PlayerState => ({
  ...pause(state),
  view,
  animation: undefined,
  side: undefined,
});

export const beginInventing = (state: PlayerState): PlayerState => waitingBehind(state, { kind: "invention" });

export const withProposal = (state: PlayerState, proposal: LabProposal): PlayerState =>
  waitingBehind(state, { kind: "proposal", proposal });

type ViewSettings = Pick<PlayerState, "view" | "side" | "picture" | "vocabulary" | "layers" | "axis" | "savedGame">;

/** Returns the view settings, which carry over from one run to the next. */
export const viewSettingsOf = ({
  view,
  side,
  picture,
  vocabulary,
  layers,
  axis,
  savedGame,
}: PlayerState): ViewSettings => ({
  view,
  side,
  picture,
  vocabulary,
  layers,
  axis,
  savedGame,
});

export const showsDiagram = ({ picture, lab }: PlayerState): boolean => picture === "history" && !lab.presenter.alone;

/** Returns whether a tool or a comparison has taken the picture's place. */
export const hidesPicture = ({ view, compared }: PlayerState): boolean =>
  view.kind === "tool" || compared !== undefined;

/** Returns whether a view of single steps is open, so that a story must neither group nor skip any. */
export const isInspecting = (state: PlayerState): boolean => hidesPicture(state) || showsDiagram(state);

/** A story without a title screen or questions. */
export const plainStory: StoryMode = { kind: "story", poster: false, asking: false, answers: new Map() };

export const storyIn = ({ mode }: PlayerState): StoryMode | undefined => (mode.kind === "story" ? mode : undefined);
export const turnIn = ({ mode }: PlayerState): Turn | undefined => (mode.kind === "turn" ? mode.turn : undefined);

/** Changes a story. Leaves a turn as it is. */
export const withStory = (state: PlayerState, changes: Partial<Omit<StoryMode, "kind">>): PlayerState =>
  state.mode.kind === "story" ? { ...state, mode: { ...state.mode, ...changes } } : state;

export const pastPoster = (state: PlayerState): PlayerState =>
  storyIn(state)?.poster ? withStory(state, { poster: false }) : state;

export type TurnState = PlayerState & { readonly mode: TurnMode };

export const isTurn = (state: PlayerState): state is TurnState => state.mode.kind === "turn";

/** Shows a turn's run and cursor. */
export function withTurn(
  state: PlayerState,
  turn: Turn,
  changes?: Partial<Omit<TurnMode, "kind" | "turn">>,
): TurnState {
  const { scenario, setup, run, length, cursor } = turn;
  const before = isTurn(state) ? state.mode : undefined;
  const mode: TurnMode = { ...before, ...changes, kind: "turn", turn };
  const next = { ...state, mode, scenario, setup, length, cursor, told: undefined };
  return turnIn(state)?.run === run ? next : { ...next, recording: run, title: scenario.title, repeats: undefined };
}

export type SetState = (change: (prev: PlayerState) => PlayerState) => void;

export interface StateProps {
  readonly state: PlayerState;
  readonly setState: SetState;
}

export const STEPS_MAX = 100_000;
/** The number of steps prepared synchronously when a scenario opens. The rest are prepared in the background. */
export const INITIAL_STEPS = 2_000;

export const recordingOf = ({ recording }: PlayerState): Recording => recording;

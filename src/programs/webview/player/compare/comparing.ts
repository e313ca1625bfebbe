// Compares the current run with the one that it replaced, such as the run before a change of settings.
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import { replaySteps } from "#simulator/lab-kit/story/replay-steps";
import { ruleName } from "#simulator/views/presenter";
import { seek } from "../state/moves";
import { comparisonOf } from "../state/selectors";
import { pause } from "../state/playback";
import { undoSnapshot, type PlayerState, recordingOf, viewSettingsOf, isTurn, plainStory } from "../state/player-state";

export interface ComparedRun {
  readonly recording: Recording;
  readonly title: string;
}

/** Returns the other run of the comparison, or undefined if there is no comparison. */
export function comparedRunOf(state: PlayerState): ComparedRun | undefined {
  const { compared } = state;
  return compared && { recording: compared.recording, title: titleByDifference(compared, state) };
}

/** Starts a comparison with the run that this one replaced. */
export const compareWithReplacedRun = (state: PlayerState): PlayerState =>
  state.replaced
    ? { ...state, compared: { ...state.replaced, compared: undefined } }
    : { ...state, notice: { text: "No other run to compare with. Act or change a setting first." } };

/** Returns a state that replays the steps of `run` with every rule on, as far as they are possible. */
export function replayWithRulesOn(state: PlayerState, setup: RunSetup, run: Recording): PlayerState {
  const same = replaySteps({ lab: state.lab, scenario: state.scenario, setup, run }, [], { additions: "at once" }).run;
  return {
    ...undoSnapshot(state),
    setup: { ...setup, off: [] },
    recording: same,
    length: same.length,
    title: "The same steps with every rule on",
    repeats: undefined,
    cursor: 0,
    mode: plainStory,
    compared: undefined,
  };
}

export const compareWithRulesOn = (state: PlayerState): PlayerState => ({
  ...state,
  notice: undefined,
  compared: replayWithRulesOn(state, state.setup, recordingOf(state)),
});

export const endComparison = (state: PlayerState): PlayerState => ({ ...state, compared: undefined });

export const toggleComparison = (state: PlayerState): PlayerState =>
  state.compared ? endComparison(state) : compareWithReplacedRun(state);

/** Swaps the two runs of the comparison, staying at the same simulated time. */
export function swapComparedRuns(state: PlayerState): PlayerState {
  const { compared } = state;
  const other = comparedRunOf(state);
  if (!compared || !other) return state;
  const cursor = comparisonOf(recordingOf(state), other.recording, state.lab.presenter).correspondingState(
    "here",
    state.cursor,
  );
  const before: PlayerState = { ...undoSnapshot(state), compared: undefined };
  return {
    ...seek(
      {
        ...pause(compared),
        ...viewSettingsOf(state),
        selected: undefined,
        replaced: before,
        compared: before,
      },
      cursor,
    ),
    notice: { text: `Now showing the run ${titleByDifference(compared, state)}.` },
  };
}

/** Returns whether an unanswered question is about the shared prefix or the step at which the runs diverge. */
export function isQuestionInSharedPrefix(state: PlayerState, { recording }: ComparedRun): boolean {
  const fullRecording = recordingOf(state);
  return (
    state.length < fullRecording.length &&
    state.length <= comparisonOf(fullRecording, recording, state.lab.presenter).shared
  );
}

/** Returns a state for rendering the other run, which is also truncated at a question about the shared prefix. */
export function comparedRunState(state: PlayerState, other: ComparedRun): PlayerState {
  const { recording } = other;
  const length = isQuestionInSharedPrefix(state, other) ? Math.min(state.length, recording.length) : recording.length;
  return { ...state, recording, length };
}

/** Names `run` by how it differs from `shown`, e.g. "with B3, with seed 4". */
export function titleByDifference(run: PlayerState, shown: PlayerState): string {
  const runSetup = run.setup;
  const shownSetup = shown.setup;
  // The bounds that free play lifts are no choice of the user's.
  const lifted = isTurn(run) === isTurn(shown) ? {} : shown.lab.play.values(shownSetup);
  const differences = [
    ...(run.scenario.id === shown.scenario.id ? [] : [`“${run.scenario.title}”`]),
    ...shownSetup.off
      .filter((id) => !runSetup.off.includes(id))
      .map((id) => `with ${ruleName(id, shown.lab.presenter)}`),
    ...runSetup.off
      .filter((id) => !shownSetup.off.includes(id))
      .map((id) => `without ${ruleName(id, shown.lab.presenter)}`),
    ...(runSetup.seed === shownSetup.seed ? [] : [`with seed ${runSetup.seed}`]),
    ...shown.lab.parameters
      .filter(({ id }) => runSetup.parameters[id] !== shownSetup.parameters[id] && !(id in lifted))
      .map(({ id, title }) => `with ${title.toLowerCase()}: ${String(runSetup.parameters[id])}`),
  ];
  return differences.length === 0 ? "before" : differences.join(", ");
}

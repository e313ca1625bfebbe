// Connects the player in the pane to its session: the text's switches act on it, and the rules it breaks are recorded.
import { deepEqual } from "#simulator/kernel/canonical";
import type { PathProgress } from "#reading/path/progress";
import { formatPhrase } from "#simulator/views/presenter";
import type { PaneRun } from "../../pane/state";
import { withBrokenRule } from "../../session/notes/broken-rules";
import { rulesInPlay } from "../../player/rules-in-play";
import { runForLink } from "../../player/share/share";
import { withRuleSwitched } from "../../player/side/rule-status";
import { pause } from "../../player/state/playback";
import {
  isTurn,
  plainStory,
  type PlayerState,
  recordingOf,
  type StateProps,
  withProposal,
} from "../../player/state/player-state";
import { presenterWithVocabulary } from "../../player/state/selectors";
import { headlineOf } from "../../player/story/headline";
import { isCounterexample, isOwnTurn, yourTurn } from "../../player/turn/entering";
import { hasMadeItFail } from "../../player/turn/outcome";
import type { SeenFailure } from "../../stage/showing";
import type { Actions } from "./actions";
import { violationsUpTo } from "#simulator/lab-kit/story/violations";

/** Returns the function to call with each state of the run. */
export function observeRun(
  run: PaneRun,
  { pane, updateProgress }: Pick<Actions, "pane" | "updateProgress">,
): (player: StateProps) => void {
  let isNew = run.saved === undefined;
  let recorded: string | undefined;
  let connected: StateProps["setState"] | undefined;
  return ({ state, setState }) => {
    if (isNew) setState((prev) => asRequested(prev, run));
    isNew = false;
    const rules = rulesInPlay(state);
    const switchRule = (id: string): boolean => {
      const hasRule = state.lab.rules.some((rule) => rule.id === id);
      if (hasRule) setState((prev) => withRuleSwitched(prev, id));
      return hasRule;
    };
    if (connected !== setState || !deepEqual(rules, pane.state.protocol?.rules))
      pane.report({ protocol: { rules, switchRule } });
    connected = setState;
    const rule = brokenRuleOf(state);
    if (rule !== undefined && rule !== recorded) updateProgress((before) => withFailure(before, state, rule));
    recorded = rule;
  };
}

function asRequested(state: PlayerState, run: PaneRun): PlayerState {
  const proposal = state.lab.proposals.find(({ id }) => id === run.proposal);
  const worded = { ...state, vocabulary: run.from?.vocabulary ?? state.vocabulary };
  if (!run.isChallenge) return proposal ? withProposal(worded, proposal) : worded;
  // A pair plays on until somebody is harmed, but the first violation is enough to ask for.
  const violations = violationsUpTo({ ...state, run: recordingOf(state) });
  const end = Math.min(state.cursor, ...violations.map(({ at }) => at));
  // Under a title of its own, the run counts as a counterexample.
  return yourTurn({ ...worded, title: "Without the rule", cursor: end, length: end });
}

/** Returns the id of the rule without which the run has failed. The moves that “Show me” makes are not the reader's. */
function brokenRuleOf(state: PlayerState): string | undefined {
  const rule = state.lab.rules.find(({ id }) => state.setup.off.includes(id));
  if (!rule) return undefined;
  const isSeen = !isTurn(state) && isCounterexample(state);
  const isByHand = isOwnTurn(state) && !state.mode.turn.wasShown && hasMadeItFail(state.mode.turn);
  return isSeen || isByHand ? rule.id : undefined;
}

/** The notes describe the rule in the terms in which it was seen to fail. */
function withFailure(progress: PathProgress, state: PlayerState, id: string): PathProgress {
  const { lab, vocabulary = progress.vocabulary } = state;
  const failure = isTurn(state) ? { run: runForLink(state) } : { seen: failureOf(state) };
  return withBrokenRule({ ...progress, vocabulary }, { lab: lab.id, id, ...failure });
}

function failureOf(found: PlayerState): SeenFailure {
  const end = { ...pause(found), mode: plainStory, cursor: found.length, animation: undefined };
  const presenter = presenterWithVocabulary(end.lab, end.vocabulary);
  return { harm: formatPhrase(headlineOf(end, presenter).phrase, presenter), run: runForLink(end) };
}

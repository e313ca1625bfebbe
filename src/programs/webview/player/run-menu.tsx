// Names the run on screen, and lists a protocol's other runs and the tools that examine them.
import type { JSX } from "preact";
import { removedRules } from "#simulator/lab-kit/play/blocking-rule";
import { challengeOf } from "#simulator/lab-kit/play/turn";
import { listedRuns, runGroupTitles } from "#simulator/lab-kit/story/run-groups";
import { applyVocabulary, type Presenter, ruleName } from "#simulator/views/presenter";
import type { MenuItem } from "../ui/menu";
import { RunsMenu } from "./frame/runs-menu";
import { proposalTitle } from "./proposals/guesses";
import { sideTitles } from "./side/side-panel";
import { openTab, switchScenario } from "./state/opening";
import { type PlayerState, type SetState, turnIn, proposalIn, isInventing } from "./state/player-state";
import { asLabel, modifiedRunTitle } from "./story/story";
import { toolsOf } from "./tools/tools";

function titleOf(state: PlayerState, presenter: Presenter): string {
  if (proposalIn(state)) return proposalTitle;
  const turn = turnIn(state);
  const challenge = turn && challengeOf(turn);
  const rulesOff = state.setup.off.map((id) => ruleName(id, presenter)).join(", ");
  const run = modifiedRunTitle(state, presenter) ?? state.scenario.title;
  if (challenge?.route || (challenge?.guards && turn && removedRules(turn).length > 0))
    return `Your turn, without ${rulesOff}`;
  return turn ? `Your turn: ${challenge?.title ?? run}` : run;
}

export const runTitle = (state: PlayerState, presenter: Presenter): string =>
  applyVocabulary(asLabel(titleOf(state, presenter)), presenter);

interface RunMenuProps {
  readonly state: PlayerState;
  /** Closes an open proposal before it makes a change. */
  readonly setState: SetState;
  readonly presenter: Presenter;
  readonly offersTools: boolean;
}

export function RunMenu(props: RunMenuProps): JSX.Element {
  const { state, setState, presenter, offersTools } = props;
  const { lab } = state;
  const turn = turnIn(state);
  const isWatching = !turn && !proposalIn(state) && !isInventing(state);
  const say = (text: string): string => applyVocabulary(asLabel(text), presenter);
  const runs = (): readonly MenuItem[] =>
    listedRuns(lab).map(({ scenario, group, title }) => ({
      title: say(title),
      group,
      isCurrent: isWatching && titleOf(state, presenter) === scenario.title,
      choose: () => setState((prev) => switchScenario(prev, scenario.id)),
    }));
  const tools: readonly MenuItem[] = [
    { title: sideTitles.journal, choose: () => setState((prev) => ({ ...prev, side: "journal" })) },
    ...toolsOf(lab).map(({ id, title }) => ({ title, choose: () => setState((prev) => openTab(prev, id)) })),
  ];
  return <RunsMenu runs={runs} groupTitles={runGroupTitles} tools={offersTools ? tools : []} isCurrent={isWatching} />;
}

// “Watch it fail”: finds and shows a run that fails without a rule.
import { useEffect } from "preact/hooks";
import { checkKindOf, planCheck } from "#simulator/lab-kit/checks/check-plan";
import type { ProtocolRule } from "#simulator/lab-kit/lab";
import type { StateProps } from "../state/player-state";
import { missedGoalButtons, livenessRequest, describeLivenessResult } from "./liveness";
import { breakRuleRequest, showRuleCounterexample } from "./searches";
import type { SearchController } from "./use-search";

export interface PlayerAccess extends StateProps {
  readonly search: SearchController;
}

export function searchForRuleViolation({ state, setState, search }: PlayerAccess, rule: ProtocolRule): void {
  const { lab } = state;
  if (checkKindOf(lab, rule) === "liveness") {
    const { setup } = planCheck(lab, "liveness", [rule.id]);
    search.start(rule.id, livenessRequest(setup), (progress, seconds) =>
      setState((prev) => {
        const [missed] = missedGoalButtons(prev, { setup, progress });
        return missed
          ? missed.show(prev)
          : { ...prev, notice: { text: describeLivenessResult(lab, { setup, progress, seconds }) } };
      }),
    );
    return;
  }
  const request = breakRuleRequest(lab, rule, state.setup);
  search.start(rule.id, request, (result, seconds) =>
    setState((prev) => showRuleCounterexample(prev, rule, request, result, seconds)),
  );
}

/** Starts the search that a link has asked for. */
export function useLinkedFailure(player: PlayerAccess): void {
  const { lab, ruleToBreak } = player.state;
  useEffect(() => {
    if (ruleToBreak === undefined) return;
    const rule = lab.rules.find(({ id }) => id === ruleToBreak);
    const text = rule
      ? `Looking for a run that fails without “${rule.title}”…`
      : `${lab.title} has no rule “${ruleToBreak}”.`;
    player.setState((prev) => ({ ...prev, ruleToBreak: undefined, notice: { text } }));
    if (rule) searchForRuleViolation(player, rule);
  }, [ruleToBreak]);
}

// What the list of rules says about the run on screen.
import { runToEnd } from "#base/generators";
import type { Parameter, ProtocolRule } from "#simulator/lab-kit/lab";
import { replayStepwise } from "#simulator/lab-kit/story/replay-steps";
import { challengeOf } from "#simulator/lab-kit/play/turn";
import { openingScenario, rulesInUse, unmetRules } from "#simulator/lab-kit/settings";
import { violationsUpTo } from "#simulator/lab-kit/story/violations";
import { backAtRun, type PlayerState, recordingOf, turnIn } from "../state/player-state";
import { yourTurn } from "../turn/entering";
import { update } from "../turn/state";

type Design = Pick<PlayerState, "lab" | "setup">;

/** An "unmet" rule is broken by the settings. The paper's own design does without an "unused" one. */
export function ruleStatus({ lab, setup }: Design, rule: ProtocolRule): "on" | "off" | "unmet" | "unused" {
  if (unmetRules(lab, setup).includes(rule)) return "unmet";
  if (!setup.off.includes(rule.id)) return "on";
  return openingScenario(lab)?.off.includes(rule.id) ? "unused" : "off";
}

/** Counts the departures from the paper's design, including an adopted proposal. */
export const countRulesOff = ({ lab, setup }: Design): number =>
  setup.off.filter((id) => !openingScenario(lab)?.off.includes(id)).length + unmetRules(lab, setup).length;

/** The rules that guard the current goal come first. */
export function listedRules(state: PlayerState): readonly ProtocolRule[] {
  const { lab, setup } = state;
  const turn = turnIn(state);
  const guards = (turn && challengeOf(turn)?.guards) ?? [];
  const listed = [...rulesInUse(lab, setup), ...unmetRules(lab, setup)];
  return lab.rules
    .filter((rule) => listed.includes(rule))
    .toSorted((a, b) => Number(guards.includes(b.id)) - Number(guards.includes(a.id)));
}

/** Switches a rule off or on, and replays the user's moves. */
export function withRuleSwitched(state: PlayerState, id: string): PlayerState {
  const { off } = state.setup;
  const turn = yourTurn(backAtRun(state));
  return update(turn, { kind: "replay", off: off.includes(id) ? off.filter((each) => each !== id) : [...off, id] });
}

/** Returns whether the rule's invariant has been violated, and would have held with the rule on. It replays the run. */
export function isToBlame(state: PlayerState, { id, protects }: ProtocolRule): boolean {
  const violationIn = (position: Parameters<typeof violationsUpTo>[0]) =>
    violationsUpTo(position).find(({ property }) => property.id === protects);
  const position = { ...state, run: recordingOf(state) };
  const violation = violationIn(position);
  if (!violation) return false;
  const off = state.setup.off.filter((each) => each !== id);
  const other = runToEnd(
    replayStepwise(position, off, { additions: "when due", length: state.cursor, awaitsReplies: true }),
  );
  return !violationIn({ ...other, cursor: other.run.length });
}

/** Omits the settings that are ignored because a rule is off, since their values would mislead. */
export const settingsInForce = ({ lab, setup }: Design, settings: readonly Parameter[]): readonly Parameter[] =>
  settings.filter(({ id }) => !lab.rules.some((rule) => setup.off.includes(rule.id) && rule.overrides?.includes(id)));

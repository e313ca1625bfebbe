// The small counts that a turn offers as steppers, such as the number of servers.
import type { RunSetup } from "../../kernel/model";
import type { Parameter } from "../lab";
import { clampParameters, setupFor } from "../settings";
import { playSettings } from "./offers";
import { challengeOf, type Turn } from "./turn";

export type Count = Parameter & { readonly kind: "integer" };

const STEPPERS_MAX = 3;
const RANGE_MAX = 15;

const isSmallCount = (one: Parameter): one is Count => one.kind === "integer" && one.max - one.min <= RANGE_MAX;

/** Returns the turn's steppers. A count that its challenge fixes has none, because the goal depends on that value. */
export function steppersOf(turn: Turn): readonly Count[] {
  const { lab, setup } = turn;
  const fixed = challengeOf(turn)?.parameters ?? {};
  return playSettings(lab)
    .filter(isSmallCount)
    .filter(({ id, applies }) => !lab.bounds?.includes(id) && applies?.(setup.parameters) !== false)
    .slice(0, STEPPERS_MAX)
    .filter(({ id }) => !(id in fixed));
}

/** Returns the counts that the user has changed. */
export function steppedValues(turn: Turn): RunSetup["parameters"] {
  const { lab, scenario, setup } = turn;
  const usual = clampParameters(lab.parameters, { ...setupFor(lab, scenario).parameters, ...lab.play.values(setup) });
  const ids = steppersOf(turn).map(({ id }) => id);
  return Object.fromEntries(
    Object.entries(setup.parameters).filter(([id, value]) => ids.includes(id) && value !== usual[id]),
  );
}

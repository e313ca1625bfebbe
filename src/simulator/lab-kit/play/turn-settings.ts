// The few settings that a turn offers with its rules, such as the number of servers.
import type { RunSetup } from "#simulator/kernel/model";
import type { Parameter } from "../lab";
import { clampParameters, setupFor } from "../settings";
import { playSettings } from "../moves/offers";
import { challengeOf, type Turn } from "./turn";

export type Count = Parameter & { readonly kind: "integer" };

const SETTINGS_MAX = 2;
/** A third count often completes a set, as W does after N and R. */
const COUNTS_MAX = 3;
const RANGE_MAX = 15;

export const isSmallCount = (one: Parameter): one is Count => one.kind === "integer" && one.max - one.min <= RANGE_MAX;

/** Returns the settings to offer. A count that the challenge fixes is left out, because the goal depends on it. */
export function settingsOnOffer(turn: Turn): readonly Parameter[] {
  const { lab, setup } = turn;
  const fixed = challengeOf(turn)?.parameters ?? {};
  const usable = playSettings(lab).filter(
    ({ id, applies }) => !lab.bounds?.includes(id) && applies?.(setup.parameters) !== false,
  );
  const counts: readonly Parameter[] = usable.filter(isSmallCount).slice(0, COUNTS_MAX);
  return usable.filter((one, at) => (counts.includes(one) ? !(one.id in fixed) : at < SETTINGS_MAX));
}

/** Returns the values that the user has given to any of `settings`. */
export function changedValues(turn: Turn, settings: readonly Parameter[]): RunSetup["parameters"] {
  const { lab, scenario, setup } = turn;
  const usual = clampParameters(lab.parameters, {
    ...setupFor(lab, scenario).parameters,
    ...lab.play.values(setup),
    ...challengeOf(turn)?.parameters,
  });
  const ids = settings.map(({ id }) => id);
  return Object.fromEntries(
    Object.entries(setup.parameters).filter(([id, value]) => ids.includes(id) && value !== usual[id]),
  );
}

/** Returns the counts that the user has changed. Unlike a choice of design, they carry over to the other goals. */
export const changedCounts = (turn: Turn): RunSetup["parameters"] =>
  changedValues(turn, settingsOnOffer(turn).filter(isSmallCount));

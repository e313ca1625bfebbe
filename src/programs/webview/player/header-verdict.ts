// Chooses the verdict that the header shows. Without one, the user may assume that every invariant holds.
import { getOrInsert } from "#base/maps";
import type { Scenario } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import type { Presenter } from "#simulator/views/presenter";
import type { PropertyReport } from "#simulator/views/property-reports";
import type { PlayerState } from "./state/player-state";
import { snapshotAtCursor } from "./state/selectors";

const unusedInvariants = new WeakMap<Scenario, readonly string[]>();

/** Returns the ids of the invariants that hold vacuously with the scenario's own settings. */
const unusedIn = ({ lab, scenario }: PlayerState): readonly string[] =>
  getOrInsert(unusedInvariants, scenario, () =>
    lab
      .build(setupFor(lab, scenario))
      .properties.flatMap(({ id, isExercised }) => (isExercised?.() === false ? [id] : [])),
  );

/**
 * Returns the first violated invariant or, failing that, one whose silence would mislead. An invariant about a feature
 * that the scenario leaves out, such as reads, misleads only if a rule that protects it is off, or no other invariant
 * is checked.
 */
export function headerVerdict(state: PlayerState, presenter: Presenter): PropertyReport | undefined {
  const { lab, setup } = state;
  const { reports } = snapshotAtCursor(state, presenter);
  const violated = reports.find(({ status }) => status === "violated");
  const unchecked = reports.filter(({ status }) => status === "unchecked");
  if (violated || unchecked.length === 0) return violated;
  const exposed = lab.rules.filter(({ id }) => setup.off.includes(id)).map(({ protects }) => protects);
  const isAlone = !reports.some(({ status }) => status === "holds");
  return unchecked.find(({ id }) => isAlone || exposed.includes(id) || !unusedIn(state).includes(id));
}

// A lemma is an invariant of the protocol's proof. A changed protocol may violate one and still be safe, so a check
// goes on to look for a failure that a user would see.
import { mapProgress } from "#base/generators";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import { adaptPath } from "#simulator/checker/random/shrink";
import type { SearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty, type SearchProgress } from "#simulator/checker/search/exploration";
import { explore } from "#simulator/checker/search/explore";
import type { RunSetup } from "#simulator/kernel/model";
import type { Lab } from "../lab";
import { runFromPath, withoutProperties } from "./ablation";
import { withBoundsRaised } from "./survey/configurations";
import type { SafetyFinding } from "./survey/findings";

export const isLemma = (lab: Lab, setup: RunSetup, property: string): boolean =>
  lab.build(setup).properties.some(({ id, isLemma: isOne }) => id === property && isOne);

export const withoutLemmas = (lab: Lab): Lab => withoutProperties(lab, (property) => property.isLemma === true);

const continuationStatesMax = 200_000;

/** Searches onwards from the state that violates a lemma, if necessary with each of the bounds one higher. */
export function* continueToFailure(
  lab: Lab,
  finding: SafetyFinding,
  { statesMax, bytesMax }: SearchBounds,
): Generator<SearchProgress, SafetyFinding | undefined, void> {
  if (!("path" in finding)) return undefined;
  const bounds = { statesMax: Math.min(statesMax, continuationStatesMax), bytesMax };
  for (const setup of [finding.setup, withBoundsRaised(lab, finding.setup, 1)]) {
    const prefix = adaptPath(lab.build(setup), finding.path, finding.property);
    const model = withoutLemmas(lab).build(setup);
    // A world does not record the time, so the search of a timed model cannot start from one.
    if (!prefix || model.times) continue;
    const init = runFromPath(lab, setup, prefix).last;
    const search = explore(packNetwork({ ...model, init }), { bounds, until: anyProperty });
    const [violation] = (yield* mapProgress(search, ({ states, depth }) => ({ states, depth: depth + prefix.length })))
      .violations;
    const path = violation && adaptPath(model, [...prefix, ...violation.path], violation.property);
    if (violation && path) return { kind: "continued", setup, property: violation.property, path };
  }
  return undefined;
}

// Tests whether a search of a user's simulation that found nothing has any meaning, before it is reported as a pass.
import { canonicalJson } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import type { Lab } from "../lab";
import { SourceError } from "../source-error";
import { diagramSourceOf } from "../story/diagram-of-run";
import { isUserLab, noErrorsPropertyId } from "../user-lab";
import type { SafetyResult } from "./ablation";
import { randomWalk } from "./random-walk";
import { assertCheckable } from "./user-code-findings";

/** Drawing ends after this many runs, or once this many states have been drawn. */
const walksMax = 60;
const drawnMax = 200;

/** Throws a `SourceError` if the search was vacuous, or if one of a sample of its states cannot be drawn. */
export function* confirmPass(lab: Lab, setup: RunSetup, result: SafetyResult): Generator<void, void, void> {
  if (!isUserLab(lab)) return;
  const model = lab.build(setup);
  if (!model.progress && model.properties.every(({ id }) => id === noErrorsPropertyId))
    throw new SourceError("The simulation has no invariant or goal, so there is nothing to check.");
  if (result.isInert)
    throw lab.errorIn(
      "requests",
      "No node's state changes in this search, so it proves nothing. Check that “requests” returns a list, and that each handler returns the new state.",
    );
  const drawn = new Set<string>();
  const initial = canonicalJson(model.init.nodes);
  let isEverQuiet = false;
  for (let seed = 1; seed <= walksMax && drawn.size < drawnMax; seed++) {
    const run = randomWalk(lab, setup, seed);
    for (const [cursor, { nodes, packets }] of run.worlds.entries()) {
      const key = canonicalJson(nodes);
      isEverQuiet ||= packets.length === 0 && key !== initial;
      if (drawn.has(key)) continue;
      drawn.add(key);
      diagramSourceOf({ lab, setup, run, cursor });
      for (const [node, { state }] of Object.entries(nodes)) lab.presenter.node(state, node);
      for (const { message } of run.events[cursor - 1]?.sent ?? []) lab.presenter.message(message);
    }
    assertCheckable(lab);
    yield;
  }
  // The sample represents only a small protocol.
  const waiting = model.properties.find(({ kind, nodeViews }) => kind === "always" && nodeViews?.whenQuiet);
  if (waiting && !isEverQuiet && drawn.size < drawnMax)
    throw lab.errorIn(
      `invariants.${waiting.id}.holds`,
      `“${waiting.title}” is evaluated only while no message is in flight, and the messages never stop.`,
    );
}

/** Throws a `SourceError` if an invariant that should apply to `setup` has had nothing to judge in any run so far. */
export function assertInvariantsJudged(lab: Lab, setup: RunSetup): void {
  if (!isUserLab(lab)) return;
  for (const { id, kind, title, checkHistory, isExercised } of lab.build(setup).properties) {
    if (kind !== "always" || id === noErrorsPropertyId || isExercised?.() === false) continue;
    if (checkHistory && !lab.hasResponded())
      throw lab.errorIn(
        `invariants.${id}.history`,
        `“${title}” has nothing to judge, because no operation ever completes. Call here.invoke and here.respond.`,
      );
    if (!checkHistory && !lab.hasEvaluated(id))
      throw lab.errorIn(`invariants.${id}.applies`, `“${title}” was never evaluated, because it applies to no state.`);
  }
}

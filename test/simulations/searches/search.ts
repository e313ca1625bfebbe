// Searches a protocol with every rule on. Each function returns a line for each violation, with what reproduces it.
import { errorMessage } from "#base/errors";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { deepEqual } from "#simulator/kernel/canonical";
import type { RunSetup } from "#simulator/kernel/model";
import { modelCheckingSetup, runFromPath } from "#simulator/lab-kit/checks/ablation";
import { type Claims, isExcused } from "#simulator/lab-kit/checks/survey/claims";
import { describeFinding } from "#simulator/lab-kit/checks/survey/describe";
import { HostileRun } from "#simulator/lab-kit/checks/survey/hostile-run";
import { playSeed } from "#simulator/lab-kit/checks/survey/survey";
import type { Lab } from "#simulator/lab-kit/lab";
import { searchAllStates } from "#test/support/searches";
import type { Values } from "./setups";

/** The bound of a control: the search of a counterexample's settings with its rule on. */
export const CONTROL_STATES = 1_000_000;
/** A state of these protocols costs about ten times as much as one of the others. */
export const DEAR = new Set(["f4", "fast-paxos", "pbft"]);
export const DEAR_STATES = 150_000;

export interface Subject {
  readonly lab: Lab;
  /** Settings that it does not cover select a weaker design, which may violate invariants but must not throw. */
  readonly claims: Claims;
}

/** Names the settings that differ from `smallest`. */
function describeSetup(lab: Lab, { parameters }: RunSetup): string {
  const smallest = modelCheckingSetup(lab).parameters;
  const changes = Object.entries(parameters).filter(([id, value]) => value !== smallest[id]);
  return `smallest ${JSON.stringify(Object.fromEntries(changes))}`;
}

/** Labels the problems that `find` returns, and the exception if it throws. */
function labelled(label: string, find: () => readonly string[]): readonly string[] {
  try {
    return find().map((problem) => `${label}: ${problem}`);
  } catch (error) {
    throw new Error(`${label}: ${errorMessage(error)}`, { cause: error });
  }
}

/**
 * Searches breadth first. If a rule has its counterexample under these settings, this is its control, so nothing
 * excuses a violation of the invariant that it protects.
 */
export function searchStates(
  { lab, claims }: Subject,
  setup: RunSetup,
  statesMax: number,
  bytesMax = defaultSearchBounds.bytesMax,
): readonly string[] {
  const controlled = lab.rules
    .filter(({ broken }) => deepEqual(modelCheckingSetup(lab, broken), setup))
    .map(({ protects }) => protects);
  return labelled(describeSetup(lab, setup), () => {
    const { end, violations } = runToEnd(searchAllStates(lab, setup, { statesMax, bytesMax }));
    if (end === "bytes" && bytesMax < defaultSearchBounds.bytesMax)
      throw new Error("The search needs a larger bytesMax.");
    return violations
      .filter(
        ({ property, path }) =>
          controlled.includes(property) ||
          (claims.covers(setup) && !isExcused(runFromPath(lab, setup, path), property)),
      )
      .map(
        (violation) => `“${violation.property}” is ${describeFinding(lab, { kind: "safety", setup, ...violation })}`,
      );
  });
}

/** Plays a run in which any message may be held back for long, whatever the latencies. */
export const playUntimed = ({ lab, claims }: Subject, setup: RunSetup, seed: number): readonly string[] =>
  labelled(`${describeSetup(lab, setup)}, seed ${seed}`, () => {
    const { caught } = playSeed(lab, setup, seed);
    if (!caught || !claims.covers(setup)) return [];
    return [`“${caught.property}” is ${describeFinding(lab, { kind: "random", setup, ...caught })}`];
  });

/** Plays a hostile run as a reader could, after changing some of the default settings. */
export const playTimed = ({ lab, claims }: Subject, change: Values, seed: number): readonly string[] =>
  labelled(`defaults ${JSON.stringify(change)}, seed ${seed}`, () => {
    const hostile = new HostileRun(lab, seed, change);
    hostile.attack();
    hostile.heal();
    const { run, setup } = hostile.turn;
    return run
      .violations()
      .filter(({ property, step }) => claims.covers(setup) && !isExcused(run, property, step))
      .map(({ property, step }) => `“${property}” is violated at step ${step}`);
  });

// Plays a scenario as `idsrg run` does, for tests of verdicts and challenges.
import { parseInjection } from "#programs/cli/injection";
import { playScenario } from "#programs/cli/played-run";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import type { SetupOverrides } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { verdictsOf, verdictText } from "#simulator/views/verdicts";
import { scenarioOf } from "./scenario-run";

type Name = string | readonly [Lab, string];

function played(name: Name, overrides: SetupOverrides, after: readonly string[], steps?: number) {
  const [id = "", scenario = ""] = typeof name === "string" ? name.split("/") : name;
  const lab = typeof id === "string" ? findLab(id)! : id;
  return playScenario(lab, scenarioOf(lab, scenario), overrides, { injections: after.map(parseInjection), steps });
}

/** Plays "lab/scenario", or a scenario of an edited copy, with these values of `--after` and `--steps`. */
export const play = (
  name: Name,
  overrides: SetupOverrides = {},
  after: readonly string[] = [],
  steps?: number,
): Recording => played(name, overrides, after, steps).run;

/** Returns the user's turn at the end of these moves. */
export const turnAfter = (name: Name, after: readonly string[], overrides: SetupOverrides = {}) =>
  played(name, overrides, after).turn!;

/** Returns whether any state after the first move meets the challenge's goal. */
export function winsChallenge(
  name: Name,
  challenge: string,
  after: readonly string[],
  overrides: SetupOverrides = {},
): boolean {
  const turn = turnAfter(name, after, overrides);
  const goal = turn.lab.play.challenges.find((one) => one.id === challenge)!;
  return turn.run.worlds.some((_, cursor) => cursor > turn.from && goal.reached({ ...turn, cursor }));
}

/** Returns one property's verdict, such as "violated after step 9". */
export const verdictOn = (run: Recording, property: string): string =>
  verdictText(verdictsOf(run).find((each) => each.property === property)!);

/** Whether a challenge's goal is met after any step of a scenario in which the user makes these moves. */
export function meetsChallenge(
  name: string,
  challenge: string,
  overrides: SetupOverrides,
  after: readonly string[],
): boolean {
  const [id = "", scenario = ""] = name.split("/");
  const lab = findLab(id)!;
  const steering = { injections: after.map(parseInjection), steps: undefined };
  const { run, setup } = playScenario(lab, scenarioOf(lab, scenario), overrides, steering);
  const { reached } = lab.play.challenges.find((each) => each.id === challenge)!;
  return run.worlds.some((_, cursor) => reached({ run, setup, from: 0, cursor }));
}

/** Returns values of `--after` that make each move once the run has come to rest. */
export const atRest = (...moves: readonly string[]): readonly string[] => moves.map((move) => `999:${move}`);

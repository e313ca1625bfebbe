// Runs 1,000 steps of the Synod with faults and returns a comparable result. It is bundled for the browser, so it must
// not import the test runner. When a run ends early, the next seed continues.
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { traceHash } from "#simulator/kernel/recording";
import { paxos } from "#simulations/index";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";

export interface Thousand {
  readonly steps: number;
  /** One trace hash per seed used. */
  readonly hashes: readonly string[];
}

const budgets = { priests: 7, ballotMax: 999, crashes: 20, drops: 20, duplicates: 20, cuts: 20 };

export function hostileThousand(): Thousand {
  const scenario = paxos.scenarios.find(({ id }) => id === "hostile-messengers");
  if (scenario === undefined) throw new Error("The Synod has no hostile messengers any more.");
  const hashes: string[] = [];
  let steps = 0;
  for (let seed = 1; steps < 1000 && seed < 200; seed++) {
    const setup = setupFor(paxos, scenario, { seed, parameters: budgets });
    const recording = simulate(openScenario(paxos, scenario, setup), chooseBySeed, 1000 - steps);
    steps += recording.length;
    hashes.push(traceHash(recording));
  }
  return { steps, hashes };
}

import { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { setupFor } from "#simulator/lab-kit/settings";
import { raft as typed } from "#simulations/index";
import type { Server } from "#simulations/protocols/raft/state";
import { scenarioOf } from "../scenario-run";
import type { Figure } from "./figure";

const lab = typed as Lab;
const trials = 200;
/** The paper's broadcast time is 15 ms. Messages take 2.4 ms each way here, and the disk accounts for the rest. */
const disk = 10;

/** Returns the sorted downtimes, in ms, after the leader of a five-server cluster crashes. */
function withoutLeader(least: number, spread: number): readonly number[] {
  const setup = setupFor(lab, scenarioOf(lab, "first-election"), {
    parameters: { least, spread, commands: 0, heartbeats: "none" },
  });
  const model = lab.build(setup);
  return Array.from({ length: trials }, (_, seed) => {
    // Every follower has just received a heartbeat, and the crash falls before the next one, as in the paper.
    const crashed = (least / 2) * ((seed + 0.5) / trials);
    const run = new Recording(
      model,
      { ...lab.timing(setup), latency: { kind: "uniform", min: 1.9, max: 2.9 }, plan: [] },
      seed,
    );
    run.append({ action: { type: "crash", node: "S1" }, at: 0 });
    while (!Object.values(run.last.nodes).some(({ state }) => (state as Server).role === "leader"))
      run.run(run.length + 1);
    return run.schedule.now + disk - crashed;
  }).toSorted((a, b) => a - b);
}

let shortTimeouts: readonly number[] | undefined;
/** Cached, because both figures for short timeouts use the same elections. */
const short = (): readonly number[] => (shortTimeouts ??= withoutLeader(12, 12));
const mean = (all: readonly number[]): number => all.reduce((sum, one) => sum + one, 0) / all.length;
const source = "Ongaro and Ousterhout, §9.3, Figure 16";
const differs =
  "How long a request travels is not published: 2.4 ms of the 15 were fitted to the first of these. Here any server may win.";

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const raft: readonly Figure[] = [
  {
    what: "Median time without a leader, timeouts of 150 to 155 ms, in ms",
    source,
    published: 287,
    ours: () => withoutLeader(150, 5)[trials / 2] ?? NaN,
    within: { share: 0.1 },
    differs,
  },
  {
    what: "The longest, timeouts of 150 to 200 ms, in ms",
    source,
    published: 513,
    ours: () => withoutLeader(150, 50).at(-1) ?? NaN,
    within: { share: 0.5 },
    differs: `${differs} Ours is the longest of ${trials} elections, the paper's of 1,000.`,
  },
  {
    what: "Mean time, timeouts of 12 to 24 ms, in ms",
    source,
    published: 35,
    ours: () => mean(short()),
    within: { share: 0.2 },
    differs,
  },
  {
    what: "The longest, timeouts of 12 to 24 ms, in ms",
    source,
    published: 152,
    ours: () => short().at(-1) ?? NaN,
    within: { share: 0.5 },
    differs,
  },
];

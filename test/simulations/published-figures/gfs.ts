// The simulation has no bandwidth, so it cannot produce the paper's transfer and recovery times.
import { findLab } from "#simulations/index";
import type { State } from "#simulations/protocols/gfs/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("gfs")!;
const runOf = (scenario: string) => scenarioRun(lab, scenarioOf(lab, scenario));

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const gfs: readonly Figure[] = [
  {
    what: "Messages to or from the master during one write",
    source: "Ghemawat et al., §3.1, Figure 2",
    published: 2,
    ours: () =>
      runOf("figure-2")
        .events.flatMap(({ sent }) => sent)
        .filter(({ from, to }) => from === "Master" || to === "Master").length,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "Up-to-date replicas after a chunkserver has failed and the chunk has been re-replicated",
    source: "Ghemawat et al., §4.3, §5.1.2",
    published: 3,
    ours: () => {
      const states = Object.values(runOf("stale").last.nodes).map(({ state }) => state as State);
      return states.filter(({ chunk }) => chunk.includes("Ann") && chunk.includes("Bob")).length;
    },
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];

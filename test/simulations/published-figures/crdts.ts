import { crdts as typed } from "#simulations/index";
import type { Lab } from "#simulator/lab-kit/lab";
import type { Replica } from "#simulations/protocols/crdts/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = typed as Lab;

/** Returns R3's counter after each step of Figure 13. */
function countsOfFigure13(): readonly number[] {
  const { worlds } = scenarioRun(lab, scenarioOf(lab, "swallowed"));
  return worlds.map(({ nodes }) => (nodes["R3"]!.state as Replica).payloads["pn-set"] as number);
}

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const crdts: readonly Figure[] = [
  {
    what: "Counter of a PN-Set after two replicas have removed the same element",
    source: "Shapiro and others, RR-7506, Figure 13",
    published: -1,
    ours: () => Math.min(...countsOfFigure13()),
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "The same after the element is added again",
    source: "Shapiro and others, RR-7506, Figure 13",
    published: 0,
    ours: () => countsOfFigure13().at(-1) ?? NaN,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];

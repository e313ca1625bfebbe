import { findLab } from "#simulations/index";
import type { LockRecipeTypes } from "#simulations/protocols/locks-zookeeper/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("locks-zookeeper")!;

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const zookeeperLock: readonly Figure[] = [
  {
    what: "The most clients woken by the removal of one znode, with three in the queue",
    source: "Hunt et al., §2.4",
    published: 1,
    ours: () =>
      Math.max(
        ...scenarioRun(lab, scenarioOf(lab, "queue")).events.map(
          ({ sent }) => sent.filter(({ message }) => (message as LockRecipeTypes["message"]).type === "Gone").length,
        ),
      ),
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];

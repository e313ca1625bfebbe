// The paper's query rates and hit rates come from unpublished workloads, so only its counts are compared.
import { findLab } from "#simulations/index";
import type { MemcacheTypes } from "#simulations/protocols/memcache/state";
import { scenarioOf, scenarioRun } from "../scenario-run";
import type { Figure } from "./figure";

const lab = findLab("memcache")!;
const sentIn = (scenario: string) => scenarioRun(lab, scenarioOf(lab, scenario)).events.flatMap(({ sent }) => sent);

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const memcache: readonly Figure[] = [
  {
    what: "Tokens issued for one key within one token interval, when two web servers miss",
    source: "Nishtala et al., §3.2.1",
    published: 1,
    ours: () => sentIn("herd").filter(({ message }) => (message as MemcacheTypes["message"]).type === "Miss").length,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
  {
    what: "Requests that a web server makes for a read that misses: get, SELECT and set",
    source: "Nishtala et al., §2, Figure 1",
    published: 3,
    ours: () => sentIn("herd").filter(({ from }) => from === "Bob").length,
    within: { amount: 0 },
    differs: "Ours is the same.",
  },
];

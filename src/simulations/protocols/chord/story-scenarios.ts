// The runs that the guide's handles and switches replay. A switch's run has the unlucky timing that its rule survives.
import { cue, type Scenario, type World } from "../lab-kit";
import { type ChordTypes, timers } from "./state";

const foundByN8 = ({ stateOf }: World<ChordTypes>) => stateOf("N8").lookup?.found;

export const storyScenarios: Readonly<Record<string, Scenario<ChordTypes>>> = {
  owners: {
    title: "Every key belongs to the next node",
    question: "Which node owns a key?",
    settings: { fingers: false },
    watch: "Each node owns the arc that ends at it. Choose another key, and see whose arc it falls on.",
    steps: 0,
    claim: "A key belongs to the first node at or after it, going clockwise.",
    shows: (last) => last.steps.length === 0,
  },

  "any-key": {
    title: "Look up any key",
    question: "How many hops does it take to reach the farthest key?",
    watch: "N8 looks up the key that is chosen in the settings.",
    script: [cue.request("N8", { type: "lookup" })],
    moments: { found: { title: "The lookup is complete", when: (after) => typeof foundByN8(after) === "string" } },
    claim: "Each hop stopped short of the key, and the last node answered with its successor.",
    shows: (last) => typeof foundByN8(last) === "string",
  },

  "dead-successor": {
    title: "A lookup meets a dead successor",
    question: "What if the key's predecessor has crashed?",
    settings: { key: "30", repair: false },
    watch: "N21 has failed. It is one of N8's fingers, and it is N14's successor. Watch how each of them copes.",
    steps: 8,
    script: [
      cue.crash("N21"),
      cue.request("N8", { type: "lookup" }),
      cue.drop("FindSuccessor", "N8", "N21"),
      cue.timer("N8", timers.hop),
      cue.deliver("FindSuccessor", "N8", "N14"),
      cue.drop("FindSuccessor", "N14", "N21"),
      cue.timer("N14", timers.hop),
      cue.deliver("Successor", "N14", "N8"),
    ],
    moments: {
      detour: { title: "N8 tries its next best finger", when: ({ kind }) => kind === "timer" },
      found: { title: "The lookup is complete", when: (after) => foundByN8(after) === "N32" },
    },
    claim: "The dead finger cost only a timeout. The dead successor would have ended the lookup, but N14 knew a spare.",
    tryNext: { text: "Keep only one successor", breakRule: "list" },
    shows: (last) => foundByN8(last) === "N32",
  },

  "slow-join": {
    title: "A lookup during a join",
    question: "Can a lookup get past a node that is still joining?",
    settings: { nodes: 5, joins: 1, key: "30", retries: false },
    watch: "N21's answer to N26 is slow. Meanwhile N8 looks up key 30, which lies just beyond N26.",
    steps: 6,
    script: [
      cue.request("N26", { type: "join" }),
      cue.deliver("FindSuccessor", "N26", "N1"),
      cue.deliver("FindSuccessor", "N1", "N21"),
      cue.request("N8", { type: "lookup" }),
      cue.deliver("FindSuccessor", "N8", "N21"),
      cue.deliver("Successor", "N21", "N8"),
    ],
    moments: {
      answered: { title: "N21 answers N26", when: ({ node }) => node === "N21" },
      found: { title: "The lookup is complete", when: (after) => foundByN8(after) === "N32" },
    },
    claim: "N21 still pointed to N32, so the lookup did not depend on a node that knew nobody yet.",
    tryNext: { text: "Point to the new node immediately", breakRule: "order" },
    shows: (last) => foundByN8(last) === "N32" && !last.stateOf("N26").joined,
  },
};

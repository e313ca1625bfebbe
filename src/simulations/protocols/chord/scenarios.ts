// The Chord scenarios. Figure numbers refer to the journal version.
import { crash, cue, type NodeId, receives, request, type Scenario, sends, type World } from "../lab-kit";
import { firstLiveSuccessor, strandedNodes, successorCycles } from "./properties";
import type { ChordTypes } from "./state";

type ChordWorld = World<ChordTypes>;

const pointsTo = (world: ChordWorld, from: NodeId, to: NodeId): boolean =>
  firstLiveSuccessor(world.states, from) === to;
const lookupResult = ({ states }: ChordWorld, at: NodeId): NodeId | null | undefined => states[at]?.lookup?.found;

/** The links between the two sides of the partition in "two-rings". */
const crossLinks = [
  ["N1", "N8"],
  ["N8", "N14"],
  ["N14", "N21"],
  ["N1", "N21"],
] as const;
const countCuts = ({ connected }: ChordWorld): number => crossLinks.filter(([a, b]) => !connected(a, b)).length;

const asksNode =
  (id: NodeId) =>
  ({ sent }: { readonly sent: readonly { readonly to: NodeId }[] }): boolean =>
    sent.some(({ to }) => to === id);

const requestLookup = (at: NodeId) => cue.request(at, { type: "lookup" });
const clearsPredecessor = (at: NodeId) => cue.request(at, { type: "check" });
/** Delivers one stabilisation exchange with `successor`, followed by the notification to `next`. */
const stabilizeExchange = (at: NodeId, successor: NodeId, next = successor) => [
  cue.deliver("GetPredecessor", at, successor),
  cue.deliver("Predecessor", successor, at),
  ...(next === at ? [] : [cue.deliver("Notify", at, next)]),
];
const stabilizeSteps = (at: NodeId, successor: NodeId, next = successor) => [
  cue.request(at, { type: "stabilize" }),
  ...stabilizeExchange(at, successor, next),
];
/** Starts a stabilisation round whose request is lost, and fires the timeout. */
const timesOutOn = (at: NodeId, failed: NodeId) => [
  cue.request(at, { type: "stabilize" }),
  cue.drop("GetPredecessor", at, failed),
  cue.timer(at),
];
const skipFailedSteps = (at: NodeId, failed: NodeId, successor: NodeId, next = successor) => [
  ...timesOutOn(at, failed),
  ...stabilizeExchange(at, successor, next),
];

/** Joins a node, whose query visits the nodes in `visited` in turn. */
const joinSteps = (at: NodeId, ...visited: readonly NodeId[]) => [
  cue.request(at, { type: "join" }),
  ...visited.map((to, nth) => cue.deliver("FindSuccessor", visited[nth - 1] ?? at, to)),
  cue.deliver("Successor", visited.at(-1) ?? at, at),
];

export const scenarios: Readonly<Record<string, Scenario<ChordTypes>>> = {
  lookup: {
    title: "Look up key 54 (Figure 4)",
    question: "How can a node find any key in just a few hops?",
    premise: "N8 wants key 54, far round the ring. It knows only a few other nodes, at growing distances.",
    watch:
      "Key 54 belongs to the first node at or after position 54, and N8 will look for it using fingers: shortcuts whose reach keeps doubling. Watch how few nodes the query visits.",
    schedule: [request(0, "N8", { type: "lookup", key: 54 })],
    moments: {
      "asks-42": { title: "N8 asks N42", when: asksNode("N42") },
      "asks-51": { title: "N42 asks N51", when: asksNode("N51") },
      found: {
        title: "The lookup is complete",
        meanwhile: "Key 54 lies between N51 and its successor, so N51 tells N8 that it belongs to N56.",
        when: (after) => lookupResult(after, "N8") === "N56",
      },
    },
    predictions: {
      next: {
        ask: "N42's fingers are N48, N51, N1 and N14. Where does it forward the lookup for key 54?",
        when: receives("FindSuccessor", "N42"),
        answers: [
          { text: "N48, its successor.", holds: asksNode("N48") },
          {
            text: "N51.",
            reason:
              "N51 is the closest finger that precedes the key. N1 would overshoot, because it comes after 54 on the ring.",
            holds: asksNode("N51"),
          },
          { text: "N1, which comes after the key.", holds: asksNode("N1") },
        ],
      },
    },
    claim:
      "The lookup visited only three nodes to find that key 54 belongs to N56. Fingers double in length, so each hop covers about half of the remaining way or more, and paths grow only logarithmically.",
    tryNext: { text: "Repeat the lookup without fingers", scenario: "no-fingers" },
    shows: (last) => lookupResult(last, "N8") === "N56" && last.steps.filter(sends("FindSuccessor")).length === 2,
  },

  "no-fingers": {
    title: "A lookup without fingers (Figure 3)",
    poster: "found",
    question: "How long does a lookup take without shortcuts?",
    premise:
      "Each node knows only the next one on the ring, so N8's search for key 54 passes from neighbour to neighbour.",
    settings: { fingers: false },
    watch:
      "Without fingers, each node can only forward a query to its successor. Watch how long N8 takes to find key 54.",
    schedule: [request(0, "N8", { type: "lookup", key: 54 })],
    moments: {
      found: {
        title: "The lookup is complete",
        meanwhile: "Each node passes the query to its successor, until it reaches N51.",
        when: (after) => lookupResult(after, "N8") === "N56",
      },
    },
    claim:
      "The lookup found the right node, but it visited eight of the ten nodes on the way. Successors make lookups correct; fingers only make them fast.",
    tryNext: { text: "Route around a failed finger", scenario: "failed-finger" },
    shows: (last) => lookupResult(last, "N8") === "N56" && last.steps.filter(sends("FindSuccessor")).length === 7,
  },

  "failed-finger": {
    title: "A lookup routes around a failed node",
    poster: "detour",
    question: "What if a shortcut leads to a dead node?",
    premise: "N8 is looking for key 54. Its best shortcut leads to N42, which has crashed, so it tries N32.",
    settings: { retries: true },
    watch: "N42, the finger that N8 would use for key 54, has failed. Watch N8 time out and find another route.",
    schedule: [crash(0, "N42"), request(10, "N8", { type: "lookup", key: 54 })],
    moments: {
      detour: { title: "N8 times out and tries its next best finger", when: ({ kind }) => kind === "timer" },
      found: { title: "The lookup is complete", when: (after) => lookupResult(after, "N8") === "N56" },
    },
    claim:
      "The failed finger cost a timeout and an extra hop, but the answer was still right. Any finger that precedes the key brings the lookup closer.",
    tryNext: { text: "Let a new node join", scenario: "join" },
    shows: (last) => lookupResult(last, "N8") === "N56",
  },

  join: {
    title: "N26 joins (Figure 7)",
    poster: "unknown",
    question: "How does the ring learn of a new node?",
    premise: "N26 has just joined and should take over key 24. Its neighbour N21 still points past it, to N32.",
    spotlight: { on: "N26", text: "Nobody points to the new node yet" },
    settings: { nodes: 5, joins: 1, key: "24" },
    watch: "N26 joins between N21 and N32, taking over key 24. Watch when N21 finds out.",
    steps: 15,
    script: [
      ...joinSteps("N26", "N1", "N21"),
      requestLookup("N21"),
      ...stabilizeSteps("N26", "N32"),
      ...stabilizeSteps("N21", "N32", "N26"),
      requestLookup("N21"),
    ],
    moments: {
      unknown: {
        title: "N26 knows N32, but N21 does not know N26",
        when: (after) => pointsTo(after, "N26", "N32"),
      },
      known: { title: "N21 points to N26", when: (after) => pointsTo(after, "N21", "N26") },
      moved: { title: "N21 finds key 24 at N26", when: (after) => lookupResult(after, "N21") === "N26" },
    },
    predictions: {
      who: {
        ask: "N26 has joined, so key 24 should now belong to it. A client looks up key 24 at N21. What does N21 answer?",
        when: (step) => step.request?.type === "lookup" && step.node === "N21",
        answers: [
          { text: "N26.", holds: (after) => lookupResult(after, "N21") === "N26" },
          {
            text: "N32.",
            reason:
              "N21 has not stabilised since N26 joined, so it still answers N32, which keeps its copy of the key for now.",
            holds: (after) => lookupResult(after, "N21") === "N32",
          },
        ],
      },
    },
    claim:
      "N21 kept answering N32 until stabilisation revealed N26. A join sets only the new node's successor, and stabilisation repairs the other pointers.",
    tryNext: { text: "Point to the new node immediately", breakRule: "order" },
    shows: (last) =>
      last.steps.some((world) => lookupResult(world, "N21") === "N32") && lookupResult(last, "N21") === "N26",
  },

  "no-spares": {
    title: "One failure, and no successor lists",
    question: "What if each node knows only its immediate successor?",
    settings: { key: "10", repair: false, crashes: 1, drops: 1 },
    without: ["list"],
    watch: "N14 fails, and N8 knows of no other successor. Then a client asks N1 for key 10.",
    steps: 12,
    script: [cue.crash("N14"), ...timesOutOn("N8", "N14"), requestLookup("N1")],
    moments: {
      stranded: { title: "N8 has no successor left", when: ({ kind, node }) => kind === "timer" && node === "N8" },
    },
    claim:
      "Key 10 now belongs to N21, but only N8 could say so, and it has no successor. A single failure has broken the ring.",
    tryNext: { text: "Give the nodes successor lists", scenario: "half-fail" },
    shows: (last) => last.stateOf("N8").successors.length === 0 && lookupResult(last, "N1") === null,
  },

  "half-fail": {
    title: "Half of the nodes fail",
    question: "Can the ring survive the loss of half its nodes?",
    settings: { nodes: 6, fingers: false, key: "30", repair: false, crashes: 3, drops: 2 },
    watch:
      "Every other node fails, so each survivor loses its successor. Watch the survivors fall back on their successor lists.",
    steps: 20,
    script: [
      cue.crash("N8"),
      cue.crash("N21"),
      cue.crash("N38"),
      clearsPredecessor("N14"),
      clearsPredecessor("N32"),
      ...skipFailedSteps("N1", "N8", "N14"),
      ...skipFailedSteps("N14", "N21", "N32"),
      requestLookup("N1"),
      cue.deliver("FindSuccessor", "N1", "N14"),
      cue.deliver("Successor", "N14", "N1"),
    ],
    moments: {
      failed: { title: "Half of the nodes have failed", when: ({ down }) => down.length === 3 },
      carried: {
        title: "N1 falls back on the next entry in its list",
        meanwhile: "The survivors notice that their neighbours have gone silent.",
        when: ({ kind, node }) => kind === "timer" && node === "N1",
      },
      found: {
        title: "A lookup works again",
        meanwhile: "The gaps close, and N1 looks up key 30.",
        when: (after) => lookupResult(after, "N1") === "N32",
      },
    },
    claim:
      "Half of the nodes failed, yet the lookup succeeds. The ring survives as long as every successor list has one live entry.",
    tryNext: { text: "Keep only one successor", breakRule: "list" },
    shows: (last) => lookupResult(last, "N1") === "N32" && strandedNodes(last.states).length === 0,
  },

  "two-rings": {
    title: "Two rings that never meet again",
    question: "Does the ring mend itself after a partition?",
    settings: { nodes: 4, fingers: false, key: "10", repair: false, cuts: 4, drops: 4 },
    watch:
      "A temporary partition separates N1 and N14 from N8 and N21. Watch the successor pointers, both during the partition and after it heals.",
    steps: 46,
    script: [
      ...crossLinks.map(([a, b]) => cue.cutLink(a, b)),
      ...["N1", "N8", "N14", "N21"].map(clearsPredecessor),
      ...skipFailedSteps("N1", "N8", "N14"),
      ...skipFailedSteps("N14", "N21", "N1"),
      ...skipFailedSteps("N8", "N14", "N21"),
      ...skipFailedSteps("N21", "N1", "N8"),
      ...crossLinks.map(([a, b]) => cue.healLink(a, b)),
      ...stabilizeSteps("N1", "N14"),
      ...stabilizeSteps("N8", "N21"),
      requestLookup("N1"),
      requestLookup("N8"),
    ],
    moments: {
      cut: { title: "The network is partitioned", when: (step) => countCuts(step) === 4 },
      pair: {
        title: "N1 and N14 point to each other",
        when: (after) => pointsTo(after, "N1", "N14") && pointsTo(after, "N14", "N1"),
      },
      split: {
        title: "There are two rings",
        when: (after) => successorCycles(after.states).length === 2,
      },
      healed: {
        title: "The partition heals",
        meanwhile: "The network recovers, link by link.",
        when: (step) => step.kind === "heal" && countCuts(step) === 0,
      },
      differ: {
        title: "N1 and N8 give different answers for key 10",
        when: (after) => lookupResult(after, "N8") === "N21",
      },
    },
    predictions: {
      again: {
        ask: "The partition has healed, and N1 runs stabilize. Which node will be its successor?",
        when: (step) => receives("Predecessor", "N1")(step) && countCuts(step) === 0,
        answers: [
          { text: "N8, the next node clockwise.", holds: (after) => pointsTo(after, "N1", "N8") },
          {
            text: "N14, as during the partition.",
            reason: "N1 consults only N14, whose predecessor is N1 itself, so it never hears of N8.",
            holds: (after) => pointsTo(after, "N1", "N14"),
          },
        ],
      },
    },
    claim:
      "The partition has healed, but the two rings remain and disagree about key 10. Stabilisation consults only a node's successor, so it cannot merge separate rings.",
    tryNext: { text: "Split the ring with failures alone", scenario: "real-failures" },
    shows: (last) => countCuts(last) === 0 && successorCycles(last.states).length === 2,
  },

  "real-failures": {
    title: "Three failures split the ring",
    question: "Can crashes alone split the ring?",
    premise: "The ring starts with only two nodes, as the paper allows. Four more join, and then three fail.",
    without: ["first"],
    settings: { nodes: 6, fingers: false, retries: false, repair: false, crashes: 3, drops: 6 },
    watch:
      "The ring starts with only N1 and N21. Four nodes join, and three fail one after another. Watch what the last failure does.",
    steps: 79,
    script: [
      ...joinSteps("N8", "N1"),
      ...joinSteps("N14", "N1"),
      ...joinSteps("N32", "N1", "N21"),
      ...joinSteps("N38", "N1", "N21"),
      cue.crash("N1"),
      clearsPredecessor("N21"),
      ...skipFailedSteps("N38", "N1", "N21"),
      ...skipFailedSteps("N32", "N1", "N21", "N38"),
      ...stabilizeSteps("N8", "N21"),
      ...timesOutOn("N21", "N1"),
      cue.deliver("Notify", "N21", "N8"),
      ...stabilizeSteps("N8", "N21"),
      ...stabilizeSteps("N38", "N21", "N8"),
      ...stabilizeSteps("N21", "N8", "N38"),
      ...stabilizeSteps("N21", "N38", "N32"),
      ...stabilizeSteps("N14", "N21"),
      cue.crash("N38"),
      ...skipFailedSteps("N32", "N38", "N21", "N14"),
      cue.crash("N21"),
      clearsPredecessor("N8"),
      clearsPredecessor("N32"),
      ...timesOutOn("N8", "N21"),
      ...skipFailedSteps("N14", "N21", "N32"),
      ...stabilizeSteps("N32", "N14"),
    ],
    moments: {
      joined: {
        title: "All six nodes have joined",
        when: ({ states }) => Object.values(states).every(({ joined }) => joined),
      },
      corrected: {
        title: "N32 learns that N38 is its successor",
        when: (after) => pointsTo(after, "N32", "N38"),
      },
      "own-entry": {
        title: "N8 appears in its own successor list",
        when: ({ stateOf }) => stateOf("N8").successors[1] === "N8",
      },
      linked: {
        title: "N21 learns that N32 is its successor",
        when: (after) => pointsTo(after, "N21", "N32"),
      },
      failed: { title: "N21 fails, the last of three", when: ({ down }) => down.length === 3 },
      alone: {
        title: "N8 believes that it is alone",
        meanwhile: "N21 has crashed, and N8 tries to reach it.",
        when: (after) => after.stateOf("N8").successors[0] === "N8",
      },
      split: {
        title: "N14 gives up on N21, and stays in a separate ring with N32",
        meanwhile: "N8's spare was N8 itself. N14 has not heard of N8, and tries N21 too.",
        when: ({ down, stateOf }) => down.length === 3 && stateOf("N14").successors[0] === "N32",
      },
    },
    claim:
      "N8 is alone, while N14 and N32 form a separate ring. The initial ring was so small that N8 listed itself as a successor, one of the flaws that Zave found.",
    tryNext: { text: "Try to split a ring yourself", scenario: "goal-split" },
    shows: (last) =>
      successorCycles(last.states)
        .map((ring) => ring.join())
        .join(" ") === "N8 N14,N32",
  },

  "goal-split": {
    title: "Goal: split the ring",
    steps: 0,
    settings: {
      nodes: 3,
      fingers: false,
      lookups: 0,
      rounds: 1,
      timeouts: 1,
      retries: false,
      repair: false,
      crashes: 0,
      drops: 0,
      cuts: 0,
    },
    watch: "You control this run. Choose which nodes stabilise and which replies arrive too late.",
    goal: {
      title: "Split the ring in two, or break it.",
      property: "one",
      waives: ["accurate"],
      hint: "Try it by hand, then run the checker. If it proves impossible, switch off a rule and try again.",
    },
    claim: "The nodes start in a single ring, and the rest is up to you.",
    tryNext: { text: "Start with only two nodes", breakRule: "first" },
    shows: (last) => last.steps.length === 0 && successorCycles(last.states).length === 1,
  },
};

// Scenarios for Dynamo. A, B and C hold the replicas unless `first` is set.
import {
  type Cue,
  cue,
  type Moment,
  type NodeId,
  receives,
  request,
  type Scenario,
  sends,
  type World,
} from "../lab-kit";
import { clockLabel, type DynamoTypes, mergedCartItems } from "./state";

type DynamoScenario = Scenario<DynamoTypes>;
type DynamoWorld = World<DynamoTypes>;

const versionsAt = ({ stateOf }: DynamoWorld, id: NodeId) => stateOf(id).versions;
const cartHas = (world: DynamoWorld, id: NodeId, item: string): boolean =>
  mergedCartItems(versionsAt(world, id)).includes(item);
const conflictMoment: Moment<DynamoTypes> = {
  title: "Two versions conflict",
  when: (after) => Object.keys(after.states).some((id) => versionsAt(after, id).length > 1),
};

const mergedMoment: typeof conflictMoment = {
  title: "v5 supersedes both",
  when: (after) => versionsAt(after, "A").map(clockLabel).join() === "A:3 B:1 C:1",
};

/** A write that `others` store and acknowledge. */
const writeSteps = (at: NodeId, request: object, ...others: readonly NodeId[]) => [
  cue.request(at, request),
  ...others.flatMap((other) => [cue.deliver("Store", at, other), cue.deliver("Stored", other, at)]),
];
const readSteps = (at: NodeId, ...others: readonly NodeId[]) => [
  cue.request(at, { type: "read" }),
  ...others.flatMap((other) => [cue.deliver("Ask", at, other), cue.deliver("Versions", other, at)]),
];

const writeThatMissesC = [...writeSteps("A", { type: "add", item: "book" }, "B"), cue.drop("Store", "A", "C")];
const missedWrite: Moment<DynamoTypes> = {
  title: "The write is complete, but C has missed it",
  when: ({ kind }) => kind === "drop",
};
const repairedMoment: Moment<DynamoTypes> = {
  title: "C is up to date",
  when: (after) => cartHas(after, "C", "book"),
};

const answeredAt = (id: NodeId, kind: "read" | "write", title: string): Moment<DynamoTypes> => ({
  title,
  when: ({ node, recorded, operations }) =>
    node === id &&
    recorded.some(({ type }) => type === "answer") &&
    operations.length > 1 &&
    operations.at(-1)?.kind === kind,
});
const bookEverywhere = writeSteps("A", { type: "add", item: "book" }, "B", "C");
/** Ben and Cleo read the same cart, and then each adds an item to it, one after the other. */
const writesFromOneCart = [
  ...bookEverywhere,
  ...writeSteps("A", { type: "add", item: "lamp" }, "B", "C"),
  ...readSteps("B", "A"),
  ...readSteps("C", "A"),
  ...writeSteps("B", { type: "add" }, "A", "C"),
  ...writeSteps("C", { type: "add" }, "B", "A"),
];
const handOver = (from: NodeId, to: NodeId) => [
  cue.timer(from),
  cue.deliver("Handoff", from, to),
  cue.deliver("HandedOff", to, from),
];

const mergeAtA = [
  cue.deliver("Store", "B", "A"),
  cue.deliver("Store", "C", "A"),
  cue.deliver("Stored", "A", "B"),
  cue.deliver("Stored", "A", "C"),
  ...readSteps("A", "B"),
  cue.request("A", { type: "merge" }),
];

const removalMoments: Readonly<Record<string, Moment<DynamoTypes>>> = {
  removed: { title: "The book is removed", when: (step) => step.request?.type === "remove" },
  conflict: conflictMoment,
  back: {
    title: "The book is back",
    when: (after) =>
      versionsAt(after.previous, "A").length > 1 && versionsAt(after, "A").length === 1 && cartHas(after, "A", "book"),
  },
};

type Quorums = Pick<DynamoTypes["settings"], "readNodes" | "writeNodes">;

/** Merges the scripts for each size of a quorum, line by line, so that a handle on that setting chooses among them. */
function bySize(setting: keyof Quorums, scriptOf: (size: number) => readonly Cue[]): readonly Cue[] {
  const scripts = [1, 2, 3, 4].map(scriptOf);
  return Array.from({ length: Math.max(...scripts.map(({ length }) => length)) }, (_, line) => {
    const cues = scripts.flatMap((script, at) => script.slice(line, line + 1).map((one) => [at + 1, one] as const));
    return cue.bySetting(setting, Object.fromEntries(cues));
  });
}

const byQuorums = (scriptOf: (quorums: Quorums) => readonly Cue[]): readonly Cue[] =>
  bySize("writeNodes", (writeNodes) => bySize("readNodes", (readNodes) => scriptOf({ writeNodes, readNodes })));

const addAt = (id: NodeId): Cue => cue.request(id, { type: "add" });

/** Cleo's read, which A is the last to answer. */
const readAtC = ({ readNodes }: Quorums) => readSteps("C", ...["B", "A"].slice(0, readNodes - 1));

/** The unluckiest run: every copy that the write does not wait for is lost. */
const missedWriteScript = (quorums: Quorums) => [
  ...bookEverywhere,
  ...writeSteps("A", { type: "add", item: "lamp" }, ...["B", "C"].slice(0, quorums.writeNodes - 1)),
  ...["B", "C"].slice(quorums.writeNodes - 1).map((id) => cue.drop("Store", "A", id)),
  ...readAtC(quorums),
];

const sloppyReadScript = (quorums: Quorums) => [
  ...bookEverywhere,
  cue.crash("B"),
  cue.crash("C"),
  cue.request("A", { type: "add", item: "lamp" }),
  cue.drop("Store", "A", "B"),
  cue.drop("Store", "A", "C"),
  cue.timer("A"),
  ...["D", "E"].flatMap((id) => [cue.deliver("Store", "A", id), cue.deliver("Stored", id, "A")]),
  cue.restart("B"),
  cue.restart("C"),
  ...readAtC(quorums),
];

const standInsScript = (quorums: Quorums) => [
  ...sloppyReadScript(quorums),
  ...handOver("D", "B"),
  ...handOver("E", "C"),
];
const staleRead = answeredAt("C", "read", "Cleo does not see the lamp");

export const scenarios: Readonly<Record<string, DynamoScenario>> = {
  ring: {
    title: "Where a key is stored",
    poster: "written",
    question: "Which nodes store a key?",
    premise:
      "Keys and servers have places on one ring. This cart's key falls just before B, and the cart needs three copies.",
    settings: { nodes: 7, first: "B" },
    without: ["usual"],
    watch: "A new cart's key hashes to the point on the ring just before B. Watch which nodes store the cart.",
    schedule: [request(0, "B", { type: "add", item: "pen" })],
    moments: {
      written: {
        title: "Two of the three replicas have the cart",
        when: (after) => ["B", "C", "D"].filter((id) => cartHas(after, id, "pen")).length === 2,
      },
      stored: {
        title: "B, C and D store the cart",
        when: (after) => ["B", "C", "D"].every((id) => cartHas(after, id, "pen")),
      },
    },
    claim:
      "B, C and D store the cart, because they are the first three nodes clockwise from its key. The write needed only two of them to complete.",
    tryNext: { text: "Write while a replica is down", scenario: "node-away" },
    shows: (last) =>
      Object.keys(last.states)
        .filter((id) => cartHas(last, id, "pen"))
        .join("") === "BCD",
  },

  "five-versions": {
    title: "Five versions of a cart (Figure 3)",
    question: "What if one cart is changed in two places at once?",
    premise: "One update adds a pen at server B, while another adds a cup at server C. Neither knows of the other.",
    spotlight: { on: "v3", text: "Pen or cup?" },
    settings: { shows: "tree" },
    without: ["usual"],
    watch:
      "Clients will update the same cart through A, B and C. Watch when one version supersedes another, and when both are kept.",
    steps: 40,
    script: [
      ...bookEverywhere,
      ...writeSteps("A", { type: "add", item: "lamp" }, "B", "C"),
      ...readSteps("B", "A"),
      ...readSteps("C", "A"),
      cue.request("B", { type: "add" }),
      cue.request("C", { type: "add" }),
      cue.deliver("Store", "C", "B"),
      ...mergeAtA,
    ],
    moments: {
      replaced: { title: "v2 supersedes v1", when: (after) => cartHas(after, "A", "lamp") },
      read: answeredAt("C", "read", "Ben and Cleo have both read v2"),
      cup: { title: "Cleo adds a cup", when: (after) => cartHas(after, "C", "cup") },
      conflict: conflictMoment,
      merged: mergedMoment,
    },
    predictions: {
      both: {
        ask: "B holds the cart with the pen, at [A:2, B:1]. The cart with the cup now arrives, at [A:2, C:1]. What does B keep?",
        when: (step) => receives("Store", "B")(step) && step.envelope?.from === "C",
        answers: [
          { text: "The cart that arrived last.", holds: (after) => versionsAt(after, "B").length === 1 },
          {
            text: "Both carts.",
            reason:
              "Each clock is ahead on one counter, so the writes were concurrent. Discarding either version would lose an item.",
            holds: (after) => versionsAt(after, "B").length === 2,
          },
        ],
      },
    },
    claim:
      "The vector clocks revealed that the pen and the cup were added concurrently, so Dynamo kept both versions. The merged cart, at [A:3, B:1, C:1], has all four items.",
    tryNext: { text: "Keep only one of two conflicting versions", breakRule: "clocks" },
    shows: (last) => mergedCartItems(versionsAt(last, "A")).length === 4 && versionsAt(last, "A").length === 1,
  },

  "two-writes": {
    title: "Vector clocks, in brief",
    question: "Did one version replace the other, or do they conflict?",
    settings: { shows: "tree" },
    without: ["usual"],
    watch: "Each version of a cart has a clock, which counts the writes made through each server.",
    poster: "conflict",
    steps: 14,
    script: [
      ...bookEverywhere,
      ...readSteps("B", "A"),
      ...readSteps("C", "A"),
      cue.request("B", { type: "add" }),
      cue.request("C", { type: "add" }),
      cue.deliver("Store", "C", "B"),
    ],
    moments: {
      first: {
        title: "B:1 is added to the clock",
        meanwhile:
          "A book is added through A, so the cart's clock is A:1. Two clients then read that cart, at B and at C.",
        when: (step) => step.node === "B" && step.request?.type === "add",
      },
      second: { title: "C:1, but no B:1", when: (step) => step.node === "C" && step.request?.type === "add" },
      conflict: conflictMoment,
    },
    claim: "Each clock is ahead on one counter, so neither write saw the other and both versions must be kept.",
    tryNext: { text: "See the two versions merged", scenario: "five-versions" },
    shows: (last) => versionsAt(last, "B").map(clockLabel).toSorted().join() === "A:1 B:1,A:1 C:1",
  },

  "deleted-item": {
    title: "A deleted item returns",
    question: "Can a deleted item come back?",
    settings: { shows: "tree" },
    without: ["usual"],
    watch: "One client will remove the book while another adds a cup. Watch the cart after both versions are merged.",
    steps: 40,
    script: [
      ...bookEverywhere,
      ...readSteps("B", "A"),
      ...readSteps("C", "A"),
      cue.request("B", { type: "remove", item: "book" }),
      cue.request("C", { type: "add" }),
      ...mergeAtA,
    ],
    moments: removalMoments,
    claim:
      "The deleted book is back, because the merge takes the union of the carts and one of them still contained it. Amazon preferred that to losing an addition.",
    tryNext: { text: "Avoid the merge by keeping only one version", breakRule: "clocks" },
    shows: (last) => versionsAt(last, "A").length === 1 && cartHas(last, "A", "book"),
  },

  "undone-removal": {
    title: "Ben's addition undoes Ann's removal",
    question: "Can two shoppers bring back an item that one of them removed?",
    settings: { shows: "tree", clients: 2 },
    without: ["usual"],
    watch: "Ann will remove the book while Ben adds a pen. Watch the cart after both versions are merged.",
    steps: 40,
    script: [
      ...bookEverywhere,
      ...readSteps("B", "A"),
      cue.request("A", { type: "remove", item: "book" }),
      cue.request("B", { type: "add" }),
      cue.deliver("Store", "A", "B"),
      cue.deliver("Store", "B", "A"),
      cue.deliver("Stored", "B", "A"),
      cue.deliver("Stored", "A", "B"),
      ...readSteps("A", "B"),
      cue.request("A", { type: "merge" }),
    ],
    moments: removalMoments,
    claim: "The book is back, because Ben's version still had it, and the merge keeps every item of every version.",
    shows: (last) => versionsAt(last, "A").length === 1 && cartHas(last, "A", "book"),
  },

  "node-away": {
    title: "A write while a replica is down",
    question: "Can a write succeed while one of its replicas is down?",
    premise: "The cart belongs on A, B and C, but A is down. D holds a copy on its behalf.",
    opens: true,
    poster: "hint",
    without: ["usual"],
    watch: "A will crash before a client updates the cart. Watch which node holds A's replica in the meantime.",
    steps: 30,
    script: [
      cue.crash("A"),
      cue.request("B", { type: "add" }),
      cue.drop("Store", "B", "A"),
      cue.deliver("Store", "B", "C"),
      cue.deliver("Stored", "C", "B"),
      cue.timer("B"),
      cue.deliver("Store", "B", "D"),
      cue.deliver("Stored", "D", "B"),
      cue.restart("A"),
      cue.timer("D"),
    ],
    moments: {
      complete: {
        title: "The write completes without A",
        when: ({ recorded }) => recorded.some(({ type }) => type === "answer"),
      },
      hint: {
        title: "D stands in for A, so that there are three copies",
        when: ({ stateOf }) => stateOf("D").hints.length === 1,
      },
      returned: {
        title: "A has restarted and receives the write that it missed",
        when: (after) => cartHas(after, "A", "pen"),
      },
    },
    claim:
      "The write succeeded while A was down. In this sloppy quorum, D kept the third copy until A had received it, which is hinted handoff.",
    tryNext: { text: "See what a sloppy quorum costs", scenario: "no-overlap" },
    shows: (last) => cartHas(last, "A", "pen"),
  },

  "no-overlap": {
    title: "A read misses a completed write",
    poster: "stale",
    question: "Can a read miss a write that has succeeded?",
    premise:
      "The book is saved on A and B, but A crashes and C's copy is delayed. C and D answer a read first, so the cart comes back empty.",
    settings: { shows: "row" },
    without: ["usual"],
    watch:
      "A and B will store the book, completing the write, and then A will crash. Watch which nodes serve the read at C.",
    steps: 9,
    script: [
      cue.request("A", { type: "add" }),
      cue.deliver("Store", "A", "B"),
      cue.deliver("Stored", "B", "A"),
      cue.crash("A"),
      cue.request("C", { type: "read" }),
      cue.timer("C"),
      cue.deliver("Ask", "C", "D"),
      cue.deliver("Versions", "D", "C"),
    ],
    moments: {
      complete: {
        title: "The write completes",
        when: ({ recorded }) => recorded.some(({ type }) => type === "answer"),
      },
      stale: {
        title: "C's client does not see the book",
        when: ({ node, recorded }) => node === "C" && recorded.some(({ type }) => type === "answer"),
      },
    },
    claim:
      "The read missed the book even though R + W > N. The write went to A and B but the read to C and D, because sloppy quorums need not overlap.",
    tryNext: { text: "Try the same under a strict quorum", scenario: "goal-miss" },
    shows: (last) => last.operations.some(({ kind, output }) => kind === "read" && output === ""),
  },

  "missed-write": {
    title: "A read overlaps a write",
    question: "Can a replica that missed a write still serve a read?",
    settings: { shows: "replicas" },
    without: ["usual"],
    watch: "C will miss Ann's lamp, and Cleo will then ask C for the cart. Watch where C finds the lamp.",
    steps: 12,
    script: byQuorums(missedWriteScript),
    moments: {
      stored: { title: "A, B and C store the book", when: (after) => cartHas(after, "C", "book") },
      missed: missedWrite,
      read: answeredAt("C", "read", "Cleo sees the lamp"),
    },
    claim:
      "The write used A and B, and the read used B and C. Any two of three replicas include one that has the lamp.",
    tryNext: { text: "Let a read wait for one replica only", breakRule: "overlap" },
    shows: (last) => last.operations.at(-1)?.output === "book, lamp",
  },

  "stand-ins": {
    title: "A write that needs a stand-in",
    question: "Can a write succeed while two of its three replicas are down?",
    poster: "saved",
    without: ["usual"],
    watch: "B and C will crash before Ann adds a lamp. Watch who stores it, and what Cleo reads when they return.",
    steps: 26,
    script: byQuorums(standInsScript),
    moments: {
      alone: {
        title: "Only A has the lamp",
        when: ({ kind, envelope }) => kind === "drop" && envelope?.to === "C",
      },
      saved: answeredAt("A", "write", "With D's copy, the write is complete"),
      hinted: {
        title: "There are three copies again",
        when: (step) => receives("Stored")(step) && step.envelope?.from === "E",
      },
      asked: { title: "Cleo asks C for the cart", when: ({ request }) => request?.type === "read" },
      stale: staleRead,
      home: { title: "B and C have the lamp", when: (after) => cartHas(after, "C", "lamp") },
    },
    claim:
      "The write completed on A and a stand-in, so a read from B and C missed it. The stand-ins then handed their copies over.",
    tryNext: { text: "Let two clients write concurrently", scenario: "five-versions" },
    shows: (last) => last.operations.at(-1)?.output === "book" && ["B", "C"].every((id) => cartHas(last, id, "lamp")),
  },

  placement: {
    title: "One cart on the ring",
    question: "Where does a cart live?",
    settings: { clients: 1, writes: 1, oneList: true },
    without: ["usual"],
    watch: "The first node after the key coordinates a write. Watch which nodes store the cart.",
    script: [
      cue.bySetting("first", {
        ...Object.fromEntries(["A", "B", "C", "D", "E"].map((id) => [id, addAt(id)])),
        // Until F joins, its keys belong to A.
        F: cue.bySetting("nodes", { 5: addAt("A"), 6: addAt("F") }),
      }),
    ],
    claim: "A, B and C store the cart, because they are the first three nodes clockwise from its key.",
    tryNext: { text: "Write while a replica is down", scenario: "node-away" },
    shows: (last) => ["A", "B", "C"].every((id) => cartHas(last, id, "book")),
  },

  "early-read": {
    title: "A write from an old cart",
    question: "Do two writes conflict if one finishes before the other starts?",
    settings: { shows: "tree" },
    without: ["usual"],
    watch: "Cleo will read before Ben adds a pen, and add a cup well after it. Watch whether her clock covers his.",
    script: writesFromOneCart,
    moments: { conflict: conflictMoment },
    claim: "Cleo wrote after Ben had finished, but she had not seen his pen, so the two versions are concurrent.",
    tryNext: { text: "See the two versions merged", scenario: "five-versions" },
    shows: (last) => versionsAt(last, "B").length === 2,
  },

  "merged-cart": {
    title: "The next reader merges two carts",
    question: "Who settles a conflict that every replica has stored?",
    settings: { shows: "tree" },
    without: ["usual"],
    watch: "Every replica will hold two concurrent carts. Watch what Ann reads, and what she writes back.",
    script: [...writesFromOneCart, ...readSteps("A", "B"), cue.request("A", { type: "merge" })],
    moments: { conflict: conflictMoment, merged: mergedMoment },
    claim: "Ann's read returned both carts, and the one that she wrote back supersedes them.",
    tryNext: { text: "Keep only one of two conflicting versions", breakRule: "clocks" },
    shows: (last) => mergedCartItems(versionsAt(last, "A")).length === 4 && versionsAt(last, "A").length === 1,
  },

  "read-repair": {
    title: "A missed write, and its repair",
    question: "How can a read repair a stale replica?",
    settings: { shows: "replicas" },
    without: ["usual"],
    watch: "C will miss a write, and will then be the last to answer a read. Watch what A does with C's late reply.",
    script: [...writeThatMissesC, ...readSteps("A", "B", "C")],
    moments: {
      missed: missedWrite,
      stale: { title: "A finds that C is stale", when: sends("Repair") },
      repaired: repairedMoment,
    },
    claim:
      "A answered its client after two replies, but still used the third to update C's stale replica. This is read repair.",
    shows: (last) => cartHas(last, "C", "book") && last.steps.some(receives("Repair")),
    tryNext: { text: "Repair a cart that nobody reads", scenario: "anti-entropy" },
  },

  "anti-entropy": {
    title: "Anti-entropy",
    question: "How does a replica catch up if nobody reads the key?",
    settings: { antiEntropy: true },
    without: ["usual"],
    watch: "C will miss a write, and nobody will read the cart. Watch how C catches up.",
    steps: 7,
    script: [...writeThatMissesC, cue.timer("C"), cue.deliver("Sync", "C", "A"), cue.deliver("SyncReply", "A", "C")],
    moments: {
      missed: missedWrite,
      repaired: repairedMoment,
    },
    claim:
      "The replicas converged without a read. Periodic comparison is what makes Dynamo eventually consistent when messages are lost.",
    shows: (last) => ["A", "B", "C"].every((id) => cartHas(last, id, "book")),
    tryNext: { text: "Let two clients write concurrently", scenario: "five-versions" },
  },

  "sloppy-read": {
    title: "A read misses the stand-ins",
    question: "Does R + W > N help if the write went to stand-ins?",
    settings: { shows: "row" },
    without: ["usual"],
    watch:
      "B and C will crash before Ann adds a lamp, and return before Cleo reads. Watch which nodes each one counts.",
    steps: 20,
    script: byQuorums(sloppyReadScript),
    moments: { stale: staleRead },
    claim: "The write counted A and D, and the read counted B and C. Sloppy quorums need not overlap.",
    tryNext: { text: "See the stand-ins hand their copies over", scenario: "stand-ins" },
    shows: (last) => last.operations.at(-1)?.output === "book",
  },

  "goal-miss": {
    title: "Goal: make a read miss a write",
    steps: 0,
    settings: { nodes: 4, clients: 2, writes: 1, reads: 1, crashes: 0, drops: 0, cuts: 0, shows: "tree" },
    watch: "You choose every step: who writes, who reads and which messages arrive.",
    goal: {
      title: "Add an item to the cart, then read a cart without it.",
      property: "shown",
      hint: "Try it by hand, then run the checker. Then switch off a rule and try again.",
    },
    claim: "No client has written to the cart yet.",
    tryNext: { text: "Switch to a sloppy quorum", breakRule: "usual" },
    shows: (last) =>
      last.steps.length === 0 && Object.keys(last.states).every((id) => versionsAt(last, id).length === 0),
  },
};

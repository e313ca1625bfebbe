// The CRDT scenarios. Figure numbers refer to RR-7506.
import { cue, type NodeId, request, type Scenario, type Step, type World } from "../lab-kit";
import { valueText } from "./protocol";
import type { CrdtTypes } from "./state";

type CrdtWorld = World<CrdtTypes>;

const valueAt = ({ states }: CrdtWorld, id: NodeId): string => (states[id] ? valueText(states[id]) : "");
const allShow = (world: CrdtWorld, text: string): boolean =>
  Object.keys(world.states).every((id) => valueAt(world, id) === text);

const requestAdd = (id: NodeId) => cue.request(id, { type: "add" });
const requestRemove = (id: NodeId) => cue.request(id, { type: "remove" });
const deliverChange = (from: NodeId, ...to: readonly NodeId[]) => to.map((id) => cue.deliver("Change", from, id));

/** Figures 11 and 14 share this schedule. */
const addWhileRemoving = [
  requestAdd("R1"),
  requestAdd("R2"),
  requestRemove("R1"),
  ...deliverChange("R2", "R1", "R3"),
  ...deliverChange("R1", "R3", "R3", "R2", "R2"),
];
const isRemoval = ({ node, message }: Step<CrdtTypes>): boolean =>
  node === "R3" && message?.type === "Change" && message.change.does === "remove";

const removalDuringAddition = [
  requestAdd("R1"),
  requestAdd("R2"),
  requestRemove("R1"),
  ...deliverChange("R2", "R1"),
  ...deliverChange("R1", "R2", "R2"),
];

const bothPayIn = [cue.request("R1", { type: "raise" }), cue.request("R2", { type: "raise" })];
const deliverState = (from: NodeId, to: NodeId) => cue.deliver("State", from, to);

export const scenarios: Readonly<Record<string, Scenario<CrdtTypes>>> = {
  "plain-set": {
    title: "An ordinary set (Figure 11)",
    question: "Does the order of updates change a shared list?",
    premise: "Ann removed milk before Ben's addition reached her. Cleo gets the same three updates in another order.",
    spotlight: { on: "R3 update α2", text: "For Cleo, the removal comes last" },
    settings: { type: "ordinary" },
    watch:
      "Ann adds and removes milk while Ben concurrently adds it. Watch Ann and Cleo receive the same updates in different orders.",
    steps: 9,
    script: addWhileRemoving,
    moments: {
      removed: {
        title: "Ann has removed milk, and Ben has added it",
        when: (after) =>
          valueAt(after, "R1") === "{}" && valueAt(after, "R2") === "{milk}" && after.stateOf("R1").known.length === 2,
      },
      differ: { title: "Ann and Cleo have the same updates but have diverged", when: isRemoval },
    },
    predictions: {
      same: {
        ask: "Ann has applied all three updates and has milk. Cleo is about to receive her last one, the removal. What will Cleo have?",
        when: isRemoval,
        answers: [
          { text: "Milk, like Ann.", holds: (after) => valueAt(after, "R3") === "{milk}" },
          {
            text: "Nothing.",
            reason: "Ann applied Ben's addition after the removal, whereas Cleo applies the removal last.",
            holds: (after) => valueAt(after, "R3") === "{}",
          },
        ],
      },
    },
    claim:
      "Every update has arrived, yet Ann has milk and Cleo has none. Adding and removing do not commute, so an ordinary set can diverge for good.",
    tryNext: { text: "Replay the updates on an OR-Set", scenario: "observed-remove" },
    shows: (last) =>
      last.inFlight.every(({ message }) => message.type === "Ack") &&
      valueAt(last, "R1") === "{milk}" &&
      valueAt(last, "R3") === "{}",
  },

  "observed-remove": {
    title: "An OR-Set (Figure 14)",
    question: "What if one person removes what another has just added?",
    premise:
      "Ann added milk to a shared list and removed it again, while Ben added it too. Cleo has both additions so far.",
    spotlight: { on: "R3 update α2", text: "Will Ann's removal take Ben's milk too?" },
    settings: { type: "or-set" },
    watch:
      "Ann will add and remove milk while Ben adds it too. An observed-remove set (OR-Set) tags each addition, which keeps Ann's milk apart from Ben's.",
    steps: 9,
    script: addWhileRemoving,
    moments: {
      spared: { title: "The removal leaves Ben's milk alone", when: isRemoval },
      converged: {
        title: "Every replica has applied all three updates",
        when: ({ states }) => Object.values(states).every(({ known }) => known.length === 3),
      },
    },
    predictions: {
      tags: {
        ask: "Cleo holds both Ann's milk and Ben's. Now Ann's removal arrives. What will Cleo have?",
        when: isRemoval,
        answers: [
          { text: "Nothing.", holds: (after) => valueAt(after, "R3") === "{}" },
          {
            text: "Milk.",
            reason: "Ann had seen only her own milk when she removed it, so Ben's survives.",
            holds: (after) => valueAt(after, "R3") === "{milk}",
          },
        ],
      },
    },
    claim:
      "The list is a CRDT: each replica changes it without asking the others, yet all converge. A removal deletes only the additions that its author has seen, so milk stays in any delivery order.",
    tryNext: { text: "Let a removal delete every tag", breakRule: "tags" },
    shows: (last) => allShow(last, "{milk}"),
  },

  "shopping-list": {
    title: "A shared shopping list",
    poster: "removed",
    question: "Can two replicas agree without asking each other first?",
    premise:
      "Ann adds milk to a shared list and removes it again. Meanwhile Ben adds milk to his copy. Their lists now differ.",
    spotlight: { on: "R2 value", text: "Should milk stay on the list?" },
    opens: true,
    settings: { type: "or-set", nodes: 2, retransmit: false },
    watch:
      "Ann and Ben each keep a copy of a shopping list; both will add milk, and Ann will remove it again before hearing from Ben.",
    steps: 6,
    script: removalDuringAddition,
    moments: {
      removed: { title: "Ann has not seen Ben's milk", when: (step) => step.request?.type === "remove" },
      converged: {
        title: "Both replicas have applied all three updates",
        when: ({ states }) => Object.values(states).every(({ known }) => known.length === 3),
      },
    },
    claim:
      "Both lists end up with milk, although the updates arrived in different orders. A removal names the additions that it cancels, so it does the same thing everywhere.",
    tryNext: { text: "Try the same with an ordinary set", scenario: "plain-set" },
    shows: (last) => allShow(last, "{milk}") && last.stateOf("R2").known.length === 3,
  },

  swallowed: {
    title: "A set that swallows an addition (Figure 13)",
    question: "Is a set that converges always a sensible one?",
    settings: { type: "pn-set" },
    watch: "Ann and Cleo concurrently remove milk, and then Cleo adds it again. Watch the element's counter.",
    steps: 10,
    script: [
      requestAdd("R1"),
      ...deliverChange("R1", "R3", "R2"),
      requestRemove("R1"),
      requestRemove("R3"),
      ...deliverChange("R1", "R3", "R2"),
      requestAdd("R3"),
      ...deliverChange("R3", "R2", "R1", "R2", "R1"),
    ],
    moments: {
      below: {
        title: "The counter falls to −1",
        when: (after) => after.stateOf("R3").payloads["pn-set"] === -1,
      },
      zero: {
        title: "Cleo adds milk, but the set stays empty",
        when: (step) => step.node === "R3" && step.request?.type === "add" && valueAt(step, "R3") === "{}",
      },
    },
    claim:
      "The replicas converge on an empty set, even though the last update added milk. Convergence does not guarantee a sensible result.",
    tryNext: { text: "Overdraw a counter", scenario: "last-euro" },
    shows: (last) => allShow(last, "{}"),
  },

  tombstone: {
    title: "A removal leaves a tombstone",
    question: "What stops a late addition from undoing a removal?",
    premise: "Ann and Ben both add milk. Ann removes it again before she hears from Ben.",
    settings: { type: "2p-set", nodes: 2 },
    watch: "Ben's addition reaches Ann after her removal. Watch whether milk returns.",
    steps: 6,
    script: removalDuringAddition,
    moments: {
      removed: { title: "Ann removes milk", when: (step) => step.request?.type === "remove" },
      ignored: {
        title: "Ben's addition arrives, and Ann's set stays empty",
        when: (step) => step.node === "R1" && step.message?.type === "Change" && valueAt(step, "R1") === "{}",
      },
    },
    claim:
      "The tombstone outweighs every addition, so both replicas end up empty. The price is that milk can never be added again.",
    tryNext: { text: "Remove without leaving a tombstone", breakRule: "tombstones" },
    shows: (last) => allShow(last, "{}"),
  },

  "removed-for-ever": {
    title: "A removal is permanent",
    question: "Can a 2P-Set take an element back?",
    settings: { type: "2p-set", nodes: 2, retransmit: false },
    watch: "Ann adds milk, Ben removes it, and Ann adds it again. Watch her list.",
    steps: 5,
    script: [
      requestAdd("R1"),
      ...deliverChange("R1", "R2"),
      requestRemove("R2"),
      ...deliverChange("R2", "R1"),
      requestAdd("R1"),
    ],
    moments: {
      removed: { title: "Ben removes milk", when: (step) => step.request?.type === "remove" },
    },
    claim: "Ben's tombstone carried the removal to Ann, and it also cancels every later addition.",
    tryNext: { text: "Remove without leaving a tombstone", breakRule: "tombstones" },
    shows: (last) => allShow(last, "{}") && last.stateOf("R1").known.length === 3,
  },

  "one-number": {
    title: "A counter that is a single number",
    question: "Can two replicas merge a plain number?",
    settings: { type: "counter", nodes: 2, retransmit: false, shows: "lattice" },
    without: ["own"],
    watch: "Ann and Ben each add 1 to a shared number, and merge by keeping the larger. Watch the total.",
    steps: 4,
    script: [...bothPayIn, deliverState("R2", "R1"), deliverState("R1", "R2")],
    moments: {
      paid: { title: "Each replica reads 1", when: ({ node, kind }) => kind === "request" && node === "R2" },
    },
    claim: "Both replicas settle on 1 after two increments. A single number cannot say whose increments it includes.",
    tryNext: { text: "Give each replica its own count", scenario: "repeated-state" },
    shows: (last) => allShow(last, "1"),
  },

  "repeated-state": {
    title: "A state arrives twice",
    question: "Does a repeated message count twice?",
    settings: { type: "counter", nodes: 2, retransmit: false, shows: "lattice" },
    watch: "Ann and Ben each add 1 to their own count. Watch Ben merge Ann's state twice.",
    steps: 6,
    script: [
      ...bothPayIn,
      deliverState("R2", "R1"),
      cue.duplicate("State", "R1", "R2"),
      deliverState("R1", "R2"),
      deliverState("R1", "R2"),
    ],
    moments: {
      merged: { title: "Both replicas read 2", when: (after) => allShow(after, "2") },
    },
    claim: "Merging takes the maximum of each replica's count, so the second copy of Ann's state changes nothing.",
    tryNext: { text: "Merge by adding the counts", breakRule: "merge" },
    shows: (last) => allShow(last, "2") && last.inFlight.length === 0,
  },

  "last-euro": {
    title: "Two people spend the last euro",
    poster: "spent",
    question: "Can two people spend the same last euro?",
    premise: "Cleo has paid one euro into a shared account. Ann and Ben each spend it before hearing from the other.",
    spotlight: { on: "R3 value", text: "One euro, with two withdrawals on the way" },
    settings: { type: "counter" },
    watch: "Cleo deposits one euro, and Ann and Ben concurrently spend it. Watch the balance.",
    schedule: [
      request(0, "R3", { type: "raise" }),
      request(100, "R1", { type: "lower" }),
      request(105, "R2", { type: "lower" }),
    ],
    moments: {
      spent: {
        title: "Ann and Ben have both spent the euro",
        when: ({ node, kind }) => kind === "request" && node === "R2",
      },
      "minus-one": {
        title: "The balance is −1",
        when: (after) => Object.keys(after.states).some((id) => valueAt(after, id) === "−1"),
      },
      agreed: { title: "Every replica reads −1", when: (after) => allShow(after, "−1") },
    },
    claim:
      "The replicas converge on −1, although each checked the balance before spending. Checking a local balance cannot enforce a global invariant.",
    tryNext: { text: "Share one count among all replicas", breakRule: "own" },
    shows: (last) => allShow(last, "−1"),
  },

  "last-writer": {
    title: "The last writer wins",
    question: "What becomes of concurrent writes to a register?",
    settings: { type: "lww-register" },
    watch: "Ann, Ben and Cleo concurrently write 1, 2 and 3. Watch which values disappear.",
    schedule: ["R1", "R2", "R3"].map((id, at) => request(at, id, { type: "write", value: String(at + 1) })),
    moments: {
      lost: {
        title: "Ann's write is overwritten",
        when: (after) => valueAt(after.previous, "R1") === "1" && valueAt(after, "R1") !== "1",
      },
    },
    claim: "The replicas converge on 3 by silently discarding the other two writes.",
    tryNext: { text: "Keep all concurrent writes instead", scenario: "book-returns" },
    shows: (last) => allShow(last, "3"),
  },

  "book-returns": {
    title: "A deleted book returns (Figure 10)",
    question: "Can a multi-value register serve as a shopping cart?",
    settings: { type: "mv-register" },
    watch:
      "Ann adds book 2 to a cart that holds book 1, while Cleo replaces book 1 with book 3. Watch the merged cart.",
    schedule: [
      request(0, "R1", { type: "write", value: "1" }),
      request(100, "R1", { type: "write", value: "1, 2" }),
      request(105, "R3", { type: "write", value: "3" }),
    ],
    moments: {
      deleted: { title: "Cleo deletes book 1", when: (after) => valueAt(after, "R3") === "{3}" },
      back: {
        title: "Book 1 is back",
        when: (after) => Object.keys(after.states).some((id) => valueAt(after, id) === "{1, 2, 3}"),
      },
    },
    claim:
      "Keeping both concurrent versions loses no addition, but it resurrects book 1, which Cleo had deleted. A register is a poor substitute for a set.",
    tryNext: { text: "See how an OR-Set handles removals", scenario: "observed-remove" },
    shows: (last) => allShow(last, "{1, 2, 3}"),
  },

  "lost-update": {
    title: "A lost update is retransmitted",
    question: "What if a removal arrives before its addition?",
    settings: { type: "or-set", retransmit: true },
    watch:
      "Ann's addition is lost on its way to Cleo, and then Ben removes milk. Watch what Cleo does with the removal.",
    steps: 12,
    script: [
      requestAdd("R1"),
      cue.drop("Change", "R1", "R3"),
      ...deliverChange("R1", "R2"),
      cue.deliver("Ack", "R2", "R1"),
      requestRemove("R2"),
      ...deliverChange("R2", "R1", "R3"),
      cue.deliver("Ack", "R1", "R2"),
      cue.deliver("Ack", "R3", "R2"),
      cue.timer("R1"),
      ...deliverChange("R1", "R3"),
      cue.deliver("Ack", "R3", "R1"),
    ],
    moments: {
      buffered: { title: "Cleo buffers the removal", when: isRemoval },
      resent: { title: "Ann retransmits the addition", when: ({ kind }) => kind === "timer" },
      converged: {
        title: "Cleo applies both updates in causal order",
        when: ({ stateOf }) => stateOf("R3").known.length === 2,
      },
    },
    claim:
      "Cleo held back the removal until the addition had been retransmitted, so the replicas converged. Operation-based types depend on reliable, causal delivery.",
    tryNext: { text: "Apply operations as soon as they arrive", breakRule: "causal" },
    shows: (last) => allShow(last, "{}") && last.stateOf("R3").known.length === 2,
  },

  "goal-differ": {
    title: "Goal: make two replicas diverge",
    steps: 0,
    settings: { type: "ordinary", nodes: 2, changes: 2, retransmit: false, drops: 0, duplicates: 0 },
    watch: "You control this run. Add and remove milk, and choose when each message arrives.",
    goal: {
      title: "Deliver the same updates to both replicas, but leave their sets different.",
      property: "same",
      hint: "Have one replica remove milk while the other adds it. Then try the same with another set type.",
    },
    claim: "Both sets start empty, and the rest is up to you.",
    tryNext: { text: "Watch an ordinary set diverge", scenario: "plain-set" },
    shows: (last) => last.steps.length === 0 && allShow(last, "{}"),
  },
};

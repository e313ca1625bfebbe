// The chain replication scenarios. Figure numbers refer to the paper.
import { cue, type Envelope, type NodeId, receives, request, type Scenario, type Step, type World } from "../lab-kit";
import { type ChainTypes, lastUpdate, master } from "./state";

const requestUpdate = (id: NodeId) => cue.request(id, { type: "update" });
const requestRead = (id: NodeId) => cue.request(id, { type: "read" });
/** Forwards a server's pending updates and delivers them. */
const forwardUpdates = (from: NodeId, to: NodeId) => [cue.timer(from), cue.deliver("Update", from, to)];
const deliverAck = (from: NodeId, to: NodeId) => cue.deliver("Acknowledgement", from, to);
const deliverCrashNotice = (id: NodeId) => cue.deliver("Crashed", id, master);
const crashAndBypassB = [
  cue.crash("B"),
  deliverCrashNotice("B"),
  cue.deliver("NewPredecessor", master, "C"),
  cue.deliver("LastUpdate", "C", master),
  cue.deliver("NewSuccessor", master, "A"),
];

const historyAt = ({ stateOf }: World<ChainTypes>, id: NodeId): string => stateOf(id).history.join(" ");
const isRead = (step: Step<ChainTypes>): boolean => step.request?.type === "read";
const isCrash = ({ kind }: Step<ChainTypes>): boolean => kind === "crash";
const sentUpdates = (sent: readonly Envelope<ChainTypes>[]): string =>
  sent.flatMap(({ message }) => (message.type === "Update" ? message.updates : [])).join(" ");

const firstUpdate = [
  requestUpdate("A"),
  ...forwardUpdates("A", "B"),
  requestRead("C"),
  ...forwardUpdates("B", "C"),
  requestRead("C"),
  deliverAck("C", "B"),
  deliverAck("B", "A"),
];
const secondUpdateAtB = [...firstUpdate, requestUpdate("A"), ...forwardUpdates("A", "B")];
const crashed = { title: "The server crashes", when: isCrash };

const readAtNewTail = [
  cue.crash("C"),
  deliverCrashNotice("C"),
  cue.deliver("NewSuccessor", master, "B"),
  requestRead("B"),
];

export const scenarios: Readonly<Record<string, Scenario<ChainTypes>>> = {
  "one-update": {
    title: "One update and two queries (Figure 2)",
    question: "When does an update become visible to readers?",
    premise: "Updates enter at A and pass down the chain. “buy tea” has reached B, but readers ask C.",
    watch:
      "A writer sends the update “buy tea” to the head, A, while a reader queries the tail, C. Watch when the update becomes visible.",
    steps: 9,
    schedule: [
      request(0, "A", { type: "update", update: 1 }),
      request(25, "C", { type: "read" }),
      request(80, "C", { type: "read" }),
    ],
    moments: {
      read: { title: "A query arrives while the update is pending", when: isRead },
      complete: { title: "The update is complete", when: receives("Update", "C") },
      seen: {
        title: "The next query sees the update",
        meanwhile: "The acknowledgement travels back, so B and A drop the copies that they kept for resending.",
        when: (step) => isRead(step) && historyAt(step, "C") === "1",
      },
    },
    predictions: {
      early: {
        ask: "A and B have applied “buy tea”, but it has not yet reached C. What does the reader see if it queries C now?",
        when: isRead,
        answers: [
          { text: "“buy tea”.", holds: (step) => lastUpdate(step.stateOf("C")) === 1 },
          {
            text: "No updates.",
            reason: "The update is still pending: if A and B crashed now, it would be lost.",
            holds: (step) => lastUpdate(step.stateOf("C")) === 0,
          },
        ],
      },
    },
    claim:
      "The update became visible only when it reached the tail, by which time every server had it. A query therefore never sees an update that a crash could undo.",
    tryNext: { text: "Crash the middle server", scenario: "middle-crashes" },
    shows: (run) => ["A", "B", "C"].every((id) => historyAt(run, id) === "1"),
  },

  "middle-crashes": {
    title: "The middle server crashes (Figure 3)",
    poster: "crashed",
    question: "What happens to the updates inside a server that crashes?",
    premise: "B has crashed before passing “paid” and “packed” on to C. The writer is still waiting.",
    watch: "B receives “paid” and “packed” but crashes before forwarding them. Watch how they reach C.",
    steps: 17,
    script: [
      requestUpdate("A"),
      ...forwardUpdates("A", "B"),
      ...forwardUpdates("B", "C"),
      deliverAck("C", "B"),
      deliverAck("B", "A"),
      requestUpdate("A"),
      requestUpdate("A"),
      ...forwardUpdates("A", "B"),
      ...crashAndBypassB,
      cue.deliver("Update", "A", "C"),
    ],
    moments: {
      crashed: { title: "B crashes, holding “paid” and “packed”", when: isCrash },
      missing: { title: "A resends what C has missed", when: receives("NewSuccessor", "A") },
      repaired: { title: "C has every update", when: (step) => historyAt(step, "C") === "1 2 3" },
    },
    predictions: {
      first: {
        ask: "B crashed while holding “paid” and “packed”. A now learns that its new successor, C, has only “buy tea”. What does A send to C?",
        when: receives("NewSuccessor", "A"),
        answers: [
          { text: "Nothing until a client sends a new update.", holds: ({ sent }) => sent.length === 0 },
          {
            text: "“paid” and “packed”.",
            reason: "A keeps every update in its Sent list until the tail acknowledges it, so nothing was lost with B.",
            holds: ({ sent }) => sentUpdates(sent) === "2 3",
          },
          { text: "All three updates.", holds: ({ sent }) => sentUpdates(sent) === "1 2 3" },
        ],
      },
    },
    claim: "No update was lost with B, because A kept each one in its Sent list until the tail had acknowledged it.",
    tryNext: { text: "Skip the missing updates", breakRule: "missing" },
    shows: (run) => historyAt(run, "C") === "1 2 3",
  },

  "head-crashes": {
    title: "The head crashes",
    question: "What happens to an update when the head crashes?",
    watch: "A receives an update but crashes before forwarding it. Watch what happens to the update.",
    steps: 7,
    script: [
      requestUpdate("A"),
      cue.crash("A"),
      deliverCrashNotice("A"),
      cue.deliver("NewPredecessor", master, "B"),
      requestUpdate("B"),
      ...forwardUpdates("B", "C"),
    ],
    moments: {
      lost: { title: "B becomes the head without the update", when: receives("NewPredecessor", "B") },
      again: { title: "The client retries", when: ({ kind, node }) => kind === "request" && node === "B" },
    },
    claim:
      "The update died with the head before its client had a reply, so the client sent a new request to B. Losing a pending update does not violate consistency.",
    tryNext: { text: "Crash the tail", scenario: "tail-crashes" },
    shows: (run) => run.stateOf("C").history.length === 1 && run.operations[0]?.returned === undefined,
  },

  "tail-crashes": {
    title: "The tail crashes",
    question: "What happens to an update when the tail crashes?",
    watch: "A and B apply an update, but C crashes before receiving it. Watch when the update completes.",
    steps: 7,
    script: [requestUpdate("A"), ...forwardUpdates("A", "B"), ...readAtNewTail],
    moments: {
      crashed: { title: "C crashes without the update", when: isCrash },
      complete: { title: "B becomes the tail, completing the update", when: receives("NewSuccessor", "B") },
      read: { title: "A query at B sees the update", when: isRead },
    },
    claim:
      "The update completed the moment B became the tail. A server always has everything that its successor had, so losing the tail loses no data.",
    tryNext: { text: "Remove a tail that is still running", scenario: "wrong-removal" },
    shows: (run) => run.stateOf("B").next === null && historyAt(run, "B") === "1",
  },

  "early-answer": {
    title: "The head replies too early",
    question: "Why can't the head confirm an update?",
    without: ["tailReplies"],
    watch: "A confirms an update before C has it. Watch what the next query returns.",
    steps: 2,
    script: [requestUpdate("A"), requestRead("C")],
    moments: { violated: { title: "A client misses a confirmed update", when: isRead } },
    claim:
      "The head confirmed an update that the next query could not see. Only the tail knows that an update has reached every server.",
    tryNext: { text: "Let any server answer queries", scenario: "reads-anywhere" },
    shows: (run) => historyAt(run, "C") === "",
  },

  "reads-anywhere": {
    title: "Any server answers queries",
    question: "Why must every query go to the tail?",
    without: ["tailReads"],
    watch: "One client queries A, and then another queries B. Watch an update appear and disappear.",
    steps: 3,
    script: [requestUpdate("A"), requestRead("A"), requestRead("B")],
    moments: {
      seen: { title: "The first query sees the update", when: isRead },
      violated: {
        title: "The second query does not",
        when: (step) => isRead(step) && step.node === "B",
      },
    },
    claim:
      "The update appeared at A and then vanished at B. Every server but the tail can hold pending updates, so reading from them sacrifices strong consistency.",
    tryNext: { text: "Leave a gap during a repair", scenario: "gap" },
    shows: (run) => historyAt(run, "A") === "1" && historyAt(run, "B") === "",
  },

  gap: {
    title: "Missing updates are not resent",
    poster: "violated",
    question: "What if a repaired chain skips an update?",
    premise: "B crashed while holding “buy tea”. C now has the payment, but not the order that came before it.",
    without: ["missing"],
    watch: "B crashes while holding “buy tea”, and A forwards only new updates to C. Watch what a query returns.",
    steps: 12,
    script: [
      requestUpdate("A"),
      ...forwardUpdates("A", "B"),
      ...crashAndBypassB,
      requestUpdate("A"),
      ...forwardUpdates("A", "C"),
      requestRead("C"),
    ],
    moments: { violated: { title: "A client reads “paid” without “buy tea”", when: isRead } },
    claim:
      "C applied “paid” without “buy tea” and served a state that never existed. A repair must fill the gap before anything new is forwarded.",
    tryNext: { text: "Watch the correct repair", scenario: "middle-crashes" },
    shows: (run) => historyAt(run, "C") === "2",
  },

  "wrong-removal": {
    title: "The master removes a live server",
    poster: "old",
    question: "What if the master is wrong about a crash?",
    premise: "The master declared C dead, so C gets no more updates. But it is alive, and a reader still asks it.",
    spotlight: { on: "C 1", text: "The writer was told that this is saved" },
    without: ["crashed"],
    watch: "The master declares C dead although it is still running. Watch what a query at C returns.",
    steps: 6,
    script: [
      cue.request(master, { type: "remove", server: "C" }),
      cue.deliver("NewSuccessor", master, "B"),
      requestUpdate("A"),
      ...forwardUpdates("A", "B"),
      requestRead("C"),
    ],
    moments: {
      removed: { title: "The master removes C", when: ({ node }) => node === master },
      old: { title: "C serves a stale read", when: isRead },
    },
    claim:
      "C still believed that it was the tail, and served a stale read. Chain replication is safe only if the master is never wrong about a crash.",
    tryNext: { text: "Try to cause a stale read with every rule on", scenario: "goal-old" },
    shows: (run) => historyAt(run, "B") === "1" && historyAt(run, "C") === "",
  },

  flicker: {
    title: "An update appears and disappears",
    without: ["tailReads"],
    watch: "The reader queries the head and then the tail. Compare the two answers.",
    steps: 3,
    script: [requestUpdate("A"), requestRead("A"), requestRead("C")],
    claim: "The head showed an update that the tail had yet to receive, so the second query went back in time.",
    shows: (run) => historyAt(run, "A") === "1" && historyAt(run, "C") === "",
  },
  staircase: {
    title: "Several updates at once",
    watch: "Three updates follow each other down the chain. Compare each server with its predecessor.",
    steps: 13,
    script: [...secondUpdateAtB, requestUpdate("A")],
    moments: {
      early: { title: "A query arrives before the update", when: isRead },
      seen: { title: "The next query sees the update", when: (step) => isRead(step) && historyAt(step, "C") === "1" },
    },
    claim: "Each server's history is a prefix of its predecessor's, however many updates are in flight.",
    shows: (run) => ["A", "B", "C"].map((id) => historyAt(run, id)).join() === "1 2 3,1 2,1",
  },
  "payment-lost": {
    title: "The head crashes with a second update",
    watch: "A crashes before it forwards “paid”. Watch what the others keep.",
    steps: 13,
    script: [
      ...firstUpdate,
      requestUpdate("A"),
      cue.crash("A"),
      deliverCrashNotice("A"),
      cue.deliver("NewPredecessor", master, "B"),
    ],
    claim: "The confirmed update survived. The other died with the head, before anybody had seen it.",
    shows: (run) => run.stateOf("B").previous === null && historyAt(run, "B") === "1",
  },
  "payment-completed": {
    title: "The tail crashes before a second update",
    watch: "C crashes when “paid” has reached B. Watch what the writer is told.",
    steps: 16,
    script: [...secondUpdateAtB, ...readAtNewTail],
    moments: { crashed },
    claim: "B already had “paid”, so making it the tail completed the update.",
    shows: (run) => run.stateOf("B").next === null && historyAt(run, "B") === "1 2",
  },
  "payment-resent": {
    title: "The middle crashes, and the order continues",
    watch: "B crashes while holding “paid”. Watch the order in which “paid” and “packed” reach C.",
    steps: 22,
    script: [
      ...secondUpdateAtB,
      ...crashAndBypassB,
      cue.deliver("Update", "A", "C"),
      requestUpdate("A"),
      ...forwardUpdates("A", "C"),
      requestRead("C"),
    ],
    moments: {
      crashed,
      repaired: { title: "C has the missing update", when: (step) => historyAt(step, "C") === "1 2" },
    },
    claim: "A resent “paid” before it forwarded “packed”, so C's history has no gap.",
    shows: (run) => historyAt(run, "C") === "1 2 3",
  },
  "last-survivor": {
    title: "Two of three servers crash",
    watch: "B and C both crash. Watch what A does with the next update.",
    steps: 16,
    script: [
      ...firstUpdate,
      cue.crash("C"),
      cue.crash("B"),
      deliverCrashNotice("C"),
      deliverCrashNotice("B"),
      cue.deliver("NewSuccessor", master, "A"),
      requestUpdate("A"),
      requestRead("A"),
    ],
    moments: { alone: { title: "Only A is left", when: (step) => isCrash(step) && step.node === "B" } },
    claim: "Every confirmed update was on every server, so one survivor could carry on as both head and tail.",
    shows: (run) => run.stateOf("A").next === null && historyAt(run, "A") === "1 2",
  },
  "two-tails": {
    title: "A removed tail misses a payment",
    without: ["crashed"],
    watch:
      "The master removes C, which is still running. Compare what B tells the writer with what C tells the reader.",
    steps: 16,
    script: [
      ...firstUpdate,
      cue.request(master, { type: "remove", server: "C" }),
      cue.deliver("NewSuccessor", master, "B"),
      requestUpdate("A"),
      ...forwardUpdates("A", "B"),
      deliverAck("B", "A"),
      requestRead("C"),
    ],
    claim: "B confirmed “paid” as the new tail, while C still answered queries as the old one.",
    shows: (run) => historyAt(run, "B") === "1 2" && historyAt(run, "C") === "1",
  },
  undetected: {
    title: "A crash that the master has yet to detect",
    watch: "B crashes, and the master has not noticed. Watch which requests are still answered.",
    steps: 13,
    script: [...firstUpdate, cue.crash("B"), requestUpdate("A"), requestUpdate("A"), requestRead("C")],
    claim: "Queries are still answered, but no update can complete until the master removes B.",
    shows: (run) => historyAt(run, "A") === "1 2 3" && historyAt(run, "C") === "1",
  },

  "goal-old": {
    title: "Goal: a client misses an update",
    steps: 0,
    watch: "You control this run. Choose which server crashes, and when clients send updates and queries.",
    settings: { updates: 2, reads: 1, crashes: 1, rejoins: 0 },
    goal: {
      title: "Make a query miss an update, or return one out of order.",
      property: "oneCopy",
      hint: "Try it by hand, then run the checker. If it proves impossible, switch off a rule and try again.",
    },
    claim: "No update has been sent yet, and the rest is up to you.",
    tryNext: { text: "Let the head reply to updates", breakRule: "tailReplies" },
    shows: (run) => run.steps.length === 0 && historyAt(run, "A") === "",
  },
};

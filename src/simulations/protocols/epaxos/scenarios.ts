// The EPaxos scenarios.
import { crash, cue, type Moment, request, type Scenario, sends, type World } from "../lab-kit";
import { type Entry, entryOf, type EPaxos, type Request } from "./state";

const writeAt = (at: number, who: string, on: string) => request<Request>(at, who, { type: "write", on });
const entryAt = ({ stateOf }: World<EPaxos>, who: string, name: string): Entry => entryOf(stateOf(who), name);
const isCommitted = (world: World<EPaxos>, who: string, name: string): boolean =>
  entryAt(world, who, name).status === "committed";
const executedInOrder = ({ states, down }: World<EPaxos>, order: string): boolean =>
  Object.entries(states).every(([id, { done }]) => down.includes(id) || done.join(" ") === order);

const commitMoment = (title: string, who: string, name: string): Moment<EPaxos> => ({
  title,
  when: (step) => isCommitted(step, who, name),
});
const executedEverywhere = (count: number): Moment<EPaxos> => ({
  title: `All replicas have executed ${count} writes`,
  when: ({ states }) => Object.values(states).every((state) => state.done.length >= count),
});
const finalOrderMoment = (order: string): Moment<EPaxos> => ({
  title: "All replicas have executed the same writes in the same order",
  when: (step) => executedInOrder(step, order),
});

export const scenarios: Readonly<Record<string, Scenario<EPaxos>>> = {
  "no-leader": {
    title: "No leader",
    question: "Can servers commit writes without a leader?",
    premise: "California and Ireland each check with their nearest neighbour, then commit their own client's write.",
    spotlight: { on: "C1 at C", text: "No trip to a distant leader" },
    watch:
      "Replica A, in California, writes x and replica C, in Ireland, writes y, and each asks only its nearest neighbour whether it knows of a conflicting write. Watch both finish after one round trip.",
    poster: "everywhere",
    schedule: [writeAt(0, "A", "x"), writeAt(0, "C", "y")],
    moments: {
      committed: commitMoment("A's write is committed after one round trip", "A", "A1"),
      everywhere: {
        title: "The other replicas are told afterwards",
        when: ({ states }) => Object.values(states).every((state) => state.done.length === 2),
      },
    },
    claim:
      "Each replica committed its own write in one round trip, because its neighbour knew of no conflict. With a fixed leader, at least one of them would first have had to forward its write.",
    tryNext: { text: "Write the same key at two replicas", scenario: "same-thing" },
    shows: (run) =>
      ["A1", "C1"].every((name) => isCommitted(run, "A", name) && entryAt(run, "A", name).after.length === 0),
  },
  "same-thing": {
    title: "Two writes on the same key at once",
    question: "Who goes first when two replicas write the same key?",
    premise:
      "A and B write x at the same time, and there is no leader to order them. Every replica must still run both in the same order.",
    spotlight: { on: "B1 at B", text: "A cycle: each write depends on the other" },
    watch:
      "A and B both write x, each before it has heard of the other's write. Watch in which order the replicas execute them.",
    schedule: [writeAt(0, "A", "x"), writeAt(0, "B", "x")],
    moments: {
      circle: commitMoment("A's write is committed and depends on B's write", "A", "A1"),
      same: finalOrderMoment("A1 B1"),
    },
    predictions: {
      circle: {
        ask: "A's write depends on B's write, and B's write depends on A's write. What does a replica do when it knows both?",
        when: ({ states }) =>
          Object.values(states).some((state) =>
            ["A1", "B1"].every((name) => entryOf(state, name).status === "committed"),
          ),
        answers: [
          { text: "It waits for ever.", holds: ({ node, states }) => states[node ?? ""]?.done.length === 0 },
          {
            text: "It executes both, in an order given by a fixed rule.",
            reason:
              "Writes that depend on each other are ordered by their sequence numbers, and these are the same at every replica.",
            holds: ({ node, states }) => states[node ?? ""]?.done.length === 2,
          },
        ],
      },
    },
    claim:
      "A's write and B's write depend on each other, but every replica breaks the cycle in the same way and executes A's write first.",
    tryNext: { text: "Try it with five replicas", scenario: "second-round" },
    shows: (run) =>
      executedInOrder(run, "A1 B1") &&
      entryAt(run, "A", "A1").after.includes("B1") &&
      entryAt(run, "A", "B1").after.includes("A1"),
  },
  "second-round": {
    title: "Differing replies cost a second round trip",
    question: "What if replicas disagree about a conflict?",
    premise: "A asks B and D whether anyone else is writing x. It can commit at once only if their answers match.",
    spotlight: { on: "A1 at D", text: "D sees no conflict, but B does" },
    poster: "differ",
    settings: { replicas: 5 },
    steps: 60,
    watch:
      "There are five replicas. A and B both write x. Each asks two neighbours, and only one of them knows of the other write. Watch A fall back to the slow path.",
    schedule: [writeAt(0, "A", "x"), writeAt(0, "B", "x")],
    moments: {
      differ: {
        title: "The replies to A differ, so it takes the slow path",
        when: ({ node, sent }) => node === "A" && sent.some(({ message }) => message.type === "Accept"),
      },
      committed: commitMoment("A's write is committed after two round trips", "A", "A1"),
      same: finalOrderMoment("A1 B1"),
    },
    claim:
      "The replies disagreed about the dependencies, so both writes took the slow path. That cost a second round trip, but every replica has the same order.",
    tryNext: { text: "Ignore the reported dependencies", breakRule: "union" },
    shows: (run) =>
      executedInOrder(run, "A1 B1") &&
      ["A1", "B1"].every((name) =>
        run.steps.some(({ sent }) => sent.some(({ message }) => message.type === "Accept" && message.name === name)),
      ),
  },
  busy: {
    title: "Five busy replicas, one order",
    question: "Do all the replicas need the same order for everything?",
    settings: { replicas: 5 },
    steps: 100,
    watch:
      "A, B and C write x at once, D and E write y, and later D writes x. Watch which write has to wait for which.",
    schedule: [
      ...["A", "B", "C"].map((who) => writeAt(0, who, "x")),
      ...["D", "E"].map((who) => writeAt(0, who, "y")),
      writeAt(400, "D", "x"),
    ],
    moments: {
      waits: {
        title: "A write is committed but has to wait",
        when: ({ states }) =>
          Object.values(states).some((state) =>
            state.log.some(({ name, status }) => status === "committed" && !state.done.includes(name)),
          ),
      },
      five: {
        title: "All replicas have executed the first five",
        when: ({ states }) => Object.values(states).every((state) => state.done.length >= 5),
      },
      all: {
        title: "All replicas have executed all six",
        when: ({ states }) => Object.values(states).every((state) => state.done.length === 6),
      },
    },
    claim:
      "Every replica executed the writes to x in the order A, B, C, D, and those to y in the order D, E. EPaxos agrees on an order for each key, not on a single log.",
    tryNext: { text: "Run a longer workload", scenario: "some-interfere" },
    shows: ({ states }) =>
      Object.values(states).every(
        (state) =>
          ["x", "y"].map((key) => state.done.filter((name) => entryOf(state, name).on === key).join(" ")).join() ===
          "A1 B1 C1 D2,D1 E1",
      ),
  },
  "some-interfere": {
    title: "One write in four conflicts",
    question: "How often is the slow path needed?",
    settings: { replicas: 5, unasked: 9, conflicts: 25 },
    steps: 700,
    watch:
      "The clients of five replicas write all the time, and one write in four goes to x. Watch how many writes need a second round trip.",
    moments: {
      first: executedEverywhere(1),
      slow: { title: "The first write takes the slow path", when: sends("Accept") },
      ten: executedEverywhere(10),
      third: executedEverywhere(15),
      ...Object.fromEntries([20, 25, 30, 35, 40].map((count) => [`executed-${count}`, executedEverywhere(count)])),
      all: {
        title: "All replicas have executed all 45",
        when: ({ states }) => Object.values(states).every((state) => state.done.length === 45),
      },
    },
    claim:
      "Most writes still committed in one round trip. The slow path is needed only when conflicting writes are in flight at the same time.",
    tryNext: { text: "Crash a replica", scenario: "site-lost" },
    shows: (run) => {
      const voted = new Set(
        run.steps.flatMap(({ sent }) =>
          sent.flatMap(({ message }) => (message.type === "Accept" ? [message.name] : [])),
        ),
      );
      return voted.size > 0 && voted.size < 45 / 2;
    },
  },
  "site-lost": {
    title: "A replica fails, and the others continue",
    question: "Who finishes a write when its server crashes?",
    premise: "A crashed halfway through a write, leaving a copy at B. C's write to the same key has to run after it.",
    spotlight: { on: "C1 at C", text: "Stuck behind A's unfinished write" },
    poster: "waits",
    steps: 60,
    watch: "A sends PreAccept to B and crashes before it can commit. Watch C's write wait until C recovers A's.",
    schedule: [writeAt(0, "A", "x"), crash(40, "A"), writeAt(80, "C", "x")],
    moments: {
      lost: { title: "A crashes", when: ({ kind }) => kind === "crash" },
      waits: commitMoment("C's write is committed but has to wait for A's write", "C", "C1"),
      finishes: { title: "C starts to recover A's write", when: sends("Prepare") },
      same: finalOrderMoment("A1 C1"),
    },
    claim:
      "C recovered A's write from B's record of it, and then executed its own. The failure delayed only the write that depended on A's.",
    tryNext: { text: "See the bug in the published recovery", scenario: "one-number" },
    shows: (run) => executedInOrder(run, "A1 C1"),
  },
  "one-number": {
    title: "One ballot number: a committed write changes",
    question: "Can one ballot number do the work of two?",
    premise:
      "Each replica keeps one ballot number for both its latest promise and its latest vote, as the paper describes.",
    without: ["twoBallots"],
    settings: { patient: false, drops: 3 },
    steps: 23,
    watch:
      "The published implementation stored one ballot number where two are needed. Watch how B's old vote on A's write is mistaken for a new one.",
    script: [
      cue.request("B", { type: "write", on: "x" }),
      cue.request("A", { type: "write", on: "x" }),
      cue.deliver("PreAccept", "A", "B"),
      // B knows of both B1 and A1 but C knows of neither, so two different sets of dependencies are put to the vote.
      cue.request("B", { type: "finish", name: "A1" }),
      cue.drop("Prepare", "B", "A"),
      cue.deliver("Prepare", "B", "C"),
      cue.deliver("PrepareOK", "C", "B"),
      cue.drop("Accept", "B", "A"),
      cue.request("C", { type: "finish", name: "A1" }),
      cue.deliver("Prepare", "C", "A"),
      cue.deliver("PrepareOK", "A", "C"),
      cue.deliver("PreAccept", "C", "A"),
      cue.deliver("PreAcceptOK", "A", "C"),
      cue.deliver("Accept", "C", "A"),
      cue.deliver("AcceptOK", "A", "C"),
      cue.request("B", { type: "finish", name: "A1" }),
      cue.drop("Prepare", "B", "A"),
      cue.request("B", { type: "finish", name: "A1" }),
      cue.deliver("Prepare", "B", "A"),
      cue.deliver("PrepareOK", "A", "B"),
      cue.deliver("Accept", "B", "A"),
      cue.deliver("AcceptOK", "A", "B"),
    ],
    moments: {
      old: {
        title: "B votes in ballot 2: A's write depends on B's write",
        when: (step) => entryAt(step, "B", "A1").status === "accepted",
      },
      committed: commitMoment("A's write is committed in ballot 3, without dependencies", "C", "A1"),
      joins: {
        title: "B joins ballot 5 and forgets that its vote is older",
        when: (step) => entryAt(step, "B", "A1").ballot === 5,
      },
      changed: commitMoment("A's write is committed again, now after B's write", "B", "A1"),
    },
    claim:
      "A's write was committed twice, with different dependencies, because B's old vote passed for a recent one. A replica must store the ballot it promised separately from the ballot it voted in.",
    tryNext: { text: "Try it with both numbers stored", scenario: "goal" },
    shows: (run) =>
      ["B", "C"].every((id) => isCommitted(run, id, "A1")) &&
      entryAt(run, "B", "A1").after.join() !== entryAt(run, "C", "A1").after.join(),
  },
  goal: {
    title: "Goal: change a committed write",
    steps: 0,
    settings: {
      replicas: 3,
      quorum: "large",
      things: 1,
      leaders: 2,
      commands: 1,
      ballotMax: 1,
      patient: false,
      crashes: 0,
      drops: 0,
    },
    watch: "Nothing happens by itself here. Let A and B write x, and choose which messages arrive.",
    goal: {
      title: "Change a committed write's dependencies or sequence number.",
      property: "stays",
      hint: "Try it by hand, then run the checker. Switch off a rule, and run it again.",
    },
    claim: "There are no writes yet. The next step is yours.",
    shows: (run) => run.steps.length === 0 && executedInOrder(run, ""),
  },
};

// One short scenario for each idea.
import { type Cue, cue, type FormerDefaults, type Scenario, type Step } from "../lab-kit";
import {
  backwardReads,
  highestSeen,
  isWaiting,
  type OneCopyTypes,
  queueHistory,
  type Request,
  satisfies,
  type State,
  store,
  type Workload,
} from "./state";

const ask = (type: Request["type"]): Cue => cue.request(store, { type });
const write = ask("write");
const deliver = ask("deliver");
const ben = cue.request(store, { who: "Ben" });
const cat = cue.request(store, { who: "Cat" });

const scripted = (workload: Workload, ...script: readonly Cue[]) =>
  ({ settings: { workload, reads: "local" }, script, steps: script.length }) as const;

/** Leaves the dots of a slow write's calls to the reader. */
const byHand = (annsDot: number, ...script: readonly Cue[]) =>
  ({
    settings: { workload: "overlap", reads: "local", byHand: true, annsDot, bensDot: 30 },
    script,
    steps: script.length,
  }) as const;

const where =
  (test: (state: State) => boolean) =>
  ({ stateOf }: Pick<Step<OneCopyTypes>, "stateOf">): boolean =>
    test(stateOf(store));

const hasStaleRead = where((state) => !satisfies(state, "linearizable"));
const hasWaitingRead = where(({ calls }) => calls.some(isWaiting));
const isBenUpToDate = where(({ calls }) => highestSeen(calls, "Ben") === 2);

const verdictOn = (nth: number) => ({
  title: `The verdict on H${nth}`,
  subjects: { shapes: ["verdict"] },
  when: where(({ now }) => now === 2 * nth),
});

export const formerDefaults: readonly FormerDefaults<OneCopyTypes>[] = [
  { scenarios: { cap: scripted("partition", ask("cut"), write, ben, cat, ask("heal"), deliver) } },
  { scenarios: { patient: scripted("partition", ask("cut"), write, cat, ask("heal")) } },
];

export const scenarios: Readonly<Record<string, Scenario<OneCopyTypes>>> = {
  linearizability: {
    title: "Linearizability",
    question: "What may a read return during a write?",
    premise: "Two replicas hold a match score. Ann is updating it while Ben and Cat read it.",
    watch: "Each call must take effect at one instant inside its bar.",
    ...scripted("overlap", ben, write, ben, cat, ben),
    poster: "stale",
    moments: { stale: { title: "A read that no single copy explains", when: hasStaleRead } },
    claim:
      "A read that overlaps a write may return either value, but once one sees the new value, later reads must too.",
    shows: hasStaleRead,
  },
  dots: {
    title: "Placing the dots",
    question: "Where can Ann's write have taken effect?",
    watch: "Ann's dot has to come after Ben's.",
    ...byHand(84, ben, write, ben),
    claim: "Many placements of the dots fail, but one that fits is enough.",
    shows: (run) => !hasStaleRead(run),
  },
  "no-place": {
    title: "No place for the dot",
    question: "Can one instant suit both readers?",
    watch: "Wherever Ann's dot goes, one copy contradicts Ben or Cat.",
    ...byHand(50, ben, write, ben, cat, ben),
    claim: "Ann's dot must come before Cat's and after Ben's, but Cat's read returned before his began.",
    shows: hasStaleRead,
  },
  sequential: {
    title: "Sequential consistency",
    question: "Can a stale read still be correct?",
    premise: "Ann updates a match score in London, and Ben reads it from a replica in Sydney.",
    watch: "Ben's stale read slides to before Ann's write, and his own reads keep their order.",
    ...scripted("stale", write, ben, deliver, ben, ask("reorder")),
    poster: "reordered",
    moments: {
      stale: { title: "A stale read", when: hasStaleRead },
      reordered: {
        title: "One order explains every read",
        subjects: { shapes: ["call 1"] },
        when: where(({ isReordered }) => isReordered),
      },
    },
    claim: "Sequential consistency needs one order that keeps each client's own, but need not follow real time.",
    shows: (run) => hasStaleRead(run) && satisfies(run.stateOf(store), "sequential"),
  },
  session: {
    title: "Session guarantees",
    question: "Can the score go backwards when you change replica?",
    premise: "Ben and Cat read a match score in London, and then in Sydney. Only Cat has a session guarantee.",
    watch: "Sydney answers Ben at once, but makes Cat wait.",
    ...scripted("session", write, ben, cat, ask("move"), ben, cat, deliver),
    poster: "waits",
    moments: {
      backwards: { title: "Ben's score goes back", when: where(({ calls }) => backwardReads(calls).length > 0) },
      waits: { title: "Cat waits", when: hasWaitingRead },
    },
    claim: "A session remembers what its client has seen, and uses only a replica that has caught up with that.",
    shows: where(({ calls }) => backwardReads(calls).every(({ who }) => who === "Ben") && calls.at(-1)?.value === 1),
    tryNext: { text: "Take away Cat's session", breakRule: "session" },
  },
  cap: {
    title: "The CAP theorem",
    question: "What should a replica do when it is cut off?",
    premise: "Ann updates a match score in London, while Sydney is cut off and has two readers to serve.",
    watch: "Sydney answers Ben at once, but checks with London before it answers Cat.",
    ...scripted("partition", ask("cut"), write, ben, cat),
    poster: "choices",
    moments: {
      stale: { title: "Available, but inconsistent", when: hasStaleRead },
      choices: { title: "Consistent, but with no answer yet", when: hasWaitingRead },
    },
    claim: "Ben's answer is stale. Cat has to wait, and if the partition never heals, the store is not available.",
    shows: (run) => hasStaleRead(run) && hasWaitingRead(run),
  },
  patient: {
    title: "A read outlasts a partition",
    question: "Is a store unavailable while a read is waiting?",
    watch: "Sydney holds Cat's read until it can reach London again.",
    ...scripted("partition", ask("cut"), write, cat, ask("heal"), deliver),
    moments: { waits: { title: "Cat waits", when: hasWaitingRead } },
    claim: "Cat gets the right score in the end, so this run is both consistent and available. Another may never heal.",
    shows: where((state) => satisfies(state, "linearizable") && highestSeen(state.calls, "Cat") === 1),
    tryNext: { text: "Answer without checking", breakRule: "confirm" },
  },
  late: {
    title: "A stale read without a partition",
    question: "Does a stale read need a lost message?",
    watch: "Ben reads in Sydney just before Ann's update arrives.",
    ...scripted("partition", write, ben, deliver),
    moments: { stale: { title: "A stale read", when: hasStaleRead } },
    claim: "No message was lost, yet Ben's read is stale. To Sydney, a late update looks just like a lost one.",
    shows: (run) => hasStaleRead(run) && run.stateOf(store).sydney === 1,
  },
  eventual: {
    title: "Eventual consistency",
    question: "If nobody waits, do the replicas ever agree?",
    premise: "Ann updates a match score in London, and each update takes a while to reach Ben in Sydney.",
    watch: "Sydney's row follows London's, with a delay.",
    ...scripted("converge", write, ben, write, deliver, ben, deliver, ben),
    poster: "converged",
    moments: { converged: { title: "Ben sees the final score", when: isBenUpToDate } },
    claim: "Any read may be stale, but once the writes stop, the replicas converge.",
    shows: (run) => hasStaleRead(run) && isBenUpToDate(run),
  },
  queues: {
    title: "Four queue histories",
    question: "Which of these histories could a FIFO queue produce?",
    premise: "Three processes share a queue, as in Herlihy and Wing's first figure. Each bar is one call.",
    watch: "Try to place one dot in each bar, so that items leave in the order in which they entered.",
    ...scripted("queues", ...Array.from({ length: 8 }, () => ask("next"))),
    poster: 1,
    moments: { h1: verdictOn(1), h2: verdictOn(2), h3: verdictOn(3), h4: verdictOn(4) },
    claim: "A history is linearizable if one instant can be chosen in each bar so that the calls form a legal order.",
    shows: where(({ now }) => queueHistory(now).name === "H4"),
  },
};

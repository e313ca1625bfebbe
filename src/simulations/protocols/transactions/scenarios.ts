// One short scenario for each idea.
import { cue, type Cue, type Scenario, type Step, sum } from "../lab-kit";
import { currentValues, database, isDone, type State, type TransactionTypes, valuesOf } from "./state";

const ask = (type: string): Cue => cue.request(database, { type });
const ann = cue.request(database, { who: "Ann" });
const ben = cue.request(database, { who: "Ben" });
const scripted = (...script: readonly Cue[]) => ({ script, steps: script.length });
const where =
  (test: (state: State) => boolean) =>
  ({ stateOf }: Pick<Step<TransactionTypes>, "stateOf">): boolean =>
    test(stateOf(database));

const isBenAborted = where(({ Ben }) => Ben.status === "aborted");

export const scenarios: Readonly<Record<string, Scenario<TransactionTypes>>> = {
  "write-skew": {
    title: "Snapshot isolation and write skew",
    question: "Both doctors checked first. Why is nobody on call?",
    premise: "Each doctor may sign off, provided that the other is still on call.",
    watch: "Each doctor decides from a private snapshot, and changes a different row.",
    settings: { workload: "rota", control: "snapshot" },
    ...scripted(ann, ben, ann, ben, ann, ben),
    poster: "skew",
    moments: { skew: { title: "Both have signed off", when: where(isDone) } },
    claim: "Snapshot isolation catches two writes to one row, but not a decision based on a row that has changed.",
    shows: where((state) => sum(currentValues(state)) === 0),
    tryNext: { text: "Check the reads too", scenario: "optimistic" },
  },
  mvcc: {
    title: "Reading an old version",
    question: "How can a report add up while money is moving?",
    premise: "Ann is adding up two accounts when Ben moves money between them.",
    watch: "Ben commits in the middle of Ann's report, but she goes on reading the old versions.",
    settings: { workload: "report", control: "snapshot" },
    ...scripted(ann, ben, ben, ann, ann, ask("collect")),
    poster: "old-version",
    moments: {
      "old-version": {
        title: "Ann reads an old version",
        subjects: { shapes: ["Ann 1"] },
        when: where(({ Ann }) => !Ann.read.includes(null)),
      },
    },
    claim: "The database kept several versions, so Ann saw both accounts as of one instant, and nobody had to wait.",
    shows: where((state) => isDone(state) && sum(valuesOf(state.Ann.read)) === 100),
  },
  locking: {
    title: "Two-phase locking",
    question: "What if each holds the lock that the other needs?",
    premise: "Ann and Ben move money in opposite directions, and lock each account as they reach it.",
    watch: "Nobody releases a lock before the end, even while waiting for another.",
    settings: { workload: "transfers", control: "locking" },
    ...scripted(ann, ben, ann, ben, ask("break deadlock"), ann, ann),
    poster: "deadlock",
    moments: {
      deadlock: {
        title: "Deadlock",
        subjects: { shapes: ["deadlock"] },
        when: where(({ Ann, Ben }) => Ann.status === "waiting" && Ben.status === "waiting"),
      },
    },
    claim:
      "First take locks, then release them: these two phases keep transactions apart, but cost waits and deadlocks.",
    shows: (run) => isBenAborted(run) && run.stateOf(database).Ann.status === "committed",
  },
  optimistic: {
    title: "Optimistic concurrency",
    question: "Without locks, why is no seat booked twice?",
    premise: "Ann and Ben both want the window seat, and each works on a private copy.",
    watch: "Nobody waits. Ben learns of the conflict only when he tries to commit.",
    settings: { workload: "seats", control: "optimistic" },
    ...scripted(ann, ben, ann, ben, ann, ben, ben, ben, ben),
    poster: "conflict",
    moments: {
      conflict: { title: "Validation fails", when: isBenAborted },
      retried: {
        title: "Both have a seat",
        meanwhile: "Ben starts again, and this time picks the aisle.",
        when: where(isDone),
      },
    },
    claim: "Nobody waited for a lock: the conflict was caught at commit, and cost Ben a retry.",
    shows: where((state) => currentValues(state).every(Boolean)),
  },
  serializability: {
    title: "Serializability",
    question: "When transactions overlap, which results are correct?",
    premise: "Ann pays money in while Ben adds interest to the same account.",
    watch: "Compare the overlapping run with the two ways of running one transaction at a time.",
    settings: { workload: "interest", control: "none" },
    ...scripted(ask("show order"), ask("show order"), ann, ben, ann, ben),
    poster: "lost-update",
    moments: { "lost-update": { title: "Ann's deposit is lost", when: where(isDone) } },
    claim:
      "A serializable database lets transactions overlap only if running them one at a time could give the same result.",
    shows: where((state) => currentValues(state)[0] === 110),
  },
};

// The rules that can be switched off, and the changes that a reader might propose.
import { joinList, type Rule, type Trace } from "../lab-kit";
import { findLostOutput } from "./properties";
import type { MapReduceTypes, Proposals } from "./state";

/** The senders of every delivered message of one type. */
const sendersOf = (type: MapReduceTypes["message"]["type"], { steps }: Trace<MapReduceTypes>) =>
  joinList(
    [
      ...new Set(steps.flatMap(({ message, envelope }) => (message?.type === type ? (envelope?.from ?? []) : []))),
    ].sort(),
  );

/** Names the workers that have finished a reduce task which finished more than once. */
function repeatedReducers({ steps }: Trace<MapReduceTypes>): string {
  const renames = steps.flatMap(({ message, envelope }) =>
    message?.type === "Rename" && envelope ? { task: message.reduce, worker: envelope.from } : [],
  );
  const repeated = renames.findLast((one) => renames.some((other) => other !== one && other.task === one.task));
  return joinList([...new Set(renames.flatMap(({ task, worker }) => (task === repeated?.task ? worker : [])))].sort());
}

export const rules: Readonly<Record<Exclude<MapReduceTypes["rule"], Proposals>, Rule<MapReduceTypes>>> = {
  redoMaps: {
    title: "Re-execute completed map tasks",
    statement: "When a worker fails, its completed map tasks become idle.",
    withoutIt: "only its tasks in progress do.",
    section: "§3.3",
    inPaper: { phrase: "reset back to their initial idle" },
    protects: "available",
    settings: { backups: false },
    cause: (run) => {
      const lost = findLostOutput(run);
      return lost
        ? `${lost.at} completed m${lost.map}, and the master left that task completed when it learnt that ${lost.at} had failed. The only copy of the output was lost in the crash, and no worker will produce it again.`
        : "";
    },
  },
  firstCompletion: {
    title: "Ignore a second completion",
    statement: "The master ignores a second completion of a map task.",
    withoutIt: "it records both, and reduce tasks read both.",
    section: "§3.3",
    protects: "eachFile",
    cause: (run) =>
      `${sendersOf("MapDone", run)} completed the same map task. The master recorded both outputs, so the reduce task read every pair twice.`,
  },
  atomicRename: {
    title: "Commit by atomic rename",
    statement: "A reduce task renames a private file.",
    withoutIt: "every execution appends to the final file.",
    section: "§3.3",
    protects: "eachFile",
    cause: (run) =>
      `The same reduce task ran twice, on ${repeatedReducers(run)}. Each execution appended its result to the final file, where a rename would have replaced it.`,
  },
  deterministic: {
    title: "Map is deterministic",
    statement: "Every execution of a map task emits the same pairs.",
    withoutIt: "it has two possible outcomes.",
    section: "§3.3",
    inPaper: { phrase: "deterministic functions of their input values", clause: "When the user" },
    protects: "allFiles",
    settings: { R: 2, crashes: 0 },
    cause: () =>
      "A map task ran twice and emitted different pairs each time. The two reduce tasks read different executions, so each file is plausible on its own but they do not belong together.",
  },
};

// Changes that a reader might propose. Each is adopted by switching off the rule that it would replace.

export const proposals: Readonly<Record<Proposals, Rule<MapReduceTypes>>> = {
  redoLate: {
    title: "Redo map tasks at any time",
    statement: "A failed worker's completed map tasks run again, even during the reduce phase.",
    section: "§3.3",
    protects: "finished",
    settings: { rounds: 20 },
    proposal: {
      text: "Once the reduce tasks have started, the map phase is over. Why rerun the map tasks of a worker that fails after that?",
      instead: "Once a reduce task is in progress or completed, a worker's failure leaves its map tasks completed.",
      verdict: "stuck",
      reason:
        "A reducer that has started may not have fetched its input yet, and one that is rerun must fetch it again. The only copy was on the failed worker's disk, so the reducer waits for ever.",
      changes: "redoMaps",
    },
  },
  keepFirst: {
    title: "The first copy stays in use",
    statement: "The master ignores a second completion of a map task.",
    section: "§3.3",
    protects: "eachFile",
    proposal: {
      text: "A backup finishes a map task a second time. Could the master switch to that copy, although some reducers have read the first?",
      instead: "The master gives reducers the new location instead. Each of them reads only one copy.",
      verdict: "works",
      reason:
        "A deterministic map function makes the copies identical, so it does not matter which one a reducer reads. After a failure, reducers already read different executions of one task (§3.3).",
      changes: "firstCompletion",
      unlike: ["firstCompletion", "redoLate"],
    },
  },
  renameFirst: {
    title: "Rename before reporting",
    statement: "A reduce task is completed once its output file has been renamed into place.",
    section: "§3.3",
    protects: "complete",
    proposal: {
      text: "The rename is atomic, so a half-written file is impossible. Why not report completion while the rename is under way?",
      instead: "A reducer sends its rename to GFS and its report to the master at the same time.",
      verdict: "breaks",
      reason:
        "Atomic does not mean finished. The master can wake the user program before the output file exists, and if the rename is then lost, nobody will rerun the task.",
      changes: "atomicRename",
    },
  },
  spreadKeys: {
    title: "Spread the keys by hashing",
    statement: "A key belongs to the reduce task hash(key) mod R.",
    section: "§3.1",
    protects: "allFiles",
    proposal: {
      text: "Hashing every key takes time. What if the partitioning function just returned the same number for all of them?",
      instead: "The partitioning function returns 0 for every key. There are still R reduce tasks and R output files.",
      verdict: "works",
      reason:
        "Partitioning only has to send all the pairs with one key to the same reducer, which is why §4.1 lets users supply their own function. One reducer now does all the work, and the others write empty files.",
      changes: "deterministic",
      unlike: ["deterministic"],
    },
  },
};

// Laziness, stages, recovery and iteration, on the paper's own examples.
import { crash, cue, receives, request, type Scenario, type Step, type Trace } from "../lab-kit";
import { hdfsTraffic } from "./partitions";
import type { SparkTypes } from "./state";

type Event = Step<SparkTypes>;

const collect = (at: number, rdd: string) => request(at, "Driver", { type: "collect", rdd } as const);
const starts =
  (action: number) =>
  ({ stateOf }: Event) =>
    stateOf("Driver").actions === action;
const returns =
  (action: number) =>
  ({ stateOf }: Event | Trace<SparkTypes>) =>
    stateOf("Driver").actions === action && stateOf("Driver").job === "idle";
const givesUp = ({ stateOf }: Event) => stateOf("Driver").losses > 0;
const crashes = ({ kind }: Event) => kind === "crash";
const launched = ({ sent }: Event) => sent.flatMap(({ message }) => (message.type === "Task" ? message.partition : []));

/** The partitions that a step adds to a worker's store. */
const newlyStored = ({ node, previous, stateOf }: Event) =>
  node ? Object.keys(stateOf(node).stored).filter((partition) => !(partition in previous.stateOf(node).stored)) : [];
const storedBy = (action: number, { steps }: Trace<SparkTypes>) =>
  steps.filter(starts(action)).flatMap(newlyStored).sort().join();

const launches = (rdd: string) => (step: Event) => launched(step).some((partition) => partition.startsWith(rdd));
/** The partitions for which tasks were launched after the crash. */
const relaunched = ({ steps }: Trace<SparkTypes>) => steps.slice(steps.findIndex(crashes)).flatMap(launched).join();

function readsAndWrites({ steps }: Trace<SparkTypes>): string {
  const { reads, writes } = hdfsTraffic(steps);
  return `${reads}, ${writes}`;
}
const lastIteration = {
  title: "The last iteration starts",
  meanwhile: "The first two iterations run.",
  when: launches("ranks3"),
};

const hasBothGroups = (run: Trace<SparkTypes>) =>
  returns(1)(run) && Object.values(run.stateOf("Driver").results).join(" ") === "0,4 1,5";

const runsTask = (worker: string) => [cue.deliver("Task", "Driver", worker), cue.deliver("Done", worker, "Driver")];
const shuffles = (reducer: string, holder: string) => [
  cue.deliver("Task", "Driver", reducer),
  cue.deliver("Fetch", reducer, holder),
  cue.deliver("Shuffle", holder, reducer),
  cue.deliver("Done", reducer, "Driver"),
];
const untilFirstGroup = [
  cue.request("Driver", { type: "collect", rdd: "groups" }),
  ...runsTask("W1"),
  ...runsTask("W2"),
  ...shuffles("W1", "W2"),
];

export const scenarios: Readonly<Record<string, Scenario<SparkTypes>>> = {
  "figure-1": {
    title: "Two queries on a log (Figure 1)",
    question: "Why is the second query so much cheaper than the first?",
    premise:
      "The first query read the whole log from disk to count its errors. The workers have kept those lines in memory.",
    spotlight: { on: "errors.1", text: "The second query starts here, not at the disk" },
    poster: "cached",
    watch: "The first query reads the log and keeps errors in memory. The second starts from there.",
    schedule: [collect(0, "errors"), collect(200, "times")],
    moments: {
      cached: { title: "The errors are in memory", when: returns(1) },
      reused: { title: "The second query starts from memory", when: starts(2) },
      done: { title: "The second query returns", when: returns(2) },
    },
    claim:
      "The second query never touched the log. Each task ran on the worker that had its partition of errors in memory, and pipelined the filter and the map.",
    shows: (run) => returns(2)(run) && storedBy(2, run) === "",
    tryNext: { text: "Crash a worker between the queries", scenario: "narrow" },
  },
  cluster: {
    title: "Two queries on twelve workers",
    watch: "Each worker filters one block of the log. Count the blocks that the second query reads.",
    settings: { program: "cluster" },
    steps: 60,
    schedule: [collect(0, "errors"), collect(200, "times")],
    moments: {
      cached: {
        title: "The errors are in memory",
        meanwhile: "Twelve workers each read one block of the log, and keep its errors in memory.",
        when: returns(1),
      },
      done: {
        title: "The second query returns",
        meanwhile: "The next question is answered from memory, without reading the log again.",
        when: returns(2),
      },
    },
    claim: "The log was read once, in parallel, and the second query started from memory.",
    shows: (run) => returns(2)(run) && storedBy(2, run) === "",
  },
  narrow: {
    title: "Recovery across a narrow dependency",
    question: "How does Spark recover data that it never replicated?",
    premise: "W2 has crashed with the only copy of its results. The log that they came from is still on disk.",
    opens: true,
    watch:
      "Each worker will filter one block of a log and keep its partition of the errors in memory: errors.0, errors.1 or errors.2.",
    schedule: [collect(0, "errors"), crash(150, "W2"), collect(200, "times")],
    moments: {
      lost: { title: "W2 crashes, and its partition of the errors is lost", when: crashes },
      detected: {
        title: "The driver gives up on W2",
        meanwhile: "The driver now asks a second question: when did the errors happen? W1 and W3 answer from memory.",
        when: givesUp,
      },
      rebuilt: {
        title: "The lost partition is rebuilt",
        when: (step) => givesUp(step) && newlyStored(step).length > 0,
      },
      done: { title: "The result is complete", when: returns(2) },
    },
    predictions: {
      recovery: {
        ask: "W2 is not answering, and errors.1 has no replica. What does the driver do?",
        when: givesUp,
        answers: [
          { text: "It fails the job", holds: ({ stateOf }) => stateOf("Driver").job === "failed" },
          { text: "It recomputes all of errors from the log", holds: (step) => launched(step).length > 1 },
          {
            text: "It launches one task, which rereads one block of the log",
            reason:
              "Spark records how each partition was made, which is its lineage. errors.1 is a filter of one block, so only that is redone.",
            holds: (step) => launched(step).length === 1,
          },
        ],
      },
    },
    claim:
      "Spark remembers how each partition was derived, its lineage, so it recomputed only the lost one. Nothing had been replicated, and nothing was rolled back.",
    shows: (run) => returns(2)(run) && storedBy(2, run) === "errors.1",
    tryNext: { text: "Add a shuffle", scenario: "figure-5" },
  },
  "figure-5": {
    title: "Stages of a job (Figure 5)",
    question: "Which stages of a job have to run?",
    poster: "planned",
    watch: "The first query brings B into memory, as in the figure. Watch which stages the query on G then runs.",
    settings: { program: "stages" },
    steps: 100,
    schedule: [collect(0, "B"), collect(400, "G")],
    moments: {
      cached: { title: "B is in memory", when: returns(1) },
      planned: { title: "The query on G starts with stage 2", when: starts(2) },
      joining: { title: "Stage 3 starts", when: (step) => launched(step).includes("G.0") },
      done: { title: "The query on G returns", when: returns(2) },
    },
    claim:
      "B was already in memory, so the query on G skipped stage 1. Stage 3 had to wait for all of F, because every partition of G draws on every partition of F.",
    shows: (run) => returns(2)(run) && storedBy(2, run) === "F.0,F.1,F.2,F.3",
    tryNext: { text: "Lose a partition of B", scenario: "wide" },
  },
  wide: {
    title: "Recovery across a wide dependency",
    question: "How much work is lost with one machine?",
    premise:
      "Dataset B is computed from dataset A, and both are spread over three workers. W2 has crashed with one part of each.",
    spotlight: { on: "B.1", text: "Rebuilding this needs data from every part of A" },
    poster: "lost",
    watch: "W2 crashes with one partition of B and with the shuffle output of one partition of A.",
    settings: { program: "stages" },
    steps: 100,
    schedule: [collect(0, "B"), crash(350, "W2"), collect(400, "B")],
    moments: {
      lost: { title: "W2 crashes", when: crashes },
      detected: { title: "The driver gives up on W2", when: givesUp },
      shuffling: { title: "B.1 draws on all of A", when: (step) => givesUp(step) && launched(step).includes("B.1") },
      done: { title: "The second query returns", when: returns(2) },
    },
    predictions: {
      parents: {
        ask: "B.1 is lost, and it depends on all three partitions of A. How many of them must be recomputed?",
        when: givesUp,
        answers: [
          { text: "None", holds: (step) => launched(step).includes("B.1") },
          {
            text: "One",
            reason:
              "Spark stores shuffle output on the workers that produced it. That of A.0 and A.2 has survived, so only A.1 is missing.",
            holds: (step) => launched(step).join() === "A.1",
          },
          { text: "All three", holds: (step) => launched(step).length > 1 },
        ],
      },
    },
    claim:
      "Rebuilding B.1 took records from every partition of A. Two had survived as shuffle output, so only A.1 was recomputed.",
    shows: (run) => returns(2)(run) && storedBy(2, run) === "A.1,B.1",
    tryNext: { text: "Recompute with a different random seed", breakRule: "deterministic" },
  },
  "same-sample": {
    title: "A seed makes a sample repeatable",
    question: "How can a random sample be recomputed?",
    premise: "The job draws a random sample and groups it. A worker will crash halfway through the shuffle.",
    watch: "Each partition of the sample has a stored seed. Watch the lost partition being drawn again.",
    settings: { program: "shuffle" },
    steps: 60,
    schedule: [collect(0, "groups"), crash(120, "W2")],
    moments: { lost: { title: "W2 crashes", when: crashes }, done: { title: "The action returns", when: returns(1) } },
    claim:
      "The second execution used the same seed and drew the same records, so the crash left no trace in the result.",
    shows: (run) => returns(1)(run) && run.steps.flatMap(launched).filter((name) => name === "sampled.1").length === 2,
    tryNext: { text: "Draw a new seed each time", scenario: "resampled" },
  },
  resampled: {
    title: "A random sample is recomputed",
    question: "What if recomputing a partition gives different records?",
    watch: "Each execution draws a new random sample. A worker crashes after only one reducer has read its output.",
    settings: { program: "shuffle" },
    without: ["deterministic"],
    steps: 60,
    schedule: [collect(0, "groups"), crash(120, "W2")],
    moments: { lost: { title: "W2 crashes", when: crashes }, done: { title: "The action returns", when: returns(1) } },
    claim:
      "One partition of the result comes from the first sample and the other from the second. The job succeeds, with an answer that no single run could give.",
    shows: (run) => returns(1)(run) && run.steps.flatMap(launched).filter((name) => name === "sampled.1").length === 2,
    tryNext: { text: "Recover with deterministic transformations", scenario: "wide" },
  },
  iterative: {
    title: "An iterative job (Figure 3)",
    question: "Which jobs gain the most from Spark?",
    watch: "Every iteration of PageRank needs the same links. Count the reads from HDFS.",
    settings: { program: "pagerank" },
    schedule: [collect(0, "ranks3")],
    moments: {
      cached: { title: "The links are in memory", when: launches("ranks1") },
      last: lastIteration,
      done: { title: "The job returns", when: returns(1) },
    },
    claim:
      "Each of the two input blocks was read once, and nothing was written to HDFS. The more often a job reuses its data, the more it gains.",
    shows: (run) => returns(1)(run) && readsAndWrites(run) === "2, 0",
    tryNext: { text: "Run it as MapReduce would", scenario: "as-mapreduce" },
  },
  "as-mapreduce": {
    title: "The same job as MapReduce would run it",
    question: "Why is MapReduce slow at iteration?",
    watch: "Nothing stays in memory, so each iteration rereads the input and writes its ranks to HDFS.",
    settings: { program: "pagerank", storage: "hdfs" },
    schedule: [collect(0, "ranks3")],
    moments: {
      written: { title: "The initial ranks are in HDFS", when: launches("ranks1") },
      last: lastIteration,
      done: { title: "The job returns", when: returns(1) },
    },
    claim:
      "The same result took eight reads of input blocks instead of two, and eight replicated writes instead of none. A job with a single pass would have saved nothing by keeping data in memory.",
    shows: (run) => returns(1)(run) && readsAndWrites(run) === "8, 8",
    tryNext: { text: "Crash a worker late in the Spark job", scenario: "long-lineage" },
  },
  "long-lineage": {
    title: "A late crash with a long lineage",
    question: "How far back does a late crash reach?",
    watch: "W2 crashes in the last iteration, and takes a partition of every earlier one with it.",
    settings: { program: "pagerank" },
    steps: 80,
    schedule: [collect(0, "ranks3"), crash(275, "W2")],
    moments: {
      last: lastIteration,
      lost: { title: "W2 crashes", when: crashes },
      detected: { title: "Recovery starts from the input", when: (step) => givesUp(step) && launches("ranks0")(step) },
      done: {
        title: "The job returns",
        meanwhile: "Each iteration is repeated for the lost partitions.",
        when: returns(1),
      },
    },
    claim:
      "The crash cost a partition of every iteration, so the time to recover grows with the length of the lineage.",
    shows: (run) => returns(1)(run) && relaunched(run).startsWith("ranks0.1,ranks1.1,ranks2.1,ranks3"),
    tryNext: { text: "Add a checkpoint", scenario: "checkpoint" },
  },
  checkpoint: {
    title: "A checkpoint cuts the lineage",
    question: "What does a checkpoint save?",
    watch: "The same crash, but ranks2 has been written to HDFS.",
    settings: { program: "pagerank", storage: "checkpoint" },
    steps: 80,
    schedule: [collect(0, "ranks3"), crash(275, "W2")],
    moments: {
      last: { ...lastIteration, title: "ranks2 is in HDFS" },
      lost: { title: "W2 crashes", when: crashes },
      detected: { title: "Recovery starts from the checkpoint", when: givesUp },
      done: { title: "The job returns", when: returns(1) },
    },
    claim:
      "Only one task was repeated, because the checkpoint survived the crash. The links needed no checkpoint: one block of the input rebuilt the lost partition (§5.4).",
    shows: (run) => returns(1)(run) && relaunched(run) === "ranks3.1",
  },
  "asked-again": {
    title: "The first question is asked again",
    watch: "The second query filters the errors in memory. The third needs them as they were.",
    schedule: [collect(0, "errors"), collect(200, "times"), collect(400, "errors")],
    moments: {
      times: { title: "The second query returns", when: returns(2) },
      again: { title: "The third query returns", when: returns(3) },
    },
    claim: "The second query left the errors unchanged, so the third found them all in memory.",
    shows: (run) => returns(3)(run) && Object.values(run.stateOf("Driver").results).flat().length === 6,
  },
  "one-shuffle": {
    title: "The smallest shuffle",
    watch: "W1 finishes its part of the sample first. Watch when the grouping starts.",
    settings: { program: "shuffle" },
    script: [...untilFirstGroup, ...shuffles("W2", "W1")],
    moments: {
      sampled: { title: "Both samples are drawn", when: (step) => "sampled.1" in step.stateOf("Driver").where },
      evens: {
        title: "W1 gathers the even numbers",
        meanwhile: "W1 fetches the even numbers from W2.",
        when: receives("Shuffle"),
      },
      done: { title: "The query returns", meanwhile: "W2 fetches the odd numbers from W1.", when: returns(1) },
    },
    claim: "Each group drew on both partitions of the sample, so neither could start until both existed.",
    shows: hasBothGroups,
  },
  "half-shuffled": {
    title: "A crash halfway through a shuffle",
    watch: "W2 crashes after one group has been collected, and before it has computed the other.",
    settings: { program: "shuffle" },
    // Without stored seeds, this one makes only the recomputed partition draw different records.
    seed: 8,
    script: [...untilFirstGroup, cue.crash("W2"), cue.timer("Driver", "W2"), ...runsTask("W1"), ...runsTask("W1")],
    moments: {
      first: {
        title: "The first group is complete",
        meanwhile: "Both workers draw their samples, and W1 gathers the even numbers.",
        when: (step) => receives("Done")(step) && "groups.0" in step.stateOf("Driver").results,
      },
      lost: { title: "W2 crashes", when: ({ kind }) => kind === "crash" },
      done: { title: "The query returns", when: returns(1) },
    },
    claim: "Only W2's partition of the sample was drawn again, and it came out the same.",
    shows: hasBothGroups,
  },
};

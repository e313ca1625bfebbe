// The guide's runs: one job of three splits, with a different mishap each time.
import { cue, receives, type Scenario, sends, type Step, type Trace } from "../lab-kit";
import { isDone, marksFailed } from "./scenarios";
import type { MapReduceTypes } from "./state";

type Event = Step<MapReduceTypes>;
type Run = Trace<MapReduceTypes>;

const workers = ["W1", "W2", "W3"];
const submit = cue.request("Master", { type: "submit" });
const ping = cue.timer("Master", "ping");
const runsMap = (worker: string) => cue.deliver("Map", "Master", worker);
const reportsMap = (worker: string) => cue.deliver("MapDone", worker, "Master");
const hearsLocations = (worker: string) => cue.deliver("Reduce", "Master", worker);
const fetches = (reducer: string, mapper: string) => [
  cue.deliver("Read", reducer, mapper),
  cue.deliver("Region", mapper, reducer),
];
const commits = (worker: string) => [
  cue.deliver("Rename", worker, "GFS"),
  cue.deliver("Renamed", "GFS", worker),
  cue.deliver("ReduceDone", worker, "Master"),
];
const answersPing = (worker: string) => [cue.deliver("Ping", "Master", worker), cue.deliver("Pong", worker, "Master")];
const mapPhase = [submit, ...workers.map(runsMap), ...workers.map(reportsMap)];
const firstReducer = [hearsLocations("W1"), ...fetches("W1", "W2"), ...fetches("W1", "W3")];

const countsRightly = (run: Run) =>
  isDone(run) && Object.values(run.stateOf("GFS").output).join(" ") === "ant:2 cat:1 bee:2 dog:1";
const mapsRun = ({ steps }: Run) => steps.flatMap(({ message }) => (message?.type === "Map" ? message.map : [])).join();

const detected = {
  title: "The master gives up on a worker",
  meanwhile: "The master pings all three workers, and only two of them answer.",
  when: marksFailed,
};
const redone = {
  title: "The map task has run again",
  when: (step: Event) => marksFailed(step) && receives("MapDone")(step),
};
const done = {
  title: "The job completes",
  meanwhile: "The remaining pairs are fetched and added up, and the totals go to GFS.",
  when: isDone,
};

export const guideScenarios: Readonly<Record<string, Scenario<MapReduceTypes>>> = {
  "six-words": {
    title: "Six words, step by step",
    watch: "Follow the two ants, which start on different workers.",
    script: [
      ...mapPhase,
      ...firstReducer,
      hearsLocations("W2"),
      ...fetches("W2", "W1"),
      ...fetches("W2", "W3"),
      ...commits("W1"),
      ...commits("W2"),
    ],
    moments: {
      mapped: {
        title: "Every split has been mapped",
        when: (step) => step.node === "W3" && receives("Map")(step),
      },
      assigned: {
        title: "The reduce tasks start",
        meanwhile: "Each worker tells the master where its pairs are, and keeps them.",
        when: sends("Reduce"),
      },
      ants: { title: "The ants meet", when: receives("Region", "W1") },
      shuffled: {
        title: "Both reducers have their pairs",
        meanwhile: "W1 and W2 fetch their other regions.",
        when: (step) => step.node === "W2" && sends("Rename")(step),
      },
      done: { ...done, meanwhile: "Each reducer stores its totals as one file in GFS, and reports to the master." },
    },
    claim: "Equal words met at one reducer, which added them up.",
    shows: countsRightly,
  },
  frozen: {
    title: "A worker freezes after its map task",
    watch: "W3 completes m2, and freezes before anybody has fetched the output.",
    settings: { backups: false, rounds: 999 },
    // The run ends with the job, before W3 would resume.
    steps: 32,
    script: [
      ...mapPhase,
      hearsLocations("W1"),
      ...fetches("W1", "W2"),
      hearsLocations("W2"),
      ...fetches("W2", "W1"),
      cue.pause("W3"),
      ping,
      ...answersPing("W1"),
      ...answersPing("W2"),
      ping,
      runsMap("W1"),
      reportsMap("W1"),
      hearsLocations("W1"),
      hearsLocations("W2"),
      ...fetches("W2", "W1"),
      ...commits("W1"),
      ...commits("W2"),
    ],
    moments: {
      waiting: {
        title: "Only W3's pairs are missing",
        meanwhile: "The job starts as before, and W1 and W2 exchange their pairs.",
        when: receives("Region", "W2"),
      },
      gone: { title: "W3 freezes", when: ({ kind }) => kind === "pause" },
      detected,
      redone,
      done,
    },
    claim: "Only m2 ran twice, and the counts are right.",
    shows: (run) => countsRightly(run) && mapsRun(run) === "0,1,2,2",
  },
  "two-finished": {
    title: "A worker dies with two finished tasks",
    watch: "W1 completes m0 and r0, and crashes before r1 has fetched its share of m0.",
    settings: { backups: false },
    // With a nondeterministic Map, this seed makes only the second execution of m0 emit capitals.
    seed: 8,
    steps: 60,
    script: [
      ...mapPhase,
      ...firstReducer,
      ...commits("W1"),
      cue.crash("W1"),
      hearsLocations("W2"),
      ...fetches("W2", "W3"),
      ping,
      ...answersPing("W2"),
      ...answersPing("W3"),
      ping,
      runsMap("W2"),
      reportsMap("W2"),
      hearsLocations("W2"),
      ...commits("W2"),
    ],
    moments: {
      reduced: {
        title: "W1 completes r0",
        meanwhile: "The job starts as before, and W1 races ahead with r0.",
        when: receives("ReduceDone"),
      },
      crashed: { title: "W1 crashes", when: ({ kind }) => kind === "crash" },
      waiting: {
        title: "Only W1's pairs are missing",
        meanwhile: "W2 starts r1, and fetches what it can.",
        when: receives("Region", "W2"),
      },
      detected,
      redone,
      done,
    },
    claim: "Only m0 ran again, because r0's output was already in GFS.",
    shows: (run) => countsRightly(run) && mapsRun(run) === "0,1,2,0",
  },
  "slow-mapper": {
    title: "A slow mapper and its backup both finish",
    watch: "W3 is slow to run m2, so W1 runs it too. Watch which copy the reducers read.",
    steps: 60,
    script: [
      submit,
      ...["W1", "W2"].flatMap((worker) => [runsMap(worker), reportsMap(worker)]),
      ping,
      ...workers.flatMap(answersPing),
      runsMap("W1"),
      reportsMap("W1"),
      runsMap("W3"),
      reportsMap("W3"),
    ],
    moments: {
      backup: {
        title: "The master schedules a backup of m2",
        meanwhile: "W1 and W2 finish their map tasks, but W3 is slow.",
        when: ({ timer }) => timer === "ping",
      },
      overtaken: {
        title: "The backup finishes first",
        meanwhile: "W3 answers its ping, but W1 is quicker with m2.",
        when: sends("Reduce"),
      },
      ignored: {
        title: "The master ignores the second report",
        when: ({ message, envelope }) => message?.type === "MapDone" && envelope?.from === "W3",
      },
      done,
    },
    claim: "The reducers heard of only one copy of m2's output, so each word was counted once.",
    shows: (run) => countsRightly(run) && mapsRun(run) === "0,1,2,2",
  },
};

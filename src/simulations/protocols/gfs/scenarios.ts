import {
  crash,
  cue,
  cutLink,
  drop,
  type FormerDefaults,
  receives,
  request,
  restart,
  type Scenario,
  sends,
  type Snapshot,
  type Step,
} from "../lab-kit";
import { chunkSize, fileSize, type GfsTypes, scanTrafficOf } from "./state";

type Event = Step<GfsTypes>;

const append = (at: number, client: string) => request(at, client, { type: "append" } as const);
const read = (at: number, client: string) => request(at, client, { type: "read" } as const);
/** Whether the step completes Bob's nth read. */
const completesRead =
  (nth: number) =>
  ({ message, states }: Event) =>
    message?.type === "Data" && states["Bob"]?.reader?.reads === nth;
const recordsRead = ({ states }: Event) => states["Bob"]?.reader?.result?.chunk.join();
const servesSecondRead = ({ message }: Event) => message?.type === "Read" && message.read === 2;
const reply = ({ sent }: Event) => sent.map(({ message }) => message).find((message) => message.type === "Data");
const succeeded =
  (...clients: readonly string[]) =>
  ({ states }: Event) =>
    clients.every((client) => states[client]?.offset !== null);
const chunkOf = (server: string, { states }: Snapshot<GfsTypes>) =>
  states[server]?.chunk.map((record) => record ?? "padding").join();
const appliesRetry = (step: Event) => receives("Write")(step) && step.stateOf("Ann").attempt > 1;
const pushesWrite = (client: string) => [
  cue.request(client, { type: "write" }),
  cue.deliver("FindLease", client, "Master"),
  cue.deliver("Lease", "Master", client),
  cue.deliver("Push", client, "S1"),
  cue.deliver("Push", "S1", "S2"),
  cue.deliver("Push", "S2", "S3"),
  cue.deliver("Pushed", "S3", client),
];
/** Both clients write, and the two writes reach S3 in the wrong order. */
const overtakes = [
  ...pushesWrite("Ann"),
  ...pushesWrite("Bob"),
  cue.deliver("Write", "Ann", "S1"),
  cue.deliver("Apply", "S1", "S2"),
  cue.deliver("Applied", "S2", "S1"),
  cue.deliver("Write", "Bob", "S1"),
  cue.deliver("Apply", "S1", "S2"),
  cue.deliver("Applied", "S2", "S1"),
  cue.deliverLatest("Apply", "S1", "S3"),
  cue.deliver("Apply", "S1", "S3"),
];
const listsS1 = ({ stateOf }: Event) => stateOf("Master").replicas.includes("S1");

const scan = request(1, "Bob", { type: "scan" } as const);
const reaches =
  (megabytes: number) =>
  ({ stateOf }: Event) =>
    stateOf("Bob").scan?.offset === megabytes;

export const formerDefaults: readonly FormerDefaults<GfsTypes>[] = [
  { settings: { attempts: 50 } },
  { settings: { readsChecked: true } },
  {
    settings: { holdsWrites: false },
    scenarios: {
      overtaken: { script: [...overtakes, cue.deliver("Applied", "S3", "S1"), cue.deliver("Success", "S1", "Bob")] },
    },
  },
];

export const scenarios: Readonly<Record<string, Scenario<GfsTypes>>> = {
  "figure-2": {
    title: "Control and data flow of a write (Figure 2)",
    question: "How does a write reach three replicas without burdening the master?",
    premise: "Ann asks the master where to write. Her data then passes from server to server.",
    poster: "pushed",
    watch:
      "Ann writes “apples” to three replicas, one of which, the primary, puts all writes in order. The data travels along a chain, and the arrows are numbered as in the figure.",
    settings: { nodes: 6, mutation: "write" },
    schedule: [request(0, "Ann", { type: "write" })],
    moments: {
      pushed: { title: "Every replica has buffered the data", when: sends("Pushed") },
      ordered: { title: "The primary picks the order", when: receives("Write") },
      done: { title: "The write succeeds", when: succeeded("Ann") },
    },
    claim:
      "Three servers now hold this chunk of the file. The master only said where the chunk is, and never handled the data.",
    shows: (run) =>
      ["S1", "S2", "S3"].every((server) => chunkOf(server, run) === "Ann") &&
      run.steps.filter(({ node }) => node === "Master").length === 1,
    tryNext: { text: "Let two clients append at once", scenario: "concurrent" },
  },
  "whole-file": {
    title: "A file is read from end to end",
    question: "How can one master serve a whole cluster?",
    premise: "Bob has read 384 MB from six servers, and has asked the master only where each chunk is.",
    watch: "Bob reads six chunks from eight chunkservers, one of which is broken. Count his lookups at the master.",
    poster: "done",
    settings: { wholeFile: true },
    steps: 70,
    schedule: [crash(0, "S2"), scan],
    moments: {
      broken: { title: "S2 breaks", when: ({ kind }) => kind === "crash" },
      first: {
        title: "Bob has the first chunk",
        meanwhile: "Bob asks the master where the file begins, and reads the first chunk from S1.",
        when: reaches(chunkSize),
      },
      second: {
        title: "Another replica stands in",
        meanwhile: "S2 does not answer, so Bob reads the second chunk from S5.",
        when: reaches(2 * chunkSize),
      },
      done: {
        title: "Bob has the whole file",
        meanwhile: "Bob reads the whole file from six different servers, and never needs the broken one.",
        when: reaches(fileSize),
      },
    },
    claim: "The master answered one lookup for each chunk, and the chunkservers supplied all the data.",
    shows: (run) => scanTrafficOf(run).lookups.join() === "0,1,2,3,4,5" && run.stateOf("Bob").scan?.offset === fileSize,
    tryNext: { text: "Follow a write to one chunk", scenario: "figure-2" },
  },
  "long-read": {
    title: "A read crosses three chunks",
    watch: "Bob goes back to the master only when he reaches a new chunk.",
    settings: { wholeFile: true, readSize: 160 },
    schedule: [scan],
    moments: { located: { title: "Bob caches the first locations", when: receives("ChunkAt") } },
    claim: "Ten requests went to chunkservers, and only three to the master.",
    shows: (run) => scanTrafficOf(run).lookups.length === 3 && scanTrafficOf(run).ranges.length === 10,
  },
  concurrent: {
    title: "Two clients append at once",
    question: "Can two clients append to one file without a lock?",
    watch: "Neither client chooses an offset, and neither takes a lock.",
    settings: { nodes: 6 },
    schedule: [append(0, "Ann"), append(0, "Bob")],
    moments: {
      ordered: { title: "The primary has ordered both records", when: ({ stateOf }) => stateOf("S1").serial === 2 },
      done: { title: "Both appends succeed", when: succeeded("Ann", "Bob") },
    },
    claim:
      "The primary chose an offset for each record, so the appends did not collide and every replica has them in the same order.",
    shows: (run) =>
      run.stateOf("S1").chunk.length === 2 &&
      ["S2", "S3"].every((server) => chunkOf(server, run) === chunkOf("S1", run)),
    tryNext: { text: "Lose a message to a secondary", scenario: "duplicate" },
  },
  overtaken: {
    title: "Two writes reach a secondary out of order",
    watch: "Ann and Bob write to the same place. The primary's second message to S3 overtakes its first.",
    settings: { nodes: 6, mutation: "write", attempts: 1 },
    script: [
      ...overtakes,
      cue.deliver("Applied", "S3", "S1"),
      cue.deliver("Applied", "S3", "S1"),
      cue.deliver("Success", "S1", "Ann"),
      cue.deliver("Success", "S1", "Bob"),
    ],
    moments: {
      first: { title: "Ann's data is in every buffer", when: sends("Pushed") },
      pushed: {
        title: "Bob's data is in every buffer too",
        meanwhile: "Bob pushes his data along the same chain.",
        when: (step) => step.node === "Bob" && sends("Write")(step),
      },
      overtaken: { title: "Write 2 reaches S3 first", when: receives("Apply", "S3") },
      late: {
        title: "Write 1 reaches S3",
        when: ({ node, message }) => node === "S3" && message?.type === "Apply" && message.serial === 1,
      },
      done: { title: "Bob's write succeeds", when: succeeded("Bob") },
    },
    claim: "S3 held write 2 until it had applied write 1, so all three replicas end with Bob's data.",
    shows: (run) => ["S1", "S2", "S3"].every((server) => chunkOf(server, run) === "Bob"),
  },
  "silent-primary": {
    title: "The master loses touch with the primary",
    watch: "S1 is cut off from the master, but from nobody else. Ann's first attempt is lost, so she asks again.",
    settings: { nodes: 6, mutation: "write", fastNetwork: true, attempts: 2 },
    steps: 60,
    schedule: [
      read(0, "Bob"),
      cutLink(0, "Master", "S1"),
      request(0, "Ann", { type: "write" }),
      drop(0, "Ann", "S1", "Push"),
      request(292, "Bob", { type: "write" }),
      read(520, "Ann"),
      read(545, "Bob"),
    ],
    moments: {
      retry: { title: "Ann asks the master again", when: ({ timer }) => timer === "retry" },
      written: { title: "Both writes succeed", when: succeeded("Ann", "Bob") },
      read: { title: "Both clients read the same data", when: completesRead(2) },
    },
    claim: "S1's lease was still running, so it ordered both writes, and all three replicas agree.",
    shows: (run) => ["S1", "S2", "S3"].every((server) => chunkOf(server, run) === "Ann"),
  },
  duplicate: {
    title: "A record is appended at least once",
    question: "What does a failed append leave behind?",
    premise: "“apples” reached the disks of S1 and S2, but not that of S3. Ann is about to append it again.",
    poster: "retry",
    watch: "The primary's message to S3 is lost, so Ann's first attempt fails.",
    settings: { nodes: 6 },
    schedule: [append(0, "Ann"), drop(0, "S1", "S3", "Apply")],
    moments: {
      pushed: {
        title: "Ann asks the primary to append",
        meanwhile: "Ann finds the replicas, and pushes “apples” to their buffers.",
        when: sends("Write"),
      },
      lost: { title: "S3 misses the record", when: ({ kind }) => kind === "drop" },
      retry: { title: "Ann retries", when: ({ timer }) => timer === "retry" },
      again: {
        title: "Ann asks the primary again",
        meanwhile: "Ann pushes “apples” to the three buffers again.",
        when: (step) => sends("Write")(step) && step.stateOf("Ann").attempt > 1,
      },
      done: { title: "The append succeeds", when: succeeded("Ann") },
    },
    predictions: {
      offset: {
        ask: "S1 already has Ann's record at offset 0. What does it do with her retry?",
        when: appliesRetry,
        answers: [
          {
            text: "It recognises the record and repairs offset 0",
            holds: (step) => chunkOf("S1", step) === "Ann",
          },
          {
            text: "It appends the record again, at offset 1",
            reason:
              "The primary does not detect duplicates. To it, a retry is just another append, so it goes at the end of the chunk.",
            holds: (step) => chunkOf("S1", step) === "Ann,Ann",
          },
        ],
      },
    },
    claim:
      "Every replica has the record at offset 1, the offset that Ann was given. At offset 0, two have a duplicate and the third has padding.",
    shows: (run) =>
      run.stateOf("Ann").offset === 1 &&
      ["S1", "S2", "S3"].map((server) => chunkOf(server, run)).join(" ") === "Ann,Ann Ann,Ann padding,Ann",
    tryNext: { text: "Crash the primary", scenario: "stale" },
  },
  stale: {
    title: "The primary fails and comes back stale",
    question: "What happens when a crashed primary comes back?",
    premise: "While S1 was down, S2 took over and Bob appended “bread”. S1 returns without it.",
    watch: "S1 crashes while it holds the lease, and Bob cannot append until that lease has expired.",
    steps: 80,
    schedule: [
      append(0, "Ann"),
      crash(400, "S1"),
      append(450, "Bob"),
      drop(450, "Bob", "S1"),
      drop(450, "Master", "S1"),
      restart(2000, "S1"),
    ],
    moments: {
      written: {
        title: "Ann's append succeeds",
        meanwhile: "Ann appends “apples” to all three replicas.",
        when: succeeded("Ann"),
      },
      crashed: { title: "The primary crashes", when: ({ kind }) => kind === "crash" },
      asked: { title: "Bob wants to append", when: ({ node }) => node === "Bob" },
      expired: {
        title: "The lease has expired",
        meanwhile:
          "The master still names S1, so Bob's attempt gets nowhere. He tries again after the lease has run out.",
        when: sends("NewVersion"),
      },
      granted: {
        title: "S2 gets the lease",
        meanwhile: "S2 and S3 record a new version number, and S4 gets a clone to replace S1.",
        when: sends("Grant"),
      },
      appended: {
        title: "Bob's append succeeds",
        meanwhile: "Bob appends “bread” to S2, S3 and S4.",
        when: succeeded("Bob"),
      },
      restarted: { title: "S1 restarts", when: ({ kind }) => kind === "restart" },
      detected: { title: "The master finds a stale replica", when: receives("Report") },
    },
    predictions: {
      returns: {
        ask: "S1 has restarted and reports its replica. Will the master send readers to it?",
        when: receives("Report"),
        answers: [
          { text: "Yes, its disk is intact", holds: listsS1 },
          {
            text: "No",
            reason:
              "S1 reports an older version number than the master's, so it may have missed mutations. In this run it has missed Bob's record.",
          },
        ],
      },
    },
    claim:
      "S2 took over once the lease had expired, and a clone on S4 restored the third replica. S1's old version number keeps it out of use.",
    shows: (run) =>
      run.stateOf("Master").replicas.join() === "S2,S3,S4" &&
      chunkOf("S4", run) === "Ann,Bob" &&
      chunkOf("S1", run) === "Ann",
    tryNext: { text: "Ignore version numbers", breakRule: "staleDetection" },
  },
  "master-restarts": {
    title: "The master rebuilds its index",
    watch: "Ann appends a record, and then the master crashes. Watch where its list of replicas comes back from.",
    settings: { nodes: 6 },
    schedule: [append(0, "Ann"), crash(500, "Master"), restart(600, "Master")],
    moments: {
      appended: { title: "Ann's record is on three disks", when: succeeded("Ann") },
      crashed: { title: "The master crashes", when: ({ kind }) => kind === "crash" },
      polled: { title: "The master asks the chunkservers", when: sends("Poll") },
      rebuilt: {
        title: "The index is complete again",
        when: (step) => receives("Report")(step) && step.stateOf("Master").replicas.length === 3,
      },
    },
    claim: "The master had never logged where the replicas were. It found all three by asking the chunkservers.",
    shows: ({ steps, stateOf }) =>
      steps.some((step) => step.stateOf("Master").replicas.length === 0) && stateOf("Master").replicas.length === 3,
  },
  "stale-read": {
    title: "A client reads from a stale replica",
    question: "How can a client read stale data?",
    premise: "S1 is cut off from the master and has missed “apples”. Bob still remembers S1 as the place to read.",
    spotlight: { on: "S1 offset 0", text: "Bob is about to read this copy" },
    poster: "appended",
    watch: "Bob caches the chunk's locations. Then S1 is cut off from the master, but not from Bob.",
    steps: 60,
    schedule: [read(0, "Bob"), cutLink(300, "Master", "S1"), append(1050, "Ann"), read(1800, "Bob"), read(2200, "Bob")],
    moments: {
      cached: { title: "Bob caches the locations", when: receives("Locations") },
      cut: { title: "S1 is cut off from the master", when: ({ kind }) => kind === "cut" },
      replaced: {
        title: "The master carries on without S1",
        meanwhile: "Ann wants to append. S1's lease has expired, and it does not confirm a new version.",
        when: sends("Grant"),
      },
      appended: {
        title: "Ann's append succeeds",
        meanwhile: "Ann appends her record to S2, S3 and S4.",
        when: succeeded("Ann"),
      },
      stale: { title: "Bob misses Ann's record", when: completesRead(2) },
      expired: { title: "Bob's cache entry expires", when: ({ timer }) => timer === "cache" },
      fresh: { title: "Bob reads Ann's record", when: completesRead(3) },
    },
    predictions: {
      served: {
        ask: "Ann's append has succeeded under version 3. Bob's read now reaches S1. What does S1 do?",
        when: servesSecondRead,
        answers: [
          { text: "It refuses, because its version is out of date", holds: (step) => !reply(step) },
          {
            text: "It returns the chunk without Ann's record",
            reason:
              "Bob's cached version number is as old as S1's, so the check passes. Only the master knows that both are out of date.",
            holds: (step) => reply(step)?.chunk.length === 0,
          },
          { text: "It returns Ann's record", holds: (step) => reply(step)?.chunk.length === 1 },
        ],
      },
    },
    claim:
      "Bob's cached locations led him to a stale replica, where the chunk ended before Ann's record. He saw the record only after the cache entry had expired (§2.7.1).",
    shows: ({ steps }) =>
      steps.some((step) => completesRead(2)(step) && succeeded("Ann")(step) && recordsRead(step) === "") &&
      steps.some((step) => completesRead(3)(step) && recordsRead(step) === "Ann"),
  },
};

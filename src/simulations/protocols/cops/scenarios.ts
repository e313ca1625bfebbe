import {
  cue,
  cutLink,
  delay,
  healLink,
  receives,
  request,
  type Scenario,
  type Snapshot,
  type Step,
  type Trace,
} from "../lab-kit";
import { clients, type CopsTypes, type Operation, visibleEntry, workloadScripts } from "./state";

type Event = Step<CopsTypes>;

/** Plans a client's operations at the given times. */
const perform = (client: string, operations: readonly Operation[], ...times: number[]) =>
  operations.map((operation, nth) => request(times[nth] ?? 0, client, operation));
const valueAt = ({ stateOf }: Snapshot<CopsTypes>, node: string, key: string) => visibleEntry(stateOf(node), key).value;
/** The values that a client's gets have returned, in order. */
const readBy = (client: string, { steps }: Trace<CopsTypes>) =>
  steps
    .filter(
      ({ previous, stateOf }) => previous.stateOf(client).operation !== null && stateOf(client).operation === null,
    )
    .flatMap(({ stateOf }) => stateOf(client).results.map(({ value }) => value))
    .join();
const endsFirstRound = ({ node, message, previous }: Event) =>
  node === "Bob" && message?.type === "Value" && previous.stateOf("Bob").reads.length === 1;

/** A put that a client's local node commits and acknowledges. */
const putSteps = (client: string, key: string, node: string) => [
  cue.request(client, { key }),
  cue.deliver("Put", client, node),
  cue.deliver("Stored", node, client),
];

export const scenarios: Readonly<Record<string, Scenario<CopsTypes>>> = {
  photo: {
    title: "A photo and its album (Figure 5)",
    question: "Can an album ever show a photo that has not arrived?",
    premise: "Alice uploads a photo and adds it to her album. The album reaches Bob's datacentre first.",
    watch: "Alice adds a new photo to her album, but it is slow to reach the east.",
    poster: "hidden",
    schedule: [
      delay(0, 700, "W1", "E1", "PutAfter"),
      ...perform("Alice", workloadScripts.photo.Alice, 10, 150),
      ...perform("Bob", workloadScripts.photo.Bob, 400, 1000, 1150),
    ],
    moments: {
      written: { title: "W1 commits the photo", when: receives("Put", "W1") },
      listed: {
        title: "The album depends on the photo",
        meanwhile: "The photo's copy is delayed. Alice adds the photo to her album.",
        when: receives("Put", "W2"),
      },
      overtaken: { title: "The album reaches the east first", when: receives("PutAfter", "E2") },
      blocked: { title: "The album has to wait for the photo", when: receives("DepCheck", "E1") },
      hidden: { title: "Bob sees the old album", when: receives("Value", "Bob") },
      arrived: { title: "The photo arrives", when: receives("PutAfter", "E1") },
      committed: { title: "E2 commits the album", when: receives("DepOk", "E2") },
      seen: {
        title: "Bob finds the photo that the album names",
        meanwhile: "Bob reads the album again, and follows its new link.",
        when: receives("GetByVersion", "E1"),
      },
    },
    predictions: {
      read: {
        ask: "E2 has received the new album, but the photo is still in flight. Now Bob asks for the album. What does E2 do?",
        when: receives("GetByVersion", "E2"),
        answers: [
          {
            text: "It returns the new album",
            holds: ({ sent }) => sent.some(({ message }) => message.type === "Value" && message.entry.version > 0),
          },
          {
            text: "It returns the old album",
            reason:
              "Replicated writes wait for their dependencies, but reads never wait. The old album is stale, yet consistent with everything else that Bob can see.",
            holds: ({ sent }) => sent.some(({ message }) => message.type === "Value" && message.entry.version === 0),
          },
          { text: "It makes Bob wait for the photo", holds: ({ sent }) => sent.length === 0 },
        ],
      },
    },
    claim:
      "Bob saw the old album at first, and later the new album with its photo. That is causal consistency: nobody sees an effect before its cause. Neither client waited for the other datacentre.",
    shows: (run) => readBy("Bob", run) === "empty,has photo,coast",
    tryNext: { text: "Commit writes as soon as they arrive", breakRule: "depCheck" },
  },
  nearest: {
    title: "A chain of dependencies",
    question: "Must a write check everything that came before it?",
    watch: "Alice writes a photo, an album and a post, in that order. Watch what the east checks.",
    settings: { workload: "chain", retries: false },
    steps: 16,
    script: [
      ...putSteps("Alice", "photo", "W1"),
      ...putSteps("Alice", "album", "W2"),
      cue.deliver("PutAfter", "W2", "E2"),
      cue.deliver("DepCheck", "E2", "E1"),
      ...putSteps("Alice", "post", "W1"),
      cue.deliverLatest("PutAfter", "W1", "E1"),
      cue.deliver("DepCheck", "E1", "E2"),
      ...putSteps("Bob", "album", "E2"),
    ],
    moments: {
      blocked: { title: "The album waits for the photo", when: receives("DepCheck", "E1") },
      posted: {
        title: "Alice has written a post",
        when: (step) => step.node === "Alice" && step.stateOf("Alice").entries.length === 3,
      },
      chained: { title: "The post waits for the album", when: receives("DepCheck", "E2") },
      renamed: { title: "Bob renames the album", when: receives("Stored", "Bob") },
    },
    claim:
      "The post checked only the album, which was itself waiting for the photo. Bob's higher version of the album did not satisfy that check.",
    shows: (run) => valueAt(run, "E2", "album") === "renamed" && run.stateOf("E1").pending.length === 1,
    tryNext: { text: "Accept any higher version", breakRule: "exactVersion" },
  },
  conflict: {
    title: "Two times for one event",
    question: "What if two datacentres change the same key?",
    premise: "The datacentres cannot reach each other. Alice moves an event to 8 pm, and Bob moves it to 10 pm.",
    poster: "diverged",
    watch: "While the datacentres are partitioned, Alice and Bob each move the same event.",
    settings: { workload: "conflict" },
    schedule: [
      cutLink(0, "W1", "E1"),
      ...perform("Alice", workloadScripts.conflict.Alice, 150, 700),
      ...perform("Bob", workloadScripts.conflict.Bob, 10, 850),
      healLink(400, "W1", "E1"),
    ],
    moments: {
      diverged: { title: "The datacentres disagree", when: receives("Stored", "Alice") },
      resolved: { title: "W1 receives Bob's write", when: receives("PutAfter", "W1") },
    },
    predictions: {
      winner: {
        ask: "Bob wrote 10 pm as version 1.3, and Alice later wrote 8 pm as version 1.1. Which does W1 show once it has both?",
        when: receives("PutAfter", "W1"),
        answers: [
          { text: "8 pm", holds: (step) => valueAt(step, "W1", "event") === "8 pm" },
          {
            text: "10 pm",
            reason:
              "The last writer is the one with the higher version number, whatever the real time. The Lamport clocks are equal, so the node identifier decides.",
            holds: (step) => valueAt(step, "W1", "event") === "10 pm",
          },
        ],
      },
    },
    claim:
      "Both puts succeeded during the partition, and both datacentres then settled on 10 pm. Alice wrote later, yet her update vanished without any error.",
    shows: (run) => clients.every((client) => readBy(client, run) === "10 pm"),
    tryNext: { text: "Read two keys at once", scenario: "transaction" },
  },
  crossing: {
    title: "Two writes cross",
    question: "Do concurrent writes end the same way in both datacentres?",
    watch: "Bob and then Alice move the same event. Watch what each datacentre does with the other's write.",
    settings: { workload: "conflict", retries: false },
    steps: 8,
    script: [
      ...putSteps("Bob", "event", "E1"),
      ...putSteps("Alice", "event", "W1"),
      cue.deliver("PutAfter", "E1", "W1"),
      cue.deliver("PutAfter", "W1", "E1"),
    ],
    moments: {
      diverged: { title: "The datacentres disagree", when: receives("Stored", "Alice") },
      resolved: { title: "W1 receives Bob's write", when: receives("PutAfter", "W1") },
    },
    claim: "The writes arrived in opposite orders, but both datacentres show the one with the higher version number.",
    shows: (run) => ["W1", "E1"].every((node) => valueAt(run, node, "event") === "10 pm"),
    tryNext: { text: "Show whichever write arrived last", breakRule: "lastWriter" },
  },
  transaction: {
    title: "A get transaction (Figure 7)",
    question: "Can two reads leak a private album?",
    premise:
      "Bob reads the access list (ACL) while it is public (1). Alice restricts it (2) and adds private photos (3). Then Bob reads the album (4).",
    spotlight: { on: "Bob ACL", text: "Old permission, new photos" },
    poster: "second-round",
    watch:
      "Alice restricts her album's access control list (ACL) and then adds private photos, between Bob's two reads.",
    settings: { workload: "acl" },
    schedule: [
      delay(0, 600, "Bob", "E2", "GetByVersion"),
      ...perform("Bob", workloadScripts.acl.Bob, 10),
      ...perform("Alice", workloadScripts.acl.Alice, 120, 260),
    ],
    moments: {
      "old-acl": { title: "Bob receives the old ACL", when: receives("Value", "Bob") },
      restricted: { title: "Alice restricts the ACL", when: receives("Put", "W1") },
      filled: { title: "Alice adds private photos", when: receives("Put", "W2") },
      copied: {
        title: "The east has both writes",
        meanwhile: "Both writes are copied to the east, and the ACL is committed first.",
        when: receives("DepOk", "E2"),
      },
      straddled: { title: "E2 returns the private album", when: receives("GetByVersion", "E2") },
      "second-round": { title: "Bob starts a second round", when: endsFirstRound },
      done: {
        title: "The transaction returns",
        when: ({ node, stateOf }) => node === "Bob" && stateOf("Bob").operation === null,
      },
    },
    claim:
      "The first round paired the public ACL with the private album. The album's dependencies revealed the mismatch, and a second round fetched the right ACL without any locks.",
    shows: (run) =>
      readBy("Bob", run) === "friends only,private" && run.steps.some(({ cited }) => cited.includes("secondRound")),
    tryNext: { text: "Skip the second round", breakRule: "secondRound" },
  },
};

// The scenarios, and the moments that they share.
import {
  type ConsistencyModel,
  cue,
  cutLink,
  findAnomaly,
  healLink,
  type Moment,
  request,
  responds,
  type Scenario,
  type Step,
  sum,
  type Trace,
} from "../lab-kit";
import { isConverging } from "./properties";
import {
  type Request,
  type Settings,
  type StoreNode,
  type StoreTypes,
  type StoreWorld,
  stories,
  type StoryName,
} from "./state";

type Spec = Scenario<StoreTypes>;
type Event = Step<StoreTypes>;

const readRequest: Request = { type: "read" };
const writeRequest = (story: StoryName, nth = 0): Request => ({
  type: "write",
  value: stories[story].values[nth] ?? "",
});
const takeRequest = (value: string): Request => ({ type: "take", value });

/** Matches the step in which `client` receives this output. */
const receivesOutput =
  (client: string, output: unknown) =>
  (event: Event): boolean =>
    responds(client)(event) && isAnswered(event, output);
const isAnswered = ({ recorded }: Event, output: unknown): boolean =>
  recorded.some((event) => event.type === "answer" && event.output === output);
const outputs = ({ operations }: StoreWorld, client: string): readonly unknown[] =>
  operations.filter(({ process, kind }) => process === client && kind !== "write").map(({ output }) => output);
const isViolated = (run: Trace<StoreTypes>, model: ConsistencyModel | "eventual"): boolean =>
  model === "eventual"
    ? run.steps.some(({ inFlight, states }) => inFlight.length === 0 && !isConverging(Object.values(states)))
    : findAnomaly(run.operations, model).length > 0;

const [oldLaw, newLaw] = stories.law.values;
const goesBack: Moment<StoreTypes> = {
  title: "Ben is told the old law after the new one",
  when: (event) => receivesOutput("Ben", oldLaw)(event) && outputs(event.previous, "Ben").includes(newLaw),
};

/** Ann passes two laws while R3 is cut off for the second, and then Ben reads. */
const twoLawsSetup = (reads: Settings["reads"]): Pick<Spec, "settings" | "schedule"> => ({
  settings: { reads, cuts: 1 },
  schedule: [
    request(0, "Ann", writeRequest("law")),
    request(300, "Ann", writeRequest("law", 1)),
    cutLink(299, "R1", "R3"),
    ...(reads === "session" ? [request<Request>(600, "Ann", { type: "tell", friend: "Ben" })] : []),
    request(700, "Ben", readRequest),
    healLink(1000, "R1", "R3"),
  ],
});

const lawScenarios: Readonly<Record<string, Spec>> = {
  "by-decree": {
    ...twoLawsSetup("log"),
    title: "A read through the log is never stale",
    question: "What does it take for a read never to be stale?",
    watch: "Ben asks what the law is. Watch two replicas record his question before he gets an answer.",
    moments: {
      told: { title: "Ben is told the new law", when: receivesOutput("Ben", newLaw) },
    },
    claim:
      "Ben got the new law even though his nearest replica lacks it. A read that goes through the log is linearizable, but costs as much as a write.",
    tryNext: { text: "Read from a single replica instead", scenario: "nearest-ledger" },
    shows: (run) => outputs(run, "Ben")[0] === newLaw && !isViolated(run, "linearizable"),
  },
  "nearest-ledger": {
    ...twoLawsSetup("another"),
    title: "A read from any replica may be stale",
    question: "What do you risk by reading from the nearest replica?",
    premise: "Ann has raised the tax, but R3 is cut off from the leader. It is the replica that Ben asks.",
    watch: "Ann's law has passed. Watch which replica Ben asks, and what his screen says.",
    moments: {
      old: { title: "Ben is told the old law", when: receivesOutput("Ben", oldLaw) },
    },
    predictions: {
      which: {
        ask: "The new law has passed. Ben asks a replica that has been cut off since then. What is he told?",
        when: responds("Ben"),
        answers: [
          {
            text: "The old law.",
            reason: "Ben's replica has not heard of the new law, and it answers without asking the others.",
            holds: receivesOutput("Ben", oldLaw),
          },
          { text: "The new law.", holds: receivesOutput("Ben", newLaw) },
        ],
      },
    },
    claim:
      "Ben was told a law that had already been replaced. This stale read violates linearizability, but none of the weaker models.",
    tryNext: { text: "Give Ben the version number", scenario: "number-told" },
    shows: (run) => isViolated(run, "linearizable") && !isViolated(run, "sequential"),
  },
  partition: {
    settings: { reads: "another", cuts: 2 },
    steps: 17,
    title: "A replica that can reach nobody",
    question: "Could a cleverer replica avoid a stale read?",
    premise: "Ann has raised the tax, but R3 is cut off from both other replicas. It is the one that Ben asks.",
    watch: "No message crosses the partition. Watch what R3 has to go on when Ben asks.",
    schedule: [
      request(0, "Ann", writeRequest("law")),
      cutLink(298, "R1", "R3"),
      cutLink(299, "R2", "R3"),
      request(300, "Ann", writeRequest("law", 1)),
      request(700, "Ben", readRequest),
    ],
    moments: {
      old: { title: "Ben is told the old law", when: receivesOutput("Ben", oldLaw) },
    },
    claim:
      "Nothing that R3 could do would reveal Ann's write. It can give a stale answer, or wait for a partition that may never heal. This is the CAP theorem.",
    tryNext: { text: "Make Ben wait instead", scenario: "number-told" },
    shows: (run) => outputs(run, "Ben")[0] === oldLaw && isViolated(run, "linearizable"),
  },
  "number-told": {
    ...twoLawsSetup("session"),
    title: "Ben knows the number and waits for the law",
    poster: "waits",
    question: "Can a reader refuse an out-of-date answer?",
    premise:
      "Ann has told Ben that she raised the tax, in version 2. He asks R3 for at least that version, but R3 is cut off.",
    spotlight: { on: "band R3 1 R1", text: "Still version 1, so Ben has to wait" },
    watch: "Ann tells Ben the number of her law. Watch Ben's replica hold back its answer until it has that law.",
    moments: {
      waits: {
        title: "The replica makes Ben wait",
        when: (after) =>
          Object.values(after.states).some((state) => state.role === "replica" && state.early.length > 0),
      },
    },
    claim:
      "The version number acted as a session token, so Ben's replica waited instead of returning a stale law. The price was no answer until the partition healed.",
    tryNext: { text: "Switch replicas without a token", scenario: "back-in-time" },
    shows: (run) => outputs(run, "Ben")[0] === newLaw,
  },
  "back-in-time": {
    settings: { reads: "another", pace: 300 },
    title: "Eventually consistent, but not monotonic",
    question: "Can a reader see a new value and then the old one again?",
    premise: "Ann's new tax has reached only R1. Ben reads three times, from a different replica each time.",
    opens: true,
    poster: "back",
    watch:
      "Ann will raise the tax on olives, and the change will spread slowly while Ben asks a different replica each time. Watch his screen return to the old law.",
    schedule: [
      request(0, "Ann", writeRequest("law")),
      request(700, "Ann", writeRequest("law", 1)),
      ...[800, 860, 920, 980, 1500].map((at) => request(at, "Ben", readRequest)),
    ],
    moments: {
      passed: {
        title: "The old law is on every replica",
        meanwhile: "Ann passes a law, no tax on olives, and R1 replicates it.",
        when: ({ node, envelope }) => node === "Ann" && envelope !== undefined,
      },
      ahead: {
        title: "Only R1 has the new law",
        when: ({ node, states }) =>
          node === "R1" && states[node]?.role === "replica" && states[node].copy.value === newLaw,
      },
      back: goesBack,
      alike: {
        title: "All replicas have the new law",
        meanwhile: "Ben keeps getting the old law until R1 replicates the new one.",
        when: ({ states }) =>
          Object.values(states).every((state) => state.role !== "replica" || state.copy.value === newLaw),
      },
    },
    claim:
      "Ben saw the new law and then the old one, although the replicas converged in the end. Agreeing eventually does not stop reads from going backwards: that takes a further guarantee, monotonic reads.",
    tryNext: { text: "Read from a quorum instead", scenario: "two-of-three" },
    shows: (run) => isViolated(run, "monotonic-reads") && !isViolated(run, "eventual"),
  },
  "two-of-three": {
    settings: { reads: "quorum" },
    title: "Two of three replicas, and still back in time",
    question: "Is reading from a majority enough?",
    watch: "Ben waits for answers from two of the three replicas and takes the later version. Watch his second answer.",
    script: [
      cue.request("Ann", writeRequest("law")),
      cue.deliver("Decide", "Ann", "R1"),
      cue.deliver("Copy", "R1", "R2"),
      cue.deliver("Copy", "R1", "R3"),
      cue.deliver("Copied", "R2", "R1"),
      cue.deliver("Answer", "R1", "Ann"),
      // Only R1 has the new law while Ben reads twice: first from a quorum with R1, then from one without it.
      cue.request("Ann", writeRequest("law", 1)),
      cue.deliver("Decide", "Ann", "R1"),
      cue.request("Ben", readRequest),
      ...["R1", "R2", "R3"].flatMap((from) => [cue.deliver("Read", "Ben", from), cue.deliver("Answer", from, "Ben")]),
      cue.request("Ben", readRequest),
      ...["R2", "R3"].flatMap((from) => [cue.deliver("Read", "Ben", from), cue.deliver("Answer", from, "Ben")]),
    ],
    moments: {
      new: { title: "Ben is told the new law", when: receivesOutput("Ben", newLaw) },
      back: goesBack,
    },
    claim:
      "Ben read from a majority both times and still went back in time, because the write had reached only one replica. Quorum reads need a write-back to be monotonic.",
    tryNext: { text: "Cause the anomaly yourself", scenario: "your-turn" },
    shows: (run) => isViolated(run, "monotonic-reads") && outputs(run, "Ben").join() === [newLaw, oldLaw].join(),
  },
  "your-turn": {
    settings: { reads: "another", retries: false },
    title: "Send somebody back in time",
    watch: "Nothing has happened yet. You decide who asks and which messages arrive.",
    claim: "There is no law yet. The next step is yours.",
    shows: ({ steps }) => steps.length === 0,
    goal: {
      title: "Make somebody read the new law and then the old one.",
      property: "monotonic-reads",
      hint: "Everybody reads from a different replica each time. Let Ann pass a law, and deliver its copy to only one replica.",
    },
  },
};

const bothBuy = [
  request(0, "Ann", readRequest),
  request(0, "Ben", readRequest),
  request(200, "Ann", takeRequest("Ann")),
  request(205, "Ben", takeRequest("Ben")),
];

const anomalyScenarios: Readonly<Record<string, Spec>> = {
  "seat-sold-twice": {
    settings: { story: "seat", reads: "own" },
    without: ["oneLeader"],
    title: "The last seat is sold twice",
    poster: "both",
    question: "What if two replicas each sell the last seat?",
    premise: "Ann and Ben each find the seat free at a different replica, and both book it.",
    watch: "Ann and Ben buy the same seat from two replicas. Watch both screens say “yours”.",
    schedule: [...bothBuy, request(600, "Ann", readRequest), request(600, "Ben", readRequest)],
    moments: {
      both: {
        title: "The seat is sold a second time",
        when: (event) => isAnswered(event, true) && event.previous.operations.some(({ output }) => output === true),
      },
    },
    claim:
      "Two replicas each sold the seat before hearing from the other. They converge later, but by then both buyers have a confirmation.",
    tryNext: { text: "Send both requests to one leader", scenario: "seat-sold-once" },
    shows: (run) =>
      outputs(run, "Ann")[1] === true && outputs(run, "Ben")[1] === true && isViolated(run, "linearizable"),
  },
  "seat-sold-once": {
    settings: { story: "seat", reads: "own" },
    title: "The same requests with one leader",
    question: "How does a leader keep a seat from being sold twice?",
    watch: "The same two people buy the same seat. Watch one of them hear at once that it is gone.",
    schedule: bothBuy,
    moments: {
      refused: { title: "One of them is refused", when: (event) => isAnswered(event, false) },
    },
    claim: "The leader put the two requests in order, so one buyer got the seat and the other was refused immediately.",
    tryNext: { text: "See a result being taken back", scenario: "game-won" },
    shows: (run) => outputs(run, "Ann")[1] !== outputs(run, "Ben")[1],
  },
  "game-won": {
    settings: { story: "game", reads: "own" },
    without: ["oneLeader"],
    title: "“You have won!” “Ben has won.”",
    question: "Can a confirmed write be taken back?",
    watch: "Ann's nearest replica tells her that she has won. Watch what it says a little later.",
    schedule: [
      request(0, "Ann", takeRequest("Ann")),
      request(10, "Ben", takeRequest("Ben")),
      request(400, "Ann", readRequest),
    ],
    moments: {
      won: { title: "Ann has won", when: receivesOutput("Ann", true) },
      "taken-back": { title: "Ann is told that Ben has won", when: receivesOutput("Ann", "Ben") },
    },
    claim:
      "Ann was told that she had won, and then that Ben had. Keeping the highest version makes the replicas converge, but silently discards an acknowledged write.",
    tryNext: { text: "See what consistency cannot fix", scenario: "cold-fries" },
    shows: (run) => outputs(run, "Ann").join() === "true,Ben" && isViolated(run, "sequential"),
  },
  "cold-fries": {
    // The request arrives when the link heals, so 600 retries would only bury the story.
    settings: { story: "fries", reads: "leader", retries: false, cuts: 2 },
    title: "The fries go cold, although no replica is wrong",
    question: "Can a consistent system still keep its users waiting?",
    watch: "Ann's kitchen has no network for five minutes. Watch every screen show correctly what the replicas know.",
    schedule: [
      cutLink(0, "R1", "Ann"),
      request(1, "Ann", writeRequest("fries")),
      request(60_000, "Ben", readRequest),
      request(180_000, "Ben", readRequest),
      healLink(300_000, "R1", "Ann"),
      request(300_500, "Ben", readRequest),
    ],
    moments: {
      known: { title: "Five minutes later the replicas know", when: responds("Ann") },
    },
    claim:
      "Ben's fries were ready five minutes before he could know it, yet no consistency model was violated. The models say nothing about a write that has not completed.",
    tryNext: { text: "Overload the replication queue", scenario: "seasonal-peak" },
    shows: (run) => outputs(run, "Ben").join() === ",,ready" && !isViolated(run, "linearizable"),
  },
};

const reachesVersion =
  (replica: string, number: number): Moment<StoreTypes>["when"] =>
  ({ states }) => {
    const state = states[replica];
    return state?.role === "replica" && state.copy.number >= number;
  };

const completedBy = (state: StoreNode): number =>
  state.role === "person" ? state.nth - Number(state.open !== null) : 0;

const completedMoments = (...counts: readonly number[]): Readonly<Record<string, Moment<StoreTypes>>> =>
  Object.fromEntries(
    counts.map((count) => [
      `completed-${count}`,
      {
        title: `${count} operations have completed`,
        when: ({ states }) => sum(Object.values(states).map(completedBy)) >= count,
      },
    ]),
  );

const changeScenarios: Readonly<Record<string, Spec>> = {
  "seasonal-peak": {
    settings: { story: "price", reads: "own", pace: 300 },
    without: ["majority"],
    steps: 200,
    title: "Replication lag outlasts a peak",
    question: "How long does replication lag outlast a burst of writes?",
    watch: "Ann makes changes faster than they can be replicated. Watch how far the slowest replica falls behind.",
    schedule: [
      ...stories.price.values.map((_, at) => request(at * 5, "Ann", writeRequest("price", at))),
      ...[1000, 2500, 4500, 6000].map((at) => request(at, "Ben", readRequest)),
    ],
    moments: {
      behind: {
        title: "A replica is five changes behind",
        when: ({ states }) =>
          Object.values(states).some((state) => state.role === "replica" && state.queue.length >= 5),
      },
      "mid-peak": {
        title: "Ann has made half of her changes",
        when: reachesVersion("R1", stories.price.values.length / 2),
      },
      peak: { title: "Ann makes her last change", when: reachesVersion("R1", stories.price.values.length) },
      quarter: {
        title: "R3 has a quarter of the changes",
        when: reachesVersion("R3", stories.price.values.length / 4),
      },
      half: { title: "R3 has half of the changes", when: reachesVersion("R3", stories.price.values.length / 2) },
      most: {
        title: "R3 has three quarters of the changes",
        when: reachesVersion("R3", stories.price.values.length * 0.75),
      },
      still: {
        title: "Ben still sees an old price",
        when: (event) => responds("Ben")(event) && event.at > 4000,
      },
    },
    claim:
      "Ben saw stale prices for seconds after a burst that lasted a fraction of one. A replication backlog takes much longer to drain than to build.",
    tryNext: { text: "Lose an update altogether", scenario: "two-systems" },
    shows: (run) => isViolated(run, "linearizable"),
  },
  "two-systems": {
    settings: { story: "card", reads: "own", retries: false, drops: 1 },
    without: ["majority", "oneLeader"],
    title: "One gift card, two shops that disagree",
    question: "Do replicas converge if an update is lost?",
    watch: "One shop records a gift card, but its message to Ben's shop is lost. Watch Ben try to pay with the card.",
    script: [
      cue.request("Ann", { type: "write" }),
      cue.deliver("Decide", "Ann", "R2"),
      cue.drop("Copy", "R2", "R3"),
      cue.deliver("Answer", "R2", "Ann"),
      cue.request("Ben", readRequest),
    ],
    moments: {
      unknown: { title: "Ben's card is unknown", when: receivesOutput("Ben", null) },
    },
    claim:
      "One lost update left the two shops disagreeing for good. Without retries or anti-entropy, even eventual consistency fails.",
    tryNext: { text: "Run ten clients at once", scenario: "rush-hour" },
    shows: (run) => outputs(run, "Ben")[0] === null && isViolated(run, "eventual"),
  },
  "rush-hour": {
    settings: { nodes: 13, reads: "another", operations: 20, unasked: 20, pace: 60 },
    steps: 1000,
    title: "Ten people at once",
    question: "Which consistency models survive a busy system?",
    watch:
      "Ten people read and write all the time. Watch which models are violated first, then try another read policy.",
    moments: {
      ...completedMoments(20),
      older: {
        title: "Somebody reads an older version than before",
        when: ({ node = "", message, recorded, before }) => {
          const client = before[node];
          return (
            recorded.length > 0 &&
            client?.role === "person" &&
            message?.type === "Answer" &&
            message.version.number < client.seen
          );
        },
      },
      ...completedMoments(40, 60, 80, 100, 120, 140, 160, 180, 200),
    },
    claim:
      "Reading from any replica violates linearizability, and even monotonic reads. But nobody sees a person's second change before the first, because every write goes through the leader.",
    tryNext: { text: "Let any replica accept writes", breakRule: "oneLeader" },
    shows: (run) =>
      isViolated(run, "linearizable") && isViolated(run, "monotonic-reads") && !isViolated(run, "monotonic-writes"),
  },
};

export const scenarios = { ...lawScenarios, ...anomalyScenarios, ...changeScenarios };

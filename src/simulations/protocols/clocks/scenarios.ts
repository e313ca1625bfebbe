// The scenarios, in the order of the paper, after the requests, moments and predictions that they share.
import {
  crash,
  cue,
  type Cue,
  type Moment,
  type Prediction,
  receives,
  request,
  type Scenario,
  sends,
} from "../lab-kit";
import { hasStuckRequest, propertyHolds } from "./properties";
import {
  type ClocksRun,
  type ClocksStep,
  type ClocksTypes,
  type ClocksWorld,
  findProcess,
  lowerProcessWon,
  processesIn,
  type Request,
  resourceHolders,
  resourceUses,
  sortByGrant,
  telephone,
  tiedRequests,
  tieLoser,
} from "./state";
import { initialTimestamp } from "./total-order";

type ClocksScenario = Scenario<ClocksTypes>;
type Moments = Readonly<Record<string, Moment<ClocksTypes>>>;

const localEventAt = (at: number, process: string) => request<Request>(at, process, { type: "act" });
const sendAt = (at: number, from: string, to: string) => request<Request>(at, from, { type: "write", to });
const requestResourceAt = (at: number, process: string) => request<Request>(at, process, { type: "ask" });
const requestResource = (process: string): Cue => cue.request(process, { type: "ask" });

const clockOf = (world: ClocksWorld, id: string | undefined): number => findProcess(world, id)?.clock ?? 0;
const causalPasts = (world: ClocksWorld): readonly (readonly number[])[] =>
  processesIn(world).map(({ history }) => history.past.events);

/** Returns the number of requests granted to each process. */
const grantCounts = (world: ClocksWorld): readonly number[] =>
  processesIn(world).map(({ history: { past } }, at) => Math.floor((past.turns[at] ?? 0) / 2));

/** Whether the latest events of some two processes are concurrent. */
function hasConcurrentEvents(world: ClocksWorld): boolean {
  const pasts = causalPasts(world);
  const knows = (one: number, other: number): boolean => (pasts[one]?.[other] ?? 0) >= (pasts[other]?.[other] ?? 0);
  return pasts.some((_, one) => pasts.some((__, other) => one !== other && !knows(one, other) && !knows(other, one)));
}

/** Whether some event at P0 happened before P2's latest event. */
const p0HappenedBeforeP2 = (world: ClocksWorld): boolean => (findProcess(world, "P2")?.history.past.events[0] ?? 0) > 0;

const clockPropertiesHold = (last: ClocksWorld): boolean =>
  propertyHolds(last, "clock-condition") && propertyHolds(last, "vectors") && propertyHolds(last, "total-order");

const requestMoment = (process: string): Moments => ({
  [`${process.toLowerCase()}-asks`]: {
    title: `${process} requests the resource`,
    when: (step) => findProcess(step, process)?.own !== null && findProcess(step.previous, process)?.own === null,
  },
});

/** The moment at which the process's request is granted. */
const grantMoment = (process: string): Moments => ({
  [`${process.toLowerCase()}-granted`]: {
    title: `${process} gets the resource`,
    when: (step) => {
      const now = findProcess(step, process);
      const earlier = findProcess(step.previous, process);
      return now?.granted === true && now.own?.clock !== initialTimestamp && earlier?.granted === false;
    },
  },
});

const twoHoldersMoment: Moments = {
  violated: { title: "Two processes hold the resource", when: (after) => resourceHolders(after).length > 1 },
};

/** Returns the timestamp of the ordinary message delivered in this step, or NaN. */
const sentAt = ({ message }: ClocksStep): number => (message?.type === "message" ? message.clock : NaN);

/** Asked when P1 receives a message from a clock that is well ahead of its own. */
const receiverClockPrediction: Prediction<ClocksTypes> = {
  ask: "P0's clock was far ahead of P1's when it sent this message. What does P1's clock show after receiving it?",
  when: (step) => step.node === "P1" && sentAt(step) > clockOf(step.previous, step.node) + 1,
  answers: [
    {
      text: "One more than before.",
      holds: (step) => clockOf(step, step.node) === clockOf(step.previous, step.node) + 1,
    },
    { text: "The message's timestamp.", holds: (step) => clockOf(step, step.node) === sentAt(step) },
    {
      text: "One more than the message's timestamp.",
      reason: "A message is sent before it is received, so its receipt needs a later timestamp.",
      holds: (step) => clockOf(step, step.node) === sentAt(step) + 1,
    },
  ],
};

/** Asked when the friend receives the call and makes a request. */
const requestOrderPrediction: Prediction<ClocksTypes> = {
  ask: "A user requested the resource at P1 and telephoned a friend, who now requests it at P2. Which request comes first in the total order ⇒?",
  when: receives("call", "P2"),
  answers: [
    {
      text: "P1's. It was made first, and the friend knew about it.",
      reason: "The caller passed on the timestamp of P1's request, so the friend's request got a later one.",
      holds: (after) => propertyHolds(after, "no-anomaly"),
    },
    {
      text: "P2's, although P1's request caused it.",
      reason:
        "P2's clock is behind and the call does not advance it, so the friend's request gets the earlier timestamp.",
    },
  ],
};

const eventsOnlySettings = { events: 9, requests: 0 } as const;
const requestsOnlySettings = { requests: 1 } as const;
const phoneCallSettings = { requests: 1, calls: 1 } as const;

/** The moment at which one of two requests with equal timestamps is granted. */
const tieBreakMoment = (first: "lower" | "higher"): Moments => ({
  tie: {
    title: `Two requests with the same timestamp: the ${first} process number goes first`,
    when: (step) => {
      const { node = "", previous } = step;
      const loser = findProcess(previous, node)?.granted === false ? tieLoser(step, node) : undefined;
      return loser !== undefined && node < loser === (first === "lower");
    },
  },
});

/** P1 has received a release and P2 has not, so P1's clock is ahead when its user makes a request and telephones. */
const phoneCallScript: readonly Cue[] = [
  cue.timer("P0"),
  cue.deliver("release", "P0", "P1"),
  requestResource("P1"),
  cue.request("P1", { type: "call", to: "P2" }),
  cue.deliver("call", "P1", telephone),
  cue.deliver("call", telephone, "P2"),
];
/** P0's call reaches P1 before its release and its request do. */
const quickCallScript: readonly Cue[] = [
  cue.timer("P0"),
  requestResource("P0"),
  cue.request("P0", { type: "call", to: "P1" }),
  cue.deliver("call", "P0", telephone),
  cue.deliver("call", telephone, "P1"),
  cue.deliver("release", "P0", "P1"),
  cue.deliver("request", "P0", "P1"),
];
const phoneCallMoment: Moments = { call: { title: "A call is made", when: sends("call") } };

/** Returns every state of a run, from the first to the last. */
const worldsOf = ({ initial, steps }: ClocksRun): readonly ClocksWorld[] => [initial, ...steps];
const grantOrderText = (run: ClocksRun): string =>
  sortByGrant(resourceUses(run))
    .map(({ request }) => `P${request.process}`)
    .join(" ");

const goalScenarios: Readonly<Record<string, ClocksScenario>> = {
  "goal-both": {
    title: "Goal: two processes with the resource",
    settings: { askers: 2, requests: 1 },
    steps: 0,
    watch:
      "You control every step. Let P0 release the resource, request it at P0 and P1, and choose the order in which messages arrive.",
    goal: {
      title: "Give the resource to two processes at once.",
      property: "exclusion",
      hint: "Try it by hand, then run the checker. Then switch off a rule and try again.",
    },
    claim: "With all rules on, no ordering of the messages gives the resource to two processes.",
    tryNext: { text: "Stop waiting for the others", breakRule: "rule-5ii" },
    shows: (last) => last.steps.length === 0 && resourceHolders(last).join() === "P0",
  },

  "goal-anomaly": {
    title: "Goal: cause an anomaly by telephone",
    settings: phoneCallSettings,
    without: ["by-hand"],
    steps: 0,
    watch: "You control every step, and calls carry no timestamp. Which timestamp will the friend's request get?",
    goal: {
      title: "Get a request ordered before the request that caused it.",
      property: "no-anomaly",
      hint: "Make a request, then telephone a friend. If the timestamps are equal, whose request comes first?",
    },
    claim: "Logical clocks cannot order events whose only connection lies outside the system.",
    tryNext: { text: "Pass on the timestamp", scenario: "telephone-by-hand" },
    shows: (last) =>
      last.steps.length === 0 &&
      causalPasts(last)
        .flat()
        .every((count) => count === 0),
  },
};

const latestEvent = { shapes: ["latest event"] };
const rounds = 8;
const allProcesses = ["P0", "P1", "P2"] as const;
const tied = {
  steps: 300,
  schedule: Array.from({ length: rounds }, (_, round) =>
    allProcesses.map((process) => requestResourceAt(100 + 300 * round, process)),
  ).flat(),
} satisfies Partial<ClocksScenario>;

const laterRounds: Moments = Object.fromEntries(
  [3, 5, 7].map((round) => [
    `round-${round}`,
    { title: `The first grant of round ${round}`, when: (after) => grantCounts(after).some((times) => times >= round) },
  ]),
);

const slowRequest: ClocksScenario = {
  title: "A slow request holds up its acknowledgment",
  question: "What does an acknowledgment prove?",
  settings: { ...requestsOnlySettings, processes: 2 },
  // With this seed, P0's request is the message that is overtaken or lost if the channel allows it.
  seed: 2620,
  steps: 7,
  schedule: [requestResourceAt(100, "P0"), requestResourceAt(101, "P1")],
  watch: "Two requests cross, and P0's is slow. Its acknowledgment of P1's request follows on the same channel.",
  moments: { ...requestMoment("P1"), ...grantMoment("P0") },
  claim: "The acknowledgment cannot arrive before the request that was sent ahead of it, so P1 knows to wait.",
  tryNext: { text: "Let messages overtake each other", breakRule: "fifo" },
  shows: (last) =>
    resourceHolders(last).join() === "P0" && last.steps.at(-1)?.envelope?.message.type === "acknowledgment",
};

const relayMoments: Moments = {
  sent: { title: "P0 sends its timestamp", when: sends("message") },
  heard: { title: "P1's clock jumps past it", when: receives("message", "P1") },
  relayed: { title: "The news reaches P2", when: receives("message", "P2") },
};

export const scenarios: Readonly<Record<string, ClocksScenario>> = {
  "space-time": {
    title: "Before, after, or neither",
    question: "Which events could have influenced which?",
    premise:
      "Suppose that P2's event 4 went wrong, and you need the cause. The computers share no clock: each only numbers its events.",
    poster: "chain",
    settings: eventsOnlySettings,
    steps: 16,
    watch:
      "Each clock here is just a counter, and the shading shows what could have influenced the latest event. Two events with no path between them are concurrent.",
    schedule: [
      localEventAt(0, "P1"),
      sendAt(10, "P0", "P1"),
      localEventAt(20, "P2"),
      localEventAt(75, "P0"),
      localEventAt(85, "P2"),
      sendAt(95, "P1", "P2"),
      localEventAt(110, "P2"),
      sendAt(170, "P2", "P0"),
      localEventAt(180, "P1"),
      localEventAt(185, "P0"),
      sendAt(240, "P0", "P1"),
      localEventAt(250, "P2"),
    ],
    moments: {
      concurrent: {
        title: "Two concurrent events, at P0 and at P1",
        subjects: latestEvent,
        when: (after) => hasConcurrentEvents(after),
      },
      received: {
        title: "A message is received",
        subjects: latestEvent,
        when: ({ envelope }) => envelope !== undefined,
      },
      chain: {
        title: "An event at P0 reaches P2 by way of P1",
        subjects: latestEvent,
        when: (after) => p0HappenedBeforeP2(after),
      },
      jump: {
        title: "A receipt is always later than its sending",
        meanwhile: "The processes carry on. P2's message, stamped 5, makes P0's clock jump from 3 to 6.",
        when: ({ node, envelope, at }) => node === "P1" && envelope !== undefined && at > 240,
      },
    },
    claim:
      "Only the shaded events could have influenced P1's event 8, and all have smaller timestamps. The converse " +
      "fails: P2's 6 is smaller too, but no path leads from it, so the two are concurrent.",
    tryNext: { text: "Compare timestamps with real time", scenario: "against-the-wall" },
    shows: (run) =>
      p0HappenedBeforeP2(run) &&
      hasConcurrentEvents(run) &&
      clockPropertiesHold(run) &&
      !run.steps.some(({ sent }) => sent.some(({ from, to }) => from === "P0" && to === "P2")),
  },

  relay: {
    title: "News passes from one process to the next",
    question: "How far must a receiver advance its clock?",
    settings: eventsOnlySettings,
    steps: 6,
    watch: "P0 tells P1, and P1 tells P2. Watch the timestamps along that path.",
    script: [
      cue.request("P0", { type: "act" }),
      cue.request("P0", { type: "write", to: "P1" }),
      cue.deliver("message", "P0", "P1"),
      cue.request("P2", { type: "act" }),
      cue.request("P1", { type: "write", to: "P2" }),
      cue.deliver("message", "P1", "P2"),
    ],
    moments: relayMoments,
    claim: "Each receiver moves its clock past the message's timestamp, so the numbers rise all along the path.",
    tryNext: { text: "Ignore the timestamps on messages", breakRule: "IR2" },
    shows: (run) => clockOf(run, "P2") === 5 && clockPropertiesHold(run),
  },

  chain: {
    title: "Timestamps along a chain of messages",
    question: "How does a counter keep up with the messages that it receives?",
    settings: { ...eventsOnlySettings, messagesOnly: true },
    steps: 5,
    watch: "P0 tells P1, and P1 tells P2. Each receiver's clock starts at 0.",
    script: [
      cue.request("P0", { type: "act" }),
      cue.request("P0", { type: "write", to: "P1" }),
      cue.deliver("message", "P0", "P1"),
      cue.request("P1", { type: "write", to: "P2" }),
      cue.deliver("message", "P1", "P2"),
    ],
    moments: relayMoments,
    claim: "Each process ticks between its events, and jumps past every timestamp that it receives.",
    tryNext: { text: "Stop the clocks from ticking", breakRule: "IR1" },
    shows: (run) => clockOf(run, "P2") === 5 && clockPropertiesHold(run),
  },

  "against-the-wall": {
    title: "Logical time is not wall-clock time",
    question: "Does a lower timestamp mean earlier in real time?",
    settings: eventsOnlySettings,
    steps: 8,
    watch: "P0's clock has reached 4 by the time P1 has its first event. Watch what P0's message does to P1's clock.",
    schedule: [
      localEventAt(0, "P0"),
      localEventAt(20, "P0"),
      localEventAt(40, "P0"),
      localEventAt(60, "P0"),
      localEventAt(80, "P1"),
      sendAt(100, "P0", "P1"),
    ],
    moments: {
      "later-smaller": {
        title: "Later in real time, but with a smaller timestamp",
        subjects: latestEvent,
        when: (after) => after.node === "P1" && clockOf(after, "P1") < clockOf(after, "P0"),
      },
      leap: {
        title: "A message makes a clock jump ahead",
        when: (step) => step.message !== undefined && clockOf(step, step.node) > clockOf(step.previous, step.node) + 1,
      },
    },
    predictions: { "what-clock": receiverClockPrediction },
    claim:
      "A logical clock is a counter that numbers every cause lower than its effects. It does not follow real time: " +
      "P1's first event came after four of P0's, yet its timestamp is only 1.",
    tryNext: { text: "Ignore the timestamps on messages", breakRule: "IR2" },
    shows: (run) => {
      const late = run.steps.find(({ node }) => node === "P1");
      const early = run.steps.filter(({ node, at }) => node === "P0" && at < (late?.at ?? 0));
      return early.length === 4 && clockOf(late ?? run, "P1") === 1 && clockPropertiesHold(run);
    },
  },

  "three-ask": {
    title: "Three requests at once",
    question: "Can three processes take turns without a coordinator?",
    premise:
      "Three processes want the same resource. Each circle shows the time on its process's own clock, and the earliest request goes first.",
    spotlight: { on: "event 3", text: "The earliest request, but the others do not know yet" },
    poster: 6,
    settings: requestsOnlySettings,
    steps: 200,
    schedule: allProcesses.map((process) => requestResourceAt(100, process)),
    watch:
      "Three processes request the resource simultaneously, with no coordinator. Each waits until it has received " +
      "a later message from both of the others.",
    moments: {
      asked: {
        title: "The first request is made",
        when: (after) => processesIn(after).some(({ own }) => own !== null && own.clock !== initialTimestamp),
      },
      "first-grant": {
        title: "One process gets the resource",
        when: (after) => grantCounts(after).some((times) => times > 0),
      },
      "second-grant": {
        title: "The second process gets the resource",
        when: (after) => grantCounts(after).filter((times) => times > 0).length > 1,
      },
      "last-grant": {
        title: "The last process gets the resource",
        when: (after) => grantCounts(after).every((times) => times > 0),
      },
    },
    claim: "Every process sorts the requests into the same total order, so they take turns without a coordinator.",
    tryNext: { text: "Crash one process", scenario: "one-silent" },
    shows: (run) => {
      const grants = sortByGrant(resourceUses(run));
      const inOrder = grants.toSorted(
        (a, b) => a.request.clock - b.request.clock || a.request.process - b.request.process,
      );
      return (
        grants.length === 3 &&
        grants.every(({ granted: isGranted }, at) => isGranted && grants[at] === inOrder[at]) &&
        worldsOf(run).every((world) => resourceHolders(world).length <= 1) &&
        resourceHolders(run).length === 0 &&
        propertyHolds(run, "order")
      );
    },
  },

  "one-request": {
    title: "One request, rule by rule",
    question: "What does each of the five rules do?",
    settings: requestsOnlySettings,
    steps: 8,
    watch: "P0 holds the resource at first. Follow P2's request into every queue, and then P0's release.",
    script: [
      requestResource("P2"),
      cue.deliver("request", "P2", "P1"),
      cue.deliver("request", "P2", "P0"),
      cue.deliver("acknowledgment", "P1", "P2"),
      cue.deliver("acknowledgment", "P0", "P2"),
      cue.timer("P0"),
      cue.deliver("release", "P0", "P1"),
      cue.deliver("release", "P0", "P2"),
    ],
    moments: { ...requestMoment("P2"), ...grantMoment("P2") },
    claim: "The acknowledgments told P2 that it knew of every earlier request, and the release put its own first.",
    tryNext: { text: "Let two requests cross", scenario: "crossing" },
    shows: (last) => resourceHolders(last).join() === "P2",
  },

  "one-turn": {
    title: "What one turn costs",
    question: "How many messages does one use of the resource take?",
    settings: { ...requestsOnlySettings, latency: "even" },
    steps: 100,
    watch: "P1 requests the resource, and has to hear from every other process. Add processes, and count the messages.",
    schedule: [requestResourceAt(0, "P1")],
    moments: grantMoment("P1"),
    claim: "Every other process gets a request, sends an acknowledgment and is told of the release.",
    tryNext: { text: "Crash one process", scenario: "one-silent" },
    shows: (run) => grantCounts(run)[1] === 1,
  },

  crossing: {
    title: "Two requests cross",
    question: "When is the first in the queue really first?",
    settings: requestsOnlySettings,
    steps: 10,
    watch: "P0 and P1 request the resource at about the same time, and each is first in its own queue.",
    script: [
      cue.timer("P0"),
      cue.deliver("release", "P0", "P1"),
      cue.deliver("release", "P0", "P2"),
      requestResource("P0"),
      cue.deliver("request", "P0", "P2"),
      requestResource("P1"),
      cue.deliver("request", "P0", "P1"),
      cue.deliver("request", "P1", "P0"),
      cue.deliver("request", "P1", "P2"),
      cue.deliver("acknowledgment", "P2", "P0"),
    ],
    moments: { ...requestMoment("P1"), ...grantMoment("P0") },
    claim: "P1 waits to hear from everyone, and so learns of P0's earlier request. Only P0 takes the resource.",
    tryNext: { text: "Stop waiting for the others", breakRule: "rule-5ii" },
    shows: (last) => resourceHolders(last).join() === "P0" && findProcess(last, "P1")?.queue.length === 2,
  },

  "slow-request": slowRequest,

  "one-channel": {
    ...slowRequest,
    title: "Three messages on one channel",
    question: "What does a message prove about those before it?",
    settings: { ...slowRequest.settings, messagesOnly: true },
    watch: "P0 sends P1 three messages, with rising timestamps. The second is slow, and holds up the third.",
  },

  "tie-fixed": {
    ...tied,
    title: "Ties in a fixed order",
    question: "Is a fixed order a fair way to break ties?",
    settings: { requests: rounds, latency: "even" },
    moments: {
      ...tieBreakMoment("lower"),
      ...laterRounds,
    },
    watch:
      "Every message has the same delay, so requests often get equal timestamps. Watch which process wins each tie.",
    claim: "The lower-numbered process wins every tie. A fixed order is correct, but it is not fair.",
    tryNext: { text: "Rotate the order", scenario: "tie-rotating" },
    shows: (run) =>
      tiedRequests(run).length >= rounds && tiedRequests(run).every(lowerProcessWon) && !hasStuckRequest(run),
  },

  "tie-rotating": {
    ...tied,
    title: "Ties in a rotating order",
    question: "Can ties be broken fairly?",
    settings: { requests: rounds, latency: "even", ties: "rotating" },
    moments: {
      ...tieBreakMoment("higher"),
      ...laterRounds,
    },
    watch: "The requests are the same, but the order of the processes now rotates with the timestamp (footnote 3).",
    claim:
      "With a rotating order, the lower-numbered process wins only some of the ties, and all processes still agree on each winner.",
    tryNext: { text: "Do without a tie-break", breakRule: "tie-break" },
    shows: (run) =>
      tiedRequests(run).length >= rounds &&
      tiedRequests(run).some(lowerProcessWon) &&
      !tiedRequests(run).every(lowerProcessWon) &&
      !hasStuckRequest(run),
  },

  "one-silent": {
    title: "One process crashes, and all others wait",
    question: "Can one crash block everyone else?",
    premise:
      "P0 and P1 have asked for a shared resource, and each needs a reply from everyone. The circles are events, with their timestamps.",
    spotlight: { on: "event 1", text: "P2 crashes here, so it cannot reply" },
    poster: "waits",
    settings: { ...requestsOnlySettings, crashes: 1 },
    watch: "P2 crashes without ever wanting the resource. Watch P0 and P1 wait for a message from it.",
    schedule: [crash(90, "P2"), requestResourceAt(100, "P1"), requestResourceAt(120, "P0")],
    moments: {
      fails: { title: "P2 crashes", when: ({ kind }) => kind === "crash" },
      ...requestMoment("P0"),
      waits: {
        title: "P0 is first in the queue and waits only for P2",
        when: (after) => {
          const first = findProcess(after, "P0");
          return first?.granted === false && first.own !== null && (first.heard[1] ?? -1) > first.own.clock;
        },
      },
    },
    claim:
      "P0 and P1 are healthy and the resource is free, yet neither can take it. The algorithm needs every process, so one failure blocks them all.",
    tryNext: { text: "Stop waiting for the others", scenario: "early-grant" },
    shows: (last) =>
      resourceHolders(last).length === 0 &&
      ["P0", "P1"].every((id) => findProcess(last, id)?.own) &&
      last.inFlight.every(({ to }) => to === "P2"),
  },

  unacknowledged: {
    title: "Without acknowledgments",
    question: "What are the acknowledgments for?",
    settings: { ...requestsOnlySettings, events: 1 },
    without: ["acknowledge"],
    watch:
      "P1 requests the resource, but receives no acknowledgments. Later, P0 and P2 happen to send it unrelated messages.",
    schedule: [requestResourceAt(100, "P1"), sendAt(300, "P0", "P1"), sendAt(310, "P2", "P1")],
    moments: {
      ...requestMoment("P1"),
      stuck: {
        title: "No message is in flight, but the request still waits",
        when: (after) => hasStuckRequest(after),
      },
      ...grantMoment("P1"),
    },
    claim:
      "Any later message serves as an acknowledgment, but without a rule to send one, P1 can wait indefinitely for a free resource.",
    tryNext: { text: "Reorder the messages", scenario: "overtaken" },
    shows: (run) => worldsOf(run).some(hasStuckRequest) && (resourceUses(run)[0]?.granted?.at ?? 0) > 310,
  },

  overtaken: {
    title: "Overtaken: messages out of order",
    question: "What if messages arrive out of order?",
    settings: { ...requestsOnlySettings, processes: 2 },
    without: ["fifo"],
    steps: 6,
    watch: "P1's acknowledgment overtakes its own request on the way to P0.",
    script: [
      requestResource("P1"),
      cue.timer("P0"),
      requestResource("P0"),
      cue.deliver("release", "P0", "P1"),
      cue.deliver("request", "P0", "P1"),
      cue.deliver("acknowledgment", "P1", "P0"),
    ],
    moments: {
      ...grantMoment("P1"),
      overtaken: {
        title: "The later message arrives first",
        when: ({ envelope, inFlight }) =>
          envelope !== undefined &&
          inFlight.some(({ id, from, to }) => id < envelope.id && from === envelope.from && to === envelope.to),
      },
      ...twoHoldersMoment,
    },
    claim:
      "Both processes hold the resource. Only on a FIFO channel does an acknowledgment prove that no earlier request is in flight.",
    tryNext: { text: "Lose a message instead", breakRule: "arrival" },
    shows: (last) => resourceHolders(last).length === 2,
  },

  "early-grant": {
    title: "Granted too early",
    question: "Is being first in your own queue enough?",
    settings: { ...requestsOnlySettings, processes: 2 },
    without: ["rule-5ii"],
    steps: 4,
    watch: "Each process takes the resource as soon as its request is first in its own queue.",
    script: [cue.timer("P0"), cue.deliver("release", "P0", "P1"), requestResource("P0"), requestResource("P1")],
    moments: {
      ...grantMoment("P0"),
      ...twoHoldersMoment,
    },
    claim:
      "Both processes hold the resource. Being first in the local queue proves nothing while an earlier request may still be in flight.",
    tryNext: { text: "Bypass the system with a telephone call", scenario: "telephone" },
    shows: (last) => resourceHolders(last).length === 2,
  },

  telephone: {
    title: "A telephone call causes an anomaly",
    question: "Can a later request jump the queue?",
    premise:
      "Requests are served in the order of each computer's event counter. A user asks at P1, then telephones a friend, who will ask at P2.",
    spotlight: { on: "P2", text: "P2's counter knows nothing of the call" },
    settings: phoneCallSettings,
    without: ["by-hand"],
    script: phoneCallScript,
    layers: ["total"],
    watch:
      "A user requests the resource at P1 and telephones a friend, who requests it at P2. Compare the two timestamps.",
    moments: {
      ...requestMoment("P1"),
      ...phoneCallMoment,
      anomaly: {
        title: "The friend's request comes first in the order ⇒",
        when: (after) => !propertyHolds(after, "no-anomaly"),
      },
      overtaken: {
        title: "The friend gets the resource first",
        when: (after) => (grantCounts(after)[2] ?? 0) > 0,
      },
    },
    predictions: { "whose-first": requestOrderPrediction },
    claim:
      "P1's request caused P2's, yet P2's is ordered and granted first. The system never saw the call, so it treats the two requests as concurrent.",
    tryNext: { text: "Pass on the timestamp", scenario: "telephone-by-hand" },
    shows: (run) => !propertyHolds(run, "no-anomaly") && grantOrderText(run) === "P2 P1" && propertyHolds(run, "order"),
  },

  "quick-call": {
    title: "A call outruns the messages",
    question: "Which request is first if a call links them?",
    settings: { ...phoneCallSettings, processes: 2 },
    without: ["by-hand"],
    steps: 7,
    watch: "P0 requests the resource and telephones P1, which has not yet received any of its messages.",
    script: quickCallScript,
    moments: { ...phoneCallMoment, ...requestMoment("P1"), ...grantMoment("P1") },
    claim: "P0's request caused P1's, yet P1's has the smaller timestamp and is granted first.",
    tryNext: { text: "Pass on the timestamp", scenario: "telephone-by-hand" },
    shows: (last) => !propertyHolds(last, "no-anomaly") && resourceHolders(last).join() === "P1",
  },

  "telephone-by-hand": {
    title: "The caller passes on the timestamp",
    question: "Can the users prevent the anomaly themselves?",
    premise:
      "One user makes a request and telephones a friend, who makes another. The caller reads out the first request's timestamp.",
    settings: phoneCallSettings,
    script: phoneCallScript,
    watch: "This time the caller tells the friend the request's timestamp. Compare the two timestamps again.",
    moments: {
      ...requestMoment("P1"),
      ...phoneCallMoment,
      ...requestMoment("P2"),
    },
    predictions: { "whose-first": requestOrderPrediction },
    claim:
      "Passing on the timestamp makes the call act like a message, so the friend's request is ordered second and P1 gets the resource first.",
    tryNext: { text: "Cause the anomaly yourself", scenario: "goal-anomaly" },
    shows: (run) => propertyHolds(run, "no-anomaly") && grantOrderText(run) === "P1 P2",
  },

  "quick-call-by-hand": {
    title: "A quick call that carries the timestamp",
    question: "Can a call do the work of a message?",
    settings: { ...phoneCallSettings, processes: 2 },
    steps: 8,
    watch: "P0's call outruns its messages again, but this time the caller reads out the request's timestamp.",
    script: [...quickCallScript, cue.deliver("request", "P1", "P0")],
    moments: { ...phoneCallMoment, ...requestMoment("P1"), ...grantMoment("P0") },
    claim: "P1's request gets a later timestamp than the one that caused it, so P0 goes first.",
    tryNext: { text: "Keep the timestamp out of the call", breakRule: "by-hand" },
    shows: (last) => propertyHolds(last, "no-anomaly") && resourceHolders(last).join() === "P0",
  },

  ...goalScenarios,
};

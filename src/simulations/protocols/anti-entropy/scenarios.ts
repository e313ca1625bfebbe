// The scenarios of the anti-entropy simulation.
import { crash, type Moment, receives, request, type Scenario, sends, type Step, sum, type World } from "../lab-kit";
import { type AntiEntropyTypes, type Request, tieIn } from "./state";

type AntiEntropyWorld = World<AntiEntropyTypes>;
type KeyStep = Moment<AntiEntropyTypes>;

const writeAt = (at: number, node: string) => request<Request>(at, node, { type: "write" });
const sessionAt = (at: number, node: string, peer: string) => request<Request>(at, node, { type: "meet", peer });

/** Returns each replica's value of x, in replica order. */
const valuesOfX = ({ states }: AntiEntropyWorld): readonly (string | undefined)[] =>
  Object.values(states).map((state) => state.entries["x"]?.value);
const hasConverged = (world: AntiEntropyWorld): boolean =>
  new Set(valuesOfX(world)).size === 1 && valuesOfX(world)[0] !== undefined;
/** Returns whether the step sends an Answer that carries at least one entry. */
const returnsEntries = (event: Step<AntiEntropyTypes>): boolean =>
  event.sent.some(({ message }) => message.type === "Answer" && Object.keys(message.entries).length > 0);
const convergedMoment: KeyStep = {
  title: "All replicas have the same value",
  when: (after) => hasConverged(after),
};

const spreadMoment = (title: string, count: number, meanwhile?: string): KeyStep => ({
  title,
  ...(meanwhile !== undefined && { meanwhile }),
  when: (after) => valuesOfX(after).filter((value) => value !== undefined).length >= count,
});

/** The first step after which `count` replicas hold London's value. */
const overwriteMoment = (title: string, count: number): KeyStep => ({
  title,
  when: (after) => valuesOfX(after).filter((value) => value === "London 1").length >= count,
});

/** The step in which Tokyo completes its `count`th session. */
const sessionCountMoment = (count: number): KeyStep => ({
  title: count === 1 ? "Tokyo scores its first session" : `Tokyo has scored ${count} sessions`,
  when: ({ states }) => sum(states["Tokyo"]?.called ?? []) >= count,
});

const tieMoment = (title: string, version: number, meanwhile: string): KeyStep => ({
  title,
  meanwhile,
  when: (step) => tieIn(step)?.lost.count === version,
});

const sixRegions = ["Canada", "Tokyo", "Seoul", "Singapore", "Paris", "Sydney"] as const;

/** Returns whether Tokyo's most frequent peer is one of the two within 100 ms, which the reward treats alike. */
function prefersNeighbour(states: AntiEntropyWorld["states"]): boolean {
  const called = states["Tokyo"]?.called ?? [];
  const favourite = sixRegions.filter((name) => name !== "Tokyo")[called.indexOf(Math.max(...called))];
  return favourite === "Seoul" || favourite === "Singapore";
}

const scenarios: Readonly<Record<string, Scenario<AntiEntropyTypes>>> = {
  "two-meet": {
    title: "A session between two replicas",
    question: "How do two replicas find out what the other is missing?",
    premise: "Canada and Tokyo each have a write that the other lacks. Canada sends only its version numbers.",
    watch:
      "Each write to a key raises its version number, so replicas can compare numbers instead of sending all their data. Watch what travels in each direction when Canada starts a session.",
    settings: { own: true },
    schedule: [
      writeAt(0, "Canada"),
      writeAt(10, "Tokyo"),
      sessionAt(500, "Canada", "Tokyo"),
      sessionAt(1500, "Tokyo", "Canada"),
    ],
    moments: {
      asks: {
        title: "Canada lists its versions",
        meanwhile: "Canada writes “tea” and Tokyo “coffee”, each to its own key. Canada starts a session with Tokyo.",
        when: sends("Pull"),
      },
      answer: { title: "Tokyo answers only about the listed key", when: sends("Answer") },
      pushed: { title: "Canada pushes the value", when: sends("Push") },
      returned: {
        title: "Tokyo's own session brings its key to Canada",
        meanwhile: "That session ends. Later, Tokyo starts one, and its list includes its own key.",
        when: receives("Push", "Canada"),
      },
    },
    predictions: {
      unheard: {
        ask: "Each replica has written its own key, and Canada lists the only one it has. Does Tokyo's reply include Tokyo's key?",
        when: sends("Answer"),
        answers: [
          { text: "Yes. Tokyo sends everything that Canada lacks.", holds: returnsEntries },
          {
            text: "No. Canada has to wait for a later session.",
            reason:
              "Tokyo only goes down Canada's list, comparing versions, and its own key is not on it. It lacks version 1 of Canada's key, so it asks for that.",
          },
        ],
      },
    },
    claim:
      "Comparing version numbers shows who is behind, so only missing values travel. Each session settles the initiator's keys, and Seoul will catch up once another replica picks it as a peer.",
    tryNext: { text: "Remove the push phase", breakRule: "push" },
    shows: (last) => Object.keys(last.states["Canada"]?.entries ?? {}).length === 2,
  },
  "handed-on": {
    title: "A write is handed on",
    question: "How does a write reach a replica that its source never calls?",
    watch: "Canada tells Tokyo of its write, and Tokyo tells Seoul.",
    schedule: [writeAt(0, "Canada"), sessionAt(500, "Canada", "Tokyo"), sessionAt(1500, "Tokyo", "Seoul")],
    moments: {
      pushed: { title: "Tokyo has the write", when: receives("Push", "Tokyo") },
      everywhere: convergedMoment,
    },
    claim: "Seoul has Canada's write, although the two have never spoken. Every replica passes on what it has heard.",
    tryNext: { text: "Write while the push is in flight", scenario: "late-push" },
    shows: hasConverged,
  },
  "late-push": {
    title: "A push arrives out of date",
    question: "Can gossip undo a newer write?",
    watch: "Tokyo asks for Canada's value, and takes a write of its own before that value arrives.",
    schedule: [writeAt(0, "Canada"), sessionAt(500, "Canada", "Tokyo"), writeAt(840, "Tokyo")],
    moments: {
      sent: { title: "Canada pushes version 1", when: sends("Push") },
      ignored: { title: "Tokyo keeps version 2", when: receives("Push", "Tokyo") },
    },
    claim: "Tokyo compares the versions again when the push arrives, so the older value cannot replace its own.",
    tryNext: { text: "Accept any version that arrives", breakRule: "later" },
    shows: (last) => valuesOfX(last)[1] === "Tokyo 1" && last.states["Tokyo"]?.entries["x"]?.count === 2,
  },
  "who-wins": {
    title: "Two concurrent writes",
    question: "Which of two concurrent writes survives?",
    premise: "Canada writes tea and Tokyo writes coffee to the same key. Both call theirs version 1.",
    spotlight: { on: "Tokyo x", text: "Same key, same version, different value" },
    poster: "both",
    watch: "Canada and Tokyo write the same key at the same time. Watch which value survives.",
    schedule: [
      writeAt(0, "Canada"),
      writeAt(0, "Tokyo"),
      sessionAt(500, "Canada", "Tokyo"),
      sessionAt(1200, "Seoul", "Canada"),
      sessionAt(1900, "Canada", "Seoul"),
    ],
    moments: {
      both: {
        title: "The same key has two values",
        when: (after) => new Set(valuesOfX(after).filter((value) => value !== undefined)).size === 2,
      },
      stomped: {
        title: "Canada's write is stomped: overwritten before it has spread",
        when: (after) => valuesOfX(after.previous).includes("Canada 1") && !valuesOfX(after).includes("Canada 1"),
      },
      everywhere: convergedMoment,
    },
    claim:
      "Every replica breaks the tie the same way, so all converge on Tokyo's value. Canada's write is lost, and its client is never told.",
    tryNext: { text: "Let each replica keep its own value", breakRule: "alike" },
    shows: (last) => valuesOfX(last).every((value) => value === "Tokyo 1"),
  },
  rematch: {
    title: "The same two replicas collide again and again",
    question: "Do the losses even out?",
    poster: "both",
    watch: "Canada and Tokyo keep writing the same key, in either order. Watch whose writes are stomped.",
    settings: { nodes: 2 },
    steps: 22,
    schedule: [
      writeAt(0, "Canada"),
      writeAt(20, "Tokyo"),
      sessionAt(500, "Canada", "Tokyo"),
      writeAt(1500, "Tokyo"),
      writeAt(1520, "Canada"),
      sessionAt(2000, "Canada", "Tokyo"),
      writeAt(3000, "Tokyo"),
      writeAt(3020, "Canada"),
      sessionAt(3500, "Tokyo", "Canada"),
    ],
    moments: {
      both: { title: "The same key has two values", when: (after) => !valuesOfX(after).includes(undefined) },
      first: tieMoment("Canada's write is stomped", 1, "Canada wrote first. It calls Tokyo, and they compare."),
      again: {
        title: "This time, Canada writes last",
        meanwhile: "They collide again, in the other order.",
        when: (after) => valuesOfX(after).includes("Canada 2"),
      },
      second: tieMoment("Writing last does not help", 2, "Canada's write is the later one. They compare."),
      third: tieMoment("Nor does it matter who calls", 3, "They collide once more, and now Tokyo makes the call."),
    },
    claim: "A fixed tie-break makes the replicas agree, but the same replica loses every tie.",
    tryNext: { text: "Let each replica keep its own value", scenario: "no-tie-break" },
    shows: ({ steps }) => steps.filter((step) => tieIn(step)?.lost.by === "Canada").length === 3,
  },
  "no-tie-break": {
    title: "Two concurrent writes, and no common tie-break",
    question: "What if each replica keeps its own value in a tie?",
    watch: "Canada and Tokyo write the same key again, but each keeps its own value when the counters are equal.",
    without: ["alike"],
    schedule: [
      writeAt(0, "Canada"),
      writeAt(0, "Tokyo"),
      sessionAt(500, "Canada", "Tokyo"),
      sessionAt(1200, "Tokyo", "Canada"),
    ],
    claim: "Both sessions compared equal counters and found nothing to repair, so the replicas still disagree.",
    tryNext: { text: "Restore the tie-break", scenario: "who-wins" },
    shows: (last) => valuesOfX(last).includes("Canada 1") && valuesOfX(last).includes("Tokyo 1"),
  },
  line: {
    title: "A line, written at both ends",
    question: "How long can replicas go on disagreeing?",
    premise: "Ten replicas form a chain, and each talks only to its neighbours. Two rival values spread from the ends.",
    poster: "they-meet",
    watch: "Two values spread towards each other along the line. Watch which one wins.",
    settings: { nodes: 10, topology: "line", pause: 1000 },
    steps: 700,
    schedule: [writeAt(500, "Canada"), writeAt(500, "London")],
    moments: {
      "both-ends": {
        title: "Both ends have written",
        when: (after) => valuesOfX(after)[0] === "Canada 1" && valuesOfX(after)[9] === "London 1",
      },
      started: spreadMoment("The values start to spread", 4),
      spreading: spreadMoment("Both values travel along the line", 6),
      "they-meet": { title: "The two values meet", when: (after) => !valuesOfX(after).includes(undefined) },
      overwriting: overwriteMoment("London's value has reached seven replicas", 7),
      "last-one": overwriteMoment("Only one replica still has Canada's value", 9),
      everywhere: convergedMoment,
    },
    claim:
      "The replicas converge, but only eventually: clients in Canada keep reading the losing value until the winner has travelled the whole line.",
    tryNext: { text: "Let replicas learn which peer to call", scenario: "learning" },
    shows: (last) =>
      hasConverged(last) &&
      last.steps.some(
        (world) =>
          valuesOfX(world)[0] === "Canada 1" &&
          valuesOfX(world)
            .slice(1)
            .every((value) => value === "London 1"),
      ),
  },
  learning: {
    title: "Six replicas learn which peer to call",
    question: "Can a replica learn which peer is best to call?",
    watch:
      "Tokyo scores every session, and favours the peers that score best. Watch it settle on a neighbour, Seoul or Singapore.",
    settings: { nodes: 6, pause: 125, strategy: "annealing", own: true },
    steps: 1200,
    schedule: Array.from({ length: 60 }, (_, index) =>
      sixRegions.map((node, late) => writeAt(200 * index + 30 * late, node)),
    ).flat(),
    moments: {
      "sessions-1": sessionCountMoment(1),
      "sessions-5": sessionCountMoment(5),
      neighbour: {
        title: "Tokyo prefers a neighbour",
        when: ({ states }) => (states["Tokyo"]?.nth ?? 0) > 10 && prefersNeighbour(states),
      },
      "sessions-15": sessionCountMoment(15),
      "sessions-20": sessionCountMoment(20),
      "sessions-25": sessionCountMoment(25),
    },
    claim:
      "Without a map, Tokyo learns to call a neighbour most often. Seoul is nearer than Singapore, but the reward treats them alike because both reply within 100 ms.",
    tryNext: { text: "Spread one write to 45 replicas", scenario: "forty-five" },
    shows: (last) => prefersNeighbour(last.states),
  },
  "forty-five": {
    title: "One write, forty-five replicas",
    question: "How fast does gossip spread a write around the world?",
    premise: "A write began in Canada, and each replica passes it to random peers. So far, 23 of 45 have it.",
    poster: "half",
    watch: "Watch Canada's write, “tea”, reach all forty-five replicas, three in each of fifteen regions.",
    settings: { nodes: 45, pause: 125 },
    steps: 3300,
    schedule: [writeAt(300, "Canada")],
    moments: {
      written: spreadMoment("One replica has the write", 1, "Every replica keeps calling random peers."),
      "passed-on": spreadMoment("A second replica has it", 2, "Most sessions find nothing new."),
      few: spreadMoment("Five replicas have it", 5, "Each holder passes it on."),
      quarter: spreadMoment("A quarter of them have it", 12, "More holders spread it faster."),
      half: {
        title: "Half of them have it",
        meanwhile: "The holders double again.",
        when: (after) => valuesOfX(after).filter((value) => value !== undefined).length * 2 > 45,
      },
      "three-quarters": spreadMoment("Three quarters of them have it", 34, "Now most sessions reach a holder."),
      most: spreadMoment("Only five replicas still lack it", 40, "The spread slows down."),
      "last-one": spreadMoment("Only one replica still lacks it", 44, "The last few are hard to find."),
      everywhere: { ...convergedMoment, meanwhile: "Sooner or later, a holder calls it." },
    },
    claim:
      "Each replica keeps swapping updates with a random peer, so a first write reaches all 45 within six seconds. Later writes to the key spread faster, because replicas that know a key can pull it too.",
    tryNext: { text: "Call a peer that is down", scenario: "no-answer" },
    shows: (last) => hasConverged(last),
  },
  "first-hops": {
    title: "The first moments of a write",
    question: "Who knows of a write when its client is told that it is done?",
    watch: "Canada accepts “tea” at once. Watch how few of the forty-five replicas have it a second later.",
    settings: { nodes: 45, pause: 125 },
    steps: 800,
    schedule: [writeAt(300, "Canada")],
    moments: {
      written: spreadMoment("One replica has the write", 1, "Every replica keeps calling random peers."),
      "passed-on": spreadMoment("A second replica has it", 2, "Most calls find nothing new."),
      few: spreadMoment("Five replicas have it", 5, "Each holder passes it on."),
    },
    claim: "A write is accepted by one replica, and most of the others go on answering without it for a while.",
    tryNext: { text: "Follow it to the last replica", scenario: "forty-five" },
    shows: (last) => valuesOfX(last).includes("Canada 1") && valuesOfX(last).includes(undefined),
  },
  "no-answer": {
    title: "An unresponsive peer",
    question: "What does a crashed peer cost?",
    poster: "waits",
    watch: "Watch Canada call Tokyo, which is down, and give up after ten seconds.",

    schedule: [
      writeAt(0, "Canada"),
      crash(100, "Tokyo"),
      sessionAt(200, "Canada", "Tokyo"),
      sessionAt(11_000, "Canada", "Seoul"),
    ],
    moments: {
      waits: { title: "Canada waits for Tokyo to answer", when: sends("Connect") },
      "gives-up": { title: "Canada times out", when: ({ kind, node }) => kind === "timer" && node === "Canada" },
      seoul: { title: "Seoul has the value", when: (after) => valuesOfX(after)[2] === "Canada 1" },
    },
    claim: "A crashed peer costs Canada a ten-second timeout, but no data: the write spreads in the next session.",
    tryNext: { text: "Remove the timeout", breakRule: "dial" },
    shows: (last) => valuesOfX(last)[2] === "Canada 1" && valuesOfX(last)[1] === undefined,
  },
  "goal-back": {
    title: "Bring back an old value",
    watch: "Try to make a replica replace a version with an older one.",
    settings: { nodes: 2, writes: 2, meetings: 1, drops: 0, cuts: 0, crashes: 0 },
    steps: 0,

    goal: {
      title: "Make a replica return to an earlier version.",
      hint: "Try writing while a reply is in flight.",
      property: "forward",
    },
    claim: "A replica compares versions before it stores one, so a delayed reply cannot undo a newer write.",
    tryNext: { text: "Accept any version that arrives", breakRule: "later" },
    shows: ({ steps }) => steps.every(({ states }) => Object.values(states).every((state) => !state.regressed)),
  },
};

export const antiEntropyScenarios = {
  scenarios,
} as const;

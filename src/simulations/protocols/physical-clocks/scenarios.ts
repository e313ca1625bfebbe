// Scenarios for physical clocks: synchronisation, a faulty clock, and anomalies when a rule is off.
import {
  clockJump,
  type Moment,
  type NodeId,
  receives,
  request,
  type Scenario,
  type Trace,
  type World,
} from "../lab-kit";
import { aheadOf, correction, skewBefore, skewOf } from "./measures";
import { type CausalityViolation, hour, type PhysicalTypes, type Request, type Settings, skewBound } from "./state";

type ClocksRun = Trace<PhysicalTypes>;
type ClocksWorld = World<PhysicalTypes>;
type ClocksMoment = Moment<PhysicalTypes>;

const isViolated = ({ states }: ClocksWorld, claim: CausalityViolation["claim"]): boolean =>
  Object.values(states).some(({ timeline }) => timeline.violations.some((one) => one.claim === claim));

/** Returns the largest skew in the run after the given time. */
const maxSkew = ({ steps }: ClocksRun, after: number): number =>
  Math.max(...steps.filter(({ at }) => at > after).map(skewBefore));

const isWithinBound = (run: ClocksRun, after: number, settings: Partial<Settings>, processes: number): boolean =>
  maxSkew(run, after) <=
  skewBound({ drift: 200, every: 30_000, spread: 1, links: "all", ...settings } as Settings, processes);

/** The first correction of a clock after `time`, or of the given one. */
const correctionMoment = (title: string, time: number, node?: NodeId): ClocksMoment => ({
  title,
  when: (step) => step.at > time && correction(step, node) > 0,
});

const aCall = [request<Request>(100, "P0", { type: "call", to: "P2" })];
const forCalls = { apart: 80, calls: 1, messages: 0 } as const;
const called: ClocksMoment = { title: "The call arrives", when: receives("call") };
const fastClock = [clockJump(40_000, "P0", hour)];
const wrong: ClocksMoment = { title: "P0's clock is set an hour ahead", when: ({ kind }) => kind === "clock" };

export const scenarios: Readonly<Record<string, Scenario<PhysicalTypes>>> = {
  together: {
    title: "Three clocks stay synchronised",
    question: "How close can messages keep three drifting clocks?",
    settings: { apart: 50 },
    steps: 60,
    watch:
      "The clocks start 50 ms apart, and will exchange their readings every 30 s. Watch messages bring them together, and drift pull them apart again.",
    moments: {
      kept: {
        title: "A message from a clock that is behind changes nothing",
        when: (step) => step.kind === "deliver" && correction(step) === 0,
      },
      late: {
        title: "A clock that is behind is set forward",
        when: (step) => correction(step, "P2") > 0,
      },
      again: {
        ...correctionMoment("The slower clocks catch up with the fastest", 85_000, "P0"),
        meanwhile: "In 30 s, one clock may gain 6 ms while another loses 6 ms, so they can drift 12 ms apart.",
      },
      steady: {
        ...correctionMoment("Each exchange closes the gap again", 145_000, "P0"),
        meanwhile:
          "Delays vary by 1 ms, which no receiver can see, so the worst gap is 12 + 1 = 13 ms: the shaded band.",
      },
      bounded: {
        ...correctionMoment("The gap never builds up", 205_000, "P1"),
        meanwhile: "These clocks drift only about 6 ms each time, half the worst case.",
      },
    },
    claim:
      "The clocks all follow the one in front, so they agree with each other rather than with true time. They stay within 13 ms: at worst 12 ms of drift between messages, plus 1 ms of uncertain delay.",
    tryNext: { text: "Set one clock an hour ahead", scenario: "an-hour-ahead" },
    shows: (run) =>
      skewOf(run.initial.states) === 50 &&
      run.steps.some(({ at }) => at > 200_000) &&
      isWithinBound(run, 61_000, {}, 3),
  },

  "two-clocks": {
    title: "A slow clock catches up",
    question: "How do two drifting clocks stay close?",
    premise: "P0's clock runs fast and P1's runs slow. The gap grows until P1 next hears P0's time.",
    opens: true,
    poster: "again",
    seed: 9,
    settings: { processes: 2, messages: 3, least: 0, spread: 0 },
    watch: "One clock runs faster than the other, and every 30 s each will tell the other its time.",
    moments: {
      late: correctionMoment("The slow clock jumps forward", 0),
      kept: {
        title: "The fast clock never goes back",
        when: (step) => step.kind === "deliver" && correction(step) === 0,
      },
      again: {
        ...correctionMoment("Every message closes the gap again", 85_000),
        meanwhile: "The slow clock still runs slow, so the gap reopens after every message.",
      },
    },
    claim:
      "Clocks run at slightly different rates, so the gap between them, their skew, reopens after every message. They stay close, but follow the faster one away from true time.",
    tryNext: { text: "Add a third clock, and message delays", scenario: "together" },
    shows: (run) =>
      run.steps.filter((step) => correction(step) > 0).length === 3 && isWithinBound(run, 0, { spread: 0 }, 2),
  },

  "one-millisecond": {
    title: "Close together, but not right",
    question: "If two clocks agree to within 1 ms, do they tell the right time?",
    seed: 9,
    settings: { processes: 2, messages: 4, every: 2500, least: 0, spread: 0 },
    steps: 40,
    watch: "The clocks exchange their readings every 2.5 s, which keeps them within 1 ms of each other.",
    moments: { late: correctionMoment("The slow clock catches up again", 4000) },
    claim: "The clocks stayed within 1 ms of each other, yet both followed the faster one away from true time.",
    shows: (run) => maxSkew(run, 0) < 1 && run.steps.some((step) => correction(step) > 0),
  },

  "an-hour-ahead": {
    title: "One clock an hour ahead",
    question: "What does one wrong clock do to the others?",
    premise: "P0's clock has been set an hour ahead by mistake. It is about to tell the others its time.",
    poster: "wrong",
    settings: { skews: 1 },
    schedule: fastClock,
    watch: "P0's clock is accidentally set an hour ahead. Watch what P1 and P2 do when they hear from it.",
    moments: {
      wrong,
      infected: { title: "P1 is an hour ahead too", when: (after) => aheadOf(after, "P1") > hour / 2 },
    },
    predictions: {
      believes: {
        ask: "P1 hears from a clock that is an hour ahead of its own. What does it do?",
        when: (step) => step.node === "P1" && step.envelope?.from === "P0" && correction(step, "P1") > hour / 2,
        answers: [
          {
            text: "It sets its own clock an hour ahead.",
            reason: "Clocks are only set forward, and P1 cannot tell a fast clock from a correct one.",
            holds: (step) => correction(step, "P1") > hour / 2,
          },
          { text: "It keeps its time.", holds: (step) => correction(step, "P1") === 0 },
          {
            text: "It sets its clock halfway.",
            holds: (step) => Math.abs(correction(step, "P1") - hour / 2) < hour / 8,
          },
        ],
      },
    },
    claim:
      "All three clocks agree again, but all are an hour ahead. Because clocks never go back, the fastest one sets the time for everyone.",
    tryNext: { text: "Ignore the faulty clock", scenario: "refused" },
    shows: (run) =>
      ["P1", "P2"].every((node) => aheadOf(run, node) > hour * 0.99) &&
      maxSkew(run, 100_000) < 20 &&
      !isViolated(run, "order"),
  },

  refused: {
    title: "Ignoring a clock that is far ahead",
    question: "Can the others ignore a clock that is far ahead?",
    settings: { skews: 1, refuse: true },
    schedule: fastClock,
    watch:
      "P0's clock jumps ahead again, but processes now ignore any clock that is more than five minutes ahead of their own.",
    moments: {
      wrong,
      refused: {
        title: "P1 ignores the message",
        when: ({ node, kind, states, before }) => node === "P1" && kind === "deliver" && states[node] === before[node],
      },
    },
    claim: "The limit protects P1 and P2, but nothing corrects P0, which stays an hour ahead.",
    tryNext: { text: "Allow clocks to be set back", scenario: "set-back" },
    shows: (run) => ["P1", "P2"].every((node) => aheadOf(run, node) < 1000) && maxSkew(run, 100_000) > hour * 0.99,
  },

  "set-back": {
    title: "A clock that is set back",
    question: "Why must a clock never be set back?",
    premise: "P0 corrects its fast clock between two events. The later event gets the earlier time.",
    spotlight: { on: "later", text: "Happened second, but is dated first" },
    settings: { apart: 50, events: 5 },
    without: ["never-back"],
    steps: 9,
    watch:
      "P0's clock is ahead, and it now adopts the time of clocks that are behind. Compare the timestamps of its two events.",
    schedule: [request(30_005, "P0", { type: "act" }), request(30_100, "P0", { type: "act" })],
    moments: {
      back: {
        title: "P0's clock goes back",
        when: (step) => correction(step, "P0") < 0,
      },
    },
    claim:
      "Setting a clock back gives a later event an earlier timestamp, which violates the Clock Condition within a single process.",
    tryNext: { text: "Make a telephone call", scenario: "telephone" },
    shows: (last) => isViolated(last, "order"),
  },

  telephone: {
    title: "A call that is too fast",
    question: "Can a call seem to arrive before it was made?",
    premise: "P0 calls P2, and each notes the time. The call is almost instant, but P0's clock is 80 ms ahead of P2's.",
    settings: { ...forCalls, drift: 1 },
    without: ["strong"],
    schedule: aCall,
    watch: "P0's clock is 80 ms ahead of P2's. A user at P0 telephones a friend at P2, and the call takes 10 ms.",
    moments: {
      called,
    },
    predictions: {
      "which-stamp": {
        ask: "An event at P0 has just caused an event at P2. Which of the two has the earlier timestamp?",
        when: receives("call"),
        answers: [
          { text: "The cause, at P0." },
          {
            text: "The effect, at P2.",
            reason: "P2's clock is 80 ms behind P0's, and the call took only 10 ms.",
            holds: (after) => isViolated(after, "anomaly"),
          },
        ],
      },
    },
    claim:
      "The call took less time than the skew between the clocks, so the effect has an earlier timestamp than its cause.",
    tryNext: { text: "Make the call wait", scenario: "patience" },
    shows: (last) => isViolated(last, "anomaly"),
  },

  patience: {
    title: "A call that takes long enough",
    question: "How slow must a call be for the timestamps to be right?",
    premise: "The two clocks disagree, but by less than the time that a telephone call takes.",
    settings: { ...forCalls, drift: 1 },
    schedule: aCall,
    watch: "The clocks are the same, but the call now takes as long as the maximum skew.",
    moments: {
      waits: { title: "The call has to wait", when: (after) => after.states["P0"]?.calling !== null },
      called,
    },
    claim:
      "Waiting out the maximum skew gives the effect the later timestamp. Spanner's commit wait rests on the same idea.",
    tryNext: { text: "Slow down the clock messages", scenario: "slow-messages" },
    shows: (run) => !isViolated(run, "anomaly") && run.steps.some(({ envelope }) => envelope?.message.type === "call"),
  },

  "one-exchange": {
    title: "One exchange, in close-up",
    question: "What does a receiver do with a timestamp?",
    seed: 2,
    settings: { processes: 2, apart: 9, drift: 1, every: 10, least: 4, spread: 3, messages: 1 },
    steps: 4,
    watch: "P0's clock is 9 ms ahead of P1's. Each sends the other its reading, which takes at least 4 ms to arrive.",
    moments: { late: correctionMoment("The slow clock jumps forward", 0) },
    claim:
      "P1 adds the minimum delay to P0's timestamp. It stays behind by the rest of the delay, which it cannot know.",
    tryNext: { text: "Never set a clock forward", breakRule: "forward" },
    shows: (last) => skewOf(last.states) > 0 && skewOf(last.states) < 3,
  },

  "slow-news": {
    title: "A call outlasts the skew",
    question: "How long does a slow clock need to catch up?",
    seed: 2190,
    settings: { processes: 2, apart: 9, drift: 100_000, every: 20, least: 4, spread: 0, messages: 1, calls: 1 },
    steps: 7,
    schedule: [request<Request>(0, "P0", { type: "call", to: "P1" })],
    watch: "P0 calls P1, whose clock is 9 ms behind and may run 10% slow. Then they exchange their readings.",
    moments: { called },
    claim: "The call took over 10 ms, in which even the slowest clock makes up 9 ms, so the answer is stamped later.",
    tryNext: { text: "Let the call go at once", breakRule: "strong" },
    shows: (run) => !isViolated(run, "anomaly") && run.steps.every((step) => skewBefore(step) <= 9),
  },

  "slow-messages": {
    title: "Messages that take too long",
    question: "Does the bound on skew hold when messages are slow?",
    settings: { drift: 5000, every: 1000, least: 20_000, messages: 200 },
    steps: 500,
    watch: "Messages are sent every second but take 20 s to arrive. Compare the skew with the shaded bound.",
    moments: {
      first: { title: "The first message arrives, 20 s old", when: ({ envelope }) => envelope !== undefined },
      behind: correctionMoment("A correction is out of date when it arrives", 45_000),
    },
    claim:
      "The clocks keep drifting while messages are in flight, so the skew exceeds the bound. The theorem assumes " +
      "that delays are small compared with τ.",
    tryNext: { text: "Cause an anomaly yourself", scenario: "goal-anomaly" },
    shows: (run) => !isWithinBound(run, 45_000, { drift: 5000, every: 1000 }, 3),
  },

  "goal-anomaly": {
    title: "Goal: an effect before its cause",
    settings: { ...forCalls, processes: 2, apart: 50, spread: 0, drift: 1 },
    without: ["strong"],
    steps: 0,
    watch: "You control every step. P0's clock is 50 ms ahead of P1's.",
    goal: {
      title: "Give an event an earlier timestamp than its cause.",
      property: "no-anomaly",
      hint: "Which process has to call which? A call takes 10 ms.",
    },
    claim: "A call that is faster than the clock skew can put an effect before its cause.",
    tryNext: { text: "Make the call wait", scenario: "patience" },
    shows: ({ steps }) => steps.length === 0,
  },
};

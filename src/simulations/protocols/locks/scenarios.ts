import { crash, cutOneWay, delay, receives, request, restart, type Scenario, type Step, type Trace } from "../lab-kit";
import type { ChubbyTypes } from "./state";

type Event = Step<ChubbyTypes>;

const requestAt = (second: number, client: string, type: ChubbyTypes["request"]["type"]) =>
  request(second * 1000, client, { type });
const phaseOfA = ({ stateOf }: Event) => stateOf("A").phase;
const isLateWrite = ({ message, previous }: Event) =>
  message?.type === "Write" && message.sequencer < previous.stateOf("Files").generation;
const isSafeAgain = (step: Event) => step.previous.stateOf("A").phase === "jeopardy" && phaseOfA(step) === "holding";
const sawJeopardy = ({ steps }: Trace<ChubbyTypes>) => steps.some((step) => phaseOfA(step) === "jeopardy");

const granted = { title: "A is granted the lock", when: receives("Granted") };
const extended = { title: "A's lease is extended", when: receives("Extended") };
const holderCrashes = {
  title: "A crashes",
  meanwhile: "A takes the lock and sends “Monday”, which is held up on the way.",
  when: ({ kind }: Event) => kind === "crash",
};
const masterCrashes = { title: "The master crashes", when: ({ kind }: Event) => kind === "crash" };

export const scenarios: Readonly<Record<string, Scenario<ChubbyTypes>>> = {
  "keep-alive": {
    title: "KeepAlives renew a lease",
    question: "How does a client keep its lock alive?",
    premise: "The master lends A the lock on a file for a limited time, called a lease. A has to keep asking for more.",
    spotlight: { on: "lease 0", text: "Just extended. If it runs out, A loses the lock" },
    poster: "extended",
    watch: "The master holds on to each KeepAlive until A's lease is nearly over. B has to wait its turn.",
    settings: { shows: "leases" },
    schedule: [
      requestAt(0, "A", "acquire"),
      requestAt(2, "A", "write"),
      requestAt(23, "B", "acquire"),
      requestAt(26, "A", "release"),
      requestAt(31, "B", "write"),
      requestAt(33, "B", "release"),
    ],
    moments: {
      granted,
      blocked: { title: "The master blocks a KeepAlive", when: receives("KeepAlive") },
      extended,
    },
    claim: "A kept the lock with one call per lease, and its own estimate never ran past the master's.",
    shows: (run) =>
      !sawJeopardy(run) &&
      run.steps.some(receives("Extended")) &&
      run.steps.every(
        (step) => phaseOfA(step) !== "holding" || step.stateOf("A").until <= step.stateOf("Master").until,
      ),
    tryNext: { text: "Let the master fail", scenario: "fail-over" },
  },
  "fail-over": {
    title: "The grace period (Figure 2)",
    question: "Does a lock survive when the lock server crashes?",
    premise: "The master lent A a lock for a limited time, called a lease. Then it crashed, so A could not renew it.",
    spotlight: { on: "A", text: "Time is up: is the lock still A's?" },
    poster: "jeopardy",
    watch: "The fail-over takes 14 s, and A's lease runs out in the middle of it.",
    settings: { shows: "leases" },
    schedule: [
      requestAt(0, "A", "acquire"),
      crash(15_000, "Master"),
      restart(29_000, "Master"),
      requestAt(32, "A", "write"),
      requestAt(35, "A", "release"),
    ],
    moments: {
      granted,
      extended,
      crashed: masterCrashes,
      jeopardy: { title: "A's session is in jeopardy", when: (step) => phaseOfA(step) === "jeopardy" },
      elected: { title: "The new master takes over", when: ({ kind }) => kind === "restart" },
      rejected: { title: "A learns the new epoch", when: receives("WrongEpoch") },
      safe: { title: "A's session is safe again", when: isSafeAgain },
    },
    predictions: {
      takeover: {
        ask: "The new master takes over, well after A's local lease has run out. What becomes of A's lock?",
        when: ({ kind }) => kind === "restart",
        answers: [
          { text: "The master frees it", holds: ({ stateOf, at }) => stateOf("Master").until <= at },
          {
            text: "A keeps it, and gets a fresh lease",
            reason:
              "The new master does not know which leases the old one granted, so it assumes the longest possible. That also gives A time to get back in touch.",
          },
        ],
      },
    },
    claim: "The fail-over outlasted A's lease but not its grace period, so A kept its lock and saw only a delay.",
    shows: (run) => run.steps.some(isSafeAgain) && run.stateOf("Files").generation === 1,
    tryNext: { text: "Let the new master ignore old leases", breakRule: "extend" },
  },
  "slow-reply": {
    title: "A lease arrives late",
    question: "When does a lease end, if its grant was slow?",
    watch:
      "The master's reply takes over 4 s, and nothing more gets through from A. Compare the ends of the two leases.",
    steps: 13,
    settings: { shows: "leases" },
    schedule: [
      requestAt(0, "A", "acquire"),
      delay(0, 4000, "Master", "A"),
      cutOneWay(1000, "A", "Master"),
      requestAt(13, "B", "acquire"),
    ],
    moments: {
      granted: { ...granted, meanwhile: "The master grants A a lease of 12 s, but the reply is held up." },
      replaced: { title: "B has the lock", when: receives("Granted", "B") },
    },
    claim: "A counted its lease from when it asked, so it had stopped using the lock before B was granted it.",
    shows: ({ stateOf }) => stateOf("A").phase === "jeopardy" && stateOf("B").phase === "holding",
  },
  "quick-fail-over": {
    title: "A new master inherits a lease",
    question: "What does a new master owe to its predecessor's clients?",
    watch: "The fail-over takes 2 s, so A has not noticed it when B asks the new master for the lock.",
    settings: { shows: "leases" },
    schedule: [
      requestAt(0, "A", "acquire"),
      crash(3000, "Master"),
      restart(5000, "Master"),
      requestAt(6, "B", "acquire"),
      requestAt(13, "A", "release"),
      requestAt(17, "B", "release"),
    ],
    moments: {
      crashed: masterCrashes,
      refused: {
        title: "The new master refuses B",
        when: ({ message, sent }) => message?.type === "TryAcquire" && sent.length === 0,
      },
    },
    claim: "The new master assumed the longest possible lease, so B had to wait until A released the lock.",
    shows: ({ stateOf }) => stateOf("Master").epoch === 2 && stateOf("Master").grants.length === 2,
  },
  "early-write": {
    title: "A stale write arrives first",
    question: "Which stale writes get past the sequencer check?",
    watch: "A sends a write and crashes. It arrives after B has taken the lock, but before B has written.",
    schedule: [
      requestAt(0, "A", "acquire"),
      requestAt(2, "A", "write"),
      delay(0, 25_000, "A", "Files"),
      crash(3000, "A"),
      requestAt(19, "B", "acquire"),
      requestAt(29, "B", "write"),
      requestAt(32, "B", "release"),
    ],
    moments: {
      crashed: holderCrashes,
      replaced: {
        title: "B is granted the lock",
        meanwhile: "A's lease runs out, and B asks for the lock.",
        when: receives("Granted", "B"),
      },
      accepted: { title: "A's write is applied", when: receives("Write") },
    },
    claim: "B already held the lock, but the file server had yet to see its sequencer, so it accepted A's write.",
    shows: ({ steps }) =>
      steps.some(
        ({ message, stateOf }) =>
          message?.type === "Write" &&
          message.sequencer === stateOf("Files").generation &&
          message.sequencer < stateOf("Master").generation,
      ),
    tryNext: { text: "Let B write first", scenario: "late-write" },
  },
  "late-write": {
    title: "A write outlives its lock",
    question: "What if a write arrives after its lock has been lost?",
    premise: "A sent “Monday” and crashed. B took the lock and wrote “Friday”, but A's write is still on its way.",
    poster: "written",
    opens: true,
    watch: "A sends a write and crashes. The write is still in flight when B takes over.",
    schedule: [
      requestAt(0, "A", "acquire"),
      requestAt(2, "A", "write"),
      delay(0, 28_000, "A", "Files"),
      crash(3000, "A"),
      requestAt(19, "B", "acquire"),
      requestAt(27, "B", "write"),
      requestAt(32, "B", "release"),
    ],
    moments: {
      crashed: holderCrashes,
      freed: {
        title: "A's lease runs out",
        when: ({ previous, stateOf }) => !!previous.stateOf("Master").holder && !stateOf("Master").holder,
      },
      written: {
        title: "B's write is applied",
        meanwhile: "B asks again, gets the lock, and writes “Friday”.",
        when: receives("Write"),
      },
      rejected: { title: "A's write arrives", when: isLateWrite },
    },
    predictions: {
      late: {
        ask: "A's write finally reaches the file server. A held the lock when it sent the write. What happens?",
        when: isLateWrite,
        answers: [
          { text: "The write is applied", holds: ({ stateOf }) => stateOf("Files").overwritten },
          {
            text: "The write is rejected",
            reason: "It carries sequencer 1, and the file server has already seen sequencer 2 on B's write.",
          },
        ],
      },
    },
    claim:
      "A and B never held the lock together, yet A's write arrived after B's. Only the sequencer protected B's data.",
    shows: ({ steps, stateOf }) => steps.some(isLateWrite) && !stateOf("Files").overwritten,
    tryNext: { text: "Stop checking sequencers", breakRule: "sequencer" },
  },
};

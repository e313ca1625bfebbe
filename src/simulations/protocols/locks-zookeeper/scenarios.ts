import { crash, cutLink, drop, healLink, pause, request, resume, type Scenario, type Step } from "../lab-kit";
import { awaitedOrphan, type LockRecipeTypes } from "./state";

type Event = Step<LockRecipeTypes>;

const lock = (at: number, client: string) => request(at, client, { type: "lock" } as const);
const unlock = (at: number, client: string) => request(at, client, { type: "unlock" } as const);
const holds =
  (client: string) =>
  ({ states }: Event) =>
    states[client]?.phase === "holding";
const isWoken = ({ message }: Event) => message?.type === "Gone";
const expires = ({ stateOf }: Event) => stateOf("ZK").timeouts > 0;
const allQueued = ({ stateOf }: Event) => stateOf("ZK").znodes[1]?.watchers.length === 1;
const bothHold = (step: Event) => holds("A")(step) && holds("B")(step);

const isLost = ({ kind }: Event) => kind === "drop";
const receivesRetry = ({ message, envelope, previous }: Event) =>
  message?.type === "Create" && previous.stateOf("ZK").znodes.some(({ owner }) => owner === envelope?.from);

const lostReply = [lock(0, "A"), drop(0, "ZK", "A", "Created"), lock(800, "B")];

const takingTurns = [
  lock(0, "A"),
  lock(130, "B"),
  lock(300, "C"),
  unlock(500, "A"),
  unlock(700, "B"),
  unlock(900, "C"),
];
const first = { title: "The lowest znode holds the lock", when: holds("A") };
const queued = {
  title: "All three are in the queue",
  meanwhile: "B and C create the next two znodes. Each asks to watch only the one before its own.",
  when: allQueued,
};

export const scenarios: Readonly<Record<string, Scenario<LockRecipeTypes>>> = {
  queue: {
    title: "Three clients take turns",
    question: "How do clients queue for a lock without a stampede?",
    premise: "A has the lock. B and C sleep, and each watches only the client just ahead of it.",
    poster: "queued",
    watch:
      "If every waiter watched the lock itself, each unlock would wake them all. Count the clients that an unlock wakes.",
    schedule: takingTurns,
    moments: {
      first,
      queued,
      woken: { title: "A's unlock wakes B", when: isWoken },
      last: {
        title: "C's turn comes last",
        meanwhile: "B takes the lock and later unlocks, which wakes only C.",
        when: holds("C"),
      },
    },
    claim:
      "The clients coordinated only through ZooKeeper, a small shared store. They got the lock in the order of their znodes, and each unlock woke only the next in line.",
    shows: ({ steps }) =>
      steps.some(holds("C")) &&
      steps
        .filter(isWoken)
        .map(({ node }) => node)
        .join() === "B,C",
  },
  schedulers: {
    title: "Three schedulers choose a leader",
    watch: "Only the holder of the lock may set a parcel's delivery day. The other schedulers queue behind it.",
    settings: { shows: "parcel" },
    schedule: takingTurns,
    moments: { first, queued },
    claim: "Each scheduler had its turn, although ZooKeeper itself knows nothing about locks.",
    shows: ({ steps }) => ["A", "B", "C"].every((id) => steps.some(holds(id))),
  },
  "waiter-leaves": {
    title: "A waiter crashes",
    question: "What happens when a client in the middle of the queue crashes?",
    premise: "C was waiting behind B, which has crashed. C is about to be woken, but A still has the lock.",
    poster: "expired",
    watch: "A holds the lock, B waits for A, and C waits for B. Then B crashes.",
    steps: 70,
    schedule: [lock(0, "A"), lock(130, "B"), lock(300, "C"), crash(500, "B"), unlock(2300, "A"), unlock(2500, "C")],
    moments: {
      queued: {
        title: "All three are in the queue",
        when: allQueued,
      },
      expired: {
        title: "B's session expires",
        meanwhile: "B crashes. The other two go on sending heartbeats.",
        when: expires,
      },
      woken: { title: "C's watch fires", when: isWoken },
      rewatched: {
        title: "C watches A's znode instead",
        when: ({ stateOf }) => stateOf("ZK").znodes[0]?.watchers.includes("C") === true,
      },
      acquired: { title: "C gets the lock", when: holds("C") },
    },
    predictions: {
      woken: {
        ask: "The znode that C was watching has been deleted. What does C do?",
        when: isWoken,
        answers: [
          { text: "It takes the lock", holds: holds("C") },
          {
            text: "It lists the znodes again",
            reason:
              "B left the queue without ever holding the lock. A is still ahead, so C has to watch A's znode instead.",
          },
        ],
      },
    },
    claim: "B's crash woke only C, which checked again and went on waiting until A had unlocked.",
    shows: ({ steps }) => steps.some(holds("C")) && !steps.some((step) => holds("A")(step) && holds("C")(step)),
    tryNext: { text: "Skip the second check", breakRule: "recheck" },
  },
  "holder-cut-off": {
    title: "The holder is cut off",
    question: "Can two clients believe that they hold the same lock?",
    premise: "ZooKeeper stopped hearing from A and gave the lock to B. This A ignores its lost connection.",
    spotlight: { on: "A", text: "A does not know that it has lost the lock" },
    poster: "both",
    watch: "A holds the lock, but its heartbeats no longer reach ZooKeeper.",
    settings: { nodes: 3 },
    steps: 60,
    schedule: [lock(0, "A"), lock(130, "B"), cutLink(320, "A", "ZK"), healLink(2200, "A", "ZK"), unlock(2400, "B")],
    moments: {
      expired: { title: "A's session expires", when: expires },
      both: { title: "Both believe that they hold the lock", when: bothHold },
      told: { title: "A finds out", when: ({ message }) => message?.type === "Expired" },
    },
    claim:
      "For a while, A and B both believed that they held the lock. A's session had expired, but the news could not reach it. The real library would have warned A of the lost connection.",
    shows: ({ steps, stateOf }) => steps.some(bothHold) && stateOf("A").phase === "expired",
  },
  "holder-paused": {
    title: "The holder pauses",
    question: "Can a client lose its lock without any warning?",
    watch: "A holds the lock, and freezes for longer than its session timeout.",
    settings: { nodes: 3 },
    schedule: [lock(0, "A"), lock(130, "B"), pause(320, "A"), resume(2300, "A"), unlock(2600, "B")],
    moments: {
      paused: { title: "A freezes", when: ({ kind }) => kind === "pause" },
      expired: {
        title: "A's session expires",
        meanwhile: "B's heartbeats keep arriving, but there are none from A.",
        when: expires,
      },
      both: { title: "Both believe that they hold the lock", when: bothHold },
    },
    claim: "A woke up believing that it held the lock, which had passed to B during the pause.",
    shows: ({ steps, stateOf }) => steps.some(bothHold) && stateOf("A").phase === "expired",
  },
  orphan: {
    title: "A lost reply leaves an orphan",
    question: "Can a client wait behind itself?",
    premise:
      "A joined the queue for a lock, but the reply was lost, so it joined again. B is waiting behind both entries.",
    spotlight: { on: "A", text: "A waits for its own first entry, so nobody gets the lock" },
    poster: 19,
    watch: "A follows the paper's recipe, and simply repeats a create that goes unanswered.",
    settings: { nodes: 3 },
    without: ["guid"],
    steps: 19,
    schedule: lostReply,
    moments: {
      lost: { title: "The reply is lost", when: isLost },
      twice: { title: "A gets a second znode", when: receivesRetry },
      stuck: { title: "A waits for its own orphan", when: (step) => !!awaitedOrphan("A", step) },
    },
    claim:
      "A waits for a znode that it does not know is its own, and B waits for A. A's session stays alive, so the orphan never expires and nobody gets the lock.",
    shows: (run) => !!awaitedOrphan("A", run) && run.stateOf("B").phase === "watch" && !run.steps.some(holds("A")),
    tryNext: { text: "Look for a GUID before retrying", scenario: "lost-reply" },
  },
  "lost-reply": {
    title: "A GUID recovers a lost reply",
    question: "How does a client find out whether its create succeeded?",
    watch: "The same reply is lost, but A has put a GUID in its znode's name.",
    settings: { nodes: 3 },
    schedule: [...lostReply, unlock(1000, "A"), unlock(1200, "B")],
    moments: {
      lost: { title: "The reply is lost", when: isLost },
      found: { title: "A's GUID is found", when: receivesRetry },
      acquired: { title: "A gets the lock", when: holds("A") },
    },
    claim: "The GUID let A recognise the znode that it had already created, so it left no orphan and B got its turn.",
    shows: ({ steps, stateOf }) => steps.some(receivesRetry) && steps.some(holds("B")) && stateOf("ZK").n === 2,
    tryNext: { text: "Retry without the check", breakRule: "guid" },
  },
};

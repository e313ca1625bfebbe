// The two replicas, and the calls that Ann, Ben and Cat have made. A score is stored as the home team's goals.
import type { Run } from "../lab-kit";
import { findOrder, type Model, type Span } from "./order";

export const store = "Store";

type Reader = "Ben" | "Cat";
export type Who = "Ann" | Reader;

/** One of Ann's writes, or somebody else's read. */
export interface Call extends Span {
  readonly who: Who;
  /** The value written or read. Null while a read is waiting. */
  readonly value: number | null;
}

export interface State {
  /** The score at the primary. */
  readonly london: number;
  /** The score at the other replica. The updates between this one and London's are in flight, in order. */
  readonly sydney: number;
  readonly link: "up" | "cut" | "healed";
  /** True once the readers have been moved from London to Sydney. */
  readonly hasMoved: boolean;
  readonly calls: readonly Call[];
  /** The position on the time axis. Each call, delivery and repair takes one unit. */
  readonly now: number;
  /** True while the picture shows the calls in a sequential order instead of in real time. */
  readonly isReordered: boolean;
}

export type Request =
  | { readonly type: "read"; readonly who: Reader }
  | { readonly type: "write" | "deliver" | "cut" | "heal" | "move" | "reorder" | "next" };

export type Workload = "overlap" | "stale" | "session" | "partition" | "converge" | "queues";

export interface OneCopyTypes {
  state: State;
  message: never;
  request: Request;
  rule: "session" | "confirm";
  settings: {
    workload: Workload;
    reads: "local" | "primary";
    byHand: boolean;
    annsDot: number;
    bensDot: number;
    catsDot: number;
  };
}
export type Config = Run<OneCopyTypes>;

/** The most calls that each client makes. */
const quotas: Readonly<Record<Workload, Readonly<Record<Who, number>>>> = {
  overlap: { Ann: 1, Ben: 3, Cat: 1 },
  stale: { Ann: 1, Ben: 3, Cat: 0 },
  session: { Ann: 1, Ben: 2, Cat: 2 },
  partition: { Ann: 1, Ben: 2, Cat: 1 },
  converge: { Ann: 2, Ben: 3, Cat: 0 },
  queues: { Ann: 0, Ben: 0, Cat: 0 },
};
export const quotaOf = (who: Who, { settings }: Config): number => quotas[settings.workload][who];
export const clientsOf = (run: Config): readonly Who[] =>
  (["Ann", "Ben", "Cat"] as const).filter((who) => quotaOf(who, run) > 0);

export function siteOf(who: Who, { hasMoved }: State, { settings: { workload } }: Config): "London" | "Sydney" {
  if (who === "Ann" || (who === "Cat" && workload === "overlap")) return "London";
  return workload === "session" && !hasMoved ? "London" : "Sydney";
}

export const score = (goals: number | null): string => `${goals ?? "?"}–0`;
export const isWrite = ({ who }: Call): boolean => who === "Ann";
export const isWaiting = ({ value }: Call): boolean => value === null;

/** Returns an order in which a single copy explains every call. A read that is still waiting needs no explanation. */
export const orderOf = (calls: readonly Call[], model: Model): readonly Call[] | undefined =>
  findOrder<Call, number | null>(
    calls.filter((call) => !isWaiting(call)),
    model,
    0,
    (held, call) => (isWrite(call) || call.value === held ? call.value : undefined),
  );

export const satisfies = ({ calls }: State, model: Model): boolean => orderOf(calls, model) !== undefined;

/** Returns the reads that no order can combine with the writes and the earlier reads. */
export const impossibleReads = (calls: readonly Call[], model: Model): readonly Call[] =>
  calls.reduce<readonly Call[]>((found, call, at) => {
    // A read that had to wait may return a write that began after it.
    const others = calls.filter((other, nth) => isWrite(other) || (nth <= at && !found.includes(other)));
    return orderOf(others, model) ? found : [...found, call];
  }, []);

/** Returns the highest score that a client has seen in these calls. */
export const highestSeen = (calls: readonly Call[], who: Who): number =>
  Math.max(0, ...calls.map((call) => (call.who === who ? (call.value ?? 0) : 0)));

/** Returns the reads that gave a client a lower score than it had already seen. */
export const backwardReads = (calls: readonly Call[]): readonly Call[] =>
  calls.filter(({ who, value }, at) => value !== null && value < highestSeen(calls.slice(0, at), who));

export interface QueueCall extends Span {
  readonly does: "enqueue" | "dequeue";
  readonly item: string;
}

const call =
  (does: QueueCall["does"]) =>
  (who: string, item: string, from: number, to: number | null): QueueCall => ({ who, does, item, from, to });
const enqueue = call("enqueue");
const dequeue = call("dequeue");

const histories = [
  {
    summary: "A and B enqueue at the same time, and x comes out first",
    calls: [
      enqueue("A", "x", 0, 1.4),
      enqueue("B", "y", 0.3, 1.5),
      dequeue("B", "x", 1.9, 3.1),
      dequeue("A", "y", 3.3, 4.5),
      enqueue("A", "z", 4.8, null),
    ],
  },
  {
    summary: "x is enqueued before y, but y comes out first",
    calls: [enqueue("A", "x", 0, 1.4), enqueue("B", "y", 2, 3.8), dequeue("A", "y", 3.2, 5)],
  },
  {
    summary: "B dequeues x before A's enqueue has returned",
    calls: [enqueue("A", "x", 0, null), dequeue("B", "x", 1.2, 3.6)],
  },
  {
    summary: "y is dequeued twice",
    calls: [
      enqueue("A", "x", 0, 1.3),
      enqueue("B", "y", 0.9, 2.3),
      dequeue("A", "y", 3.2, 4.7),
      dequeue("C", "y", 4.2, 5.7),
    ],
  },
];

/** Each history takes two steps: one shows it, and the next judges it. */
export const QUEUE_STEPS = 2 * histories.length;

interface QueueHistory {
  readonly name: string;
  readonly summary: string;
  readonly calls: readonly QueueCall[];
  /** A linearization, if there is one. */
  readonly order: readonly QueueCall[] | undefined;
  readonly isJudged: boolean;
}

function applyToQueue(queue: string, { does, item }: QueueCall): string | undefined {
  if (does === "enqueue") return queue + item;
  return queue.startsWith(item) ? queue.slice(1) : undefined;
}

/** Orders as many calls as possible, and ends with the first that fits nowhere. `front` is what it should return. */
export function failedOrder(calls: readonly QueueCall[]): {
  readonly order: readonly QueueCall[];
  readonly front: string;
} {
  const orderBefore = (end: number) => findOrder(calls.slice(0, end), "linearizable", "", applyToQueue);
  const misfit = calls.findIndex((_, at) => !orderBefore(at + 1));
  const legal = orderBefore(misfit) ?? [];
  const queue = legal.reduce((held, each) => applyToQueue(held, each) ?? held, "");
  return { order: [...legal, ...calls.slice(misfit, misfit + 1)], front: queue[0] ?? "nothing" };
}

/** Returns the history that is shown after this many steps. */
export function queueHistory(steps: number): QueueHistory {
  const number = Math.max(1, Math.ceil(steps / 2));
  const { summary = "", calls = [] } = histories[number - 1] ?? {};
  const order = findOrder(calls, "linearizable", "", applyToQueue);
  return { name: `H${number}`, summary, calls, order, isJudged: steps === 2 * number };
}

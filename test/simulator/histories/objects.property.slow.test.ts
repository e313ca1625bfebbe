// Differential tests for locks, semaphores, sets, queues, counters and banks. The oracle either tries every order of a
// small history or applies the model's definition directly.
import { describe, expect, it } from "vitest";
import { checkRecordedHistory } from "#simulator/histories/check-recorded";
import type { History, OperationKind, Operation, JsonValue } from "#simulator/histories/history";
import { type Specification, specifications } from "#simulator/histories/specification";
import type { HistoryModel, Verdict } from "#simulator/histories/verdict";
import { dice } from "./generate-history";

const runs = Number(process.env["FUZZ_RUNS"] ?? 300);

function judge(history: History, model: HistoryModel, specification?: Specification): Verdict["type"] {
  const search = checkRecordedHistory(history, model, specification ? { specification } : {});
  for (;;) {
    const step = search.next();
    if (step.done) return step.value.type;
  }
}

type Make = (
  roll: () => number,
  index: number,
) => { readonly kind: OperationKind; readonly input: JsonValue; readonly output?: JsonValue };

/** Generates overlapping calls by up to three clients. Some fail and some are indeterminate. */
function random(seed: number, count: number, make: Make): History {
  const roll = dice(seed);
  const free = new Map<string, number>();
  return Array.from({ length: count }, (_, index): Operation => {
    const process = "abc"[Math.floor(roll() * 3)] ?? "a";
    const invoked = Math.max((free.get(process) ?? 0) + 1, 10 * index - Math.floor(roll() * 15));
    const returned = invoked + 1 + Math.floor(roll() * 12);
    free.set(process, returned);
    const status = roll() < 0.8 ? "ok" : roll() < 0.5 ? "info" : "fail";
    const { output, ...asked } = make(roll, index);
    const found = status === "ok" && output !== undefined ? { output } : {};
    return {
      process: status === "info" ? `${process}${index}` : process,
      object: "",
      ...asked,
      ...found,
      invoked,
      returned,
      status,
    };
  });
}

type Holds = readonly string[];
/** Returns the lock's holders, one entry per hold, after an operation, or undefined if the operation is illegal. */
type Rule = (held: Holds, kind: OperationKind, who: string) => Holds | undefined;

const without = (held: Holds, who: string): Holds => held.toSpliced(held.indexOf(who), 1);
const rules: Readonly<Record<string, Rule>> = {
  mutex: (held, kind, who) =>
    kind === "acquire" ? (held.length === 0 ? [who] : undefined) : held.length === 1 ? [] : undefined,
  "owner-aware-mutex": (held, kind, who) =>
    kind === "acquire" ? (held.length === 0 ? [who] : undefined) : held[0] === who ? [] : undefined,
  "reentrant-mutex": (held, kind, who) =>
    kind === "acquire"
      ? held.every((one) => one === who)
        ? [...held, who]
        : undefined
      : held.includes(who)
        ? without(held, who)
        : undefined,
  semaphore: (held, kind, who) =>
    kind === "acquire"
      ? held.length < 2
        ? [...held, who]
        : undefined
      : held.includes(who)
        ? without(held, who)
        : undefined,
};

/** Returns whether some order respects both real time and the rule. Indeterminate operations may be omitted. */
function isExplained(history: History, rule: Rule): boolean {
  const live = history.filter(({ status }) => status !== "fail");
  const go = (left: readonly Operation[], held: Holds): boolean =>
    !left.some(({ status }) => status === "ok") ||
    left.some((one) => {
      const isLate = left.some((other) => other.status === "ok" && (other.returned ?? 0) < one.invoked);
      const after = isLate ? undefined : rule(held, one.kind, String(one.input));
      return (
        after !== undefined &&
        go(
          left.filter((other) => other !== one),
          after,
        )
      );
    });
  return go(live, []);
}

describe("lock checkers", () => {
  for (const [id, rule] of Object.entries(rules)) {
    it(`agree with a search of every order: ${id}`, () => {
      const specification = specifications.find((one) => one.id === id) as Specification;
      const counts = { holds: 0, violated: 0 };
      for (let seed = 1; seed <= runs; seed++) {
        const history = random(seed, 6, (roll) => ({
          kind: roll() < 0.55 ? "acquire" : "release",
          input: "xy"[Math.floor(roll() * (1 + (seed % 2)))] ?? "x",
        }));
        if (!history.some(({ status }) => status === "ok")) continue;
        const truth = isExplained(history, rule) ? "holds" : "violated";
        counts[truth]++;
        expect([seed, judge(history, "linearizable", { ...specification, initial: 2 })]).toEqual([seed, truth]);
      }
      expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 50);
    });
  }
});

const known = (history: History, kind: OperationKind): History =>
  history.filter((one) => one.kind === kind && one.status === "ok");
const tried = (history: History, kind: OperationKind): History =>
  history.filter((one) => one.kind === kind && one.status !== "fail");
const before = (one: Operation, other: Operation): boolean => (one.returned ?? 0) < other.invoked;
const list = (value: JsonValue | undefined): readonly JsonValue[] =>
  Array.isArray(value) ? (value as readonly JsonValue[]) : [];
const count = (history: History, value: JsonValue): number => history.filter(({ input }) => input === value).length;

const removals = (history: History): History => known(history, "dequeue").filter(({ output }) => output !== null);
const sourcesOf = (removal: Operation, history: History): number =>
  count(
    tried(history, "enqueue").filter((one) => !before(removal, one)),
    removal.output ?? null,
  );
/** The queue was found empty after every enqueue had finished, yet an element is unaccounted for. */
const isLost = (history: History): boolean =>
  tried(history, "dequeue").every(({ status }) => status === "ok") &&
  known(history, "dequeue").some(
    (empty) =>
      empty.output === null && tried(history, "enqueue").every((one) => one.status === "ok" && before(one, empty)),
  ) &&
  known(history, "enqueue").some(
    ({ input }) =>
      count(known(history, "enqueue"), input) > removals(history).filter(({ output }) => output === input).length,
  );

/** Each model's guarantee, transcribed from its description in the user interface. */
const promises: Readonly<Partial<Record<HistoryModel, (history: History) => boolean>>> = {
  set: (history) => {
    const reads = known(history, "read");
    const latest = Math.max(...reads.map(({ invoked }) => invoked));
    const last = reads.find(({ invoked }) => invoked === latest);
    const isThere = reads.every((read) =>
      list(read.output).every((one) =>
        tried(history, "add").some((add) => add.input === one && add.invoked <= (read.returned ?? 0)),
      ),
    );
    return (
      isThere &&
      known(history, "add").every((add) => !last || !before(add, last) || list(last.output).includes(add.input))
    );
  },
  counter: (history) =>
    known(history, "read").every((read) => {
      const sure = known(history, "add").filter((add) => before(add, read));
      const possible = tried(history, "add").filter((add) => add.invoked < (read.returned ?? 0));
      return Number(read.output) >= sure.length && Number(read.output) <= possible.length;
    }),
  queue: (history) =>
    !isLost(history) &&
    removals(history).every(
      (removal) =>
        removals(history).filter(
          (one) => one.output === removal.output && !((one.returned ?? 0) > (removal.returned ?? 0)),
        ).length <= sourcesOf(removal, history),
    ),
  "at-least-once-queue": (history) =>
    !isLost(history) && removals(history).every((removal) => sourcesOf(removal, history) > 0),
  bank: (history) => {
    const reads = known(history, "read").map(({ output }) => list(output).map(Number));
    const sums = new Set(reads.map((read) => read.reduce((sum, one) => sum + one, 0)));
    return sums.size <= 1 && reads.flat().every((one) => one >= 0);
  },
};

const makers: Readonly<Partial<Record<HistoryModel, Make>>> = {
  // Half of the adds repeat the first element, as a client's retry would.
  set: (roll, index) =>
    roll() < 0.5
      ? { kind: "add", input: roll() < 0.5 ? 0 : index }
      : { kind: "read", input: null, output: [0, 1, 2, 3, 4].filter((one) => one < index && roll() < 0.8) },
  counter: (roll, index) =>
    roll() < 0.5 ? { kind: "add", input: 1 } : { kind: "read", input: null, output: Math.floor(roll() * (index + 1)) },
  queue: (roll) => {
    const value = Math.floor(roll() * 3);
    return roll() < 0.6
      ? { kind: "enqueue", input: value }
      : { kind: "dequeue", input: null, output: roll() < 0.4 ? null : value };
  },
  bank: (roll) => {
    const moved = Math.floor(roll() * 12) - 1;
    const lost = roll() < 0.2 ? 1 : 0;
    return roll() < 0.4
      ? { kind: "transfer", input: null }
      : { kind: "read", input: null, output: [moved, 10 - moved - lost] };
  },
};

it("the FIFO queue checker agrees with a search of every order", () => {
  const isFifo = (left: History, queue: readonly JsonValue[]): boolean =>
    !left.some(({ status }) => status === "ok") ||
    left.some(
      (one) =>
        !left.some((other) => other.status === "ok" && before(other, one)) &&
        (one.kind === "enqueue" || one.status === "info" || one.output === (queue[0] ?? null)) &&
        isFifo(
          left.filter((other) => other !== one),
          one.kind === "enqueue" ? [...queue, one.input] : queue.slice(1),
        ),
    );
  const counts = { holds: 0, violated: 0 };
  for (let seed = 1; seed <= runs; seed++) {
    const history = random(seed, 6, makers.queue as Make);
    if (!history.some(({ status }) => status === "ok")) continue;
    const truth = isFifo(
      history.filter(({ status }) => status !== "fail"),
      [],
    )
      ? "holds"
      : "violated";
    counts[truth]++;
    expect([seed, judge(history, "linearizable")]).toEqual([seed, truth]);
  }
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 50);
});

describe("set, counter, queue and bank checkers", () => {
  it.each(["set", "counter", "queue", "at-least-once-queue", "bank"] as const)(
    "agree with the model's definition: %s",
    (model) => {
      const counts = { holds: 0, violated: 0 };
      for (let seed = 1; seed <= runs; seed++) {
        const make = makers[model] ?? makers.queue;
        const history = random(seed, 5, make as Make);
        const found = judge(history, model);
        if (found === "undecided") continue;
        const truth = promises[model]?.(history) ? "holds" : "violated";
        counts[truth]++;
        expect([seed, found]).toEqual([seed, truth]);
      }
      expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 50);
    },
  );
});

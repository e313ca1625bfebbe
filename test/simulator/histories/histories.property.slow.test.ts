// Differential tests of the history checkers against brute-force checkers on random histories.
import { describe, expect, it } from "vitest";
import { checkHistory } from "#simulator/histories/check-model";
import {
  invocationOrder,
  responseTime,
  type History,
  type Operation,
  type JsonValue,
} from "#simulator/histories/history";
import { linearize } from "#simulator/histories/linearizability/search-order";
import { parseJsonHistory } from "#simulator/histories/formats/parse-json";
import { inferSpecification, StateInterner } from "#simulator/histories/specification";
import { indexSubhistory } from "#simulator/histories/linearizability/subhistory";
import type { Verdict } from "#simulator/histories/verdict";
import { defaultSearchLimits } from "#simulator/histories/linearizability/search-order";
import { checkAllIncrementally } from "#simulator/histories/check-all";
import { serializeHistory } from "./as-json";
import { canBeOrdered, hasViews, isLinearizable, isSequential, isWrite, programOrder, realTime } from "./brute-force";
import { checkAllModels } from "./check-all-models";
import { generate, plant } from "./generate-history";
import { randomHistory, type Shape } from "./random-history";

/** Set FUZZ_RUNS for more histories. */
const runs = Number(process.env["FUZZ_RUNS"] ?? 400);
const seeds = Array.from({ length: runs }, (_, index) => index + 1);
const base: Shape = {
  processes: 3,
  operations: 7,
  objects: 1,
  kinds: ["read", "write"],
  unique: false,
  values: 2,
  info: 0.15,
  fail: 0.1,
};
const shapes: readonly Shape[] = [
  base,
  { ...base, kinds: ["read", "write", "cas"], info: 0.3 },
  { ...base, kinds: ["read", "write", "cas"], objects: 2, values: 3 },
  { ...base, kinds: ["read", "append", "write", "append"] },
  { ...base, unique: true, processes: 4 },
  { ...base, info: 0, processes: 4, operations: 8, values: 3 },
  { ...base, processes: 6, operations: 8, fail: 0 },
  { ...base, processes: 6, kinds: ["read", "write", "cas"], info: 0.3, fail: 0 },
];

const initialOf = (history: History): JsonValue => (history.some(({ kind }) => kind === "append") ? "" : null);

/** Finds, by brute force, the first operation whose response makes the history non-linearizable. */
function firstBlocked(history: History): number {
  const returned = [...history.keys()]
    .filter((index) => responseTime(history[index] as Operation) !== Infinity)
    .sort(
      (a, b) =>
        responseTime(history[a] as Operation) - responseTime(history[b] as Operation) ||
        history[a]!.invoked - history[b]!.invoked ||
        a - b,
    );
  return (
    returned.find((index, rank) => {
      const until = responseTime(history[index] as Operation);
      const done = new Set(returned.slice(0, rank + 1));
      const prefix = history.map((one, at) => {
        if (one.status === "fail" || done.has(at)) return one;
        return { ...one, status: one.invoked > until ? ("fail" as const) : ("info" as const) };
      });
      return !isLinearizable(prefix, initialOf(history));
    }) ?? -1
  );
}

/**
 * Returns whether `order` is a legal sequence that respects `before` and contains every completed operation in
 * `members`.
 */
function isOrder(
  history: History,
  order: readonly number[],
  members: readonly number[],
  before: (a: number, b: number) => boolean,
  counts = (_: number): boolean => true,
): boolean {
  const at = new Map(order.map((index, place) => [index, place]));
  const whole = members.every((index) => history[index]?.status !== "ok" || at.has(index));
  const known = order.every((index, place) => members.includes(index) && at.get(index) === place);
  const certain = history.map((one) =>
    one.status === "info" ? { ...one, status: "ok" as const, ...(one.kind === "cas" ? { output: true } : {}) } : one,
  );
  return (
    whole &&
    known &&
    canBeOrdered(certain, order, (a, b) => (at.get(a) as number) < (at.get(b) as number), counts, initialOf(history)) &&
    order.every((b) =>
      members.every(
        (a) =>
          a === b || !before(a, b) || (at.get(a) ?? Infinity) < (at.get(b) as number) || history[a]?.status !== "ok",
      ),
    )
  );
}

/**
 * Returns whether the `kept` operations are linearizable under two relaxations. In the first, all other operations
 * become indeterminate. In the second, those that returned before `kept` began are also dropped, and the initial value
 * is arbitrary.
 */
function isExplicable(history: History, kept: readonly number[]): boolean {
  const late = history.map((one, index) =>
    kept.includes(index) || one.status === "fail" ? one : { ...one, status: "info" as const },
  );
  if (!isLinearizable(late, initialOf(history))) return false;
  const start = Math.min(...kept.map((index) => history[index]!.invoked));
  const loosened = history.map((one, index) => {
    if (kept.includes(index) || one.status === "fail") return one;
    return { ...one, status: responseTime(one) < start ? ("fail" as const) : ("info" as const) };
  });
  const values = history.flatMap(({ input, output }) => [
    ...(Array.isArray(input) ? (input as JsonValue[]) : [input]),
    output ?? null,
  ]);
  return ["something else", null, ...values].some((initial) => isLinearizable(loosened, initial));
}

const members = (history: History): readonly number[] =>
  [...history.keys()].filter((index) => history[index]?.status !== "fail");

/** Validates a verdict's witness or anomaly. Returns the defect, or undefined if there is none. */
function unproven(history: History, verdict: Verdict): string | undefined {
  if (verdict.type === "undecided") return undefined;
  if (verdict.type === "holds") {
    if (verdict.witness.type === "order") {
      const before = verdict.model === "linearizable" ? realTime(history) : programOrder(history);
      return isOrder(history, verdict.witness.order, members(history), before) ? undefined : "its order is none";
    }
    if (verdict.witness.type === "reads") return undefined;
    return verdict.witness.views.every(({ process, order }) => {
      const own = (index: number): boolean => history[index]?.process === process;
      const within = members(history).filter((index) => own(index) || isWrite(history[index] as Operation));
      return isOrder(history, order, within, programOrder(history), own);
    })
      ? undefined
      : "a view is none";
  }
  const { anomaly } = verdict;
  const { cycle } = anomaly;
  if (!cycle.every((edge, at) => edge.to === cycle[(at + 1) % cycle.length]?.from)) return "its circle is none";
  const isWrong = ({ from, to, reason }: (typeof cycle)[number]): boolean =>
    (reason === "real-time" && !realTime(history)(from, to)) ||
    (reason === "program-order" && history[from]?.process !== history[to]?.process);
  if (cycle.some(isWrong)) return "an edge is none";
  if (verdict.model !== "linearizable" || anomaly.type === "read-from-nowhere") return undefined;
  const blocked = verdict.prefix?.blocked ?? -1;
  const truth = firstBlocked(history);
  // Any one of several simultaneous responses may be reported as the blocked one.
  if (history[blocked]?.returned !== history[truth]?.returned) return `its prefix ends at ${blocked}, not at ${truth}`;
  return anomaly.operations.length > 1 && isExplicable(history, anomaly.operations)
    ? "the rest explains its anomaly"
    : undefined;
}

describe("history checkers", () => {
  for (const [which, shape] of shapes.entries()) {
    it(`agree with brute force on linearizability and sequential consistency, and give valid evidence (shape ${which + 1})`, () => {
      const counts = { holds: 0, violated: 0 };
      for (const seed of seeds) {
        const history = randomHistory(shape, seed * 10 + which);
        for (const model of ["linearizable", "sequential"] as const) {
          const truth =
            model === "linearizable"
              ? isLinearizable(history, initialOf(history))
              : isSequential(history, initialOf(history));
          const verdict = checkHistory(history, model);
          counts[truth ? "holds" : "violated"]++;
          expect({ seed, model, type: verdict.type, unproven: unproven(history, verdict) }).toEqual({
            seed,
            model,
            type: truth ? "holds" : "violated",
            unproven: undefined,
          });
        }
      }
      expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 20);
    });
  }

  it("agree with brute force on causal memory and PRAM when written values are unique", () => {
    const counts = { holds: 0, violated: 0 };
    for (const seed of seeds) {
      const history = randomHistory(
        { ...base, unique: true, objects: 2, operations: 8, kinds: ["read", "write", "read"] },
        seed,
      );
      for (const model of ["causal", "pram"] as const) {
        const truth = hasViews(history, model);
        const verdict = checkHistory(history, model);
        counts[truth ? "holds" : "violated"]++;
        expect({ seed, model, type: verdict.type, unproven: unproven(history, verdict) }).toEqual({
          seed,
          model,
          type: truth ? "holds" : "violated",
          unproven: undefined,
        });
      }
    }
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 20);
  });

  it("fall back on causal memory for an undecided sequential check only if the history is causal", () => {
    let named = 0;
    for (const seed of seeds) {
      const history = randomHistory(
        { ...base, unique: true, objects: 2, operations: 8, kinds: ["read", "write", "read"] },
        seed,
      );
      const hurried = checkHistory(history, "sequential", { limits: { ...defaultSearchLimits, configurationsMax: 1 } });
      if (hurried.type !== "undecided" || hurried.explained === undefined) continue;
      named++;
      expect([seed, hurried.explained, hasViews(history, "causal")]).toEqual([seed, "causal", true]);
    }
    expect(named).toBeGreaterThan(runs / 40);
  });

  it("never report that a model holds while a weaker one is violated", () => {
    const weaker = [
      ["linearizable", "sequential"],
      ["sequential", "causal"],
      ["causal", "pram"],
      ["causal", "writes-follow-reads"],
      ["pram", "read-your-writes"],
      ["pram", "monotonic-reads"],
      ["pram", "monotonic-writes"],
    ] as const;
    for (const seed of seeds) {
      const history = randomHistory(
        { ...base, unique: seed % 3 > 0, objects: 2, kinds: ["read", "write", "read", "cas"] },
        seed,
      );
      const verdicts = new Map(checkAllModels(history).map((verdict) => [verdict.model, verdict.type]));
      // Checking all models together gives the same verdicts, and may decide some that are undecided on their own.
      const together = checkAllIncrementally(history);
      for (let step = together.next(); ; step = together.next()) {
        if (!step.done) continue;
        const odd = [...step.value].filter(
          ([model, { type }]) => type !== verdicts.get(model) && verdicts.get(model) !== "undecided",
        );
        expect([seed, odd]).toEqual([seed, []]);
        break;
      }
      for (const [strong, weak] of weaker) {
        expect([seed, strong, weak, verdicts.get(strong) === "holds" && verdicts.get(weak) === "violated"]).toEqual([
          seed,
          strong,
          weak,
          false,
        ]);
      }
    }
  });

  it("accept the histories of a linearizable store, which also round-trip through JSON", () => {
    for (const seed of seeds.slice(0, Math.ceil(runs / 8))) {
      const history = generate(
        {
          clients: 5,
          operations: 60,
          objects: 2,
          kinds: ["read", "write", "cas"],
          values: 4,
          lost: 0.1,
          failed: 0.1,
          renames: true,
        },
        seed,
      );
      const read = parseJsonHistory(serializeHistory(history));
      expect(read).toMatchObject({ history });
      expect([seed, checkHistory(history, "linearizable").type]).toEqual([seed, "holds"]);
    }
  });

  it("agree with the general search on registers with few values and many clients", () => {
    const counts = { found: 0, none: 0 };
    for (const seed of seeds) {
      const kinds = seed % 2 ? (["read", "write"] as const) : (["read", "write", "cas"] as const);
      // Some histories have more indeterminate writes than the register checker tries at once.
      const [operations, lost] = seed % 5 === 4 ? [50, 0.4] : [30, (seed % 5) * 0.05];
      const work = {
        clients: 4 + (seed % 7),
        operations,
        objects: 1,
        kinds,
        values: 2 + (seed % 3),
        lost,
        renames: seed % 4 > 1,
      };
      const history = plant(generate(work, seed), seed, 0.3);
      const order = invocationOrder(history);
      const states = new StateInterner(inferSpecification(history), "");
      const search = linearize(indexSubhistory(history, order, states, [states.initial])!, {
        configurationsMax: 20_000,
        bytesMax: 2 ** 26,
      });
      let step = search.next();
      while (!step.done) step = search.next();
      if (step.value.type === "spent") continue;
      counts[step.value.type]++;
      expect([seed, checkHistory(history, "linearizable").type]).toEqual([
        seed,
        step.value.type === "found" ? "holds" : "violated",
      ]);
    }
    expect(Math.min(counts.found, counts.none)).toBeGreaterThan(runs / 20);
  });

  it("decide 2,000 operations by 30 clients on 5 values within 100,000 configurations", () => {
    for (const [kinds, lost] of [
      [["read", "write"], 0],
      [["read", "write", "cas"], 0],
      [["read", "write", "cas"], 0.1],
    ] as const) {
      const history = generate(
        { clients: 30, operations: 2_000, objects: 1, kinds, values: 5, lost, renames: true },
        1,
      );
      const limits = { configurationsMax: 100_000, bytesMax: 0 };
      expect(checkHistory(history, "linearizable", { limits }).type).toBe("holds");
      // A lost write may take effect at any time, which would explain the two late reads.
      if (lost > 0) continue;
      const last = history.reduce((most, { returned = 0 }) => Math.max(most, returned), 0);
      const read = { process: "late", object: "", kind: "read", input: null, invoked: last + 1 } as const;
      const wrong = [
        ...history,
        ...[1, 2].map((value): Operation => ({
          ...read,
          process: `late ${value}`,
          output: value,
          returned: last + 2,
          status: "ok",
        })),
      ];
      expect(checkHistory(wrong, "linearizable", { limits }).type).toBe("violated");
    }
  });

  it("give the same verdict for append histories by inferring the order and by searching for it", () => {
    let violated = 0;
    for (const seed of seeds.slice(0, Math.ceil(runs / 4))) {
      const work = {
        clients: 6,
        operations: 30,
        objects: 1,
        kinds: ["read", "append", "write", "read", "append"],
        values: 3,
        slow: 2,
        lost: seed % 2 ? 0.1 : 0,
        initial: "",
      } as const;
      const made = plant(generate(work, seed), seed, 0.3);
      // Wrap the clients' counters in some histories, so that the same value is appended twice.
      const again = (text: string): string =>
        text.replace(/x (\d+) (\d+) y/g, (_, client: string, count: string) => `x ${client} ${Number(count) % 9} y`);
      const history = seed % 3 ? made : (JSON.parse(again(JSON.stringify(made))) as History);
      // Adding a compare-and-set that never took effect forces the general search without changing the verdict.
      const verdict = checkHistory(history, "linearizable");
      if (verdict.type === "violated") violated++;
      else expect([seed, unproven(history, verdict)]).toEqual([seed, undefined]);
      const never = {
        process: "late",
        object: "",
        kind: "cas",
        input: ["nothing", "nowhere"],
        invoked: 0,
        status: "info",
      } as const;
      const searched = checkHistory([...history, never], "linearizable");
      const blocked = (one: Verdict) =>
        one.type === "violated" ? history[one.prefix?.blocked ?? -1]?.returned : undefined;
      expect([seed, searched.type, blocked(searched)]).toEqual([seed, verdict.type, blocked(verdict)]);
    }
    expect(violated).toBeGreaterThan(runs / 40);
  });
});

// Tests the transaction checker against brute force on small random histories with varying isolation, and checks that
// it names planted anomalies.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import type { History, Operation, JsonValue } from "#simulator/histories/history";
import { checkApplicableModels, checkRecordedHistory } from "#simulator/histories/check-recorded";
import { type Polygraph, restrictPolygraph } from "#simulator/histories/transactions/polygraph";
import { searchVersionOrder, shrinkContradiction } from "#simulator/histories/transactions/version-order";
import { type IsolationLevel, isolationLevels, type Verdict } from "#simulator/histories/verdict";
import { isAllowed, type Step } from "./brute-force-transactions";
import { dice } from "./generate-history";

/** Set FUZZ_RUNS for more histories. */
const runs = Number(process.env["FUZZ_RUNS"] ?? 400);

function judge(history: History, level: IsolationLevel): Verdict {
  const search = checkRecordedHistory(history, level);
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

/**
 * Generates up to `size` + 1 transactions on two keys. Each read sees the latest committed state or, at random, a
 * stale or uncommitted one.
 */
function random(seed: number, kind: "append" | "w", { size = 3, values = Infinity } = {}): History {
  const roll = dice(seed);
  const below = (size: number): number => Math.floor(roll() * size);
  const looseness = roll();
  const states: Record<string, JsonValue>[] = [{}];
  let fresh = 0;
  const history: Operation[] = [];
  const count = 2 + below(size);
  for (let index = 0; index < count; index++) {
    const status = (["ok", "ok", "ok", "ok", "ok", "ok", "info", "fail"] as const)[below(8)] ?? "ok";
    const base = states[roll() < looseness ? below(states.length) : states.length - 1] ?? {};
    const own: Step[] = [];
    const output = Array.from({ length: 1 + below(3) }, (): Step => {
      const key = "xy"[below(2)] ?? "x";
      if (roll() < 0.5) {
        // With few values, one of them is null, which is also the initial value.
        const value = ++fresh % values || null;
        own.push([kind, key, value]);
        return [kind, key, value];
      }
      const from = (roll() < looseness / 3 ? states[below(states.length)] : base) ?? {};
      return [
        "r",
        key,
        apply(
          from,
          own.filter((one) => one[1] === key),
        )[key] ?? null,
      ];
    });
    const invoked = 10 * index - (roll() < 0.4 ? 15 : 0);
    const steps = output as unknown as JsonValue;
    history.push({
      process: `${index}`,
      object: "",
      kind: "txn",
      input: steps,
      ...(status === "ok" ? { output: steps } : {}),
      invoked,
      returned: 10 * index + 5,
      status,
    });
    // Failed and indeterminate transactions are sometimes visible too.
    if (status === "ok" || roll() < 0.3) states.push(apply(states.at(-1) ?? {}, own));
  }
  return history;
}

const apply = (store: Record<string, JsonValue>, steps: readonly Step[]): Record<string, JsonValue> =>
  steps.reduce(
    (now, [kind, key, value]) => ({
      ...now,
      [key]: kind === "w" ? (value as JsonValue) : [...((now[key] ?? []) as readonly JsonValue[]), value as JsonValue],
    }),
    store,
  );

describe("transaction checker", () => {
  it(
    "agrees with brute force on list-append histories at every isolation level",
    () => {
      const seen = new Map<string, number>();
      for (let seed = 1; seed <= runs; seed++) {
        const history = random(seed, "append");
        if (!history.some(({ status }) => status === "ok")) continue;
        for (const level of isolationLevels) {
          const found = judge(history, level).type;
          const allowed = isAllowed(history, level) ? "holds" : "violated";
          seen.set(`${level} ${found}`, (seen.get(`${level} ${found}`) ?? 0) + 1);
          // Read uncommitted places no constraint on reads, so it allows more than the oracle does.
          if (level === "read-uncommitted" && found === "holds") continue;
          expect([seed, level, found]).toEqual([seed, level, allowed]);
        }
      }
      for (const level of isolationLevels.slice(1))
        expect([level, (seen.get(`${level} violated`) ?? 0) > runs / 100]).toEqual([level, true]);
    },
    300_000 + runs * 30,
  );

  it.each([
    ["unique", Infinity],
    ["repeated", 3],
  ])(
    "decides register histories with %s values as brute force does, and summarises them alike",
    (_, values) => {
      const searched = new Set<IsolationLevel>();
      for (let seed = 1; seed <= 2 * runs; seed++) {
        const history = random(seed, "w", { size: 5, values });
        if (!history.some(({ status }) => status === "ok")) continue;
        const all = runToEnd(checkApplicableModels(history));
        const levelsWith = (type: Verdict["type"]) =>
          isolationLevels.filter((level) => all.some((verdict) => verdict.model === level && verdict.type === type));
        const summary = { violated: levelsWith("violated"), holds: levelsWith("holds"), undecided: [] };
        for (const level of isolationLevels) {
          const verdict = judge(history, level);
          expect([seed, level, verdict.levels]).toEqual([seed, level, summary]);
          if (level === "read-uncommitted") continue;
          expect([seed, level, verdict.type]).toEqual([seed, level, isAllowed(history, level) ? "holds" : "violated"]);
          if (verdict.type === "violated" && verdict.anomaly.type === "no-order") searched.add(level);
        }
      }
      expect(searched).toContain("serializable");
    },
    300_000 + runs * 300,
  );
});

describe("the search for a version order", () => {
  /** Returns a random polygraph with blind writes, whose choices mostly cannot be forced. */
  function randomPolygraph(seed: number): Polygraph {
    const roll = dice(seed);
    const transactions = Array.from({ length: 6 }, (_, index) => index);
    const unordered = Array.from({ length: 5 }, () => {
      const shuffled = transactions.map((index) => ({ index, order: roll() })).sort((a, b) => a.order - b.order);
      const [one, other, ...readers] = shuffled.map(({ index }) => index);
      return [one!, other!].map((writer, at) => ({ writer, readers: readers.slice(at, at + Number(roll() < 0.8)) }));
    });
    const dependencies = unordered
      .flat()
      .flatMap(({ writer, readers }) =>
        readers.flatMap((to) => (writer < to ? [{ from: writer, to, isAnti: roll() < 0.3 }] : [])),
      );
    return { transactions, dependencies, unordered };
  }

  /** Tries every combination of choices, and looks for a cycle by removing sources. */
  function hasOrder({ dependencies, unordered }: Polygraph, snapshots: boolean): boolean {
    const pairs = unordered.filter(({ length }) => length === 2);
    return Array.from({ length: 2 ** pairs.length }).some((_, mask) => {
      const chosen = pairs.flatMap((pair, at) => {
        const first = pair[(mask >> at) & 1]!;
        const { writer: to } = pair[1 - ((mask >> at) & 1)]!;
        return [
          { from: first.writer, to, isAnti: false },
          ...first.readers.map((from) => ({ from, to, isAnti: true })),
        ];
      });
      let edges = [...dependencies, ...chosen].map(({ from, to, isAnti }) =>
        !snapshots ? [from, to] : isAnti ? [`begin ${from}`, `commit ${to}`] : [`commit ${from}`, `begin ${to}`],
      );
      if (snapshots) for (let index = 0; index < 6; index++) edges.push([`begin ${index}`, `commit ${index}`]);
      for (let round = 0; round < 12; round++) edges = edges.filter(([from]) => edges.some(([, to]) => to === from));
      return edges.length === 0;
    });
  }

  const history: History = Array.from({ length: 6 }, (_, invoked) => ({
    process: "",
    object: "",
    kind: "txn",
    input: [],
    invoked,
    status: "info",
  }));

  it.each([true, false])(
    "agrees with trying every choice, and shrinks a contradiction (snapshots: %s)",
    (snapshots) => {
      const question = { snapshots, respectRealTime: false };
      const counts = { found: 0, none: 0, unknown: 0 };
      for (let seed = 1; seed <= 2 * runs; seed++) {
        const polygraph = randomPolygraph(seed);
        const outcome = runToEnd(searchVersionOrder(history, polygraph, question, { left: 1e6 }));
        const result = typeof outcome === "string" ? outcome : "found";
        counts[result]++;
        expect([seed, result]).toEqual([seed, hasOrder(polygraph, snapshots) ? "found" : "none"]);
        if (result === "found") continue;
        const core = runToEnd(shrinkContradiction(history, polygraph, question, { left: 1e6 }));
        const isConsistent = (kept: readonly number[]) => hasOrder(restrictPolygraph(polygraph, kept), snapshots);
        expect([seed, isConsistent(core), core.every((_, at) => isConsistent(core.toSpliced(at, 1)))]).toEqual([
          seed,
          false,
          true,
        ]);
      }
      expect(Math.min(counts.found, counts.none)).toBeGreaterThan(runs / 100);
    },
  );

  it("gives up when its budget is spent", () => {
    const question = { snapshots: true, respectRealTime: false };
    expect(runToEnd(searchVersionOrder(history, randomPolygraph(1), question, { left: 1 }))).toBe("unknown");
  });
});

describe("planted anomalies", () => {
  type Row = readonly [from: number, until: number, ...steps: Step[]];
  const history = (...rows: readonly Row[]): History =>
    rows.map(([invoked, returned, ...steps], index): Operation => {
      const output = steps as unknown as JsonValue;
      return { process: `${index}`, object: "", kind: "txn", input: output, output, invoked, returned, status: "ok" };
    });
  it.each<readonly [string, IsolationLevel, History]>([
    [
      "Dirty write (G0)",
      "read-uncommitted",
      history(
        [0, 5, ["append", "x", 1], ["append", "y", 1]],
        [1, 6, ["append", "x", 2], ["append", "y", 2]],
        [7, 8, ["r", "x", [1, 2]], ["r", "y", [2, 1]]],
      ),
    ],
    ["Intermediate read (G1b)", "read-committed", history([0, 5, ["w", "x", 1], ["w", "x", 2]], [1, 6, ["r", "x", 1]])],
    [
      "Circular information flow (G1c)",
      "read-committed",
      history([0, 5, ["w", "x", 1], ["r", "y", 1]], [1, 6, ["w", "y", 1], ["r", "x", 1]]),
    ],
    [
      "Lost update",
      "snapshot-isolation",
      history([0, 5, ["r", "x", null], ["w", "x", 1]], [1, 6, ["r", "x", null], ["w", "x", 2]]),
    ],
    [
      "Read skew (G-single)",
      "snapshot-isolation",
      history([0, 5, ["w", "x", 1], ["w", "y", 1]], [1, 6, ["r", "x", null], ["r", "y", 1]]),
    ],
    [
      "Write skew (G2)",
      "serializable",
      history([0, 5, ["r", "x", null], ["w", "y", 1]], [1, 6, ["r", "y", null], ["w", "x", 1]]),
    ],
    [
      "Long fork (G-nonadjacent)",
      "snapshot-isolation",
      history(
        [0, 9, ["w", "x", 1]],
        [0, 9, ["w", "y", 1]],
        [0, 9, ["r", "x", 1], ["r", "y", null]],
        [0, 9, ["r", "x", null], ["r", "y", 1]],
      ),
    ],
    ["Future read", "read-committed", history([0, 5, ["r", "x", 1], ["w", "x", 1]])],
    [
      "Against real time",
      "strict-serializable",
      history([0, 1, ["w", "x", 1]], [2, 3, ["w", "x", 2]], [4, 5, ["r", "x", 1]]),
    ],
    ["Against real time", "strict-serializable", history([0, 1, ["w", "x", 1]], [2, 3, ["r", "x", null]])],
  ])("%s rules out %s, and no weaker level", (name, level, planted) => {
    const verdict = judge(planted, level);
    expect(verdict.type === "violated" && [verdict.anomaly.says.startsWith(name), verdict.ruledOut?.[0]]).toEqual([
      true,
      level,
    ]);
  });
});

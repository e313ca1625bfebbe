// Checks the explanations of linearizability violations against the history by brute force.
import { describe, expect, it } from "vitest";
import { checkHistory } from "#simulator/histories/check-model";
import { responseTime, type History, type Operation, type JsonValue } from "#simulator/histories/history";
import { generate, plant } from "./generate-history";

const runs = Number(process.env["FUZZ_RUNS"] ?? 300);
const of = (history: History, index: number): Operation => history[index] as Operation;
const left = ({ kind, input, output }: Operation): JsonValue | undefined =>
  kind === "read" ? output : kind === "cas" ? (input as readonly JsonValue[])[1] : input;

/** Returns whether some sequence of the `open` operations changes the value `from` into `to`. */
function leads(history: History, open: readonly number[], from: JsonValue, to: JsonValue): boolean {
  const seen = new Set<JsonValue>([from]);
  for (const value of seen) {
    for (const index of open) {
      const { kind, input } = of(history, index);
      if (kind === "write") seen.add(input);
      if (kind === "cas" && (input as readonly JsonValue[])[0] === value)
        seen.add((input as readonly JsonValue[])[1] as JsonValue);
    }
  }
  return seen.has(to);
}

describe("explanation of a register violation", () => {
  it(
    "names the value's writers, the operation that overwrote it, and an interval in which it cannot have been restored",
    () => {
      const counts = { violated: 0, explained: 0 };
      for (let seed = 1; seed <= runs; seed++) {
        const sound = generate(
          {
            clients: 5,
            operations: 85,
            objects: 1,
            kinds: ["read", "write", "cas"],
            values: 5,
            lost: 0.14,
            renames: true,
          },
          seed,
        );
        const history = plant(sound, seed, 0.3).map((one) =>
          one.output === false ? { ...one, status: "fail" as const } : one,
        );
        const verdict = checkHistory(history, "linearizable");
        if (verdict.type !== "violated") continue;
        counts.violated++;
        const { gap } = verdict.anomaly;
        if (gap === undefined) continue;
        counts.explained++;
        const blocked = of(history, verdict.prefix?.blocked ?? -1);
        const last = of(history, gap.replacedBy);
        const found = (blocked.kind === "read" ? blocked.output : (blocked.input as readonly JsonValue[])[0]) ?? null;
        expect([seed, last.status, responseTime(last) < blocked.invoked, left(last) !== found]).toEqual([
          seed,
          "ok",
          true,
          true,
        ]);
        for (const write of gap.writes) expect([seed, left(of(history, write))]).toEqual([seed, found]);
        const mentioned = new Set([...gap.says.matchAll(/operation (\d+)/g)].map(([, number]) => Number(number) - 1));
        expect([seed, new Set(gap.operations)]).toEqual([seed, mentioned]);
        // Exclude writes whose value was observed before the interval began, because they had already taken effect.
        const open = [...history.keys()].filter(
          (index) =>
            index !== gap.replacedBy &&
            of(history, index) !== blocked &&
            of(history, index).kind !== "read" &&
            of(history, index).status !== "fail" &&
            responseTime(of(history, index)) >= gap.from &&
            of(history, index).invoked <= gap.until,
        );
        const wasFound = (index: number): boolean =>
          history.some(
            (one) =>
              one.status === "ok" &&
              responseTime(one) < gap.from &&
              responseTime(one) >= of(history, index).invoked &&
              (one.kind === "read"
                ? one.output
                : one.kind === "cas"
                  ? (one.input as readonly JsonValue[])[0]
                  : undefined) === left(of(history, index)),
          );
        expect([
          seed,
          leads(
            history,
            open.filter((index) => !wasFound(index)),
            left(last) ?? null,
            found,
          ),
        ]).toEqual([seed, false]);
      }
      expect(counts.violated).toBeGreaterThan(runs / 10);
      expect(counts.explained / counts.violated).toBeGreaterThan(0.88);
    },
    300_000 + runs * 60,
  );
});

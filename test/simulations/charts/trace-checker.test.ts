// The paper's trace checker and our linearizability checker must agree on histories of one object.
import { array, assert, integer, nat, property, record } from "fast-check";
import { expect, it } from "vitest";
import { checkHistory } from "#simulator/histories/check-model";
import { findAnomalies, type Operation } from "#simulations/charts/existential/checker";

const times = { start: integer({ min: 0, max: 30 }), length: integer({ min: 1, max: 15 }) };
const traces = record({
  writes: array(record(times), { minLength: 1, maxLength: 3 }),
  reads: array(record({ ...times, value: nat(3) }), { minLength: 1, maxLength: 5 }),
});

it("finds an anomaly in a single-object trace exactly when it is not linearizable", async () => {
  let violated = 0;
  await assert(
    property(traces, ({ writes, reads }) => {
      const place = { object: "x", cluster: 0, region: 0 };
      // No two operations start or end at the same time.
      const at = (index: number, start: number, length: number) => ({
        start: start + index / 100,
        end: start + length + index / 100 + 0.005,
        user: `u${index}`,
      });
      const written: readonly Operation[] = writes.map(({ start, length }, index) => ({
        ...place,
        value: index + 1,
        isWrite: true,
        ...at(index, start, length),
      }));
      const read: readonly Operation[] = reads
        .map(({ start, length, value }, index) => ({
          ...place,
          value,
          isWrite: false,
          ...at(10 + index, start, length),
        }))
        // Drop reads of values that have not been written yet.
        .filter(({ value, end }) => value === 0 || written.some((write) => write.value === value && write.start < end));
      const first: Operation = { ...place, value: 0, isWrite: true, start: -2, end: -1, user: "first" };
      const trace = [first, ...written, ...read];
      const verdict = checkHistory(
        trace.map(({ object, value, isWrite, start, end, user }) => ({
          process: user,
          object,
          kind: isWrite ? "write" : "read",
          input: isWrite ? value : null,
          output: isWrite ? null : value,
          invoked: start,
          returned: end,
          status: "ok",
        })),
        "linearizable",
        { explain: false },
      );
      const found = findAnomalies(trace, { guarantee: "linearizable", merge: true, slack: 0 });
      if (found.length > 0) violated++;
      expect(found.length > 0).toBe(verdict.type === "violated");
    }),
    { numRuns: 500 },
  );
  expect(violated).toBeGreaterThan(50);
});

it("reports no anomaly when a client writes two objects in turn and then reads the first", () => {
  const place = { user: "A", cluster: 0, region: 0 };
  const did = (object: string, value: number, isWrite: boolean, start: number): Operation => ({
    ...place,
    object,
    value,
    isWrite,
    start,
    end: start + 1,
  });
  const trace = [
    did("x", 0, true, -4),
    did("y", 0, true, -2),
    did("x", 1, true, 0),
    did("y", 1, true, 2),
    did("x", 1, false, 4),
  ];
  for (const guarantee of ["linearizable", "sequential"] as const)
    expect(findAnomalies(trace, { guarantee, merge: true, slack: 0 })).toEqual([]);
});

// Histories in the forms that people record, with the expected verdicts and stated assumptions. The recording format
// must never cause a false violation.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { describeAssumptions } from "#simulator/histories/assumptions";
import { type ParsedHistory } from "#simulator/histories/formats/events";
import { specificationFor } from "#simulator/histories/initial-values";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { checkRecordedHistory, applicableModels } from "#simulator/histories/check-recorded";
import { inferSpecification } from "#simulator/histories/specification";
import { historyFiles } from "#simulator/histories/formats/store-folder";
import type { HistoryModel, Verdict } from "#simulator/histories/verdict";

const read = (text: string): ParsedHistory => {
  const found = parseHistory(text);
  if ("problem" in found) throw new Error(found.problem);
  return found;
};
const fixture = (name: string): ParsedHistory =>
  read(readFileSync(join(import.meta.dirname, "recorded", name), "utf8"));

function judged(
  found: ParsedHistory,
  model: HistoryModel = applicableModels(found.history)[0] ?? "linearizable",
  unknown = false,
): Verdict {
  const specification = specificationFor(found, undefined, unknown ? "unknown" : undefined);
  const search = checkRecordedHistory(found.history, model, { specification });
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

const saidOf = (verdict: Verdict): string =>
  verdict.type === "violated"
    ? `${verdict.anomaly.gap?.says ?? ""} ${verdict.anomaly.says}`
    : verdict.type === "undecided"
      ? verdict.says
      : "";

describe("recorded histories", () => {
  it.each([
    ["failed-cas.txt", "holds", "Assumed initial state: the register held nothing."],
    ["first-zero.txt", "holds", "Assumed initial state: the register held 0."],
    ["long-fork.edn", "holds", ""],
    ["ids-seen.edn", "holds", "sets of what was written"],
    ["named-delete.edn", "holds", ""],
    ["held-before.edn", "holds", "a held 7, b held 9. That is a guess"],
    ["two-logs-joined.edn", "holds", "The lines are not in chronological order"],
    ["nothing-succeeded.edn", "undecided", ""],
    ["console.log", "holds", ""],
    ["events.json", "holds", ""],
    ["events.jsonl", "holds", ""],
    ["txn-append.edn", "holds", ""],
    ["cas-of-three.edn", "holds", ""],
    ["why-not.edn", "violated", ""],
    ["text-number.edn", "violated", ""],
  ])("%s: %s", (name, type, assumed) => {
    const found = fixture(name);
    expect([
      judged(found).type,
      describeAssumptions(found, inferSpecification(found.history, found)).join(" "),
    ]).toEqual([type, expect.stringContaining(assumed)]);
  });

  it.each([
    ["write", 1, 1, "linearizable"],
    ["append", "b", "ab", "linearizable"],
    ["add", 1, 6, "counter"],
  ] as const)("admit that an unknown initial state was not read before the first %s", (kind, input, output, model) => {
    const found = read(
      JSON.stringify([
        { process: "A", kind, input, invoked: 0, returned: 1 },
        { process: "A", kind: "read", output, invoked: 2, returned: 3 },
      ]),
    );
    const assumptions = describeAssumptions(found, specificationFor(found, undefined, "unknown"), model).join(" ");
    expect(assumptions).toContain("No early read reveals the initial state");
    expect(assumptions).not.toContain("held nothing");
  });

  it("are undecided if no operation succeeded", () => {
    expect(saidOf(judged(fixture("nothing-succeeded.edn")))).toBe(
      "No operation succeeded, so there is nothing to check.",
    );
  });

  it("violate “writes follow reads” through a cycle of writes, regardless of later reads (Viotti and Vukolić 2016)", () => {
    const verdict = judged(fixture("two-keys-circle.edn"), "writes-follow-reads");
    expect(
      verdict.type === "violated" && verdict.anomaly.cycle.map(({ from, to, read: by }) => [from, by, to]),
    ).toEqual([
      [1, 2, 3],
      [3, 0, 1],
    ]);
  });

  it("explain which operation wrote the value that was read, and why it cannot be ordered there", () => {
    const says = saidOf(judged(fixture("why-not.edn")));
    expect(says).toContain("The compare-and-set of operation 2 writes 8, but needs 7, which was gone.");
    expect(says).toContain(
      "From the call of operation 3 to the response of operation 4 nothing could have set 8 again.",
    );
    expect(saidOf(judged(fixture("text-number.edn")))).toContain(
      "a string, where a number had been written (operation 1,",
    );
  });

  it("can be checked with an unknown initial value", () => {
    const found = read(
      "0 :invoke :write 1\n1 :invoke :read nil\n1 :ok :read 5\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1",
    );
    expect([judged(found).type, judged(found, "linearizable", true).type]).toEqual(["violated", "holds"]);
  });
});

describe("histories of sets, queues, counters, banks and locks", () => {
  const events = (
    ...rows: readonly (readonly [process: number, f: string, asked: unknown, found?: unknown])[]
  ): ParsedHistory =>
    read(
      rows
        .flatMap(([process, f, value, found]) => [
          { process, type: "invoke", f, value },
          { process, type: "ok", f, value: found ?? value },
        ])
        .map((one) => JSON.stringify(one))
        .join("\n"),
    );
  const move = { from: "a", to: "b", amount: 3 };
  it.each([
    ["a set keeps what was added", events([0, "add", 1], [0, "add", 2], [1, "read", null, [2, 1]]), "holds"],
    ["a set loses an element", events([0, "add", 1], [0, "add", 2], [1, "read", null, [2]]), "violated"],
    [
      "a set tolerates a stale read before the final one",
      events([0, "add", 1], [1, "read", null, []], [1, "read", null, [1]]),
      "holds",
    ],
    ["a queue returns an enqueued element", events([0, "enqueue", 1], [1, "dequeue", null, 1]), "holds"],
    [
      "a queue may redeliver an element",
      events([0, "enqueue", 1], [1, "dequeue", null, 1], [2, "dequeue", null, 1]),
      "holds",
    ],
    ["a drained queue has lost an element", events([0, "enqueue", 1], [1, "drain", null, []]), "violated"],
    ["a counter sums its increments", events([0, "add", 2], [0, "add", -1], [1, "read", null, 1]), "holds"],
    ["a counter loses an increment", events([0, "add", 2], [0, "add", 1], [1, "read", null, 2]), "violated"],
    [
      "a bank keeps its money",
      events([1, "read", null, { a: 5, b: 5 }], [0, "transfer", move], [1, "read", null, { a: 2, b: 8 }]),
      "holds",
    ],
    [
      "a bank loses money",
      events([1, "read", null, { a: 5, b: 5 }], [0, "transfer", move], [1, "read", null, { a: 2, b: 5 }]),
      "violated",
    ],
    ["a lock has one holder", events([0, "acquire", null], [0, "release", null], [1, "acquire", null]), "holds"],
    ["a lock has two holders", events([0, "acquire", null], [1, "acquire", null]), "violated"],
  ])("%s", (_, found, type) => {
    expect(judged(found).type).toBe(type);
  });

  it("a queue has not lost an element that an indeterminate dequeue may have taken", () => {
    const lines = [
      { process: 0, type: "invoke", f: "enqueue", value: 1 },
      { process: 0, type: "ok", f: "enqueue", value: 1 },
      { process: 1, type: "invoke", f: "dequeue", value: null },
      { process: 1, type: "info", f: "dequeue", value: null },
      { process: 2, type: "invoke", f: "drain", value: null },
      { process: 2, type: "ok", f: "drain", value: [] },
    ];
    expect(judged(read(lines.map((line) => JSON.stringify(line)).join("\n"))).type).toBe("holds");
  });
});

describe("Porcupine-style histories", () => {
  const call = (client: number, input: unknown, output: unknown, from: number, until: number): string =>
    JSON.stringify({ ClientId: client, Input: input, Call: from, Output: output, Return: until }, null, 2);

  it("are read from concatenated JSON objects with numeric key-value operations", () => {
    const found = read(
      [
        call(0, { Op: 1, Key: "x", Value: "a" }, { Value: "" }, 0, 5),
        call(1, { Op: 2, Key: "x", Value: "b" }, { Value: "" }, 6, 8),
        call(2, { Op: 0, Key: "x", Value: "" }, { Value: "ab" }, 9, 10),
      ].join("\n"),
    );
    expect(found.history.map(({ kind, input, output }) => [kind, input, output])).toEqual([
      ["write", "a", undefined],
      ["append", "b", undefined],
      ["read", null, "ab"],
    ]);
    expect([judged(found).type, found.lines[1]]).toEqual(["holds", 14]);
  });

  it("are read from flat records, treating a timed-out write as indeterminate", () => {
    const log = (...rest: readonly object[]): ParsedHistory =>
      read(
        [
          { client: "a", op: "write", key: "x", value: 1, start: 1, end: 2 },
          { client: "a", op: "write", key: "x", value: 2, start: 3, end: 4, status: "timeout" },
          ...rest,
        ]
          .map((one) => JSON.stringify(one))
          .join("\n"),
      );
    const found = (value: number, start: number): object => ({
      client: "b",
      op: "read",
      key: "x",
      value,
      start,
      end: start + 1,
    });
    expect([log(found(1, 5)), log(found(2, 5)), log(found(2, 5), found(1, 7))].map((one) => judged(one).type)).toEqual([
      "holds",
      "holds",
      "violated",
    ]);
  });

  it("are read from etcd's robustness tests, detecting a stale read and skipping non-key operations", () => {
    const put = (value: string): unknown => ({
      Type: "txn",
      Txn: { OperationsOnSuccess: [{ Type: "put-operation", Put: { Key: "k", Value: { Value: value } } }] },
    });
    const done = { Txn: { Failure: false, Results: [{}] }, Revision: 3 };
    const range = { Type: "range", Range: { Start: "k", End: "", Limit: 0, Revision: 0 } };
    const kvs = (value: string): unknown => ({
      Range: { KVs: [{ Key: "k", Value: { Value: value }, ModRevision: 3 }], Count: 1 },
    });
    const all = [
      call(1, put("1"), done, 0, 1),
      call(1, put("2"), done, 2, 3),
      call(2, { Type: "defragment", Defragment: {} }, { Defragment: {} }, 2, 3),
    ];
    const [good, stale] = ["2", "1"].map((value) => read([...all, call(3, range, kvs(value), 4, 5)].join("\n")));
    expect([judged(good as ParsedHistory).type, judged(stale as ParsedHistory).type]).toEqual(["holds", "violated"]);
    expect(good?.caveats).toEqual([
      "1 operation left out: only reads and writes of a single key's current value are checked.",
    ]);
  });

  it("allow either branch of an etcd transaction that timed out", () => {
    const put = (Value: string): unknown => [{ Type: "put-operation", Put: { Key: "k", Value: { Value } } }];
    const txn = { Type: "txn", Txn: { OperationsOnSuccess: put("then"), OperationsOnFailure: put("else") } };
    const verdicts = ["then", "else", "neither"].map((Value) => {
      const calls = [
        call(1, txn, { Error: "timeout" }, 0, 1),
        call(1, txn, { Error: "timeout" }, 2, 3),
        call(2, { Type: "range", Range: { Start: "k" } }, { Range: { KVs: [{ Value: { Value } }] } }, 4, 5),
      ];
      return judged(read(calls.join("\n"))).type;
    });
    expect(verdicts).toEqual(["holds", "holds", "violated"]);
  });
});

describe("historyFiles", () => {
  it("selects a test folder's single history file, or one file per client", () => {
    expect(historyFiles(["jepsen.log", "history.txt", "history.edn", "results.edn"])).toEqual(["history.edn"]);
    expect(historyFiles(["client-2/operations.json", "client-1/operations.json", "client-1/watch.json"])).toEqual([
      "client-1/operations.json",
      "client-2/operations.json",
    ]);
    expect(historyFiles(["b.log", "a.log", "deep/c.log"])).toEqual(["a.log", "b.log"]);
  });
});

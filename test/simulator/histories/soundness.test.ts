// Histories whose verdict depends on the initial value, on the order within a transaction, or on exact parsing.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { describeAssumptions } from "#simulator/histories/assumptions";
import { applicableModels, checkRecordedHistory } from "#simulator/histories/check-recorded";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import type { History, JsonValue } from "#simulator/histories/history";
import { specificationFor } from "#simulator/histories/initial-values";
import { replayWitness } from "#simulator/histories/replay/operations";
import { replaySchedule } from "#simulator/histories/replay/transactions";
import { inferSpecification } from "#simulator/histories/specification";
import type { HistoryModel } from "#simulator/histories/verdict";
import { asEdn } from "./verdicts/generate";

const inTurn = (...operations: object[]) =>
  operations.map((one, at) => ({
    process: "0",
    object: "",
    input: null,
    status: "ok",
    invoked: 2 * at,
    returned: 2 * at + 1,
    ...one,
  })) as unknown as History;
/** Parses "r x 1; w y 2". */
const txn = (text: string) => {
  const steps = text.split("; ").map((step) => step.split(" ").map((word, at) => (at < 2 ? word : JSON.parse(word))));
  return { kind: "txn", input: steps, output: steps };
};
const transactions = (...texts: string[]) => inTurn(...texts.map(txn));
const read = (output: JsonValue, process = "0", object = "") => ({ kind: "read", output, process, object });
const write = (input: JsonValue, process = "0", object = "") => ({ kind: "write", input, process, object });
const add = (input: JsonValue) => ({ kind: "add", input });

function report(file: unknown, chosen?: HistoryModel, initial?: JsonValue): string {
  const parsed = parseHistory(typeof file === "string" ? file : JSON.stringify(file));
  if ("problem" in parsed) return parsed.problem;
  const model = chosen ?? applicableModels(parsed.history)[0]!;
  const specification = specificationFor(parsed, undefined, initial);
  const verdict = runToEnd(checkRecordedHistory(parsed.history, model, { specification }));
  const reason = verdict.type === "holds" ? "" : verdict.type === "violated" ? verdict.anomaly.says : verdict.says;
  return [verdict.type, reason, ...describeAssumptions(parsed, specification, model)].join(" ");
}

describe("initial values", () => {
  it.each([
    ["a value read after the first write", transactions("w x 1", "r x 999"), /^violated.*nobody wrote/],
    ["another key's list", transactions("append x 1", "r x [1]; r y [1]"), /^violated.*at y, which nobody wrote/],
    ["a number in place of a list", transactions("append x 1", "r x 7"), /^violated.*nobody wrote/],
    ["an element that is appended later", inTurn(read([1]), { kind: "append", input: 1 }), /^violated/],
    ["a string that is appended later", inTurn(read("a"), { kind: "append", input: "a" }), /^violated/],
    ["an early empty string", inTurn(read(""), write("a"), read("a")), /^holds.*held "".*guess/],
    ["an early value in a transaction", transactions("r x 7; w x 1", "r x 1"), /^holds.*x held 7.*guess/],
    ["an early total", inTurn(read(7), add(1), read(8)), /^holds.*the counter held 7.*guess/],
  ])("treat %s alike in JSON and EDN", (_, history, expected) => {
    expect(report(history)).toMatch(expected);
    expect(report(asEdn(history))).toMatch(expected);
  });

  it.each([
    ["transactions", transactions("r x 7"), 7, 0],
    ["Jepsen's events", ["invoke", "ok"].map((type) => ({ process: 0, type, f: "read", value: 7 })), 7, 0],
    ["Porcupine's calls", [{ Input: { Op: 0 }, Output: { Value: 7 }, Call: 0, Return: 1 }], 7, 0],
    ["a set", inTurn(add(1), read([1, 7])), [7], [7, 8]],
    ["a bank", inTurn(read({ a: 1, b: 2 })), { a: 3, b: 0 }, { a: 1, b: 1 }],
    ["a semaphore", inTurn({ kind: "acquire", output: 0 }, { kind: "acquire", output: 0 }), 2, 1],
  ])("are binding for %s, whether the file or the user declares them", (_, operations, right, wrong) => {
    expect(report({ initial: right, operations })).toMatch(/^holds(?!.*guess)/);
    expect(report({ initial: wrong, operations })).toMatch(/^violated/);
    expect(report({ initial: right, operations }, undefined, wrong)).toMatch(/^violated/);
  });

  it("are reported as unused where the model has none", () => {
    expect(report(inTurn({ kind: "generate", output: 1 }), undefined, 5)).toContain("5 does not apply");
  });
});

it.each<[string, unknown, HistoryModel | undefined, RegExp]>([
  [
    "swapped appends",
    transactions("append x 1; append x 2; append x 3", "r x [2,1,3]"),
    "read-uncommitted",
    /^violated Torn.*2 without 1/,
  ],
  [
    "a partly lost transaction",
    transactions("append x 1; append x 2; append x 3", "r x [1,3]"),
    "read-committed",
    /^violated Torn.*3 without 2/,
  ],
  ["a future read after another read", transactions("r x null; r x 1; w x 1"), "read-committed", /^violated Future/],
  [
    "a value appended twice",
    transactions("append x 2", "append x 1; append x 2", "r x [1]"),
    "read-committed",
    /^violated/,
  ],
  [
    "a write that begins like an earlier append",
    inTurn({ kind: "append", input: "a" }, read("a"), write("ab"), read("ab")),
    "linearizable",
    /^holds/,
  ],
  ["an element added twice", inTurn(add(1), read([1]), add(1), read([1])), "set", /^holds/],
  [
    "an addition at the instant of a read's response",
    inTurn(read(1), { ...add(1), process: "1", invoked: 1 }),
    "counter",
    /^holds/,
  ],
  [
    "a bank whose first read is partial",
    inTurn(read({ a: 1, b: 1 }), read({ a: 1, b: 1, c: 1 }), read({ a: 1, b: 1, c: 2 })),
    "bank",
    /^violated/,
  ],
  [
    "a write that follows two reads",
    inTurn(write(1), write(2), read(2, "1"), read(1, "1"), write(3, "1", "y"), read(3, "2", "y"), read(1, "2")),
    "writes-follow-reads",
    /^violated/,
  ],
  [
    "a client's own order",
    transactions("w x 1", "w x 2; w y 2", "r y 2; r x 1"),
    "snapshot-isolation",
    /^holds.*ignores.*order of each client/,
  ],
  [
    "an output that omits a step",
    inTurn({ ...txn("r x null; w x 1"), output: [["r", "x", null]] }),
    undefined,
    /^Line 1.*must repeat every step/,
  ],
  ["an unknown step", transactions("delete x 1"), undefined, /^Line 1.*not a read, write or append/],
  ["a plain read among transactions", inTurn(txn("w x 1"), read(9)), undefined, /^Line 1.*plain read/],
  ["dbcop's JSON", [[{ events: [], success: true }]], undefined, /Unknown format.*Jepsen.*Porcupine/],
  [
    "a key that is both written and appended to",
    transactions("w x 1", "append x 2", "r x [1,2]"),
    undefined,
    /^undecided.*operation 2 when replayed/,
  ],
])("judges %s", (_, file, model, expected) => expect(report(file, model)).toMatch(expected));

it("reads 64-bit ids exactly, beside times in nanoseconds", () => {
  const id = (last: number, process: number) =>
    `{"process":${process},"kind":"generate","output":170000000000000000${last},"invoked":1700000000000000000,"returned":1700000000000009000}`;
  expect(report(`[${[1, 2].map(id).join()}]`)).toMatch(/^holds/);
  expect(report([1, 1].map(id).join("\n"))).toMatch(/^violated.*1700000000000000001/);
});

describe("a replay", () => {
  const stale = inTurn(write(1), write(2), read(1, "1"), { ...write(1, "2"), status: "fail" });
  it.each([
    ["accepts a legal order", "sequential", [0, 2, 1], undefined],
    ["checks real time", "linearizable", [0, 2, 1], 1],
    ["checks program order", "sequential", [1, 0, 2], 1],
    ["checks results", "linearizable", [0, 1, 2], 2],
    ["needs every operation", "linearizable", [0, 1], 2],
    ["refuses a repeated operation", "sequential", [0, 2, 1, 1], 1],
    ["refuses a failed operation", "sequential", [0, 1, 3, 2], 3],
  ] as const)("%s", (_, model, order, failure) => {
    expect(replayWitness(stale, inferSpecification(stale), model, { type: "order", order })).toBe(failure);
  });

  it("checks causality in causal views only", () => {
    const history = inTurn(write(1), read(1, "1"), write(2, "1"));
    const views = [
      [2, 0],
      [0, 1, 2],
    ].map((order, process) => ({ process: `${process}`, order }));
    const replay = (model: "causal" | "pram") =>
      replayWitness(history, inferSpecification(history), model, { type: "views", views });
    expect([replay("pram"), replay("causal")]).toEqual([undefined, 2]);
  });

  const skew = transactions("r x null; w y 1", "r y null; w x 1");
  it.each([
    ["lets snapshots overlap", skew, "snapshot-isolation", [0, 1, 0, 1], undefined],
    ["shows commits to later snapshots", skew, "snapshot-isolation", [0, 0, 1, 1], 1],
    ["needs every commit", skew, "snapshot-isolation", [0, 1, 0], 1],
    ["refuses concurrent writers", transactions("w x 1", "w x 2"), "snapshot-isolation", [0, 1, 0, 1], 1],
    ["checks the reads of a serial order", skew, "serializable", [1, 0], 0],
    ["lets a serial order ignore real time", transactions("w x 1", "r x null"), "serializable", [1, 0], undefined],
    ["holds a strict order to real time", transactions("w x 1", "r x null"), "strict-serializable", [1, 0], 0],
  ] as const)("%s", (_, history, level, schedule, failure) => {
    expect(replaySchedule(history, () => null, level, schedule)).toBe(failure);
  });
});

// Tests the inference of a history's data type, using the shapes that well-known database tests record. An unfamiliar
// shape must cause neither a false violation nor a false pass.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { describeAssumptions } from "#simulator/histories/assumptions";
import { checkRecordedHistory, applicableModels } from "#simulator/histories/check-recorded";
import type { ParsedHistory } from "#simulator/histories/formats/events";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { checkAlternativeSpecifications } from "#simulator/histories/alternative-specifications";
import { inferSpecification } from "#simulator/histories/specification";
import type { HistoryModel, Verdict } from "#simulator/histories/verdict";

/** Parses one `process f input output?` row per line into a history, by way of EDN. */
const history = (rows: string, more = ""): ParsedHistory => {
  const events = rows
    .trim()
    .split("\n")
    .flatMap((row) => {
      const [process, f, asked, found = asked] = row.trim().split(/\s{2,}/);
      const event = (type: string, value: string | undefined): string =>
        `{:process ${process}, :type ${type}, :f ${f}, :value ${value}${more}}`;
      return [event(":invoke", asked), event(":ok", found)];
    });
  const read = parseHistory(events.join("\n"));
  if ("problem" in read) throw new Error(read.problem);
  return read;
};

function judged(found: ParsedHistory, model: HistoryModel = applicableModels(found.history)[0] ?? "linearizable") {
  const specification = inferSpecification(found.history, found);
  const verdict: Verdict = runToEnd(checkRecordedHistory(found.history, model, { specification }));
  const others = runToEnd(checkAlternativeSpecifications(found.history, verdict, specification));
  return {
    verdict,
    said: describeAssumptions(found, specification, model).join(" "),
    others: others.map(({ id }) => id),
  };
}

describe("data-type inference", () => {
  it.each<readonly [string, string, Verdict["type"], string]>([
    [
      "versions that each write increments",
      "0  :write  [7 [nil 3]]  [7 [1 3]]\n1  :read  [7 [nil nil]]  [7 [1 3]]",
      "holds",
      "version",
    ],
    [
      "a skipped version",
      "0  :write  [7 [nil 3]]  [7 [1 3]]\n1  :read  [7 [nil nil]]  [7 [2 3]]",
      "violated",
      "version",
    ],
    [
      "a version beside a value",
      "0  :write  [5 1]\n1  :read  [5 nil]  [5 {:value 1, :_version 9}]",
      "holds",
      "Only the values",
    ],
    [
      "a stale value with its version",
      "0  :write  1\n0  :write  2\n1  :read  nil  {:value 1, :_version 9}",
      "violated",
      "Only the values",
    ],
    [
      "a timestamp beside a value",
      "0  :write  1\n0  :write  2\n0  :write  3\n1  :read  nil  [17 3]",
      "holds",
      "timestamp",
    ],
    [
      "sets under two keys",
      "0  :add  [5 1]\n0  :add  [6 2]\n0  :read  [5 nil]  [5 #{1}]\n0  :read  [6 nil]  [6 #{2}]",
      "holds",
      "a set",
    ],
    [
      "a lost element in one of two sets",
      "0  :add  [5 1]\n0  :add  [6 1]\n0  :read  [5 nil]  [5 #{}]\n0  :read  [6 nil]  [6 #{1}]",
      "violated",
      "",
    ],
    [
      "a lock taken twice by its holder",
      "0  :acquire  nil\n0  :acquire  nil\n0  :release  nil\n0  :release  nil",
      "holds",
      "reentrant",
    ],
    [
      "a lock released too often",
      "0  :acquire  nil\n0  :acquire  nil\n0  :release  nil\n0  :release  nil\n0  :release  nil",
      "violated",
      "",
    ],
    ["a lock with two holders", "0  :acquire  nil\n1  :acquire  nil", "violated", "which any client may release"],
    [
      "a lock released by another client",
      '0  :acquire  "u"  {:client "a"}\n1  :release  "v"  {:client "b"}',
      "violated",
      "only that client",
    ],
    [
      "a semaphore",
      '0  :acquire  "u"  {:client "a", :fence 0}\n1  :acquire  "v"  {:client "b", :fence 0}',
      "holds",
      "2 permits",
    ],
    [
      "increasing fencing tokens",
      '0  :acquire  "u"  {:client "a", :fence 4}\n0  :release  "v"  {:client "a", :fence 0}\n1  :acquire  "w"  {:client "b", :fence 5}',
      "holds",
      "tokens",
    ],
    [
      "a decreasing fencing token",
      '0  :acquire  "u"  {:client "a", :fence 4}\n0  :release  "v"  {:client "a", :fence 0}\n1  :acquire  "w"  {:client "b", :fence 3}',
      "violated",
      "tokens",
    ],
    [
      "transactions under a key",
      "0  :write  [7 [[:w 0 3] [:w 1 4]]]\n1  :read  [7 [[:r 0 nil] [:r 1 nil]]]  [7 [[:r 0 3] [:r 1 4]]]",
      "holds",
      "",
    ],
    [
      "the same keys in two tests",
      "0  :write  [7 [[:w 0 3]]]\n1  :read  [8 [[:r 0 nil]]]  [8 [[:r 0 3]]]",
      "holds",
      "",
    ],
    [
      "an element delivered again",
      "0  :enqueue  4\n1  :dequeue  nil  4\n1  :dequeue  nil  4",
      "holds",
      "at least once",
    ],
    [
      "an account below zero",
      "0  :transfer  {:from 0, :to 1, :amount 12}\n0  :read  nil  {0 -2, 1 12}",
      "violated",
      "never go below zero",
    ],
    [
      "an account without a balance",
      "0  :transfer  {:from 0, :to 1, :amount 12}\n0  :read  nil  {0 nil, 1 12}",
      "violated",
      "",
    ],
    [
      "banks under keys",
      "0  :transfer  [1 {:from 0, :to 1, :amount 1}]\n0  :read  [1 nil]  [1 {0 4, 1 6}]\n0  :read  [2 nil]  [2 {0 50, 1 50}]",
      "holds",
      "",
    ],
    ["balances without transfers", "0  :read  nil  {0 101, 1 -1}", "violated", "below zero"],
    ["ids", "0  :generate  nil  1\n1  :generate  nil  2", "holds", ""],
    ["a duplicate id", "0  :generate  nil  1\n1  :generate  nil  1", "violated", ""],
    [
      "a log",
      '0  :send  [[:send "9" 2]]  [[:send "9" [0 2]]]\n1  :assign  ["9"]\n1  :poll  [[:poll]]  [[:poll {"9" [[0 2]]}]]',
      "holds",
      "offsets",
    ],
    [
      "a log whose polled offsets decrease",
      '0  :send  [[:send "9" 2] [:send "9" 3]]  [[:send "9" [0 2]] [:send "9" [1 3]]]\n1  :poll  [[:poll]]  [[:poll {"9" [[1 3]]}]]\n1  :poll  [[:poll]]  [[:poll {"9" [[0 2]]}]]',
      "violated",
      "",
    ],
    [
      "a log that skips a message",
      '0  :send  [[:send "9" 2]]  [[:send "9" [0 2]]]\n0  :send  [[:send "9" 3]]  [[:send "9" [1 3]]]\n1  :poll  [[:poll]]  [[:poll {"9" [[1 3]]}]]',
      "violated",
      "",
    ],
    ["a counter whose reads return maps", "0  :add  1\n1  :read  nil  {:a 1}", "undecided", ""],
    ["a register whose reads return lists", "0  :write  1\n1  :read  nil  [:a :b :c]", "undecided", ""],
    ["a bank without reads", "0  :transfer  {:from 0, :to 1, :amount 12}", "undecided", ""],
  ])("%s", (_, rows, type, assumed) => {
    const { verdict, said } = judged(history(rows));
    expect([verdict.type, said]).toEqual([type, expect.stringContaining(assumed)]);
  });

  it("checks only the final reads of an eventually consistent counter", () => {
    const late = history("0  :add  5\n1  :read  nil  0");
    const marked = history("1  :read  nil  4", ", :final? true");
    const last = { ...marked.history[0], invoked: 10, returned: 11 } as (typeof marked.history)[number];
    expect(judged(late).verdict.type).toBe("violated");
    const all = { ...late, history: [...late.history, last] };
    expect(judged(all).verdict).toMatchObject({ type: "violated", anomaly: { operations: [2] } });
    expect(judged({ ...all, history: [...late.history, { ...last, output: 5 }] }).verdict.type).toBe("holds");
  });

  it("lists the alternative specifications that would give a different verdict", () => {
    const again = judged(history("0  :enqueue  4\n1  :dequeue  nil  4\n1  :dequeue  nil  4"));
    expect(again.others).toEqual(["queue", "fifo-queue"]);
    expect(judged(history("0  :acquire  nil\n1  :acquire  nil")).others).toEqual(["semaphore"]);
    expect(judged(history("0  :enqueue  4\n1  :dequeue  nil  4")).others).toEqual([]);
  });
});

describe("real-world history formats", () => {
  const typeOf = (text: string): string => {
    const found = parseHistory(text);
    return "problem" in found ? found.problem : judged(found).verdict.type;
  };
  it.each([
    [
      "logs of current Jepsen",
      "INFO [2026-08-01 10:00:00,123] jepsen worker 0 - jepsen.print 0\t:invoke\t:write\t3\nINFO [2026-08-01 10:00:00,124] jepsen worker 0 - jepsen.print 0\t:ok\t:write\t3",
      "holds",
    ],
    [
      "lines prefixed with line numbers",
      "     1\t0 :invoke :write  1\n     2\t0 :ok :write  1\n     3\t1 :invoke :read nil\n     4\t1 :ok :read 2",
      "violated",
    ],
    [
      "transactions without names in JSON",
      '[{"process":1,"type":"invoke","value":[["append",1,1]]},\n {"process":1,"type":"ok","value":[["append",1,1]]}]',
      "holds",
    ],
    [
      "Porcupine's operations without clients",
      '[{"Input":{"op":"put","key":"x","value":"1"},"Call":0,"Output":null,"Return":100},{"Input":{"op":"get","key":"x"},"Call":10,"Output":"1","Return":50}]',
      "holds",
    ],
    [
      "errors that contain regular expressions and vars",
      '{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value nil, :error [#"\\d+" #\'user/x]}',
      "holds",
    ],
    [
      "transactions without processes",
      "{:type :invoke, :f :read, :value [[:r 0 nil]]}\n{:type :ok, :f :read, :value [[:r 0 1]]}",
      "holds",
    ],
    [
      "a response that has lost its key",
      "{:process 0, :type :invoke, :f :add, :value [5 1]}\n{:process 0, :type :ok, :f :add, :value [5 1]}\n" +
        "{:process 0, :type :invoke, :f :read, :value [5 nil]}\n{:process 0, :type :ok, :f :read, :value [1 2 3]}",
      "Line 4: the calls name a key with each value, and this response has no key.",
    ],
    [
      "a results file in place of a history",
      "{:valid? true, :count 3}",
      "Line 1: These are a test's results, not its history, which is in history.edn.",
    ],
  ])("%s", (_, text, expected) => expect(typeOf(text)).toBe(expected));
});

describe("a counter whose reads return a timestamp with the total", () => {
  const verdictOf = (read: string): string => {
    const parsed = history(`0  :inc  nil\n0  :read  nil  ${read}`);
    return `${applicableModels(parsed.history)[0]} ${judged(parsed).verdict.type}`;
  };

  it.each(['["t2" N]', '[N "t2"]', "[1700000000 N]", "{:ts 1700000000, :value N}"])(
    "is checked by its totals: %s",
    (read) => {
      expect([1, 0].map((total) => verdictOf(read.replace("N", String(total))))).toEqual([
        "counter holds",
        "counter violated",
      ]);
    },
  );
});

// The history parsers: Jepsen and Knossos EDN, Jepsen etcd logs and our own JSON.
import { describe, expect, it } from "vitest";
import { checkHistory } from "#simulator/histories/check-model";
import { forEachEdnValue } from "#simulator/histories/formats/edn";
import type { ParseResult } from "#simulator/histories/formats/events";
import type { History } from "#simulator/histories/history";
import { formatOperation as inWords } from "#simulator/histories/history";
import { parseEdnHistory } from "#simulator/histories/formats/parse-edn";
import { parseJepsenLog } from "#simulator/histories/formats/parse-log";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { parseJsonHistory } from "#simulator/histories/formats/parse-json";
import { inferSpecification } from "#simulator/histories/specification";
import { serializeHistory } from "./as-json";
import { asLog } from "./as-log";
import { generate, plant } from "./generate-history";

function historyOf(read: ParseResult): History {
  if ("problem" in read) throw new Error(read.problem);
  return read.history;
}
const words = (read: ParseResult): readonly string[] => historyOf(read).map(inWords);
const problem = (read: ParseResult): string => ("problem" in read ? read.problem : "no problem");

describe("Jepsen log parser", () => {
  it("reads nil reads, compare-and-set and timeouts, separated by spaces or tabs", () => {
    const log = [
      "INFO  jepsen.util - 0 :invoke :read nil",
      "INFO  jepsen.util - 1\t:invoke\t:write\t3",
      "INFO  jepsen.core - nothing of ours",
      "INFO  jepsen.util - 0 :ok :read nil",
      "INFO  jepsen.util - 2 :invoke :cas [3 0]",
      "INFO  jepsen.util - 1\t:info\t:write\t:timed-out",
      "INFO  jepsen.util - 2 :fail :cas [3 0]",
      "INFO  jepsen.util - :nemesis :info :start nil",
      "INFO  jepsen.util - 0 :invoke :read nil",
      "INFO  jepsen.util - 0 :fail :read :timed-out",
      "INFO  jepsen.util - 6 :invoke :write 4",
    ].join("\r\n");
    expect(words(parseJepsenLog(log))).toEqual([
      "0: read() = null",
      "1: write(3) (outcome unknown)",
      "2: cas(3, 0) (failed)",
      "0: read() = ? (failed)",
      "6: write(4) (outcome unknown)",
    ]);
  });

  it("tolerates timestamps, trailing hints and error details", () => {
    const log = [
      "\uFEFFnot a line of ours, 0 :invoke :read nil",
      "INFO  jepsen.util - 3 \t:invoke :write \t28 \t:hint 0",
      "INFO  jepsen.util - 3 \t:ok :write \t28 \t:hint 4998",
      "2021-02-26 23:39:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil",
      "2021-02-26 23:39:01,301{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:read\t28",
      "INFO  jepsen.util - 4 :invoke :cas [1 2]",
      "INFO  jepsen.util - 4 :fail :cas [1 2] :temporarily-unavailable",
      "INFO  jepsen.util - 5 :invoke :cas [1 2]",
      "INFO  jepsen.util - 5 :fail :cas [1 2] :hint 7",
      "INFO  jepsen.util - 8 :info :read :crashed-before-it-called",
      '0\t:invoke\t:write\t"a text"',
    ].join("\n");
    expect(words(parseHistory(log))).toEqual([
      "3: write(28)",
      "1: read() = 28",
      "4: cas(1, 2) (failed)",
      "5: cas(1, 2) (failed)",
      '0: write("a text") (outcome unknown)',
    ]);
  });

  it.each([
    ["\n", "```\nLOG\n```"],
    ["\r", "LOG"],
    ["\r\n", "~~~clojure\r\nLOG\r\n~~~\r\n"],
  ])("reads lines that end in %j, wrapped as %j", (end, around) => {
    const log = ["0 :invoke :write 3", "0 :ok :write 3", "1 :invoke :read nil", "1 :ok :read 3"].join(end);
    expect(words(parseHistory(around.replace("LOG", log)))).toEqual(["0: write(3)", "1: read() = 3"]);
  });

  it("reads keyed values for several registers", () => {
    const log = [
      "1 :invoke :write [0 2]",
      "1 :ok :write [0 2]",
      "0 :invoke :read [0 nil]",
      "0 :ok :read [0 2]",
      "2 :invoke :cas [1 [3 4]]",
      "2 :fail :cas [1 [3 4]]",
      "0 :invoke :read [1 nil]",
      "0 :info :read [1 nil] :timed-out",
    ]
      .map((line) => `jepsen.util: ${line}`)
      .join("\n");
    expect(words(parseHistory(log))).toEqual([
      "1: write(0, 2)",
      "0: read(0) = 2",
      "2: cas(1, 3, 4) (failed)",
      "0: read(1) = ? (outcome unknown)",
    ]);
    expect(words(parseHistory("jepsen.util - 1 :invoke :cas [3 4]\njepsen.util - 1 :ok :cas [3 4]"))).toEqual([
      "1: cas(3, 4)",
    ]);
  });

  it("preserves the verdict of the history that a log was generated from", () => {
    const verdicts = Array.from({ length: 60 }, (_, seed) => {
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
      const history = seed % 2 ? plant(sound, seed, 0.3) : sound;
      // In a log, a failed compare-and-set means only that it had no effect.
      const told = history.map((one) => (one.output === false ? { ...one, status: "fail" as const } : one));
      const made = checkHistory(told, "linearizable").type;
      const read = checkHistory(historyOf(parseJepsenLog(asLog(history))), "linearizable").type;
      expect([seed, read]).toEqual([seed, made]);
      if (seed % 2 === 0) expect([seed, read]).toEqual([seed, "holds"]);
      return read;
    });
    expect(verdicts.filter((type) => type === "violated").length).toBeGreaterThan(5);
  });

  it("reports errors with their line numbers", () => {
    const line = (text: string): string =>
      problem(parseJepsenLog(`INFO  jepsen.util - 0 :invoke :read nil\nINFO  jepsen.util - ${text}`));
    expect(line("1 :invoke :write x")).toBe('Line 2: "x" is not what a write can have.');
    expect(line("0 :invoke :write 1")).toBe(
      "Line 2: process 0 starts a new call before its call on line 1 has returned.",
    );
    expect(line("4 :ok :read 1")).toBe("Line 2: process 4 gets a response without a call.");
    expect(line("0 :ok :write 1")).toBe("Line 2: the response is to a write, but the call on line 1 is a read.");
    expect(line("0 :done :read 1")).toBe("Line 2: :done is none of :invoke, :ok, :fail and :info.");
    expect(problem(parseJepsenLog("anything else"))).toBe("No operations found.");
  });
});

describe("EDN parser", () => {
  it("reads Knossos maps, in sequence or in a vector, and ignores extra keys", () => {
    const maps = `
      {:process 0, :type :invoke, :f :write, :value 0} ; a comment
      {:process :nemesis, :type :info, :f :start, :value nil}
      #_ {:process 9 :type :nonsense}
      {:process 1, :type :invoke, :f :cas, :value [0 2], :time 17, :index 3}
      {:process 0, :type :ok, :f :write, :value 0}
      #jepsen.history.Op{:process 1, :type :fail, :f :cas, :value [0 2], :error {:cause "x\\"y"}}
      {:process 0, :type :invoke, :f :read, :value nil}
      {:process 0, :type :ok, :f :read, :value 0}`;
    const expected = ["0: write(0)", "1: cas(0, 2) (failed)", "0: read() = 0"];
    expect(words(parseEdnHistory(maps))).toEqual(expected);
    expect(words(parseEdnHistory(`[${maps}]`))).toEqual(expected);
  });

  it("skips non-client processes, whatever their names", () => {
    const text =
      '{:process :nemesis :type :info :f :start} {:process "nemesis-2" :type :info :f :kill} {:process :clock :type :info :f :bump} ' +
      "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 1}";
    expect(words(parseEdnHistory(text))).toEqual(["0: read() = 1"]);
  });

  it("reads key-value operations and tagged independent-key tuples", () => {
    const text = `
      {:process 6, :type :invoke, :f :append, :key "0", :value "x 6 0 y"}
      {:process 8, :type :invoke, :f :get, :key "0", :value nil}
      {:process 6, :type :ok, :f :append, :key "0", :value "x 6 0 y"}
      {:process 8, :type :ok, :f :get, :key "0", :value "x 6 0 y"}
      {:process 6, :type :invoke, :f :put, :key "1", :value "z"}
      {:process 8, :type :invoke, :f :read, :value #jepsen.independent/tuple [:k nil]}
      {:process 8, :type :ok, :f :read, :value #jepsen.independent/tuple [:k 3]}`;
    expect(words(parseEdnHistory(text))).toEqual([
      '6: append(0, "x 6 0 y")',
      '8: read(0) = "x 6 0 y"',
      '6: write(1, "z") (outcome unknown)',
      "8: read(:k) = 3",
    ]);
  });

  it("reads Jepsen's independent keys as plain pairs, with indices and times", () => {
    const text = `
      {:type :invoke, :f :cas, :value [7 [1 2]], :process 3, :time 1201, :index 0}
      {:type :invoke, :f :read, :value [7 nil], :process "a", :time 1202, :index 1}
      {:type :info, :f :cas, :value [7 [1 2]], :process 3, :error :timeout, :exception #<ConnectException java.net: refused>}
      {:type :ok, :f :read, :value [7 2], :process "a", :at 10.0.0.1, :pattern #"a b"}
      {:type :info, :f :kill, :process :nemesis, :value {"n1" :killed}}`;
    expect(words(parseHistory(text))).toEqual(["3: cas(7, 1, 2) (outcome unknown)", "a: read(7) = 2"]);
    const plain = "{:process 0 :type :invoke :f :read :value nil}{:process 0 :type :ok :f :read :value [7 2]}";
    expect(words(parseHistory(plain))).toEqual(["0: read() = [7,2]"]);
  });

  it("infers an initial value of 0 or the empty string from a read that precedes every write", () => {
    const find = (value: string, ...more: string[]): unknown => {
      const read = parseHistory(
        `{:process 0 :type :invoke :f :read :value nil}{:process 0 :type :ok :f :read :value ${value}}${more.join("")}`,
      );
      return "problem" in read
        ? read.problem
        : [
            read.initial,
            checkHistory(read.history, "linearizable", {
              specification: inferSpecification(read.history, read),
            }).type,
          ];
    };
    const write = (value: string, end = "ok"): string =>
      `{:process 1 :type :invoke :f :write :value ${value}}{:process 1 :type :${end} :f :write :value ${value}}`;
    expect(find("0", write("0"))).toEqual([0, "holds"]);
    expect(find('""')).toEqual(["", "holds"]);
    expect(find("nil", write("0"))).toEqual([undefined, "holds"]);
    expect(find("3", write("3", "fail"))).toEqual([undefined, "violated"]);
    expect(
      find("0", write("1"), "{:process 2 :type :invoke :f :read}{:process 2 :type :ok :f :read :value 0}"),
    ).toEqual([0, "violated"]);
  });

  it("parses every kind of EDN value", () => {
    const items = [4];
    const values = [1, -2.5, 3, 1000, "a", "\n", "t\nA", null, true, items, "sym", "12345678901234567890", "1/3"];
    const forms: unknown[] = [];
    const problem = forEachEdnValue(
      '(1 -2.5 3N 1e3 \\a \\newline "t\\n\\u0041" nil true #{4} sym 12345678901234567890 1/3)',
      (value, line) => {
        forms.push([value, line]);
        return undefined;
      },
    );
    expect([problem, forms]).toEqual([undefined, values.map((value) => [value, 1])]);
  });

  it("reports errors with their line numbers", () => {
    expect(problem(parseEdnHistory("{:process 0\n :type :invoke"))).toBe("Line 1: Missing }.");
    expect(problem(parseEdnHistory("{:process 0 :type :invoke :f :read}\n{:process 0 :type ]"))).toBe(
      "Line 2: There is a ] where } should be, for what opens on line 2.",
    );
    expect(problem(parseEdnHistory("\n{:process 0 :type]"))).toBe(
      "Line 2: There is a ] where } should be, for what opens on line 2.",
    );
    expect(problem(parseEdnHistory("{:process}"))).toBe("Line 1: A map key has no value.");
    expect(problem(parseEdnHistory('"never'))).toBe("Line 1: Missing closing quotation mark.");
    expect(problem(parseEdnHistory("\n\n17"))).toBe("Line 3: Every operation must be a map.");
    expect(problem(parseEdnHistory("{:process 0 :type :invoke :f :rename :value []}"))).toContain(
      "Line 1: An operation “rename” is none that is known here: read,",
    );
    expect(problem(parseEdnHistory("{:process 0 :type :invoke :f :echo}"))).toBe(
      "Line 1: These operations (echo) ask for an echo, which cannot be checked here.",
    );
    expect(problem(parseEdnHistory("{:process 0 :type :invoke :f :cas :value 3}"))).toBe(
      "Line 1: A cas needs two values, what it expects and what it sets.",
    );
    expect(problem(parseEdnHistory("{:process 0 :type :invoke :f :constructor}"))).toContain(
      "is none that is known here",
    );
  });

  it("reports an error for 100,000 unclosed brackets instead of overflowing the stack", () => {
    for (const open of ["[", "{", "(", "#{", "#a ", "#_"])
      expect(problem(parseEdnHistory(open.repeat(100_000)))).toMatch(/^Line 1: /);
  });
});

describe("JSON history format", () => {
  it("round-trips a history", () => {
    const history = generate(
      { clients: 4, operations: 40, objects: 3, kinds: ["read", "write", "cas"], values: 3, lost: 0.2, failed: 0.2 },
      5,
    );
    expect(historyOf(parseJsonHistory(serializeHistory(history)))).toEqual(history);
    expect(parseJsonHistory(serializeHistory(history))).toMatchObject({ lines: history.map((_, at) => at + 2) });
  });

  it("allows fields with default values to be omitted", () => {
    const text = JSON.stringify([
      { process: 1, kind: "write", input: 5, invoked: 0, returned: 1 },
      { process: "B", kind: "write", input: 6, invoked: 2 },
    ]);
    expect(words(parseJsonHistory(text))).toEqual(["1: write(5)", "B: write(6) (outcome unknown)"]);
  });

  it("reports errors with their line numbers", () => {
    expect(problem(parseJsonHistory("{"))).toBe("Line 1: the { that opens here is never closed.");
    expect(problem(parseJsonHistory("[{}\n,, {}]"))).toBe(
      'Line 2: this is not JSON: there is ", {}]" where a value should be.',
    );
    expect(problem(parseJsonHistory('[\n  {"kind" "read"}]'))).toBe(
      'Line 2: this is not JSON: there is "\\"read\\"}]" where : should be.',
    );
    expect(problem(parseJsonHistory('[\n\n"no end'))).toBe("Line 3: a text that begins here never ends on its line.");
    expect(problem(parseJsonHistory("[true, nul]"))).toBe(
      'Line 1: this is not JSON: there is "nul]" where a value should be.',
    );
    expect(problem(parseJsonHistory("{}"))).toMatch(
      /^Unknown format.*a list of operations, or a map with the list as "operations"/,
    );
    expect(problem(parseJsonHistory('[\n{"process": "A", "kind": "sing", "invoked": 0}]'))).toContain(
      "Line 2: Its kind is none of read, write, cas, append",
    );
    expect(problem(parseJsonHistory('[\n\n{"process": "A", "kind": "write", "invoked": 3, "returned": 1}]'))).toBe(
      "Line 3: Operation 1 has its response before its call.",
    );
    expect(problem(parseJsonHistory("[".repeat(200_000)))).toBe("Line 1: the [ that opens here is never closed.");
    expect(problem(parseJsonHistory(`${"[".repeat(500)}${"]".repeat(500)}`))).toBe(
      "Its lists and maps are nested too deeply.",
    );
  });
});

describe("readHistory", () => {
  it("detects the format from the content", () => {
    const format = (text: string): string => {
      const read = parseHistory(text);
      return "problem" in read ? read.problem : read.format;
    };
    expect(format("; a history\n({:process 0 :type :invoke :f :read})")).toBe("edn");
    expect(format("#jepsen.history.Op{:process 0 :type :invoke :f :read}")).toBe("edn");
    const one = "{:process 0, :type :invoke, :f :read, :value nil}";
    for (const edn of [
      `[${one}\n ${one.replace("0", "1")}]`,
      `[#jepsen.history.Op${one}]`,
      `[ ; clients\n${one}]`,
      `[,#_{"a" 1} ${one}]`,
      `  [\n  ${one}]`,
    ]) {
      expect([edn, format(edn)]).toEqual([edn, "edn"]);
    }
    for (const json of ["[", "[]", "[ 1]", '[["a"]]', "[{}]", "{", "[null]", "[-1]"])
      expect(format(json)).not.toBe("edn");
    expect(format("\uFEFF\r\nWARN something\r\nINFO  jepsen.util - 0 :invoke :read nil")).toBe("log");
    expect(format("0\t:invoke\t:read\tnil")).toBe("log");
    expect(format('[{"process": 0, "kind": "read", "invoked": 1}]')).toBe("json");
    expect(format('{"initial": 0, "operations": [{"process": 0, "kind": "read", "invoked": 1}]}')).toBe("json");
    expect(format(" \n")).toBe("This file is empty.");
    expect(format("PNG\0\0")).toMatch(/^This is not a text file/);
    expect(format("# A heading\n\nOnce upon a time")).toMatch(/^Line 1: Missing tag after #/);
    expect(format("Once upon a time")).toMatch(/^Unknown format/);
  });
});

// The `history` command: verdicts for the bundled examples, and usage or file errors as distinct from violations.
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { historyCommand } from "#programs/cli/history";

const shipped = (name: string): string => join(import.meta.dirname, "../../../media/examples/histories", name);
const folder = mkdtempSync(join(tmpdir(), "histories-"));
function written(name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

function said(
  files: readonly string[],
  values: Parameters<typeof historyCommand>[0] = {},
): { readonly code: number; readonly out: string; readonly err: string } {
  const lines = { out: [] as string[], err: [] as string[] };
  vi.spyOn(console, "log").mockImplementation((line: string) => void lines.out.push(line));
  vi.spyOn(console, "error").mockImplementation((line: string) => void lines.err.push(line));
  const code = historyCommand(values, files);
  return { code, out: lines.out.join("\n"), err: lines.err.join("\n") };
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe("history", () => {
  it("expands wildcards itself, and names a pattern that matches nothing", () => {
    expect(said([shipped("two-doc*.ed?")])).toMatchObject({ out: expect.stringContaining("Write skew"), err: "" });
    expect(said([shipped("none(*")])).toMatchObject({ code: 2, err: expect.stringContaining("none(*") });
  });

  it.each([
    ["late-reader.edn", "linearizable", 1],
    ["late-reader.edn", "sequential", 0],
    ["question-and-answer.json", "causal", 1],
    ["question-and-answer.json", "read-your-writes", 0],
    ["question-and-answer.json", "writes-follow-reads", 1],
    ["five-clients.log", "linearizable", 0],
    ["appending.edn", "linearizable", 1],
    ["two-doctors.edn", "serializable", 1],
    ["two-doctors.edn", "snapshot-isolation", 0],
    ["etcd-linearizable-reads.edn", "linearizable", 0],
    ["etcd-weak-reads-own-member.edn", "linearizable", 1],
    ["etcd-weak-reads-own-member.edn", "sequential", 0],
    ["etcd-weak-reads-any-member.edn", "monotonic-reads", 1],
    ["etcd-weak-reads-any-member.edn", "read-your-writes", 0],
  ])("checks %s against %s and exits with %i", (name, model, code) => {
    const found = said([shipped(name)], { model });
    expect([found.code, found.out.split(":")[0]]).toEqual([code, code === 0 ? "holds" : "violated"]);
  });

  it("reads UTF-16 files, as written by PowerShell", () => {
    const file = join(folder, "late-reader.edn");
    writeFileSync(file, `\uFEFF${readFileSync(shipped("late-reader.edn"), "utf8")}`, "utf16le");
    expect(said([file]).out).toMatch(/^violated/);
  });

  it("prints the verdict, model, operation count and evidence as JSON", () => {
    const good = JSON.parse(said([shipped("five-clients.log")], { json: true }).out) as unknown;
    expect(good).toMatchObject({
      verdict: "holds",
      model: "linearizable",
      specification: "cas-register",
      operations: 85,
      witness: { type: "order" },
    });
    const bad = JSON.parse(said([shipped("late-reader.edn")], { json: true }).out) as unknown;
    expect(bad).toMatchObject({
      verdict: "violated",
      operations: 7,
      anomaly: { type: "cycle", operations: [0, 1, 2, 3] },
      prefix: { blocked: 3 },
    });
  });

  it("describes the anomaly and the longest linearizable prefix", () => {
    const { out } = said([shipped("late-reader.edn")]);
    expect(out).toContain(
      "Stale read: 1 (operation 1) had been replaced by 2 (as operation 3 found) by time 5, but operation 4, which began at 6, found 1.",
    );
    expect(out.match(/^ {2}\d+/gm)).toEqual(["  1", "  3", "  4"]);
    expect(out).toContain("linearizable up to the response of operation 4.");
  });

  it("checks every applicable model with --model all", () => {
    const { code, out } = said([shipped("etcd-weak-reads-own-member.edn")], { model: "all" });
    expect([code, out.split("\n").map((line) => line.split(": ").slice(1, 3).join(" ").split(" (")[0])]).toEqual([
      1,
      [
        "violated linearizable cas-register",
        "holds sequential",
        "holds causal",
        "holds pram",
        "holds read-your-writes",
        "holds monotonic-reads",
        "holds monotonic-writes",
        "holds writes-follow-reads",
      ],
    ]);
  });

  it("honours --initial and an object type given with --model", () => {
    const zero = written(
      "zero.json",
      JSON.stringify([{ process: 1, kind: "read", output: 5, invoked: 0, returned: 1 }]),
    );
    expect(said([zero], { initial: "null" }).code).toBe(1);
    expect(said([zero], { model: "all" }).out).toMatch(/undecided: causal.*; --initial decides it/);
    expect(said([zero], { initial: "5" }).code).toBe(0);
    const cas = said([shipped("late-reader.edn")], { model: "register" });
    expect([cas.code, cas.out]).toEqual([2, expect.stringContaining("A register knows no cas.")]);
  });

  it("checks several files and exits with the worst code", () => {
    const broken = written("broken.edn", "{:process 0\n :type ]");
    const { code, out, err } = said([
      shipped("five-clients.log"),
      shipped("late-reader.edn"),
      broken,
      join(folder, "nowhere.edn"),
    ]);
    expect(code).toBe(2);
    expect(out.split("\n")).toEqual([expect.stringContaining(": holds: "), expect.stringContaining(": violated: ")]);
    expect(err).toContain("broken.edn: Line 2: There is a ] where } should be, for what opens on line 1.");
    expect(err).toContain("nowhere.edn: There is no such file or folder.");
  });

  it("rejects an unknown model or a missing file argument", () => {
    expect(() => said(["x"], { model: "strict" })).toThrow(/There is no model "strict"/);
    expect(() => said([])).toThrow(/Which file\?/);
  });
});

describe("history verdicts", () => {
  type Row = readonly [kind: string, input: unknown, output: unknown, invoked: number, returned: number];
  const recorded = (...rows: readonly Row[]): string =>
    JSON.stringify(
      rows.map(([kind, input, output, invoked, returned], process) => ({
        process,
        kind,
        input,
        output,
        invoked,
        returned,
      })),
    );
  const verdict = (text: string, model?: string) =>
    said([written("case.txt", text)], model === undefined ? {} : { model });

  it("reject a dequeue before its enqueue", () => {
    const early = recorded(["dequeue", null, "fig", 0, 1], ["enqueue", "fig", null, 2, 3]);
    for (const model of [undefined, "queue", "fifo-queue"]) expect(verdict(early, model).code).toBe(1);
  });

  it("cover order only under fifo-queue, and say so", () => {
    const overtaken = recorded(["enqueue", 1, null, 0, 1], ["enqueue", 2, null, 2, 5], ["dequeue", null, 2, 3, 6]);
    const overlapping = recorded(["enqueue", 1, null, 0, 4], ["enqueue", 2, null, 1, 3], ["dequeue", null, 2, 5, 6]);
    expect([verdict(overtaken, "fifo-queue").code, verdict(overlapping, "fifo-queue").code]).toEqual([1, 0]);
    expect(verdict(overtaken, "queue").out).toMatch(/^holds[^]*in any order[^]*violated \(--model fifo-queue\)/);
  });

  it("cover the order of a drain, unless it overlaps another operation", () => {
    const drained = (output: readonly number[], invoked: number) =>
      verdict(
        recorded(["enqueue", 1, null, 0, 1], ["enqueue", 2, null, 2, 4], ["drain", null, output, invoked, 9]),
        "fifo-queue",
      ).code;
    expect([drained([1, 2], 5), drained([2, 1], 5), drained([1, 2], 3)]).toEqual([0, 1, 2]);
  });

  it("cover the previous values that writes return, and list other results as unchecked", () => {
    const swaps = (first: unknown, second: unknown, read: number) =>
      verdict(recorded(["write", 21, first, 0, 5], ["write", 34, second, 1, 4], ["read", null, read, 6, 7]));
    expect([swaps(null, 21, 21).code, swaps(null, 21, 34).code]).toEqual([1, 0]);
    expect(swaps(21, 34, 21)).toMatchObject({ code: 0, out: expect.stringContaining("were not checked") });
  });

  it("are undecided for a counter that goes back, until a model is chosen", () => {
    const backwards = recorded(["add", 1, null, 0, 9], ["read", null, 1, 1, 2], ["read", null, 0, 3, 4]);
    expect(verdict(backwards).out).toMatch(/^undecided[^]*holds \(--model counter\)[^]*violated \(--model monotonic-/);
    expect([undefined, "counter", "monotonic-counter"].map((model) => verdict(backwards, model).code)).toEqual([
      2, 0, 1,
    ]);
    expect(verdict(recorded(["add", 1, null, 0, 9], ["read", null, 1, 1, 3], ["read", null, 0, 3, 4])).code).toBe(0);
    expect(verdict(recorded(["add", -1, null, 0, 9], ["read", null, 0, 1, 2], ["read", null, -1, 3, 4])).code).toBe(0);
  });

  it("are undecided for a queue that delivers twice, until a model is chosen", () => {
    const twice = recorded(["enqueue", 1, null, 0, 1], ["dequeue", null, 1, 2, 3], ["dequeue", null, 1, 4, 5]);
    expect([undefined, "at-least-once-queue", "queue"].map((model) => verdict(twice, model).code)).toEqual([2, 0, 1]);
    expect(verdict(recorded(["enqueue", 1, null, 0, 1], ["dequeue", null, 1, 2, 3])).code).toBe(0);
  });

  const codes = (text: string, ...initials: readonly (string | undefined)[]) =>
    initials.map((initial) => said([written("case.txt", text)], initial === undefined ? {} : { initial }).code);

  it("are undecided if they rest on a guessed initial value, and name the flag", () => {
    const early: Row = ["read", null, 999, 0, 1];
    const fresh = recorded(early, ["write", 1, null, 2, 3], ["read", null, 1, 4, 5]);
    expect(codes(fresh, undefined, "null", "999", "unknown")).toEqual([2, 1, 0, 0]);
    expect(verdict(fresh).out).toMatch(/holds if at first the register held 999[^]*with --initial/);
    expect(verdict(recorded(early, ["write", 1, null, 2, 3], ["read", null, 999, 4, 5])).code).toBe(1);
  });

  it("judge a lock, but guess neither that it is reentrant nor how many permits it has", () => {
    const steps = (...lines: readonly string[]) =>
      lines.flatMap((line) => [line.replace(" ", " :invoke :"), line.replace(" ", " :ok :")]).join("\n");
    expect(verdict(steps("0 acquire nil", "0 release nil", "1 acquire nil")).code).toBe(0);
    expect(verdict(steps("0 acquire nil", "1 acquire nil")).code).toBe(1);
    expect(verdict(steps("0 acquire nil", "0 acquire nil")).code).toBe(2);
    const permits = recorded(["acquire", null, 0, 0, 1], ["acquire", null, 0, 2, 3]);
    expect(codes(permits, undefined, "2", "1")).toEqual([2, 0, 1]);
  });

  it("blame no set for contents that it may have had", () => {
    expect(codes(recorded(["add", 2, null, 0, 1], ["read", null, [1, 2], 2, 3]), "null", "unknown")).toEqual([1, 2]);
  });

  describe("on an excerpt of transactions", () => {
    const event = (type: string, process: number, steps: string) =>
      `{:type :${type}, :f :txn, :value [${steps}], :process ${process}}`;
    const appends = "[:append 8 3] [:append 7 1]";
    const quoted = (reads: string) => [event("ok", 4, reads), event("ok", 5, appends)];
    const skew = quoted("[:r 7 nil] [:r 8 [1 2 3]]");

    it("find the anomaly in Elle's report, and in its lines alone", () => {
      const report = `G-single #0\nLet:\n  T1 = ${skew[0]}\n  T2 = ${skew[1]?.replace(", ", ",\n")}\n\nThen:\n  - T1 < T2\n`;
      for (const text of [report, report + report, report.replaceAll(/^/gm, "> "), skew.join("\n")]) {
        const { out } = verdict(text);
        expect(out).toMatch(/^violated: serializable \(2 operations/);
        expect(out).not.toContain("which nobody wrote");
      }
    });

    it("take a list's unexplained start for its earlier contents only when told to", () => {
      const harmless = quoted("[:r 7 [1]] [:r 8 [1 2 3]]").join("\n");
      const calls = [event("invoke", 4, "[:r 7 nil] [:r 8 nil]"), event("invoke", 5, appends)].join("\n");
      expect(codes(harmless, undefined, "unknown", "null")).toEqual([2, 0, 1]);
      expect(codes(`${calls}\n${harmless}`, undefined, "unknown")).toEqual([1, 0]);
      expect(codes(`${calls}\n${skew.join("\n")}`, "unknown")).toEqual([1]);
    });

    it("prove nothing from reads of what other transactions wrote", () => {
      expect(codes(quoted("[:r 7 [1]] [:r 8 [3 9]]").join("\n"), undefined, "unknown")).toEqual([2, 2]);
      expect(codes([event("ok", 4, "[:r 1 5]"), event("ok", 4, "[:r 1 6]")].join("\n"), undefined)).toEqual([2]);
    });

    it("leave real time open if calls are missing", () => {
      const stale = [event("ok", 5, appends), event("ok", 5, "[:r 7 nil]")].join("\n");
      expect(verdict(stale).out).toMatch(/^holds[^]*Undecided: strict/);
      expect(verdict(stale, "strict-serializable").code).toBe(2);
    });
  });

  it("tell accents apart in Windows-1252, and refuse characters that were lost", () => {
    const text = recorded(["write", "café", null, 0, 1], ["read", null, "cafè", 2, 3]);
    writeFileSync(join(folder, "western.json"), text, "latin1");
    expect(said([join(folder, "western.json")])).toMatchObject({ code: 1, err: expect.stringContaining("not UTF-8") });
    expect(verdict(text.replaceAll(/[éè]/g, "\uFFFD"))).toMatchObject({ code: 2, out: "" });
  });

  const log = (...lines: readonly string[]): string => lines.map((line) => `0 ${line}`).join("\n");

  it("cover one counter for each key of a map", () => {
    const counted = (total: number) =>
      said(
        [
          written(
            "case.txt",
            log(":invoke :inc 3", ":ok :inc {3 0}", ":invoke :read {3 nil}", `:ok :read {3 ${total}}`),
          ),
        ],
        { initial: "-1" },
      ).out;
    expect(counted(0)).toMatch(/^holds: counter[^]*one counter for each key/);
    expect(counted(1)).toMatch(/^violated: counter/);
  });

  it("are undecided if the reads do not fit the guessed set", () => {
    const { out } = verdict(log(":invoke :inc nil", ':ok :inc ["t1" 1]', ':invoke :read "now"', ':ok :read ["t2" 1]'));
    expect(out).toMatch(/^undecided: set[^]*Choose another model[^]*holds \(--model counter\)/);
  });

  it("check the reads of a map, not only its increments", () => {
    const { out } = verdict(log(":invoke :inc 3", ":ok :inc {3 1}", ":invoke :read {3 nil}", ":ok :read {3 2}"));
    expect(out).toContain("Operation 2 read 2 at 3. The additions up to then allow only 1.");
  });

  it("allow for an element that is appended twice", () => {
    const append = [["append", "x", 1]];
    const twice = recorded(
      ["txn", append, append, 0, 1],
      ["txn", append, append, 2, 3],
      ["txn", [["r", "x", null]], [["r", "x", [1]]], 4, 5],
    );
    expect(verdict(twice, "strict-serializable").code).not.toBe(0);
    expect(verdict(twice, "serializable").code).toBe(0);
  });

  it("reject a message that a log holds at two offsets", () => {
    const sent = (offset: number) => [":invoke :send [[:send 7 5]]", `:ok :send [[:send 7 [${offset} 5]]]`];
    const polled = [":invoke :poll [[:poll]]", ":ok :poll [[:poll {7 [[0 5] [1 5]]}]]"];
    expect(verdict(log(...sent(0), ...polled)).out).toMatch(/^violated[^]*twice: at offset 0/);
  });

  it("accept any spacing between the columns of a log", () => {
    expect(verdict("0  :invoke   :read  nil\n0  :ok       :read  nil").code).toBe(0);
  });

  it("say what an increment returned if the total is impossible", () => {
    expect(verdict(recorded(["incr", 1, 2, 0, 1])).out).toContain("Operation 1 returned 2.");
  });

  it("do not take writes for swaps if one returns a value that was never written", () => {
    expect(verdict(recorded(["write", 1, null, 0, 1], ["write", 2, 99, 2, 3], ["read", null, 2, 4, 5])).code).toBe(0);
  });

  it("name the write that replaced a stale value", () => {
    const { out } = verdict(recorded(["write", 6, null, 0, 1], ["write", 12, null, 2, 3], ["read", null, 6, 4, 5]));
    expect(out).toContain("Stale read: 6 (operation 1) had been replaced by 12 (operation 2) by time 3");
  });

  it("do not take 0 for the initial value once null has been read", () => {
    const reads = log(":invoke :read nil", ":ok :read nil", ":invoke :read nil", ":ok :read 0");
    expect(verdict(reads).out).toMatch(/^violated[^]*the register held nothing/);
  });

  it("start from the declared initial value in the search for a sequential order", () => {
    const rows = recorded(
      ["write", 1, null, 0, 1],
      ["write", 1, null, 2, 3],
      ["read", null, 1, 4, 5],
      ["read", null, 7, 6, 7],
    );
    const from = (initial: number) => verdict(`{"initial": ${initial}, "operations": ${rows}}`, "sequential").code;
    expect([from(7), from(8)]).toEqual([0, 1]);
  });

  it("say that the timestamps of a counter's reads were ignored", () => {
    const stamped = log(":invoke :inc nil", ':ok :inc ["t1" 1]', ":invoke :read nil", ':ok :read ["t2" 1]');
    expect(verdict(stamped, "counter").out).toContain("Only the values were checked.");
  });

  it("are refused for an object that has no name", () => {
    expect(verdict('[{"process": 0, "object": [], "kind": "read", "invoked": 0}]').err).toContain("object is neither");
  });

  it.each([
    ["one value many times", 30, () => 1],
    ["thousands of values", 4000, (at: number) => at],
  ])("cover a chain of transactions that write %s", (_, length, valueAt) => {
    const chain = Array.from({ length }, (_, at): Row => {
      const steps = [
        ["r", "x", at === 0 ? null : valueAt(at - 1)],
        ["w", "x", valueAt(at)],
      ];
      return ["txn", steps, steps, 2 * at, 2 * at + 1];
    });
    const initialRead: Row = ["txn", [["r", "x", null]], [["r", "x", null]], 2 * length, 2 * length + 1];
    expect(verdict(recorded(...chain), "strict-serializable").code).toBe(0);
    expect(verdict(recorded(...chain, initialRead), "strict-serializable").out).toMatch(
      /^violated[^]*Holds: .*, serializability/,
    );
  });

  it("cover deletes", () => {
    const afterDelete = (read: number | null) =>
      verdict(recorded(["write", 1, null, 0, 1], ["delete", null, null, 2, 3], ["read", null, read, 4, 5])).code;
    expect([afterDelete(null), afterDelete(1)]).toEqual([0, 1]);
  });

  it("cover the totals that incr returns, and list those of add as unchecked", () => {
    const twice = (kind: string, second: number) =>
      verdict(recorded([kind, 1, 1, 0, 3], [kind, 1, second, 1, 2], ["read", null, 2, 4, 5]));
    expect([twice("incr", 2).code, twice("incr", 3).code]).toEqual([0, 1]);
    expect(twice("incr", 1)).toMatchObject({ code: 1, out: expect.stringContaining("Lost update") });
    expect(twice("add", 1)).toMatchObject({ code: 0, out: expect.stringContaining("were not checked") });
  });

  it("do not take writes for swaps unless one returns the initial value", () => {
    const { code, out } = verdict(recorded(["write", 1, 2, 0, 1], ["write", 2, 1, 2, 3], ["read", null, 2, 4, 5]));
    expect([code, out]).toEqual([0, expect.stringContaining("were not checked")]);
  });

  it.each([
    ["read-committed", "Holds: read uncommitted, read committed."],
    ["snapshot-isolation", "Holds: read uncommitted, read committed, snapshot isolation."],
    ["serializable", "Holds: read uncommitted, read committed, snapshot isolation, serializability"],
  ])("decide register transactions that PostgreSQL ran at %s", (model, summary) => {
    const { code, out } = said(
      [join(import.meta.dirname, `../../simulator/histories/recorded/postgres-${model}.json`)],
      { model },
    );
    expect([code, out]).toEqual([0, expect.stringContaining(summary)]);
    expect(out).not.toContain("Undecided");
  });

  it("list the levels that are undecided, and suggest a remedy", () => {
    // Every transaction could have read from any other, and two of them make a write skew.
    const rewrites = Array.from({ length: 30 }, (_, at): Row => {
      const steps = [
        ["r", "x", at === 0 ? null : 1],
        ["w", "x", 1],
      ];
      return ["txn", steps, steps, 2 * at, 2 * at + 1];
    });
    const skew = [
      ["a", "b"],
      ["b", "a"],
    ].map(([read, write]): Row => {
      const steps = [
        ["r", read, null],
        ["w", write, 1],
      ];
      return ["txn", steps, steps, 0, 1];
    });
    const { code, out } = verdict(recorded(...rewrites, ...skew), "snapshot-isolation");
    expect([code, out]).toEqual([
      2,
      expect.stringMatching(/list appends[^]*Violated: serial.*\nUndecided: .*snapshot/),
    ]);
  });

  it("distinguish adjacent 64-bit values", () => {
    const log = (read: string) =>
      [":invoke :write 1761225071494032716", ":ok :write 1761225071494032716", ":invoke :read nil", `:ok :read ${read}`]
        .map((line) => `0 ${line}`)
        .join("\n");
    expect([verdict(log("1761225071494032716")).code, verdict(log("1761225071494032717")).code]).toEqual([0, 1]);
  });
});

describe("history with parts that could be overlooked", () => {
  const write = { process: "A", kind: "write", input: 1, invoked: 0, returned: 2 };
  const overwrite = { ...write, input: 2, invoked: 3, returned: 4 };
  const read = { process: "B", kind: "read", output: 1, invoked: 5, returned: 6 };
  const own = (field: string): string =>
    JSON.stringify([write, overwrite, read].map((each, at) => ({ ...each, [field]: at === 1 ? "y" : "x" })));
  const calls = (field: string): string =>
    JSON.stringify(
      [write, overwrite, read].map(({ kind, invoked, returned }, at) => ({
        Call: invoked,
        Return: returned,
        Input: { Op: kind, [field]: at === 1 ? "y" : "x", Value: at + 1 },
        Output: { Value: 1 },
      })),
    );
  const events = (field: string) =>
    (["write", "write", "read"] as const).flatMap((f, at) =>
      ["invoke", "ok"].map((type) => ({ process: 0, type, f, [field]: at === 1 ? 8 : 7, value: at === 1 ? 2 : 1 })),
    );
  const edn = (field: string): string =>
    events(field)
      .map((each) => `{:process 0 :type :${each.type} :f :${each.f} :${field} ${each[field]} :value ${each.value}}`)
      .join("\n");
  const formats = { own, calls, edn, events: (field: string) => JSON.stringify(events(field)) };
  const check = (text: string, values = {}) => said([written("overlooked.txt", text)], values);

  it.each(Object.entries(formats))("understands a key, doubts an unknown field and skips a label (%s)", (_, format) => {
    expect(["key", "object", "node"].map((field) => check(format(field)).code)).toEqual([0, 0, 1]);
    expect(check(format("shard"))).toMatchObject({ code: 2, out: expect.stringMatching(/^undecided[^]*“shard”/) });
    expect(check(format("shard")).out + check(format("shard"), { model: "all" }).out).not.toMatch(/violated|holds/);
  });

  it.each(Object.entries(formats))("doubts a name or a repeated id, which may be a key (%s)", (_, format) => {
    for (const field of ["name", "id"])
      expect(check(format(field))).toMatchObject({ code: 2, out: expect.stringContaining(`“${field}”`) });
  });

  it("skips the name of a whole history, and ids that number its operations", () => {
    const operations = [write, overwrite, read].map((each, id) => ({ ...each, id }));
    const paired = events("node").map((each, at) => ({ ...each, id: at >> 1 }));
    expect([{ name: "run", operations }, paired].map((each) => check(JSON.stringify(each)).code)).toEqual([1, 1]);
  });

  it.each([
    [{ timeout: true }, 2],
    [{ "timed-out?": true }, 2],
    [{ success: false }, 2],
    [{ status: 504 }, 2],
    [{ timeout: false, status: 200, leader: "n1" }, 1],
  ])("judges a numbered response with %j by whether that may report a failure", (extra, code) => {
    const numbered = events("node").map((each, index) => ({ ...each, index, ...(index === 5 && extra) }));
    expect(check(JSON.stringify(numbered)).code).toBe(code);
  });

  it("takes an operation with an error for indeterminate, unless it claims to have succeeded", () => {
    const timedOut = { ...read, output: null, error: "timeout" };
    expect(check(JSON.stringify([write, timedOut]))).toMatchObject({
      code: 0,
      out: expect.stringContaining("1 of unknown outcome"),
    });
    expect(check(JSON.stringify([write, { ...timedOut, error: null }])).code).toBe(1);
    const contradictory = check(JSON.stringify([write, { ...timedOut, status: "ok" }]));
    expect(contradictory).toMatchObject({ code: 2, out: expect.stringContaining("“error”") });
  });

  it.each([
    [
      "a report",
      "T1 = {:type :ok, :f :txn, :value [[:append 1 7] [:append 2 3]], :process 0}\n" +
        "T2 = {:type :ok, :f :txn, :value [[:r 1 [1 2 ...]] [:r 2 [3]]], :process 1}",
      /Line 2: a value was shortened/,
    ],
    ["a set", "0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :read nil\n0 :ok :read #{…}", /Line 3: a value was shortened/],
    [
      "a text",
      JSON.stringify([
        { ...write, input: "abcdef" },
        { ...read, output: "abc..." },
      ]),
      /shortened/,
    ],
    ["a log", "0 :invoke :write 1\n0 :ok :write 1\n...\n0 :invoke :read nil\n0 :ok :read 2", /Line 3: operations were/],
    ["an unknown setting", JSON.stringify({ startsAt: 1, operations: [write, read] }), /“startsAt”/],
  ])("is undecided about %s that was not read whole", (_, text, cause) => {
    expect(check(text)).toMatchObject({ code: 2, out: expect.stringMatching(cause) });
  });

  it("accepts an ellipsis that a client wrote", () => {
    expect(
      check(
        JSON.stringify([
          { ...write, input: "wait..." },
          { ...read, output: "wait..." },
        ]),
      ).code,
    ).toBe(0);
  });
});

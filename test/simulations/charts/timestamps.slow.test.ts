// Checks the number line beside the Spanner paper against the paper's rules, and every position of its handles.
import { describe, expect, it } from "vitest";
import { ranges } from "#simulations/charts/timestamps/settings";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

function open(finding: string, at: object = {}) {
  const { picture, data, ...drawn } = openPicture(`timestamps/${finding}`, at);
  const watches = Object.entries(picture.watches!(data)).map(([name, watch]) => [
    name,
    [watch?.text.replace("\n", " "), watch?.tone].filter(Boolean).join(", "),
  ]);
  return { ...drawn, picture, data, watches: Object.fromEntries(watches) as Record<string, string> };
}

const valuesOf = (id: keyof typeof ranges): readonly number[] =>
  Array.from({ length: ranges[id].max - ranges[id].min + 1 }, (_, at) => ranges[id].min + at);

describe("the proof", () => {
  const linesAt = (at: object) => [1, 2, 3, 4, 5].map((line) => open("proof", at).watches[`line${line}`]);

  it("holds line by line after commit wait", () => {
    expect(linesAt({}).join("; ")).toBe(
      "108 < 109, good; 109 < 111, good; 111 ≤ 113, good; 113 ≤ 114, good; 108 < 114, good",
    );
  });

  it("loses its first line before its conclusion", () => {
    expect([108, 103, 102].map((commit) => [linesAt({ commit })[0], linesAt({ commit })[4]])).toEqual([
      ["108 = 108, bad", "108 < 113, good"],
      ["108 > 103, bad", "108 = 108, bad"],
      ["108 > 102, bad", "108 > 107, bad"],
    ]);
  });

  it("loses only the Start rule to a clock that is slower than ε allows", () => {
    expect(linesAt({ broken: true, commit: 101 }).filter((line) => line?.endsWith("bad"))).toEqual([
      "113 > 107, bad",
      "108 > 107, bad",
    ]);
  });

  it("loses the same two lines if T₂'s server takes the start of its interval", () => {
    expect(linesAt({ start: false }).filter((line) => line?.endsWith("bad"))).toEqual([
      "113 > 106, bad",
      "108 > 106, bad",
    ]);
  });
});

it("exposes the photo only to a read between two reversed timestamps", () => {
  const exposedBy = (finding: string) =>
    valuesOf("read").filter((read) => open(finding, { read }).headline.includes("never happened"));
  expect([exposedBy("versions"), exposedBy("reversed")]).toEqual([[], [106, 107]]);
});

it("makes TT.after and TT.before both false for the interval's whole width", () => {
  const doubts = valuesOf("now").filter((now) => !open("api", { now }).texts.includes("true"));
  expect([doubts[0], doubts.at(-1)]).toEqual([102, 110]);
});

it("makes a server sure of a time that has not come only if its interval misses true time", () => {
  const { headline, watches } = open("api", { broken: true });
  expect(headline).toBe("The server is sure that 108 has passed, but it is only 104.");
  expect([open("api").watches["interval"], watches["interval"]]).toEqual(["interval 102–110", "interval 109–117, bad"]);
});

it("lets a successor go below s_max only if the leader abdicates before TT.after(s_max)", () => {
  expect([105, 108, 109].map((now) => open("abdication", { now }).headline)).toEqual([
    expect.stringContaining("stamps a write 106"),
    expect.stringContaining("a slower clock would not"),
    expect.stringContaining("certainly passed"),
  ]);
});

describe("a replica", () => {
  const lastAnswered = (finding: string, at: object) =>
    valuesOf("read").findLast((read) => open(finding, { ...at, read }).headline.includes("answered"));

  it("answers up to one tick before a prepared transaction, and then as far as its log", () => {
    expect([false, true].map((decided) => lastAnswered("safe-time", { decided }))).toEqual([109, 115]);
    expect(open("safe-time", { decided: true }).watches).toMatchObject({ manager: "TM limit is ∞" });
  });

  it("answers as far as its log if nothing is prepared, and has the same limit in the margin", () => {
    expect(lastAnswered("log", {})).toBe(113);
    expect(open("log").watches).toMatchObject({ safe: "safe time is 113", read: "read at 116 waits" });
  });

  it("misses a commit only if it ignores the prepared transaction", () => {
    const harmed = (safe: boolean) =>
      valuesOf("read").filter((read) => open("safe-time", { safe, read }).watches["read"]?.endsWith("bad"));
    expect([true, false].map(harmed)).toEqual([[], [110, 111, 112, 113]]);
  });

  it("shows the transaction to reads from its commit timestamp onwards", () => {
    const sees = (read: number) => open("safe-time", { decided: true, read }).headline.includes("sees Tᵢ");
    expect([109, 110].map(sees)).toEqual([false, true]);
  });

  it("answers up to an idle group's last write, or one tick before MinNextTS", () => {
    expect([false, true].map((promised) => lastAnswered("idle", { promised }))).toEqual([103, 115]);
    expect(open("idle", { read: 102 }).headline).toContain("misses a write");
  });
});

it("lets a commit timestamp equal a prepare timestamp, but not the other two bounds", () => {
  const leastFor = (name: string) =>
    valuesOf("chosen").find((chosen) => open("choice", { chosen }).watches[name]?.endsWith("good"));
  expect(["f", "g", "latest", "previous"].map(leastFor)).toEqual([103, 110, 109, 106]);
});

it("releases the locks only once the whole interval has passed s", () => {
  expect(valuesOf("now").filter((now) => open("wait", { now }).headline.includes("locks open"))).toEqual([111]);
});

describe("the lock table", () => {
  const eventsOf = (finding: string, at: object = {}) => openPicture(`timestamps/${finding}`, at).rows;

  it("makes Ben wait for the row that Ann has read, so both additions count", () => {
    expect(eventsOf("locks")).toEqual([
      ["Ann reads balance: 10 and locks it.", "balance = 10 (Ann)"],
      ["Ben wants balance and waits for Ann.", "balance = 10 (Ann)"],
      ["Ann writes 10 + 1 = 11 and commits.", "balance = 11"],
      ["Ben writes 11 + 5 = 16 and commits.", "balance = 16"],
    ]);
  });

  it("loses Ben's addition if reads take no lock", () => {
    expect(openPicture("timestamps/locks", { locks: false }).headline).toBe(
      "Ben’s 5 is lost: the balance is 11, not 16.",
    );
  });

  it("lets the younger wait and the older abort it, or else deadlocks", () => {
    expect(eventsOf("wound-wait").slice(2)).toEqual([
      ["Ben wants balance and waits for Ann.", "balance = 10 (Ann), savings = 20 (Ben)"],
      ["Ann wants savings and aborts Ben.", "balance = 10 (Ann), savings = 20 (Ann)"],
      ["Ann writes 20 + 1 = 21 and commits.", "balance = 10, savings = 21"],
    ]);
    expect(openPicture("timestamps/wound-wait", { older: false }).headline).toContain("neither can finish");
  });
});

it.each(["two-phase", "takeover"])("in %s, every group holds its locks until it hears the decision", (finding) => {
  expect(openPicture(`timestamps/${finding}`).rows.map((row) => row.at(-1))).toEqual(["3", "3", "3", "3", "0"]);
});

const smallPanes = [
  { width: 328, height: 320 },
  { width: 400, height: 290 },
  { width: 470, height: 320 },
];

function textProblemsOf(finding: string, at: object): readonly string[] {
  const { picture, data } = openPicture(`timestamps/${finding}`, at);
  return smallPanes.flatMap((size) => findTextProblems(picture.draw(data, { ...size, progress: 1 }), size));
}

it.each([
  ["locks", {}],
  ["locks", { locks: false }],
  ["wound-wait", {}],
  ["wound-wait", { older: false }],
  ["two-phase", {}],
  ["takeover", {}],
])("%s is legible in a small pane at every step, with %o", (finding, at) => {
  expect([1, 2, 3, 4, 5].flatMap((step) => textProblemsOf(finding, { ...at, step }))).toEqual([]);
});

it.each([
  ["proof", "commit", {}],
  ["proof", "commit", { start: false }],
  ["api", "now", { broken: true }],
  ["log", "read", {}],
  ["safe-time", "read", { safe: false }],
  ["proof", "commit", { broken: true }],
  ["proof", "commit", { arrows: false }],
  ["reversed", "read", {}],
  ["api", "now", {}],
  ["abdication", "now", {}],
  ["safe-time", "read", {}],
  ["safe-time", "read", { decided: true }],
  ["idle", "read", {}],
  ["idle", "read", { promised: true }],
  ["choice", "chosen", {}],
  ["wait", "now", {}],
] as const)("%s is legible in a small pane wherever %s is dragged, with %o", (finding, id, at) => {
  const problems = valuesOf(id).flatMap((value) => textProblemsOf(finding, { ...at, [id]: value }));
  expect([...new Set(problems)]).toEqual([]);
});

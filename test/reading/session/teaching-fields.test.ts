import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { outlineSteps } from "#reading/path/outline";
import { parseSession } from "#reading/session/parse-session";

const head = ["---", "id: s1", "number: 1", "title: T", "when: soon", "readings:"];
const parse = (plan: string, ...fields: readonly string[]) =>
  parseSession(
    [
      ...head,
      `  - { id: p, role: primary, kind: paper, title: P, authors: [A], plan: [${plan}] }`,
      ...fields,
      "---",
    ].join("\n"),
    "1.md",
    knownLabs,
  );

describe("a reading plan", () => {
  it.each([
    ["§2.3 The Basic Protocol", { number: "2.3", title: "The Basic Protocol" }],
    ["2.10", { number: "2.10" }],
    ["§ 3. Design", { number: "3", title: "Design" }],
    ["§IV.B Reads", { number: "IV.B", title: "Reads" }],
    ["§A.1", { number: "A.1" }],
    ["§ A Simple Example", { title: "A Simple Example" }],
    ["§Introduction", { title: "Introduction" }],
    ["2PC in Practice", { title: "2PC in Practice" }],
  ])("splits %s into number and title", (place, section) => {
    expect(parse(`{ skim: "${place}" }`).session.readings[0]?.plan).toEqual([{ depth: "skim", ...section }]);
  });

  it("reads a step's minutes, note and simulation", () => {
    const { session, problems } = parse("{ read: §1, minutes: 7, text: Slowly., lab: paxos/b3-bites }");
    expect(problems).toEqual([]);
    expect(session.readings[0]?.plan).toEqual([
      { depth: "read", number: "1", minutes: 7, text: "Slowly.", lab: { lab: "paxos", scenario: "b3-bites" } },
    ]);
  });

  it.each([
    ["minutes: 3", "exactly one of read, skim, skip"],
    ["read: §1, skip: §2", "exactly one of read, skim, skip"],
    ["read: §", "Name a section"],
    ["read: §1, minutes: -1", "Invalid length"],
    ["read: §1, lab: paxoss", "paxoss"],
  ])("reports { %s }", (step, message) => {
    expect(parse(`{ ${step} }`).problems).toMatchObject([{ message: expect.stringContaining(message) as string }]);
  });
});

it("reads a session's questions, recap and terms, and reports a question without an answer", () => {
  const { session, problems } = parse("", "check: [{ ask: Q, answer: A }, { ask: R }]", "recap: [P]", "terms: [Synod]");
  expect(session).toMatchObject({ check: [{ ask: "Q", answer: "A" }], recap: ["P"], terms: ["Synod"] });
  expect(problems).toMatchObject([{ message: 'Question 2 has no "answer". Add it.' }]);
});

describe("a question's proposals", () => {
  it("take the place of a question and its answer", () => {
    const { session, problems } = parse("", "check: [{ proposals: [raft/termFirst, raft/termFirst, paxos/preempt] }]");
    const proposals = [
      { lab: "raft", id: "termFirst" },
      { lab: "paxos", id: "preempt" },
    ];
    expect([session.check, problems]).toEqual([[{ ask: "Would this work?", proposals }], []]);
  });

  it.each([
    ["[]", "List at least one proposal"],
    ["[termFirst]", "as SIMULATION/PROPOSAL"],
    ["[rafts/termFirst]", 'There is no simulation "rafts"'],
    ["[raft/oneVote]", 'has no proposal "oneVote"; it has termFirst'],
  ])("are refused as %s", (list, message) => {
    const { session, problems } = parse("", `check: [{ proposals: ${list} }]`);
    expect(session.check ?? []).toEqual([]);
    expect(problems).toMatchObject([{ message: expect.stringContaining(message) }]);
  });

  it("keep the progress of the question that they replace", () => {
    const [before, after] = ["ask: Why?, answer: A", "id: Why?, proposals: [raft/termFirst]"].map(
      (fields) => outlineSteps(parse("", `check: [{ ${fields} }]`).session).find(({ part }) => part === "check")!.id,
    );
    expect(after).toBe(before);
  });
});

describe("a question's evidence", () => {
  const question = (fields: string) => parse("", `check: [{ ask: Q, answer: A, ${fields} }]`);

  it.each([
    [
      "table: ['a | b', '1 | x \\| y'], caption: C",
      { kind: "table", header: ["a", "b"], rows: [["1", "x \\| y"]], caption: "C" },
    ],
    ["figure: Table II", { kind: "figure", label: "Table II" }],
    ["lab: paxos/one-leader", { kind: "simulation", target: { lab: "paxos", scenario: "one-leader" }, waits: true }],
  ])("is read from %s", (fields, evidence) => {
    const { session, problems } = question(fields);
    expect(problems).toEqual([]);
    expect(session.check).toEqual([{ ask: "Q", answer: "A", evidence }]);
  });

  it.each(["table: ['a | b', '1']", "table: [a]", "figure: 3", "lab: paxoss", "section: Nowhere"])(
    "is omitted with a warning for %s",
    (fields) => {
      const { session, problems } = question(fields);
      expect(problems).toMatchObject([{ severity: "warning" }]);
      expect(session.check).toEqual([{ ask: "Q", answer: "A" }]);
    },
  );
});

it("reads what has happened since a paper, and only warns about the newer fields", () => {
  const { session, problems } = parse(
    "{ read: §1, link: nowhere }",
    "  - { id: q, role: related, kind: paper, title: Q, authors: [], mirror: 'https://example.org/q.pdf',",
    "      since: [{ year: 2001, text: Then }, { text: Now }, { year: 2002 }] }",
    "minutes: many",
  );
  expect(session.readings[1]).toMatchObject({
    mirror: "https://example.org/q.pdf",
    since: [{ year: 2001, text: "Then" }, { text: "Now" }],
  });
  expect(problems.map(({ severity }) => severity)).toEqual(["warning", "warning", "error"]);
});

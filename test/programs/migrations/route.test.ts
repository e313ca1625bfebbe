import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { outlineOf } from "#reading/path/outline";
import { withPrivateFlags } from "#reading/path/private-flags";
import { publicSession } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { parseSession } from "#reading/session/parse-session";
import { movedSession } from "../site/moved-files";

const head = ["---", "id: s1", "number: 1", "title: T", "when: soon", "readings: []", "route:"];
const body = ["---", "## The idea", "", "It is **α**, because of B3.", "", "## Later", "", "Other words."];
const first = '  - { watch: paxos, text: "Look." }';

const parse = (...lessons: readonly string[]) =>
  parseSession([...head, ...lessons, ...body].join("\n"), "1.md", knownLabs);

const moved = (...lessons: readonly string[]) => movedSession([...head, ...lessons, ...body].join("\n"), knownLabs);

describe("a route in the front matter", () => {
  it("becomes scenes, a picture, a takeaway and an exercise", () => {
    const { session, problems } = parse(
      first,
      "  - { predict: paxos/goal-fewest#3, title: T, text: Q, result: R, options: [{ wrong: a, why: b }, { right: c }] }",
      '  - { conclude: "So." }',
      '  - { write: paxos-b3, text: "Write.", section: the idea }',
    );
    expect(problems).toEqual([]);
    const answers = [
      { choice: 0, text: "a", feedback: "b", isRight: false },
      { choice: 1, text: "c", isRight: true },
    ];
    expect(session).toMatchObject({
      picture: { lab: "paxos", scenario: "one-president" },
      recap: ["So."],
      exercises: [{ id: "paxos-b3" }],
      scenes: [
        { id: "watch:paxos/one-president", passage: { lead: "Look." } },
        { headline: "T", cue: { target: { step: 3 } }, prediction: { id: "predict:paxos/goal-fewest", answers } },
        { from: "3", passage: { after: ["R"] } },
      ],
    });
  });

  it("keeps its scenes when a member's question is added to the text", () => {
    const files = [
      { fileName: "1.md", source: [...head, first, ...body].join("\n") },
      { fileName: "questions/s1.members.1.md", source: '::: point s1.members.1 by="Mei"\nWhy?\n:::\n' },
    ];
    const [session] = readSeason(undefined, "club", files, knownLabs).season.sessions;
    expect(session).toMatchObject({ points: [{ text: "Why?" }], scenes: [{ passage: { lead: "Look." } }] });
  });

  it.each([
    ['  - { watch: paxos/b3-bites, text: "SECRET #private" }'],
    ["  - watch: paxos/b3-bites", '    title: "A plan #private"', "    text: SECRET"],
    ["  - watch: paxos/b3-bites", "    text: Public.", '    result: "SECRET #private"'],
    ["  - watch: paxos/b3-bites", '    text: "Public. %%SECRET%%"'],
    ["  # #private", "  - watch: paxos/b3-bites", "    text: SECRET"],
    [
      "  - predict: paxos/b3-bites",
      "    text: Q",
      "    options:",
      "      - right: a",
      "      - wrong: b",
      '        why: "SECRET #private"',
    ],
  ])("withholds the private text of %j %j %j, and marks its scene for the author", (...lines) => {
    const session = moved(first, ...lines);
    expect(publicSession(session).scenes[0]?.passage?.lead).toBe("Look.");
    expect(JSON.stringify(publicSession(session))).not.toContain("SECRET");
    const { scenes } = withPrivateFlags(outlineOf(session), session);
    const secret = scenes.filter((scene) => JSON.stringify(scene).includes("SECRET"));
    expect([scenes[0], ...secret].map((scene) => scene?.isPrivate)).toEqual([undefined, true]);
  });

  it("withholds a private conclusion and exercise", () => {
    const session = moved(
      first,
      '  - conclude: "SECRET #private"',
      '  - { write: paxos-b3, text: x, title: "SECRET #private" }',
    );
    expect(JSON.stringify([session.recap, session.exercises]).match(/SECRET/g)).toHaveLength(2);
    expect(JSON.stringify(publicSession(session))).not.toContain("SECRET");
  });

  it.each([
    ["text: x", "A lesson needs one of"],
    ["watch: paxos, break: paxos, text: x", "Split it into two lessons"],
    ["watch: paxos", 'has no "text"'],
    ["watch: paxos/one-presidant, text: x", 'has no scenario "one-presidant"'],
    ["watch: parrots, text: x", "is a chart"],
    ["finding: paxos, text: x", "is not a chart"],
    ["predict: paxos/goal-fewest, text: x", "asks no question"],
    ["solve: paxos/b3-bites, text: x", "has no goal"],
    ["inject: paxos, fault: fire, text: x", "must be one of crash"],
    ["break: paxos, rule: B4, text: x", 'has no rule "B4"'],
    ["write: paxos, text: x", "not an exercise"],
  ])("omits the lesson { %s } and reports it on its line", (lesson, message) => {
    const { session, problems } = parse(first, `  - { ${lesson} }`);
    expect(problems).toMatchObject([{ line: head.length + 1, message: expect.stringContaining(message) as string }]);
    expect(session.scenes).toHaveLength(1);
  });

  it.each([
    ["conclude: x", "cannot begin with"],
    ["watch: paxos, text: x, options: [{ right: a }, { wrong: b }]", "can have options"],
    ["predict: paxos/b3-bites, text: x, options: [{ wrong: a }, { wrong: b }]", 'exactly one "right"'],
    ["predict: paxos/b3-bites, text: x, options: [{ right: a }, { wrong: b }, { why: c }]", "needs either"],
  ])("reports { %s }", (lesson, message) => {
    expect(parse(`  - { ${lesson} }`).problems).toMatchObject([
      { line: head.length, message: expect.stringContaining(message) as string },
    ]);
  });
});

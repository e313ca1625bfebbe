// Editor support for session authors: quick fixes, completion and hovers.
import { describe, expect, it } from "vitest";
import { completionsAt, fieldAtCursor, linkAtCursor, type CursorContext } from "#reading/session/completions";
import { closestMatch } from "#reading/closest-match";
import type { Format } from "#reading/markdown/yaml/field-spec";
import type { QuickFix, Problem } from "#reading/model/problem";
import { readSeason } from "#reading/season/read-season";
import { readingFieldSpecs, sessionFieldSpecs } from "#reading/session/session-format";
import { sessionSchema } from "#reading/session/session-schema";
import { known } from "./known-labs";
import { sessionText } from "./session-text";

function read(source: string): ReturnType<typeof readSeason> {
  return readSeason(undefined, "season", [{ fileName: "9-test.md", source }], known);
}

function problemsOf(source: string): readonly Problem[] {
  return read(source).sessions[0]?.problems ?? [];
}

/** Applies a quick fix to `source`. */
function mended(source: string, { edits }: QuickFix): string {
  const lines = source.split("\n");
  for (const { line, from, to, text } of edits.toReversed())
    lines[line] = `${(lines[line] ?? "").slice(0, from)}${text}${(lines[line] ?? "").slice(to)}`;
  return lines.join("\n");
}

/** Asserts that `source` has exactly one problem and that its first quick fix resolves it. Returns the fix's title. */
function mendsIt(source: string): string {
  const problems = problemsOf(source);
  expect(problems.map(({ message }) => message)).toHaveLength(1);
  const [fix] = problems[0]?.fixes ?? [];
  if (!fix) throw new Error(`There is no mend for: ${problems[0]?.message}`);
  expect(
    problemsOf(mended(source, fix)).map(({ message }) => message),
    mended(source, fix),
  ).toEqual([]);
  return fix.title;
}

const point = (id: string, text = "Is it?"): string => `::: point ${id}\n${text}\n:::\n`;
const linking = (link: string): string => sessionText({}, point("s9.first.1", `See [this](${link}).`));

describe("quick fixes", () => {
  it("replaces an unknown simulation, scenario or moment with the closest match", () => {
    expect(mendsIt(linking("lab:paxso/b3-bites#b3-bites"))).toBe("Change to “lab:paxos/b3-bites#b3-bites”");
    expect(mendsIt(linking("lab:paxos/b3-bite"))).toBe("Change to “lab:paxos/b3-bites”");
    expect(mendsIt(linking("lab:paxos/one-president#choosen"))).toBe("Change to “lab:paxos/one-president#chosen”");
    expect(mendsIt(sessionText({ labs: "[paxos, epaxo]" }))).toBe("Change to “epaxos”");
    expect(mendsIt(sessionText({ labs: "[A shared register]" }))).toBe("Change to “register”");
    expect(mendsIt(linking("lab:paxos#refused"))).toBe("Change to “lab:paxos/two-presidents#refused”");
    expect(problemsOf(linking("lab:paxos#never"))[0]?.fixes).toBeUndefined();
    const scenes = [
      ["lab: paxo", "paxos"],
      ["lab: paxos\nscenario: b3-bits", "b3-bites"],
      ["lab: paxos\nscenario: one-president\nat: pased", "passed"],
    ];
    for (const [field, to] of scenes) {
      expect(mendsIt(sessionText({}, `${point("s9.first.1")}\n\`\`\`lab\n${field}\n\`\`\`\n`))).toBe(
        `Change to “${to}”`,
      );
    }
  });

  it("replaces a broken link within the season with the closest match", () => {
    expect(mendsIt(linking("point:s9.frist.1"))).toBe("Change to “point:s9.first.1”");
    expect(mendsIt(linking("session:s8"))).toBe("Change to “session:s9”");
    expect(mendsIt(linking("reading:on"))).toBe("Change to “reading:one”");
    for (const file of ["9-test.md", "./9-test.md"]) expect(mendsIt(linking(file))).toBe("Change to “session:s9”");
    expect(problemsOf(linking("about.md"))).toEqual([]);
  });

  it("gives a point the next free id when its id is taken or its group is unknown", () => {
    expect(mendsIt(sessionText({}, `${point("s9.first.1")}\n${point("s9.first.1")}`))).toBe("Change to “s9.first.2”");
    expect(mendsIt(sessionText({}, `${point("s9.first.1")}\n${point("s9.fist.1")}`))).toBe("Change to “s9.first.2”");
  });

  it("closes an unclosed point", () => {
    expect(mendsIt(sessionText({}, "::: point s9.first.1\nIs it?\n\n## What follows\n"))).toBe("End it here");
  });

  it("adds a missing field to the session or to a reading", () => {
    expect(mendsIt(sessionText({ title: undefined }))).toBe('Add “title: "Untitled"”');
    expect(mendsIt(sessionText({ meeting: undefined }))).toMatch(/^Add “meeting: /);
    expect(
      mendsIt(sessionText({ readings: "\n  - id: one\n    role: primary\n    title: One\n    authors: [Ada]" })),
    ).toBe("Add “kind: paper”");
    expect(mendsIt(sessionText({ readings: "\n  - { id: one, role: primary, title: One, authors: [Ada] }" }))).toBe(
      "Add “kind: paper”",
    );
    for (const { name, need } of readingFieldSpecs as Format) {
      if (need !== "required") continue;
      const fields = { id: "one", role: "primary", kind: "paper", title: "One", authors: "[Ada]" };
      const rest = Object.entries(fields)
        .filter(([key]) => key !== name)
        .map(([key, value]) => `${key}: ${value}`);
      mendsIt(sessionText({ readings: `\n  - ${rest.join("\n    ")}` }));
    }
  });

  it("converts a written-out date to a timestamp, or moves it to `when`", () => {
    const source = sessionText({ meeting: "June 23, 2021 8:30PM EDT" });
    expect(mendsIt(source)).toBe("Change to “2021-06-24T00:30:00Z”");
    const [, keep] = problemsOf(source)[0]?.fixes ?? [];
    expect(keep && mended(source, keep)).toContain("\nwhen: June 23, 2021 8:30PM EDT\n");
    expect(mendsIt(sessionText({ meeting: "some Friday" }))).toBe("Keep the words, as “when”");
  });

  it("preserves a time without a zone in `when`", () => {
    const source = sessionText({ meeting: "24.06.2021 20:30" });
    expect(mendsIt(source)).toBe("Change to “2021-06-24”, and keep the words as “when”");
    const [fix] = problemsOf(source)[0]?.fixes ?? [];
    expect(fix && mended(source, fix)).toContain('\nmeeting: 2021-06-24\nwhen: "24.06.2021 20:30"\n');
    expect(mendsIt(sessionText({ meeting: "24.06.2021" }))).toBe("Change to “2021-06-24”");
  });

  it("deletes the placeholder `when` once the meeting has a date", () => {
    expect(mendsIt(sessionText({ when: '"not yet known"' }))).toBe("Delete “when”");
  });

  it("reports a date or time that does not exist", () => {
    for (const meeting of ["2021-02-30", "2021-06-24T25:30:00Z"]) {
      expect(problemsOf(sessionText({ meeting })).map(({ message }) => message)).toEqual([
        `"${meeting}" is not a valid date or time.`,
      ]);
    }
  });

  it("renames a synonym to the expected field, and corrects the format of a value", () => {
    for (const [also, name] of [
      ["speaker", "presenter"],
      ["room", "where"],
      ["Duration", "minutes"],
    ]) {
      expect(mendsIt(sessionText({ [also ?? ""]: "60" }))).toBe(`Change to “${name}”`);
    }
    expect(problemsOf(sessionText({ date: "2021-06-24" })), "beside a meeting").toEqual([]);
    const reading = (more: string): string =>
      sessionText({ readings: `\n  - id: one\n    role: primary\n    kind: paper\n    title: One\n    ${more}` });
    expect(mendsIt(reading("authors: Ada Moor, Ben Lim"))).toBe("Change to “[Ada Moor, Ben Lim]”");
    expect(mendsIt(reading("authors: [Ada]\n    link: papers.example/one.pdf"))).toBe(
      "Change to “https://papers.example/one.pdf”",
    );
    expect(mendsIt(reading("authors: [Ada]\n    url: https://papers.example/one.pdf"))).toBe("Change to “link”");
    expect(problemsOf(reading('authors: [Ada]\n    year: "1998"'))).toEqual([]);
    expect(mendsIt(sessionText({ id: "Old Logs" }))).toBe("Change to “old-logs”");
  });

  it("corrects a misspelt value or key", () => {
    const reading = (role: string): string =>
      sessionText({ readings: `\n  - { id: one, role: ${role}, kind: paper, title: One, authors: [Ada] }` });
    expect(mendsIt(reading("chose-one"))).toBe("Change to “choose-one”");
    expect(mendsIt(sessionText({ standfrist: '"Words."' }))).toBe("Change to “standfirst”");
    expect(problemsOf(sessionText({ mood: "cheerful" })), "a field of one's own").toEqual([]);
  });

  it("offers no fix when nothing is similar", () => {
    expect(problemsOf(linking("lab:phlogiston"))[0]?.fixes).toBeUndefined();
    expect(closestMatch("phlogiston", ["paxos", "clocks"])).toBeUndefined();
    expect(closestMatch("paxso", ["paxos", "taxes"])).toBe("paxos");
  });
});

/** Returns the completion labels at the `|` in `marked`. */
function offered(marked: string): readonly string[] {
  return completionsAt(writing(marked)).map(({ label }) => label);
}

function writing(marked: string): CursorContext {
  const source = marked.replace("|", "");
  const before = marked.slice(0, marked.indexOf("|")).split("\n");
  const { season, sessions } = read(source);
  return {
    lines: source.split("\n"),
    line: before.length - 1,
    column: before.at(-1)?.length ?? 0,
    session: sessions[0]?.session,
    season,
    registry: known,
  };
}

const namesOf = (format: Format, ...except: readonly string[]): readonly string[] =>
  format.map(({ name }) => name).filter((name) => !except.includes(name));

describe("completion", () => {
  it("offers the missing fields of a session, a reading or a lab fence", () => {
    expect(offered(sessionText({ sta: "|" }).replace("sta: |", "sta|"))).toEqual(
      namesOf(sessionFieldSpecs, "id", "number", "title", "meeting", "readings", "groups"),
    );
    const rest = namesOf(readingFieldSpecs, "id", "title");
    expect(offered(sessionText({ readings: "\n  - id: one\n    |\n    title: One" }))).toEqual(rest);
    expect(offered(sessionText({ readings: "\n  - id: one\n  - |" }))[0]).toBe("id");
    expect(offered(sessionText({}, "```lab\nlab: paxos\n|\n```\n"))).toEqual([
      "scenario",
      "at",
      "parameters",
      "off",
      "seed",
      "steps",
      "view",
      "caption",
    ]);
  });

  it("offers enum values and simulation ids", () => {
    expect(offered(sessionText({ readings: "\n  - id: one\n    role: |" }))).toEqual([
      "primary",
      "choose-one",
      "related",
    ]);
    expect(offered(sessionText({ readings: "\n  - id: one\n    kind: p|" }))).toContain("podcast");
    expect(offered(sessionText({ labs: "[paxos, |]" }))).toContain("epaxos");
    expect(offered(sessionText({ labs: "\n  - |" }))[0]).toBe("paxos");
  });

  it("completes a link target one segment at a time", () => {
    const at = (link: string): readonly string[] => offered(sessionText({}, `${point("s9.first.1")}\n[x](${link}|)\n`));
    expect(at("")).toEqual(["lab:", "rule:", "turn:", "figure:", "point:", "session:", "reading:"]);
    expect(at("rule:clocks/")).toContain("IR1");
    expect(at("lab:")[0]).toBe("paxos");
    expect(at("lab:paxos/")).toEqual([
      "one-president",
      "two-presidents",
      "one-leader",
      "two-leaders",
      "endless-duel",
      "b3-bites",
      "hostile-messengers",
      "without-b3",
    ]);
    expect(at("lab:paxos/b3-bites#")).toEqual(["president-leaves", "b3-bites", "passed"]);
    expect(at("point:")).toEqual(["s9.first.1"]);
    expect(at("session:").slice(0, 2)).toEqual(["s9", "classics/raft"]);
    expect(at("reading:o")).toEqual(["one"]);
    expect(at("https://")).not.toContain("paxos");
  });

  it("offers scenarios and moments in a lab fence according to the preceding fields", () => {
    expect(offered(sessionText({}, "```lab\nlab: |\n```\n"))[0]).toBe("paxos");
    expect(offered(sessionText({}, "```lab\nlab: paxos\nscenario: |\n```\n"))).toContain("b3-bites");
    expect(offered(sessionText({}, "```lab\nlab: paxos\nscenario: b3-bites\nat: |\n```\n"))).toEqual([
      "president-leaves",
      "b3-bites",
      "passed",
    ]);
  });

  it("offers the fields of a figure fence and the figure names", () => {
    expect(offered(sessionText({}, "```figure\n|\n```\n"))).toEqual(["name", "caption"]);
    expect(offered(sessionText({}, "```figure\nname: st|\n```\n"))).toContain("stripes");
  });

  it("offers question and simulation snippets at the start of a line, and nothing in prose", () => {
    for (const typed of [":::", "::: po", "question", "simulation"]) {
      const found = completionsAt(writing(sessionText({}, `${point("s9.first.1")}\n${typed}|`)));
      expect(found.map(({ label, detail, from }) => [label, detail, from])).toEqual([
        ["Question for the group", "s9.first.2", 0],
        ["Simulation…", undefined, 0],
      ]);
      expect(found.some((each) => each.filterText?.startsWith(typed))).toBe(true);
    }
    const [first] = completionsAt(writing(sessionText({ groups: "[]" }, ":::|")));
    expect([first?.text, first?.additionalEdits?.length], "with its group").toEqual(["::: point s9.questions.1\n", 1]);
    expect(offered(sessionText({}, `${point("s9.first.1")}\nPlain words |`))).toEqual([]);
    expect(offered(sessionText({}, "```js\n[x](lab:|\n```\n"))).toEqual([]);
    expect(offered(sessionText({}, "```js\nquestion|\n```\n"))).toEqual([]);
  });
});

describe("hover", () => {
  it("identifies the field under the cursor, and describes a link's target", () => {
    expect(fieldAtCursor(writing(sessionText({ standfirst: '"|W"' })))?.name).toBe("standfirst");
    expect(fieldAtCursor(writing(sessionText({ readings: "\n  - id: one\n    ro|le: primary" })))?.name).toBe("role");
    expect(fieldAtCursor(writing(sessionText({}, "No|te: this is text.\n")))).toBeUndefined();
    const on = (link: string): string | undefined =>
      linkAtCursor(writing(sessionText({}, point("s9.first.1", `[x](${link}|)`))))?.description;
    expect(on("lab:paxos/b3-bites#passed")).toBe("Paxos: b3 bites: passed");
    expect(on("reading:one")).toBe("One");
  });
});

describe("front matter format", () => {
  it("matches the shipped JSON schema", async () => {
    await expect(`${JSON.stringify(sessionSchema(), null, 2)}\n`).toMatchFileSnapshot(
      "../../../media/session.schema.json",
    );
  });

  it("declares no field that the parser ignores", () => {
    const invalid = "{ not: valid }";
    const reading = { id: "one", role: "primary", kind: "paper", title: "One", authors: "[Ada]" };
    const mentions = (name: string, text: string) =>
      problemsOf(text).some(({ message }) => message.includes(`"${name}"`));
    expect(
      namesOf(sessionFieldSpecs).filter((name) => !mentions(name, sessionText({ meeting: "", [name]: invalid }))),
    ).toEqual([]);
    for (const name of namesOf(readingFieldSpecs)) {
      const fields = Object.entries({ ...reading, [name]: invalid }).map((pair) => pair.join(": "));
      expect(mentions(name, sessionText({ readings: `\n  - { ${fields.join(", ")} }` })), name).toBe(true);
    }
  });

  it("agrees with the parser on required fields and allowed values", () => {
    for (const { name, need } of sessionFieldSpecs as Format) {
      const missed = problemsOf(sessionText({ [name]: undefined })).some(({ message }) =>
        message.includes(`no "${name}"`),
      );
      expect(missed, name).toBe(need === "required");
    }
    for (const { name, options = [] } of readingFieldSpecs as Format) {
      for (const option of options) {
        const fields = { id: "one", role: "primary", kind: "paper", title: "One", authors: "[Ada]", [name]: option };
        expect(
          problemsOf(
            sessionText({
              readings: `\n  - { ${Object.entries(fields)
                .map((pair) => pair.join(": "))
                .join(", ")} }`,
            }),
          ),
        ).toEqual([]);
      }
    }
  });
});

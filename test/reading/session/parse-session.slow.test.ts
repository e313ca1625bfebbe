// The problems reported for a faulty session file, and how much of the session is still recovered.
import { describe, expect, it } from "vitest";
import { maxSourceLength } from "#reading/markdown/yaml/front-matter";
import { readSeason } from "#reading/season/read-season";
import { known } from "./known-labs";
import { parse, sessionText, told } from "./session-text";

describe("valid session file", () => {
  it("parses the fields, readings, groups and points without problems", () => {
    const { session, problems } = parse(sessionText());
    expect(problems).toEqual([]);
    expect(session).toMatchObject({
      id: "s9",
      number: 9,
      title: "A test of time",
      meeting: "2021-06-24T00:30:00Z",
      open: false,
      readings: [{ id: "one", role: "primary", kind: "paper", title: "One", authors: ["Ada"], year: 1998, line: 6 }],
      groups: [{ id: "first", title: "The First", line: 8 }],
      points: [{ id: "s9.first.1", group: "first", text: "Is it?", line: 10 }],
    });
  });

  it("accepts CRLF line endings and a byte order mark", () => {
    const { session, problems } = parse(`\uFEFF${sessionText().replaceAll("\n", "\r\n")}`);
    expect(problems).toEqual([]);
    expect(session.points).toMatchObject([{ id: "s9.first.1", text: "Is it?", line: 10 }]);
  });
});

describe("front matter errors", () => {
  it("reports only YAML errors for an unclosed quote, and keeps the id and the body", () => {
    const parsed = parse('---\nid: s9\ntitle: "unfinished\nnumber: 9\n---\n\n## Something to read\n\nWords.\n');
    expect(parsed.problems.every(({ message }) => message.startsWith("Invalid YAML"))).toBe(true);
    expect(parsed.problems.length).toBeGreaterThan(0);
    expect(parsed.session.id).toBe("s9");
    expect(parsed.session.body).toContain("Words.");
  });

  it("suggests quotation marks for a title that contains a colon", () => {
    expect(parse("---\ntitle: Paxos: a story\n---\n").problems[0]?.message).toBe(
      "Invalid YAML: put quotation marks around a value that contains a colon.",
    );
  });

  it.each([
    ["an earlier unclosed list", "labs: [paxos\ntitle: Intact\nnumber: 4\n", "Intact", 4],
    ["an earlier unclosed quote", 'id: "m\ntitle: Intact\nnumber: 4\n', "Intact", 4],
    ["a later broken list", "title: Intact\nnumber: 4\nreadings:\n  - {id: [}\n", "Intact", 4],
    ["a stray line between the fields", "title: Intact\n}}}\nnumber: 4\n", "Intact", 4],
    ["a colon in the title", "title: Paxos: a story\nnumber: 4\n", "Paxos: a story", 4],
    ["an unclosed quote in the title", 'title: "Half quoted\nnumber: 4\n', "Half quoted", 4],
  ])("recovers the title and number despite %s", (_, yaml, title, number) => {
    const { session, problems } = parse(`---\n${yaml}---\n## A section\n`, "7-test.md");
    expect([session.title, session.number]).toEqual([title, number]);
    expect(problems.map(({ message }) => message).join()).toContain("Invalid YAML");
  });

  it("reports each YAML mistake once, without follow-on errors", () => {
    const readings =
      "\n  - id: one\n\trole: primary\n    kind: paper\n    title: One\n    authors: [Ada]\n    year: 1998";
    expect(told(parse(sessionText({ readings, minutes: "*" })))).toEqual([
      "8: Invalid YAML: Tabs are not allowed as indentation.",
      expect.stringMatching(/^15: Invalid YAML/),
    ]);
  });

  it("takes a missing title from the first heading, then from the file name", () => {
    expect(parse("## Something to read\n").session.title).toBe("Something to read");
    expect(parse("Words.", "folder/9-test.md").session).toMatchObject({ title: "9-test", id: "9-test", number: 9 });
  });

  it("reports missing or unclosed front matter", () => {
    expect(told(parse("Words."))[0]).toMatch(/^1: This file has no front matter\./);
    expect(told(parse("---\nid: s9\n"))[0]).toMatch(/^1: The front matter is not closed\./);
    expect(told(parse("---"))).toEqual([expect.stringMatching(/^1: The front matter is not closed\./)]);
  });

  it.each([
    ["the opening delimiter is missing", (text: string) => text.slice(4), "1: Add a line “---” above the first field"],
    [
      "the closing delimiter is missing",
      (text: string) => text.replace("\n---\n", "\n\n"),
      "1: The front matter is not closed",
    ],
    ["blank lines precede it", (text: string) => `\n\n${text}`, "1: Delete the blank lines"],
  ])("reports the problem but still parses the front matter when %s", (_, edit, says) => {
    const text = edit(sessionText({}, "\n## Why\n\n::: point s9.first.1\nIs it?\n:::\n"));
    const { session, problems } = parse(text);
    expect(told({ problems })).toEqual([expect.stringContaining(says)]);
    expect([session.id, session.title, session.readings.length]).toEqual(["s9", "A test of time", 1]);
    expect([session.sections[0]?.line, session.points[0]?.line].map((line) => text.split("\n")[line ?? 0])).toEqual([
      "## Why",
      "::: point s9.first.1",
    ]);
    const [{ line = 0, text: mark = "" } = {}] = problems[0]?.fixes?.[0]?.edits ?? [];
    if (mark !== "") expect(told(parse(text.split("\n").toSpliced(line, 0, "---").join("\n")))).toEqual([]);
  });

  it("reports a missing or wrongly typed field on its line", () => {
    const fields = { number: "nine", meeting: "24 June 2021", title: undefined, readings: "one" };
    expect(told(parse(sessionText(fields)))).toEqual([
      '2: This session has no "title". Add it.',
      '3: "number" must be a whole number.',
      '4: Write the date and time with a time zone, for example "2021-06-24T00:30:00Z" or "2021-06-24T02:30+02:00".',
      '5: "readings" must be a list.',
    ]);
  });

  it("keeps the valid fields of a partly invalid reading", () => {
    const parsed = parse(
      sessionText({
        readings:
          "\n  - { id: one, role: main, kind: scroll, title: One, authors: Ada, link: 'javascript:alert(1)' }\n  - Two",
      }),
    );
    expect(told(parsed)).toEqual([
      '7: "role" must be one of primary, choose-one, related.',
      '7: "kind" must be one of paper, article, podcast, lecture, documentation.',
      '7: "authors" must be a list.',
      "7: A reading's link must be a web address that begins with http:// or https://.",
      '8: Each entry of "readings" must be a set of fields.',
    ]);
    expect(parsed.session.readings).toEqual([
      { id: "one", role: "related", kind: "paper", title: "One", authors: [], line: 6 },
    ]);
  });

  it("keeps `link` and `pdf` separate, and defaults `link` to the PDF", () => {
    const page = "https://example.org/about";
    const pdf = "https://example.org/paper.pdf";
    const reading = (id: string, more: string): string =>
      `\n  - { id: ${id}, role: primary, kind: paper, title: T, authors: [Ada], ${more} }`;
    const { session } = parse(
      sessionText({ readings: reading("both", `link: "${page}", pdf: "${pdf}"`) + reading("file", `pdf: "${pdf}"`) }),
    );
    expect(session.readings).toMatchObject([
      { link: page, pdf },
      { link: pdf, pdf },
    ]);
  });

  it("reports excessive nesting with a clear message", () => {
    expect(told(parse(`---\nid: ${"[".repeat(20_000)}\n---\n`))[0]).toMatch(/^2: These fields are nested too deeply/);
  });

  it("does not expand YAML aliases, even exponentially nested ones", () => {
    const levels = Array.from(
      { length: 12 },
      (_, level) => `l${level + 1}: &l${level + 1} [${Array.from({ length: 9 }, () => `*l${level}`).join(", ")}]`,
    );
    const parsed = parse(`---\nl0: &l0 [x]\n${levels.join("\n")}\ntitle: *l12\nstandfirst: *l12\n---\n`);
    expect(told(parsed)).toContain('15: "title" refers to another field. Write its value here instead.');
    expect(parsed.session.title).toBe("9-test");
  });
});

describe("Git conflict markers", () => {
  const point = "::: point s9.first.1\nIs it?\n:::\n";
  const conflict = (mine: string, theirs: string, base = ""): string =>
    `<<<<<<< HEAD\n${mine}${base}=======\n${theirs}>>>>>>> branch\n`;

  it.each(["", "||||||| 1c2d\nIs?\n"])("reports each conflict once, and parses the first version", (base) => {
    const text = sessionText(
      {},
      `Before.\n\n${point.replace("Is it?\n", conflict("Is it?\n", "Was it?\n", base))}`,
    ).replace("title: A test of time\n", conflict("title: A test of time\n", "title: Another\n"));
    const { session, problems } = parse(text);
    expect(problems.map(({ line, message }) => [text.split("\n")[line], message.slice(0, 28)])).toEqual([
      ["<<<<<<< HEAD", "Unresolved Git conflict up t"],
      ["<<<<<<< HEAD", "Unresolved Git conflict up t"],
    ]);
    expect(session.title).toBe("A test of time");
    expect(session.points.map(({ text: claim, line }) => [claim, text.split("\n")[line]])).toEqual([
      ["Is it?", "::: point s9.first.1"],
    ]);
  });

  it("ignores conflict markers inside a code block", () => {
    expect(told(parse(sessionText({}, `${point}\n\`\`\`\n${conflict("a\n", "b\n")}\`\`\`\n`)))).toEqual([]);
  });
});

describe("duplicate ids", () => {
  it("reports duplicate readings, groups and points, and keeps the first point", () => {
    const one = "{ id: one, role: primary, kind: paper, title: One, authors: [Ada] }";
    const parsed = parse(
      sessionText(
        {
          readings: `\n  - ${one}\n  - ${one}`,
          groups: "\n  - { id: first, title: The First }\n  - { id: first, title: Again }",
        },
        "::: point s9.first.1\nA\n:::\n\n::: point s9.first.1\nB\n:::\n",
      ),
    );
    expect(told(parsed)).toEqual([
      '8: The reading "one" is already on line 7. Choose a unique id.',
      '11: The group "first" is already on line 10. Choose a unique id.',
      '17: The point "s9.first.1" is already on line 13. Choose a unique id.',
    ]);
    expect(parsed.session.points.map(({ text }) => text)).toEqual(["A"]);
  });
});

describe("discussion points", () => {
  const bodies: readonly (readonly [string, string, RegExp])[] = [
    ["in an undeclared group", "::: point s9.second.1\nA\n:::\n", /^11: The group "second" is not declared\./],
    ["with a malformed id", "::: point first\nA\n:::\n", /^11: "first" is not a point's id\./],
    ["that are not closed", "::: point s9.first.1\nA\n", /^11: The point "s9.first.1" is not closed\./],
    ["that are empty", "::: point s9.first.1\n:::\n", /^11: The point "s9.first.1" is empty\./],
    [
      "with an unknown parent",
      "::: point s9.first.1 under=s9.first.7\nA\n:::\n",
      /^11: "s9.first.1" belongs under "s9.first.7"/,
    ],
    ["with a misspelt block name", "::: ponit s9.first.1\nA\n:::\n", /^11: Unknown block "ponit"\./],
  ];
  it.each(bodies)("reports points %s on their line", (_name, body, message) => {
    const found = told(parse(sessionText({}, body)));
    expect(found).toEqual([expect.stringMatching(message)]);
  });

  it("ends an unclosed point at the next point or section", () => {
    const { session } = parse(
      sessionText({}, "::: point s9.first.1\nA\n\n::: point s9.first.2\nB\n\n## After\n\nText\n"),
    );
    expect(session.points.map(({ text }) => text)).toEqual(["A", "B"]);
    expect(session.sections).toMatchObject([{ title: "After", level: 2, line: 16 }]);
  });
});

it("a deeply nested list does not swallow the points after it", () => {
  const list = Array.from({ length: 40 }, (_, level) => `${"  ".repeat(level)}- level ${level}`).join("\n");
  const point = "::: point s9.first.1\nIs it?\n:::\n";
  const { session, problems } = parse(sessionText({}, `${list}\n\nBelow.\n\n${point}`));
  expect([problems, session.points.map(({ text }) => text)]).toEqual([[], ["Is it?"]]);
});

describe("links and embedded simulations", () => {
  const point = "::: point s9.first.1\nA\n:::\n";
  it("reports an unknown simulation, scenario or moment at its position, and lists the alternatives", () => {
    const body =
      `${point}\nOne [a](lab:nothing) and\n[b](lab:paxos/nowhere), [c](lab:paxos/one-president#never).\n\n` +
      "[fine](lab:paxos/one-president#12), [other](lab:clocks/three-ask), [d](lab:paxos#chosen)\n";
    const parsed = parse(sessionText({}, body));
    expect(told(parsed)).toEqual([
      '15: Unknown simulation "nothing".',
      '16: The simulation "paxos" has no scenario "nowhere"; it has one-president, two-presidents, one-leader, two-leaders, endless-duel, b3-bites, hostile-messengers, without-b3.',
      '16: The scenario "one-president" has no moment "never"; it has next-ballot, promised, chosen, passed.',
      '18: Name a scenario of "paxos" before the moment.',
    ]);
    expect(parsed.problems[0]).toMatchObject({ from: 8, to: 19 });
    expect(parsed.session.labLinks[3]?.reference).toEqual({ lab: "paxos", scenario: "one-president", step: 12 });
  });

  it("reports links with an unsupported target", () => {
    const body = `${point}\n[a](javascript:alert(1)) [b](../other.md) [c](data:text/html,x)\n`;
    expect(told(parse(sessionText({}, body)))).toEqual(
      ["javascript:alert(1)", "../other.md", "data:text/html,x"].map((href) =>
        expect.stringContaining(`15: This link cannot be opened. Instead of “${href}” use a web address`),
      ),
    );
  });

  it("reports errors in a lab fence on the line of the fence or the field", () => {
    const body = `${point}\n\`\`\`lab\nlab: paxos\nscenario: gone\n\`\`\`\n\n\`\`\`lab\nscenario: [\n\`\`\`\n\n\`\`\`lab\nat: 3\n\`\`\`\n`;
    const messages = told(parse(sessionText({}, body)));
    expect(messages[0]).toMatch(/^15: The simulation "paxos" has no scenario "gone"/);
    expect(messages[1]).toMatch(/^2[12]: Invalid YAML/);
    expect(messages[2]).toMatch(/^25: This simulation has no "lab"/);
  });

  it("reports extra words after a fence's language, and shows the correct form", () => {
    const fences = (info: string): readonly string[] =>
      told(parse(sessionText({}, `${point}\n\`\`\`${info}\n\`\`\`\n`)));
    expect(fences("lab paxos")).toEqual([
      '15: This is shown as code. Write "lab" on its own after the backticks, and on the next line "lab: paxos".',
    ]);
    expect(fences("Figure ballots")).toEqual([expect.stringContaining('on the next line "name: ballots"')]);
    expect(fences("labels")).toEqual([]);
  });

  it("accepts a known simulation in `labs`, and reports an unknown one", () => {
    expect(told(parse(sessionText({ labs: "[clocks]" }, `${point}\n[a](lab:clocks)\n`)))).toEqual([]);
    expect(told(parse(sessionText({ labs: "[cloks]" }, point)))).toEqual(['10: Unknown simulation "cloks".']);
  });

  it("validates links to other sessions against the season", () => {
    const links = `${point}\n[a](point:s8.first.1) [b](session:s8) [c](reading:two)\n[d](point:s8.first.9) [e](session:s7) [f](reading:one)\n`;
    const other = sessionText(
      { id: "s8", number: "8", readings: "\n  - { id: two, role: primary, kind: paper, title: Two, authors: [] }" },
      "::: point s8.first.1\nA\n:::\n",
    );
    const { sessions } = readSeason(
      undefined,
      "season",
      [
        { fileName: "9-nine.md", source: sessionText({}, links) },
        { fileName: "8-eight.md", source: other },
      ],
      known,
    );
    expect(sessions.map(({ session, problems }) => [session.id, told({ problems })])).toEqual([
      ["s8", []],
      ["s9", ['16: There is no point "s8.first.9" in this season.', '16: There is no session "s7" in this season.']],
    ]);
  });

  it("reports two sessions with the same id or number", () => {
    const { sessions } = readSeason(
      undefined,
      "season",
      ["a.md", "b.md"].map((fileName) => ({ fileName, source: sessionText() })),
      known,
    );
    expect(told(sessions[1] ?? { problems: [] })).toEqual([
      '1: The id "s9" is already used by a.md. Choose another one.',
      "1: The number 9 is already used by a.md. Choose another one.",
    ]);
  });
});

describe("five-megabyte session file", () => {
  const long = sessionText(
    {},
    "Words and [links](lab:paxos/one-president#chosen) and *more* words.\n\n".repeat(75_000),
  );
  it("is truncated, with a single problem that says so", () => {
    expect(long.length).toBeGreaterThan(5_000_000);
    const { session, problems } = parse(long);
    expect(
      problems.map(({ line }) => line),
      "nothing is said of points that may be in the rest",
    ).toEqual([0]);
    expect(problems[0]?.message).toMatch(
      /^This file is too long\. Only the first 300,000 of its 5,\d\d\d,\d\d\d characters are shown\./,
    );
    expect(session.title).toBe("A test of time");
    expect(session.body.length).toBeLessThan(maxSourceLength);
  });
});

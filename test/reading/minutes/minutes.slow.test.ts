// Minutes and questions are written into a session's file without disturbing the rest of it.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hasMinutes, minutesAnchorOf } from "#reading/minutes/minutes-section";
import { asStored, mergeMinutes, noMinutes, readMinutes } from "#reading/minutes/minutes";
import { splitMinutes, withMinutesSection, writeMinutes } from "#reading/minutes/write-minutes";
import { quoted, setField } from "#reading/session/edit-front-matter";
import { parseSession } from "#reading/session/parse-session";
import { renderMarkdown } from "#reading/render/markdown";
import { known } from "../session/known-labs";

const file = (fields = "", body = ""): string =>
  `---\nid: s4\nnumber: 4\ntitle: Time\n${fields}when: soon\nreadings: []\n---\n${body}`;
const parsed = (source: string) => parseSession(source, "4-time.md", known);
const parse = (source: string) => parsed(source).session;
const one = { id: "s4.members.1", text: "Why wait?" } as const;
const two = { id: "s4.members.2", text: "How long?" } as const;
const write = (source: string, question: { id: string; text: string }, text: string, base = ""): string =>
  writeMinutes(source, { question, text, answered: false, base: { text: base, answered: false } });

describe("minutes", () => {
  it("add their section, and remove it again with the last entry", () => {
    const written = write(file(), one, "- Clocks drift.\n");
    expect(written).toBe(`${file()}\n## Minutes\n\n<!-- point: s4.members.1 -->\n### Why wait?\n\n- Clocks drift.\n`);
    expect(write(written, one, "", "- Clocks drift.")).toBe(file());
  });

  it("keep hand-written minutes, later sections and CRLF line endings", () => {
    const source = file("", "## Minutes\n\nPresent: six.\n\n### How long\n\n- 7 ms\n\n## Links\n\nNone.\n").replaceAll(
      "\n",
      "\r\n",
    );
    const written = write(source, one, "- Drift");
    expect(readMinutes(written, [one, two])).toEqual({
      [one.id]: { text: "- Drift", answered: false },
      [two.id]: { text: "- 7 ms", answered: false },
    });
    expect(written).toMatch(/Present: six\.[^]*- Drift\r\n\r\n## Links\r\n\r\nNone\.\r\n$/);
    expect(written).not.toMatch(/[^\r]\n/);
  });

  it("merge line by line with an outside edit, and keep both versions of a line that both sides changed", () => {
    const theirs = write(file(), one, "- a\n- b, said Ife\n- c");
    const merged = write(theirs, one, "- a\n- b, roughly\n- d", "- a\n- b");
    expect(readMinutes(merged, [one])[one.id]?.text.split("\n").toSorted()).toEqual([
      "- a",
      "- b, roughly",
      "- b, said Ife",
      "- c",
      "- d",
    ]);
    expect(write(merged, one, "- a\n- b, roughly\n- d", "- a\n- b")).toBe(merged);
  });

  it.each([
    // In the base, in our edit, in the file, and in the result.
    [false, true, false, true],
    [false, false, true, true],
    [true, false, true, false],
    [true, true, false, false],
  ])("that were answered: %s, are in our edit: %s and in the file: %s, end up answered: %s", (...flags) => {
    const [base, ours, theirs, merged] = flags.map((answered) => ({ text: "- a", answered }));
    expect(mergeMinutes(base!, ours!, theirs!)).toEqual(merged);
  });

  it.each([
    ["we changed nothing", "a|b", "a|b", "b|a", "b|a"],
    ["only we changed the order", "a|b", "b|a", "a|b", "b|a"],
    ["each removed a line", "a|b|c", "b|c", "a|b", "b"],
    ["we removed one of two equal lines", "a|a", "a", "a|a|b", "a|b"],
    ["we repeated a line", "a", "a|a", "b|a", "b|a|a"],
    ["both repeated a line", "a", "a|a", "a|a|a", "a|a|a"],
    ["we removed a line that they repeated", "a|b", "b", "a|a|b", "a|a|b"],
    ["both added the same line", "a", "a|b", "a|b|c", "a|b|c"],
    ["we added lines in the middle", "a|d", "a|b|c|d", "z|a|d", "z|a|b|c|d"],
    ["we cleared what they added to", "a", "", "a|b", "b"],
  ])("are merged in order when %s", (_, ...texts) => {
    const [base, ours, theirs, merged] = texts.map((text) => ({ text: text.replaceAll("|", "\n"), answered: false }));
    expect(mergeMinutes(base!, ours!, theirs!)).toEqual(merged);
  });

  it("stay in their subsection whatever is typed", async () => {
    const line = fc.constantFrom(
      "## Next",
      "### Sub",
      "# Top",
      "```",
      "~~~js",
      "::: point s4.x.1",
      ":::",
      "<!-- point: s4.members.2 -->",
      "---",
      "===",
      "text",
      "- item",
      "-",
      "",
    );
    const before = write(write(file(), one, "x"), two, "- Kept");
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 6 }), (lines) => {
        const typed = ["First", ...lines].join("\n");
        const written = write(before, one, typed, "x");
        expect(readMinutes(written, [one, two])).toEqual({
          [one.id]: asStored({ text: typed, answered: false }),
          [two.id]: { text: "- Kept", answered: false },
        });
        expect(
          parse(written)
            .sections.filter(({ level }) => level < 4)
            .map(({ title }) => title),
        ).toEqual(["Minutes", "Why wait?", "How long?"]);
      }),
      { seed: 55, numRuns: 300 },
    );
  });

  it("belong to their own question after any edits, even if others have the same wording", async () => {
    const questions = [one, two, { id: "s4.guests.1", text: one.text }, { id: "s4.guests.2", text: "why wait" }];
    const edit = fc.tuple(fc.constantFrom(...questions), fc.constantFrom("", "- a", "- b"));
    await fc.assert(
      fc.property(fc.array(edit, { maxLength: 8 }), (edits) => {
        const typed = new Map<string, string>();
        let source = file();
        for (const [question, text] of edits) {
          source = write(source, question, text, typed.get(question.id));
          typed.set(question.id, text);
        }
        const minutes = readMinutes(source, questions);
        expect(questions.map(({ id }) => minutes[id]?.text ?? "")).toEqual(
          questions.map(({ id }) => typed.get(id) ?? ""),
        );
      }),
    );
  });

  const render = (source: string): string =>
    renderMarkdown(parse(source).body, { groups: [], registry: known, home: () => undefined });

  it.each([
    "2*f*3",
    "(n-1)*(f+1)*2",
    "log[i](term)",
    "log[next[i]](entry.term)",
    "[Mei]: agreed",
    "a ![b](c)",
    "# of nodes matters",
  ])("show %s as typed, on a line of its own", (line) => {
    const source = write(file(), one, `${line}\nSecond\nThird`);
    expect(render(source)).toContain(`>${line}<br>\nSecond<br>\nThird</p>`);
    expect(parsed(source).problems).toEqual([]);
  });

  it("keep deliberate Markdown, and let hand-written paragraphs flow", () => {
    const typed = "- **Safe**, `2*f*3`, [proof](https://a.example) ![Board](s4/board.jpg)";
    expect(render(write(file("", "## Minutes\n\nWrapped\nby hand.\n"), one, typed))).toMatch(
      /Wrapped\nby hand[^]*<li[^]*<strong>Safe<.*<code>2\*f\*3<.*href="https:.*<img/,
    );
  });

  it("record that a question was answered", () => {
    const written = writeMinutes(file(), { question: one, text: "", answered: true, base: noMinutes });
    expect(readMinutes(written, [one])).toEqual({ [one.id]: { text: "", answered: true } });
  });
});

it("sets, replaces and removes the slides", () => {
  const replaced = ["a.pdf", "s4/talk: #1.pdf"].reduce((text, path) => setField("slides", quoted(path))(text), file());
  expect(parse(replaced).slides).toBe("s4/talk: #1.pdf");
  expect(setField("slides", undefined)(replaced)).toBe(file());
});

it.each(["1. ```sh\n   make\n   ```", "```\nleft open", "## Minutes (8 October)"])(
  "minutes that are saved twice below %j have one section, and can be read back",
  (above) => {
    const question = { id: "p", text: "Why?" };
    const first = { text: "- a", answered: false };
    const second = { text: "- a\n- b", answered: false };
    const once = writeMinutes(`${above}\n`, { ...first, question, base: noMinutes });
    const twice = writeMinutes(once, { ...second, question, base: first });
    expect(twice.match(/## Minutes/g)).toHaveLength(1);
    expect(readMinutes(twice, [question])).toEqual({ p: second });
  },
);

it("two sets of minutes become one that has every line, and the session's other sections stay", () => {
  const own = `Before.\n\n## Minutes (8 May)\n\nPresent: six.\n\n### By hand\n\n- h\n`;
  const { minutes, rest } = splitMinutes(write(write(file("", own), one, "- a\n- b"), two, "- c"));
  expect(rest).toBe(file("", "Before.\n"));
  expect(withMinutesSection("", minutes)).toBe(minutes);
  const merged = withMinutesSection(write("", one, "- a\n- z"), minutes);
  const entries = readMinutes(merged, [one, two, { id: "h", text: "By hand" }]);
  expect(Object.values(entries).map(({ text }) => text.split("\n").toSorted())).toEqual([
    ["- a", "- b", "- z"],
    ["- c"],
    ["- h"],
  ]);
  expect(merged.match(/^## .*|Present.*/gm)).toEqual(["## Minutes", "Present: six."]);
  expect(withMinutesSection(merged, minutes)).toBe(merged);
});

it.each([
  "# Minutes\n\n## Decisions\n\n- a\n",
  "## Minutes\n\n## Budget\n\n- a\n",
  "## Minutes\n\n::: point s4.g.1\nWhy?\n:::\n\n- a\n",
])("the heading of %j is not taken from the text below it", (source) =>
  expect(splitMinutes(source)).toEqual({ minutes: "", rest: source }),
);

it.each([
  ["Minutes (8 October)", "section-minutes-8-october"],
  ["Minutes of the meeting", "section-minutes-of-the-meeting"],
  ["Failover: minutes, not hours", "section-minutes"],
  ["Why the minutes of downtime matter", "section-minutes"],
  ["Minutes of downtime", "section-minutes"],
])("after a section called “%s”, minutes are written to %s and found there", (title, anchor) => {
  const session = parse(write(file("", `## ${title}\n\nWords.\n`), one, "- Drift"));
  expect([minutesAnchorOf(session), hasMinutes(session)]).toEqual([anchor, true]);
});

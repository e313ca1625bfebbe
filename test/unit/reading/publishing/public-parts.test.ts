// What each way out keeps of fields, links, notes, briefs and minutes. "qq" marks a private word.
import { describe, expect, it } from "vitest";
import type { Note } from "../../../../src/reading/model/note";
import { findContactDetails } from "../../../../src/reading/publishing/contact-details";
import { noteLinkLabel } from "../../../../src/reading/publishing/note-link-labels";
import { isMarkedPrivate } from "../../../../src/reading/publishing/privacy";
import {
  markdownTextsOf,
  publicProblems,
  withoutPrivateFields,
  withoutPrivateParts,
} from "../../../../src/reading/publishing/private-fields";
import { withoutPrivateText } from "../../../../src/reading/publishing/private-text";
import { publicBrief } from "../../../../src/reading/export/public-brief";
import { nothingKnown, withoutWithheldContext } from "../../../../src/reading/publishing/withheld-passages";
import { hasBegun } from "../../../../src/reading/publishing/public-minutes";
import { publicNotes } from "../../../../src/reading/publishing/public-notes";
import { isLeftOpen, minuteLines } from "../../../../src/reading/meeting/public-recap";
import { parse, sessionText } from "../session/session-text";

const blank = { id: "n-1", kind: "note", done: false, target: { session: "s" }, created: "", modified: "" } as const;
const note = (body: string, fields: Partial<Note> = {}): Note => ({ ...blank, body, ...fields });
const on = (exact: string, prefix = "", suffix = ""): Pick<Note, "target"> => ({
  target: { session: "s", quote: { exact, prefix, suffix, start: 3 } },
});

it.each(["https://corp.example.org/a", "https://files.corp/a", "415 555 0100"])("%s is a contact detail", (detail) =>
  expect(findContactDetails(`See ${detail} today`)).toEqual([detail]),
);

it.each([
  ["jo@a.example", ["jo@a.example"]],
  ["+49 30 12-3456", ["+49 30 12-3456"]],
  ["+49 30-12 3456", ["+49 30-12 3456"]],
  ["@jo at https://a.example/b", []],
  ["01/02/2027 1030, 1/02/2027 1030 or 01-2-2027 1030", []],
])("the contact details in %j are %j", (text, details) => expect(findContactDetails(text)).toEqual(details));

describe("front matter", () => {
  it.each([
    ["its id", "  - text: qq\n    id: 'qq #private'\n    more: qq\n"],
    ["its question", "  - text: qq\n    ask: 'qq #private'\n"],
    ["a switch on its last line", "  - text: qq\n    private: true\n"],
    ["a list of tags", "  - text: qq\n    tags: [private]\n"],
  ])("loses the entry that is private by %s", (_, entry) =>
    expect(withoutPrivateFields(`list:\n${entry}  - id: b\n`)).toBe("list:\n  - id: b\n"),
  );

  it.each([
    ["an entry that starts below its dash", "list:\n  -\n    id: 'qq #private'\n    more: qq\n", "list:\n  -\n"],
    ["a field whose value starts below it", "qq:\n  'qq #private'\nyear: 1998\n", "year: 1998\n"],
    ["a nested field below a tag", "venue:\n  #private\n  city: qq\n  year: 1998\n", "venue:\n  year: 1998\n"],
    ["an entry whose second line is tagged", "list:\n  - a\n  - 'qq\n    qq #private'\n", "list:\n  - a\n"],
    [
      "a title that names no entry",
      "venue:\n  title: 'qq #private'\n  city: a\n  year: 1998\n",
      "venue:\n  city: a\n  year: 1998\n",
    ],
  ])("loses exactly %s", (_, yaml, kept) => expect(withoutPrivateFields(yaml)).toBe(kept));

  it("loses a question's evidence as a whole, and only if it is private", () => {
    const question = (lab: string): string => `check:\n  - ask: Why?\n    lab: '${lab}'\n    caption: qq\n`;
    expect(withoutPrivateFields(question("qq #private"))).toBe("check:\n  - ask: Why?\n");
    expect(withoutPrivateFields(question("private-keys"))).toBe(question("private-keys"));
  });

  it("loses a comment in a value", () => expect(withoutPrivateFields("title: a %%qq%%\n")).toBe('title: "a"\n'));

  it("loses the name of another file's private heading", () => {
    const source = '---\nstandfirst: "See [this](2.md#qq) and [that](2.md#open)"\n---\n';
    expect(withoutPrivateParts(source, { headings: ["qq"] })).toBe(source.replace("#qq", ""));
    expect(withoutPrivateParts(source)).toBe(source);
  });

  it("loses the heading of a vault's link that stands beside a plain one", () => {
    const source = '---\nstandfirst: "See [[Boats]] and [[Diary#qq]]"\n---\n';
    expect(withoutPrivateParts(source)).toBe(source.replace("#qq", ""));
  });

  it("is searched for links apart from the body, with each value as it is written", () =>
    expect(markdownTextsOf("---\nid: 007\n---\nBoats")).toEqual(["Boats", "id", "007"]));
});

it("reports no problem that could quote a private line", () => {
  const source = sessionText({}, "Open\n\n- qq #private\n");
  const problemOn = (text: string) =>
    ({ line: source.split("\n").indexOf(text), message: "Wrong", severity: "warning" }) as const;
  const problems = [problemOn("Open"), problemOn("- qq #private")];
  expect(publicProblems(problems, source, parse(source).session)).toEqual([problemOn("Open")]);
});

it.each(["r", "007"])("withholds the section of the reading %s, which only the front matter tags", (id) => {
  const source = `---\nreadings:\n  - id: ${id}\n    private: true\n---\n<!-- reading: ${id} -->\n## qq\n`;
  expect(withoutPrivateParts(source)).not.toContain("qq");
});

describe("a link", () => {
  it.each([
    ["[[notes#^n-abc|qq]]", "[[notes#^n-abc|note]]"],
    ["[[notes#^n-abc|note on p. 12]]", "[[notes#^n-abc|note on p. 12]]"],
    ["[[notes#qq]]", "[[notes]]"],
    ["[[notes#qq|our plans]]", "[[notes|our plans]]"],
    ["`code` [[notes#qq]] `code`", "`code` [[notes]] `code`"],
    ["` [[notes#qq]]", "` [[notes]]"],
  ])("%s becomes %s in a text without any tag", (written, published) =>
    expect(withoutPrivateText(written)).toBe(published),
  );

  it("loses a private heading, whether it is in this file or another", () => {
    expect(withoutPrivateText('[this](2.md#qq "A title")', { headings: ["qq"] })).toBe("[this](2.md)");
    const published = withoutPrivateText("[this](#qq) [that](2.md#open)\n\n## qq #private\n");
    expect(published.trim()).toBe("this [that](2.md#open)");
  });

  it("to a note is labelled by the note's page", () =>
    expect(noteLinkLabel({ citation: { reading: "r", page: "12", quotation: "qq" } })).toBe("note on p. 12"));
});

describe("a note", () => {
  it.each([
    ["file", true],
    ["passage", false],
    ["note above", false],
    ["other mark", false],
  ] as const)("that its %s covers counts as marked by the reader: %s", (coveredBy, isMarked) =>
    expect(isMarkedPrivate(note("", { coveredBy }))).toBe(isMarked),
  );

  it("keeps its passage, but not the marked text around it", () =>
    expect(withoutWithheldContext(on("a", "qq #private ", " qq"), nothingKnown)).toEqual(on("a")));

  it("keeps the definitions that it needs", () => {
    const kept = note("a[^long] [b]\n\n[^long]: a\n\n[b]: https://a.example");
    expect(publicNotes([kept])).toEqual([kept]);
  });
});

describe("a brief", () => {
  const hidden = "The ledger loses our writes";
  const readings = ["id: one, title: One", "id: two, title: 'qq #private'"]
    .map((fields) => `\n  - { ${fields}, role: primary, kind: paper, authors: [Ada], year: 1998 }`)
    .join("");
  const { session } = parse(sessionText({ readings }, `Leases expire in time.\n\n- ${hidden} #private\n`));
  const briefOf = (...items: readonly { readonly context: string; readonly text: string }[]) => ({
    title: "On qq",
    subtitle: "",
    lists: [{ title: "Notes", items }],
  });

  it("omits and counts the items that are tagged, repeat private text, or have a comment or a private link", () => {
    const kept = [
      { context: "", text: "Leases expire in time." },
      { context: "p. 3", text: "" },
    ];
    const brief = briefOf(
      { context: "", text: "qq #private" },
      { context: "", text: hidden },
      { context: `p. 3 · ${hidden}`, text: "qq" },
      { context: "", text: "Fine. %%qq%%" },
      { context: "“a %%qq%%”", text: "" },
      { context: "", text: "See [[Private/qq]]." },
      ...kept,
    );
    expect(publicBrief(brief, session).lists).toEqual(briefOf(...kept).lists);
    expect(publicBrief(brief, session).subtitle).toBe("Leaves out 6 items that may be private");
  });

  it("loses its title if that may name a private reading", () => {
    expect(publicBrief(briefOf(), session).title).not.toContain("qq");
    expect(publicBrief(briefOf()).title).toBe("On qq");
  });
});

describe("minutes", () => {
  it.each([
    ["2027-03-02T10:00:00Z", "2027-03-02T10:00:00Z"],
    ["2027-03-02", "2027-03-01T10:00:00Z"],
  ])("of a meeting on %s wait until it may have begun, at %s", (meeting, start) => {
    const session = { ...parse(sessionText({}, "Open\n")).session, meeting };
    expect([-1, 0].map((offset) => hasBegun(session, Date.parse(start) + offset))).toEqual([false, true]);
  });

  it("become plain lines, without pictures or markers", () => {
    const minutes = "## Leases\n-\n- 3 - 2 ![a board](board.png)\n\n```lab\nid: paxos\n```\n\n```\nkept\n```";
    expect(minuteLines(minutes).filter((line) => line !== "```")).toEqual(["Leases", "3 - 2", "kept"]);
  });

  it.each([
    ["We disagreed (still open).", true],
    ["We disagreed; still open!", true],
    ["We agreed: still open sockets leak", false],
  ])("that say “%s” leave the question open: %s", (minutes, isOpen) => expect(isLeftOpen(minutes)).toBe(isOpen));
});

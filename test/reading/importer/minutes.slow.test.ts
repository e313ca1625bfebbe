// Minutes, slides, recordings and open slots, in new imports and in seasons that an earlier release imported.
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import { noCorrections } from "#reading/importer/corrections";
import { mergeThreeWay } from "#reading/importer/merge/merge";
import { readGroupPage } from "#reading/importer/read-page";
import { writeGroupPage } from "#reading/importer/write-page";
import { renderMarkdown } from "#reading/render/markdown";
import type { FileAccess } from "#reading/importer/season/file-access";
import { planImport } from "#reading/importer/season/plan";
import { importSource, readPinned } from "#reading/importer/season/source";
import { publicSeason } from "#reading/publishing/privacy";
import { known } from "../session/known-labs";
import { warningsOf } from "./findings";
import { imported, parse } from "./imported";

const notes = `---
title: Harbour Club 2027
weight: 32
---

## Session 1: Logs

**Date**: 3 February 2027

**Questions and Discussion Points:**

Tools
- [Quill](https://example.org/quill): a log viewer
  - It reads Old Logs in New Bottles (2019) slowly
- We also tried Pen

## Session 2: Farewell

**Date**: 10 February 2027

**Projects:**

- We will keep a log

## Session 3: Queues

**Date**: 17 February 2027

**Questions and Discussion Points:**

- Who empties the queue?
`;

const rota = `# Club

| Date | Paper | Slides | Recording |
|---|---|---|---|
| 3 February 2027 | [Old Logs](https://example.org/a.pdf) | [slides](https://example.org/s.pdf) | [video](https://example.org/v) |
| 10 February 2027 | | | |
| 17 February 2027 | [New Queues](https://example.org/b.pdf) | | |
| 24 February 2027 | TBA | | |
`;

describe("a page of minutes", () => {
  const files = imported(notes);
  const { season, sessions } = parse(files);

  it("writes past meetings as Markdown lists, and the coming one as points", () => {
    expect(season.sessions.map(({ points }) => points.length)).toEqual([0, 0, 1]);
    expect(season.sessions[0]?.body.trim()).toBe(
      "## Minutes\n\n### Tools\n\n- [Quill](https://example.org/quill): a log viewer\n" +
        "  - It reads Old Logs in New Bottles (2019) slowly\n- We also tried Pen",
    );
    expect(season.sessions[1]?.body.trim()).toBe("## Minutes\n\n**Projects:**\n- We will keep a log");
    expect(season.body).toBe("");
    expect(sessions.flatMap(({ problems }) => problems)).toEqual([]);
    expect(warningsOf(readGroupPage(notes, "page"))).toEqual([]);
  });

  it("exports its minutes", () => expect(imported(writeGroupPage(publicSeason(season)))).toEqual(files));

  it("can be corrected to have points", () => {
    const page = readGroupPage(notes, "page", { corrections: { ...noCorrections, lists: "points" } });
    expect(page.sessions.some(({ arePointsMinutes }) => arePointsMinutes)).toBe(false);
  });

  it("stays valid when the minutes look like session syntax", () => {
    const text = "## Session 1: A\n\n**Minutes**:\n\n::: point x\n- See [the wiki](/wiki) and ![it](/a.png)[^1]\n";
    expect(parse(imported(text)).sessions.flatMap(({ problems }) => problems)).toEqual([]);
  });
});

it("fills the fields for slides, recordings and open slots", () => {
  const files = imported(rota);
  const { season } = parse(files);
  expect(season.sessions.map(({ title, openSlot, slides, recording }) => [title, openSlot, slides, recording])).toEqual(
    [
      ["Old Logs", undefined, "https://example.org/s.pdf", "https://example.org/v"],
      ["Open slot", true, undefined, undefined],
      ["New Queues", undefined, undefined, undefined],
      ["Open slot", true, undefined, undefined],
    ],
  );
  expect(files[1]?.text).not.toContain("Also on");
  expect(imported(writeGroupPage(publicSeason(season)))).toEqual(files);
});

it("renders unplaced text as Markdown, with only the links that work", () => {
  const lines = [
    "Code: [repo](https://example.org/r), [old](/wiki)",
    "- **one**",
    "Two <b>",
    "| a | b |",
    "[x](javascript:y)",
  ];
  const context = { groups: [], registry: known, defaultPaper: undefined, home: () => undefined };
  const html = renderMarkdown(["```page", ...lines, "```"].join("\n"), context);
  expect(html.match(/href="[^"]*"/g)).toEqual(['href="https://example.org/r"']);
  expect(html).toContain("<li><strong>one</strong></li>");
  expect(html).toContain("Two &lt;b&gt;<br>\na · b");
  expect(html).not.toMatch(/<pre|\]\(/);
});

/** Imports `page` into a folder that holds `files`, which came from the page `last`. */
async function importAgain(files: Record<string, string>, last: string, page: string): Promise<Record<string, string>> {
  const stored: Record<string, string> = { ...files, "group-page.md": last, "group-page.json": '{"source":"page.md"}' };
  const access: FileAccess<string> = {
    join: posix.join,
    pathOf: (path) => path,
    exists: async () => false,
    read: async (path) => stored[posix.basename(path)],
    rootOf: (folder) => folder,
  };
  const source = importSource("/", "page.md", page);
  const target = { folder: "/season", season: seasonOf(files) };
  const { planned } = await planImport(access, target, source, readPinned(source, {}), undefined);
  const results = planned.map((file) => [file.name, mergeThreeWay(file)] as const);
  expect(results.flatMap(([, { differences }]) => differences)).toEqual([]);
  return Object.fromEntries(results.map(([name, { text }]) => [name, text]));
}

function seasonOf(files: Record<string, string>): ReturnType<typeof parse>["season"] {
  const { season, sessions } = parse(Object.entries(files).map(([name, text]) => ({ name, text })));
  expect(sessions.flatMap(({ problems }) => problems)).toEqual([]);
  return season;
}

describe("a season that version 0.2.0 imported", () => {
  const unplaced = (text: string): string => `\n## Also on the group’s page\n\n\`\`\`page\n${text}\n\`\`\`\n`;
  const file = (number: number, title: string, day: string, rest: string, body = ""): string =>
    `---\nid: s${number}\nnumber: ${number}\ntitle: "${title}"\nmeeting: 2027-02-${day}\n${rest}\n---\n\n## Discussion\n${body}`;
  const point = (header: string, text: string): string => `\n::: point ${header}\n${text}\n:::\n`;
  const group = (id: string, title: string): string => `readings: []\ngroups:\n  - id: ${id}\n    title: "${title}"`;
  const paper = (id: string, title: string, name: string): string =>
    `readings:\n  - id: ${id}\n    role: primary\n    kind: paper\n    title: "${title}"\n    authors: []\n` +
    `    link: "https://example.org/${name}.pdf"\ngroups: []`;

  it("keeps its points and their ids, so that notes stay attached, and follows its page", async () => {
    const old = {
      "season.md": `---\nid: club\ntitle: "Harbour Club 2027"\ngroup: "Harbour Club 2027"\n---\n${unplaced("weight: 32")}`,
      "1-logs.md": file(
        1,
        "Logs",
        "03",
        group("tools", "Tools"),
        point("s1.tools.1", "\\[Quill](https://example.org/quill): a log viewer") +
          point("s1.tools.2 under=s1.tools.1", "It reads Old Logs in New Bottles (2019) slowly") +
          point("s1.tools.3", "We also tried Pen\n\nMaterial of mine."),
      ),
      "2-farewell.md": file(
        2,
        "Farewell",
        "10",
        "readings: []\ngroups: []",
        unplaced("**Projects:**\n- We will keep a log"),
      ),
      "3-queues.md": file(3, "Queues", "17", group("points", "Points"), point("s3.points.1", "Who empties the queue?")),
    };
    const page = notes.replace("- [Quill]", "- Ink came first\n- [Quill]").replace("keep a log", "keep two logs");
    const files = await importAgain(old, notes, page);
    const { sessions, body } = seasonOf(files);
    expect(sessions[0]?.points.map(({ id, text }) => [id, text])).toEqual([
      ["s1.tools.4", "Ink came first"],
      ["s1.tools.1", "Quill: a log viewer"],
      ["s1.tools.2", "It reads Old Logs in New Bottles (2019) slowly"],
      ["s1.tools.3", "We also tried Pen"],
    ]);
    expect(sessions[0]?.body).toContain("Material of mine.");
    expect(sessions[1]?.body).toMatch(/## Minutes\n\n\*\*Projects:\*\*\n- We will keep two logs\n$/);
    expect(body).toBe("");
    expect(await importAgain(files, page, page)).toEqual(files);
  });

  it("gains its slides and the open slots that were dropped, and lets a slot be filled", async () => {
    const material = "Slides: [slides](https://example.org/s.pdf)\nRecording: [video](https://example.org/v)";
    const old = {
      "season.md": '---\nid: club\ntitle: "Club"\ngroup: "Club"\n---\n',
      "1-old-logs.md": file(1, "Old Logs", "03", paper("old-logs", "Old Logs", "a"), unplaced(material)),
      "2-new-queues.md": file(2, "New Queues", "17", paper("new-queues", "New Queues", "b")),
      "3-session-3.md": file(3, "Session 3", "24", "readings: []\ngroups: []"),
    };
    const page = rota.replace("s.pdf", "t.pdf");
    const files = await importAgain(old, rota, page);
    const facts = (of: Record<string, string>): unknown =>
      seasonOf(of).sessions.map(({ number, id, title, openSlot, slides }) => [number, id, title, openSlot ?? slides]);
    expect(facts(files)).toEqual([
      [1, "s1", "Old Logs", "https://example.org/t.pdf"],
      [2, "s2-2", "Open slot", true],
      [3, "s2", "New Queues", undefined],
      [4, "s3", "Open slot", true],
    ]);
    expect(files["1-old-logs.md"]).not.toContain("Also on");
    const filled = await importAgain(files, page, page.replace("TBA", "[Last Votes](https://example.org/c.pdf)"));
    expect(facts(filled)).toContainEqual([4, "s3", "Last Votes", undefined]);
  });
});

// Merging a changed page with local edits.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { splitIntoParts } from "#reading/importer/merge/file-parts";
import { mergeThreeWay, type MergeResult } from "#reading/importer/merge/merge";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { noMinutes } from "#reading/minutes/minutes";
import { writeMinutes } from "#reading/minutes/write-minutes";
import type { Session } from "#reading/model/session";
import { parse } from "./imported";

const page = `# Club 2027

## Session 1: Clocks

**Date**: Jan 5

**Reading**: [Clocks](https://papers.example/c)

**Questions and Discussion Points:**

Time
- Who sets the clock?
- Who reads it?
`;
const files = (text: string, before?: string): readonly string[] =>
  seasonFiles(readGroupPage(text, "page"), before === undefined ? undefined : seasonOf(before)).map(
    (file) => file.text,
  );
const sessionOf = (text: string, before?: string): string => files(text, before)[1] ?? "";
const seasonOf = (session: string): ReturnType<typeof parse>["season"] =>
  parse([
    { name: "season.md", text: files(page)[0] ?? "" },
    { name: "1-clocks.md", text: session },
  ]).season;

const before = sessionOf(page);
const mine = before.replace("Who sets the clock?\n", "Who sets the clock?\n\nMaterial of mine.\n");
const again = (now: string, changed: string, taken?: ReadonlySet<string>): MergeResult =>
  mergeThreeWay({ before: sessionOf(page, now), now, next: sessionOf(changed, now) }, taken);

describe("a session edited both locally and on the page", () => {
  it("takes the new point and date, and keeps local text below a point", () => {
    const changed = page.replace("Jan 5", "Jan 12").replace("- Who reads it?", "- Who reads it?\n- Who breaks it?");
    const { text, differences } = again(mine, changed);
    expect(differences).toEqual([]);
    expect(text).toContain("meeting: 2027-01-12");
    expect(text).toContain("Who sets the clock?\n\nMaterial of mine.\n:::");
    expect(text).toMatch(/::: point s1\.time\.3\nWho breaks it\?\n:::/);
    expect(
      parse([
        { name: "season.md", text: files(page)[0] ?? "" },
        { name: "1-clocks.md", text },
      ]).sessions[0]?.problems,
    ).toEqual([]);
  });

  it("keeps a member's question and its minutes when the page gains a group of points", () => {
    const read = (text: string): Session => seasonOf(text).sessions[0] as Session;
    const question = { id: "s1.members.1", text: "Why UTC?" };
    const asked = `${before.replace("groups:\n", "$&  - id: members\n    title: Members\n")}\n::: point ${question.id} by="Mei"\n${question.text}\n:::\n`;
    const now = writeMinutes(asked, { question, text: "- Habit.", answered: true, base: noMinutes });
    const { text } = again(now, `${page}\nOrder\n- Who goes first?\n`);
    expect(read(text).points).toContainEqual(expect.objectContaining({ ...question, by: "Mei" }));
    expect(
      read(text)
        .groups.map(({ id }) => id)
        .toSorted(),
    ).toEqual(["members", "order", "time"]);
    expect(read(text).retired).toEqual([]);
    expect(text).toContain("### Why UTC?\n\n- Habit.");
  });

  it("keeps a local title when the page changes only the reading", () => {
    const now = before.replace('title: "Clocks"', 'title: "Clocks and Watches"');
    const { text } = again(
      now,
      page.replace("[Clocks](https://papers.example/c)", "[Clocks](https://papers.example/new)"),
    );
    expect(text).toContain('title: "Clocks and Watches"');
    expect(text).toContain("https://papers.example/new");
  });

  it("keeps the id of a retitled reading, because notes cite it", () => {
    const { text } = again(before, page.replace("[Clocks]", "[Clocks, Second Edition]"));
    expect(text).toContain('id: clocks\n    role: primary\n    kind: paper\n    title: "Clocks, Second Edition"');
  });

  it("gives another chapter of the book its own id, although the link is the same", () => {
    const week = (chapter: number) => page.replace("[Clocks]", `[Clocks, chapter ${chapter}]`);
    const now = sessionOf(week(3));
    const merged = mergeThreeWay({ before: sessionOf(week(3), now), now, next: sessionOf(week(4), now) });
    const ids = [now, merged.text].map((text) => /- id: (.+)/.exec(text)![1]);
    expect(ids).toEqual(["clocks-chapter", "clocks-chapter-2"]);
  });

  it("reports a conflict, keeps the local version meanwhile, and offers the page's later", () => {
    const now = before.replace('title: "Clocks"', 'title: "Watches"');
    const changed = page.replace("Session 1: Clocks", "Session 1: Sundials");
    const { text, differences } = again(now, changed);
    expect(text).toContain('title: "Watches"');
    expect(differences).toMatchObject([{ key: "title", isNew: true }]);
    expect(again(now, changed, new Set(["title"])).text).toContain('title: "Sundials"');
    const next = sessionOf(changed, now);
    expect(mergeThreeWay({ before: next, now, next }).differences).toMatchObject([{ key: "title", isNew: false }]);
  });

  it("keeps a removed point only if it has local text below it", () => {
    const { text } = again(
      mine,
      page.replace("- Who sets the clock?\n", "").replace("- Who reads it?\n", "- Who winds it?\n"),
    );
    expect(text).toContain("Material of mine.");
    const { sessions } = parse([
      { name: "season.md", text: files(page)[0] ?? "" },
      { name: "1-clocks.md", text },
    ]);
    expect(sessions[0]?.problems).toEqual([]);
    expect(sessions[0]?.session.points.map(({ text: said }) => said)).toContain("Who winds it?");
  });
});

it("a file changed on one side only takes that side's version", async () => {
  const lines = fc.constantFrom("a", "b", "::: point s1.a.1", "::: point s1.a.2", ":::", "## A", "", "title: x", "---");
  const text = fc.array(lines, { maxLength: 12 }).map((all) => all.join("\n"));
  await fc.assert(
    fc.property(text, text, (one, other) => {
      expect(mergeThreeWay({ before: one, now: one, next: other }).text).toBe(other);
      expect(mergeThreeWay({ before: one, now: other, next: other }).text).toBe(other);
      expect(mergeThreeWay({ before: one, now: other, next: one }).text).toBe(other);
    }),
  );
});

describe("a file from an earlier release that kept the place and length as unplaced text", () => {
  const located = page.replace("**Reading**", "**Location**:\nThe library\n\n**Length**: 90 minutes\n\n**Reading**");
  const today = sessionOf(located);
  const kept = (...lines: readonly string[]): string =>
    `${today.replace(/^(?:where|minutes): .*\n/gm, "")}\n## Also on the group’s page\n\n\`\`\`page\n${lines.join("\n")}\n\`\`\`\n`;
  const old = kept("**Location**:", "The library", "", "**Length**: 90 minutes");

  it("is converted to the current fields", () => {
    expect(today).toContain('minutes: 90\nwhere: "The library"\n');
    expect(mergeThreeWay({ before: today, now: old, next: today })).toEqual({ text: today, differences: [] });
  });

  it("takes the page's changes", () => {
    const { text, differences } = mergeThreeWay({
      before: today,
      now: old.replace("Who sets the clock?\n", "Who sets the clock?\n\nMaterial of mine.\n"),
      next: sessionOf(
        located.replace("The library", "Room 5").replace("- Who reads it?", "- Who reads it?\n- Who asks?"),
      ),
    });
    expect(differences).toEqual([]);
    expect(text).toContain('where: "Room 5"\n');
    expect(text).toContain("Material of mine.");
    expect(text).toContain("Who asks?");
    expect(text).not.toContain("library");
  });

  it("keeps the other lines", () => {
    const { text } = mergeThreeWay({
      before: today,
      now: kept("**Location**:", "The library", "", "Bring a cup."),
      next: today,
    });
    expect(text).toContain('where: "The library"\n');
    expect(text).toMatch(/```page\nBring a cup\.\n```\n$/);
  });
});

it("concatenating a file's parts restores the file", () => {
  for (const text of [before, mine, "", "---\n", "no front matter\n::: point x\n"])
    expect(
      splitIntoParts(text)
        .map((part) => part.text)
        .join(""),
    ).toBe(text);
});

describe("a list of papers whose page changes", () => {
  const list =
    "# Club 2027\n\n- **Jan 5**: [Clocks](https://papers.example/c)\n- **Jan 12**: [Logs](https://papers.example/l)\n";
  const written = seasonFiles(readGroupPage(list, "page"));

  it("replaces the paper on the same date instead of adding a meeting", () => {
    const changed = readGroupPage(
      list.replace("[Logs](https://papers.example/l)", "[Rings](https://papers.example/r)"),
      "page",
    );
    const next = seasonFiles(changed, parse(written).season);
    expect(next.map(({ name }) => name)).toEqual(written.map(({ name }) => name));
    expect(next[2]?.text).toContain("Rings");
  });

  it("reports no conflict when the first question was added locally", () => {
    const [, session] = written;
    const old = session?.text ?? "";
    const now = old.replace("groups: []\n", "groups:\n  - id: ours\n    title: Questions\n");
    expect(now).not.toBe(old);
    const { text, differences } = mergeThreeWay({ before: old, now, next: old.replace("2027-01-05", "2027-01-06") });
    expect(differences).toEqual([]);
    expect(text).toContain("title: Questions");
  });
});

describe("a reading whose YAML was rearranged", () => {
  const file = (entry: string): string => `---\nid: s1\nreadings:\n${entry}\n---\n`;
  const before = file("  - id: a\n    role: primary\n    link: old");
  const next = file("  - id: a\n    role: primary\n    link: new\n  - id: b\n    role: further");

  it("keeps a dash on a line of its own", () => {
    const entry = "  -\n    # Ours\n    id: a\n    role: primary\n    link: old";
    expect(mergeThreeWay({ before, now: file(entry), next }).text).toContain(entry.replace("old", "new"));
  });

  it("keeps a copy with the same id apart", () => {
    const now = file("  - id: a\n    role: primary\n    link: old\n  - id: a\n    link: mine");
    expect(mergeThreeWay({ before, now, next }).text).toContain("\n  - id: a\n    link: mine\n");
  });

  it.each([
    ["  - role: primary\n    id: a\n    link: old", "  - id: b\n    role: further"],
    ["  - link: old\n    id: a\n    role: primary", "  - id: b\n    role: further"],
    ["- id: a\n  role: primary\n  link: old", "- id: b\n  role: further"],
    ["-   link: old\n    role: primary\n    id: a", "-   id: b\n    role: further"],
  ])("is updated in its own layout: %j", (entry, added) =>
    expect(mergeThreeWay({ before, now: file(entry), next })).toEqual({
      text: file(`${entry.replace("old", "new")}\n${added}`),
      differences: [],
    }),
  );
});

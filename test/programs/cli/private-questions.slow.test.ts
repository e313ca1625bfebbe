// What belongs to a private question stops every way out, and stays out after the move, wherever the question is kept.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { publicSeason } from "#reading/publishing/privacy";
import { redactSeason } from "#programs/site/check/private-text";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { known } from "#test/reading/session/known-labs";
import { moveLosingNothing } from "../site/publishable";
import { runCapturing } from "./run-capturing";

const head = (group: string): string => `---
id: s1
number: 1
title: Boats
meeting: 2001-03-11
readings: [{ id: a, role: primary, kind: paper, title: Lamps, authors: [] }]
groups:
  - id: members
    title: ${group}
---

`;
const point = (number: number, text: string, parent?: number): string =>
  `::: point s1.members.${number}${parent ? ` under=s1.members.${parent}` : ""}\n${text}\n:::\n`;

/** Returns the season's folder. `questions` are the question files' texts by number, and `second` is session 2's. */
function season(
  body: string,
  questions: Readonly<Record<number, string>> = {},
  group = "Members",
  second?: string,
): string {
  const root = mkdtempSync(join(tmpdir(), "idsrg-questions-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "sessions/club");
  const files = [
    ["season.md", "---\nid: club\ntitle: Club\naudience: internal\n---\n"],
    ["1.md", head(group) + body],
    ...(second === undefined
      ? []
      : [["2.md", head("Members").replace("s1\nnumber: 1", "s2\nnumber: 2") + second] as const]),
    ...Object.entries(questions).map(([number, text]) => [`questions/s1.members.${number}.md`, text] as const),
  ] as const;
  for (const [name, text] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Expects the website to stop, and after the move PLAIN and no SECRET in each way out of a session. */
async function expectOnlyPlain(folder: string, fileName: string): Promise<void> {
  expect(redactSeason(await readSeasonFolder(folder, known), "internal", known, Date.now()).doubts).not.toEqual([]);
  await moveLosingNothing(folder);
  const source = await readSeasonFolder(folder, known);
  const site = redactSeason(source, "internal", known, Date.now());
  expect(site.doubts).toEqual([]);
  const waysOut = {
    guide: await runCapturing("guide", join(folder, fileName), "--article"),
    exports: publicSeason(source.season),
    site: site.season,
  };
  for (const [name, shown] of Object.entries(waysOut))
    expect([name, ...new Set(JSON.stringify(shown).match(/SECRET|secret|PLAIN/g))]).toEqual([name, "PLAIN"]);
}

const parent = point(1, "Who leaves, SECRET? #private");
const followUp = point(2, "When, SECRET?", 1);
const byHeading = "### When, SECRET?\n\n- SECRET";
const byId = "<!-- point: s1.members.2 -->\n### Reworded\n\n- SECRET";

it.each([
  ["is tagged", "", { 2: point(2, "When, SECRET? #private") }],
  ["follows up a private file", "", { 1: parent, 2: followUp }],
  ["follows up a private question in the session", parent, { 2: followUp }],
  ["follows up a follow-up in a later file", "", { 1: parent, 2: point(2, "When, SECRET?", 3), 3: point(3, "So?", 1) }],
  ["follows up a faulty private file", "", { 1: parent.replace(/:::\n$/, ""), 2: followUp }],
  ["is tagged and never closed", "", { 2: "::: point s1.members.2\nWhen, SECRET? #private\n" }],
  ["is tagged and has lost its parent", "", { 2: point(2, "When, SECRET? #private", 7) }],
  ["is tagged and holds no point", "", { 2: "When, SECRET? #private\n" }],
  ["has the id of a private question", point(2, "When, SECRET? #private"), { 2: point(2, "When, SECRET?") }],
  ["is in a private group", "", { 2: point(2, "When, SECRET?") }, '"Ours #private"'],
])("withholds the minutes of a question whose file %s", async (_, inline, questions, group = "Members") => {
  for (const minutes of [byHeading, byId]) {
    const body = `## Discussion\n\n${inline}\n## Minutes\n\n${minutes}\n\n### Other\n\n- PLAIN\n`;
    await expectOnlyPlain(season(body, questions, group), "1.md");
    const later = `## Minutes\n\n${minutes}\n\n### Other\n\n- PLAIN\n`;
    await expectOnlyPlain(season(`## Discussion\n\n${inline}`, questions, group, later), "2.md");
  }
});

it.each([
  ["is tagged", point(2, "When, SECRET? #private")],
  ["is in a private file", `#private\n\n${point(2, "When, SECRET?")}`],
])("withholds another session's minutes on a question that %s", async (_, first) => {
  for (const minutes of [byHeading, byId])
    await expectOnlyPlain(season(first, {}, "Members", `## Minutes\n\n${minutes}\n\n### Other\n\n- PLAIN\n`), "2.md");
});

it.each([
  ["words", "::: point s2.members.1\nWhen, ALIKE?\n:::\n", "### When, ALIKE?"],
  ["id", point(2, "Why, ALIKE?"), "<!-- point: s1.members.2 -->\n### Why, ALIKE?"],
])("moves the minutes that a question loses by sharing a private one's %s", async (_, own, heading) => {
  const second = `## Discussion\n\n${own}\n## Minutes\n\n${heading}\n\n- SECRET\n\n### Other\n\n- PLAIN\n`;
  const folder = season(point(2, "When, ALIKE? #private"), {}, "Members", second);
  await expectOnlyPlain(folder, "2.md");
});

const copied = "vscode://idsrg.reading-group/session?id=s1&season=club&at=";
const long = "word ".repeat(20);

it.each([
  ["a heading", "## SECRET plan #private", "[SECRET plan](session:s1#secret-plan-private)"],
  ["a heading in a private section", "## A #private\n\n### SECRET", "[this](session:s1#secret)"],
  ["a heading that has a link", "## [SECRET](https://a.example) #private", "[this](session:s1#secret-private)"],
  [
    "a long heading",
    `## SECRET ${long}#private`,
    `[this](session:s1#${`secret-${long}`.replaceAll(" ", "-").slice(0, 80)})`,
  ],
  ["a repeated heading", "## SECRET #private\n\n## SECRET #private", "[this](session:s1#secret-private--2)"],
  [
    "the minutes of a question",
    `${parent}\n## Minutes\n\n### Who leaves, SECRET?`,
    "[this](session:s1#who-leaves-secret)",
  ],
  ["a heading, by reference", "## SECRET #private", "[this][1]\n\n[1]: session:s1#secret-private"],
  ["a heading, by a reference's label", "## SECRET #private", "[SECRET][1]\n\n[1]: session:s1#secret-private"],
  ["a heading, as it is copied", "## SECRET #private", `[this](${copied}section-secret-private)`],
  ["a passage", "Our SECRET plan. #private", "[this](session:s1#:~:text=Our%20SECRET%20plan)"],
  ["a passage, as it is copied", "Our SECRET plan. #private", `[this](${copied}%3A~%3Atext%3DOur%2520SECRET%2520plan)`],
  [
    "a heading on the website",
    "## SECRET #private",
    "[this](https://a.example/sessions/club/s1.html#section-secret-private)",
  ],
])("withholds the private words in another session's link to %s", (_, first, link) =>
  expectOnlyPlain(season(`Text.\n\n${first}\n`, {}, "Members", `PLAIN\n\n${link}\n`), "2.md"),
);

it("keeps the links to another session's public headings and passages", async () => {
  const links = `[Open](session:s1#open) [a](${copied}:~:text=Our%20open%20plan) [b][1]\n\n[1]: session:s1#open\n`;
  const folder = season("## Open\n\nOur open plan.\n\n## Shut #private\n", {}, "Members", links);
  await moveLosingNothing(folder);
  const source = await readSeasonFolder(folder, known);
  for (const { sessions } of [publicSeason(source.season), redactSeason(source, "internal", known, Date.now()).season])
    expect(sessions[1]?.body).toContain(links);
});

it("puts a follow-up in a file below its parent, and publishes it with a public one", async () => {
  const questions = {
    2: point(2, "B?", 5),
    3: point(3, "C?"),
    4: point(4, "D?", 1),
    5: point(5, "E?"),
    6: point(6, "F? #private"),
  };
  const folder = season(`## Discussion\n\n${point(1, "A?")}`, questions);
  await moveLosingNothing(folder);
  const source = await readSeasonFolder(folder, known);
  expect(source.warnings).toEqual([]);
  const [session] = redactSeason(source, "internal", known, Date.now()).season.sessions;
  expect(session?.points.map(({ text, under = "" }) => text + under.slice(-1))).toEqual([
    "A?",
    "D?1",
    "C?",
    "E?",
    "B?5",
  ]);
});

it("leaves out follow-ups that follow each other", async () => {
  const { warnings } = await readSeasonFolder(season("", { 1: point(1, "A?", 2), 2: point(2, "B?", 1) }), known);
  expect(warnings).toHaveLength(2);
});

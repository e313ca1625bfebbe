// What belongs to a private question stays out of every way out, wherever the question is kept.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { guideCommand } from "../../../src/cli/papers/guide";
import { publicGuide, readGuideFile } from "../../../src/cli/papers/guide-file";
import { publicSeason } from "../../../src/reading/publishing/privacy";
import { redactSeason } from "../../../src/site/private-text";
import { readSeasonFolder } from "../../../src/site/read-season-folder";
import { prose } from "../../papers/pieces";
import { known } from "../reading/session/known-labs";

vi.mock("../../../src/cli/proofs/write-proofs", () => ({ writeProofs: async () => "" }));
vi.mock("../../../src/cli/papers/read-pdf", () => ({ readPdf: async () => ({ pages: [prose(700)], labels: [] }) }));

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

/** Returns the season's folder. `questions` are the texts of the question files, by number. */
function season(body: string, questions: Readonly<Record<number, string>> = {}, group = "Members"): string {
  const root = mkdtempSync(join(tmpdir(), "idsrg-questions-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, "sessions/club");
  const files = [
    ["season.md", "---\nid: club\ntitle: Club\naudience: internal\n---\n"],
    ["1.md", head(group) + body],
    ...Object.entries(questions).map(([number, text]) => [`questions/s1.members.${number}.md`, text] as const),
  ] as const;
  for (const [name, text] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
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
    const folder = season(body, questions, group);
    const source = await readSeasonFolder(folder, known);
    const guide = publicGuide(await readGuideFile(join(folder, "1.md")));
    const waysOut = {
      guide: [guide.source, guide.session, guide.problems],
      exports: publicSeason(source.season),
      site: redactSeason(source, undefined, known, Date.now()).season,
    };
    for (const [name, shown] of Object.entries(waysOut))
      expect([name, ...new Set(JSON.stringify(shown).match(/SECRET|PLAIN/g))]).toEqual([name, "PLAIN"]);
  }
});

it("puts a follow-up in a file below its parent, and publishes it with a public one", async () => {
  const questions = {
    2: point(2, "B?", 5),
    3: point(3, "C?"),
    4: point(4, "D?", 1),
    5: point(5, "E?"),
    6: point(6, "F? #private"),
  };
  const source = await readSeasonFolder(season(`## Discussion\n\n${point(1, "A?")}`, questions), known);
  expect(source.warnings).toEqual([]);
  const [session] = redactSeason(source, undefined, known, Date.now()).season.sessions;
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

it("quotes no private text in the report that comes with proofs", async () => {
  const body = "> Nobody ever PLAIN tested this.\n\nSo it says.\n\n> We never tested it, SECRET.\n\n— Bob #private\n";
  const folder = season(body);
  const log = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const report = async (options: Parameters<typeof guideCommand>[0]): Promise<string> => {
    log.mockClear();
    await guideCommand({ pdf: ["lamps.pdf"], ...options }, [join(folder, "1.md")]);
    return log.mock.calls.join("\n");
  };
  expect(await report({})).toContain("SECRET");
  for (const json of [false, true]) {
    const text = await report({ proofs: join(folder, "proofs"), json });
    expect(text).not.toContain("SECRET");
    expect(text).toMatch(/PLAIN[^]*Not shown: 1 problem/);
  }
});

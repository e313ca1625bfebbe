// A group's own ideas are published whole or not at all.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readIdeaCatalogue } from "#programs/site/read/read-ideas";
import { projectRoot } from "#test/editor/paths";
import { siteProject } from "#test/support/site-project";
import { session } from "./club-folder";
import { moveLosingNothing } from "./publishable";

const { root, write } = siteProject();
afterAll(() => rmSync(root, { recursive: true }));

const idea = (id: string, title: string, text: string): string =>
  `  - id: ${id}\n    title: ${title}\n    summary: In short.\n    text: ${text}\n    names: [${id}]\n`;

it("stops at tags and comments, until they have moved", async () => {
  const ideas = [
    idea("first", "SECRET #private", "SECRET"),
    idea("second", "A title", "SECRET #private"),
    idea("marked", "A title", "SECRET <!-- private -->"),
    idea("third", "Open", "Plain. %%SECRET%%"),
  ];
  write("sessions/ideas.yaml", `ideas:\n${ideas.join("")}`);
  write("sessions/club/1-a.md", session(1));
  expect((await readIdeaCatalogue(projectRoot, [root])).doubts.map(({ line }) => line + 1)).toEqual([3, 10, 15, 20]);
  await moveLosingNothing(join(root, "sessions/club"));
  const catalogue = await readIdeaCatalogue(projectRoot, [root]);
  expect(catalogue.own.map(({ title, text }) => [title, text])).toEqual([["Open", "Plain."]]);
  expect(JSON.stringify(catalogue)).not.toContain("SECRET");
});

// The block model sees what the renderer sees. In the tables, "|" stands for a line break.
import { expect, it } from "vitest";
import { findMergeConflicts } from "#reading/markdown/conflict";
import { allBlocks, type Block, readBlocks, readIntendedBlocks, withFenceClosed } from "#reading/markdown/block-model";
import { renderMarkdown } from "#reading/render/markdown";

const lines = (text: string): string => text.replaceAll("|", "\n");
const outline = (blocks: readonly Block[]): string =>
  allBlocks(blocks)
    .map(({ kind, start, end }) => `${kind} ${start}-${end}`)
    .join(", ");
const render = (text: string): string =>
  renderMarkdown(lines(text), { groups: [], registry: { lab: () => undefined, ids: [] }, home: () => undefined });

it.each([
  ["- ```sh|  x|  ```||## a", "list 0-3, item 0-3, fence 0-3, heading 4-5"],
  ["```x``` y|## a", "paragraph 0-1, heading 1-2"],
  ["> ```|> x|## a", "quote 0-2, fence 0-2, heading 2-3"],
  ["a|b|---||    c", "heading 0-3, indented code 4-5"],
  ["<!--|```|-->|%%|## x|%%|## a", "comment 0-3, comment 3-6, heading 6-7"],
  ["$$|# x|$$", "formula 0-3"],
  ["[^a]: x||    y||[b]: /c", "definition 0-3, paragraph 0-1, paragraph 2-3, definition 4-5"],
  ["::: point p|x||:::|y", "container 0-4, paragraph 1-2, paragraph 4-5"],
  ["::: point p|- ```|  x|  ```|:::|## a", "container 0-5, list 1-4, item 1-4, fence 1-4, heading 5-6"],
  ["::: point p|```|:::|## x|:::|```|:::|## a", "container 0-7, fence 1-6, heading 7-8"],
])("%j consists of %s", (text, expected) => expect(outline(readBlocks(lines(text)))).toBe(expected));

it.each([
  ["```|x|## a", "fence 0-1, paragraph 1-2, heading 2-3"],
  ["```|## a|```lab|x|```", "fence 0-1, heading 1-2, fence 2-5"],
  ["::: point p|```|:::||## a", "container 0-2, fence 1-2, paragraph 2-3, heading 4-5"],
  ["````|## x|```lab|```|````", "fence 0-5"],
])("the author of %j meant %s", (text, expected) => expect(outline(readIntendedBlocks(lines(text)))).toBe(expected));

it.each([
  ["```|x", "```|x|```"],
  ["~~~~|~~~", "~~~~|~~~|~~~~"],
  ["```|```", "```|```"],
  ["- ```|  x|  ```", "- ```|  x|  ```"],
  ["> ```|> x", "> ```|> x"],
])("closing %j gives %j", (text, closed) => expect(withFenceClosed(lines(text))).toBe(lines(closed)));

it("a point ends at its closing line, though a list item in it starts with a fence", () =>
  expect(render("::: point s.g.1|- ```|  x|  ```|:::|## After")).toMatch(/<\/section>\s*<h2/));

it("the renderer hides Obsidian's comments, except in code", () =>
  expect(render("a %%x%% `%%b%%`||%%|y||z|%%").replaceAll(/<[^>]*>/g, "")).toBe("a  %%b%%\n"));

it.each(["- ```sh|  x|  ```", "```x``` y", "```"])("%j hides no merge conflict below it", (above) =>
  expect(findMergeConflicts(lines(`${above}||<<<<<<< HEAD|a|=======|b|>>>>>>> main`))).toHaveLength(1),
);

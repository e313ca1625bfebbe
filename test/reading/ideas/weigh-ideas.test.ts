// How much each mention of an idea counts, and how the ideas are ranked, with a catalogue of invented ideas.
import { expect, it } from "vitest";
import { findIdeas } from "#reading/ideas/find-ideas";
import type { Idea } from "#reading/ideas/idea";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { rows } from "#test/support/papers/pieces";

const name = (text: string, ...near: string[]) => ({ text, near, matchesCase: false });
const blank = {
  title: "",
  summary: "",
  text: "",
  papers: [],
  needs: [],
  unless: [],
  hints: [],
  subject: [],
  isCommon: false,
};
const idea = (id: string, fields: Partial<Idea> = {}): Idea => ({ ...blank, id, names: [name(id)], ...fields });

const filler = "The tide came in and went out again on that day.";
const use = (word: string): string => `The keeper looks after the ${word} all night long.`;
const lamp = use("lamp");
const bell = use("bell");

/** Each page is a list of lines. */
const find = (ideas: readonly Idea[], ...pages: readonly (readonly string[])[]) =>
  findIdeas(buildPaperText(pages.map((lines, page) => rows(600 - 37 * page, lines))), ideas);

it.each<[string, Partial<Idea>, string[][]]>([
  ["used more often", {}, [[lamp, lamp, bell, bell, bell]]],
  ["used on more pages", {}, [[filler], [filler], [lamp, lamp, bell], [bell]]],
  ["needed on the second page", {}, [[filler], [bell, bell], [lamp, lamp, lamp]]],
  ["less widely known", { isCommon: true }, [[lamp, lamp, lamp, bell, bell]]],
])("an idea ranks higher if it is %s", (_, fields, pages) =>
  expect(find([idea("lamp", fields), idea("bell")], ...pages).map((found) => found.idea.id)).toEqual(["bell", "lamp"]),
);

const passing = "The keeper has tools such as a lamp for the night.";
const fire = use("fire");
const claim = "For the long nights we introduce lamp, a kind of light.";

it.each<[string, Partial<Idea>, string[][], boolean]>([
  ["two uses", {}, [[lamp, lamp]], true],
  ["two uses in one sentence", {}, [["The keeper lights one lamp from the other lamp."]], false],
  ["one use and two mentions in passing", {}, [[lamp, passing, passing]], false],
  ["one use and three mentions in passing", {}, [[lamp, passing, passing, passing]], true],
  ["only mentions in passing", {}, [Array.from({ length: 6 }, () => passing)], false],
  ["one use and a label", {}, [[lamp, "Lamp On Or Off At Night."]], false],
  ["a claim among its uses", {}, [[filler], [claim, lamp, lamp]], false],
  ["a definition after the opening pages", {}, [[filler], [filler], [claim, lamp]], true],
  ["its context before and after it", { names: [name("lamp", "fire")] }, [[lamp, fire, lamp]], true],
  ["its context further away", { names: [name("lamp", "fire")] }, [[lamp, filler, fire, filler, lamp]], false],
  [
    "a fifth of the sentences on its subject",
    { subject: ["keeper"] },
    [[lamp, lamp, ...Array.from({ length: 8 }, () => filler)]],
    true,
  ],
  [
    "fewer sentences on its subject",
    { subject: ["keeper"] },
    [[lamp, lamp, ...Array.from({ length: 9 }, () => filler)]],
    false,
  ],
  ["too few of its subject's words", { subject: ["keeper", "ship", "rock"] }, [[lamp, lamp]], false],
])("an idea with %s is assumed: $3", (_, fields, pages, isAssumed) =>
  expect(find([idea("lamp", fields)], ...pages)).toHaveLength(Number(isAssumed)),
);

it("reports the first name in each sentence, the longer of two, on its own line and page", () => {
  const names = [name("torch"), name("lamp"), name("lamp oil")];
  const pages = [
    [filler, "The keeper fetches Lamp oil and then a torch."],
    [filler, filler, use("torch")],
  ];
  expect(find([idea("lamp", { names })], ...pages)[0]?.mentions).toMatchObject([
    { name: "Lamp oil", page: 1, line: 1 },
    { name: "torch", page: 2, line: 4 },
  ]);
});

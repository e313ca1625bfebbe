// A move never turns a stop into a leak, and takes no public text. `marked-texts.ts` has the notation.
import { expect, it } from "vitest";
import { findDoubts, passesGate } from "#reading/publishing/gate";
import { isPrivateFile } from "#reading/publishing/private-files";
import { fileDoubts } from "#programs/site/check/doubts";
import { lines, markedBodies, otherMarkedTexts } from "./marked-texts";
import { afterScriptMove } from "./script-move";

it("every marked text stops publishing, or is left out", () => {
  const isPublished = (text: string): boolean => passesGate(text, { withholdsMinutes: true }) && !isPrivateFile(text);
  expect([...markedBodies, ...otherMarkedTexts].filter((each) => isPublished(lines(each)))).toEqual([]);
});

it("a script takes all the private words or leaves a stop, and keeps the public ones", () => {
  const publicWords = (text: string): string => String(text.match(/\b[ab]\b/g));
  const faults = markedBodies.filter((each) => {
    const { text, stops } = afterScriptMove(lines(each));
    return (!stops && /\b[xyz]\b/.test(text)) || publicWords(text) !== publicWords(each);
  });
  expect(faults).toEqual([]);
});

it.each([
  ["a||1. b||Chase the presenter. #private x||a", "a||1. b||a"],
  ["a||The presenter is ill, and|may not come. #private||b", "a||b"],
  ["- a|- x #private|  - y|- b", "- a|- b"],
  ["- a|- x #private||b", "- a||b"],
  ["¦ a ¦|¦-¦|¦ x #private ¦|¦ b ¦", "¦ a ¦|¦-¦|¦ b ¦"],
  ["a||> [!private]|> x||b", "a||b"],
  ["a||::: point p|x? #private||y|:::||b", "a||b"],
  [
    "## Joining||Welcome.||Join at https://zoom.us/j/5551234567||Mute yourself.",
    "## Joining||Welcome.||Mute yourself.",
  ],
  ["a||<!-- formerly: y -->|## Complaint about x||It was y. #private||## b", "a||## b"],
  ["---|readings:|  - id: a|    why: x #private|    link: b|---", "---|readings:|  - id: a|    link: b|---"],
  ["---|id: a|presenter: x # #private|---", "---|id: a|---"],
  ["---|readings:|  - id: x|    title: y #private|  - id: b|---", "---|readings:|  - id: b|---"],
])("a script reduces %j to %j", (source, text) =>
  expect(afterScriptMove(lines(source))).toEqual({ text: lines(text), stops: false }),
);

const choicesIn = (source: string): readonly string[] =>
  fileDoubts({ folder: "", fileName: "1.md", source: lines(source) }, {})[0]!
    .answers()
    .moves.map(({ text }) => text.replaceAll("\n", "|"));

it.each([
  [
    "a||<!-- organisers only from here down -->||## x||y||## z",
    "<!-- organisers only from here down -->||## x||y||## z",
  ],
  ["a||%% not for the site %%|- x||b", "%% not for the site %%|- x"],
  ["a||<!-- START hidden -->|x|<!-- END hidden -->||b", "<!-- START hidden -->|x|<!-- END hidden -->"],
  ["a||x <!-- don't publish this -->||b", "x <!-- don't publish this -->"],
  ["a <!-- x -->||b", "<!-- x -->"],
  ["a||## x #private||y||### z||## b", "## x #private||y||### z"],
  ["a||Organiser notes #private||x||y", "Organiser notes #private||x||y"],
  ["a||Everything below is for us. #private||x||## y", "Everything below is for us. #private||x||## y"],
  ["::: point p|x?|<!-- not this one -->|y|:::||a", "::: point p|x?|<!-- not this one -->|y|:::"],
  ["a||```mermaid|b|%% organisers only from here down|x|```", "```mermaid|b|%% organisers only from here down|x|```"],
  ["---|presenter: a # chase x #private|---", "# chase x #private"],
  ["---|presenter: x # is ill #private|---", "presenter: x # is ill #private"],
  ["Read it.|Chase x. #private", "Chase x. #private"],
  ["a||Chase x. #private <!-- and y -->||y", "Chase x. #private <!-- and y -->||y"],
  ["Read section 3. Join at https://zoom.us/j/5551234567", "Read section 3. Join at https://zoom.us/j/5551234567"],
  ["a||The passcode is 6 digits long", "The passcode is 6 digits long"],
])("a script leaves %j alone, and the organiser can choose %j", (source, choice) => {
  expect(afterScriptMove(lines(source))).toEqual({ text: lines(source), stops: true });
  expect(choicesIn(source)).toContain(choice);
});

it("a move lists the lines that have no mark of their own", () => {
  const source = lines("a||## Complaint||It was x. #private");
  const [doubt] = fileDoubts({ folder: "", fileName: "1.md", source }, {});
  expect([findDoubts(source).length, doubt!.answers().moves[0]!.unmarked]).toEqual([1, ["## Complaint"]]);
});

const rangeTags = ["/", "-", "_", " ", ": ", ""].map((gap) => (word: string) => `#private${gap}${word}`);
const rangeMarks = (words: readonly string[]): readonly string[] =>
  words.flatMap((word) => [
    ...rangeTags.map((tag) => tag(word)),
    `#${word}private`,
    `#${word}-private`,
    `<!-- private:${word} -->`,
    `%% ${word} private %%`,
  ]);
const openings = [...rangeMarks(["start", "BEGIN"]), "<!-- private -->", "%% private %%"];
const closings = [...rangeMarks(["end", "STOP"]), "#/private", "<!-- /private -->", "%%/private%%"];

it("a script moves nothing in a text that opens or closes a range", () => {
  const texts = [
    ...[...closings, "</private>", "[/private]", "(end of private part)", "#end", "#public"].flatMap((mark) =>
      [`It is z. ${mark}`, `${mark} It is z.`, mark, `- z ${mark}`].flatMap((last) => [
        `a||#private It is x.||It is y.||${last}`,
        `a||It is x. #private||${last}`,
      ]),
    ),
    ...openings.flatMap((mark) => [
      `a||It is x. ${mark}||It is y.`,
      `a||${mark} It is x.||It is y.||It is z. #private`,
      `- x #private|  - y ${mark}||It is z.`,
      `::: point p|x? #private||${mark}|:::||It is z.`,
      `---|presenter: x ${mark}|where: y #private|---|It is z.`,
    ]),
  ];
  const isLeft = (source: string): boolean => {
    const { text, stops } = afterScriptMove(source);
    return stops && text === source;
  };
  expect(texts.filter((each) => !isLeft(lines(each)))).toEqual([]);
});

it.each(["#/private", "#endprivate"])("the organiser can move everything from a tag to %s", (mark) =>
  expect(choicesIn(`a||#private x||y||z ${mark}||b`)[0]).toBe(`#private x||y||z ${mark}`),
);

it("a sentence below a tag opens no range", () =>
  expect(afterScriptMove(lines("a||It is x. #private||Start with b."))).toEqual({
    text: lines("a||Start with b."),
    stops: false,
  }));

// The roles that decide how far a tag reaches, and whether it makes a whole file private. "|" is a line break.
import { describe, expect, it } from "vitest";
import { type Block, readBlocks, splitIntoLines } from "../../../../src/reading/markdown/block-model";
import {
  endsWithTagComment,
  isCaption,
  isCue,
  isLeadIn,
  isLoneTag,
  isPicture,
  isPreamble,
  isTagComment,
  isTagList,
  opensPointMinutes,
} from "../../../../src/reading/publishing/block-roles";
import {
  doubtfulTagLine,
  isDeclaredPrivate,
  isPrivateNotesFile,
  outlyingTagLine,
} from "../../../../src/reading/publishing/private-files";
import { cue, lines } from "./public-words";

const ofBlock =
  (hasRole: (block: Block, text: readonly string[]) => boolean) =>
  (source: string): boolean =>
    hasRole(readBlocks(lines(source))[0]!, splitIntoLines(lines(source)));

describe.each([
  {
    role: "a picture",
    hasRole: ofBlock(isPicture),
    examples: [
      "![a](1.png)",
      "![[1.png]]",
      "[![a](1.png)](large.png)",
      "![a](1.png) ^id ",
      "[![a](1.png)][r]||[r]: large.png",
      "![r]||[r]: 1.png",
    ],
    others: ["[[Home]]", "`code`", "[a](1.png)", "![a](1.png) shows it"],
  },
  {
    role: "a caption",
    hasRole: ofBlock(isCaption),
    examples: ["*A boat*", "Table: boats", "Table 12: boats", "Table  2: boats", "Fig. 3. Boats", "**Source**: Ann"],
    others: ["See *this*", "Tables are dull", "Table 2 shows it"],
  },
  {
    role: "a lead-in",
    hasRole: ofBlock(isLeadIn),
    examples: ["Our costs:", "Our **costs:**", "==Our costs:==", "**Our costs**"],
    others: ["We meet at 10:30", "See **this**"],
  },
  {
    role: "a cue",
    hasRole: ofBlock(isCue),
    examples: [
      cue("a"),
      `  ${cue("a")}`,
      `${cue("a")} #private`,
      "> <!-- b --> [a](lab:paxos/first)",
      ">    [a](lab:paxos/first) %% b %%",
    ],
    others: [`${cue("a")} shows it`, "> [a](https://a.example)", "> [a](map.svg)"],
  },
  {
    role: "a lone tag",
    hasRole: ofBlock(isLoneTag),
    examples: [
      "#private",
      "<!-- #private -->",
      "%% #work #private %%",
      "[[private¦Only me]]",
      "private::true",
      "#private ^id ",
    ],
    others: ["#work", "Mine #private", "> #private"],
  },
  {
    role: "a list of tags",
    hasRole: ofBlock(isTagList),
    examples: ["#work #private", "Tag: #private", "**Tags:** #private"],
    others: ["#private", "<!-- #work #private -->"],
  },
  {
    role: "a comment of tags",
    hasRole: isTagComment,
    examples: ["<!-- #private -->", "  %% #private %%"],
    others: ["#private %% #work %%", "#private%%%%", "<!-- Mine #private -->", "<!-- #private/start -->"],
  },
  {
    role: "a block that ends in a comment of tags",
    hasRole: ofBlock(endsWithTagComment),
    examples: ["<!-- #private -->", "Mine|%% #private %% %% #work %%"],
    others: ["Mine|#private"],
  },
  {
    role: "the preamble of a vault's page",
    hasRole: ofBlock(isPreamble),
    examples: ["[[Home]] / [Club](club.md)", "- Up: [[Home]]|- Created: today", "> [!info] About|> Created: today"],
    others: ["`code`", "- Up: [[Home]]|- Some words", "> Ann: hello", "> Ann: hello [!]|> Bo: hello"],
  },
  {
    role: "the start of a question's minutes",
    hasRole: opensPointMinutes,
    examples: ["<!-- point: p1 -->", "  <!-- point: p1 left open -->"],
    others: ["See <!-- point: p1 -->", "<!-- point: p1 --> says so"],
  },
])("$role", ({ hasRole, examples, others }) => {
  it.each(examples)("may be written as %j", (source) => expect(hasRole(source)).toBe(true));

  it.each(others)("is not %j", (source) => expect(hasRole(source)).toBe(false));
});

describe("a whole file", () => {
  it.each([
    "---|visibility: private|---|x",
    "%% A remark %%||#private||x",
    "![](banner.png)||# x||#private||y",
    "[home]: index.md||#private||x",
  ])("is plainly declared private as %j", (source) => expect(isDeclaredPrivate(lines(source))).toBe(true));

  it.each([
    ["---|id: x|draft: true|year: 1998|---|x", 2],
    ["<!-- A remark -->||# x||[[Home]]||#private||y", 6],
    ['<img src="banner.png">||# x||[[Home]]||#private||y', 6],
    ["# x||[[Home]]||#private", 4],
    ["#club #private/start", 0],
    ["x||y||***||#private||[^1]: z", 6],
  ])("is private as %j, because of line %i", (source, line) => expect(outlyingTagLine(lines(source))).toBe(line));

  it.each([
    "Created: today||Some words.||#private||More words.",
    "# A||[[Home]]||- #private||Some words.",
    "# A||Some words.||## B||#club #private",
    "Some words.||## B||#club #private",
    "Some words.||Rent: high #private||***||More words.",
    "<!-- #private -->",
  ])("has no tag at its edges in %j", (source) => expect(outlyingTagLine(lines(source))).toBeUndefined());

  it.each([
    ["Created: today|Tags: #private||x", true],
    ["# x||Created: today|Tags: #private||y", true],
    ["![](banner.png)||<!-- A remark -->||# x||Created: today|Tags: #private||y", true],
    ["---|draft: true|---|x", true],
    ["x||***||#private", true],
    ["## x||Created: today|Tags: #private||y", false],
  ])("of notes, as %j, is private: %s", (source, isPrivate) =>
    expect(isPrivateNotesFile(lines(source))).toBe(isPrivate),
  );

  it.each([
    ["# A||a||## B||#private", undefined],
    ["# A||x||#club #private||## B", 4],
    ["#private", 0],
  ])("gets a warning about the last tag of %j at line %s", (source, line) =>
    expect(doubtfulTagLine(lines(source))).toBe(line),
  );
});

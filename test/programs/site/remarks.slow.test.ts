// Nothing private in a file of remarks reaches a website, the proofs or an assistant.
import { join } from "node:path";
import { expect, it } from "vitest";
import { readGuideFile, refusePrivateGuide } from "#programs/cli/papers/guide-file";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { registry } from "./club-folder";
import { annotated, remarksPath, sessionSource } from "#test/reading/remarks/annotated";
import { publishable, publishableAfterMove } from "./publishable";
import { first, folderOf, last, named, wordsIn } from "./remarks-folder";

const copyPath = "remarks/tides (Ada's conflicted copy 2027-01-03).md";

const privateStep = sessionSource.replace('"§2 Leases"', '"§2 Leases #private"');

it.each([
  ["a tag in its text", first + named.replace("length", "length #private") + last],
  ["a tag in its quotation", first + named.replace("words", "words #private") + last],
  ["a tag in its headline", first + named.replace("headline", "headline #private") + last],
  ["a tag after its cue", first + named.replace("none)", "none) #private") + last],
  ["a tag in its key", `${first}${named}| A | B |\n|---|---|\n| SECRET | x #private |\n\n${last}`],
  ["a private range", `${first}<!-- private -->\n\n${named}<!-- /private -->\n\n${last}`],
  ["a tag in its heading", `${first}## Leases #private\n\n${named}## Introduction\n\n${last}`],
  ["a private step", `${first}## §2\n\n${named}## Introduction\n\n${last}`, privateStep],
])(
  "stops at a remark with %s, which its author sees shaded once it has moved",
  async (_, remarks, session = sessionSource) => {
    const folder = folderOf(remarks, session);
    const guide = await readGuideFile(join(folder, "1-a.md"));
    expect(() => refusePrivateGuide(guide)).toThrow(/\.md:\d+: /);
    await expect(publishable(folder)).rejects.toThrow("whole or not at all");
    expect(wordsIn((await publishableAfterMove(folder)).text)).toEqual(["PLAIN1", "PLAIN2"]);
    expect(wordsIn(JSON.stringify(await readGuideFile(join(folder, "1-a.md"))))).toEqual(["PLAIN1", "PLAIN2"]);
    const { season } = await readSeasonFolder(folder, registry);
    const own = season.sessions[0]!;
    const shown = renderRemarks({ season, session: own, reading: "tides" }, registry).remarks;
    expect(shown.flatMap(({ id, isPrivate }) => (isPrivate ? id : []))).toEqual(["secret-words"]);
  },
);

it.each([
  ["comments", first.replace("PLAIN1", "PLAIN1 <!-- SECRET --> %% SECRET %%"), sessionSource, ["PLAIN1"]],
  ["a private reading", named, sessionSource.replace("title: Tides", 'title: "Tides #private"'), []],
  ["a private field", named, sessionSource.replace(remarksPath, `${remarksPath} #private`), []],
  ["a private session", named, sessionSource.replace("id: s1", "id: s1\nprivate: true"), []],
  ["a private file", `#private\n\n${first}`, sessionSource, []],
  ["a file that no reading names", named, sessionSource.replace(/ +remarks:.*\n/, ""), []],
])("withholds %s", async (_, remarks, session, words) => {
  expect(wordsIn((await publishableAfterMove(folderOf(remarks, session))).text)).toEqual(words);
});

it("keeps a private cast out of those that a meeting shows", () => {
  const cast = "<!-- private -->\n\n```cast\nraft: S1 = SECRET\n```\n\n<!-- /private -->\n\n";
  const { casts, publicCasts } = annotated(cast + first);
  expect(JSON.stringify(casts)).toContain("SECRET");
  expect(publicCasts).toEqual({});
});

const tagged = named.replace("none)", "none) #private");

it.each([
  ["the section's first cue", `${first}## §2\n\n${tagged}${last}`],
  ["the cue before a section that opens with a note", `${first}${tagged}## §2\n\nTo do.\n\n${last}`],
])("keeps a remark with its step if %s is tagged", async (_, remarks) => {
  const { text, content } = await publishableAfterMove(folderOf(remarks));
  const published = annotated(content.season.sessions[0]!.readings[0]!.remarks!.source!).remarks;
  expect(published.map(({ step }) => step)).toEqual(["read:tides/1", "read:tides/2"]);
  expect(text).not.toContain("SECRET");
});

it("refuses to publish while a conflict copy is more private, and shows an assistant neither", async () => {
  const folder = folderOf(first + named, sessionSource, {
    [copyPath]: first + named.replace("length", "length #private"),
  });
  await expect(publishable(folder)).rejects.toThrow(/is a conflict copy of remarks\/tides.md/);
  const guide = await readGuideFile(join(folder, "1-a.md"));
  expect(() => refusePrivateGuide(guide)).toThrow("conflict copy");
});

it("names the file and the line of a mistake", async () => {
  await expect(publishable(folderOf(`## Nowhere\n\n${last}`))).rejects.toThrow(/tides.md:1: The reading's plan has no/);
});

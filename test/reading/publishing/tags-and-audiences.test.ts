// What counts as the tag, and what each audience sees.
import { expect, it } from "vitest";
import type { Audience, PrivateMaterial } from "#reading/model/session";
import { mayPublish } from "#reading/publishing/audience";
import { withoutComments } from "#reading/publishing/comments";
import { opensMinutes } from "#reading/publishing/minutes-title";
import { withoutNames } from "#reading/publishing/names";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { parseSession } from "#reading/session/parse-session";
import { audienceChange } from "#reading/session/season-file";

const lines = (text: string): string => text.replaceAll("|", "\n");

it.each([
  "#private",
  "#PRIVATE",
  "(#private)",
  "Ill.#private",
  "`#private`",
  "_Ill #private_",
  "#privateです",
  "#privateNotes",
  "#privatenotes",
  "#PRIVATENOTES",
  "#work/privatenotes",
  "> [!privatenotes]",
  "#work/PrivateNotes",
])("%s is tagged as private", (text) => expect(hasPrivateTag(text)).toBe(true));

it.each(["private", "# private", "#privateer", "#PRIVATEER", "this.#privateField", "https://a.example/api#privateKey"])(
  "%s is not tagged as private",
  (text) => expect(hasPrivateTag(text)).toBe(false),
);

it.each([
  "#work/2026/private",
  "[!private-notes]",
  "[!private_1|wide]",
  "private:: true",
  "private::yes",
  "public:: false",
  "[[private|🔒]]",
  "tag:: private",
  "tags:: one, two, private",
  "tags:: [one, private]",
])("%s is a tag", (text) => expect(hasPrivateTag(text)).toBe(true));

it.each(["private:: false", "public:: true", "[[private keys|keys]]", "tags:: private-key", "tags:: private equity"])(
  "%s is no tag",
  (text) => expect(hasPrivateTag(text)).toBe(false),
);

it("a session's tags are not taken for a misspelt field", () =>
  expect(
    parseSession(lines("---|id: s|tags: [private]|---"), "s.md", { lab: () => undefined, ids: [] })
      .problems.map(({ message }) => message)
      .join(),
  ).not.toContain("Unknown field"));

it.each([
  ["Minutes: Raft", true],
  ["Failover: minutes, not hours", false],
  ["Minutes #private", false],
])("minutes may be written under “%s”: %s", (title, mayBe) => expect(opensMinutes(title)).toBe(mayBe));

it.each([
  ['::: point p by="Member A" under=q', "::: point p under=q"],
  ["a|> :::: point p by=member|b", "a|> :::: point p|b"],
  ['::: point p by="guide dog"', "::: point p"],
  ['::: point p by="guide"', '::: point p by="guide"'],
  ["::: point p by=guide", "::: point p by=guide"],
  [":::point p by=member", ":::point p"],
  ["Sort by=date", "Sort by=date"],
  ["Write `::: point p by=you`", "Write `::: point p by=you`"],
])("without names, %j becomes %j", (markdown, kept) => expect(withoutNames(lines(markdown))).toBe(lines(kept)));

it.each<[Audience | undefined, PrivateMaterial[], PrivateMaterial[]]>([
  ["public", [], []],
  ["public", ["names"], ["names"]],
  ["public", ["notes", "minutes"], ["minutes", "notes"]],
  ["internal", [], ["minutes", "names"]],
  ["internal", ["answers"], ["answers", "minutes", "names"]],
  [undefined, [], []],
])("a site whose audience is %s and that opts in to %j publishes %j", (audience, publish, published) => {
  const materials = ["answers", "minutes", "names", "notes"] as const;
  expect(materials.filter((each) => mayPublish({ ...(audience && { audience }), publish }, each))).toEqual(published);
});

it("the audience is recorded in a season that has no front matter, and its text is kept", () => {
  const { change } = audienceChange({ id: "club", title: "Club" }, "public");
  expect(change("Welcome.\n\n---\n")).toMatch(/^---\nid: "?club"?\n.*\naudience: public\n---\nWelcome.\n\n---\n$/);
});

it("removes comments even if one hides a fence from the parser", () =>
  expect(withoutComments("a <!-- x\r\n\r\n```\r\ny --> b %%z%%\r\nb")).toBe("a b\nb"));

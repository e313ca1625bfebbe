// Text that has moved to the members-only folder: its owner sees it in place, and no public version has it.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { renderPage } from "#reading/page/page";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { movedTextBetween, withMovedText } from "#reading/season/moved-text";
import { readSeason } from "#reading/season/read-season";

const registry = { lab: () => undefined, ids: [] };
const session = (body: string, fields = ""): string =>
  `---\nid: s1\nnumber: 1\ntitle: Boats\nmeeting: 2020-03-01\n${fields}groups: [{ id: q, title: Q }]\nreadings:\n  - { id: tides, role: primary, kind: paper, authors: [], title: Tides }\n---\n${body}\n`;

function read(files: Readonly<Record<string, string>>, settings = "") {
  const found = Object.entries(files).map(([fileName, source]) => ({ fileName, source }));
  const { season, sessions } = readSeason(`---\nid: club\ntitle: Club\n${settings}---\n`, "club", found, registry);
  return { season, own: season.sessions[0]!, problems: sessions[0]!.problems };
}

it("rebuilds any text from what remains of it and what has moved", async () => {
  const line = fc.constantFrom("", "", "one", "two", ":::", "- item", "a --> b", "## Title", "  indented");
  const fate = fc.constantFrom("stays", "stays", "moves", "shortened");
  await fc.assert(
    fc.property(fc.array(fc.tuple(line, fate), { minLength: 1, maxLength: 25 }), (rows) => {
      const whole = `${rows.map(([text, own]) => (own === "shortened" ? `${text} x %% aside %%` : text)).join("\n")}\n`;
      const shown = `${rows.flatMap(([text, own]) => (own === "moves" ? [] : own === "shortened" ? `${text} x` : text)).join("\n")}\n`;
      const words = (text: string) => text.split("\n").filter((each) => each !== "");
      expect(words(withMovedText(shown, movedTextBetween(whole, shown)))).toEqual(words(whole));
    }),
    { seed: 196, numRuns: 500 },
  );
});

it.each([
  ["text is added above", "New.\n\nOne.\n\nTwo.\n", "New.\n\nOne.\n\nSecret.\n\nTwo.\n"],
  ["the line above is reworded", "Uno.\n\nTwo.\n", "Uno.\n\nSecret.\n\nTwo.\n"],
  ["both neighbours are reworded", "Uno.\n\nDos.\n", "Uno.\n\nDos.\n\n## Private text\n\nSecret.\n"],
])("still shows a passage after %s", (_, edited, expected) => {
  const moved = movedTextBetween("One.\n\nSecret.\n\nTwo.\n", "One.\n\nTwo.\n");
  expect(withMovedText(edited, moved).replace(/\n+/g, "\n")).toBe(expected.replace(/\n+/g, "\n"));
});

it("shades moved text in its place, and leaves it out of the public version", () => {
  const shown = session("One.\n\nTwo.");
  const whole = session("One.\n\nSECRET\n\nTwo.", "presenter: SECRET\n");
  const { season, own } = read({ "1.md": shown, "members-only/1.md": movedTextBetween(whole, shown) });
  expect([own.presenter, own.doubts]).toEqual(["SECRET", undefined]);
  expect(renderPage(season, own, [], registry)).toMatch(
    /One\.<\/p>\s*<p[^>]*data-private[^>]*>SECRET<\/p>\s*<p(?![^>]*data-private)[^>]*>Two/,
  );
  expect(JSON.stringify(publicSeason(season))).not.toContain("SECRET");
  expect(publicSession(own).body).toBe("One.\n\nTwo.\n");
});

it("shows a moved field at the end once the file has that field again", () => {
  const moved = movedTextBetween(session("One.", "presenter: SECRET\n"), session("One."));
  const { own, problems } = read({ "1.md": session("One.", "presenter: Bo\n"), "members-only/1.md": moved });
  expect([own.presenter, own.body, problems]).toEqual(["Bo", expect.stringContaining("presenter: SECRET"), []]);
});

it.each([
  ["its text", { "1.md": session("PROSE\n\nSECRET #private") }, "1.md:12"],
  ["a field", { "1.md": session("PROSE", "presenter: SECRET #private\n") }, "1.md:6"],
  ["the line above a field", { "1.md": session("PROSE", "short: x\n#private\npresenter: SECRET\n") }, "1.md:7"],
  [
    "a question",
    { "1.md": session("PROSE"), "questions/s1.members.a.md": "::: point s1.members.a\nSECRET? <!-- x -->\n:::\n" },
    "questions/s1.members.a.md:2",
  ],
  [
    "its minutes",
    { "1.md": session("PROSE"), "members-only/minutes/1.md": "## Minutes\n\nSECRET #private\n" },
    "members-only/minutes/1.md:3",
  ],
])("a mark in %s leaves a session only its facts", (_, files, place) => {
  const { own } = read(files);
  expect(own.doubts?.map(({ file, line }) => `${file}:${line + 1}`)).toEqual([place]);
  expect(JSON.stringify(publicSession(own))).not.toMatch(/SECRET|PROSE/);
  expect(publicSession(own)).toMatchObject({ title: "Boats", readings: [{ title: "Tides" }] });
});

it("doubts a call unless the season publishes its calls", () => {
  const files = { "1.md": session("Join at https://zoom.us/j/5551234567") };
  expect([read(files), read(files, "publish: [call-links]\n")].map(({ own }) => own.doubts?.length)).toEqual([
    1,
    undefined,
  ]);
});

it("warns of private text and minutes whose session's file has been renamed", () => {
  const names = ["1-new.md", "members-only/1-old.md", "members-only/minutes/1-old.md", "members-only/minutes/1-new.md"];
  const found = names.map((fileName) => ({ fileName, source: fileName === "1-new.md" ? session("One.") : "Words." }));
  expect(readSeason(undefined, "club", found, registry).problems.map(({ message }) => message.split(" ")[0])).toEqual(
    names.slice(1, 3),
  );
});

it("keeps both passages when one has come to lie on the line that the other replaces", () => {
  const moved = movedTextBetween("a\nb %% one %%\nc\nTwo\nd\n", "a\nb\nc\nd\n").replace(
    'below":["c",0]',
    'below":["a",0]',
  );
  expect(withMovedText("a\nb\nc\nd\n", moved)).toBe("a\nb %% one %%\nTwo\nc\nd\n");
});

it("doubts a sentence that repeats the address of the season's own call", () => {
  const files = { "1.md": session("See https://talk.example.org/b/club") };
  const settings = ["call: https://talk.example.org/b/club\n", ""];
  expect(settings.map((each) => read(files, each).own.doubts?.length)).toEqual([1, undefined]);
});

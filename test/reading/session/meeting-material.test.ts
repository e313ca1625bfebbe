// What a group adds to its sessions and its season: slides, recordings, open slots, authors, a logo and a colour.
import { expect, it } from "vitest";
import { readSeason } from "#reading/season/read-season";
import { known } from "./known-labs";
import { parse, sessionText } from "./session-text";

it("reads slides, a recording and an open slot", () => {
  const fields = { slides: "s9\\slides.pdf", recording: "https://video.example/9", openSlot: "true", readings: "[]" };
  const { session, problems } = parse(sessionText(fields));
  expect(problems).toEqual([]);
  expect(session).toMatchObject({ slides: "s9/slides.pdf", recording: "https://video.example/9", openSlot: true });
});

it.each([
  ["slides", "javascript:alert(1)"],
  ["slides", "/etc/slides.pdf"],
  ["slides", "[a, b]"],
  ["recording", "not yet"],
])("warns about %s: %s and ignores it", (name, value) => {
  const { session, problems } = parse(sessionText({ [name]: value }));
  expect(session).not.toHaveProperty(name);
  expect(problems).toMatchObject([{ severity: "warning", message: expect.stringContaining(`"${name}" is ignored`) }]);
});

it("reads who asked a question", () => {
  const body =
    '::: point s9.first.1 by=guide\nWhy?\n:::\n\n::: point s9.first.2 by="Mei Lin" under=s9.first.1\nHow?\n:::\n';
  expect(parse(sessionText({}, body)).session.points).toMatchObject([
    { by: "guide" },
    { by: "Mei Lin", under: "s9.first.1" },
  ]);
});

it("reads a season's logo and colour, and explains an unquoted colour", () => {
  const read = (fields: string) => readSeason(`---\nid: a\ntitle: A\n${fields}\n---\n`, "a", [], known);
  expect(read('logo: logo.svg\naccent: "#0b7a6b"')).toMatchObject({
    season: { logo: "logo.svg", accent: "#0b7a6b" },
    problems: [],
  });
  expect(read("accent: #0b7a6b").problems).toMatchObject([{ message: expect.stringContaining("in quotes") }]);
  expect(read('accent: "red; } body { display: none"').season).not.toHaveProperty("accent");
});

// A doubt stops publishing, and each answer affects exactly what it shows.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { season, session } from "./club-folder";
import { website } from "./website";

const inSection = (text: string): string => `PLAIN1\n\n## Details\n\n${text}\n\n## Next\n\nPLAIN2`;
const textOf = (folder: string, name = "1-a.md"): string => readFileSync(join(folder, name), "utf8");

it.each([
  ["a tagged paragraph", "SECRET is ill. #private"],
  ["a comment that contains an arrow", "<!-- The path is client --> gateway, and SECRET broke it. -->"],
  ["a comment around a comment", "<!-- outer\n\n<!-- inner -->\n\nSECRET cancelled -->"],
  ["an item indented by one space", "- Staffing #private\n - SECRET is leaving"],
  ["worded marks", "<!-- BEGIN PRIVATE NOTES -->\n\nSECRET\n\nSECRET\n\n<!-- END PRIVATE NOTES -->"],
  ["a request in a comment", "<!-- Do not publish the next paragraph -->\n\nSECRET was cut."],
  ["a range", "#private/start\n\nSECRET\n\n#private/end"],
  ["a comment of several paragraphs", "%%\nSECRET\n\nSECRET\n%%"],
  ["a link's definition as a comment", "[//]: # (SECRET)"],
  ["a tagged heading", "### Staffing #private\n\nSECRET\n\n#### More\n\nSECRET"],
  ["a list with a tagged lead-in", "Leavers: #private\n\n- SECRET\n- SECRET"],
  ["minutes", "### Minutes\n\nSECRET spoke."],
  ["a call", "Join SECRET at https://zoom.us/j/5551234567"],
])("stops at %s, which either move takes out", async (_, text) => {
  for (const way of ["answer", "move"]) {
    const site = website(inSection(text));
    await expect(site.prepare()).rejects.toThrow(/1-a\.md:14: [^]*Nothing was written/);
    await expect(site.prepare()).rejects.not.toThrow("SECRET");
    await (way === "move" ? site.move() : site.answer("private"));
    expect([way, (await site.publish()).words]).toEqual([way, ["PLAIN1", "PLAIN2"]]);
    expect(
      [textOf(site.folder), textOf(site.folder, "members-only/1-a.md")].map((each) => each.includes("SECRET")),
    ).toEqual([false, true]);
  }
});

it.each([
  ["a line of minutes", "**Minutes:** SECRET said that it failed."],
  ["a self-hosted call", "Join the video call at https://meet.uni.example/SECRET"],
  ["a password", "Guest Wi-Fi password: `SECRET`"],
  ["another tag", "#confidential SECRET has not paid."],
  ["a link to a vault's heading", "See [[Staffing#SECRET leaves]]."],
])("asks about %s, and follows either answer", async (_, text) => {
  const [kept, moved] = [website(inSection(text)), website(inSection(text))];
  expect(await kept.answer("public")).toEqual([text]);
  expect(await moved.answer("private")).toEqual([`## Details\n\n${text}`]);
  expect((await kept.publish()).words).toEqual(["PLAIN1", "PLAIN2", "SECRET"]);
  expect((await moved.publish()).words).toEqual(["PLAIN1", "PLAIN2"]);
});

it("moves only the paragraph that it shows", async () => {
  const site = website("## Room\n\nPLAIN1\n\nDoor code: 4471.\n\nPLAIN2");
  expect(await site.answer("private")).toEqual(["Door code: 4471."]);
  expect(textOf(site.folder)).toBe(session(1, "## Room\n\nPLAIN1\n\nPLAIN2"));
});

it("leaves every other doubt when one is answered", async () => {
  const site = website("- help@desk.example\n- +44 7700 900123\n- bo@corp.example");
  (await site.doubts())[0]?.answers().public?.write();
  expect((await site.doubts()).map(({ line }) => line + 1)).toEqual([11, 12]);
  (await site.doubts())[0]?.answers().moves[0]?.write();
  expect((await site.doubts()).map(({ line }) => line + 1)).toEqual([11]);
  expect(textOf(site.folder)).toBe(session(1, "- help@desk.example <!-- public -->\n- bo@corp.example"));
});

it("writes no answer into a file that has changed since the question", async () => {
  const site = website("SECRET #private");
  const answer = (await site.doubts())[0]?.answers().moves[0];
  writeFileSync(join(site.folder, "1-a.md"), session(1, "New words.\n\nSECRET #private"));
  expect(() => answer?.write()).toThrow("has changed it");
  expect([textOf(site.folder).includes("New words."), existsSync(join(site.folder, "members-only/1-a.md"))]).toEqual([
    true,
    false,
  ]);
});

it("puts moved text where Git ignores it, and keeps Windows line endings", async () => {
  const site = website("", { "1-a.md": session(1, "PLAIN1\n\nSECRET #private\n\nPLAIN2").replaceAll("\n", "\r\n") });
  await site.answer("private");
  expect(textOf(site.folder)).toBe(session(1, "PLAIN1\n\nPLAIN2").replaceAll("\n", "\r\n"));
  const git = (...words: string[]): string => execFileSync("git", words, { cwd: site.root, encoding: "utf8" });
  git("init", "-q");
  expect(git("add", "-n", "sessions").match(/members-only\/[^']*/g)).toBeNull();
});

it("leaves the old site up while there is a doubt", async () => {
  const site = website("PLAIN1");
  const { text } = await site.publish();
  writeFileSync(join(site.folder, "1-a.md"), session(1, "PLAIN2\n\nSECRET #private"));
  await expect(site.publish()).rejects.toThrow("--move-private");
  expect(text).toContain(site.read("index.html"));
});

it("publishes a room with its map, and moves a call to its own field", async () => {
  const room = (where: string) => website("Words.", { "season.md": season(`where: "${where}"`) });
  expect((await room("PLAIN1, https://maps.app.goo.gl/PLAIN2").publish()).words).toEqual(["PLAIN1", "PLAIN2"]);
  const site = room("PLAIN1, https://calls.example/SECRET");
  await site.answer("private");
  expect(textOf(site.folder, "season.md")).toContain('where: "PLAIN1"\ncall: "https://calls.example/SECRET"');
  expect((await site.publish()).words).toEqual(["PLAIN1"]);
});

it.each([
  ["private-notes.md", "SECRET"],
  ["Minutes 8 October.md", "SECRET"],
])("asks about the page %s", async (name, text) => {
  const site = website(`PLAIN1 [A page](<${name}>) <!-- public -->`, { [name]: text });
  expect(await site.answer("private")).toEqual([`All of ${name}`]);
  expect((await site.publish()).words).toEqual(["PLAIN1"]);
});

it("leaves a page for an internal audience off a public site, and asks about a link to it", async () => {
  const site = website("PLAIN1 [Plans](plans.md)", { "plans.md": "---\naudience: internal\n---\nSECRET" });
  expect((await site.doubts()).map(({ reason }) => reason)).toEqual(["This links to something that may be private."]);
  await site.answer("public");
  expect((await site.publish()).words).toEqual(["PLAIN1"]);
});

it.each([
  ["a copy of a moved line", "Ann is leaving in March"],
  ["a link to a moved heading", "See [below](#ann-is-leaving-in-march)."],
])("asks about %s", async (_, text) => {
  const site = website(`${text}\n\n## Ann is leaving in March #private\n\nSECRET`);
  (await site.doubts()).at(-1)?.answers().moves[0]?.write();
  expect((await site.doubts()).map(({ line }) => line + 1)).toEqual([10]);
});

it.each([
  ["a page about message passing", "Do not share memory; send messages. PLAIN1\n\n## Actions\n\n## Recap\n\nPLAIN2"],
  ["a timed agenda", "### Presentation (20-30 minutes)\n\nPLAIN1\n\n### Questions\n\nPLAIN2"],
  ["a video's ID", "PLAIN1 The video ID is 64 bits. PLAIN2"],
  ["arrows", "PLAIN1 (-->) and (**-->**) PLAIN2"],
])("publishes %s without a stop", async (_, text) =>
  expect((await website(text).publish()).words).toEqual(["PLAIN1", "PLAIN2"]),
);

it.each(["answer", "move"])("the decisions below the minutes go with them, by %s", async (way) => {
  const site = website(
    "PLAIN1\n\n## Minutes\n\nWe met.\n\n## Decisions\n\nSECRET leaves.\n\n## Next steps\n\nAsk SECRET.",
  );
  await (way === "move" ? site.move() : site.answer("private"));
  expect((await site.publish()).words).toEqual(["PLAIN1"]);
});

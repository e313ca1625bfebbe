// Moving a season's private text, and putting it back. Words that start with "qq" are private, and "zz" public.
import { chmodSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readMinutes } from "#reading/minutes/minutes";
import { readNotes } from "#reading/notes/notes";
import { movedTextBetween } from "#reading/season/moved-text";
import { doubtsInSeason, movedPassages, undoMove } from "#programs/site/publishing";
import { readSeasonFolder } from "#programs/site/read/read-season-folder";
import { clubFolder, type Files, reading, registry, season, session } from "./club-folder";
import { moveLosingNothing, publishable } from "./publishable";

const body = `## Agenda

- zzwelcome
- qqann is leaving #private

zzpen. %% qqbo has not read it. %%

See [it](#qqrent-costs).

## qqrent costs #private

qqoverdue

## Joining

qqdial in at https://zoom.us/j/5551234567

## Minutes

<!-- point: s1.members.1 -->
### zzwhy?

- qqminute
- qqaside #private

## Discussion

::: point s1.members.1
zzwhy?
:::

::: point s1.members.2
qqwhen? #private
:::`;

const files: Files = {
  "season.md": season('where: "zzroom, https://calls.example/qqroom"', "zzabout <!-- qqtodo -->\n"),
  "1-a.md": session(1, body, reading("tides") + reading("qqdraft", 'title: "qqdraft #private"')),
  "2-b.md": session(2, "qqwhole\n\n---\n\n#private"),
  "questions/s1.members.x.md": "::: point s1.members.x under=s1.members.2\nqqfollow?\n:::\n",
  "../ideas.yaml": '- id: a\n  title: "qqidea #private"\n',
};

const wordsIn = (text: string, start: string): readonly string[] =>
  [...new Set(text.match(new RegExp(`${start}[a-z]+`, "g")))].toSorted();

const contentsOf = (folder: string): Files =>
  Object.fromEntries(
    readdirSync(join(folder, ".."), { recursive: true, encoding: "utf8" })
      .filter((path) => /\.(?:md|yaml)$/.test(path))
      .map((path) => [path, readFileSync(join(folder, "..", path), "utf8")]),
  );

it("publishes every public word, and no private one", async () => {
  const folder = clubFolder(files);
  await expect(publishable(folder)).rejects.toThrow("--move-private");
  const moved = await moveLosingNothing(folder);
  expect(wordsIn((await publishable(folder)).text, "(?:qq|zz)")).toEqual(wordsIn(JSON.stringify(files), "zz"));
  expect(moved.find(({ path }) => path.endsWith("1-a.md") && !path.includes("minutes"))).toBeDefined();
  expect(readFileSync(join(folder, "../ideas.yaml"), "utf8")).not.toContain("qq");
  expect(await moveLosingNothing(folder)).toEqual([]);
});

it("still shows its owner every part in place, with the notes on it", async () => {
  const folder = clubFolder(files);
  const own = async () => (await readSeasonFolder(folder, registry)).season.sessions[0]!;
  const before = await own();
  await moveLosingNothing(folder);
  const after = await own();
  const parts = ({ readings, points, body: text }: typeof before) => [
    readings.map(({ title }) => title),
    points.map(({ id }) => id),
    readMinutes(text, before.points),
    text.slice(0, text.indexOf("## Joining")),
  ];
  expect([after.doubts, parts(after)]).toEqual([undefined, parts(before)]);
  const anchors = JSON.stringify({ version: 1, anchors: { "n-1": { point: "s1.members.2" } } });
  const notesOn = (each: typeof before) => readNotes("# Notes\n\n## Note ^n-1\n\nMine.\n", anchors, each).notes;
  expect(notesOn(after)).toEqual(notesOn(before));
});

it("gives the minutes a file of their own, which an internal site publishes", async () => {
  const folder = clubFolder(files);
  await moveLosingNothing(folder);
  expect(wordsIn(readFileSync(join(folder, "members-only/minutes/1-a.md"), "utf8"), "qq")).toEqual(["qqminute"]);
  expect(wordsIn((await publishable(folder, "internal")).text, "qq")).toEqual(["qqminute"]);
});

it("can put every passage back, byte for byte", async () => {
  const text = files["1-a.md"]!.replace(/## Minutes[^]*(?=## Discussion)/, "").replaceAll("\n", "\r\n");
  const folder = clubFolder({ ...files, "season.md": season(), "1-a.md": text });
  const before = contentsOf(folder);
  await moveLosingNothing(folder);
  expect(contentsOf(folder)).not.toEqual(before);
  for (let left = await movedPassages(folder); left[0]; left = await movedPassages(folder)) left.at(-1)!.restore();
  expect(contentsOf(folder)).toEqual(before);
});

it.each([
  ["its neighbours are still there", "New.\n\nOne.\n\nThree.", "New.\n\nOne.\n\nqqa is ill. #private\n\nThree."],
  ["its neighbours have gone", "New.", "New.\n\nqqa is ill. #private"],
])("puts one passage back after an edit, if %s", async (_, edited, restored) => {
  const folder = clubFolder({
    "1-a.md": session(1, "One.\n\nqqa is ill. #private\n\nThree.\n\nqqb is late. #private"),
  });
  await moveLosingNothing(folder);
  writeFileSync(join(folder, "1-a.md"), session(1, edited));
  (await movedPassages(folder))[0]!.restore();
  expect(readFileSync(join(folder, "1-a.md"), "utf8")).toBe(session(1, restored));
  expect((await movedPassages(folder)).map(({ text }) => text)).toEqual(["qqb is late. #private"]);
});

it("a script's undo leaves a passage that has no mark, because nothing would stop it", async () => {
  const whole = session(1, "One.\n\nqqa is ill.\n\nThree.\n\nqqb is late. #private");
  const shown = session(1, "One.\n\nThree.");
  const folder = clubFolder({ "1-a.md": shown, "members-only/1-a.md": movedTextBetween(whole, shown) });
  await undoMove(folder);
  expect(wordsIn(readFileSync(join(folder, "1-a.md"), "utf8"), "qq")).toEqual(["qqb"]);
});

it("a script's undo leaves a comment that came from a listing, where it would stop nothing", async () => {
  const whole = session(1, "```xml\n<a/>\n<!-- qqa is ill -->\n```");
  const shown = session(1, "```xml\n<a/>\n```");
  const folder = clubFolder({ "1-a.md": shown, "members-only/1-a.md": movedTextBetween(whole, shown) });
  expect([await undoMove(folder), readFileSync(join(folder, "1-a.md"), "utf8")]).toEqual([[], shown]);
});

it("takes a private footnote's reference with it, so that the session can be published", async () => {
  const folder = clubFolder({ "1-a.md": session(1, "zzone.[^1] Match `[^1]`.\n\n[^1]: It was qqa. #private") });
  await moveLosingNothing(folder);
  expect(readFileSync(join(folder, "1-a.md"), "utf8").trim()).toBe(session(1, "zzone. Match `[^1]`.").trim());
});

it("can move a field's comment and leave the field", async () => {
  const withRoom = (room: string): string => session(1, "zzone").replace("---\n", `---\nwhere: ${room}\n`);
  const folder = clubFolder({ "1-a.md": withRoom('"Room 4" # ask qqa for the key #private') });
  (await doubtsInSeason(folder))[0]!.answers().moves[0]!.write();
  expect(readFileSync(join(folder, "1-a.md"), "utf8")).toBe(withRoom('"Room 4"'));
});

it("leaves a season without private text alone, with its answers and its links", async () => {
  const text = "## Plan\n\nJoin https://discord.gg/abcdefg <!-- public -->\n\nSee [[1-a#Plan]].";
  const folder = clubFolder({ "1-a.md": session(1, text) });
  expect([await moveLosingNothing(folder), existsSync(join(folder, "members-only"))]).toEqual([[], false]);
});

it.skipIf(process.platform === "win32")("gives moved text the permissions of its source", async () => {
  const folder = clubFolder({ "1-a.md": session(1, "qqa is ill. #private") });
  chmodSync(join(folder, "1-a.md"), 0o600);
  await moveLosingNothing(folder);
  expect(statSync(join(folder, "members-only/1-a.md")).mode & 0o777).toBe(0o600);
});

// Which files a website reads a season's shared notes from, and which session shows each note.
import { describe, expect, it } from "vitest";
import { noMinutes } from "#reading/minutes/minutes";
import { writeMinutes } from "#reading/minutes/write-minutes";
import { sharedQuestionId } from "#reading/model/point-header";
import { notesBehindMinutes, readSharedNotes } from "#programs/site/read/published-note-files";
import { clubFolder, type Files, readClub, reading, season, session } from "./club-folder";
import { publishableAfterMove } from "./publishable";

const notes = (text: string, id?: string): string =>
  `${id ? `---\nidsrg: ${id}\n---\n\n` : ""}## Note ^n-1\n\n${text}\n`;
const cited = (id: string): string => `## Note ^n-${id}\n\n> The sea\n>\n> — ${id}, p. 1\n\nOn ${id}\n\n`;

const inNotesFolder = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`../../notes/${path}`, text]));

async function read(noteFiles: Files, others: Files = {}, name?: string) {
  const source = await readClub({ ...others, ...inNotesFolder(noteFiles) }, name);
  const { bySession, ...reports } = await readSharedNotes(source.folder, source.season, source.season, () => []);
  const all = [...bySession.values()].flat();
  return { all, bodies: all.map(({ body }) => body), ...reports };
}

it.each<[string, Files, readonly string[]]>([
  ["no other season", {}, ["Earlier", "Later"]],
  ["an unrelated season", { "../autumn/season.md": "---\nid: autumn\n---\n" }, ["Earlier", "Later"]],
  ["a season in the former folder", { "../club/1-a.md": session(1) }, ["Later"]],
  ["a season with the same id", { "../autumn/season.md": season() }, ["Later"]],
])("a season whose folder was renamed, beside %s, has the notes %j", async (_, others, expected) => {
  const files = { "club/1-a.ada.md": notes("Earlier"), "renamed/1-a.bo.md": notes("Later") };
  expect((await read(files, others, "renamed")).bodies).toEqual(expected);
});

it("members' notes come in the order of their files' names", async () => {
  const files = Object.fromEntries(["al", "bea", "zo"].map((name) => [`club/1-a.${name}.md`, notes(name)]));
  expect((await read(files)).bodies).toEqual(["al", "bea", "zo"]);
});

it.each([
  ["club/s1", "1-a.md"],
  ["club/s1/ada", "1-a.ada.md"],
])(
  "of two files with the id %s, the original is %s, though the other name is shorter and sorts first",
  async (id, usual) => {
    const files = { [`club/${usual}`]: notes("Kept", id), "club/0.md": notes("Withdrawn", id) };
    expect(await read(files)).toMatchObject({
      bodies: ["Kept"],
      skipped: [`The notes in “0.md”, which is a conflict copy of “${usual}”`],
    });
  },
);

it("a lone copy of the organiser's file is not published", async () => {
  expect(await read({ "club/1-a 2.md": notes("Withdrawn", "club/s1") })).toMatchObject({
    bodies: [],
    skipped: ["The notes in “1-a 2.md”, which is named like a conflict copy. To publish them, rename it to “1-a.md”"],
  });
});

it("another member's file does not decide which of two files is the original", async () => {
  const own = {
    "club/Boats again.md": notes("One", "club/s1/ada"),
    "club/Harbours at night.md": notes("Other", "club/s1/ada"),
  };
  const beside = await read({ ...own, "club/Boats.md": notes("Bo’s", "club/s1/bo") });
  expect(beside.bodies).toEqual([...(await read(own)).bodies, "Bo’s"]);
});

it("a personal file that has strayed into the folder is neither published nor taken for the original", async () => {
  const files = {
    "club/1-a.ada.md": notes("Personal", "club (project)/s1/ada").replace("n-1", "n-2"),
    "club/Harbours.md": notes("Shared", "club/s1/ada"),
  };
  expect(await read(files)).toMatchObject({
    bodies: ["Shared"],
    skipped: ["The notes in “1-a.ada.md”, which is from a personal folder"],
  });
});

it("a note on a private reading is withheld, whichever session has that reading", async () => {
  const withDraft = (number: number): string =>
    session(number, "Words.", reading("tides") + reading(`draft${number}`, 'title: "Rent #private"'));
  const { content } = await publishableAfterMove(
    clubFolder({
      "season.md": season("publish: [notes]"),
      "1-a.md": withDraft(1),
      "2-b.md": withDraft(2),
      ...inNotesFolder({ "club/1-a.bo.md": cited("draft1"), "club/2-b.bo.md": cited("draft2") + cited("tides") }),
    }),
  );
  expect([...content.notes.values()].flat().map(({ body }) => body)).toEqual(["On tides"]);
});

it("each note follows its own paper to another session, unless its session still reads that paper", async () => {
  const titles = {
    boats: "Scheduling Boats in a Small Harbour",
    gulls: "Counting Gulls from a Moving Ferry",
    tides: "Predicting Tides with a Pocket Watch",
  };
  const papers = Object.entries(titles).map(([id, title]) => ({ id, title }));
  const { all } = await read(
    {
      "club/2-b.ada.md": papers.map(({ id }) => cited(id)).join(""),
      "club/2-b.ada.anchors.json": JSON.stringify({ version: 1, papers, notes: {} }),
    },
    {
      "1-a.md": session(1, "", papers.map(({ id, title }) => reading(`early-${id}`, `title: ${title}`)).join("")),
      "2-b.md": session(2, "", reading("tides", `title: ${titles.tides}`)),
    },
  );
  expect(all.map(({ body, target, citation }) => [body, target.session, citation?.reading])).toEqual([
    ["On boats", "s1", "early-boats"],
    ["On gulls", "s1", "early-gulls"],
    ["On tides", "s2", "tides"],
  ]);
});

it.each(["1-a.ada.md.bak", "Harbours.txt"])("%s is not taken for a notes file", async (name) => {
  expect((await read({ [`club/${name}`]: notes("Withdrawn", "club/s1/ada") })).bodies).toEqual([]);
});

it("the original is known by its usual name even if that has “md” in the middle", async () => {
  const files = {
    "club/2-amdahl.ada.md": notes("Kept", "club/s2/ada"),
    "club/0.md": notes("Withdrawn", "club/s2/ada"),
  };
  expect((await read(files, { "2-amdahl.md": session(2) })).bodies).toEqual(["Kept"]);
});

describe("a file's anchors are found", () => {
  const title = "Scheduling Boats in a Small Harbour";
  const anchors = (fields: object): string =>
    JSON.stringify({ version: 1, papers: [{ id: "boats", title }], notes: {}, ...fields });
  const id = "club/s1/amdahl";

  it.each<[string, Files]>([
    ["beside it", { "club/1-a.amdahl.anchors.json": anchors({}) }],
    [
      "by its id, in the original before any copy",
      {
        "club/A (conflicted copy).anchors.json": anchors({ id, papers: [] }),
        "club/Former.anchors.json": anchors({ id }),
        "club/Z (conflicted copy).anchors.json": anchors({ id, papers: [] }),
      },
    ],
  ])("%s", async (_, files) => {
    const { all } = await read(
      { "club/1-a.amdahl.md": cited("boats"), ...files },
      { "2-b.md": session(2, "", reading("later", `title: ${title}`)) },
    );
    expect(all.map(({ target }) => target.session)).toEqual(["s2"]);
  });
});

describe("the notes behind a season's minutes", () => {
  const question = { id: sharedQuestionId("n-1"), text: "Why?" };
  const minuted = writeMinutes(session(2), { question, text: "Because.", answered: true, base: noMinutes });

  it.each([
    ["a shared question has been minuted", minuted, ["Why?"]],
    ["no minutes depend on a note", session(2), []],
  ])("if %s", async (_, text, expected) => {
    const source = await readClub({ "2-b.md": text, ...inNotesFolder({ "club/2-b.ada.md": notes("Why?") }) });
    expect((await notesBehindMinutes(source)).map(({ body }) => body)).toEqual(expected);
  });
});

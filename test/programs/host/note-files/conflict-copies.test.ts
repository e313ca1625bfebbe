// Conflict copies of sessions, seasons and the list of papers. sync.property.slow.test.ts mixes them with all others.
import { describe, expect, it, vi } from "vitest";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { fingerprintsIn, parsePapers, withIndexField, withPapersOfCopy } from "#reading/notes/paper-index";
import { findSeasonCopies, mergeSeasonCopy } from "#reading/season/season-copies";
import { copyName, copySuffixes } from "#test/support/copy-names";
import { world } from "#test/support/stand-in/vscode";
import { home, sharingAs } from "#test/support/stand-in/window";
import { clubFiles, openClub, seasonFile, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const text = clubFiles[sessionFile];

it.each(Object.entries(copySuffixes))("the originals win over the copies of %s", async (_, suffix) => {
  const { services } = await openClub({
    files: { [copyName(sessionFile, suffix)]: text, [copyName(seasonFile, suffix)]: clubFiles[seasonFile] },
  });
  const season = (await services.library.catalogue()).find(({ name }) => name === "spring")!;
  expect(season.sessions).toMatchObject([{ session: { fileName: "1-boats.md" }, problems: [] }]);
  expect(world.messages.toSorted()).toEqual(
    ["1-boats", "season"].map((stem) =>
      expect.stringContaining(`“${stem}${suffix}.md” is a conflict copy of “${stem}.md”`),
    ),
  );
});

it.each([
  ["1-raft.md", "id: s1", "1-raft 2.md", "id: s2"],
  ["1-raft.md", "id: s1", "2-paxos.md", "id: s1"],
  ["1-Raft.md", "id: s1\nnumber: 1", "2-GFS.md", "id: s1\nnumber: 2"],
  ["season.md", "id: gfs", "1-GFS.md", "id: gfs"],
  ["raft.md", "id: s1\nnumber: 1", "more raft.md", "id: s1\nnumber: 2"],
  ["week.md", "title: Oars", "week 2.md", "title: Sails"],
])("%s with “%s” has no copy in %s with “%s”", (one, own, other, others) => {
  const file = (fileName: string, field: string) => ({ fileName, source: `---\n${field}\n---\n` });
  expect(findSeasonCopies([file(one, own), file(other, others)])).toEqual([]);
});

it.each([
  ["the shorter name wins if they share a note", "**Note** ^n-1\n\nOlder\n", ["Kept"]],
  ["both are shown if they share none", "**Note** ^n-2\n\nMore\n", ["Kept", "More"]],
])("of a member's two notes files, %s", async (_, other, bodies) => {
  const id = "---\nidsrg: spring/s1/bo\n---\n\n";
  const { services, settle } = await openClub({
    settings: sharingAs("ada"),
    files: {
      "/club/notes/spring/Harbours (Bo).md": `${id}**Note** ^n-1\n\nKept\n`,
      "/club/notes/spring/Harbours (Bo) - Kopie.md": id + other,
    },
  });
  await settle();
  const entry = (await services.library.session("spring/s1"))!;
  const shown = await new GatheredNotes(services.notes, services.library).all(entry);
  expect(shown.map(({ body }) => body).toSorted()).toEqual(bodies);
});

describe("merging a session's copy", () => {
  it.each([
    ["A\n\nOurs\n\nB\n", "A\n\nB\n\nTheirs\n", "A\n\nOurs\n\nB\n\nTheirs\n"],
    ["A\r\n", "A\nB\n", "A\r\nB\r\n"],
    ["A\n\nOurs\n", "A\n\nTheirs\n", undefined],
    ["A\nB\nC\n", "B\nC\nA\n", undefined],
    ["---\nid: a\n---\n", "---\nid: a\npublish: [notes]\n---\n", undefined],
    ["A\n\n## B #private\n\nRent\n", "A\n\n## B #private\n\n## C\n\nRent\n", undefined],
  ])("of %j and %j gives %j", (original, copy, merged) =>
    expect(mergeSeasonCopy({ fileName: "1-boats.md", source: original }, copy)).toBe(merged),
  );

  it.each([
    ["adds a paragraph", `${text}\nLater.\n`, ["Merge"], ["sessions/spring/1-boats.md"], 1],
    ["disagrees", text.replace("Words", "Later"), ["Merge"], ["sessions/spring/1-boats 2.md"], 0],
    ["is overruled", text.replace("Words", "Later"), ["Merge", "Finish Merging"], [], 1],
  ])("that %s loses nothing", async (_, copy, answers, inGroup, keptCount) => {
    const { disk, settle, filesWith, screen } = await openClub({
      user: ({ choices }) => choices.find((each) => answers.includes(each)),
    });
    disk.put(copyName(sessionFile, " 2"), copy);
    await settle();
    expect([filesWith("Later"), filesWith("Later", `${home}/.merged`).length, screen.errors]).toEqual([
      inGroup,
      keptCount,
      [],
    ]);
  });
});

describe("a copy of the list of papers", () => {
  const list = (id: string, fingerprint: string): string =>
    JSON.stringify({ version: 1, papers: {}, fingerprints: { [id]: fingerprint }, details: { [id]: { title: id } } });

  it("is merged as it arrives, and can then be deleted", async () => {
    const { disk, services, settle } = await openClub({ files: { [`${home}/pdfs/papers.json`]: list("oars", "1-a") } });
    disk.put(`${home}/pdfs/papers-PC.json`, list("sails", "2-b"));
    await services.files.revalidate();
    await settle();
    disk.remove(`${home}/pdfs/papers-PC.json`);
    await services.files.revalidate();
    expect((await services.library.standalone()).map(({ session }) => session.id)).toEqual(["oars", "sails"]);
  });

  it("keeps two PDFs that have one id, and does not bring back a removed one", () => {
    const copy = list("paper", "2-b");
    const merged = withPapersOfCopy(parsePapers(list("paper", "1-a"))!, copy);
    expect([...fingerprintsIn(merged).values()]).toEqual(["1-a", "2-b"]);
    const removed = withIndexField(merged, "fingerprints", [...fingerprintsIn(merged).keys()][1]!, undefined);
    expect(withPapersOfCopy(removed, copy)).toBe(removed);
  });
});

// The notes files belong to the user: other content is preserved, and notes outlast renames, conflicts and crashes.
import { expect, it, vi } from "vitest";
import type { CancellationToken } from "vscode";
import { fake } from "#test/support/stand-in/fake";
import { world } from "#test/support/stand-in/vscode";
import { uriOf, sharingAs } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { noteSaying, openBoats, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const stem = "/club/notes/spring/1-boats";
const file = `${stem}.md`;

async function start(files: Readonly<Record<string, string>> = {}) {
  const club = await openClub({ files, settings: sharingAs("") });
  const { entry, change } = await openBoats(club.services);
  const notes = async () => {
    await club.settle();
    return club.services.notes.index.notesOf(entry);
  };
  return {
    ...club,
    entry,
    change,
    notes,
    add: (body: string, id?: string) => change({ kind: "add", note: noteSaying(body, id) }),
    edit: (id: string, body: string) => change({ kind: "edit", id, fields: { body } }),
    bodies: async () => (await notes()).map(({ body }) => body),
  };
}

it("another member's note carries their name, and stays in their file", async () => {
  const { add, edit, notes, filesWith } = await start({ [`${stem}.ada.md`]: "## Note ^n-ada\n\nHers\n" });
  await add("Mine");
  await edit("n-ada", "Hers, edited");
  expect((await notes()).map(({ author, body }) => [author, body])).toEqual([
    [undefined, "Mine"],
    ["ada", "Hers, edited"],
  ]);
  expect([filesWith("Mine"), filesWith("Hers")]).toEqual([
    ["notes/spring/1-boats.md"],
    ["notes/spring/1-boats.ada.md"],
  ]);
});

it("notes are found and edited in their old file after their session's file is renamed", async () => {
  const { add, edit, bodies, disk, filesWith } = await start();
  await add("Before");
  for (const end of [".md", ".anchors.json"])
    await disk.rename(uriOf(stem + end), uriOf(`/club/notes/spring/1-ships${end}`));
  expect(await bodies()).toEqual(["Before"]);
  await edit("n-1", "After");
  expect(filesWith("After")).toEqual(["notes/spring/1-ships.md"]);
});

it("notes and downloads are found after their season's folder was renamed", async () => {
  const { services } = await start({
    "/club/sessions/renamed/season.md": "---\nid: trial\ntitle: Trial\n---\n",
    "/club/sessions/renamed/9-test.md": sessionText(),
    "/club/notes/trial/9-test.md": "## Note ^n-a\n\nBefore\n",
  });
  const { library, notes, paperFiles } = services;
  const entry = (await library.session("file:///club/sessions/renamed/9-test.md"))!;
  expect(await notes.index.notesOf(entry)).toMatchObject([{ body: "Before" }]);
  await paperFiles.storeDownload({ ...entry, seasonName: "trial" }, "one", new TextEncoder().encode("%PDF-1.4\n"));
  expect((await paperFiles.find(entry, "one"))?.path).toMatch(/\/trial\/one\.pdf$/);
  expect(await paperFiles.find({ ...entry, formerSeasonName: "other" }, "one")).toBeUndefined();
});

it("both sides of a Git conflict are shown, and its line is flagged until it is resolved", async () => {
  const text = "## Note ^n-a\n\nA\n\n<<<<<<< HEAD\n## Note ^n-b\n\nB\n=======\n## Note ^n-c\n\nC\n>>>>>>> theirs\n";
  const { notes, disk } = await start({ [file]: text });
  expect((await notes()).map(({ id }) => id)).toEqual(["n-a", "n-b", "n-c"]);
  expect(world.problems.get(`file://${file}`)?.[0]?.line).toBe(5);
  disk.put(file, text.replace(/<{7}.*\n/, "").replace(/={7}\n[^]*/, ""));
  expect([(await notes()).length, world.problems.get(`file://${file}`) ?? []]).toEqual([2, []]);
});

it("what was written by hand survives adding, editing and deleting a note, with its byte order mark", async () => {
  const own = "\uFEFF---\nmood: curious\n---\n\n# My title\n\nA paragraph.   \n\n- a list\n\n<!-- a comment -->\n";
  const { add, edit, change, bodies, disk } = await start({ [file]: own });
  await add("Added");
  await edit("n-1", "Changed");
  expect(await bodies()).toEqual([expect.stringMatching(/^A paragraph\. {3}\n[^]*-->$/), "Changed"]);
  await change({ kind: "delete", id: "n-1" });
  const saved = Buffer.from(await disk.readFile(uriOf(file))).toString();
  // The paper's details have joined the front matter.
  expect([(await bodies()).length, saved.replace(/^title: [^]*?(?=^---)/m, "").slice(0, own.length)]).toEqual([1, own]);
});

it("a partial temporary file from a crash is ignored", async () => {
  const { add, bodies, disk } = await start();
  await add("Whole");
  disk.put("/club/notes/spring/.1-boats.md.deadbeef.tmp", "# Not");
  disk.advanceClock(60_000);
  await add("More", "n-2");
  expect(await bodies()).toEqual(["Whole", "More"]);
});

it("a full disk is reported, and the existing notes are kept", async () => {
  const { add, bodies, disk } = await start({ [file]: "## Note ^n-old\n\nOld\n" });
  disk.beforeRequest = (request) => {
    if (request.startsWith("finish /club/")) throw new Error("ENOSPC: no space left on device, write");
  };
  await expect(add("New")).rejects.toThrow("no disk space left");
  expect(await bodies()).toEqual(["Old"]);
});

it("new notes stay in their session's folder after that folder has left the workspace", async () => {
  const { services, entry } = await start();
  await services.library.noteFolders.setSharing(uriOf("/left"), { isShared: true, member: "" });
  const left = { ...entry, folder: "file:///left/sessions/spring", uri: "file:///left/sessions/spring/1-boats.md" };
  expect(services.notes.index.destinationOf(left).markdown.path).toBe("/left/notes/spring/1-boats.md");
});

it("a note whose passage is gone is listed as unattached, and notes can be filtered and searched", async () => {
  const { services } = await start({
    [file]: [
      "## [ ] Question on a passage ^n-lost\n\n> Quinces ripen slowly\n\nWhere? #lost\n",
      "## Note on a passage ^n-found\n\n> Words.\n\nA xylophone\n",
    ].join("\n"),
  });
  const { notesTree, finder } = services;
  const groups = async () => (await notesTree.getChildren()).map(({ kind }) => kind);
  expect(await groups()).toEqual(["lost", "notes"]);
  await notesTree.setFilter(["tag:lost"]);
  expect(await groups()).toEqual(["lost"]);
  await notesTree.setFilter(["kind:note", "open:todo"]);
  expect(await groups()).toEqual(["notes"]);
  const search = await finder.search({ isCancellationRequested: false } as CancellationToken);
  expect(search("xyloph").map(({ place }) => place.kind)).toEqual(["note"]);
  expect(search("harbour").some(({ place }) => place.kind !== "note")).toBe(true);
});

it("a version of a long file is compressed to under a quarter of its length, and reads back whole", async () => {
  const { services, disk } = await start();
  const { versions } = services;
  const text = Array.from({ length: 3000 }, (_, index) => `## Note ^n-${index}\n\nThought ${index}.\n`).join("\n");
  await versions.record(uriOf(file), text);
  const folder = versions.folderOf(uriOf(file));
  const version = (await versions.list(folder))[0]!;
  expect(await versions.read(folder, version)).toBe(text);
  const stored = await services.personalStore.find(uriOf(`${folder.path}/${version.name}`));
  expect((await disk.stat(fake(stored!))).size).toBeLessThan(text.length / 4);
});

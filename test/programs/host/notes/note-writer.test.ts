// The order in which a save writes its files, and what it undoes when one of those writes fails.
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import type { AddedNote, NoteChange } from "#reading/notes/note-change";
import { world } from "#test/support/stand-in/vscode";
import { openBareStore } from "../fixtures/bare-store";
import { secret } from "../fixtures/harbour-notes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterAll(() => void vi.useRealTimers());

const markdown = "/club/spring/9-test.md";
const anchors = "/club/spring/9-test.anchors.json";
const picture = "pictures/n-a.pasted.png";

const noteSaying = (id: string, body: string): AddedNote => ({
  id,
  kind: "note",
  done: false,
  target: { session: "" },
  body,
});
const add = (id: string, body: string): NoteChange => ({ kind: "add", note: noteSaying(id, body) });
const addWithPicture = add("n-2", `![](../${picture})`);

/** Starts with the note "n-1" in the group's file, and a picture in the personal folder. */
async function start() {
  const { disk, store, entry, files, close } = openBareStore();
  onTestFinished(close);
  const save = (change: NoteChange) => store.change(entry, files.group, change);
  await save(add("n-1", "First"));
  disk.put(`/reader/${picture}`, "PNG");
  disk.requests.length = 0;
  const failWriteTo = (path: string, meanwhile = (_request: string): void => {}): void => {
    disk.beforeRequest = (request) => {
      meanwhile(request);
      if (request === `write ${path}`) throw new Error("EIO: i/o error");
    };
  };
  const written = () => disk.requests.flatMap((request) => /^write (.*\.(?:md|json|png))$/.exec(request)?.[1] ?? []);
  return { disk, store, entry, files, save, failWriteTo, written };
}

it.each([
  ["%% PICTURE %%", false],
  ["<!-- private -->\nPICTURE\n<!-- /private -->", false],
  ["%% Mine %% PICTURE", false],
  ["Mine PICTURE", true],
])("a picture that an edit puts in %j stays in the group's folder: %s", async (body, stays) => {
  const { disk, save } = await start();
  await save(addWithPicture);
  await save({ kind: "edit", id: "n-2", fields: { body: `Open\n\n${body.replace("PICTURE", `![](../${picture})`)}` } });
  expect(["/club", "/reader"].map((folder) => picture in disk.textsUnder(folder))).toEqual([stays, true]);
});

it.each([
  ["First", false, []],
  ["Another version", true, [expect.stringContaining("can still read another version")]],
])("a deleted note stays in a conflict copy that says “%s”: %s", async (body, stays, messages) => {
  const { disk, save } = await start();
  for (const [name, text] of Object.entries(disk.textsUnder("/club/spring")))
    disk.put(`/club/spring/${name.replace(/\.\w+$/, " (conflicted copy 2027-01-05)$&")}`, text.replace("First", body));
  await vi.advanceTimersByTimeAsync(5000);
  await save({ kind: "delete", id: "n-1" });
  const holders = Object.values(disk.textsUnder("/club")).filter((text) => /n-1(?!": \{"deleted")/.test(text));
  expect([holders.length, world.messages]).toEqual([stays ? 2 : 0, messages]);
});

it("a note arrives after its picture and its anchor, and leaves before them", async () => {
  const { save, written } = await start();
  await save(addWithPicture);
  expect(written()).toEqual([`/club/${picture}`, anchors, markdown]);
  await save({ kind: "delete", id: "n-2" });
  expect(written().slice(3)).toEqual([markdown, anchors, `/reader/${picture}`, `/club/${picture}`]);
});

it.each([`/club/${picture}`, anchors, markdown])("a failure to write %s leaves every file as it was", async (path) => {
  const { disk, save, failWriteTo } = await start();
  const before = disk.textsUnder("");
  failWriteTo(path);
  await expect(save(addWithPicture)).rejects.toThrow("Could not save the note");
  expect(disk.textsUnder("")).toEqual(before);
});

describe("a first save that fails", () => {
  const quoting: AddedNote = {
    ...noteSaying("n-1", "Mine"),
    citation: { reading: "one", page: "1", quotation: "Chosen words", around: { prefix: "", suffix: "", start: 0 } },
  };

  function startWithoutFiles() {
    const bare = openBareStore();
    onTestFinished(bare.close);
    const failing = async (save: () => Promise<unknown>): Promise<void> => {
      bare.disk.readOnly.push(markdown);
      await expect(save()).rejects.toThrow("Could not save the note");
      bare.disk.readOnly.pop();
    };
    return { ...bare, failing };
  }

  it("leaves nothing of a new note in the group's folder", async () => {
    const { disk, store, entry, files, failing } = startWithoutFiles();
    await failing(() => store.change(entry, files.group, { kind: "add", note: quoting }));
    expect(Object.values(disk.textsUnder("/club")).join("")).toBe("");
  });

  it("leaves nothing there of a personal note that was to be shared", async () => {
    const { disk, store, entry, files, failing, notesIn } = startWithoutFiles();
    await store.change(entry, files.personal, { kind: "add", note: quoting });
    await failing(() => store.move({ entry, files: files.personal }, { entry, files: files.group }, "n-1", {}));
    expect(Object.values(disk.textsUnder("/club")).join("")).toBe("");
    expect(await notesIn("personal")).toMatchObject([{ citation: quoting.citation }]);
  });

  it.each(["n-1", "n-2"])("does not make the file look missing when %s is saved next", async (id) => {
    const { store, entry, files, failing, notesIn } = startWithoutFiles();
    await failing(() => store.change(entry, files.group, add("n-1", "First")));
    await store.change(entry, files.group, add(id, "Second"));
    expect([await notesIn("group"), world.messages]).toMatchObject([[{ id, body: "Second" }], []]);
  });
});

it("a rollback keeps what another window wrote to the anchors before the save was retried", async () => {
  const { disk, save, failWriteTo } = await start();
  const textOfAnchors = () => disk.textsUnder("")[anchors.slice(1)]!;
  const theirs = textOfAnchors().replace("{", '{ "theirs": true,');
  let hasInterfered = false;
  failWriteTo(markdown, (request) => {
    if (hasInterfered || !request.endsWith(".tmp")) return;
    hasInterfered = true;
    disk.put(anchors, theirs);
  });
  await expect(save(add("n-2", "Second"))).rejects.toThrow("Could not save the note");
  expect(textOfAnchors()).toBe(theirs);
});

it("a picture that cannot be withdrawn is reported, and its note is deleted all the same", async () => {
  const { save, failWriteTo } = await start();
  await save(addWithPicture);
  failWriteTo(`/club/${picture}`);
  expect(await save({ kind: "delete", id: "n-2" })).toBeUndefined();
  expect(world.messages).toEqual([expect.stringContaining("where the group can see it")]);
});

it("the reader's tags are written to their personal file, and not to the group's", async () => {
  const { disk, store, entry, files } = await start();
  await store.change(entry, files.personal, add("n-2", "Second"));
  await store.updateDetails(entry, { tags: [`${secret}-new`] });
  expect(JSON.stringify(disk.textsUnder("/club"))).not.toContain(secret);
  expect(disk.textsUnder("/reader")["spring/9-test.md"]).toContain(`${secret}-new`);
});

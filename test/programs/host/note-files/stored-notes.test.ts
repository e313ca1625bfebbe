// A draft or a history that cannot be reached is reported, and a notes file is given only to its own session.
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { openDrafts } from "#programs/host/notes/drafts-file";
import { NoteFileFinder } from "#programs/host/notes/note-file-finder";
import { VersionStore } from "#programs/host/notes/versions/version-store";
import { FileCache } from "#programs/host/platform/file-cache";
import { addNotes } from "#reading/notes/notes";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";
import { harbourEntry } from "../fixtures/harbour-notes";
import { storageOnly } from "../fixtures/bare-personal-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void Object.assign(world, { disk: new MemoryDisk(), folder: undefined }));

const uri = (path: string) => Uri.file(path);

function failRequests(start: string): void {
  world.disk.beforeRequest = (request) => {
    if (request.startsWith(start)) throw new Error("EIO: i/o error");
  };
}

it("a draft that cannot be given its name is reported, and is written with the next one", async () => {
  const drafts = openDrafts(storageOnly(), uri("/extension"), () => undefined, Promise.resolve([]));
  const record = (id: string): DraftRecord => ({
    id,
    at: 1,
    replaces: [],
    draft: { type: "note", key: id, kind: "note", target: { session: "" }, text: "Half" },
  });
  failRequests("move");
  await expect(drafts.keep("s1", "", record("first"))).rejects.toThrow("EIO");
  world.disk.beforeRequest = () => {};
  await drafts.keep("s1", "", record("second"));
  // A record that arrives twice is no failure.
  await drafts.keep("s1", "", record("second"));
  expect(Object.keys(world.disk.textsUnder("/storage/drafts/records"))).toEqual(["first.json", "second.json"]);
});

it("a history that cannot be read does not look empty", async () => {
  const versions = new VersionStore(storageOnly(), fake({}));
  const folder = versions.folderOf(uri("/reader/spring/1-boats.md"));
  expect(await versions.list(folder)).toEqual([]);
  failRequests("readDirectory");
  await expect(versions.list(folder)).rejects.toThrow("Could not read the versions");
});

it.each([
  ["records this session’s id belongs to this one", { id: "spring/s1" }, ["/reader/spring/2-ships.md"]],
  ["records no id belongs to the other", {}, []],
])("a file with another session's name that %s", async (_, recorded, expected) => {
  const sessions = [
    { id: "s1", fileName: "1-boats.md", readings: [] },
    { id: "s2", fileName: "2-ships.md", readings: [] },
  ];
  const entry = { origin: "workspace", session: sessions[0], season: { sessions } } as unknown as SessionEntry;
  const note = {
    id: "n-1",
    kind: "note",
    done: false,
    target: { session: "" },
    body: "Mine",
    created: "",
    modified: "",
  } as const;
  const { markdown, anchors } = addNotes({ markdown: "", anchors: "" }, { ...harbourEntry.session, id: "s1" }, [note])!;
  world.disk.put("/reader/spring/2-ships.md", markdown);
  world.disk.put("/reader/spring/2-ships.anchors.json", JSON.stringify({ ...JSON.parse(anchors), ...recorded }));
  const cache = new FileCache({ warn: () => {} });
  const usedRoots = new Set(["file:///reader"]);
  const finder = new NoteFileFinder(cache, { roots: [], usedRoots, isApart: () => false, placeOf: (same) => same });
  onTestFinished(() => [finder, cache].forEach((each) => each.dispose()));
  const found = await finder.filesIn({ uri: uri("/reader/spring"), kind: "workspace", member: "" }, entry);
  expect(found.map((files) => files.markdown.path)).toEqual(expected);
});

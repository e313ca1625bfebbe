// Every text that a notes file has had is kept as a version, which can be read and restored.
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { NoteHistory } from "#programs/host/notes/versions/note-history";
import { VersionFileSystem, versionUri } from "#programs/host/notes/versions/version-file-system";
import { registerVersionFileSystem } from "#programs/host/notes/versions/version-scheme";
import { VersionStore } from "#programs/host/notes/versions/version-store";
import { FileCache } from "#programs/host/platform/file-cache";
import { addNotes } from "#reading/notes/notes";
import { Disposable, FileSystemError, Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { workspace, world } from "#test/support/stand-in/vscode";
import { harbourEntry, targets } from "../fixtures/harbour-notes";
import { storageOnly } from "../fixtures/bare-personal-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const uri = (path: string) => Uri.file(path);
const path = "/reader/IDSRG Notes/spring/1-boats.Bo.md";
const file = uri(path);
const start = Date.parse("2030-01-31T10:20:30.456Z");
const day = 86_400_000;

let disk: MemoryDisk;
let warnings: string[];
let versions: VersionStore;

const openStore = () => new VersionStore(storageOnly(), fake({ warn: (line: string) => warnings.push(line) }));

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date", "setTimeout", "clearTimeout"], now: start }).setTimerTickMode("nextTimerAsync");
  disk = new MemoryDisk();
  Object.assign(world, { disk, folder: undefined, settings: {} });
  warnings = [];
  versions = openStore();
  return () => void vi.useRealTimers();
});

async function textsOf(of = file): Promise<readonly string[]> {
  const folder = versions.folderOf(of);
  return Promise.all((await versions.list(folder)).map((version) => versions.read(folder, version)));
}

async function recordAll(...texts: readonly string[]): Promise<void> {
  for (const text of texts) await versions.tryRecord(file, text);
}

describe("the store", () => {
  it("keeps each change once, in order, and apart from the files of the same name elsewhere", async () => {
    await recordAll("", "One", "One", "Two", "One");
    await openStore().record(file, "One");
    await versions.record(uri(path.replace("reader", "club")), "Theirs");
    expect([await textsOf(), warnings]).toEqual([["One", "Two", "One"], []]);
    expect(disk.paths.filter((each) => !each.endsWith("folder.txt"))).toHaveLength(4);
  });

  it.each([
    [path, "IDSRG Notes/spring/1-boats.Bo.md", ".md"],
    ["/reader/notes/pdfs/lamps.anchors.json", "notes/pdfs/lamps.anchors.json", ".json"],
    ["/reader/notes/pdfs/README", "notes/pdfs/README", ".txt"],
  ])("files a version of %s where earlier releases did, and can tell whose it is", async (own, folder, extension) => {
    await versions.record(uri(own), "One");
    expect(disk.paths.map((each) => each.replace(/(?<=versions\/|Z\.)\w+/g, "HASH"))).toEqual([
      "/storage/versions/HASH/folder.txt",
      `/storage/versions/HASH/${folder}/2030-01-31T10.20.30.456Z.HASH${extension}`,
    ]);
    expect((await versions.fileOf(versions.folderOf(uri(own)))).path).toBe(own);
  });

  it("does not mind that another window stores the same version at the same moment", async () => {
    disk.beforeRequest = (request) => {
      if (/^finish .*\.tmp$/.test(request)) disk.put(request.slice("finish ".length, -".tmp".length), "One");
    };
    await versions.record(file, "One");
    expect(await textsOf()).toEqual(["One"]);
  });

  it.each(["is missing", "names another folder"])("gives versions to no file if their record %s", async (fault) => {
    await recordAll("One");
    if (fault === "is missing") disk.remove(disk.paths[0]!);
    else disk.put(disk.paths[0]!, "file:///club/notes");
    await expect(versions.fileOf(versions.folderOf(file))).rejects.toThrow("Cannot find the notes");
  });

  it.each([
    ["a short text as it is", "Oars. ".repeat(3000), true],
    ["a long text compressed", "Oars. ".repeat(4000), false],
    ["a text that starts like a compressed one", "\u001FOars.", true],
    ["a text whose second byte is like a compressed one's", "Ëtapes", true],
  ])("stores %s, and reads it back", async (_, text, isPlain) => {
    await recordAll(text);
    expect(Object.values(disk.textsUnder("/storage")).includes(text)).toBe(isPlain);
    expect(await textsOf()).toEqual([text]);
  });

  it.each(["torn", "gone"])("reports a version that is %s", async (fault) => {
    await recordAll("One");
    const folder = versions.folderOf(file);
    const [version] = await versions.list(folder);
    if (fault === "torn") disk.put(disk.paths[1]!, "On");
    else disk.remove(disk.paths[1]!);
    await expect(versions.read(folder, version!)).rejects.toThrow("This version is damaged.");
  });

  it("does not take a folder that it may not read for an empty one", async () => {
    disk.beforeRequest = () => {
      throw new FileSystemError("NoPermissions", file);
    };
    await expect(versions.list(versions.folderOf(file))).rejects.toThrow("Could not read the versions");
  });

  it("only logs a failure to record or copy, and records the text at the next chance", async () => {
    await recordAll("One");
    disk.readOnly.push("/storage");
    await recordAll("Two");
    await versions.tryCopyHistory(file, uri("/vault/spring/1-boats.md"));
    expect(warnings).toEqual([
      expect.stringContaining(`Could not save a version of file://${path}: NoPermissions`),
      expect.stringContaining(`Could not copy the versions of file://${path}: NoPermissions`),
    ]);
    disk.readOnly.pop();
    await recordAll("Two");
    expect(await textsOf()).toEqual(["One", "Two"]);
  });

  it("gives a moved file the versions that it lacks, and keeps them in the former place too", async () => {
    const moved = uri("/vault/spring/1-boats.md");
    for (const text of ["One", "Two"]) {
      await recordAll(text);
      await versions.tryCopyHistory(file, moved);
    }
    expect([await textsOf(moved), await textsOf(), warnings]).toEqual([["One", "Two"], ["One", "Two"], []]);
    expect(await versions.fileOf(versions.folderOf(moved))).toMatchObject({ path: "/vault/spring/1-boats.md" });
  });

  it.each([
    [undefined, ["Burst", "Landmark", "Recent", "Now"]],
    ["all", ["Burst", "Landmark", "Recent", "Now"]],
    ["misspelt", ["Burst", "Landmark", "Recent", "Now"]],
    ["landmarks", ["Landmark", "Recent", "Now"]],
    ["safe", ["Recent", "Now"]],
    ["one", ["Now"]],
  ])("with the setting %s keeps %j", async (setting, kept) => {
    world.settings["idsrg.notes.versions"] = setting;
    for (const [text, time] of Object.entries({ Burst: 0, Landmark: 1000, Recent: 10 * day, Now: 30 * day })) {
      vi.setSystemTime(start + time);
      await recordAll(text);
    }
    expect(await textsOf()).toEqual(kept);
  });
});

describe("a version's address", () => {
  async function openVersions() {
    await recordAll("One");
    vi.setSystemTime(start + day);
    await recordAll("Two");
    const folder = versions.folderOf(file);
    const uris = (await versions.list(folder)).map((version) => versionUri(versions, folder, version));
    return { system: new VersionFileSystem(versions), first: uris[0]!, second: uris[1]! };
  }

  it("opens it as a read-only file that is named by its time", async () => {
    const { system, first, second } = await openVersions();
    const register = vi.fn(
      (_scheme: string, _provider: Record<string, (at: unknown) => never>, _options: object) => {},
    );
    Object.assign(workspace, { registerFileSystemProvider: register });
    registerVersionFileSystem(async () => system);
    const [scheme, provider, options] = register.mock.lastCall!;
    expect([first.scheme, options]).toEqual([scheme, { isReadonly: true, isCaseSensitive: true }]);
    expect(first.path).toMatch(/^\/\w+\/IDSRG Notes\/spring\/1-boats\.Bo\.md\/2030-01-31T10\.20\.30\.456Z\.md$/);
    expect(await provider["stat"]!(first)).toEqual({ type: 1, size: 3, ctime: start, mtime: start, permissions: 1 });
    expect(new TextDecoder().decode(await provider["readFile"]!(first))).toBe("One");
    expect(new TextDecoder().decode(await provider["readFile"]!(second))).toBe("Two");
    for (const change of ["writeFile", "delete", "rename"])
      expect(() => provider[change]!(first)).toThrow("NoPermissions");
    for (const subscribe of ["watch", "onDidChangeFile"])
      expect(provider[subscribe]!(first)).toBeInstanceOf(Disposable);
  });

  it.each([
    ["is before the first version", "2030-01-31T", "2030-01-30T"],
    ["has no time", /[^/]+$/, "latest.md"],
    ["is a folder's", /\/[^/]+$/, ""],
    ["is too long", /$/, "/more"],
    ["climbs out of its folder", /^(\/\w+)\/IDSRG Notes\/spring\/[^/]+/, "$1/../../reader"],
    ["stays in its folder", /^(\/\w+)\/IDSRG Notes/, "$1/."],
    ["climbs as on Windows", "/spring/", String.raw`/..\spring/`],
  ])("finds nothing if it %s", async (_, part, replacement) => {
    const { system, first } = await openVersions();
    const wrong = first.with({ path: first.path.replace(part, replacement) });
    // The file is there, so only the check of the address can refuse it.
    const folder = Uri.joinPath(versions.root, ...wrong.path.split("/").slice(1, 5));
    disk.put(`${folder.path}/${disk.paths[1]!.split("/").at(-1)}`, "One");
    await expect(system.readFile(wrong)).rejects.toMatchObject({ code: "FileNotFound" });
  });
});

describe("the history", () => {
  const firstName = uri("/reader/spring/1-boats.md");
  const files = { markdown: uri("/reader/Rowing.md"), anchors: uri("/reader/spring/1-boats.anchors.json") };

  /** The reader has renamed the notes file, which is the only one that the index has read. */
  function openHistory() {
    const cache = new FileCache({ warn: () => {} });
    const isNotesFile = (each: Uri): boolean => each.path === "/reader/Rowing.md";
    const index = { isNotesFile, firstNameOf: (each: Uri) => (isNotesFile(each) ? firstName : each) };
    const pairs = { guard: (_: Uri, work: () => Promise<void>) => work() };
    const history = new NoteHistory(cache, fake(index), fake(pairs), versions);
    onTestFinished(() => Disposable.from(history, cache).dispose());
    return { cache, history };
  }

  const contentsWith = (id: string) =>
    addNotes({ markdown: "", anchors: "" }, harbourEntry.session, [
      { id, kind: "note", done: false, body: id, target: targets["public words"], created: "", modified: "" },
    ])!;

  function put({ markdown, anchors }: Record<"markdown" | "anchors", string>): void {
    disk.put("/reader/Rowing.md", markdown);
    disk.put("/reader/spring/1-boats.anchors.json", anchors);
  }

  it.each([
    ["a session's notes, under their first name", "Rowing.md", "Before", "After", true],
    ["anchors", "a.anchors.json", "{}", "[]", true],
    ["a file that loses its last note", "a.md", "Words ^n-1", "Words", true],
    ["a file that gains its first note", "a.MD", "Words", "Words ^n-1", true],
    ["a file with a notes file's id", "a.md", "Words", "---\nidsrg: spring/s1\n---\n", true],
    ["nothing of the reader's other Markdown", "Diary.md", "Before", "After", false],
    ["nothing of any other file", "a.md.json", "Words ^n-1", "Words ^n-2", false],
  ])("records, before and after another program's change, %s", async (_, name, before, after, isRecorded) => {
    const { cache } = openHistory();
    const changed = uri(`/reader/${name}`);
    disk.put(`/reader/${name}`, before);
    await cache.read(changed);
    disk.put(`/reader/${name}`, after);
    await cache.update(changed);
    await vi.advanceTimersByTimeAsync(0);
    expect(await textsOf(name === "Rowing.md" ? firstName : changed)).toEqual(isRecorded ? [before, after] : []);
  });

  it("records a file that has never changed on request", async () => {
    disk.put("/reader/Rowing.md", "Words");
    await openHistory().history.record(files.markdown);
    expect(await textsOf(firstName)).toEqual(["Words"]);
  });

  it("restores a version so that it can be undone, with the anchors of both", async () => {
    const [earlier, current] = [contentsWith("n-earlier"), contentsWith("n-current")];
    put(current);
    await openHistory().history.restore(files, earlier);
    const texts = disk.textsUnder("/reader");
    expect(texts["Rowing.md"]).toBe(earlier.markdown);
    for (const id of ["n-earlier", "n-current"]) expect(texts["spring/1-boats.anchors.json"]).toContain(id);
    expect(await textsOf(firstName)).toContain(current.markdown);
  });

  it("counts the restoration of a deleted note, so that its tombstone elsewhere is outranked", async () => {
    const anchors = JSON.stringify({ version: 1, notes: { "n-earlier": { deleted: "fingerprint", restored: 1 } } });
    put({ ...contentsWith("n-current"), anchors });
    await openHistory().history.restore(files, contentsWith("n-earlier"));
    const { notes } = JSON.parse(disk.textsUnder("/reader")["spring/1-boats.anchors.json"]!);
    expect(notes["n-earlier"]).toMatchObject({ target: expect.anything(), restored: 2 });
  });

  it.each(["present", "earlier"])("leaves the anchors as they are if the %s ones are damaged", async (which) => {
    const [earlier, current] = [contentsWith("n-earlier"), contentsWith("n-current")];
    const anchors = which === "present" ? "{ torn" : current.anchors;
    put({ ...current, anchors });
    await openHistory().history.restore(files, which === "earlier" ? { ...earlier, anchors: "{ torn" } : earlier);
    expect(disk.textsUnder("/reader")).toEqual({
      "Rowing.md": earlier.markdown,
      "spring/1-boats.anchors.json": anchors,
    });
  });

  it("restores nothing if the present text cannot be kept", async () => {
    const current = contentsWith("n-current");
    put(current);
    disk.readOnly.push("/storage");
    await expect(openHistory().history.restore(files, contentsWith("n-earlier"))).rejects.toThrow("backed up");
    expect(disk.textsUnder("/reader")["Rowing.md"]).toBe(current.markdown);
  });
});

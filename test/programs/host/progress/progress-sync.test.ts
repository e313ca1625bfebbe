// Where the progress file is kept, and what it takes from former files and other windows.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ProgressFile } from "#programs/host/library/progress-file";
import { Uri } from "#test/support/stand-in/basics";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";
import { MemoryStore } from "../fixtures/memory-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const home = "/reader/notes";
const storage = "/storage";
const name = "reading-progress.json";
const file = `${home}/${name}`;
const key = "idsrg.knownIdea/lease";

const openFile = (folder: string, state: MemoryStore, reports: string[] = []) =>
  new ProgressFile({
    folders: { home: Uri.file(folder) },
    storage: Uri.file(storage),
    state,
    onChange: () => reports.push("change"),
    onUnreadable: (message) => reports.push(message),
  });

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }).setTimerTickMode("nextTimerAsync");
  vi.stubEnv("HOME", "/reader").stubEnv("USERPROFILE", "/reader");
  Object.assign(world, { disk: new MemoryDisk(), folder: undefined });
});

afterEach(() => {
  world.remoteName = undefined;
  vi.useRealTimers().unstubAllEnvs();
});

it.each([
  ["/reader", home],
  ["", storage],
])("with sessions in “%s/”, progress is kept in %s", async (parent, folder) => {
  world.disk.put(`${parent}/sessions/spring/1-tides.md`, "# Tides");
  await openFile(home, new MemoryStore()).update(key, true);
  expect(world.disk.paths.slice(1)).toEqual([`${folder}/${name}`]);
});

it("the state remembers only the file in use, once the former ones have been merged", async () => {
  const state = new MemoryStore();
  for (const folder of ["/former", home]) await openFile(folder, state).update(key, true);
  expect(state.values).toEqual({ "idsrg.progressFile local": [String(Uri.file(file))] });
});

it("the first tick is stored as it is, and nothing is reported", async () => {
  const reports: string[] = [];
  await openFile(home, new MemoryStore(), reports).update(key, true);
  expect([JSON.parse(world.disk.textsUnder(home)[name]!), reports]).toEqual([
    { records: { [key]: true }, imported: [] },
    [],
  ]);
});

it("progress is not taken from a folder of the same name as another remote host's", async () => {
  const state = new MemoryStore();
  world.remoteName = "wsl";
  await openFile("/shared/notes", state).update(key, true);
  world.remoteName = "ssh-remote";
  const other = openFile(home, state);
  await other.sync();
  expect(other.keys()).toEqual([]);
});

it("the file waits for a former folder whose drive is away, but not for one that has no file", async () => {
  const state = new MemoryStore();
  await openFile("/drive/notes", state).update(key, true);
  const text = world.disk.textsUnder("/drive/notes")[name]!;
  world.disk = new MemoryDisk();
  world.disk.put("/empty/notes.md", "");
  for (const folder of ["/empty", home]) await openFile(folder, state).sync();
  world.disk.put(`/drive/notes/${name}`, text);
  world.disk.put(`/empty/${name}`, text.replace("lease", "stranger"));
  const later = openFile(home, state);
  await later.sync();
  expect(later.keys()).toEqual([key]);
});

it("a window announces only the progress that another window has made, and needs no room in the state for that", async () => {
  const state = new MemoryStore();
  const reports: string[] = [];
  const own = openFile(home, state, reports);
  await own.update(key, true);
  state.isFull = true;
  await openFile(home, state).update("idsrg.knownIdea/log", true);
  await own.sync();
  await own.sync();
  expect(reports).toEqual(["change"]);
});

it.each([
  ["succeeds", false],
  ["fails", true],
])("keeps a change that arrives at any point of a save that %s", async (_, fails) => {
  const later = "idsrg.knownIdea/quorum";
  for (let at = 0; ; at++) {
    world.disk = new MemoryDisk();
    const state = new MemoryStore();
    const progress = openFile(home, state);
    let count = 0;
    let second: Promise<unknown> | undefined;
    world.disk.beforeRequest = (request) => {
      if (count++ === at) second = progress.update(later, true).catch(String);
      if (fails && request.startsWith("move ")) throw new Error("EIO");
    };
    await progress.update(key, true).catch(String);
    if (!second) return expect(at).toBeGreaterThan(5);
    expect(progress.get(later), `request ${at}`).toBe(true);
    await second;
    world.disk.beforeRequest = () => {};
    const nextWindow = openFile(home, state);
    await nextWindow.sync();
    expect(nextWindow.keys().toSorted(), `request ${at}`).toEqual([key, later]);
  }
});

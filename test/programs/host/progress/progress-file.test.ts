// Progress is kept in a file beside the personal notes.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { allSessions } from "#programs/host/library/catalogue";
import { PaperProgress } from "#programs/host/library/paper-progress";
import type { ProgressChange } from "#reading/path/progress-changes";
import { FileSystemError, Uri } from "#test/support/stand-in/basics";
import { events, world } from "#test/support/stand-in/vscode";
import { home, Machine, pause, storage } from "#test/support/stand-in/window";
import { clubFiles } from "../fixtures/club";
import { MemoryStore } from "../fixtures/memory-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const name = "reading-progress.json";
const file = `${home}/${name}`;

const tick = (key: string): ProgressChange => ({ field: "done", key, value: true });
const untick = (key: string): ProgressChange => ({ field: "done", key, value: undefined });

const raftIn = async ({ library }: Services) =>
  allSessions(await library.catalogue()).find(({ session }) => session.id === "raft")!;
const change = async (services: Services, ...changes: ProgressChange[]): Promise<void> =>
  services.paperProgress.change(await raftIn(services), changes);
const doneIn = async (services: Services): Promise<readonly string[]> =>
  services.paperProgress.pathIn(await raftIn(services)).done.toSorted();

let machine: Machine;
const stored = (): string => machine.disk.textsUnder(home)[name]!;
const progressFiles = (): readonly string[] => machine.disk.paths.filter((path) => path.includes(name));

/** Opens the same disk from another browser, whose editor state starts as `state`. */
function openInAnotherBrowser(state = new MemoryStore()): Promise<Services> {
  machine.globalState = state;
  return machine.open();
}

/** Returns the global state in which version 0.8 would have stored these changes. */
async function earlierState(...changes: ProgressChange[]): Promise<MemoryStore> {
  const state = new MemoryStore();
  const progress = new PaperProgress({ person: state, folder: state, folderId: "" });
  await progress.change(await raftIn(await machine.open()), changes);
  await progress.knowIdea("lease", true);
  return state;
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }).setTimerTickMode("nextTimerAsync");
  vi.stubEnv("HOME", "/reader").stubEnv("USERPROFILE", "/reader");
  machine = new Machine(clubFiles);
});

afterEach(() => {
  machine.close();
  vi.useRealTimers().unstubAllEnvs();
});

describe("progress", () => {
  it("creates no file until there is some, and is then found from another browser", async () => {
    const first = await machine.open();
    expect(progressFiles()).toEqual([]);
    await change(first, tick("a"));
    await first.paperProgress.knowIdea("lease", true);
    expect(progressFiles()).toEqual([file]);
    const second = await openInAnotherBrowser();
    expect([await doneIn(second), second.paperProgress.knownIdeas()]).toEqual([["a"], ["lease"]]);
  });

  it.each([" (conflicted copy 2027-01-02)", ".sync-conflict-20270102-101500-ABCDEFG", "-LAPTOP", " 2"])(
    "in the conflict copy “%s” is merged once, even beside a damaged one",
    async (mark) => {
      await change(await machine.open(), tick("offline"));
      const loser = stored();
      machine.disk.remove(file);
      await change(await openInAnotherBrowser(), tick("online"));
      machine.disk.put(`${home}/reading-progress${mark}.json`, loser);
      machine.disk.put(`${home}/reading-progress (1).json`, "{");
      const services = await machine.open();
      expect(await doneIn(services)).toEqual(["offline", "online"]);
      await change(services, untick("offline"));
      expect(await doneIn(await machine.open())).toEqual(["online"]);
    },
  );

  it("keeps what two windows change in one paper at the same instant", async () => {
    const one = await machine.open();
    await change(one, tick("old"));
    const other = (await machine.addWindow()).services;
    await Promise.all([change(one, tick("a"), untick("old")), change(other, tick("b")), change(one, tick("c"))]);
    expect(await doneIn(await machine.open())).toEqual(["a", "b", "c"]);
  });

  it("shows another window's change once this one has the focus", async () => {
    const one = await machine.open();
    await change((await machine.addWindow()).services, tick("a"));
    const entry = await raftIn(one);
    let shown: readonly string[] = [];
    one.paperProgress.onDidChange(() => (shown = one.paperProgress.pathIn(entry).done));
    events.focus.fire({ focused: true });
    await pause(1000);
    expect(shown).toEqual(["a"]);
  });

  it("reports a change that cannot be written, and writes it with the next", async () => {
    const services = await machine.open();
    machine.disk.readOnly.push(home);
    await expect(change(services, tick("a"))).rejects.toThrow("Your progress was not saved");
    machine.disk.readOnly.pop();
    await change(services, tick("b"));
    expect(await doneIn(await machine.open())).toEqual(["a", "b"]);
  });

  it("reads a file with a BOM and CRLF, and keeps what a later version added", async () => {
    await change(await machine.open(), tick("a"));
    const later = stored().replace("{", '{ "later": 1,').replace('"done a"', '"starred a": 2, $&');
    machine.disk.put(file, `\uFEFF${later.replaceAll("\n", "\r\n")}`);
    await change(await machine.open(), tick("b"));
    expect(await doneIn(await machine.open())).toEqual(["a", "b"]);
    expect(stored()).toMatch(/"starred a": 2[^]*"later": 1/);
  });

  it.each(["<<<<<<< HEAD\n{}", '{ "chapter": 3 }'])(
    "names a file that it cannot read, and leaves it: %j",
    async (text) => {
      machine.disk.put(file, text);
      await expect(change(await machine.open(), tick("a"))).rejects.toThrow(`${name} is damaged`);
      expect(stored()).toBe(text);
    },
  );

  it("follows the personal folder to its new place, without the ticks that were removed", async () => {
    await change(await openInAnotherBrowser(await earlierState(tick("a"))), untick("a"), tick("b"));
    machine.settings["idsrg.notes.home"] = "/reader/Vault";
    await machine.open();
    machine.disk.remove(file);
    expect(await doneIn(await openInAnotherBrowser())).toEqual(["b"]);
  });

  it("reads both sides of a Git conflict, and resolves it with the next change", async () => {
    await change(await machine.open(), tick("a"), tick("b"));
    const sides = (line: string): string => `<<<<<<< HEAD\n${line}=======\n${line.replace(" a", " c")}>>>>>>> laptop\n`;
    machine.disk.put(
      file,
      stored()
        .replace(/.*"done a".*\n/, sides)
        .replaceAll("\n", "\r\n"),
    );
    const services = await machine.open();
    expect(await doneIn(services)).toEqual(["a", "b", "c"]);
    await change(services, untick("b"));
    expect([await doneIn(await machine.open()), stored().includes("<<<")]).toEqual([["a", "c"], false]);
  });

  it("warns once of a damaged file", async () => {
    machine.disk.put(file, "{");
    await machine.open();
    events.focus.fire({ focused: true });
    await pause(1000);
    expect(world.messages.filter((each) => JSON.stringify(each).includes("is damaged"))).toHaveLength(1);
  });

  it("keeps unsaved changes for a later window, which writes them once", async () => {
    const first = await machine.open();
    await change(first, tick("a"), tick("b"));
    const whole = stored();
    machine.disk.put(file, "{");
    await expect(change(first, untick("a"), tick("c"))).rejects.toThrow("is damaged");
    expect(await doneIn(await machine.open())).toEqual(["c"]);
    machine.disk.put(file, whole);
    const repaired = await machine.open();
    expect(await doneIn(repaired)).toEqual(["b", "c"]);
    await change(repaired, untick("c"));
    expect(await doneIn(await machine.open())).toEqual(["b"]);
  });

  it.each(["damaged", "NoPermissions", "FileNotFound"])("follows later from a former folder: %s", async (fault) => {
    await change(await machine.open(), tick("a"));
    const whole = stored();
    if (fault === "damaged") machine.disk.put(file, "{");
    else
      machine.disk.beforeRequest = (request) => {
        if (request.includes(home)) throw new FileSystemError(fault, Uri.file(home));
      };
    machine.settings["idsrg.notes.home"] = "/reader/Vault";
    await change(await machine.open(), tick("b"));
    machine.disk.beforeRequest = () => {};
    machine.disk.put(file, whole);
    expect(await doneIn(await machine.open())).toEqual(["a", "b"]);
  });

  it("brings the latest ticks and ideas to a folder that it has been in before", async () => {
    for (const [round, isSet] of [true, false, true, false].entries()) {
      const services = await machine.open();
      await change(services, tick("b"), isSet ? tick("a") : untick("a"));
      await services.paperProgress.knowIdea("lease", isSet);
      machine.settings["idsrg.notes.home"] = round % 2 === 0 ? "/reader/Vault" : home;
      const moved = await machine.open();
      const expected = isSet ? [["a", "b"], ["lease"]] : [["b"], []];
      expect([await doneIn(moved), moved.paperProgress.knownIdeas()]).toEqual(expected);
    }
  });

  it("joins the progress that a new folder has, and wins where they disagree", async () => {
    const withEntries = (records: object): string => JSON.stringify({ records: { paper: records }, imported: [] });
    machine.disk.put(file, withEntries({ ours: 1, both: "ours" }));
    machine.disk.put(`/reader/Vault/${name}`, withEntries({ theirs: 1, both: "theirs" }));
    await machine.open();
    machine.settings["idsrg.notes.home"] = "/reader/Vault";
    await machine.open();
    const { records } = JSON.parse(machine.disk.textsUnder("/reader/Vault")[name]!);
    expect(records.paper).toEqual({ ours: 1, theirs: 1, both: "ours" });
  });

  it("is in one file, whether or not a window has the folder around it open", async () => {
    machine.disk.put("/vault/sessions/spring/1-tides.md", "# Tides");
    machine.settings["idsrg.notes.home"] = "/vault/notes";
    for (const folder of ["/vault", undefined]) await change(await machine.open(folder), tick(folder ?? "none"));
    expect(progressFiles()).toEqual([`${storage}/${name}`]);
  });

  it.each([["/club"], [undefined]])("stays out of a group's folder, in a window on %s", async (folder) => {
    machine.settings["idsrg.notes.home"] = "/club/mine/notes";
    await change(await machine.open(folder), tick("a"));
    expect(progressFiles()).toEqual([`${storage}/${name}`]);
    expect(await doneIn(await machine.open("/club"))).toEqual(["a"]);
  });
});

describe("progress in the editor's state, from an earlier version", () => {
  it("moves to the file whole, and the original stays as it was", async () => {
    const state = await earlierState(tick("a"), { field: "at", value: "read:ongaro-raft/5.2" });
    const original = structuredClone(state.values);
    await openInAnotherBrowser(state);
    expect(state.values).toMatchObject(original);
    expect(JSON.parse(stored()).records).toEqual(original);
  });

  it("is imported once, so a removed tick does not come back", async () => {
    const services = await openInAnotherBrowser(await earlierState(tick("a"), tick("b")));
    await change(services, untick("a"));
    await services.paperProgress.knowIdea("lease", false);
    const next = await machine.open();
    expect([await doneIn(next), next.paperProgress.knownIdeas()]).toEqual([["b"], []]);
  });

  it("is merged from two browsers, and resumes where the reader moved last", async () => {
    const older = await earlierState(tick("a"), { field: "at", value: "read:ongaro-raft/5.1" });
    await pause(60_000);
    const newer = await earlierState(tick("b"), { field: "at", value: "read:ongaro-raft/5.2" });
    for (const order of [
      [older, newer],
      [newer, older],
    ]) {
      machine = new Machine();
      for (const state of order) await openInAnotherBrowser(state);
      const services = await openInAnotherBrowser();
      expect(await doneIn(services)).toEqual(["a", "b"]);
      expect(services.paperProgress.pathIn(await raftIn(services)).at).toBe("read:ongaro-raft/5.2");
      machine.close();
    }
  });

  it("shows even while the personal folder cannot be written", async () => {
    const state = await earlierState(tick("a"));
    machine.disk.readOnly.push(home);
    expect(await doneIn(await openInAnotherBrowser(state))).toEqual(["a"]);
  });
});

// Two windows tick and untick steps at random, while writes fail, windows restart, conflict copies appear and the
// personal folder moves. Every tick has a name of its own, so that it can be followed.
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { ProgressFile } from "#programs/host/library/progress-file";
import { Uri } from "#test/support/stand-in/basics";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { world } from "#test/support/stand-in/vscode";
import { MemoryStore } from "../fixtures/memory-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterAll(() => void vi.useRealTimers());

const runCount = Number(process.env["FUZZ_RUNS"] ?? 25);
const papers = ["idsrg.paper raft", "idsrg.paper paxos"] as const;

const actions = fc.record({
  kind: fc.constantFrom("tick", "tick", "tick", "untick", "untick", "restart", "conflict copy", "move home"),
  window: fc.nat(1),
  paper: fc.constantFrom(...papers),
  home: fc.constantFrom("/reader", "/vault", "/club/mine"),
  fails: fc.constantFrom(false, false, true),
});
type Action = typeof actions extends fc.Arbitrary<infer Each> ? Each : never;

const recordOf = (file: ProgressFile, paper: Action["paper"]): Record<string, unknown> => ({
  ...(file.get(paper) as object),
});
const ticksIn = (file: ProgressFile): readonly string[] =>
  papers.flatMap((paper) => Object.keys(recordOf(file, paper))).toSorted();

async function play(sequence: readonly Action[]): Promise<void> {
  const disk = new MemoryDisk();
  Object.assign(world, { disk, folder: undefined });
  disk.put("/club/sessions/spring/1-boats.md", "A group's session");
  const folders = { home: Uri.file("/reader") };
  const storage = Uri.file("/storage");
  const state = new MemoryStore();
  const open = () => new ProgressFile({ folders, storage, state, onChange: () => {}, onUnreadable: () => {} });
  const windows = [open(), open()];
  const expected = new Set<string>();

  async function act({ kind, window, paper, home }: Action, tick: string): Promise<void> {
    const file = windows[window]!;
    const record = recordOf(file, paper);
    if (kind === "tick") {
      expected.add(tick);
      return file.update(paper, { ...record, [tick]: true });
    }
    if (kind === "untick") {
      const [first = "", ...others] = Object.keys(record);
      expected.delete(first);
      return file.update(paper, Object.fromEntries(others.map((name) => [name, true])));
    }
    if (kind === "restart") windows[window] = open();
    if (kind === "move home") folders.home = Uri.file(home);
    if (kind === "conflict copy") {
      const folder = String(folders.home).includes("/club") ? storage : folders.home;
      const copy = { records: { [paper]: { [tick]: true } }, imported: [] };
      disk.put(Uri.joinPath(folder, `reading-progress (${tick}).json`).path, JSON.stringify(copy));
      expected.add(tick);
    }
    return windows[window]!.sync();
  }

  for (const [at, action] of sequence.entries()) {
    // A copy that is never read stays behind when the folder moves.
    const fails = action.fails && action.kind !== "conflict copy";
    disk.readOnly.splice(0, 1, ...(fails ? ["/"] : []));
    await act(action, `tick-${at}`).catch((error: unknown) => {
      if (!fails) throw error;
    });
    if (!fails) expect(ticksIn(windows[action.window]!)).toEqual([...expected].toSorted());
  }
  disk.readOnly.length = 0;
  const later = open();
  await later.sync();
  expect(ticksIn(later)).toEqual([...expected].toSorted());
  expect(Object.keys(disk.textsUnder("/club"))).toEqual(["sessions/spring/1-boats.md"]);
}

const usual = { window: 0, paper: papers[0], home: "/reader", fails: false } as const;

/** The folder returns to a file that still has a removed tick. Few random sequences do, so this always runs. */
const thereAndBack: Action[] = [
  { ...usual, kind: "tick" },
  { ...usual, kind: "move home", home: "/vault" },
  { ...usual, kind: "untick" },
  { ...usual, kind: "move home" },
];

it("no tick is lost, none comes back, and the group's folder gets none", () =>
  fc.assert(fc.property(fc.array(actions, { minLength: 5, maxLength: 10 }), play), {
    numRuns: runCount,
    examples: [[thereAndBack]],
  }));

it.each(["reading-progress.json", "reading-progress 2.json"])(
  "a damaged %s is reported and left as it is, and loses no tick once it is mended",
  async (name) => {
    const disk = new MemoryDisk();
    Object.assign(world, { disk, folder: undefined });
    disk.put(`/reader/${name}`, "{ torn");
    const reports: string[] = [];
    const file = new ProgressFile({
      folders: { home: Uri.file("/reader") },
      storage: Uri.file("/storage"),
      state: new MemoryStore(),
      onChange: () => {},
      onUnreadable: (message) => void reports.push(message),
    });
    await file.update(papers[0]!, { mine: true }).catch((error: Error) => reports.push(error.message));
    expect([reports, disk.textsUnder("/reader")[name]]).toEqual([
      [expect.stringContaining(`${name} is damaged`)],
      "{ torn",
    ]);
    disk.put(`/reader/${name}`, JSON.stringify({ records: { [papers[1]!]: { mended: true } }, imported: [] }));
    await file.sync();
    expect(ticksIn(file)).toEqual(["mended", "mine"]);
  },
);

it("once the personal folder has moved, a sync reads only the new file, and writes nothing", async () => {
  const disk = new MemoryDisk();
  Object.assign(world, { disk, folder: undefined });
  const folders = { home: Uri.file("/reader") };
  const storage = Uri.file("/storage");
  const file = new ProgressFile({
    folders,
    storage,
    state: new MemoryStore(),
    onChange: () => {},
    onUnreadable: () => {},
  });
  await file.update(papers[0]!, { first: true });
  folders.home = Uri.file("/vault");
  await file.update(papers[1]!, { second: true });
  disk.requests.length = 0;
  await file.sync();
  expect([ticksIn(file), disk.requests.filter((request) => /^write | \/reader/.test(request))]).toEqual([
    ["first", "second"],
    [],
  ]);
});

// Every file operation of a save fails in turn, either once or from then on. No saved text is lost, a save that was
// confirmed is on disk, and repeating one that failed stores it exactly once.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { NoteChange } from "../../../src/reading/notes/note-change";
import { highlight, Machine, openPdf, pause, pdfSaying } from "../../stand-in/window";

vi.mock("vscode", () => import("../../stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const papers = { lamps: "Keeping the Harbour Lamps Lit", tides: "Tides of the Northern Channel" };
type Paper = keyof typeof papers;
const added = (id: string, paper: Paper, body: string): NoteChange => ({
  kind: "add",
  note: highlight(id, paper, `passage of ${id}`, body),
});

async function openWindow(machine: Machine, paper: Paper) {
  machine.disk.guides = "none";
  const page = await openPdf(await machine.open(), `/reader/${paper}.pdf`, { title: papers[paper], authors: [] });
  const { reading, call } = page;
  return {
    save: (change: NoteChange) => call("changeNote", { change, records: [], reading }),
    bodies: async () => (await call("ready", {})).notes.map(({ body }) => body),
  };
}

/** Returns the files of a reader who has two notes on the first paper, and none on the second. */
async function library(): Promise<Record<string, string>> {
  const machine = new Machine({ "/reader/lamps.pdf": pdfSaying("lamps"), "/reader/tides.pdf": pdfSaying("tides") });
  const { save } = await openWindow(machine, "lamps");
  for (const body of ["one", "two"]) await save(added(`n-${body}`, "lamps", body));
  machine.close();
  return Object.fromEntries(Object.entries(machine.disk.textsUnder("")).map(([path, text]) => [`/${path}`, text]));
}

const saves: readonly [string, Paper, NoteChange, before: string[], after: string[]][] = [
  ["adding a note", "lamps", added("n-new", "lamps", "new"), ["one", "two"], ["one", "two", "new"]],
  ["editing", "lamps", { kind: "edit", id: "n-one", fields: { body: "new" } }, ["one", "two"], ["new", "two"]],
  ["deleting", "lamps", { kind: "delete", id: "n-one" }, ["one", "two"], ["two"]],
  ["a paper's first note", "tides", added("n-new", "tides", "new"), [], ["new"]],
];

it.each(saves)("%s loses no text, whichever operation fails", async (_, paper, change, before, after) => {
  const files = await library();
  let refusals = 0;
  for (const isLasting of [false, true]) {
    for (let failing = 0, failed: string | undefined = ""; failed !== undefined; failing++) {
      const machine = new Machine(files);
      const first = await openWindow(machine, paper);
      let count = 0;
      failed = undefined;
      machine.disk.beforeRequest = (request) => {
        if (count++ !== failing && !(isLasting && failed)) return;
        failed ??= request;
        throw new Error("EIO: i/o error");
      };
      const isSaved = await first.save(change).then(Boolean, () => false);
      machine.disk.beforeRequest = () => {};
      if (!isSaved) refusals++;
      const where = `${failed}, operation ${failing}${isLasting ? " and later" : ""}`;
      // A lock that was left behind expires.
      machine.disk.advanceClock(60_000);
      const next = await openWindow(machine, paper);
      expect(isSaved ? [after] : [before, after], where).toContainEqual(await next.bodies());
      await next.save(change);
      await pause(1000);
      expect(await next.bodies(), where).toEqual(after);
      if (paper === "tides") expect(await (await openWindow(machine, "lamps")).bodies(), where).toEqual(["one", "two"]);
      machine.close();
    }
  }
  expect(refusals).toBeGreaterThan(20);
});

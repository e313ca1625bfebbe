// Moving the notes to another personal folder loses nothing, wherever the move stops.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { isSummary } from "#reading/model/note";
import { isExhaustive } from "#test/support/sample";
import { world } from "#test/support/stand-in/vscode";
import { home, Machine, openPdf, pause } from "#test/support/stand-in/window";
import { openBoats } from "../fixtures/club";
import { MemoryStore } from "../fixtures/memory-store";
import {
  around,
  boatsFile,
  choose,
  lamps,
  lampsFile,
  picture,
  pixels,
  start,
  vault,
  visibleFiles,
  writeInVault,
} from "../fixtures/two-homes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

/** Whether a request replaces, moves or deletes a file in either folder. The others are only sampled. */
const changesNotes = (request: string): boolean =>
  /^(?:move |finish .*png|write (?!.*\.tmp$)).*IDSRG Notes\/.*\.(?:md|anchors\.json|png)(?:\.tmp)?$/.test(request);

it("a move that stops at any operation loses nothing, and can be finished", { timeout: 600_000 }, async () => {
  const first = await start();
  await writeInVault(first.services);
  first.machine.close();
  const files = Object.fromEntries(Object.entries(first.disk.textsUnder("")).map(([path, text]) => [`/${path}`, text]));
  /** From the operation with the index `failing`, the disk fails once or for good. */
  const carryOut = async (failing: number, isLasting: boolean) => {
    const machine = new Machine(files, first.machine.settings);
    machine.disk.guides = "none";
    machine.globalState = new MemoryStore(first.machine.globalState.values);
    const services = await machine.open("/club");
    const requests: string[] = [];
    machine.disk.beforeRequest = (request) => {
      const at = requests.push(request) - 1;
      if (at === failing || (isLasting && at > failing)) throw new Error("EIO: i/o error");
    };
    await choose(services, "Move");
    machine.close();
    machine.disk.beforeRequest = () => {};
    // A lock that was left behind expires.
    machine.disk.advanceClock(60_000);
    return { machine, requests };
  };
  const expectWhole = async (services: Services, where: string): Promise<void> => {
    const page = await openPdf(services, "/reader/lamps.pdf", lamps);
    const notes = [...page.notes, ...(await (await openBoats(services)).call("ready", {})).notes];
    const words = new Set(notes.map(({ body }) => body.split(" ")[0]));
    expect(words, where).toEqual(new Set(["SUMMARY", "OLD", "NEW", "BOATS"]));
    for (const note of page.notes.filter((each) => !isSummary(each)))
      expect(note.citation?.around, where).toEqual(around);
    const { bytes } = await page.call("image", { path: `../${picture}`, from: "n-old" });
    expect(new TextDecoder().decode(bytes), where).toBe(pixels);
    await pause(5000);
    expect(world.messages.join(), where).not.toContain("is missing");
  };
  const { requests } = await carryOut(Infinity, false);
  expect(requests.filter(changesNotes).length).toBeGreaterThan(10);
  const faults = requests.flatMap((request, at) => [true, false].map((isLasting) => ({ request, at, isLasting })));
  for (const { request, at, isLasting } of faults.filter(
    (fault, index) => isExhaustive || (changesNotes(fault.request) && fault.isLasting) || index % 47 === 0,
  )) {
    const where = `${request}, operation ${at}${isLasting ? " and later" : ""}`;
    const { machine } = await carryOut(at, isLasting);
    const services = await machine.open("/club");
    await expectWhole(services, where);
    await choose(services, "Move");
    await expectWhole(services, `${where}, repeated`);
    const markdownIn = (root: string) => visibleFiles(machine, root).filter((path) => path.endsWith(".md"));
    expect([markdownIn(home), markdownIn(vault)], where).toEqual([["Diary.md"], [lampsFile, boatsFile]]);
    machine.close();
  }
});

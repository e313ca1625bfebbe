// Progress follows a PDF from one title to another, and as few PDFs as possible are read to find that out.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Catalogue, SessionEntry } from "#programs/host/library/catalogue";
import { PaperProgress } from "#programs/host/library/paper-progress";
import { followProgressByPdf } from "#programs/host/library/papers/progress-by-pdf";
import { ReadingFingerprints } from "#programs/host/library/papers/reading-fingerprints";
import type { Reading } from "#reading/model/session";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { EventEmitter } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { bytesOf, start, uri } from "../fixtures/bare-papers";
import { MemoryStore } from "../fixtures/memory-store";
import { entryListing } from "../fixtures/reading-lists";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const pdfs = { boats: "%PDF boats", gulls: "%PDF gulls", tides: "%PDF on the tides" };
const week = (number: number, title: string, pdf: string, fields: Partial<Reading> = {}): SessionEntry =>
  entryListing([{ title, file: `${pdf}.pdf`, ...fields }], { uri: `file:///club/${number}.md`, seasonName: "spring" });
const informal = () => week(1, "That one from ATC", "boats");
const formal = (pdf = "boats") => week(2, "Scheduling Boats in a Small Harbour", pdf);
const standalone = (): SessionEntry =>
  entryListing(
    [{ title: "Download" }],
    fake<SessionEntry>({
      uri: "idsrg-paper:/pdfs/download.md",
      origin: "pdf",
      seasonName: "pdfs",
      pdf: {
        id: "download",
        roots: ["home"],
        isInMyPapers: true,
        fingerprint: fingerprintOfBytes(bytesOf(pdfs.boats)),
      },
    }),
  );
const tickOf = (section: number) => [{ field: "done", key: `read:r1/${section}`, value: true }] as const;

function openWindow(store = new MemoryStore()) {
  const { disk, files } = start();
  for (const [name, text] of Object.entries(pdfs)) disk.put(`/club/${name}.pdf`, text);
  const paperProgress = new PaperProgress({ person: store, folder: store, folderId: "" });
  const read = new EventEmitter<Catalogue>();
  const warnings: string[] = [];
  let entries: readonly SessionEntry[] = [];
  const library = { openable: async () => entries, onDidRead: read.event };
  followProgressByPdf(
    fake({ library, paperProgress, log: { warn: (text: string) => warnings.push(text) } }),
    files,
    new ReadingFingerprints(({ entry, reading }) => files.existing(entry, reading)),
  );
  const settle = () => vi.advanceTimersByTimeAsync(100);
  return {
    disk,
    files,
    store,
    warnings,
    settle,
    list: async (...listed: readonly SessionEntry[]) => {
      entries = listed;
      read.fire([]);
      await settle();
    },
    tick: async (entry: SessionEntry, section: number) => {
      await paperProgress.change(entry, tickOf(section));
      await settle();
    },
    ticksIn: (entry: SessionEntry) =>
      paperProgress
        .pathIn(entry)
        .done.map((step) => Number(step.at(-1)))
        .toSorted(),
    pdfRequests: () => disk.requests.splice(0).filter((request) => request.endsWith(".pdf")),
  };
}

it.each([
  ["a session with the same PDF", () => formal(), [1]],
  ["the PDF on its own", standalone, [1]],
  ["a session with another PDF of the same size", () => formal("gulls"), []],
  ["a session with a PDF of another size", () => formal("tides"), []],
  ["a chapter of the PDF", () => week(2, "Chapter 2", "boats"), []],
])("a tick shows only where it belongs, in whatever order the sessions are listed: %s", async (_, other, expected) => {
  for (const listed of [[informal(), other()], [informal()]]) {
    const { list, tick, ticksIn, warnings } = openWindow();
    await list(...listed);
    await tick(informal(), 1);
    if (listed.length === 1) await list(informal(), other());
    expect([ticksIn(other()), warnings]).toEqual([expected, []]);
  }
});

it("progress that was stored without its PDF is found under another title", async () => {
  const store = new MemoryStore();
  await new PaperProgress({ person: store, folder: store, folderId: "" }).change(informal(), tickOf(1));
  const { list, ticksIn } = openWindow(store);
  await list(formal(), informal());
  expect(ticksIn(formal())).toEqual([1]);
});

it("a reading shares progress only while its session names the same PDF", async () => {
  const { list, tick, ticksIn } = openWindow();
  await list(informal(), formal());
  await tick(informal(), 1);
  await tick(formal(), 2);
  const seen = [];
  for (const pdf of ["tides", "boats", "gulls"]) {
    await list(informal(), formal(pdf));
    seen.push(ticksIn(formal(pdf)));
  }
  expect(seen).toEqual([[2], [1, 2], [2]]);
});

it("a reading whose PDF was replaced does not share progress again when the sessions are reloaded", async () => {
  const { list, tick, ticksIn } = openWindow();
  await list(informal(), formal());
  await tick(informal(), 1);
  await tick(formal(), 2);
  await list(informal(), formal("tides"));
  await list(informal(), formal("tides"));
  expect(ticksIn(formal("tides"))).toEqual([2]);
});

it("a reading gets the progress on a PDF as soon as that is attached to it", async () => {
  const { list, tick, ticksIn, files, settle } = openWindow();
  await list(informal(), formal("absent"));
  await tick(informal(), 1);
  const before = ticksIn(formal("absent"));
  await files.attach(formal("absent"), "r1", uri("/club/boats.pdf"));
  await settle();
  expect([before, ticksIn(formal("absent"))]).toEqual([[], [1]]);
});

it("a PDF is read only if it may have progress, and not looked at again while its reading stays the same", async () => {
  const { list, tick, pdfRequests } = openWindow();
  const listed = () => [informal(), formal("tides"), week(3, "Counting Gulls on the Pier", "absent"), standalone()];
  await list(...listed());
  expect(pdfRequests()).toEqual([]);
  await tick(informal(), 1);
  const requests = pdfRequests();
  expect(requests.filter((request) => request.startsWith("readFile"))).toEqual(["readFile /club/boats.pdf"]);
  expect(requests.filter((request) => request.includes("/pdfs/"))).toEqual([]);
  await tick(listed()[2]!, 1);
  pdfRequests();
  await list(...listed());
  expect(pdfRequests()).toEqual([]);
});

it("a failure to record a PDF is logged, and the next change records it", async () => {
  const { list, tick, ticksIn, store, warnings } = openWindow();
  await new PaperProgress({ person: store, folder: store, folderId: "" }).change(informal(), tickOf(1));
  store.isFull = true;
  await list(informal(), formal());
  store.isFull = false;
  await tick(informal(), 2);
  expect([warnings, ticksIn(formal())]).toEqual([[expect.stringContaining("The disk is full.")], [1, 2]]);
});

// A PDF is recognised by its bytes, whichever form of its fingerprint an earlier release stored.
import { beforeAll, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { fingerprintsOf, preferStored } from "#programs/host/library/papers/fingerprint";
import { hashText } from "#reading/hash";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { highlight, home, Machine, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";
import { openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => import("#programs/host/commands/authoring/authoring"));

/** Longer than the samples, which split characters, and with invalid UTF-8 and a byte order mark. */
const binary = Buffer.concat([
  Buffer.from(pdfSaying("Tides") + "é€".repeat(30_000)),
  Buffer.from([0xef, 0xbb, 0xbf]),
  Buffer.from(Array.from({ length: 65_533 }, (_, at) => (at * at + 7 * at) % 251)),
]);
/** As released. The result depended on the class of `bytes`. */
const released = (bytes: Uint8Array): string =>
  `${bytes.length}-${hashText([bytes.subarray(0, 65_536), bytes.subarray(-65_536)].join())}`;
const oldForms = { imported: released(new Uint8Array(binary)), viewed: released(binary) };
const before = "/club/inbox/tides.pdf";
const after = "/club/read/renamed.pdf";

it("hashes text as released, including astral characters and lone surrogates", () => {
  expect(hashText("a𝑥\uD800é")).toBe("9mms3sgpl439");
});

it("depends only on the bytes, and the file also answers to both released forms", async () => {
  expect(oldForms.viewed).not.toBe(oldForms.imported);
  expect([binary, new Uint8Array(binary)].map((bytes) => fingerprintOfBytes(bytes))).toEqual([
    oldForms.imported,
    oldForms.imported,
  ]);
  new Machine({ [before]: binary }).boot();
  expect(await fingerprintsOf(uriOf(before))).toEqual([oldForms.imported, oldForms.viewed]);
});

it("keeps a stored form only if it is one of the file's own", () => {
  const stored = [[undefined, "another file", "old form"], ["another file"], []];
  expect(stored.map((each) => preferStored(["new form", "old form"], each))).toEqual([
    "old form",
    "new form",
    "new form",
  ]);
});

it("an imported PDF that is moved and renamed opens with its notes", async () => {
  const { services, disk, machine, settle } = await openClub({
    user: ({ choices }) => choices[0],
    files: { [before]: pdfSaying("Tides") },
  });
  await services.run("idsrg.importPapers", uriOf("/club/inbox"));
  const entry = (await services.library.standalone())[0]!;
  await services.notes.change(entry, services.notes.index.destinationOf(entry), {
    kind: "add",
    note: highlight("n-1", "tides", "ebb"),
  });
  await settle();
  await disk.rename(uriOf(before), uriOf(after));
  const later = await machine.open("/club");
  expect((await later.paperFiles.find(entry, "tides"))?.path).toBe(after);
  expect(await openPdf(later, after)).toMatchObject({ reading: "tides", notes: [{ id: "n-1" }] });
});

it.each(Object.entries(oldForms))(
  "a paper that an earlier release %s is found, and keeps its fingerprint",
  async (_, fingerprint) => {
    const index = {
      version: 1,
      papers: { tides: `file://${before}` },
      fingerprints: { tides: fingerprint },
      details: { tides: { title: "Tides", authors: ["Bo"] } },
    };
    const ways = {
      clicked: async ({ library, paperFiles }: Services) => paperFiles.find((await library.standalone())[0]!, "tides"),
      opened: (services: Services) => openPdf(services, after),
      imported: (services: Services) => services.run("idsrg.importPapers", uriOf("/club/read")),
    };
    for (const [way, reach] of Object.entries(ways)) {
      const { services, disk, settle, close } = await openClub({
        user: ({ choices }) => choices[0],
        files: { [`${home}/pdfs/papers.json`]: JSON.stringify(index) },
      });
      disk.put(after, binary);
      await reach(services);
      await settle();
      const papers = await services.library.standalone();
      const files = await services.paperFiles.all(papers);
      expect([papers.map(({ pdf }) => pdf?.fingerprint), files.map(({ file }) => file.path)], way).toEqual([
        [fingerprint],
        [after],
      ]);
      expect(
        JSON.stringify(disk.textsUnder("/reader"))
          .match(/\d{6}-\w+/g)
          ?.filter((each) => each !== fingerprint),
        way,
      ).toEqual([]);
      await close();
    }
  },
);

// Importing a reference manager's export into My papers, and tagging papers.
import { afterEach, expect, it, vi } from "vitest";
import { importPapers } from "#programs/host/commands/authoring/import-papers";
import type { Services } from "#programs/host/commands/services";
import { extractPdfTexts } from "#programs/host/panels/identify-pdfs";
import { machineWithPapers, visibleRows } from "#test/support/stand-in/large-library";
import { world } from "#test/support/stand-in/vscode";
import { home, Machine, openPdf, pdfSaying, uriOf } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
vi.mock("#programs/host/panels/identify-pdfs");

const pdf = "/reader/zotero/files/7/Holm; Lind - Ferries.pdf";
const exports = {
  bib: String.raw`
@inproceedings{holm_ferries_2019,
	title = {Ferries on {Time}},
	author = {Holm, Åsa and Lind, Bo},
	year = {2019},
	keywords = {boats, To read},
	file = {Snapshot:files/6/page.html:text/html;Full Text PDF:files/7/Holm\; Lind - Ferries.pdf:application/pdf},
}
@article{tides, title = {Counting Tides}, author = {Lind, Bo}, year = {2020}, file = {/gone/tides.pdf}}
`,
  ris: `\uFEFFTY  - CONF\r\nTI  - Ferries on Time\r\nAU  - Holm, Åsa\r\nAU  - Lind, Bo\r\nPY  - 2019\r\nL1  - file://${encodeURI(pdf)}\r\nKW  - boats\r\nKW  - To read\r\nER  - \r\n\r\nTY  - JOUR\r\nTI  - Counting Tides\r\nAU  - Lind, Bo\r\nPY  - 2020\r\nER  - \r\n`,
  csv: `\uFEFF"Key","Item Type","Publication Year","Author","Title","File Attachments","Manual Tags"
"A","conferencePaper","2019","Holm, Åsa; Lind, Bo","Ferries on Time","/reader/zotero/page.html; ${pdf}","boats; To read"
"B","journalArticle","2020","Lind, Bo","Counting Tides","",""
`,
};

let machine: Machine;
afterEach(() => machine.close());

async function importText(services: Services, name: string, text: string): Promise<string | undefined> {
  machine.disk.put(`/reader/zotero/${name}`, text);
  await importPapers(services, uriOf(`/reader/zotero/${name}`));
  return world.messages.at(-1);
}

const listed = async ({ library, paperFiles }: Services) =>
  Promise.all(
    (await library.standalone()).map(async (entry) => {
      const file = await paperFiles.find(entry, entry.session.id);
      const { title, authors, year } = entry.session.readings[0]!;
      return { title, authors, year, tags: entry.pdf!.tags, file: file?.path };
    }),
  );

it.each(Object.entries(exports))("imports a .%s export with its tags and PDFs, once", async (extension, text) => {
  machine = new Machine({ [pdf]: pdfSaying("ferries") });
  const services = await machine.open("/club");
  const indexing = vi.mocked(extractPdfTexts).mockClear();
  expect(await importText(services, `library.${extension}`, text)).toMatch(/^Added 2 papers.*No PDF was found for 1/);
  const expected = [
    { title: "Counting Tides", authors: ["Bo Lind"], year: 2020, tags: [], file: undefined },
    { title: "Ferries on Time", authors: ["Åsa Holm", "Bo Lind"], year: 2019, tags: ["boats", "To read"], file: pdf },
  ];
  expect(await listed(services)).toEqual(expected);
  expect(await importText(services, "again.bib", exports.bib)).toBe("Added 0 papers to My papers. Already listed: 2.");
  expect(indexing.mock.calls.map(([, , files]) => files?.map(({ path }) => path))).toEqual([[pdf]]);
  expect(await listed(await machine.open())).toEqual(expected);
  expect(machine.disk.paths.filter((path) => path.startsWith("/club/"))).toEqual([]);
});

it("keeps the progress of a PDF that was viewed before, and the tags that the reader added since", async () => {
  machine = new Machine({ [pdf]: pdfSaying("ferries") });
  const services = await machine.open();
  const { library, paperProgress, standalonePapers } = services;
  await openPdf(services, pdf, { title: "Ferries", authors: ["A. Holm"] });
  await paperProgress.change(services.sessions.current!, [{ field: "done", key: "check:x", value: true }]);
  const { uri } = services.sessions.current!;
  await importText(services, "library.bib", exports.bib);
  const entry = (await library.session(uri))!;
  expect([entry.session.title, paperProgress.pathIn(entry).done]).toEqual(["Ferries on Time", ["check:x"]]);
  await standalonePapers.setTags(entry.pdf!, [" #mine", "BOATS", "boats", ""]);
  await importText(services, "library.bib", exports.bib);
  expect((await library.session(uri))!.pdf!.tags).toEqual(["mine", "BOATS", "To read"]);
});

it("adds 300 papers in a few writes, displaces no recent paper, and leaves the tree within 900 pixels", async () => {
  machine = await machineWithPapers(6);
  machine.disk.guides = "all";
  const services = await machine.open();
  const before = await visibleRows(services.sessionsTree);
  const entries = Array.from({ length: 300 }, (_, at) => {
    machine.disk.put(`/reader/zotero/${at}.pdf`, pdfSaying(`tide ${at}`));
    return `@misc{t${at}, title = {Tide Table}, year = ${1700 + at}, file = {${at}.pdf}}`;
  });
  expect(await importText(services, "many.bib", entries.join("\n"))).toBe("Added 300 papers to My papers.");
  expect(machine.disk.requests.filter((request) => request.startsWith("write")).length).toBeLessThan(10);
  expect(await services.library.standalone()).toHaveLength(306);
  expect(await visibleRows(services.sessionsTree)).toEqual(before);
  // A window of that height leaves the view 34 rows of 22 pixels.
  expect(before.length).toBeLessThanOrEqual(34);
});

it.each([
  ["library.rdf", "<rdf:RDF></rdf:RDF>", /lists no papers\. Export them as CSV/],
  ["empty.bib", "", /lists no papers/],
  ["huge.bib", "@misc{a, title={A}}\n".repeat(2001), /more than 2,000 papers/],
])("refuses %s, and writes nothing", async (name, text, message) => {
  machine = new Machine();
  await expect(importText(await machine.open(), name, text)).rejects.toThrow(message);
  expect(machine.disk.paths.filter((path) => path.startsWith(home))).toEqual([]);
});

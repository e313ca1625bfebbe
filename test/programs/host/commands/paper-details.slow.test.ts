// A paper's details come from its DOI's record, from pasted BibTeX, or else from the latest version of its PDF.
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { openPdf, pdfSaying } from "#test/support/stand-in/window";
import { openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => import("#programs/host/commands/authoring/authoring"));
afterEach(() => vi.restoreAllMocks());

const path = "/reader/Downloads/tides.pdf";
const guess = { title: "Predicting the Tides of a Narrow Sound", authors: ["Bo Lind"] };
const record = {
  title: ["Predicting the Tides"],
  author: [{ given: "Åsa", "non-dropping-particle": "v.", family: "Holm" }],
  issued: { "date-parts": [[2022, 3]] },
  "container-title": "Harbour Systems",
};

/** No request leaves the test: `fetch` is a mock that knows two papers. */
async function start() {
  const fetch = vi
    .spyOn(globalThis, "fetch")
    .mockImplementation(async (url) =>
      /(?:10\.1145\/1\.2|arXiv\.2105\.00001)$/.test(url as string)
        ? Response.json(record)
        : new Response("", { status: 404 }),
    );
  const club = await openClub({ files: { [path]: pdfSaying("preprint") } });
  const page = await openPdf(club.services, path, { ...guess, link: "https://doi.org/10.1145/1.2" });
  const stored = async () => (await club.services.library.openable()).find(({ pdf }) => pdf)?.pdf?.details;
  return { ...club, page, stored, requests: () => fetch.mock.calls.map(([url]) => url) };
}

it("are looked up only on request, by DOI or arXiv id, and not stored until the reader saves them", async () => {
  const { page, requests, stored } = await start();
  expect(requests()).toEqual([]);
  const details = { title: "Predicting the Tides", authors: ["Åsa v. Holm"], year: 2022, venue: "Harbour Systems" };
  expect(await page.call("lookUpDetails", { link: "doi:10.1145/1.2" })).toEqual({
    ...details,
    link: "https://doi.org/10.1145/1.2",
  });
  expect(await page.call("lookUpDetails", { link: "2105.00001v3" })).toMatchObject(details);
  await expect(page.call("lookUpDetails", { link: "10.1145/9" })).rejects.toThrow("does not know doi:10.1145/9");
  await expect(page.call("lookUpDetails", { link: "https://example.org/a" })).rejects.toThrow("Enter a DOI");
  expect(requests()).toEqual(
    ["10.1145/1.2", "10.48550/arXiv.2105.00001", "10.1145/9"].map((id) => `https://doi.org/${id}`),
  );
  expect(await stored()).toMatchObject(guess);
});

it("are read from one BibTeX entry, without the network", async () => {
  const { page, requests } = await start();
  const entry = String.raw`@inproceedings{holm22,${"\r\n"} author = {Holm, {\AA}sa and Bo Lind}, title = {Predicting the {T}ides},
    booktitle = "Harbour Systems", year = 2022, doi = {10.1145/1.2}}`;
  expect(await page.call("readBibtex", { text: entry })).toEqual({
    citekey: "holm22",
    title: "Predicting the Tides",
    authors: ["Åsa Holm", "Bo Lind"],
    year: 2022,
    venue: "Harbour Systems",
    link: "https://doi.org/10.1145/1.2",
  });
  await expect(page.call("readBibtex", { text: `${entry}\n${entry}` })).rejects.toThrow("has 2 entries");
  await expect(page.call("readBibtex", { text: "@misc{a, year = 2020}" })).rejects.toThrow("no entry with a title");
  expect(requests()).toEqual([]);
});

it.each([
  ["viewed", 2022],
  ["listed", 2022],
  ["confirmed", undefined],
] as const)("of a %s paper have the year %s after its PDF is replaced", async (state, year) => {
  const { page, services, disk, machine, settle } = await start();
  if (state === "listed") await services.notes.prepare((await services.library.openable()).find(({ pdf }) => pdf)!);
  if (state === "confirmed") await page.call("saveDetails", { reading: page.reading, details: guess });
  await settle();
  disk.put(path, pdfSaying("the published version"));
  await openPdf(await machine.open("/club"), path, { ...guess, year: 2022 });
  const papers = (await (await machine.open("/club")).library.openable()).filter(({ pdf }) => pdf);
  expect(papers.map(({ pdf }) => pdf?.details?.year)).toEqual([year]);
});

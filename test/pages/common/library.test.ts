// The Library page: its shelves, its filter and the table of My papers.
import { expect, onTestFinished, test } from "vitest";
import { takePicture } from "#test/editor/picture";
import { ideaShelves, paperShelves, simulationShelves } from "#programs/host/library/shelves";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Idea } from "#reading/ideas/idea";
import { pathNotStarted } from "#reading/path/progress";
import { libraryHostContract, libraryPageContract, type OwnPaper } from "#programs/wire/library";
import { eventually } from "#test/e2e/panels";
import { sharedBrowser } from "#test/editor/browser";
import { step } from "#test/editor/step";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import { findings } from "../findings";
import { openAlone } from "../page-alone";

const catalogue = shippedCatalogue();

const lease: Idea = {
  id: "lease",
  title: "Lease",
  summary: "A lock that expires.",
  text: "A *lease* is a <lock> with a time limit.",
  clip: { target: { lab: "locks" }, notice: "The lease runs out." },
  names: [{ text: "time-limited lock", matchesCase: false, near: [] }],
  papers: [],
  needs: [],
  unless: [],
  hints: [],
  subject: [],
  isCommon: false,
};

const ownPapers = (count: number): OwnPaper[] =>
  Array.from({ length: count }, (_, at) => ({
    session: `paper-${at}`,
    title: `Keeping ${at} <b>Lighthouses</b> in Step`,
    authors: [at === 2 ? "Åsa Öberg" : "Bo Lind"],
    year: at === 0 ? undefined : 1990 + (at % 30),
    venue: "",
    tags: at % 100 === 1 ? ["Coast"] : [],
    noteCount: at % 3,
    status: at === 101 ? "done" : "new",
  }));

async function openLibrary(mine: OwnPaper[]) {
  const requests: unknown[] = [];
  const record = (params: unknown): void => void requests.push(params);
  const opened = await openAlone(await sharedBrowser(), {
    app: "library",
    document: { title: "Library", page: "" },
    serves: libraryHostContract,
    calls: libraryPageContract,
    viewport: { width: 1392, height: 812 },
    handlers: {
      ready: () => ({
        papers: paperShelves(catalogue, () => pathNotStarted, {}),
        simulations: simulationShelves(knownLabs, {}),
        ideas: ideaShelves([lease]),
        mine,
      }),
      poster: () => ({ light: "", dark: "" }),
      open: record,
      search: record,
      run: record,
      copyBibtex: record,
      setTags: (params) => {
        if (params.tags.includes("full")) throw new Error("The disk is full.");
        record(params);
      },
    },
  });
  return { ...opened, requests, filter: opened.page.getByRole("searchbox") };
}

test("the library's shelves, ideas and own papers are found and used", async () => {
  const { page, call, filter, requests, close } = await openLibrary(ownPapers(300));
  onTestFinished(close);

  await step(
    "a shelf shows every guide, the filter finds a paper by its author, and a question goes to the search",
    async () => {
      const consensus = page.getByRole("region", { name: "Consensus" });
      await consensus.getByRole("button", { name: /^Bitcoin/ }).waitFor();
      await consensus.getByRole("button", { name: /^Raft.*With a simulation/ }).waitFor();
      await takePicture(page, "library");
      await page.getByRole("button", { name: "Simulations", exact: true }).click();
      await eventually(() => consensus.getByRole("listitem").count()).toBe(5);
      await consensus.getByRole("button", { name: /^All \d/ }).click();
      await eventually(() => consensus.getByRole("listitem").count()).toBeGreaterThan(5);
      await page.getByRole("button", { name: "Papers", exact: true }).click();
      await filter.fill("corbett");
      await eventually(() => page.getByRole("listitem").count()).toBe(1);
      expect(await findings(page, "shelves")).toEqual([]);
      await page.getByRole("button", { name: /^Spanner/ }).click();
      await filter.fill("why wait for a majority?");
      await filter.press("Enter");
      await eventually(() => requests).toMatchObject([
        { reading: "corbett-spanner" },
        { query: "why wait for a majority?" },
      ]);
      requests.length = 0;
    },
  );

  await step("an idea is found by another of its names, explained in place and played", async () => {
    await filter.fill("time-limited");
    await page.getByRole("button", { name: "Ideas 1" }).click();
    await page.getByRole("button", { name: /^Lease/ }).press("Enter");
    await page.locator(".idea-panel:focus").getByText("A lease is a <lock> with a time limit.").waitFor();
    expect(await findings(page, "an idea")).toEqual([]);
    await page.getByRole("button", { name: "Watch it" }).click();
    await eventually(() => requests).toEqual([{ kind: "clip", idea: "lease" }]);
    await page.keyboard.press("Escape");
    await page.locator("button.card[aria-expanded=false]:focus").waitFor();
    requests.length = 0;
    await filter.fill("");
  });

  await step("300 papers are filtered, sorted, copied and tagged", async () => {
    await call("showTab", { tab: "mine" });
    const numbers = (): Promise<number[]> =>
      page.locator("tbody th").evaluateAll((cells) => cells.map((cell) => parseInt(cell.textContent.slice(8))));
    await page.locator("thead").getByText("Year").click();
    await eventually(async () => (await numbers()).filter((_, at) => at % 299 === 0)).toEqual([29, 0]);
    await page.locator(".own-tag").click();
    await eventually(numbers).toEqual([201, 101, 1]);
    await page.getByLabel("Status").selectOption("done");
    await page.getByRole("button", { name: "Copy 1 as BibTeX" }).click();
    await call("showTab", { tab: "mine" });
    await filter.fill("oberg 1992");
    await eventually(numbers).toEqual([2]);

    const edit = page.getByRole("button", { name: "Edit the tags of Keeping 2 <b>" });
    const field = page.getByRole("textbox");
    await edit.click();
    await field.fill("never");
    await field.press("Escape");
    await edit.and(page.locator(":focus")).press("Enter");
    await field.fill("full");
    await field.press("Enter");
    await page.getByRole("alert").getByText("The disk is full.").waitFor();
    expect(await field.inputValue()).toBe("full");
    await field.fill("a,b");
    await filter.click();
    await eventually(() => requests).toEqual([{ sessions: ["paper-101"] }, { session: "paper-2", tags: ["a", "b"] }]);
  });

  await step("My papers is accessible, and fits 340 pixels", async () => {
    await filter.fill("lind 1991 keeping 1");
    expect(await findings(page, "My papers")).toEqual([]);
    await page.setViewportSize({ width: 340, height: 600 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(340);
  });
});

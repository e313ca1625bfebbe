// The extension's main job, on a new installation without PDFs: each session of Summer 2021 opens from the tree, takes
// a note, and shows a simulation from the palette beside its text. The editor keeps its default layout. The
// last window then gets each assigned reading from a mock host, and must fit it on one screen with the tree, a note
// and a simulation.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Locator, Page } from "playwright-core";
import { afterAll, describe, expect, test } from "vitest";
import { runCommand, webviewFrame } from "#test/editor/drive";
import { UNATTENDED } from "#test/editor/settings";
import { line } from "#test/pages/paper-parts";
import { useSession } from "./fixture";
import { eventually, followText, openSidebar, row, simulationBeside, standing } from "./panels";
import { readingNoun } from "#reading/session/reading-noun";
import { writeFiles } from "#test/editor/session";
import { assignedReadings, mockSeason } from "./mock-season";
import { openGuidePart, openPart, openSection } from "./path-bar";
import { screenFaults } from "./screen-faults";

const sessions = [
  { number: 1, simulation: "1. Stochastic parrot" },
  { number: 2, simulation: "2. Paxos" },
  { number: 3, simulation: "3. f4" },
  { number: 4, simulation: "4. Logical clocks" },
  { number: 5, simulation: "5. Anti-Entropy Bandits" },
  { number: 6, simulation: "6. gRPC calls" },
] as const;

/** A laptop's screen zoomed in by one step, and then at its normal size. */
const laptops = [
  { width: 1138, height: 640 },
  { width: 1366, height: 768 },
] as const;

/** In pixels on the screen. */
const legible = { textWidth: 340, textSize: 14, pictureWidth: 420, pictureHeight: 260, medianLabelSize: 11 };

const boxOf = async (locator: Locator) => (await locator.boundingBox())!;

const rowsOf = (page: Page) =>
  page
    .locator(".part.sidebar")
    .getByRole("treeitem", { name: /^Session \d/ })
    .evaluateAll((rows) => rows.map((each) => each.getBoundingClientRect().top));

async function writeNote(reader: Frame, paragraph: Locator, text: string): Promise<void> {
  await paragraph.dblclick({ position: { x: 8, y: 10 } });
  await reader.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note" }).click();
  await reader.getByRole("textbox", { name: "Note on this passage" }).fill(text);
  await reader.getByRole("button", { name: "Done", exact: true }).click();
}

const medianLabelSize = (picture: Locator) =>
  picture.evaluate((root) => {
    const sizes = [...root.querySelectorAll("text")]
      .filter((label) => label.textContent.trim() !== "")
      .map((label) => parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM()!.a)
      .toSorted((one, other) => one - other);
    return sizes[sizes.length >> 1] ?? 0;
  });

const { host, files } = await mockSeason();
afterAll(host.close);

describe.each([
  { width: 1280, height: 720, hasFolder: false },
  { width: 1366, height: 768, hasFolder: true },
])("at $width×$height", ({ hasFolder, ...viewport }) => {
  // A download that strayed from the mock host would end at this proxy, which serves nothing.
  // The banner of an untrusted folder appears late, and would move the rows.
  const settings = { ...UNATTENDED, "http.proxy": host.origin, "security.workspace.trust.banner": "never" };
  const session = useSession({ settings, viewport, ...(hasFolder && { files: {} }) });

  test.each(sessions)("Session $number takes a note, and has $simulation beside its text", async (each) => {
    const { page, home, shot } = session();
    await openSidebar(page);
    await row(page, /^Session 6/).waitFor();
    const rows = await rowsOf(page);
    await row(page, new RegExp(`^Session ${each.number}:`)).click();
    const reader = await webviewFrame(page, `.kicker:has-text("Session ${each.number}")`);
    await reader.locator(".session-notes").waitFor({ state: "attached" });
    await page.locator(".part.auxiliarybar").waitFor({ state: "hidden" });
    expect(await reader.evaluate(() => innerWidth - document.documentElement.clientWidth), "scrollbar").toBeGreaterThan(
      0,
    );

    const paragraph = reader.locator(".body p[data-block]:not([data-cue]):visible").first();
    const note = `My note on session ${each.number}.`;
    await writeNote(reader, paragraph, note);
    const folder = join(home, "summer-2021");
    const saved = () =>
      readdirSync(folder).filter((name) => name.startsWith(`${each.number}-`) && name.endsWith(".md"));
    await eventually(() => readFileSync(join(folder, saved()[0] ?? ""), "utf8")).toContain(note);

    await paragraph.evaluate((element) => element.scrollIntoView({ block: "start", behavior: "instant" }));
    const place = await standing(reader);
    await runCommand(page, `Simulation: ${each.simulation}`);
    const pane = simulationBeside(reader);
    const picture = pane.locator(":is(.stage, .study-picture):has(svg text)").first();
    await picture.waitFor();
    await shot(`session-${each.number}-${viewport.width}`);

    const entry = reader.locator(".entry[open]");
    await eventually(async () => (await boxOf(entry)).y, "the entry's top").toBeLessThan(viewport.height / 2);
    const [text, frame, drawn] = [await boxOf(entry), await boxOf(pane), await boxOf(picture)];
    expect(text.x + text.width, "the text's right edge").toBeLessThanOrEqual(frame.x);
    expect(text.y, "the entry's top").toBeGreaterThan(0);
    expect(text.width).toBeGreaterThanOrEqual(legible.textWidth);
    const textSize = await paragraph.evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
    expect(textSize).toBeGreaterThanOrEqual(legible.textSize);
    expect(drawn.width).toBeGreaterThanOrEqual(legible.pictureWidth);
    expect(drawn.height).toBeGreaterThanOrEqual(legible.pictureHeight);
    expect(drawn.y + drawn.height, "the picture's bottom").toBeLessThanOrEqual(frame.y + frame.height);
    expect(await medianLabelSize(picture)).toBeGreaterThanOrEqual(legible.medianLabelSize);

    await reader.locator(".path-back").click();
    await eventually(() => standing(reader)).toEqual({ block: place.block, offset: expect.closeTo(place.offset, -1) });
    await reader.locator(".guide-stage svg:visible").first().waitFor();
    expect(await rowsOf(page), "the sessions' rows hold still").toEqual(rows);
  });

  if (!hasFolder) return;
  test.each(assignedReadings)(
    "$title goes from its host to a note beside a simulation",
    async ({ number, builtInNumber, reading }) => {
      const { page, home, workspace, shot } = session();
      await page.setViewportSize(viewport);
      if (reading === assignedReadings[0]?.reading) writeFiles(workspace, files);
      await openSidebar(page);
      await row(page, new RegExp(`^Session ${number}:`)).click();
      const reader = await webviewFrame(page, `.kicker:has-text("Session ${number}")`);
      await reader.locator(".session-notes").waitFor({ state: "attached" });
      if (reading.role === "choose-one") {
        await openGuidePart(reader);
        await reader
          .locator(".paper-option", { hasText: reading.title.slice(0, 7) })
          .getByRole("radio")
          .click();
      }
      const noun = readingNoun(reading.kind);
      const { title, number: section } = reading.plan!.find((step) => step.lab && step.title)!;
      await openPart(reader, "Paper");
      await reader.getByRole("button", { name: `Get the ${noun}` }).click();
      await reader.locator(".read-paper[aria-busy=false]").waitFor();
      await openSection(reader, section ?? title!);

      const heading = line(reader, title!);
      await heading.selectText();
      await reader.getByRole("toolbar", { name: "Selection" }).getByRole("button", { name: "Note" }).click();
      const note = `On ${reading.id}. This thought is far too long for one line, and every word of it must stay in view.`;
      await reader.getByRole("textbox", { name: "Note on this passage" }).fill(note);
      await page.keyboard.press("ControlOrMeta+Enter");
      const notes = () =>
        readdirSync(home, { recursive: true, encoding: "utf8" })
          .filter((name) => name.endsWith(".md") && !name.startsWith("."))
          .map((name) => readFileSync(join(home, name), "utf8"));
      await eventually(() => notes().find((text) => text.includes(note))).toContain(`?id=${reading.id}&`);
      const picture = reader.locator(".beside-picture svg:has(text)").first();
      await picture.waitFor();
      await shot(`reading-${reading.id}`);
      const [pages, drawn] = [await boxOf(reader.locator(".sheets")), await boxOf(picture)];
      expect(pages.x + pages.width, "the pages' right edge").toBeLessThanOrEqual(drawn.x);
      expect(await reader.locator(".read-other-paper").count(), "warnings of another paper").toBe(0);

      const { simulation } = sessions.find((each) => each.number === builtInNumber)!;
      for (const laptop of laptops) {
        await page.setViewportSize(laptop);
        await runCommand(page, `Simulation: ${reading.title.startsWith("Spanner") ? "4. Spanner" : simulation}`);
        await simulationBeside(reader).locator("svg:has(text)").first().waitFor();
        await eventually(() => reader.evaluate(screenFaults, note), `at ${laptop.width} px`).toEqual([]);
        expect(await row(page, new RegExp(`^Session ${number}:`)).isVisible(), "the tree is in view").toBe(true);
        await shot(`one-screen-${reading.id}-${laptop.width}`);
        await followText(reader);
      }
      if (noun !== "article") return;

      await openSection(reader, "RPC termination");
      const original = await session().urlOpenedBy(() =>
        reader.getByRole("button", { name: "Open the original" }).click(),
      );
      // A served editor forwards the mock host's port.
      expect(original).toMatch(/\/grpc\.io\/docs\/what-is-grpc\/introduction\/$/);
    },
  );
});

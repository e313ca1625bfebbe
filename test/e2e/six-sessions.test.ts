// The extension's main job, on a new installation without PDFs: each session of Summer 2021 opens from the tree, takes
// a note, and shows a simulation from the palette beside its text. The editor keeps its default layout.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { runCommand, webviewFrame } from "../editor/drive";
import { UNATTENDED } from "../editor/settings";
import { useSession } from "./fixture";
import { eventually, openSidebar, row, simulationBeside, standing } from "./panels";

const sessions = [
  { number: 1, simulation: "Stochastic Parrots" },
  { number: 2, simulation: "Paxos: the Synod" },
  { number: 3, simulation: "f4" },
  { number: 4, simulation: "Clocks" },
  { number: 5, simulation: "Anti-Entropy Bandits" },
  { number: 6, simulation: "gRPC" },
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

describe.each([
  { width: 1280, height: 720 },
  { width: 1366, height: 768 },
])("at $width×$height", (viewport) => {
  const session = useSession({ settings: UNATTENDED, viewport });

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

    const [text, frame, drawn] = [await boxOf(paragraph), await boxOf(pane), await boxOf(picture)];
    expect(text.x + text.width, "the text's right edge").toBeLessThanOrEqual(frame.x);
    expect(text.y).toBeLessThan(viewport.height / 2);
    expect(await standing(reader)).toEqual({ block: place.block, offset: expect.closeTo(place.offset, -1) });
    expect(text.width).toBeGreaterThanOrEqual(legible.textWidth);
    const textSize = await paragraph.evaluate((element) => parseFloat(getComputedStyle(element).fontSize));
    expect(textSize).toBeGreaterThanOrEqual(legible.textSize);
    expect(drawn.width).toBeGreaterThanOrEqual(legible.pictureWidth);
    expect(drawn.height).toBeGreaterThanOrEqual(legible.pictureHeight);
    expect(drawn.y + drawn.height, "the picture's bottom").toBeLessThanOrEqual(frame.y + frame.height);
    expect(await medianLabelSize(picture)).toBeGreaterThanOrEqual(legible.medianLabelSize);

    await page.keyboard.press("Escape");
    await reader.locator(".guide-stage svg:visible").first().waitFor();
    expect(await rowsOf(page), "the sessions' rows hold still").toEqual(rows);
  });
});

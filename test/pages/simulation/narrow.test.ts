// In a narrow panel, content stays visible and the page never scrolls horizontally.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { openGuidePart, openPoint } from "#test/e2e/path-bar";
import { eventually, everyTool, showDiagram, sidePanel, tool } from "#test/e2e/panels";
import { openLab, shot } from "../lab-page";
import { openSession, shipped } from "../session-page";

const size = { width: 420, height: 900 };

const tooWide = (frame: Frame): Promise<number> =>
  frame.evaluate(() => Math.max(0, document.documentElement.scrollWidth - document.documentElement.clientWidth));

test.each([
  ["", { width: 462, height: 624 }, 240],
  [" at zoom level 2", { width: 264, height: 404 }, 90],
] as const)(
  "in a half-width panel on a small laptop%s, a tool's content is visible above the controls",
  async (_, low, least) => {
    const lab = await openLab("lab=consistency&scenario=rush-hour", low);
    for await (const name of everyTool(lab)) {
      const [shown, controls] = await Promise.all([
        lab.locator(".tool-body").boundingBox(),
        lab.locator(".controls").boundingBox(),
      ]);
      expect(
        Math.min((shown?.y ?? 0) + (shown?.height ?? 0), controls?.y ?? 0) - (shown?.y ?? 0),
        name,
      ).toBeGreaterThanOrEqual(least);
    }
    await shot(lab, `low-${low.height}`);
  },
);

test("the open rules leave room for the space-time diagram and for a tool", async () => {
  const lab = await openLab("lab=raft&scenario=one-command", { width: 626, height: 592 });
  await sidePanel(lab, "Rules");
  await showDiagram(lab);
  const diagram = (await lab.locator(".space-time-pane").boundingBox())!;
  expect.soft(diagram.y + diagram.height).toBeLessThanOrEqual((await lab.locator(".side-panel").boundingBox())!.y);
  await tool(lab, "Measure this run");
  expect((await lab.locator(".tool-sheet").boundingBox())!.height).toBeGreaterThanOrEqual(320);
});

test("a table shows all its columns at 271 pixels", async () => {
  const lab = await openLab("lab=rollout&scenario=old-order&moment=reserved&tab=exhibits", { width: 271, height: 900 });
  const table = lab.locator(".tool-body").locator(".exhibit.table");
  await table.getByText("reserved").waitFor();
  expect(
    await table.evaluate(
      (all) =>
        [...all.querySelectorAll("*")].filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1).length,
    ),
  ).toBe(0);
});

test("a session does not scroll sideways at any breakpoint, with a note editor or with a table that is too wide", async () => {
  const { page } = await openSession(shipped(2), { viewport: size });
  await openPoint(page, "s2.log.3");
  await page.getByRole("button", { name: "Add note on point s2.log.3" }).click();
  await page.getByRole("textbox", { name: "Note on this point" }).waitFor();
  for (const width of [960, 700, 480, 340].flatMap((breakpoint) => [breakpoint, breakpoint - 1])) {
    await page.setViewportSize({ width, height: 900 });
    await eventually(() => tooWide(page.mainFrame()), `${width} px`).toBe(0);
  }
  await page.setViewportSize(size);
  await openGuidePart(page);
  await page.locator("details:has(td)").evaluateAll((folds) => folds.forEach((one) => one.setAttribute("open", "")));
  const cell = page.locator("td:visible").first();
  await cell.evaluate((element) => element.append("Unbreakable".repeat(10)));
  expect(await cell.evaluate((element) => element.closest("table")!.scrollWidth)).toBeGreaterThan(size.width);
  expect(await tooWide(page.mainFrame())).toBe(0);
});

test("a setting with long options stays inside its row", async () => {
  const lab = await openLab("lab=paxos&tab=parameters", size);
  await lab.getByRole("combobox", { name: "Quorums" }).waitFor();
  const overflows = await lab
    .locator(".setting-row")
    .evaluateAll((rows) => rows.map((row) => row.scrollWidth - row.clientWidth));
  expect(Math.max(...overflows)).toBe(0);
});

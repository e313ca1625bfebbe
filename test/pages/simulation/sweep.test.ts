// “Sweep a setting”: running a sweep, viewing its curve and table, opening one of its runs and stopping early.
import { expect, test } from "vitest";
import { eventually, toolSheet } from "#test/e2e/panels";
import { openLab, shot } from "../lab-page";

test("a sweep shows a curve and a table, and can open one of its runs", async () => {
  const lab = await openLab("lab=paxos&tab=sweep");
  const panel = toolSheet(lab, "Sweep a setting");
  await panel
    .getByRole("combobox", { name: "Measure" })
    .selectOption({ label: "Time until every server present has recorded it" });
  await panel.getByRole("combobox", { name: "Parameter" }).selectOption({ label: "Servers" });
  await panel.getByRole("textbox", { name: "Values" }).fill("3..7");
  await panel.getByRole("spinbutton", { name: "Seeds" }).fill("40");
  await panel.getByRole("button", { name: "Start sweep" }).click();
  await panel.getByText(/means of 40 runs each, seeds 1 to 40/).waitFor();
  const curve = panel.getByRole("img", { name: /Servers/ });
  await curve.waitFor();
  // The whole curve is visible without scrolling.
  await eventually(() =>
    curve.evaluate((element) => {
      const { top, bottom } = element.getBoundingClientRect();
      const panelBox = element.closest(".tool-body")?.getBoundingClientRect();
      return top >= (panelBox?.top ?? 0) && bottom <= Math.min(panelBox?.bottom ?? 0, innerHeight) + 1;
    }),
  ).toBe(true);
  await panel.getByText("Why the simulation differs:").waitFor();
  await panel.getByRole("button", { name: "Export as SVG" }).waitFor();
  await expect(panel.getByText("Stopped before").count()).resolves.toBe(0);
  await panel.getByText("Show as table").click();
  await expect.poll(() => panel.getByRole("row").count()).toBe(6);
  await expect.poll(() => panel.getByRole("cell", { name: "40 of 40" }).count()).toBe(5);
  await shot(lab, "sweep");
  await panel.getByRole("button", { name: "Open run with 7" }).click();
  await eventually(() => lab.getByRole("button", { name: /^Node H/ }).count()).toBe(1);
});

test("a sweep rejects invalid values, and keeps its partial results when stopped", async () => {
  const panel = toolSheet(await openLab("lab=paxos&tab=sweep"), "Sweep a setting");
  await panel
    .getByRole("combobox", { name: "Measure" })
    .selectOption({ label: "Time until every server present has recorded it" });
  await panel.getByRole("combobox", { name: "Parameter" }).selectOption({ label: "Servers" });
  await panel.getByRole("textbox", { name: "Values" }).fill("3..99");
  await panel.getByRole("button", { name: "Start sweep" }).click();
  await panel.getByRole("alert").filter({ hasText: "must be a whole number from 2 to 7" }).waitFor();
  await panel.getByRole("textbox", { name: "Values" }).fill("3, 7");
  await panel.getByRole("spinbutton", { name: "Seeds" }).fill("100000");
  await panel.getByRole("button", { name: "Start sweep" }).click();
  await panel.getByRole("progressbar", { name: "Sweeping" }).waitFor();
  await panel.getByRole("img", { name: /Servers/ }).waitFor();
  await panel.getByRole("button", { name: "Stop" }).click();
  await panel.getByText("Stopped early: not all seeds were run.").waitFor();
  await panel.getByRole("button", { name: "Export as CSV" }).waitFor();
});

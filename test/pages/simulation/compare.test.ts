// Comparing two runs by mouse and keyboard: an attempt with the story, and a rule off with the rule on.
import type { Frame, Locator } from "playwright-core";
import { test } from "vitest";
import { keysTo } from "#test/e2e/keys";
import {
  cursor,
  eventually,
  expectCursor,
  scrubber,
  stage,
  transport,
  act,
  pauseAtMove,
  situation,
  toolSheet,
  rule,
  tool,
} from "#test/e2e/panels";
import { openLab, shot } from "../lab-page";

const compared = (lab: Frame): Locator => lab.getByRole("group", { name: "Two runs compared" });
const differences = (lab: Frame): Locator => lab.getByRole("region", { name: "Differences" });
const words = (lab: Frame, pattern: RegExp): Promise<void> =>
  lab.getByRole("status").filter({ hasText: pattern }).waitFor();

/** Drops a message as the fourth step, and lists the attempts. */
async function forked(): Promise<Frame> {
  const lab = await openLab("lab=paxos&scenario=two-presidents&step=3", { width: 1600, height: 1000 });
  await act(
    lab,
    stage(lab)
      .getByRole("button", { name: /^Message / })
      .last(),
    /^Drop /,
  );
  await pauseAtMove(lab);
  await tool(lab, "Compare runs");
  return lab;
}

test("comparing attempts by mouse shows where they diverge and how their states differ", async () => {
  const lab = await forked();
  await lab.getByRole("button", { name: "Compare with the previous run" }).click();
  await words(lab, /^The runs differ from step 4\. This run The \w+ message .* is lost\. Other run .+/);
  await lab.getByRole("img", { name: /^Space-time diagram of the other run, 29 steps\.$/ }).waitFor();
  for (const name of [/^This run after step 4 of/, /^Other run after step \d+ of 29$/])
    await differences(lab).getByRole("columnheader", { name }).waitFor();
  await transport(lab, "Step").click();
  await expectCursor(lab, 5);
  await lab.getByRole("button", { name: "Go to step 4" }).click();
  await expectCursor(lab, 4);
  await lab.getByRole("button", { name: "End comparison" }).click();
  await toolSheet(lab, "Compare runs").waitFor();
});

test("a comparison is started, swapped, stepped and ended by keyboard, with Escape clearing the selection first", async () => {
  const lab = await forked();
  const page = lab.page();
  await keysTo(page, lab.getByRole("button", { name: "Compare with the previous run" }));
  await page.keyboard.press("Enter");
  await compared(lab).waitFor();
  await page.keyboard.press("x");
  await eventually(() => scrubber(lab).getAttribute("max")).toBe("29");
  await words(lab, /^The runs differ from step 4\. This run .+ Other run The \w+ message .* is lost/);
  const there = await cursor(lab);
  await page.keyboard.press("ArrowLeft");
  await expectCursor(lab, there - 1);
  await page.keyboard.press("x");
  await situation(lab).waitFor();
  for (const key of ["Home", "e"]) await page.keyboard.press(key);
  await lab.locator("path.dot.selected").nth(1).waitFor();
  await page.keyboard.press("Escape");
  await lab.locator("path.dot.selected").first().waitFor({ state: "detached" });
  await compared(lab).waitFor();
  await page.keyboard.press("Escape");
  await compared(lab).waitFor({ state: "detached" });
  await page.keyboard.press("c");
  await compared(lab).waitFor();
});

test("a rule off is compared with the rule on, and in a narrow panel the rules are still there afterwards", async () => {
  const lab = await openLab("lab=paxos&scenario=b3-bites&moment=passed", { width: 421, height: 703 });
  await (await rule(lab, "B3")).getByRole("switch").click();
  await lab.page().keyboard.press("c");
  await words(lab, /^The runs differ from step \d+\. This run Δ .* Other run Δ /);
  await lab
    .getByText(/Other run with [^ ]/)
    .first()
    .waitFor();
  await shot(lab, "compare-rule-off");
  await lab.getByRole("button", { name: "Swap" }).click();
  await lab.getByText("Other run without").first().waitFor();
  await transport(lab, "Start over").click({ trial: true });
  await lab.getByRole("button", { name: "End comparison" }).click();
  await lab.getByRole("list", { name: "Rules" }).waitFor();
});

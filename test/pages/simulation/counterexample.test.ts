// The counterexample workflow, by mouse and by keyboard: break a rule, inspect the violation, step back, turn the rule
// on again and check all runs.
import type { Frame, Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { keysTo } from "#test/e2e/keys";
import { caption, eventually, expectCursor, transport, breakRule, toolSheet } from "#test/e2e/panels";
import { openLab, shot, sizes } from "../lab-page";

/** An input method: mouse or keyboard. */
interface Hand {
  press(target: Locator, key?: string): Promise<void>;
}

const byClick = (): Hand => ({
  press: (target) => target.click(),
});

const byKeys = (page: Page): Hand => ({
  press: async (target, key = "Enter") => {
    await keysTo(page, target, (await target.first().getAttribute("role")) === "menuitem" ? "ArrowDown" : "Tab");
    await page.keyboard.press(key);
  },
});

const status = (lab: Frame, words: string | RegExp): Promise<void> =>
  lab.getByRole("status").filter({ hasText: words }).first().waitFor();
const violated = (lab: Frame): Locator => lab.getByRole("button", { name: "fails: “Consistency”" });

async function story(lab: Frame, hand: Hand, name: string): Promise<void> {
  const rule = lab.locator("[data-rule=promise]");
  await hand.press(rule.locator("summary"));
  await hand.press(rule.getByRole("button", { name: "Watch it fail" }));
  const explained = caption(lab, "violation");
  await explained.getByText(/^Without “.+”, the shortest run that fails has 8 steps/).waitFor();
  await expectCursor(lab, 8); // with reduced motion, the player cuts to the failure
  await explained.getByRole("heading", { name: /^Two different values were chosen/ }).waitFor();
  await violated(lab).waitFor();
  await shot(lab, `counterexample-1-${name}`);
  const checks = toolSheet(lab, "Check every run");
  await hand.press(violated(lab));
  await hand.press(checks.locator(".explained-steps").getByRole("button", { name: "Go to step 7" }));
  await expectCursor(lab, 7);
  await violated(lab).waitFor({ state: "detached" });
  await hand.press(transport(lab, "Step"));
  await hand.press(explained.getByRole("button", { name: "Same run with the rule on" }));
  await lab.getByRole("group", { name: "Two runs compared" }).waitFor();
  await hand.press(lab.getByRole("button", { name: "End comparison" }));
  await hand.press(explained.getByRole("button", { name: "Back to the previous run" }));
  await hand.press(lab.getByRole("button", { name: "Runs" }));
  await hand.press(lab.getByRole("menuitem", { name: "Tools…" }));
  await hand.press(lab.getByRole("menuitem", { name: "Check every run" }));
  await hand.press(checks.getByRole("button", { name: "Search for a violation" }));
  await lab.getByText(/^Trying the scenarios, other settings and faults/).waitFor();
  await hand.press(checks.getByRole("button", { name: "Cancel" }));
  await status(lab, /No violation was found so far/);
  await shot(lab, `counterexample-2-${name}`);
}

test("a rule can be broken, explained, restored and checked by mouse", async () => {
  await story(await openLab("lab=paxos"), byClick(), "click");
});

test("a rule can be broken, explained, restored and checked by keyboard", async () => {
  const lab = await openLab("lab=paxos");
  await story(lab, byKeys(lab.page()), "keys");
});

test("a violation's explanation fits below the picture without scrolling in small panels", async () => {
  const lab = await openLab("lab=spanner", { width: 462, height: 624 });
  await breakRule(lab, "wait");
  await caption(lab, "violation")
    .getByText(/^Without “Commit wait”, the shortest run/)
    .waitFor();
  expect(await lab.locator(".side-panel").count()).toBe(0);
  expect(await lab.getByText(/Reduced to (false|true)/).count(), "a switch is no number of nodes").toBe(0);
  const explained = caption(lab, "violation");
  const measure = async () => {
    const words = (await explained.boundingBox())!;
    const picture = (await lab.locator(".pictures").boundingBox())!;
    const cut = await explained.evaluate((all) => all.scrollHeight - all.clientHeight);
    return { isCut: cut > 1, isBelow: picture.y + picture.height <= words.y, hasPicture: picture.height >= 150 };
  };
  for (const size of [{ width: 462, height: 624 }, sizes.narrow, sizes.laptop]) {
    await lab.page().setViewportSize(size);
    await eventually(measure, `${size.width} pixels wide`).toEqual({ isCut: false, isBelow: true, hasPicture: true });
  }
});

test("a narrow panel states that the counterexample uses fewer nodes", async () => {
  const lab = await openLab("lab=paxos&scenario=one-president", { width: 540, height: 800 });
  await breakRule(lab, "promise");
  const said = await caption(lab).getByText("Reduced to 3 servers.").boundingBox();
  expect(said?.width).toBeGreaterThan(100);
  await shot(lab, "fewer-nodes");
});

test("switching off a rule offers its counterexample", async () => {
  const lab = await openLab("lab=raft", { width: 546, height: 808 });
  await lab.getByRole("button", { name: "Rules" }).click();
  await lab.locator("[data-rule=oneVote]").getByRole("switch").click();
  await lab.locator(".rule-list .is-off").waitFor();
  expect(await lab.getByRole("button", { name: "Watch it fail" }).isVisible()).toBe(true);
});

test("a rule that is switched off explains itself across the sheet, and its switch keeps its column", async () => {
  const lab = await openLab("lab=raft", { width: 496, height: 626 });
  await lab.getByRole("button", { name: "Rules" }).click();
  for (const nth of [0, 3]) {
    const rule = lab.locator(".rule-list > li").nth(nth);
    const { x } = (await rule.getByRole("switch").boundingBox())!;
    await rule.getByRole("switch").click();
    await shot(lab, `rule-off-${nth}`);
    const list = (await lab.locator(".rule-list").boundingBox())!;
    const text = (await rule.locator("details > p").boundingBox())!;
    expect(text.x).toBeCloseTo(list.x, 0);
    expect(text.width).toBeCloseTo(list.width, 0);
    expect((await rule.getByRole("switch").boundingBox())?.x).toBe(x);
  }
});

// The third act, “Invent it”, on half a page.
import { expect, test } from "vitest";
import { expectVisibleFocus, keysTo } from "#test/e2e/keys";
import { eventually, setSpeed } from "#test/e2e/panels";
import { complaints, runAxe } from "#test/editor/axe";
import { openLab } from "../lab-page";
import { openSession, shipped } from "../session-page";

test("Paxos can be invented by keyboard, by way of two wrong repairs and another act", async () => {
  const lab = await openLab("lab=paxos&goal", { width: 500, height: 580 });
  const page = lab.page();
  const result = lab.getByRole("region", { name: "Result" });
  const tray = lab.getByRole("region", { name: "Your move" });
  const button = (name: string) => lab.getByRole("button", { name });
  const press = async (name: string): Promise<void> => {
    await button(name).waitFor();
    await keysTo(page, button(name));
    await expectVisibleFocus(button(name));
    await page.keyboard.press("Enter");
  };
  const watch = async (name: string): Promise<void> => {
    await press(name);
    await button("Skip to the end").waitFor();
    await page.keyboard.press("End");
    await result.waitFor();
    expect(await tray.locator(":focus").count(), `the focus after “${name}”`).toBe(1);
  };

  await press("Invent it");
  await eventually(() => tray.textContent()).toContain("Everything is kept in memory.");
  await watch("Attack my design");
  expect(await result.textContent()).toContain("Two different values were chosen");
  await page.keyboard.press("Enter");
  expect(await tray.locator("h2:focus").allTextContents()).toEqual(["How many servers must a ballot hear from?"]);
  expect(complaints(await runAxe(page, { within: ".player" }))).toEqual([]);
  await watch("Ask most of them");
  expect(await result.textContent()).toContain("The attack fails.");
  await watch("Attack it again");
  await watch("Close on reply");
  await watch("Attack it again");
  await watch("Follow the crowd");
  await watch("Attack it again");
  expect(await tray.textContent()).toMatch(/That gets past “Follow the crowd”.*five servers/);
  await press("Choose another repair");
  expect(await button("Follow the crowd").isDisabled()).toBe(true);
  await watch("Follow the latest");

  await press("Make it work");
  await press("Invent it");
  await press("Skip to the end");
  expect(await lab.getByRole("list", { name: "Your design" }).getByRole("listitem").allTextContents()).toEqual([
    "Ask most of them",
    "Close on reply",
    "Follow the latest",
  ]);
  await watch("Attack it again");
  await watch("Forget votes");
  expect(await tray.textContent()).toMatch(/does not stop it\.Two quorums may have just one server in common/);
  await press("Choose another repair");
  await watch("Forget replies");

  await watch("Attack it again");
  expect(await result.textContent()).toContain("nothing is chosen");
  await press("Check my design");
  await press("Cancel");
  await eventually(() => tray.textContent()).toContain("The checker has stopped.");
  await press("Attack my design");
  await lab.getByRole("heading", { name: "You have invented Paxos." }).waitFor({ timeout: 120_000 });
  const ending = await lab.getByRole("region", { name: "Your design" }).textContent();
  expect(ending).toMatch(
    /5 attacks led you to 4 rules.*quorums of any two ballots.*§2\.1.*can duel.*This is not a proof/,
  );
  expect(complaints(await runAxe(page, { within: ".player" }))).toEqual([]);
  await press("Invent it another way");
  await eventually(() => tray.locator("button:focus").allTextContents()).toEqual(["Attack my design"]);
}, 240_000);

test("an attack obeys the player's keys and speed", async () => {
  const lab = await openLab("lab=raft&goal", { width: 1200, height: 700 });
  const { keyboard } = lab.page();
  const button = (name: string) => lab.getByRole("button", { name, exact: true });
  const position = () => lab.getByRole("slider", { name: "Position in the run" }).inputValue();
  await lab.getByRole("button", { name: "Invent it" }).click();
  await button("Attack my design").click();
  await button("Skip to the end").waitFor();
  await lab.locator(".player").focus();
  for (const [key, expected] of [
    ["Home", "0"],
    ["ArrowLeft", "0"],
    ["ArrowRight", "1"],
    ["ArrowRight", "2"],
    ["ArrowLeft", "1"],
  ] as const) {
    await keyboard.press(key);
    await eventually(position).toBe(expected);
  }

  // At normal speed, a beat lasts less than four seconds.
  await setSpeed(lab, 0.1);
  await button("Play").click();
  await lab.page().waitForTimeout(4000);
  expect(await position()).toBe("2");
  await lab.locator(".player").focus();
  await keyboard.press("Space");
  await button("Play").waitFor();

  await keyboard.press("End");
  await button("Replay").click();
  await eventually(position).toBe("1");
  expect(await lab.getByRole("region", { name: "Result" }).isVisible()).toBe(true);
});

test("a guide's link opens the game beside the text", async () => {
  const { page } = await openSession(shipped(2), { viewport: { width: 1000, height: 600 } });
  await page.getByRole("link", { name: "invent Paxos" }).click();
  await page.getByRole("button", { name: "Attack my design" }).waitFor();
  expect(await page.getByRole("button", { name: "Invent it" }).getAttribute("aria-current")).toBe("step");
});

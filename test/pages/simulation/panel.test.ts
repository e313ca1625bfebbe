// The protocol panel's layout, and mouse actions on its diagram.
import { expect, test } from "vitest";
import { caption, eventually, node, stage, sidePanel, transport, showDiagram } from "#test/e2e/panels";
import { openLab, sizes } from "../lab-page";

test("a wider panel has a larger picture and the same controls, with the acts, and the rules in place of their button", async () => {
  const lab = await openLab("lab=paxos&scenario=one-president&moment=chosen", sizes.laptop);
  const controls = (): Promise<number> =>
    lab.locator(":is(button, select, input):not(.hit, .side-panel *, .rules-toggle, .acts *):visible").count();
  const before = await controls();
  await lab.page().setViewportSize(sizes.wide);
  await eventually(async () => (await lab.locator("svg.scene").boundingBox())?.width).toBeGreaterThan(950);
  await lab.getByRole("list", { name: "Rules" }).waitFor();
  expect(await controls()).toBe(before);
});

test("in a turn, a click fails one of f4's disks, and the menu its rack, in a picture that fits above the rules", async () => {
  const lab = await openLab("lab=f4&step=0&tab=rules", sizes.laptop);
  const racks = stage(lab).getByRole("button", { name: /^Rack \d+ of Datacentre A$/ });
  const drawn = await lab.locator("svg.scene").boundingBox();
  const pane = await lab.locator(".stage-pane").boundingBox();
  expect(Math.abs((drawn?.height ?? 0) - (pane?.height ?? 0))).toBeLessThan(2);
  await racks.last().click();
  await racks.nth(5).press("Shift+Enter");
  await lab.getByRole("menuitem", { name: /^Fail the rack/ }).press("Enter");
  const moves = (await sidePanel(lab, "The run so far")).locator(".is-move");
  expect(await moves.allTextContents()).toEqual([
    expect.stringMatching(/^You: Fail the disk/),
    expect.stringMatching(/^You: Fail the rack/),
  ]);
});

test.each([
  ["N51", "Right."],
  ["N48", "Not quite."],
])("a click on %s answers Chord's question about the next hop", async (name, verdict) => {
  const lab = await openLab("lab=chord", sizes.laptop);
  await lab.page().keyboard.press("End");
  await lab.getByRole("group", { name: "What happens next?" }).waitFor();
  await node(lab, name).click();
  await caption(lab, "answer").getByText(verdict).waitFor();
});

test("a selected event's bands have a legend in a narrow panel too", async () => {
  const lab = await openLab("lab=clocks&scenario=space-time&moment=received", sizes.narrow);
  await showDiagram(lab);
  expect(await lab.locator(".space-time-pane .legend").textContent()).toMatch(/^\d+ before\d+ after\d+ concurrent$/);
});

test("Next names the key step that it leads to", async () => {
  const lab = await openLab("lab=epaxos", sizes.laptop);
  expect(await transport(lab, "Next").getAttribute("title")).toBe("A's write is committed after one round trip (N)");
});

test("the sentence and Next are visible together at 200% zoom", async () => {
  const lab = await openLab("lab=spanner", { width: 320, height: 353 });
  const sentence = lab.locator(".caption h2");
  const controls = lab.locator(".controls");
  const words = await sentence.boundingBox();
  const buttons = await controls.boundingBox();
  expect((words?.y ?? Infinity) + (words?.height ?? 0)).toBeLessThanOrEqual(buttons?.y ?? 0);
  expect((buttons?.y ?? Infinity) + (buttons?.height ?? 0)).toBeLessThanOrEqual(353);
});

test.each([sizes.laptop, { width: 932, height: 630 }])(
  "at $width pixels the picture keeps its size from the poster to the conclusion, which Next does not wipe out",
  async (size) => {
    const lab = await openLab("lab=raft&scenario=one-command&poster", size);
    const picture = (): Promise<unknown> => lab.locator(".pictures").boundingBox();
    const atPoster = await picture();
    await lab.locator(".story-card").getByRole("button", { name: "Play" }).click();
    await transport(lab, "Skip").click();
    expect(await picture()).toEqual(atPoster);
    await lab.page().keyboard.press("End");
    await lab.getByRole("button", { name: "Show me", exact: true }).press("Enter");
    await caption(lab, "answer").waitFor();
    expect(await picture()).toEqual(atPoster);
    await eventually(() => lab.locator("button.next:focus").count(), "the focus returns to Next").toBe(1);
    for (let press = 0; press < 6; press++) await lab.page().keyboard.press("Enter");
    await caption(lab, "conclusion").waitFor();
    expect(await transport(lab, "Next").getAttribute("aria-disabled")).toBe("true");
    expect(await picture()).toEqual(atPoster);
  },
);

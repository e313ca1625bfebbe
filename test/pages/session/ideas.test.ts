// The ideas that a paper assumes: in the outline, underlined in the text, and on their cards.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { draftSessionSource } from "#reading/papers/identity/paper-session";
import { outlineSteps } from "#reading/path/outline";
import { pathNotStarted } from "#reading/path/progress";
import { progressChanges } from "#reading/path/progress-changes";
import { eventually } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { relayPdf } from "#test/support/papers/relay";
import { besideText, closeBeside, line, openContents, painted as highlighted, select } from "../paper-parts";
import { openReadIt, sessionFrom, type SessionOptions, shippedSessions } from "../session-page";

const unguided = sessionFrom(draftSessionSource({ id: "own", number: 1, reading: "relay", title: "Relay", labs: [] }));
const guided = sessionFrom(`---
id: own
number: 1
title: Relay
when: soon
readings:
  - id: relay
    role: primary
    kind: paper
    title: Relay
    plan: [{ read: "§1 Introduction", text: Watch the seal. }]
---
`);
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const open = (options: SessionOptions = {}, session = unguided) =>
  openReadIt(session, relayPdf(), { guides: "all", ...options });

async function clickUnderline(page: Page, at: number): Promise<void> {
  const underline = page.locator("[data-highlight=idea]").nth(at).locator("div").first();
  await underline.scrollIntoViewIfNeeded();
  const { x, y } = (await underline.boundingBox())!;
  await page.mouse.click(x + 6, y + 5);
}

test("the outline lists what the paper relies on, and a card recalls the reader's note on the idea's source", async () => {
  const raft = shippedSessions.find(({ session }) => session.id === "raft")!;
  const body = "A majority is not enough.";
  const { page } = await open({
    arrange: async ({ notes, paperProgress }) => {
      const note = {
        id: "n-1",
        kind: "note",
        done: false,
        target: { session: "raft" },
        created: "",
        modified: "",
      } as const;
      await notes.addTo(raft, notes.index.destinationOf(raft), [{ ...note, body }]);
      const done = outlineSteps(raft.session).map(({ id }) => id);
      await paperProgress.change(raft, progressChanges(pathNotStarted, { isOpen: false, done }));
    },
  });
  await openContents(page, "About");
  await page.locator(".first-look").getByRole("button", { name: "Raft", exact: true }).waitFor();
  await openContents(page, "Ideas");
  const titles = (name: string) => page.getByRole("list", { name }).locator("button > :first-child").allTextContents();
  expect(await titles("Before you start")).toEqual(["Raft", "Leases", "Two-phase commit"]);
  expect(await titles("Also mentioned")).toEqual(["Column stores"]);
  await page.locator(".read-ideas").getByRole("button", { name: /^Raft/ }).click();
  const card = page.getByRole("dialog", { name: "Raft" });
  await card.getByText(body).waitFor();
  await card.locator(".idea-poster > svg").waitFor();
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await page.keyboard.press("Escape");
  await openContents(page, "Ideas");
  await button(page, /^Column stores/).click();
  await page.getByRole("dialog", { name: "Column stores" }).waitFor();
  await eventually(() => highlighted(page, "idea-open")).toEqual(["column store"]);
});

test("an idea waits for a click, plays its clip, and is dropped once the reader knows it", async () => {
  const { page, sent, editor } = await open({ arrange: ({ paperProgress }) => paperProgress.knowIdea("raft", true) });
  const underlined = () => highlighted(page, "idea");
  await eventually(underlined).toContain("lease");
  await editor.settled();
  expect([await page.getByRole("dialog").count(), (await underlined()).includes("Raft")]).toEqual([0, false]);
  await clickUnderline(page, 0);
  await page.getByRole("dialog", { name: "Leases" }).getByText("I know this").click();
  await eventually(underlined).not.toContain("lease");
  await button(page, "Undo").click();
  await eventually(underlined).toContain("lease");
  expect(sent("knowIdea")).toEqual([true, false].map((isKnown) => ({ id: "lease", isKnown })));
  await clickUnderline(page, 0);
  await page
    .getByRole("dialog")
    .getByRole("button", { name: /^Watch, \d+ s$/ })
    .click();
  await besideText(page).getByRole("slider").waitFor();
  await page.getByText("This shows the general idea").waitFor();
  await closeBeside(page);
  await openContents(page, "Cited");
  expect(await page.locator(".read-cited li:has(.read-guided)").allTextContents()).toEqual([
    expect.stringMatching(/^In search of/),
  ]);
});

test("beside a passage that cites no figure, the pane explains its idea until the reader knows it", async () => {
  const { page } = await open({ arrange: ({ paperProgress }) => paperProgress.knowIdea("raft", true) });
  await line(page, "lease").evaluate((each) => each.scrollIntoView({ block: "center" }));
  const idea = besideText(page).locator(".idea");
  const title = await idea.getByRole("heading").innerText();
  expect(["Leases", "Two-phase commit", "Column stores"]).toContain(title);
  expect(await runAxe(page.mainFrame())).toEqual([]);
  await idea.getByText("I know this").click();
  await idea.getByRole("heading", { name: title }).waitFor({ state: "detached" });
});

test("in a guided paper, ideas are only underlined, and open when clicked", async () => {
  let release = (): void => {};
  const slow = new Promise<void>((resolve) => (release = resolve));
  const { page, call, editor } = await open({ intercept: { background: () => slow } }, guided);
  await step("the first page and the text do not wait for the ideas", async () => {
    await page.locator(".page canvas").first().waitFor();
    await page.locator(".slices").first().waitFor();
  });
  release();
  await besideText(page).getByText("Watch the seal.").waitFor();
  await eventually(() => highlighted(page, "idea")).toEqual(expect.arrayContaining(["Raft", "lease"]));
  expect(await page.locator(".idea").count()).toBe(0);
  await editor.settled();
  await clickUnderline(page, 1);
  await page.getByRole("dialog", { name: "Leases" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await step("a click on a highlighted idea opens the highlight, not the card", async () => {
    await select(page, "holds a lease");
    await call("compose", { kind: "highlight" });
    await editor.settled();
    await clickUnderline(page, 1);
    await page.locator(".note:focus-within").waitFor();
    expect(await page.getByRole("dialog").count()).toBe(0);
  });
});

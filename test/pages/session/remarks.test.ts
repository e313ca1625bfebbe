// An annotated paper, with and without its PDF.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { eventually, simulationBeside, takeControls } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { step } from "#test/editor/step";
import { besideText, isInView, line, painted, printed, textIsRead, useTool } from "../paper-parts";
import { openReadIt, sessionFrom, stating } from "../session-page";

const session = sessionFrom(`---
id: own
number: 1
title: Locks
when: soon
readings:
  - id: island
    role: primary
    kind: paper
    title: The Lock Service of a Small Island
    authors: [Nobody]
    link: https://example.org/island.pdf
    remarks: remarks/island.md
    plan:
      - read: "§1 Introduction"
        text: Start here.
      - read: "§2.1 Leases"
        text: A lease is a lock that expires.
      - read: "§3 Many Locks"
        text: Now there are many.
        lab: raft/split-vote
---
`);

const remarks = `
\`\`\`cast
paxos: Oslo = Syros
\`\`\`

## §2.1

> [Ballot 27 copies its quorum's latest vote](lab:parliament/ballots "from: ballot=27")

> case 171 … [case 172](step:ballot=14) … [case 173](watch:bal) … case 177 (p. 2)

It ignores [ballot 2](step:ballot=2), which is older.

<!-- key -->
| Symbol | Meaning |
|---|---|
| Sequencers | numbered tickets |

> [Tea is chosen](lab:paxos/tea-or-coffee#chosen)

> case 179 … case 184

A majority has voted.

> [Only in the journal](lab:none)

> the tide tables of a later edition

The journal adds the tides.

## §3

> [Also missing](lab:paxos/tea-or-coffee#chosen)

> the ferry timetable of a later edition

So is the ferry.
`;

const files = { "/club/sessions/club/remarks/island.md": remarks };
const viewport = { width: 1010, height: 672 };
const heading = (page: Page) => besideText(page).locator('.remark-list.at-head [aria-expanded="true"]').textContent();
const topHeading = (page: Page) => besideText(page).getByRole("heading").first().textContent();
const scrollTop = (page: Page) => page.locator(".sheets").evaluate((sheets) => sheets.scrollTop);
const marginValue = async (page: Page) => (await page.locator(".remark-value").textContent())?.replace(/.*”: /, "");

test("on a phone, the pane lists a remark's values, and its number is whole", async () => {
  const { page } = await openReadIt(session, printed, { files, viewport: { width: 390, height: 760 } });
  await textIsRead(page);
  const marker = page.locator(".sheets").getByRole("button", { name: "Remark 1:" });
  await marker.evaluate((each) => each.scrollIntoView());
  await marker.press("Enter");
  await eventually(() => page.locator(".remark-values").innerText()).toMatch(/case 173.*27/s);
  const { x, width } = (await marker.boundingBox())!;
  expect(x + width).toBeLessThanOrEqual(390);
});

test("a remark's figure comes from the paper that is open, and its number stays in view with its passage", async () => {
  const figure =
    "## §2.1\n\n> [Two offices](reading:island#Figure%201)\n\n> case 171 … case 184\n\nA ferry joins them.";
  const own = { "/club/sessions/club/remarks/island.md": figure };
  const { page, sent } = await openReadIt(session, printed, { files: own, viewport: { width: 1010, height: 400 } });
  await textIsRead(page);
  const requests = sent("paperFile").length;
  const marker = page.locator(".sheets").getByRole("button", { name: "Remark 1:" });
  await marker.evaluate((each) => each.scrollIntoView());
  await marker.press("Enter");
  await besideText(page).locator('.remark-picture img[src^="data:"]').waitFor();
  expect(sent("paperFile")).toHaveLength(requests);
  await page.locator(".sheets").evaluate((sheets) => sheets.scrollBy(0, 40));
  await eventually(() => isInView(marker)).toBe(true);
});

test("a remark has the pane while its passage is read, and its picture answers the page", async () => {
  const { page, editor } = await openReadIt(session, printed, { files, viewport });
  const pane = besideText(page);
  const marker = (number: number) => page.locator(".sheets").getByRole("button", { name: `Remark ${number}:` });
  await textIsRead(page);
  await marker(1).waitFor({ state: "attached" });
  await pane.getByText("Start here.").waitFor();
  await marker(1).evaluate((each) => each.scrollIntoView());
  await page.locator(".sheets").evaluate((sheets) => sheets.scrollBy(0, -30));
  await eventually(() => heading(page)).toContain("Ballot 27 copies");
  await pane.locator(".section-note").getByText("A lease is a lock that expires.").waitFor();
  await pane.getByRole("definition").getByText("numbered tickets").waitFor();
  await editor.settled();
  const top = await scrollTop(page);

  await step("the margin has the picture's value, which follows the author's words and the keys", async () => {
    await eventually(() => marginValue(page)).toContain("27");
    expect((await painted(page, "phrase")).join(" ")).toMatch(/case\s+172/);
    const box = (await page.locator('[data-highlight="phrase"] > div').first().boundingBox())!;
    await page.mouse.move(box.x + 5, box.y + 5, { steps: 3 });
    await eventually(() => marginValue(page)).toContain("14");
    await page.mouse.move(box.x + 5, box.y + 80, { steps: 3 });
    await eventually(() => marginValue(page)).toContain("27");
    await page.locator(".sheets").press("ArrowLeft");
    await eventually(() => marginValue(page)).toMatch(/\b2$/);
    expect(await pane.getByRole("link", { name: "ballot 2" }).getAttribute("aria-current")).toBe("step");
    expect(await scrollTop(page)).toBe(top);
    expect(await runAxe(page.mainFrame())).toEqual([]);
  });

  await step("a remark that is scrolled to brings its words at once, and its picture when the pages rest", async () => {
    // A short scroll about a second after the last one would count as reading on, which brings the picture at once.
    await page.waitForTimeout(1200);
    const hadPicture = await marker(2).evaluate(
      (each) =>
        new Promise((resolve) => {
          const beside = document.querySelector(".beside")!;
          new MutationObserver(() => {
            if (beside.textContent.includes("A majority has voted"))
              resolve(beside.querySelector(".remark-picture") !== null);
          }).observe(beside, { childList: true, subtree: true });
          each.scrollIntoView();
        }),
    );
    expect(hadPicture).toBe(false);
    await pane.locator(".remark-picture svg").first().waitFor();
  });

  await step("a screen reader meets the remark in its passage, and a key leads to it and back", async () => {
    const owner = page.locator(`.textLayer [aria-owns~="${await marker(2).getAttribute("id")}"]`);
    expect(await owner.textContent()).toContain("184");
    await marker(2).press("Enter");
    await eventually(() => pane.evaluate((each) => each === document.activeElement)).toBe(true);
    expect(await heading(page)).toContain("Tea is chosen");
    expect(await page.locator(".remark-value").getAttribute("data-tone"), "the value stays").toBe("closed");
    expect(await marginValue(page)).toContain("27");
    await page.keyboard.press("Escape");
    expect(await marker(2).evaluate((each) => each === document.activeElement)).toBe(true);
  });

  await step("taking the controls keeps the remark's names", async () => {
    await takeControls(page);
    await simulationBeside(page).getByText("Syros").first().waitFor();
    await marker(1).click();
    await eventually(() => heading(page)).toContain("Ballot 27 copies");
  });

  await step("a title that is opened from the section's note keeps the focus", async () => {
    await pane.getByRole("button", { name: "§2.1 Leases" }).click();
    await pane.locator(".path-voice").getByText("A lease is a lock that expires.").waitFor();
    const title = pane.locator(".remark-list.at-foot").getByRole("button", { name: "Ballot 27 copies" });
    await title.press("Enter");
    await eventually(() => heading(page)).toContain("Ballot 27 copies");
    expect(await title.evaluate((each) => each === document.activeElement)).toBe(true);
  });

  await step("the section's note is a click away, and lists the remark that this copy lacks", async () => {
    await pane.getByRole("button", { name: "§2.1 Leases" }).click();
    await pane.getByText("A lease is a lock that expires.").waitFor();
    await pane.getByRole("button", { name: "Only in the journal" }).click();
    await pane.getByText("The journal adds the tides.").waitFor();
    expect(await marker(3).count()).toBe(0);
  });

  await step("the marks can be hidden, and the bars remain", async () => {
    await marker(1).click();
    await pane.getByRole("button", { name: "Pane options" }).click();
    await page.getByRole("menuitemcheckbox", { name: "Hide the marks on the page" }).click();
    await page.locator(".remark-value").waitFor({ state: "hidden" });
    const spare = () =>
      page.locator(".pdfViewer").evaluate((all) => all.clientWidth - all.firstElementChild!.clientWidth);
    await eventually(spare).toBeLessThan(4);
    expect(await marker(1).isVisible()).toBe(true);
  });

  await step("a symbol is defined where the paper uses it", async () => {
    await line(page, "2.2 Sequencers").evaluate((each) => each.scrollIntoView({ block: "center" }));
    await editor.settled();
    const box = (await line(page, "2.2 Sequencers").boundingBox())!;
    await page.mouse.move(box.x + box.width - 10, box.y + box.height / 2, { steps: 3 });
    await page.getByRole("tooltip").getByText("numbered tickets").waitFor();
  });

  await step("on whole pages, the remark leaves with its passage", async () => {
    await useTool(page, "Whole pages");
    await marker(1).click();
    await eventually(() => heading(page)).toContain("Ballot 27 copies");
    await page.locator(".sheets").evaluate((sheets) => sheets.scrollTo(0, sheets.scrollHeight));
    await eventually(() => topHeading(page)).toContain("Commentary on §3");
  });

  await step("a section keeps its own picture if this copy lacks the passages of its remarks", async () => {
    await pane.getByText("A split vote").first().waitFor();
  });
});

const withSwitches = `
## §2.1

> [Why copy?](lab:parliament/ballots "from: ballot=27")

> case 171 … [case 172](watch:bal) … [case 173](rule:paxos/B1#ballot=5 "It is 27 / It is 5 / It went back.") … case 174

Because it may have been chosen.

1. [Ballot 2](step:ballot=2) comes first.
2. [Ballot 14](step:ballot=14) copies it. ${"This step is longer than the answer. ".repeat(10)}

> [Who gives way?](lab:paxos/leader-leaves)

> [case 176](rule:paxos/B3 "Tea / Coffee / Rome did not listen.") … case 177

Rome does.
`;

test("a walkthrough and a switch both work on the picture that is already there", async () => {
  const rules = [
    { lab: "paxos", id: "B1", title: "Unique", statement: "", phrase: "in case 173" },
    { lab: "paxos", id: "B3", title: "Copy", statement: "", phrase: "in case 176" },
  ];
  const { page } = await openReadIt(session, printed, {
    ...stating({ title: "The Lock Service of a Small Island", rules }),
    files: { "/club/sessions/club/remarks/island.md": withSwitches },
    viewport,
  });
  const pane = besideText(page);
  const picture = pane.locator(".remark-picture");
  const hint = pane.getByText("Flip the blue switch");
  await textIsRead(page);
  const marker = page.locator(".sheets").getByRole("button", { name: "Remark 1:" });
  await marker.evaluate((each) => each.scrollIntoView());
  await marker.press("Enter");
  await eventually(() => marginValue(page)).toContain("27");
  await hint.waitFor();

  await step("the pane names the other remark on the screen, and no value reaches a remark's number", async () => {
    await pane.getByRole("button", { name: "Who gives way?", expanded: false }).waitFor();
    const textEnd = await page.locator(".remark-value").evaluate((value) => {
      const range = new Range();
      range.selectNode(value.lastChild!);
      return range.getBoundingClientRect().right;
    });
    expect(textEnd).toBeLessThan((await marker.boundingBox())!.x);
  });

  await step("the keyboard walks from the first step to the answer, and the picture keeps its place", async () => {
    const box = await picture.boundingBox();
    const words = pane.locator(".remark > [aria-live]");
    await pane.getByRole("button", { name: "Walk me through it" }).focus();
    for (const [text, value] of [
      ["comes first", /\b2$/],
      ["copies it", /14/],
      ["may have been chosen", /27/],
    ] as const) {
      await page.keyboard.press("Enter");
      await eventually(() => marginValue(page)).toMatch(value);
      expect([await words.textContent(), await picture.boundingBox()]).toEqual([expect.stringContaining(text), box]);
      if (text === "comes first") expect(await runAxe(page.mainFrame())).toEqual([]);
    }
  });

  await step("a switch moves its remark's chart and the margin, and is not advertised again", async () => {
    await page.getByRole("switch", { name: "Rule: Unique" }).press("Space");
    await pane.getByText("It went back.", { exact: true }).waitFor();
    await eventually(() => marginValue(page)).toMatch(/\b5$/);
    await pane.getByRole("button", { name: "Put the rule back" }).click();
    await eventually(() => marginValue(page)).toContain("27");
    expect(await hint.count()).toBe(0);
  });

  await step("another remark's switch opens that remark, and plays its run without the rule at once", async () => {
    await page.getByRole("switch", { name: "Rule: Copy" }).press("Space");
    await pane.getByRole("button", { name: /^Without it/, pressed: true }).waitFor();
    expect(await heading(page)).toContain("Who gives way?");
    expect(await pane.getByText("Another run").count()).toBe(0);
  });
});

test("without the PDF, the remarks are listed under their sections, each with its place and its picture", async () => {
  const { page } = await openReadIt(session, undefined, { files, viewport });
  const listed = page.locator(".plan-remark");
  await eventually(() => listed.locator(".remark-place").allTextContents()).toEqual([
    "Page 2, at “case 171…”",
    "At “case 179…”",
    "At “the tide tables of a later edition…”",
    "At “the ferry timetable of a later edition…”",
  ]);
  const text = page.locator(".paper-plan .split-text");
  const gap = (await listed.nth(1).boundingBox())!.y - (await text.boundingBox())!.y;
  await text.evaluate((each, by) => each.scrollBy(0, by), gap - 200);
  await listed.getByRole("button", { name: "Ballot 27 copies" }).dispatchEvent("click");
  await eventually(() => topHeading(page)).toContain("Ballot 27 copies");
  await text.evaluate((each) => each.scrollBy(0, 100));
  await eventually(() => topHeading(page)).toBe("Tea is chosen");
  await besideText(page).getByText("Syros").first().waitFor();

  const picture = () => besideText(page).locator(".study-headline").textContent();
  await listed.getByRole("button", { name: "Ballot 27 copies" }).click();
  await eventually(picture).toContain("27");
  await listed.getByRole("link", { name: "ballot 2" }).press("Enter");
  await eventually(picture).not.toContain("27");
  await listed.getByRole("button", { name: "Only in the journal" }).click();
  await besideText(page).locator(".beside-picture:empty").waitFor({ state: "attached" });
  expect(await runAxe(page.mainFrame())).toEqual([]);
});

// Asking for a run, and about the run on screen: beside a guide, beside a paper, and in a simulation's tab.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { withDraftMark } from "#simulator/lab-kit/draft-mark";
import { simulationBeside, takeControls } from "#test/e2e/panels";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { island } from "#test/support/papers/island";
import { makePdf } from "#test/support/papers/make-pdf";
import { journal, setPaper } from "#test/support/papers/set-paper";
import { wear } from "../player/colours";
import { scriptedModel } from "#test/support/stand-in/language-models";
import { world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { findings } from "../findings";
import { readAt, stageOf } from "../guide/article-parts";
import { openWorkspace } from "../journeys/workspace";
import { textIsRead } from "../paper-parts";
import { openPaper, openSession, sessionFrom, stating } from "../session-page";

const viewport = { width: 1010, height: 700 };
const prepare = (page: Page): Promise<void> => page.emulateMedia({ reducedMotion: "reduce" });

const paneOf = (page: Page) => page.getByRole("region", { name: "Your question" });
const press = (page: Page, name: string) => paneOf(page).getByRole("button", { name, exact: true }).click();
const script = (...lines: readonly string[]): string => ["```run", ...lines, "```"].join("\n");
const showsRun = (page: Page, caption: string | RegExp) =>
  paneOf(page).locator(".answer-run > figcaption").filter({ hasText: caption }).waitFor();

async function ask(page: Page, subject: string, question: string): Promise<void> {
  await page.getByRole("textbox", { name: `Ask ${subject}` }).fill(question);
  await page.keyboard.press("Enter");
}

const guide = sessionFrom(`---
id: own
number: 1
title: Drinks
when: soon
readings: []
---

## A ballot

> [Rome gives up its coffee](lab:paxos/leader-leaves#again)

${"The keepers talk it over until the lamp is lit. ".repeat(40)}
`);

test("a question about a guide's run keeps the picture, links to its steps, and can continue it", async () => {
  const { page, editor, storedNotes } = await openSession(guide, { viewport, prepare });
  const model = scriptedModel([
    "Because Oslo had already started a ballot for tea {{step 1}}, and Rome promised to respect it {{step 2}}. A later leader has to adopt the latest vote that it hears of, since that value may have been chosen.\nPicture: none",
    script("from step 2", "crash Athens"),
    script("from step 2", "isolate Lima", "deliver"),
    "Lima is cut off {{step 4}}, but Oslo and Rome are still a majority, so tea passes without it.",
  ]);
  world.languageModels = [model];
  const pane = paneOf(page);
  await wear(page, "Dark Modern");
  await readAt(page.getByText(/^The keepers/).first());
  await stageOf(page).getByRole("slider").press("End");

  await step("the request has the steps so far, and the picture stays", async () => {
    await page.getByRole("button", { name: "Ask about this run" }).click();
    await pane.locator(".answer-run .stage-picture").waitFor();
    await takePicture(page, "ask-run-empty");
    await page.keyboard.type("Why did Rome propose tea here?\n");
    await pane.getByText("the run on screen").waitFor();
    await press(page, "Allow for this paper");
    await pane.getByText("Our simulator computed the run").waitFor();
    expect(model.requests).toEqual([
      expect.stringMatching(/<run>[^]*Rome wants coffee but has to propose tea[^]*<\/run>/),
    ]);
    expect(model.requests[0]).not.toContain("keepers");
  });

  await step("a claim winds the run to its step", async () => {
    await pane.getByRole("link", { name: /promised/ }).press("Enter");
    await showsRun(page, /step\s2(?!\d)/);
    expect(await findings(page, "answer with a run", { within: ".answer-pane" })).toEqual([]);
  });

  await step("a follow-up continues from that step, after a repair", async () => {
    await ask(page, "a follow-up", "What if Lima had been cut off here?");
    await pane.getByRole("link", { name: /Lima is cut off/ }).click();
    await showsRun(page, /The model’s moves.*step\s4(?!\d)/);
    expect(model.requests[1]).toContain("just after step 2,");
    expect(model.requests[2]).toContain("“Athens” is not a node");
    await wear(page, "Light Modern");
    await takePicture(page, "ask-run-directed");
    await page.setViewportSize({ width: 420, height: 760 });
    await takePicture(page, "ask-run-narrow");
    await page.setViewportSize(viewport);
  });

  await step("the player takes the run over, and can be asked in turn", async () => {
    await takeControls(page);
    await simulationBeside(page).locator(".player.turn[data-step='4']").waitFor();
    await page.getByRole("button", { name: "Ask about this run" }).click();
    await pane.getByRole("textbox", { name: "Ask about this run" }).waitFor();
    await press(page, "Close the answer");
    await simulationBeside(page).locator(".player.turn[data-step='4']").waitFor();
  });

  await step("the note has the runs and no script, and reopens without a request", async () => {
    await editor.settled();
    const notes = await storedNotes();
    expect(notes.map(({ body }) => body.match(/```lab/g)?.length)).toEqual([3]);
    expect(notes[0]?.body).not.toContain("isolate");
    await page.locator(".pane-switch").click();
    await page.getByRole("button", { name: "Show the answer by Oracle" }).click();
    await showsRun(page, "The model’s moves");
    expect(await page.locator(".note figure.lab:visible").count()).toBe(0);
    expect(model.requests).toHaveLength(4);
  });
});

const paste = (page: Page, text: string) =>
  page.getByLabel("Paste the reply").evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);

test("a paper that builds on Paxos gets a run in plain Paxos, by copy and paste", async () => {
  const onPaxos = JSON.parse(
    JSON.stringify(island).replaceAll(
      /before the tide turns|unless the epoch has advanced|after three consecutive heartbeats/g,
      "with Paxos, so that each server, client and node sends a message to every replica",
    ),
  );
  const { page } = await openPaper(makePdf(setPaper(onPaxos as typeof island, journal)), {
    ...stating({ title: "Locks", rules: [] }),
    viewport,
    prepare,
    guides: "all",
  });
  await textIsRead(page);
  await wear(page, "Dark Modern");
  await ask(page, "about this paper", "What if a writer in Paxos ignores the highest proposal?");
  await paste(
    page,
    script("off B3", "drop * > Rome", "request Oslo tea", "deliver", "release", "request Rome coffee", "deliver"),
  );
  await paneOf(page)
    .getByRole("heading", { name: /The run has played/ })
    .waitFor();
  await takePicture(page, "ask-run-chat");
  await paste(page, "Two values are chosen, although tea was first {{step 1}}.");
  await showsRun(page, "in plain Paxos");
  await paneOf(page).getByText("Rule off").waitFor();
  await takePicture(page, "ask-run-plain");
});

const spinning = `import { protocol, request } from "./lab-kit";
export default protocol({
  title: "Counters", nodes: ["A", "B"], init: () => ({ n: 0 }), requests: () => [{ type: "count" }],
  onRequest: ({ n }) => { while (n === 3); return { n: n + 1 }; }, onMessage: {}, status: ({ n }) => \`at \${n}\`,
  invariants: { counts: { title: "No counter is negative", holds: (nodes) => nodes.every(({ n }) => n >= 0) } },
  scenarios: { twice: { title: "Twice", schedule: [0, 1].map((at) => request(at, "A", { type: "count" })) } },
});`;

test("a sandboxed simulation answers in its own tab, outlasts an endless script, and keeps the answer", async () => {
  const { editor, window } = await openWorkspace(
    { "labs/counters.lab.ts": withDraftMark(spinning) },
    { guides: "none", viewport },
  );
  const count = "request B count";
  const model = scriptedModel([script(count, count, count, count), script(count), "B counts {{step 1}}."]);
  world.languageModels = [model];
  const openTab = () =>
    window.act(({ labs }) => labs.open({ lab: "counters", scenario: "twice", step: 2 }, { source: { kind: "tab" } }));
  await openTab();
  await window.page.getByRole("button", { name: "Ask about this run" }).click();
  await ask(window.page, "about this run", "Can B count too?");
  await press(window.page, "Allow for this paper");
  await showsRun(window.page, "The model’s moves, in “Counters”");
  expect(model.requests[1]).toMatch(/<simulator>\n[^]*(?:took too long|does not end)/);
  await wear(window.page, "Dark Modern");
  await takePicture(window.page, "ask-run-tab");
  await editor.settled();
  expect(editor.disk.textsUnder(`${home}/simulations`)["counters.questions.md"]).toContain("Can B count too?");
  await window.act(() => window.activeTab.panel.dispose());
  await openTab();
  await window.page.getByRole("button", { name: "Ask about this run" }).click();
  await press(window.page, "Can B count too?");
  await showsRun(window.page, "The model’s moves");
  await takeControls(window.page);
  await window.page.locator(".player.turn[data-step='1']").waitFor();

  await step("a question that is tagged #private in the file is left out of the next request", async () => {
    const text = editor.disk.textsUnder(`${home}/simulations`)["counters.questions.md"]!;
    editor.disk.put(`${home}/simulations/counters.questions.md`, text.replace("too?", "too? #private"));
    const later = scriptedModel(["Both count alike."]);
    world.languageModels = [later];
    await window.page.getByRole("button", { name: "Ask about this run" }).click();
    await paneOf(window.page).getByRole("textbox").fill("And A?");
    await window.page.keyboard.press("Enter");
    await paneOf(window.page).getByText("Both count alike.").waitFor();
    expect(later.requests).toEqual([expect.not.stringContaining("Can B count too?")]);
  });
});

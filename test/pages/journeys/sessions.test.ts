// A session's exports. A malformed session must still render and execute no script, and invalid messages must break
// neither a panel nor the host.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { openPoint } from "#test/e2e/path-bar";
import { eventually, expectCursor, scrubber } from "#test/e2e/panels";
import { runAxe } from "#test/editor/axe";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { uriOf } from "#test/support/stand-in/window";
import { lighthouseText } from "../lighthouse";
import { broken } from "./broken-sessions";
import { folder, labIn, openWorkspace, type Workspace } from "./workspace";

const pictures = `## Pictures

\`\`\`lab
lab: paxos
scenario: two-presidents
at: second-ballot
caption: Two keepers.
\`\`\`

\`\`\`figure
name: ballots
caption: Their votes.
\`\`\`

`;

const openLighthouse = (): Promise<Workspace> =>
  openWorkspace(
    {
      "sessions/coast/1-lamp.md": lighthouseText.replace("## More about", `${pictures}$&`),
      "notes/coast/1-lamp.md": "# Notes\n\n## Note on own.lamp.2 ^n-one\n\nFour ways to read the law.\n",
    },
    { guides: "none" },
  );

/** Opens a file of the editor's disk in a browser without the editor. Only that file can load. */
async function openFile({ editor, read }: Workspace, page: Page, name: string, contentType: string): Promise<string> {
  const path = editor.disk.paths.find((each) => each.endsWith(name)) ?? expect.fail(world.messages.join());
  const url = "http://export.test/";
  await page.route("**", (route) =>
    route.request().url() === url ? route.fulfill({ body: read(path), contentType }) : route.abort(),
  );
  await page.goto(url);
  return url;
}

async function checkExports(workspace: Workspace): Promise<void> {
  const alone = await workspace.editor.context.newPage();

  await step("an HTML export is self-contained and includes figures and notes", async () => {
    world.answer = choosing(["HTML", "With my notes"], { path: "/downloads/1-lamp.html" });
    await workspace.window.run("idsrg.exportSession", { session: "own" });
    const loaded = new Array<string>();
    const trouble = new Array<string>();
    alone.on("request", (request) => loaded.push(request.url()));
    alone.on("console", (message) => trouble.push(message.text()));
    const url = await openFile(workspace, alone, ".html", "text/html");
    const figures = alone.locator("figure.lab svg.still");
    expect(await figures.count(), "the scene and the block").toBe(2);
    for (const figure of await figures.all()) {
      const box = await figure.boundingBox();
      expect(box && box.width > 300 && box.height > 150, "a figure has a size").toBe(true);
      const node = figure.locator(".scene rect").first();
      expect(await node.evaluate((shape) => getComputedStyle(shape).fill), "it has its colours").not.toBe(
        "rgb(0, 0, 0)",
      );
      await figure.locator(".scene text").first().waitFor();
    }
    const drawing = await alone.locator("svg.drawing").boundingBox();
    expect(drawing && drawing.width > 300 && drawing.height > 100, "a drawing has a size").toBe(true);
    await alone.getByText("Four ways to read the law.").waitFor();
    expect(loaded).toEqual([url]);
    expect(trouble).toEqual([]);
    await figures.first().scrollIntoViewIfNeeded();
    const looks = [
      ["light", "screen"],
      ["dark", "screen"],
      ["dark", "print"],
    ] as const;
    for (const [colorScheme, media] of looks) {
      await alone.emulateMedia({ colorScheme, media });
      expect(await runAxe(alone)).toEqual([]);
      await takePicture(alone, `export-${colorScheme}-${media}`);
    }
  });

  await step("a Markdown export writes its figures to a sibling folder", async () => {
    const name = "1-lamp (export)";
    world.answer = choosing(["Markdown", "Without my notes", name]);
    await workspace.window.run("idsrg.exportSession", { session: "own" });
    expect(workspace.read(`${name}.md`)).toContain("(1-lamp%20(export)-figures/figure-1.svg)");
    await openFile(workspace, alone, `${name}-figures/figure-1.svg`, "image/svg+xml");
    await alone.locator(".scene text").first().waitFor();
    await takePicture(alone, "export-figure");
    await openFile(workspace, alone, `${name}-figures/ballots.svg`, "image/svg+xml");
    const votes = alone.locator("circle");
    expect(await votes.count()).toBe(7);
    expect(await votes.first().evaluate((vote) => getComputedStyle(vote).fill), "it has its colours with it").not.toBe(
      "rgb(0, 0, 0)",
    );
    await takePicture(alone, "export-drawing");
  });
  await alone.close();
}

const nonsense: readonly unknown[] = [
  null,
  7,
  "delete everything",
  [],
  {},
  { kind: "request" },
  { kind: "request", id: 1, method: "constructor", params: {} },
  {
    kind: "request",
    id: 2,
    method: "changeNote",
    params: {
      change: { kind: "add", note: { kind: "note", target: { session: "../../etc" }, body: { length: 3 } } },
      records: [],
    },
  },
  { kind: "request", id: 3, method: "openLab", params: { lab: "phlogiston" } },
  { kind: "request", id: 9, method: "openLab", params: { lab: "paxos", scenario: "one-president", step: -1e300 } },
  { kind: "request", id: 4, method: "openExternal", params: { href: "command:workbench.action.quit" } },
  { kind: "request", id: 5, method: "openSession", params: { session: "__proto__" } },
  { kind: "request", id: 6, method: "changeNote", params: { change: { kind: "delete", id: "^n-" }, records: [] } },
  { kind: "request", id: 7, method: "place", params: { block: 1e9, offset: "far" } },
  { kind: "request", id: 8, method: "place", params: { version: 1, branches: "many" } },
  { kind: "answer", id: 99, value: null },
  { kind: "refusal", id: 99, reason: "no" },
  "x".repeat(1_000_000),
];

test("a session's exports need nothing but their own files, and invalid messages leave its panels working", async () => {
  const workspace = await openLighthouse();
  const { editor, window } = workspace;
  // An export opens the session's tab to draw its pictures.
  await checkExports(workspace);
  const reader = await window.openSession("own");
  const { page } = reader;
  const openRun = (): Promise<void> =>
    window.act(({ labs }) => labs.open({ lab: "paxos", scenario: "two-presidents", step: 3 }));

  await step("invalid messages get an error response", async () => {
    const heard = await reader.page.evaluateHandle(() => {
      const all: string[] = [];
      addEventListener("message", ({ data }) => data.id > 7000 && all.push(`${data.kind} ${data.id}`));
      return all;
    });
    reader.forge({ kind: "request", id: 7001, method: "selfDestruct", params: {} });
    reader.forge({ kind: "request", id: 7002, method: "place", params: { block: "first" } });
    reader.forge({ kind: "request", id: 7003, method: "openExternal", params: { href: `file://${folder}` } });
    await editor.settled();
    expect((await heard.jsonValue()).toSorted()).toEqual(["refusal 7001", "refusal 7002", "refusal 7003"]);
  });

  await step("the simulation and the session still work", async () => {
    await openRun();
    const lab = await labIn(window);
    for (const each of window.tabs) for (const message of nonsense) each.forge(message);
    await editor.settled();
    // A request for an unknown simulation shows an error.
    expect(world.messages.join()).toMatch(/This link does not work\..*Unknown simulation "phlogiston"\./);
    await scrubber(lab).fill("0");
    await expectCursor(lab, 0);
    await openRun();
    await eventually(() => scrubber(lab).getAttribute("aria-valuetext")).toMatch(/^Step [1-9]/);
    await openPoint(page, "own.lamp.1");
    await page.getByRole("button", { name: "Add note on point own.lamp.1" }).click();
    await page.getByRole("textbox", { name: "Note on this point" }).fill("Still here.");
    await page.getByRole("button", { name: "Done", exact: true }).click();
    await page.getByRole("article", { name: "Your note" }).getByText("Still here.").waitFor();
    expect(world.opened).toEqual([]);
  });
});

const pathOf = (file: string): string => `sessions/mine/${file}`;
const uriOfBroken = (file: string): string => uriOf(`${folder}/${pathOf(file)}`).toString();

test("malformed sessions render with their problems listed, and run no script", async () => {
  const dialogs: string[] = [];
  const prepare = async (page: Page) =>
    page.on("dialog", (dialog) => {
      dialogs.push(dialog.message());
      void dialog.dismiss();
    });
  const files = Object.fromEntries(broken.map(({ file, text }) => [pathOf(file), text]));
  const { window } = await openWorkspace(files, { guides: "none", prepare });
  const words = "The words of this session can be read.";

  for (const { file, heading, says, line, isVisited } of broken)
    await step(file, async () => {
      const uri = uriOfBroken(file);
      const html = (await window.services.library.session(uri))!
        .page()
        .replaceAll("&quot;", '"')
        .replaceAll("&lt;", "<")
        .replaceAll("&gt;", ">");
      for (const text of [heading, says, words]) expect(html).toContain(text);
      expect(world.problems.get(uri)).toContainEqual({ line, message: expect.stringContaining(says) });
      if (!isVisited) return;
      const { page } = await window.openSession(uri);
      await page.getByRole("heading", { level: 1, name: heading }).waitFor();
      await page.getByRole("region", { name: "Problems" }).getByText(says).first().waitFor();
      await page.getByText(words).waitFor();
      for (const word of await page.locator(".body .inert").all()) await word.click();
      expect([await page.evaluate(() => "pwned" in globalThis), dialogs]).toEqual([false, []]);
    });
});

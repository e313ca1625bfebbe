// Running a group: planning a season, publishing its website, holding a meeting, and importing its page.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Frame } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import ICAL from "ical.js";
import { addDays } from "#reading/dates/instant";
import { eventually } from "#test/e2e/panels";
import { writeFiles } from "#test/editor/session";
import { WAIT_MS } from "#test/editor/timeouts";
import { printed } from "../paper-parts";
import { chooseForRow, pasteIntoFocus } from "#test/e2e/planner";
import { choosing } from "#test/support/stand-in/prompts";
import { events, Uri, workspace as editorWorkspace, world } from "#test/support/stand-in/vscode";
import { home, uriOf } from "#test/support/stand-in/window";
import { folder, openWorkspace, type Workspace } from "./workspace";
import { pathNotStarted } from "#reading/path/progress";
import { progressEntries } from "#reading/path/progress-changes";
import { withBrokenRule } from "#programs/webview/session/notes/broken-rules";
import { exportNotes, openGuidePart, openPart, openRow } from "#test/e2e/path-bar";

const groupPage = readFileSync(join(import.meta.dirname, "../../reading/importer/group-page.md"), "utf8");
const sessionFile = "sessions/spring/1-consensus.md";
const privateRemark = "I only skimmed the proof.";
const files = {
  "page.md": groupPage,
  "sessions/spring/season.md":
    "---\nid: spring\ntitle: Spring\nlogo: s1/board.svg\nsite: https://club.example/\ncall: https://calls.example/42\n---\n",
  [sessionFile]:
    "---\nid: s1\nnumber: 1\ntitle: Understandable consensus\nmeeting: 2099-05-01\nreadings:\n" +
    "  - { id: raft, role: primary, kind: paper, title: In Search of an Understandable Consensus Algorithm, authors: [] }\n" +
    "---\n\n![Whiteboard](s1/board.svg)\n\n[Handout](s1/handout.txt)\n",
  "sessions/spring/2-lamps.md":
    "---\nid: lamps\nnumber: 2\ntitle: Lamps\nmeeting: 2100-05-01\nreadings:\n  - { id: oil, role: primary, kind: paper, title: Oil, authors: [Ada], year: 2030 }\n---\n## Oil\n\nText.\n",
  // As release 0.2 exports notes: without a season, although a shipped season also has a session "s1".
  "member.json": JSON.stringify({
    type: "AnnotationCollection",
    label: "Notes on “Understandable consensus”",
    first: { items: [{ type: "Annotation", bodyValue: "Two servers?", target: "urn:idsrg:session:s1" }] },
  }),
  "sessions/spring/s1/handout.txt": "Five servers",
  "sessions/spring/s1/board.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="30"/>',
  "notes/spring/1-consensus.md": `# Notes\n\n## Note ^n-one\n\n${privateRemark}\n`,
};
const seasonFile = "sessions/spring/season.md";

/** The publisher works on the real disk, so the folder is copied there, and again whenever it changes. */
async function openPublishable(more: Readonly<Record<string, string>> = {}) {
  const root = writeFiles(mkdtempSync(join(tmpdir(), "idsrg-club-")), { ...files, ...more });
  onTestFinished(() => rmSync(root, { recursive: true }));
  const { path } = uriOf(root.replaceAll("\\", "/").replace(/^(?!\/)/, "/"));
  const workspace = await openWorkspace({ ...files, ...more }, { folder: path });
  const { disk } = workspace.editor;
  disk.changed.event(
    ({ uri }) =>
      uri.path.startsWith(`${path}/sessions/`) &&
      writeFiles(join(root, "sessions"), disk.textsUnder(`${path}/sessions`)),
  );
  return { ...workspace, root, readReal: (name: string): string => readFileSync(join(root, name), "utf8") };
}

const publishing = ["Write the Website"];
const timesWritten = (): number => world.messages.filter((message) => message.startsWith("Wrote the website")).length;

test("in Restricted Mode, publishing asks for trust only if the site would have the folder's code, and then goes on", async () => {
  editorWorkspace.isTrusted = false;
  onTestFinished(() => void (editorWorkspace.isTrusted = true));
  const { window, root } = await openPublishable({ "labs/mine.lab.ts": "export default {};\n" });
  const asksForTrust = (): boolean => world.messages.some((message) => message.includes("Trust the folder"));
  world.answer = choosing([...publishing, "Manage Workspace Trust"], { input: "site" });
  await window.run("idsrg.publishSeason");
  await eventually(timesWritten).toBe(1);
  expect(asksForTrust()).toBe(false);

  const lamps = "sessions/spring/2-lamps.md";
  writeFiles(root, { [lamps]: files[lamps].replace("number: 2", "number: 2\nlabs: [mine]") });
  await window.run("idsrg.publishSeason");
  expect([asksForTrust(), timesWritten()]).toEqual([true, 1]);
  editorWorkspace.isTrusted = true;
  events.trust.fire();
  await expect.poll(timesWritten, { timeout: WAIT_MS }).toBe(2);
});

test("Publish Website writes the site and its workflow, and the editor opens its links", async () => {
  const { window, root, readReal } = await openPublishable();
  const isWrittenWhenAsked: boolean[] = [];
  const choose = choosing([...publishing, "Add Pages Workflow"], { input: "site" });
  world.answer = (labels, prompt) => {
    if (labels.includes("Write the Website")) isWrittenWhenAsked.push(existsSync(join(root, "site")));
    return labels.includes("Read All of It") ? "Read All of It" : choose(labels, prompt);
  };
  await window.run("idsrg.publishSeason");
  expect(isWrittenWhenAsked).toEqual([false, false]);
  expect(world.opened[0]).toMatch(/website-contents\.txt$/);
  expect(world.generatedText()).toContain("Handout (s1/handout.txt)");
  expect(readReal("site/index.html")).toContain('href="sessions/spring/lamps.html"');
  expect(existsSync(join(root, "site/guides/classics/raft.html"))).toBe(true);
  await eventually(() => world.opened.join()).toContain("idsrg-site.yml");
  expect(existsSync(join(root, ".github/workflows/idsrg-site.yml"))).toBe(true);
  await eventually(() => world.messages.join()).toContain("which Git ignores");
  expect(readReal("sessions/spring/members-only/details.yaml")).toContain("calls.example");
  expect(readReal(seasonFile)).not.toContain("calls.example");

  world.answer = () => "https://club.example/sessions/spring/lamps.html#section-oil";
  await window.run("idsrg.openLink");
  await window.page.getByRole("heading", { level: 1, name: "Lamps" }).waitFor();
  world.answer = choosing(["Copy Editor Link Instead"]);
  await window.run("idsrg.copyLink");
  expect(world.clipboard).toMatch(/^vscode:.*lamps/);
});

test("an internal site is offered no Pages workflow", async () => {
  const season = files[seasonFile].replace("title: Spring", "$&\naudience: internal");
  const { window } = await openPublishable({ [seasonFile]: season });
  const offered: string[] = [];
  const choose = choosing(publishing, { input: "site" });
  world.answer = (labels, prompt) => {
    offered.push(...labels);
    return choose(labels, prompt);
  };
  await window.run("idsrg.publishSeason");
  await eventually(() => offered).toContain("Preview");
  expect(offered).not.toContain("Add Pages Workflow");
});

test("what a member broke and guessed reaches their exported brief, but neither the group's folder nor its site", async () => {
  const season = files[seasonFile].replace("title: Spring", "$&\naudience: internal\npublish: [notes, answers, names]");
  const { editor, window, root, read } = await openPublishable({ [seasonFile]: season });
  const entry = (await window.services.library.session("spring/s1"))!;
  const run = { lab: "raft", off: ["oneVote"], seed: 987_654_321, step: 3 };
  const broken = withBrokenRule(pathNotStarted, { lab: "raft", id: "oneVote", run });
  await window.inHost(({ paperProgress }) => paperProgress.change(entry, progressEntries(broken)));
  await window.run("idsrg.startRoute", { session: entry.uri });
  const { page } = window;
  await openRow(page, "question 2");
  await page.getByRole("button", { name: /^It works/ }).click();
  await openPart(page, "Notes");
  await page.getByText("I said it works, but it breaks.").waitFor();
  world.answer = (_, { kind }) => (kind === "save" ? `${home}/brief.html` : undefined);
  await exportNotes(page);
  await eventually(() => read(`${home}/brief.html`)).toMatch(
    /What I broke.*by hand.*href="vscode:[^"]*seed=987654321.*Where I guessed wrong.*I said it works/s,
  );
  world.answer = choosing(["Write the Website"], { input: "site" });
  await window.run("idsrg.publishSeason");
  const published = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.(html|json|md|ics|txt)$/.test(name),
  );
  expect(published).toContain(join("site", "sessions", "spring", "s1.html"));
  const texts = [
    ...published.map((name) => readFileSync(join(root, name), "utf8")),
    ...Object.values(editor.disk.textsUnder(uriOf(entry.folder).path.replace(/\/sessions\/spring$/, ""))),
  ];
  expect(texts.filter((text) => /987654321|choices (rule|proposal):|I said it works/.test(text))).toEqual([]);
});

test("an organiser collects three questions, takes minutes and publishes them, and a private note stays private", async () => {
  const season = files[seasonFile].replace("title: Spring", "$&\naudience: public\npublish: [minutes, names]");
  // The minutes of a meeting that has not begun stay off the website.
  const session = files[sessionFile].replace("2099-05-01", new Date().toISOString().slice(0, 10));
  const { editor, window, read, write, root, readReal } = await openPublishable({
    [seasonFile]: season,
    [sessionFile]: session,
  });
  const source = (): string => read(sessionFile);
  const link = "https://club.example/sessions/spring/s1.html";
  world.answer = choosing(publishing, { input: "site" });
  const typed = `- Only stale ones.\n- ${privateRemark} #private`;

  await window.run("idsrg.addQuestions");
  let dialog = await window.frameWith(".questions");
  await dialog
    .getByLabel("Paste from the chat")
    .fill(
      `Why are timeouts random?\n— Mei, ${link}\n\nCan a follower serve reads?\n— Jonas, ${link}\n\n[21:04] Ife: Why five?\n[21:05] Ife: Call me at home?`,
    );
  await dialog.getByRole("textbox", { name: "Question" }).nth(2).fill("Why five servers?");
  await dialog.getByRole("checkbox", { name: "at home" }).uncheck();
  await editor.settled();
  await window.reload();
  dialog = await window.frameWith(".questions");
  await dialog.getByRole("button", { name: "Add and update the site" }).click();
  await eventually(timesWritten).toBe(1);
  expect(readReal("site/sessions/spring/s1.html")).toMatch(/^(?![^]*at home)[^]*Why five servers\?/);

  await window.openSession("summer-2021/s1");
  await window.run("idsrg.discuss");
  let reader = window.page;
  const line = () => reader.getByRole("textbox", { name: "Minutes, a question" });
  const minutes = () => reader.getByRole("textbox", { name: "Minutes of this stop" });
  await reader.locator(".meeting > header img[src^='data:image/svg']").waitFor();
  await reader.getByRole("button", { name: /^Mei asks/ }).click();
  await reader.getByText(privateRemark).waitFor({ state: "attached" });
  expect(await reader.getByText(privateRemark).isVisible()).toBe(false);
  await line().pressSequentially("They make split votes rare.\n");
  await eventually(source).toContain("### Why are timeouts random?\n\n- They make split votes rare.");
  write(sessionFile, `${source()}- Added from another laptop.\n`);
  await line().press("ArrowUp");
  await eventually(() => minutes().inputValue()).toContain("another laptop");
  await reader.getByRole("button", { name: "Next question" }).click();
  await line().pressSequentially("Only stale ones.\n");
  await line().press("ArrowUp");
  await minutes().fill(typed);

  await editor.settled();
  await window.reload();
  reader = window.page;
  await line().press("ArrowUp");
  await eventually(() => minutes().inputValue()).toBe("- Only stale ones.");
  await eventually(() => Object.values(editor.disk.textsUnder(home)).join()).toContain(`${privateRemark} #private`);
  for (const key of ["Escape", "Escape", "End", "Enter"]) await line().press(key);
  await reader.getByText("Slides and recording…").click();
  await reader.getByLabel("Recording").fill("https://video.example/1");
  expect(source()).not.toContain(privateRemark);
  await reader.getByRole("button", { name: "Publish the website…" }).click();
  await reader.getByText(/^Wrote the website/).waitFor();
  await reader.getByRole("button", { name: "Stop leading" }).click();
  expect(await reader.getByAltText("Whiteboard").evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(40);

  const site = join(root, "site");
  const published = readFileSync(join(site, "sessions/spring/s1.html"), "utf8");
  for (const text of ["split votes rare.</li>", "another laptop.</li>", "Only stale ones.</li>", "Why five servers?"])
    expect(published).toContain(text);
  expect(source()).toContain('recording: "https://video.example/1"');
  const texts = readdirSync(site, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.(?:html|json|ics|md)$/.test(name),
  );
  expect(texts.filter((name) => readFileSync(join(site, name), "utf8").includes(privateRemark))).toEqual([]);

  await window.run("idsrg.addQuestions");
  dialog = await window.frameWith(".questions");
  const recap = `Noor\n  3:02 PM\nRecap: Consensus\n\nDana Lee asks: And a hot key?\n• Not measured\n\nEnd of the recap. ${link}`;
  await dialog.getByLabel("Paste from the chat").fill(recap);
  await dialog.getByRole("checkbox", { name: "Recap" }).check();
  await dialog.getByRole("button", { name: "Add and update the site" }).click();
  await eventually(timesWritten).toBe(3);
  expect(readReal("site/sessions/spring/s1.html")).toMatch(
    /^(?=[^]*Dana Lee asks: And a hot key)[^]*Not measured<\/li>/,
  );
});

test("a member's exported notes reach their own season while another is open", async () => {
  const { window, read } = await openWorkspace(files);
  await window.openSession("summer-2021/s1");
  world.answer = choosing([], { path: `${folder}/member.json` });
  await window.run("idsrg.importAnnotations");
  expect(read(`${home}/spring (club)/1-consensus.md`)).toContain("Two servers?");
});

test("a member asks the group from the session's page, and opens the handout beside it", async () => {
  const { editor, window } = await openWorkspace(files);
  const { page: reader } = await window.openSession("spring/s1");
  await reader.getByRole("button", { name: "Ask the group" }).first().click();
  await reader.getByRole("textbox", { name: /^Ask / }).fill("What if two leaders meet?");
  await reader.getByRole("textbox", { name: "Your name" }).fill("Noor");
  await reader.getByRole("button", { name: "Add to the agenda" }).click();
  await reader.locator(".think-point", { hasText: "What if two leaders meet?" }).waitFor();
  await reader.locator(".brief-receipt", { hasText: "On the agenda" }).waitFor();
  expect(Object.values(editor.disk.textsUnder(`${folder}/sessions/spring/questions`)).join()).toMatch(
    /^::: point s1\.members\.\d+ by="Noor"\nWhat if two leaders meet\?/,
  );
  await openGuidePart(reader);
  await window.run("idsrg.askGroup");
  await eventually(() => reader.getByRole("textbox", { name: "Your name" }).inputValue()).toBe("Noor");
  await openGuidePart(reader);
  await reader.getByRole("link", { name: "Handout" }).click();
  await editor.settled();
  expect(world.opened).toEqual([`${folder}/sessions/spring/s1/handout.txt`]);
});

async function importGroupPage({ editor, window }: Workspace, ...choices: readonly string[]): Promise<void> {
  world.answer = choosing(choices, { path: `${folder}/page.md` });
  await window.run("idsrg.importPage");
  await (await window.frameWith(".with-source")).getByRole("button", { name: /^Save/ }).click();
  await editor.settled();
}

test("an imported page yields sessions and a calendar, and a re-import asks before overwriting a point", async () => {
  const workspace = await openWorkspace(files);
  const { window, read, write } = workspace;
  await importGroupPage(workspace);
  await window.frameWith('h1:text-is("Schedule: Autumn 2031")');
  const first = "sessions/autumn-2031/1-queues-that-lose-nothing.md";
  expect(read(first)).toContain("::: point s1.delivery.3 under=s1.delivery.2\nThe ticket that was paid for two times.");

  world.answer = choosing(["Autumn 2031", "autumn-2031.ics"]);
  await window.run("idsrg.exportCalendar");
  const events = new ICAL.Component(ICAL.parse(read("autumn-2031.ics")) as unknown[]).getAllSubcomponents("vevent");
  expect(events.map((event) => String(event.getFirstPropertyValue("dtstart")))).toEqual([
    "2031-09-13T00:30:00Z",
    "2031-10-25T00:30:00Z",
  ]);

  const mine = read(first).replace("Is a queue a log", "Mine: is a queue a log");
  write(first, mine);
  write("page.md", groupPage.replace("Is a queue a log", "Why is a queue a log"));
  await importGroupPage(workspace);
  expect(read(first), "left without an answer, nothing is written").toBe(mine);
  await importGroupPage(workspace, "1-queues");
  expect(read(first)).toContain("Why is a queue a log");
});

/** Starts a season, and counts the actions up to its creation. Filling in a field counts as one. */
async function countActions(
  { window }: Workspace,
  title: string,
  steps: (planner: Frame) => readonly (() => Promise<unknown>)[],
): Promise<number> {
  await window.run("idsrg.newSession");
  const planner = await window.frameWith('h1:text-is("New season")');
  const all = [
    () => planner.getByLabel("Group", { exact: true }).fill("Paper Club"),
    () => planner.getByLabel("Season", { exact: true }).fill(title),
    ...steps(planner),
    () => planner.getByRole("button", { name: "Save 8 meetings" }).click(),
  ];
  for (const step of all) await step();
  await window.frameWith(`h1:text-is("Schedule: ${title}")`);
  return 1 + all.length;
}

const papers = ["Raft", "Dynamo", "Spanner", "Chord", "The Tail at Scale", "Zanzibar", "Borg", "Chubby"];
const days = papers.map((_, at) => addDays("2037-05-07", 14 * at));
const expected = days.map((day, at) => `${day}T12:30 Member ${at + 1}`);
const scheduleOf = ({ editor }: Workspace, season: string): string[] =>
  Object.entries(editor.disk.textsUnder(`${folder}/sessions/${season}`))
    .filter(([name]) => /^\d/.test(name))
    .toSorted()
    .map(([, text]) => `${/^meeting: (.{16})/m.exec(text)?.[1]} ${/^presenter: "(.*)"/m.exec(text)?.[1]}`);

test("eight fortnightly meetings with presenters take 18 actions", async () => {
  const workspace = await openWorkspace();
  const actions = await countActions(workspace, "Typed", (planner) => [
    () => planner.getByLabel("Titles or links").fill(papers.join("\n")),
    () => planner.getByRole("button", { name: "Add eight papers" }).click(),
    () => planner.getByLabel("First meeting").fill(days[0]!),
    () => planner.getByLabel("How often").selectOption("Every other week"),
    () => planner.getByLabel("Time", { exact: true }).fill("12:30"),
    () => planner.getByLabel("Presenter of Raft").click(),
    ...papers.map((_, at) => () => planner.page().keyboard.type(`Member ${at + 1}\n`)),
  ]);
  expect([actions, scheduleOf(workspace, "typed")]).toEqual([18, expected]);
});

test("the same season takes 6 actions from a pasted sheet, and a PDF from elsewhere replaces a paper", async () => {
  const workspace = await openWorkspace();
  const rows = papers.map((paper, at) => [
    days[at]!.split("-").toReversed().join("/"),
    "12:30",
    paper,
    `Member ${at + 1}`,
  ]);
  const sheet = [["Date", "Time", "Paper", "Presenter"], ...rows].map((row) => row.join("\t")).join("\n");
  const actions = await countActions(workspace, "Pasted", (planner) => [
    () => planner.getByRole("button", { name: "Paste or import…" }).click(),
    () => pasteIntoFocus(planner, sheet),
  ]);
  expect([actions, scheduleOf(workspace, "pasted")]).toEqual([6, expected]);

  const { window, read, write } = workspace;
  const pdf = "/downloads/My Download.pdf";
  write(pdf, printed);
  const before = await window.frameWith('h1:text-is("Schedule: Pasted")');
  await chooseForRow(before, "Spanner", "Replace the paper…");
  await before.page().keyboard.insertText(pdf);
  await before.getByRole("button", { name: "Use this paper" }).click();
  const after = await window.frameWith(".facts:has-text('PDF attached')");
  await after.getByRole("button", { name: "Save changes" }).click();
  await after.getByText("Everything is saved.").waitFor();
  expect(printed.equals(await world.disk.readFile(Uri.file(`${folder}/papers/my-download.pdf`)))).toBe(true);
  expect(read("sessions/pasted/3-spanner.md")).not.toMatch(/Spanner|Corbett/);
  expect(scheduleOf(workspace, "pasted")).toEqual(expected);
});

test("an import offers its topics as readings, and shows all of a long title", async () => {
  const { window } = await openWorkspace();
  const title = "Queues That Never Drain: Overload and Metastable Failures in Storage Systems at a Very Large Scale";
  await window.run("idsrg.newSession");
  const planner = await window.frameWith(".planner");
  await planner.getByRole("button", { name: "Paste or import…" }).click();
  await pasteIntoFocus(planner, `Date,Topic,Lead\n2037-03-02,${title},Ada\n2037-03-09,Clocks That Lie,Ben`);
  await planner.getByText("This was taken for a topic").nth(1).waitFor();
  await planner.getByRole("button", { name: "Use the topics as readings" }).click();
  await planner.getByText("2 meetings have no paper.").waitFor({ state: "detached" });
  const cell = planner.getByRole("textbox", { name: "Paper for" }).first();
  expect(await cell.inputValue()).toBe(title);
  expect(
    await cell.evaluate((box) => [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]),
  ).toEqual([0, 0]);
});

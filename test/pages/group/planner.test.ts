// The planner's page, with a season in memory for a host.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { emptyPlan } from "#reading/planner/plan";
import { topicsOf } from "#programs/host/library/topics";
import { libraryPapers } from "#reading/planner/read-plan";
import { type PlanDraft, plannerHostContract, plannerPageContract } from "#programs/wire/planner";
import { chooseForRow, tableOf } from "#test/e2e/planner";
import { complaints, runAxe } from "#test/editor/axe";
import { sharedBrowser } from "#test/editor/browser";
import { projectRoot } from "#test/editor/paths";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";
import { applied, changesFor, edited, type Folder, planOf, today, winter } from "#test/reading/planner/season-folder";
import { openAlone } from "../page-alone";

const themes = JSON.parse(readFileSync(join(projectRoot, "media/themes.json"), "utf8"));
const library = libraryPapers(topicsOf(shippedCatalogue()));

async function open(folder?: Folder) {
  const host = { folder, draft: undefined as PlanDraft | undefined, isStalled: false, lookedUp: [] as string[] };
  const stored = () => ({
    plan: host.folder ? planOf(host.folder) : emptyPlan(today, "Europe/Berlin"),
    sessions: ["GFS.md", "Raft.md"].map((key) => ({ key, questions: 1, hasMinutes: true, hasOwnGuide: false })),
  });
  const { page, call, close } = await openAlone(await sharedBrowser(), {
    app: "planner",
    document: { title: "New season", page: "" },
    viewport: { width: 1392, height: 812 },
    serves: plannerHostContract,
    calls: plannerPageContract,
    handlers: {
      ready: () => ({
        season: folder && "winter",
        stored: stored(),
        draft: host.draft,
        draftName: "winter",
        library,
        today,
      }),
      announcement: () => ({ text: "" }),
      rows: () => ({ text: "" }),
      keepDraft: ({ draft }) => (host.isStalled ? new Promise<void>(() => {}) : void (host.draft = draft)),
      save: ({ base, plan }) => {
        host.folder = applied(host.folder!, changesFor(host.folder!, base, plan));
        return { outcome: "saved" as const, stored: stored() };
      },
      lookUp: ({ link }) => {
        host.lookedUp.push(link);
        return { title: "Flexible Paxos", link };
      },
      previewImport: () => Promise.reject(new Error("The journeys test imports, with the real host.")),
      chooseSource: () => {},
      chooseFolder: () => ({}),
      choosePdfs: ({ target }) =>
        void call("addPapers", { papers: [{ title: "Borg", link: "", file: "papers/borg.pdf" }], target }),
      openSession: () => {},
      goTo: () => {},
    },
  });
  onTestFinished(close);
  const checkLooks = async (name: string, theme: "dark" | "light"): Promise<void> => {
    await page.evaluate(
      ([kind, colours]) => {
        document.body.className = `vscode-${kind}`;
        for (const key in colours) document.documentElement.style.setProperty(`--vscode-${key}`, colours[key]);
      },
      [theme, themes[theme === "dark" ? "Dark Modern" : "Light Modern"]],
    );
    await takePicture(page, `planner-${name}`);
    expect(complaints(await runAxe(page))).toEqual([]);
    expect(await page.locator(".sheet").evaluate((sheet) => sheet.scrollWidth - sheet.clientWidth)).toBe(0);
  };
  const table = () => expect.poll(() => tableOf(page));
  const press = (name: string) => page.getByRole("button", { name }).click();
  return { page, host, table, press, checkLooks, filesChanged: () => call("filesChanged", stored()) };
}

test("adds ticked and pasted papers, asks for missing titles, and keeps everything over a reload", async () => {
  const { page, host, table, press, checkLooks } = await open();
  await page.getByLabel("Group", { exact: true }).fill("Tuesday Papers");
  for (const name of ["Raft", "Dynamo"]) await page.getByRole("checkbox", { name }).check();
  await chooseForRow(page, "Dynamo", "Skip this week");
  const box = page.getByLabel("Titles or links");
  await box.fill("The Tail at Scale\nexample.org/final.pdf\narXiv:1608.06696");
  for (const name of ["Add three papers", "Undo", "Add papers…", "Add three papers"]) await press(name);
  await page.getByText("The paper for 18 February needs a title").waitFor();
  await checkLooks("new", "dark");
  expect(host.lookedUp).toEqual([]);
  await press("Look it up online");
  await page.getByLabel("Paper for 18 February").pressSequentially("Logs\n");
  await chooseForRow(page, "The Tail at Scale", "Link, room, notes and other details…");
  await page.keyboard.type("https://tail.example/\n");
  await page.getByText("tail.example").waitFor();
  await press("Time, place and website…");
  await page.getByRole("combobox", { name: "Day" }).selectOption("Tuesday");
  await press("Add papers…");
  await box.fill("Half a tit");
  await expect.poll(() => host.draft?.pasted).toBe("Half a tit");
  host.isStalled = true;
  await box.fill("Half a title");
  await page.reload();
  await table().toEqual([
    "Tue 19 Jan 2027 | Raft | ",
    "Tue 26 Jan | No meeting",
    "Tue 2 Feb | Dynamo | ",
    "Tue 9 Feb | The Tail at Scale | ",
    "Tue 16 Feb | Logs | ",
    "Tue 23 Feb | Flexible Paxos | ",
  ]);
  expect(await box.inputValue(), "text that never reached the host").toBe("Half a title");
});

test("edits a saved season", async () => {
  const { page, host, table, press, checkLooks, filesChanged } = await open(winter);
  await step("replaces a paper by typing, by unticking and with a PDF, and keeps the dates", async () => {
    await page.getByLabel("Paper for 19 January").fill("Zanzibar https://example.org/z.pdf");
    await press("Add papers…");
    await page.getByRole("checkbox", { name: "Dynamo" }).uncheck();
    await page.getByRole("checkbox", { name: "Chord" }).check();
    await chooseForRow(page, "Bayou", "Replace the paper…");
    await checkLooks("replacing", "dark");
    await press("Add a PDF…");
    await page.getByText("PDF attached").waitFor();
    await press("Time, place and website…");
    await page.getByRole("combobox", { name: "Website" }).selectOption("internal");
    await page.getByRole("checkbox", { name: "Attached PDFs" }).check();
    await press("Save changes");
    await page.getByText("Everything is saved.").waitFor();
    const saved = planOf(host.folder!);
    expect(saved.meetings.map(({ short, title }) => short || title)).toEqual(["GFS", "Zanzibar", "Chord", "Borg"]);
    expect(saved.meetings.map(({ day }) => day)).toEqual(planOf(winter).meetings.map(({ day }) => day));
    expect(saved).toMatchObject({ audience: "internal", publish: ["pdfs"] });
    host.folder = winter;
    await filesChanged();
    await press("Time, place and website…");
    await table().toContain("Tue 2 Feb | Bayou | ");
  });
  await step("swaps, cancels and redates meetings, and saves beside an edit to a file", async () => {
    await chooseForRow(page, "Bayou", "Swap with the previous meeting");
    for (const name of ["Discard changes", "Undo"]) await press(name);
    await table().toContain("Tue 26 Jan | Bayou | ");
    await press("Undo");
    await chooseForRow(page, "Dynamo", "Cancel this meeting");
    await page.getByLabel("Date of Bayou").fill("soon");
    await page.keyboard.press("Enter");
    await page.getByRole("alert").getByText("Type a date").waitFor();
    await page.getByLabel("Date of Bayou").fill("11 Feb");
    await page.getByLabel("Presenter of Bayou").fill("Ada");
    await page.getByText("was 2 Feb").waitFor();
    host.folder = edited(winter, [{ kind: "describe", key: "Bayou.md", field: "presenter", text: "Bo" }]);
    await filesChanged();
    await page.getByRole("alert").getByText("saving will replace the presenter “Bo” for Bayou").waitFor();
    await checkLooks("edit", "light");
    await page.setViewportSize({ width: 400, height: 1800 });
    await checkLooks("narrow", "dark");
    await page.keyboard.press("Control+Enter");
    await page.getByRole("button", { name: "Publish the website" }).waitFor();
    expect(planOf(host.folder).meetings.slice(2)).toMatchObject([
      { status: "cancelled" },
      { day: "2027-02-11", time: "18:00", presenter: "Ada" },
    ]);
    await expect.poll(() => host.draft).toBeUndefined();
  });
});

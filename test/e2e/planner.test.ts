// A new organiser plans and previews a season from an empty window, and then changes it.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { pick, runCommand, webviewFrame } from "../editor/drive";
import { useSession } from "./fixture";

const session = useSession({ isEmptyWindow: true });

const inGroup = (path: string): string => join(session().home, "..", "tuesday-papers", path);
const read = (path: string): string => readFileSync(inGroup(path), "utf8");
const savedPlanner = () => webviewFrame(session().page, 'h1:text-is("Plan Winter 2037")');

test("six papers, weekly dates, a week off and a preview of the website take at most 20 actions", async () => {
  const { page, workbench, shot } = session();
  let actions = 0;
  const act = async (action: Promise<unknown>): Promise<void> => {
    await action;
    actions++;
  };
  await act(runCommand(page, "Plan a Season…"));
  const planner = await webviewFrame(page, ".planner");
  await act(planner.getByLabel("Group", { exact: true }).fill("Tuesday Papers"));
  await act(planner.getByLabel("Season", { exact: true }).fill("Winter 2037"));
  for (const name of ["Raft", "Dynamo", "f4"]) await act(planner.getByRole("checkbox", { name }).check());
  const pasted = "The Google File System\nhttps://example.org/osdi12-final-16.pdf\nThe Tail at Scale";
  await act(planner.getByLabel("Titles or links").fill(pasted));
  await act(planner.getByRole("button", { name: "Add three papers" }).click());
  await act(planner.getByLabel("First meeting").fill("2037-01-06"));
  await act(planner.getByLabel("Time", { exact: true }).fill("18:30"));
  await act(planner.getByLabel("Time zone").selectOption("Europe/Berlin"));
  await act(planner.getByRole("group", { name: "4. GFS" }).getByRole("button", { name: "Skip this week" }).click());
  await act(planner.getByLabel("Members send questions to").fill("papers@example.org"));
  await shot("planned");
  await act(planner.getByRole("button", { name: "Create the season" }).click());
  await act((await savedPlanner()).getByRole("button", { name: "Publish the website" }).click());
  await page.getByText("Nothing is uploaded.").first().waitFor();
  await act(page.keyboard.press("Enter"));
  await act(pick(page, "Public"));
  await act(page.getByRole("button", { name: "Write the Website" }).click());
  const opened = workbench.context.waitForEvent("page");
  await act(page.getByRole("button", { name: "Preview", exact: true }).click());
  const site = await opened;
  // The test editor forwards no ports, so the pages are read from disk.
  await site.waitForURL(/\/preview\/$/);
  await site.close();
  expect(read("site/index.html")).toMatch(/Tuesday Papers[^]*No meeting[^]*Spanner[^]*The Tail at Scale/);

  expect(actions).toBeLessThanOrEqual(20);
  expect(await page.getByRole("tab", { name: /\.md/ }).count(), "open source files").toBe(0);
  const pages = readdirSync(inGroup("site/sessions/winter-2037")).filter((name) => name.endsWith(".html"));
  expect(pages.length).toBeGreaterThanOrEqual(6);
  for (const name of pages)
    expect(read(`site/sessions/winter-2037/${name}`)).not.toMatch(/title of the paper|First Author|not yet known/);
  expect(
    read("site/sessions/winter-2037/calendar.ics")
      .match(/(?<=^DTSTART:2037)\d+(?=T173000Z)/gm)
      ?.join(" "),
  ).toBe("0106 0113 0120 0203 0210 0217");
  expect(read("sessions/winter-2037/season.md")).toMatch(/^uid: "winter-2037-\w{16}"$/m);
});

test("unsaved edits survive a reload, and saving keeps what was written in a file meanwhile", async () => {
  const { page, shot } = session();
  const before = await savedPlanner();
  await before.getByRole("group", { name: "1. Raft" }).getByRole("button", { name: "Move later" }).click();
  await before.getByLabel("Room or call link").fill("Room 4");
  const raft = "sessions/winter-2037/1-raft.md";
  const byHand = `${read(raft).replace("readings:", "presenter: Ada # confirmed\nreadings:")}\nBring Figure 2.\n`;
  writeFileSync(inGroup(raft), byHand);
  await page.reload();
  const after = await savedPlanner();
  await shot("replanned");
  await after.getByRole("button", { name: "Save changes" }).click();
  await after.getByText("Everything is saved.").waitFor();
  expect(read(raft)).toBe(byHand.replace("number: 1", "number: 2").replace("2037-01-06", "2037-01-13"));
  expect(read("sessions/winter-2037/season.md")).toContain('where: "Room 4"');
});

// Keeping a season in step with its source: pasting a sheet week by week, and correcting an import in the table.
import type { Frame } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "#test/e2e/panels";
import { chooseForRow, pasteIntoFocus, tableOf } from "#test/e2e/planner";
import { complaints, runAxe } from "#test/editor/axe";
import { takePicture } from "#test/editor/picture";
import { step } from "#test/editor/step";
import { uriOf } from "#test/support/stand-in/window";
import { folder, openWorkspace } from "./workspace";
import { bookPdf } from "#test/support/papers/book";
import { world } from "#test/support/stand-in/vscode";

const rows = ["04/02/2037 | [Old Logs](https://example.org/a.pdf) | Ada | Caches", "04/03/2037 | Dynamo | Bo | Leases"];
const page = [
  "# Club",
  "",
  "We meet at noon.",
  "Bring lunch.",
  "",
  "Date | Paper | Turn | Pick",
  "---|---|---|---",
  ...rows,
  "",
  "- Gossip in Practice",
];

async function pasteSheet(planner: Frame, ...lines: readonly string[]): Promise<void> {
  await planner.getByRole("button", { name: "Paste or import…" }).click();
  await pasteIntoFocus(planner, ["When | What | Who | Notes", ...lines].join("\n").replaceAll(" | ", "\t"));
  await planner.locator(".with-source").waitFor();
}

const raft = "3 Sep 2037 | Raft | Ana | Sections 1-5 only";
const offsite = "1 Oct 2037 | Offsite |  | ";
const secondSheet = [
  raft,
  "17 Sep 2037 | Dynamo | Zoe | Ask first",
  offsite,
  "15 Oct 2037 | Chubby | Dev | ",
  "5 Nov 2037 | Kafka | Eli | ",
];

test("a book club names its book once, and sees what each week was taken to mean", async () => {
  const sheet =
    "Date,Reading,Lead\n2037-03-02,Corner Shops ch. 2 and 5,Ada\n2037-03-09,Chapter 6: Logs (sections 1-3),Ben";
  const { editor, window, read } = await openWorkspace({ "club.csv": sheet });
  editor.disk.put("/downloads/Shops.pdf", bookPdf({ chapters: 1 }));
  await window.run("idsrg.importPage", uriOf(`${folder}/club.csv`));
  const planner = await window.frameWith(".with-source");
  expect(await planner.locator("td.paper .tag").allInnerTexts()).toEqual(["Chapters 2 and 5", "Sections 6.1–6.3"]);
  await planner.getByLabel("Group", { exact: true }).fill("Club");
  const doubts = () => planner.getByText("“Corner Shops” was taken for a book").count();
  await planner.getByLabel("Book", { exact: true }).fill("Corner Shops");
  await eventually(doubts).toBe(0);
  await planner.getByLabel("Book", { exact: true }).fill("Shops");
  await eventually(doubts).toBe(1);
  world.answer = () => "/downloads/Shops.pdf";
  await planner.getByRole("button", { name: "Attach the book’s PDF…" }).click();
  await planner.getByText("shops.pdf").waitFor();
  await planner.getByRole("button", { name: "Save 2 meetings" }).click();
  await eventually(() => read(editor.disk.paths.find((path) => /^\/club\/.*season.md$/.test(path)) ?? "")).toMatch(
    /book: "Shops"[^]*bookFile: "..\/..\/papers\/shops.pdf"/,
  );
  await eventually(() => editor.disk.paths).toContain(`${folder}/papers/shops.pdf`);
  await editor.settled();
});

test("the menus of a sheet with seven columns can be read beside the sidebar", async () => {
  const sheet = "Date,Time,Paper,Authors,Presenter,Room,Snacks\n2037-03-02,17:00,Raft,Ongaro,Ada,B12,Cake";
  const { window } = await openWorkspace({ "club.csv": sheet }, { viewport: { width: 790, height: 548 } });
  await window.run("idsrg.importPage", uriOf(`${folder}/club.csv`));
  const menus = (await window.frameWith(".with-source")).getByLabel(/^Use of the column/);
  const isWhole = await menus.evaluateAll((all) =>
    all.map((menu) => {
      const pen = new OffscreenCanvas(1, 1).getContext("2d")!;
      const { font, paddingLeft, paddingRight } = getComputedStyle(menu);
      pen.font = font;
      const room = menu.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
      return pen.measureText((menu as HTMLSelectElement).selectedOptions[0]!.text).width <= room;
    }),
  );
  expect(isWhole).toEqual(Array.from({ length: 7 }, () => true));
});

test("a season is imported, corrected and kept in step with its sheet", async () => {
  const { editor, window, read } = await openWorkspace(
    { "club.md": page.join("\n") },
    { viewport: { width: 1085, height: 800 } },
  );
  await window.run("idsrg.importPage", uriOf(`${folder}/club.md`));
  let planner = await window.frameWith(".with-source");
  const press = (name: string) => planner.getByRole("button", { name }).click();
  const notes = () => eventually(() => planner.locator(".notes small").allInnerTexts());
  const save = async (): Promise<void> => {
    await press("Save changes");
    await planner.getByText("Everything is saved.").waitFor();
  };

  await step("unused text is marked beside its row, and a click or a column's menu puts it to use", async () => {
    const marks = () => eventually(() => planner.locator("td mark").allInnerTexts());
    await marks().toEqual(["Turn", "Pick", "Ada", "Caches", "Bo", "Leases", "Gossip in Practice"]);
    await planner.getByRole("button", { name: "2 lines of text" }).waitFor();
    await planner.getByRole("button", { name: "Caches" }).press("Enter");
    await planner.getByRole("menuitemcheckbox", { name: "Also for the line like it", checked: true }).waitFor();
    expect(complaints(await runAxe(planner))).toEqual([]);
    await planner.getByRole("menuitem", { name: "Add as another paper" }).click();
    await planner.getByLabel("Use of the column “Turn”").selectOption("Presenter");
    await planner.getByLabel("Order of day and month").selectOption("Day, then month");
    await planner.getByRole("button", { name: "Make it a meeting" }).click();
    await marks().toEqual(["Pick"]);
    await eventually(() => tableOf(planner)).toEqual([
      "Wed 4 Feb 2037 | Old Logs | Ada",
      "Wed 4 Mar | Dynamo | Bo",
      " | Gossip in Practice | ",
    ]);
    await press("Discard changes");
  });

  await step("a row is removed without moving the others, and nothing is written before saving", async () => {
    await planner.getByLabel("Group", { exact: true }).fill("Paper Club");
    await planner.getByLabel("Season", { exact: true }).fill("Autumn");
    await pasteSheet(
      planner,
      raft,
      "17 Sep 2037 | Dynamo | Ben | Ask first",
      offsite,
      "15 Oct 2037 | Spanner | Dev | ",
      "29 Oct 2037 | Kafka | Eli | ",
    );
    await notes().toEqual(["Not on the website Sections 1-5 only", "Not on the website Ask first"]);
    await planner.getByLabel("Use of the column “Notes”").selectOption("Note on the website");
    await eventually(() => planner.locator("td mark").count()).toBe(0);
    await chooseForRow(planner, "Offsite", "Remove");
    const rest = ["Thu 15 Oct | Spanner | Dev", "Thu 29 Oct | Kafka | Eli"];
    await eventually(async () => (await tableOf(planner)).slice(2)).toEqual(["Thu 1 Oct | No meeting", ...rest]);
    await planner.page().keyboard.press("Control+z");
    await eventually(async () => (await tableOf(planner)).slice(2)).toEqual(["Thu 1 Oct | Offsite | ", ...rest]);
    await chooseForRow(planner, "Offsite", "Remove");
    await editor.settled();
    await window.reload();
    planner = await window.frameWith(".with-source");
    expect(editor.disk.textsUnder(`${folder}/sessions`), "before saving").toEqual({});
    await press("Save 4 meetings");
    planner = await window.frameWith('h1:text-is("Schedule: Autumn")');
    expect(JSON.parse(read("sessions/autumn/group-page.json"))).toMatchObject({
      columns: { Notes: "other" },
      publicColumns: ["Notes"],
    });
  });

  await step("next week's sheet shows exactly what changed", async () => {
    await pasteSheet(planner, ...secondSheet);
    expect(await planner.locator(".was").allInnerTexts()).toEqual(["was Ben", "was Spanner", "was 29 Oct"]);
    expect(await planner.locator(".differences").count()).toBe(0);
    expect(read("sessions/autumn/2-dynamo.md")).toContain("Ben");
    await save();
    expect((await tableOf(planner)).slice(1)).toEqual([
      expect.stringMatching(/^Thu 17 Sept? \| Dynamo \| Zoe$/),
      "Thu 1 Oct | No meeting",
      "Thu 15 Oct | Chubby | Dev",
      "Thu 5 Nov | Kafka | Eli",
    ]);
  });

  await step("a row shows and edits its room and notes, and can be removed after saving", async () => {
    await planner.getByText("Ask first").click();
    await planner.getByLabel("Room", { exact: true }).fill("Room 5C");
    await planner.getByLabel("Notes (on the website)").fill("");
    await chooseForRow(planner, "Chubby", "Remove this row");
    await save();
    await notes().toEqual(["On the website Sections 1-5 only", "Room 5C"]);
    expect(read("sessions/autumn/2-dynamo.md")).not.toContain("Ask first");
    expect(await tableOf(planner)).toHaveLength(4);
    await press("Undo");
    await eventually(() => tableOf(planner)).toHaveLength(5);
  });

  await step("two meetings at one time are warned of, and each difference offers the sheet's value", async () => {
    await planner.getByLabel("Presenter of Dynamo").fill("Ida");
    await planner.getByLabel("Date of Chubby").fill("5 Nov");
    await planner.page().keyboard.press("Enter");
    await planner.getByRole("alert").getByText("are at the same time on 5 November").waitFor();
    await save();
    await pasteSheet(planner, ...secondSheet);
    const differences = () => eventually(() => planner.locator(".differences li").count());
    await differences().toBe(2);
    expect(complaints(await runAxe(planner))).toEqual([]);
    await press("Use the sheet’s: Chubby: on 5 November 2037 here");
    await differences().toBe(1);
    await press("Undo");
    await press("Use the sheet’s everywhere");
    await save();
    expect(read("sessions/autumn/2-dynamo.md")).toContain("Zoe");
    expect(await tableOf(planner)).toContain("Thu 15 Oct | Chubby | Dev");
    expect(await planner.getByRole("alert").count()).toBe(0);
  });
});

test("an import says a guess about the whole page once, and swapped rows follow their dates", async () => {
  const rows = ["2037-01-05,Tides at sea", "2037-02-02,Fog at sea", "2037-03-02,Ice by Ada Marsh"];
  const { window } = await openWorkspace({ "club.csv": ["Date,Item", ...rows].join("\n") });
  await window.run("idsrg.importPage", uriOf(`${folder}/club.csv`));
  const planner = await window.frameWith(".with-source");
  expect(await planner.getByText("chosen by their contents").count()).toBe(1);
  expect(await planner.locator("tr .needed").allInnerTexts()).toEqual([
    "“Ice by Ada Marsh” may include more than a title.",
  ]);
  await planner.getByRole("button", { name: "Actions for Tides at sea" }).click();
  await planner.getByRole("menuitem", { name: "Swap with the next meeting" }).click();
  await eventually(async () => String(await tableOf(planner))).toMatch(/Jan.*Fog.*Feb.*Tides.*Mar.*Ice/s);
});

test("an import asks about a near match, and marks a row that may be no reading", async () => {
  const sheet = "Date,Paper\n2037-03-02,Facebook's Memcache\n2037-03-09,Catch-up week\n2037-03-16,Spanner §1-4";
  const { editor, window } = await openWorkspace({ "club.csv": sheet });
  await window.run("idsrg.importPage", uriOf(`${folder}/club.csv`));
  const planner = await window.frameWith(".with-source");
  const guides = () => planner.locator(".tag.guide").allInnerTexts();
  expect(await planner.locator(".doubt small").allInnerTexts()).toEqual([
    "Is this “Memcache” (2013)?",
    "It has no link or author. Check that it is a reading.",
  ]);
  expect(await guides()).toEqual(["Guide: Spanner"]);
  await planner.getByRole("button", { name: "Yes, use its guide" }).click();
  await eventually(guides).toEqual(["Guide: Memcache", "Guide: Spanner"]);
  await planner.getByLabel("Group", { exact: true }).fill("Club");
  await planner.getByRole("button", { name: "Save 3 meetings" }).click();
  await eventually(() => JSON.stringify(editor.disk.textsUnder(`${folder}/sessions`))).toMatch(/sameAs: \W*memcache/);
});

test("a sheet's calls stay out of Git but in view, and its dates wait for their order", async () => {
  const sheet = [
    "Date,Paper,Presenter,Time,Room,Venue,Notes",
    "01/03/2037,Raft,Ann,17:00,https://meet.example/SECRET1,ATC 2014,SECRET2 is on leave",
    "01/04/2037,Dynamo,Bo,17:00,B12,,",
  ];
  const { editor, window, read } = await openWorkspace({ "club.csv": sheet.join("\n") });
  const committed = (): string =>
    JSON.stringify(
      Object.entries(editor.disk.textsUnder(`${folder}/sessions`)).filter(([path]) => !path.includes("members-only/")),
    );
  await window.run("idsrg.importPage", uriOf(`${folder}/club.csv`));
  let planner = await window.frameWith(".with-source");
  await planner.getByLabel("Group", { exact: true }).fill("Club");
  await planner.getByLabel("Season", { exact: true }).fill("club");
  await planner.getByText("Choose whether the day or the month comes first").waitFor();
  await planner.getByText("Venue: ATC 2014").waitFor();
  expect(complaints(await runAxe(planner))).toEqual([]);
  await takePicture(window.page, "import-columns");
  await planner.getByLabel("Order of day and month").selectOption("Day, then month");
  await planner.getByRole("button", { name: "Save 2 meetings", disabled: false }).click();
  planner = await window.frameWith('h1:text-is("Schedule: club")');
  expect(await planner.locator(".notes").first().innerText()).toMatch(/SECRET1[^]*SECRET2/);
  expect(committed()).not.toContain("SECRET");

  await planner.getByText("B12").click();
  await planner.getByLabel("Call link", { exact: true }).fill("https://meet.example/SECRET3");
  await planner.getByRole("button", { name: "Save changes" }).click();
  await planner.getByText("Everything is saved.").waitFor();
  expect(committed()).not.toContain("SECRET");
  expect(read("sessions/club/members-only/details.yaml")).toMatch(/SECRET1[^]*SECRET2[^]*SECRET3/);
  await planner.getByText("https://meet.example/SECRET3").waitFor();

  await planner.getByLabel("Date of Raft").fill("31 Feb");
  await planner.page().keyboard.press("Enter");
  await planner.getByText("Correct the marked date").waitFor();
  expect(await planner.getByText("Everything is saved.").count()).toBe(0);
});

test("a new group starts in the browser's time zone, which may not be the host's", async () => {
  const { window } = await openWorkspace(
    {},
    {
      prepare: async (tab) => {
        const session = await tab.context().newCDPSession(tab);
        await session.send("Emulation.setTimezoneOverride", { timezoneId: "Pacific/Auckland" });
      },
    },
  );
  await window.run("idsrg.newSession");
  const planner = await window.frameWith(".planner");
  await planner.getByRole("button", { name: "Time, place and website…" }).click();
  expect(await planner.getByLabel("Time zone").inputValue()).toBe("Pacific/Auckland");
});

test("an import that left most of its text unused cannot be saved", async () => {
  const items = [2, 9, 16].map((day) => `- ${day} March 2037\nwe talk about tides\n`);
  const { editor, window } = await openWorkspace({ "club.md": `# Club\n\n${items.join("\n")}` });
  await window.run("idsrg.importPage", uriOf(`${folder}/club.md`));
  const planner = await window.frameWith(".with-source");
  await planner.getByLabel("Group", { exact: true }).fill("Club");
  await planner.getByRole("button", { name: /^(?:Create|Save)/ }).click();
  await planner.getByText(/Nothing was written\. Most of this schedule/).waitFor();
  expect(editor.disk.textsUnder(`${folder}/sessions`)).toEqual({});
});

// The commands that write a season or a simulation into the workspace, as a task or a keybinding would run them.
import { describe, expect, it, vi } from "vitest";
import { window, world } from "#test/support/stand-in/vscode";
import { pdfSaying, uriOf } from "#test/support/stand-in/window";
import { sessionText } from "#test/reading/session/session-text";
import { openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const page = `---
title: "Trial 2031"
---

## A Trial Club

## Session 1: First

**Date**:
June 16 8:30PM EDT

**Reading**:
Weiss (2028) [Clocks](https://papers.example/clocks)

**Questions and Discussion Points:**

Bounds
- How wrong may a clock be?

**Location**:
The library

**Motto**:
No slides

## Session 2: Second

**Questions and Discussion Points:**

tbd
`;
const folder = "/club/sessions/trial-2031";

async function withImportedPage() {
  const club = await openClub();
  const importPage = async (text: string): Promise<Record<string, string>> => {
    club.disk.put("/club/page.md", text);
    await club.services.run("idsrg.importPage", { page: uriOf("/club/page.md"), confirmed: true });
    return club.disk.textsUnder(folder);
  };
  return { ...club, importPage, imported: await importPage(page) };
}

describe("a season", () => {
  it("is not imported from a page whose text was mostly left unused", async () => {
    const items = ["5", "12", "19"].map((day) => `- ${day} January 2031\nwe talk about tides\n`);
    const { services, disk } = await openClub({ files: { "/club/page.md": `# Tides\n\n${items.join("\n")}` } });
    await services.run("idsrg.importPage", { page: uriOf("/club/page.md"), confirmed: true });
    expect(world.messages.at(-1)).toMatch(/Nothing was written/);
    expect(disk.textsUnder("/club/sessions/tides")).toEqual({});
  });

  it("is imported from a page with its unrecognised content, and importing again keeps local edits", async () => {
    const { services, disk, importPage, imported } = await withImportedPage();
    const names = ["1-first.md", "2-second.md", "group-page.json", "group-page.md", "season.md"];
    expect(Object.keys(imported).toSorted()).toEqual(names);
    expect((await services.library.catalogue()).find(({ name }) => name === "trial-2031")).toMatchObject({
      season: { title: "Trial 2031" },
      sessions: [{ problems: [], session: { meeting: "2031-06-17T00:30:00Z" } }, { problems: [] }],
    });
    const first = imported["1-first.md"]!;
    expect(first).toMatch(/where: "The library"[^]*```page\n\*\*Motto\*\*:\nNo slides/);
    expect((await importPage(page))["1-first.md"]).toBe(first);

    const mine = first.replace(":::\n\n## Also", "\nMaterial of mine.\n:::\n\n## Also");
    disk.put(`${folder}/1-first.md`, mine);
    const changed = await importPage(page.replace("Session 2: Second", "Session 2: The Second Evening"));
    expect(Object.keys(changed).toSorted()).toEqual(names);
    expect(changed["1-first.md"]).toContain("Material of mine.");
    expect(changed["2-second.md"]).toContain('title: "The Second Evening"');
  });

  it("is exported as a calendar and as a page", async () => {
    const { services, disk } = await withImportedPage();
    const season = `file://${folder}`;
    await services.run("idsrg.exportCalendar", { season, to: uriOf("/out/trial.ics") });
    await services.run("idsrg.exportPage", { season, to: uriOf("/out/page.md") });
    const written = disk.textsUnder("/out");
    expect(written["trial.ics"]?.match(/^DTSTART.*Z/gm)).toEqual(["DTSTART:20310617T003000Z"]);
    expect(written["page.md"]).toContain("**Date**:\nJune 16 8:30PM EDT");
  });

  it("has one planner, however it is named, and a built-in season's papers go to another", async () => {
    const { services, screen } = await withImportedPage();
    const builtIn = (await services.library.catalogue()).find(({ origin }) => origin === "built-in")!;
    await services.run("idsrg.moveSeason", { season: `file://${folder}` });
    await services.run("idsrg.moveSeason", { session: `file://${folder}/1-first.md` });
    await services.run("idsrg.newSession", { season: "Trial 2031", title: "Third" });
    await services.run("idsrg.moveSeason", { season: builtIn.folder });
    const requests = await Promise.all(screen.tabs.map((tab) => tab.requestsOnStart()));
    expect(requests).toMatchObject([
      [{ method: "editMeeting" }, { method: "addPapers", params: { papers: [{ title: "Third" }] } }],
      [{ method: "addPapers", params: { papers: [{ title: builtIn.sessions[0]!.session.readings[0]!.title }] } }],
    ]);
  });

  it("is made from a folder of PDFs, with readings that point to the files", async () => {
    const shelf = "/club/shelf of papers";
    const { services, filesWith } = await openClub({
      files: { [`${shelf}/old logs.pdf`]: pdfSaying("Old Logs") },
      user: ({ choices }) => choices[0],
    });
    await services.run("idsrg.importPage", { page: uriOf(shelf), confirmed: true });
    expect(filesWith('file: "../../shelf of papers/old logs.pdf"')).toEqual(["sessions/shelf-of-papers/1-old-logs.md"]);
  });

  it("lists 201 sessions in order, and an unrelated Markdown file among them gets no diagnostics", async () => {
    const numbers = Array.from({ length: 201 }, (_, index) => index + 1);
    const unrelated = "/club/sessions/many/holidays.md";
    const files = numbers.map((number) => [
      `/club/sessions/many/${number}-meeting.md`,
      sessionText({ id: `m${number}`, number: String(number) }, ""),
    ]);
    const { services } = await openClub({
      files: { ...Object.fromEntries(files), [unrelated]: "---\ntitle: Holidays\n---\n\n[x](lab:phlogiston)\n" },
    });
    const season = (await services.library.catalogue()).find(({ name }) => name === "many");
    expect(season?.sessions.map(({ session }) => session.number)).toEqual(numbers);
    expect(world.problems.get(`file://${unrelated}`) ?? []).toEqual([]);
  });
});

describe("a workspace simulation", () => {
  it("is created from a template with its type declarations, opens, and becomes a link target", async () => {
    const { services, screen, filesWith } = await openClub();
    await services.run("idsrg.newSimulation", { template: "two-phase-commit", title: "Ring" });
    expect([filesWith('title: "Ring"'), filesWith("export interface Definition")]).toEqual([
      ["labs/ring.lab.ts"],
      ["labs/lab-kit.d.ts"],
    ]);
    expect(screen.tabs).toMatchObject([{ title: "Ring" }]);
    expect(services.library.known.lab("ring")?.scenarios.map(({ id }) => id)).toEqual(["all-agree", "blocked"]);
  });

  it("is created when a link opens an exercise and the reader agrees, and has a guide in the package", async () => {
    const { services, screen, disk } = await openClub();
    world.runCommand = (id, subject) => services.run(id, subject);
    await services.labs.open({ lab: "clocks-receive" });
    expect([disk.textsUnder("/club/labs"), screen.tabs]).toEqual([{}, []]);
    world.answer = () => "Create Files";
    await services.labs.open({ lab: "clocks-receive" });
    world.answer = () => expect.unreachable("An exercise that has been started opens without a question.");
    await services.run("idsrg.newSimulation", { template: "clocks-receive" });
    expect(disk.textsUnder("/club/labs")["clocks-receive.lab.ts"]).toContain("todo(");
    expect(screen.tabs).toMatchObject([{ viewType: "idsrg.lab" }]);
    const shown = vi.fn();
    world.runCommand = shown;
    await services.run("idsrg.showSimulationGuide", undefined);
    expect(shown.mock.calls.join()).toMatch(/^markdown\.showPreview,.*\/dist\/write-your-own-simulation\.md$/);
  });

  it("can be a copy of a built-in one, which compiles, opens at a rule and is never overwritten", async () => {
    const { services, disk } = await openClub();
    const shown = vi.spyOn(window, "showTextDocument");
    const copy = () => services.run("idsrg.openSimulationSource", { lab: "paxos", rule: "B3" });
    await copy();
    expect((await services.userLabs.codeOf("my-paxos")).code).toContain('"paxos/');
    const { selection } = (await shown.mock.results[0]!.value) as { readonly selection: object };
    const [end, start] = Object.values(selection) as readonly { readonly offset: number }[];
    expect(disk.textsUnder("/club/labs")["paxos/protocol.ts"]?.slice(start?.offset, end?.offset)).toBe("rules.B3");
    const edited = `${disk.textsUnder("/club/labs")["my-paxos.lab.ts"]}// Edited.\n`;
    disk.put("/club/labs/my-paxos.lab.ts", edited);
    await copy();
    expect(disk.textsUnder("/club/labs")["my-paxos.lab.ts"]).toBe(edited);
  });

  it("is not reported as changed once it has opened, although the watcher reports its file meanwhile", async () => {
    const { services, disk, settle } = await openClub();
    await services.run("idsrg.openSimulationSource", { lab: "paxos" });
    const source = disk.textsUnder("/club/labs")["my-paxos.lab.ts"]!;
    disk.put("/club/labs/ring.lab.ts", source, "unnoticed");
    await services.library.refresh();
    const opening = services.userLabs.codeOf("ring");
    disk.put("/club/labs/ring.lab.ts", source);
    await opening;
    const changed = vi.fn();
    services.userLabs.onDidChange(changed);
    await settle();
    expect(changed).not.toHaveBeenCalled();
  });
});

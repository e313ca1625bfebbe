// Viewing a PDF leaves no trace, and notes stay out of a group's folder until the reader shares them.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { maxPaperBytes } from "#programs/wire/paper-file";
import { visibleRows } from "#test/support/stand-in/large-library";
import { window, world } from "#test/support/stand-in/vscode";
import {
  clickFile,
  highlight,
  home,
  Machine,
  openPdf,
  openSession,
  pause,
  pdfSaying,
  storage,
  uriOf,
  sharingAs,
} from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const offer = "/reader/Downloads/offer.pdf";
const details = { title: "Offer of Employment at the Lighthouse", authors: ["The Keeper"] };
const season = (folder: string, fields = ""): Record<string, string> => ({
  [`${folder}/sessions/spring/season.md`]: `---\nid: spring\ntitle: Spring\n${fields}---\n`,
  [`${folder}/sessions/spring/1-boats.md`]: "---\nid: s1\nnumber: 1\ntitle: Boats\n---\n\nWords.\n",
});
let machine: Machine;

function start(files: Record<string, string> = {}, settings: Record<string, unknown> = {}): Promise<Services> {
  machine = new Machine({ ...season("/club"), [offer]: pdfSaying("offer"), ...files }, settings);
  return machine.open("/club");
}

const myPapers = async ({ library }: Services): Promise<string[]> =>
  (await library.standalone()).map(({ session }) => session.title);
const writesOutsideStorage = (): string[] =>
  machine.disk.requests.filter((request) => request.startsWith("write") && !request.includes(storage));
const filesWith = (words: string): string[] =>
  Object.entries(machine.disk.textsUnder("")).flatMap(([path, text]) =>
    text.includes(words) && path.endsWith(".md") && !`/${path}`.startsWith(storage) ? [`/${path}`] : [],
  );

async function noteOn(services: Services, session: string, body: string): Promise<string | undefined> {
  const { call } = await openSession(services, (await services.library.session(session))!);
  const note = { id: `n-${body}`, kind: "note", done: false, body, target: { session: "" } } as const;
  await call("changeNote", { change: { kind: "add", note }, records: [] });
  return filesWith(body)[0];
}

const notesOn = async ({ notes, library }: Services, session: string): Promise<string[]> =>
  (await notes.index.notesOf((await library.session(session))!))
    .map(({ body, author }) => `${body}${author ?? ""}`)
    .toSorted();

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => {
  machine.close();
  vi.useRealTimers();
});

describe("a viewed PDF", () => {
  it("joins My papers at its first note, with its title and its progress", async () => {
    const services = await start();
    const page = await openPdf(services, offer, details);
    await services.paperProgress.change(services.sessions.current!, [
      { field: "done", key: "read:offer/1", value: true },
    ]);
    await pause(10_000);
    expect([writesOutsideStorage(), await myPapers(services)]).toEqual([[], []]);
    expect(world.context["idsrg.viewedPaperInFront"]).toBe(true);
    await page.add(highlight("n-1", page.reading, "the salary"));
    expect(filesWith("the salary")).toEqual([`${home}/pdfs/${details.title}.md`]);

    const later = await machine.open();
    expect(await myPapers(later)).toEqual([details.title]);
    expect((await openPdf(later, offer, details)).notes).toHaveLength(1);
    expect(later.paperProgress.pathIn(later.sessions.current!).done).toEqual(["read:offer/1"]);

    await later.paperProgress.change(later.sessions.current!, [{ field: "done", key: "read:offer/2", value: true }]);
    expect(machine.disk.textsUnder(home)["reading-progress.json"]).toMatch(/"done read:.*\/1"/);
  });

  it("joins on request, but only once it has opened", async () => {
    const services = await start({ "/club/cut.pdf": "%PDF-1.4" });
    for (const path of ["/club/cut.pdf", offer]) await services.run("idsrg.readPdf", uriOf(path));
    await openPdf(services, "/club/cut.pdf");
    await openPdf(services, offer, details);
    expect(await myPapers(services)).toEqual([details.title]);
    await services.run("idsrg.removePaper", undefined);
    expect(JSON.stringify(machine.disk.textsUnder(home))).not.toMatch(/offer/i);
    await openPdf(services, offer, details);
    await services.run("idsrg.addPaper", undefined);
    expect(await myPapers(services)).toEqual([details.title]);
  });

  it("gets its notes back after it was removed, without rejoining", async () => {
    const services = await start();
    const page = await openPdf(services, offer, details);
    await page.add(highlight("n-1", page.reading, "the salary"));
    await services.run("idsrg.removePaper", undefined);
    expect([(await openPdf(services, offer, details)).notes.length, await myPapers(services)]).toEqual([1, []]);
  });

  it("is told apart from another of the same name, in a later window too", async () => {
    const plots = { "/run1/loss.pdf": pdfSaying("1"), "/run2/loss.pdf": pdfSaying("2") };
    const idsIn = async (services: Services, paths: readonly string[]): Promise<string[]> =>
      Promise.all(paths.map(async (path) => (await openPdf(services, path)).reading));
    expect(await idsIn(await start(plots), Object.keys(plots))).toEqual(["loss", "loss-2"]);
    expect(await idsIn(await machine.open(), Object.keys(plots).toReversed())).toEqual(["loss-2", "loss"]);
  });

  it("opens although nothing can be written, and its first note names the setting to change", async () => {
    const services = await start({ "/club/notes/pdfs/papers.json": "<<<<<<< HEAD\n" });
    machine.disk.readOnly.push("/");
    const page = await openPdf(services, offer, details);
    expect([page.file?.kind, page.panel.title]).toEqual(["bytes", details.title]);
    await expect(page.add(highlight("n-1", page.reading, "salary"))).rejects.toThrow(/read-only.*idsrg\.notes\.home/);
    machine.disk.readOnly.length = 0;
    await page.add(highlight("n-1", page.reading, "salary"));
    expect(await myPapers(services)).toEqual([details.title]);
  });

  it.each([
    ["is empty", ""],
    ["is not a PDF", "<html>Sign in</html>"],
    ["too large to open (more than 200 MB)", { length: maxPaperBytes + 1 } as Uint8Array],
  ])("says in its tab that it %s, and opens once it is mended", async (message, content) => {
    const services = await start();
    machine.disk.put("/club/bad.pdf", content);
    const { panel } = await clickFile(services, "/club/bad.pdf");
    expect(panel.webview.html).toContain(message);
    machine.disk.put("/club/bad.pdf", pdfSaying("mended"));
    await vi.waitFor(() => expect(services.sessions.current?.session.id).toBe("bad"));
  });

  it("is shown as another edition of its working file if it comes from a commit", async () => {
    const committed = "git:/club/main.pdf?HEAD";
    const services = await start({ "/club/main.pdf": pdfSaying("first"), [committed]: pdfSaying("first") });
    const first = await openPdf(services, "/club/main.pdf", details);
    await first.add(highlight("n-1", first.reading, "the salary"));
    first.panel.dispose();
    machine.disk.put("/club/main.pdf", pdfSaying("rebuilt"));
    const old = await openPdf(services, committed, details);
    const current = await openPdf(services, "/club/main.pdf", details);
    expect([old.notes.length, current.notes.length, await myPapers(services)]).toEqual([1, 1, [details.title]]);
    expect(old.file).not.toEqual(current.file);
    expect(JSON.stringify(machine.disk.textsUnder(storage))).not.toContain("git:");
  });

  it("changes nothing in a group's list when it has moved or changed, and takes its notes home", async () => {
    const services = await start({ "/club/a.pdf": pdfSaying("a") }, sharingAs(""));
    const listed = await openPdf(services, "/club/a.pdf", details);
    await listed.add(highlight("n-1", listed.reading, "earlier"));
    await services.paperProgress.change(services.sessions.current!, [{ field: "done", key: "read:a/1", value: true }]);
    const before = machine.disk.textsUnder("/club/notes");
    delete machine.settings["idsrg.notes.folder"];
    const later = await machine.open("/club");
    await machine.disk.rename(uriOf("/club/a.pdf"), uriOf("/club/b.pdf"));
    await openPdf(later, "/club/b.pdf", details);
    machine.disk.put("/club/b.pdf", pdfSaying("second edition"));
    const page = await openPdf(later, "/club/b.pdf", details);
    await page.add(highlight("n-2", page.reading, "afterwards"));
    expect(machine.disk.textsUnder("/club/notes")).toEqual(before);
    expect([page.notes.length, filesWith("afterwards")]).toEqual([1, [`${home}/pdfs/${details.title}.md`]]);
    expect(later.paperProgress.pathIn((await later.library.standalone())[0]!).done).toEqual(["read:a/1"]);
  });
});

describe("a new note", () => {
  const personal = [
    `${home}/spring (club)/1-boats.md`,
    `${home}/classics/1-raft.md`,
    `${home}/pdfs/${details.title}.md`,
  ];
  const [, guide, pdf] = personal;
  const earlier = { "/club/notes/spring/1-boats.md": "## Note ^n-a\n\nOld\n", "/club/notes/classics/1-raft.md": "Old" };

  it.each([
    ["by default", {}, {}, personal],
    ["beside earlier notes in the folder", earlier, {}, personal],
    ["by choice", {}, sharingAs("ada"), ["/club/notes/spring/1-boats.ada.md", guide, pdf]],
    [
      "by choice, in a group that annotates the guide",
      earlier,
      sharingAs("ada"),
      ["/club/notes/spring/1-boats.ada.md", "/club/notes/classics/1-raft.ada.md", pdf],
    ],
    ["with only a setting for the folder", earlier, { "idsrg.notes.folder": "notes" }, personal],
    ["with only a setting for the name", earlier, { "idsrg.notes.name": "ada" }, personal],
  ])("on a session, a guide and a private PDF finds its place %s", async (_, files, settings, places) => {
    const services = await start(files, settings);
    const page = await openPdf(services, offer, details);
    await page.add(highlight("n-1", page.reading, "third"));
    const found = [await noteOn(services, "spring/s1", "first"), await noteOn(services, "classics/raft", "second")];
    expect([...found, ...filesWith("third")]).toEqual(places);
  });

  it("is shared by choice, in the member's own file and with that group alone", async () => {
    const services = await start({ ...earlier, ...season("/other") });
    const choose = async (label: RegExp): Promise<void> => {
      world.answer = (labels) => (labels[0] === "input" ? " Ada " : labels.find((each) => label.test(each)));
      await services.run("idsrg.chooseNotesLocation", undefined);
    };
    expect(await visibleRows(services.sessionsTree)).toContain("  1 note is in the group's folder…");
    await noteOn(services, "spring/s1", "before");
    await choose(/Share my notes/);
    expect(await visibleRows(services.sessionsTree)).toContain("  My notes are shared…");
    expect(await noteOn(services, "spring/s1", "during")).toBe("/club/notes/spring/1-boats.Ada.md");
    await choose(/personal$/);
    expect([await noteOn(services, "spring/s1", "after"), ...filesWith("before")]).toEqual([personal[0], personal[0]]);
    expect(await notesOn(services, "spring/s1")).toEqual(["Old", "after", "before", "during"]);
    await choose(/Share my notes/);

    const other = await machine.open("/other");
    expect(await noteOn(other, "spring/s1", "apart")).toBe(`${home}/spring (other)/1-boats.md`);
    expect(await notesOn(other, "spring/s1")).toEqual(["apart"]);
  });

  it.each([
    ["its sessions", {}, {}],
    ["its sessions and some built-in guides", { "/club/notes/classics/1-raft.md": Object.values(earlier)[0]! }, {}],
  ])("is shared only after the choice has said that it covers %s", async (scope, files, settings) => {
    const services = await start(files, settings);
    const offered = vi.spyOn(window, "showQuickPick");
    await services.run("idsrg.chooseNotesLocation", undefined);
    expect(JSON.stringify(offered.mock.lastCall)).toContain(`on ${scope} start as Group`);
    offered.mockRestore();
  });

  it("is found from another clone of the season, and after the personal folder has changed", async () => {
    const uid = "uid: k3j2\n";
    await noteOn(await start({ ...season("/club", uid), ...season("/clone", uid) }), "spring/s1", "mine");
    machine.settings["idsrg.notes.home"] = "/drive/notes";
    expect(await notesOn(await machine.open("/clone"), "spring/s1")).toEqual(["mine"]);
  });

  it("in a container first asks for a folder that lasts", async () => {
    await start({}, { "idsrg.notes.home": "" });
    const services = await machine.open("/club", "dev-container");
    world.answer = (labels) => (labels[0] === "path" ? "/mounted" : labels.find((each) => each.startsWith("Choose")));
    expect(await noteOn(services, "classics/raft", "first")).toBe("/mounted/IDSRG Notes/classics/1-raft.md");
    await noteOn(services, "classics/raft", "second");
    expect(world.messages).toEqual(["Where should your notes be kept?"]);
  });

  it("in a container asks again for as long as the question is only closed", async () => {
    await start({}, { "idsrg.notes.home": "" });
    const services = await machine.open("/club", "dev-container");
    for (const body of ["first", "second"]) await noteOn(services, "classics/raft", body);
    await noteOn(await machine.open("/club", "dev-container"), "classics/raft", "third");
    expect([world.messages, filesWith("third").length]).toEqual([["Where should your notes be kept?"], 1]);
  });
});

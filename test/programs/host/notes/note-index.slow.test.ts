// The notes and papers in memory: what an action reads does not depend on the size of the library, and the index
// follows the files.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { recentPapers } from "#programs/host/notes/recent-papers";
import { fake } from "#test/support/stand-in/fake";
import {
  detailsOfPaper,
  machineWithPapers,
  pathOfPaper,
  showSidebar,
  visibleRows,
} from "#test/support/stand-in/large-library";
import { events, Uri, world } from "#test/support/stand-in/vscode";
import { highlight, home, Machine, openPdf, pause, pdfSaying } from "#test/support/stand-in/window";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

/** Returns the file requests of an action, including those of the work that it sets off. */
async function requestsOf({ disk }: Machine, action: () => unknown): Promise<readonly string[]> {
  disk.requests.length = 0;
  await action();
  await pause(10_000);
  return [...disk.requests];
}

async function costsWith(papers: number) {
  const machine = await machineWithPapers(papers);
  const services = await machine.open();
  await showSidebar(services);
  await pause(10_000);
  const start = [...machine.disk.requests];
  let paper: Awaited<ReturnType<typeof openPdf>> | undefined;
  const count = async (action: () => unknown): Promise<number> => (await requestsOf(machine, action)).length;
  const actions = {
    open: await count(async () => (paper = await openPdf(services, pathOfPaper(7), detailsOfPaper(7)))),
    save: await count(() => paper!.add(highlight("n-new", "paper-7", "the hour"))),
    view: await count(() => {
      machine.disk.put("/reader/loss.pdf", pdfSaying("loss"));
      return openPdf(services, "/reader/loss.pdf", { title: "Loss", authors: [] });
    }),
    search: await count(async () =>
      expect((await services.finder.search(fake({})))("7x3")[0]?.excerpt).toContain("7x3"),
    ),
    unrelated: await count(() => events.save.fire({ uri: Uri.file("/project/README.md") })),
  };
  const onFocus = await requestsOf(machine, () => events.focus.fire({ focused: true }));
  machine.close();
  return { start, actions, rereads: onFocus.filter((request) => /^readFile .*paper-(?!7\.)/.test(request)) };
}

it("makes as many file requests with 300 papers as with 30, and reads each file once at the start", async () => {
  const small = await costsWith(30);
  const large = await costsWith(300);
  expect(large.actions).toEqual(small.actions);
  expect(large.actions).toMatchObject({ search: 0, unrelated: 0 });
  expect(large.actions.save).toBeGreaterThan(0);
  expect(large.start.filter((request) => /^readFile .*paper-/.test(request))).toHaveLength(600);
  expect(large.start.length).toBeLessThan(10 * small.start.length);
  expect(large.start.filter((request) => request.startsWith("write") && !request.includes("/homes"))).toEqual([]);
  expect(large.rereads).toEqual([]);
});

const noteFile = (body: string): string => `## Note ^n-${body.toLowerCase()}\n\n${body}\n`;

it("follows files that are created, edited, respelt and deleted, and catches up on focus", async () => {
  const machine = new Machine();
  const { notes, library } = await machine.open();
  const raft = (await library.session("classics/raft"))!;
  const file = `${home}/classics/1-raft.md`;
  const after = async (change: () => void): Promise<string> => {
    change();
    await pause(2000);
    return (await notes.index.notesOf(raft)).map(({ author = "me", body }) => `${author}: ${body}`).join();
  };
  const { disk } = machine;
  expect(await after(() => {})).toBe("");
  expect(await after(() => disk.put(file, noteFile("One")))).toBe("me: One");
  expect(await after(() => disk.put(file.replace(".md", ".ada.md"), noteFile("Hers")))).toBe("me: One,ada: Hers");
  expect(await after(() => disk.put(file, noteFile("Two"), "unnoticed"))).toBe("me: One,ada: Hers");
  // A file system that ignores case may report either spelling.
  expect(await after(() => disk.changed.fire({ kind: "change", uri: Uri.file(file.replace("raft", "Raft")) }))).toBe(
    "me: Two,ada: Hers",
  );
  disk.put(file, noteFile("Six"), "unnoticed");
  disk.put(file.replace(".md", ".eve.md"), noteFile("New"), "unnoticed");
  expect(await after(() => events.focus.fire({ focused: true }))).toBe("me: Six,ada: Hers,eve: New");
  expect(await after(() => disk.remove(file))).toBe("ada: Hers,eve: New");
  const versions = Object.entries(disk.textsUnder(`${home}/.idsrg/versions`)).filter(([path]) =>
    path.includes("1-raft.md/"),
  );
  expect(versions.map(([, text]) => text)).toEqual([...["One", "Two", "Six"].map(noteFile), ""]);
  machine.close();
});

it("does not bring a deleted file back from a temp file", async () => {
  const machine = new Machine({ [`${home}/classics/.1-raft.md.k3x9a1bc.tmp`]: noteFile("Saved") });
  const { notes, library } = await machine.open();
  expect(await notes.index.notesOf((await library.session("classics/raft"))!)).toEqual([]);
  expect(machine.disk.paths).not.toContain(`${home}/classics/1-raft.md`);
  machine.close();
});

it("lists recent papers first, and expands only the notes of the open one", async () => {
  const machine = await machineWithPapers(30);
  const services = await machine.open();
  const { sessionsTree, notesTree } = services;
  const papers = (): Promise<string[]> => visibleRows(sessionsTree.papersOnly());
  expect(await papers()).toMatchObject({
    length: 8,
    1: "Author 1990 · Keeping 30 Lighthouses in Step",
    7: "All my papers",
  });
  const page = await openPdf(services, pathOfPaper(2), detailsOfPaper(2));
  const rows = await visibleRows(notesTree);
  expect(rows.slice(0, 2)).toEqual(["Keeping 2 Lighthouses in Step", "  Thought 2x0."]);
  expect(rows.filter((row) => row.startsWith(" "))).toHaveLength(10);
  expect(rows.at(-1)).toBe("Earlier");

  // The editor loses the row of an open context menu when its tree refreshes.
  const refreshed = vi.fn();
  notesTree.onDidChangeTreeData(refreshed);
  await requestsOf(machine, () => events.focus.fire({ focused: true }));
  expect(refreshed).not.toHaveBeenCalled();
  await requestsOf(machine, () => page.add(highlight("n-new", page.reading, "the hour")));
  expect(refreshed).toHaveBeenCalledOnce();
  expect(world.context["idsrg.hasNotes"]).toBe(true);
  expect((await papers())[1]).toContain("Keeping 2 Lighthouses");
  machine.close();
});

it("counts a note on a PDF as recent work, even if it is filed under the paper's guide", async () => {
  const machine = await machineWithPapers(3);
  machine.disk.guides = "Raft";
  machine.disk.put("/reader/raft.pdf", pdfSaying("raft"));
  const services = await machine.open();
  const title = "In Search of an Understandable Consensus Algorithm";
  const page = await openPdf(services, "/reader/raft.pdf", { title, authors: ["Diego Ongaro"] });
  await page.add(highlight("n-raft", page.reading, "a leader"));
  const [first] = await recentPapers(services.library, services.notes.index);
  expect([first?.entry.session.title, first?.notes.map(({ id }) => id)]).toEqual([title, ["n-raft"]]);
  expect(await services.notes.index.notesOf(first!.entry)).toEqual([]);
  machine.close();
});

it("opens one of My papers without touching their index", async () => {
  const machine = await machineWithPapers(3);
  const services = await machine.open();
  await showSidebar(services);
  const requests = await requestsOf(machine, () => openPdf(services, pathOfPaper(2), detailsOfPaper(2)));
  expect(requests).toContain(`readFile ${pathOfPaper(2)}`);
  expect(requests.filter((request) => request.includes(`${home}/pdfs/papers.json`))).toEqual([]);
  machine.close();
});

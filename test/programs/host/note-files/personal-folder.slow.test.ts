// What the reader has written outlasts an uninstallation, and a personal folder that has gone or is refused.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { readPaperFile } from "#programs/host/library/papers/read-files";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { planDraftFile } from "#programs/host/panels/planner/plan-draft-file";
import { hashText } from "#reading/hash";
import type { NoteChange } from "#reading/notes/note-change";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import type { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { events, world } from "#test/support/stand-in/vscode";
import { home, pdfSaying, storage, uriOf } from "#test/support/stand-in/window";
import { noteSaying, offer, openBoats, openClub } from "../fixtures/club";
import type { Prompt } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const notesFile = `${home}/spring (club)/1-boats.md`;
const draft = (id: string): DraftRecord => ({
  id,
  at: 0,
  replaces: [],
  draft: { type: "note", key: id, kind: "note", target: { session: "" }, text: `DRAFT ${id}` },
});
const draftsIn = async ({ drafts }: Services) => (await drafts.all()).map(({ id }) => id).toSorted();
const add = async (services: Services, body: string) =>
  (await openBoats(services)).change({ kind: "add", note: noteSaying(body, `n-${body.toLowerCase()}`) });
const tick = async (services: Services, key: string) =>
  services.paperProgress.change((await openBoats(services)).entry, [{ field: "done", key, value: true }]);

async function versionsIn({ versions }: Services): Promise<readonly string[]> {
  const folder = versions.folderOf(uriOf(notesFile));
  return Promise.all((await versions.list(folder)).map((version) => versions.read(folder, version)));
}

function moveFolder(disk: MemoryDisk, from: string, to: string): void {
  for (const [path, text] of Object.entries(disk.allTextsUnder(from))) disk.put(`${to}/${path}`, text, "unnoticed");
  disk.removeFolder(from);
}

const refuse = (folder: string, message: string) => (request: string) => {
  if (request.includes(` ${folder}`)) throw new Error(message);
};

async function withNote(answer?: (prompt: Prompt) => string | undefined) {
  const club = await openClub({ user: (prompt) => answer?.(prompt) });
  await add(club.services, "First");
  await club.settle();
  return club;
}

describe("a personal folder that has gone", () => {
  it.each(["the same window", "the next window"])("is reported once in %s, and is not created again", async (when) => {
    const club = await withNote();
    const { disk, machine, settle } = club;
    moveFolder(disk, home, "/away");
    const services = when === "the same window" ? club.services : await machine.open("/club");
    await expect(add(services, "Second")).rejects.toThrow("is missing");
    await services.drafts.keep("s", "", draft("one"));
    await tick(services, "read:boats/1");
    events.focus.fire({ focused: true });
    await settle();
    expect(disk.paths.filter((path) => path.startsWith(home))).toEqual([]);
    expect(world.messages).toEqual([expect.stringContaining(`Your personal folder, ${home}, is missing.`)]);
    expect(await draftsIn(services)).toEqual(["one"]);

    moveFolder(disk, "/away", home);
    events.focus.fire({ focused: true });
    await settle();
    await add(services, "Second");
    expect(disk.allTextsUnder(home)).toMatchObject({
      "spring (club)/1-boats.md": expect.stringMatching(/First[^]*Second/),
      "reading-progress.json": expect.stringContaining("read:"),
      ".idsrg/drafts/records/one.json": expect.stringContaining("DRAFT"),
    });
  });

  it("is not confused with one that a first save creates during the check", async () => {
    const { services, disk } = await withNote();
    const absent = await disk.readDirectory(uriOf("/none")).catch((error: unknown) => error);
    vi.spyOn(disk, "readDirectory").mockRejectedValueOnce(absent);
    expect(await services.personalFolder.check()).toBeUndefined();
  });

  it("is noticed at the first start after an upgrade, by the versions of its notes", async () => {
    const files = { [`${storage}/versions/${hashText(String(uriOf(home)))}/folder.txt`]: "" };
    await expect(add((await openClub({ files })).services, "First")).rejects.toThrow("is missing");
  });

  it.each([
    ["Start Again", notesFile, /^(?![^]*First)[^]*Second/],
    ["Locate…", "/away/spring (club)/1-boats.md", /First[^]*Second/],
  ])("takes notes again after %s", async (choice, file, text) => {
    const { disk, machine, settle } = await withNote();
    moveFolder(disk, home, "/away");
    machine.boot("/club");
    world.answer = (labels) => (labels[0] === "path" ? "/away" : labels.find((label) => label === choice));
    const { services } = await machine.addWindow();
    await settle();
    await add(services, "Second");
    expect(disk.allTextsUnder("")[file.slice(1)]).toMatch(text);
  });
});

describe.each([
  ["EPERM: operation not permitted, scandir", "Privacy & Security → Files and Folders"],
  ["UNC host 'nas' access is not allowed", "security.allowedUNCHosts"],
])("the refusal “%s”", (refusal, remedy) => {
  function onMac(): void {
    const platform = vi.spyOn(process, "platform", "get").mockReturnValue("darwin");
    onTestFinished(() => platform.mockRestore());
  }

  it.each([home, "/club/notes"])("of %s is reported once, with its remedy", async (folder) => {
    const { disk, machine, settle } = await withNote();
    onMac();
    disk.beforeRequest = refuse(folder, refusal);
    await openBoats(await machine.open("/club"));
    events.focus.fire({ focused: true });
    await settle();
    expect(world.messages).toEqual([expect.stringContaining(remedy)]);
  });

  it("stops a save with that remedy, and leaves room for a draft", async () => {
    const { disk, services } = await withNote();
    onMac();
    disk.beforeRequest = refuse(home, refusal);
    await expect(add(services, "Second")).rejects.toThrow(remedy);
    await services.drafts.keep("s", "", draft("one"));
    expect(await draftsIn(services)).toEqual(["one"]);
  });

  it("of a PDF does not suggest that it has moved", async () => {
    const { disk, services } = await openClub();
    const { entry } = await openBoats(services);
    await services.paperFiles.attach(entry, "boats", uriOf(offer));
    onMac();
    disk.beforeRequest = refuse("/reader/Downloads", refusal);
    expect(await readPaperFile(await services.paperFiles.find(entry, "boats"))).toEqual({
      kind: "problem",
      sentence: expect.stringContaining(remedy),
    });
  });
});

describe("drafts and earlier versions", () => {
  const plan = '{"kept":"PLAN"}';

  /** Leaves a draft, a plan and two versions in the extension's storage, as earlier releases did. */
  async function asReleased() {
    const club = await withNote();
    await add(club.services, "Second");
    await club.services.drafts.keep("s", "", draft("one"));
    await planDraftFile(club.services.personalStore, "plan").write(JSON.parse(plan));
    await club.settle();
    const versions = await versionsIn(club.services);
    club.disk.remove(`${home}/.idsrg/.gitignore`);
    moveFolder(club.disk, `${home}/.idsrg`, storage);
    return { ...club, versions };
  }

  it("move to the personal folder, out of Git, and outlast the extension's storage", async () => {
    const { disk, machine, settle, versions, filesWith } = await asReleased();
    expect(versions.join()).toMatch(/First[^]*Second/);
    await machine.open("/club");
    await settle();
    expect(["DRAFT", "PLAN", "First"].flatMap((words) => filesWith(words, storage))).toEqual([]);
    disk.removeFolder(storage);
    const services = await machine.open("/club");
    expect([await draftsIn(services), await versionsIn(services)]).toEqual([["one"], versions]);
    expect([filesWith("PLAN", `${home}/.idsrg`).length, disk.allTextsUnder(home)[".idsrg/.gitignore"]]).toEqual([
      1,
      "*\n",
    ]);
  });

  it("are whole wherever the move stops, and the next start finishes it", async () => {
    const { disk, services, versions, filesWith } = await asReleased();
    const before = disk.allTextsUnder(storage);
    for (let allowed = 0, hasFailed = true; hasFailed; allowed++) {
      disk.removeFolder(`${home}/.idsrg`);
      for (const [path, text] of Object.entries(before)) disk.put(`${storage}/${path}`, text, "unnoticed");
      let count = 0;
      disk.beforeRequest = (request) => {
        if (/^(?:write|finish|move) /.test(request) && count++ >= allowed) throw new Error("ENOSPC");
      };
      hasFailed = await services.personalStore.gather().then(() => false, Boolean);
      disk.beforeRequest = () => {};
      expect([await draftsIn(services), await versionsIn(services)]).toEqual([["one"], versions]);
      await services.personalStore.gather();
      expect([await draftsIn(services), await versionsIn(services), filesWith("DRAFT", storage)]).toEqual([
        ["one"],
        versions,
        [],
      ]);
    }
  });

  it("stay out of a personal folder that a group can read, and leave one that becomes so", async () => {
    const { disk, machine, services, settle, filesWith } = await withNote();
    await services.drafts.keep("s", "", draft("one"));
    disk.put(`${home}/sessions/autumn/1-oars.md`, "Words");
    const next = await machine.open("/club");
    await next.drafts.keep("s", "", draft("two"));
    await settle();
    expect([filesWith("DRAFT", `${home}/.idsrg`), filesWith("First", `${home}/.idsrg`)]).toEqual([[], []]);
    expect([await draftsIn(next), (await versionsIn(next)).join()]).toEqual([
      ["one", "two"],
      expect.stringContaining("First"),
    ]);
  });

  it("follow the notes to another personal folder", async () => {
    const { services, filesWith } = await withNote(({ kind, choices }) =>
      kind === "open" ? "/vault" : (choices.find((choice) => /Choose another|^Move$/.test(choice)) ?? choices[0]),
    );
    await services.drafts.keep("s", "", draft("one"));
    await services.run("idsrg.chooseNotesLocation", undefined);
    expect([filesWith("DRAFT", `${home}/.idsrg`), filesWith("DRAFT", "/vault/IDSRG Notes/.idsrg").length]).toEqual([
      [],
      1,
    ]);
  });

  it("go to the extension's storage if the personal folder takes no more", async () => {
    const { disk, machine, services } = await withNote();
    disk.readOnly.push(home);
    await services.drafts.keep("s", "", draft("one"));
    expect(await draftsIn(await machine.open("/club"))).toEqual(["one"]);
  });
});

it("a PDF that was copied from another computer outlasts the extension's storage, once it is attached", async () => {
  const { disk, machine, services, settle, filesWith } = await withNote();
  const copyOf = (text: string) =>
    services.paperFiles.storeCopy([{ name: "a.pdf", bytes: new TextEncoder().encode(pdfSaying(text)) }]);
  await copyOf("VIEWED");
  await services.paperFiles.attach((await openBoats(services)).entry, "boats", await copyOf("ATTACHED"));
  await settle();
  disk.removeFolder(storage);
  const next = await machine.open("/club");
  await settle();
  const file = await next.paperFiles.find((await openBoats(next)).entry, "boats");
  expect([disk.textsUnder("")[file!.path.slice(1)], filesWith("VIEWED", `${home}/.idsrg`)]).toEqual([
    pdfSaying("ATTACHED"),
    [],
  ]);
});

it("the notes on a PDF whose id means another paper in the personal folder outlast the extension's storage", async () => {
  const listing = (fingerprint: string, title: string) =>
    JSON.stringify({
      version: 1,
      papers: {},
      fingerprints: { paper: fingerprint },
      details: { paper: { title, authors: [] } },
    });
  const { disk, machine, services, settle, filesWith } = await openClub({
    files: {
      [`${home}/pdfs/papers.json`]: listing("1-a", "Tides of the Northern Channel"),
      "/club/notes/pdfs/papers.json": listing("2-b", "Keeping the Harbour Lamps Lit"),
    },
  });
  const lampsIn = async ({ library }: Services) =>
    (await library.standalone()).find(({ pdf }) => pdf?.fingerprint === "2-b")!;
  const save = async (change: NoteChange) => {
    await new GatheredNotes(services.notes, services.library).change(await lampsIn(services), change);
    await settle();
  };
  await save({ kind: "add", note: noteSaying("FIRST") });
  await save({ kind: "edit", id: "n-1", fields: { body: "LATER" } });
  expect([filesWith("LATER"), filesWith("LATER", `${storage}/notes`).length]).toEqual([[], 1]);
  disk.removeFolder(storage);
  const next = await machine.open("/club");
  await settle();
  expect(await next.notes.index.notesOf(await lampsIn(next))).toMatchObject([{ body: "LATER" }]);
});

describe("a second change, at any point during a write, is kept with the first", () => {
  interface Store {
    readonly change: (services: Services, name: string) => Promise<unknown>;
    readonly read: (services: Services) => Promise<unknown>;
  }
  const boatsIn = async ({ library }: Services) => (await library.session("spring/s1"))!;
  const index = uriOf(`${home}/pdfs/papers.json`);
  const stores: Record<string, Store> = {
    progress: {
      change: async (services, key) =>
        services.paperProgress.change(await boatsIn(services), [
          { field: "done", key: `read:boats/${key}`, value: true },
        ]),
      read: async (services) => services.paperProgress.pathIn(await boatsIn(services)),
    },
    notes: {
      change: async (services, name) => {
        const entry = await boatsIn(services);
        const note = noteSaying(name, `n-${name}`);
        return services.notes.change(entry, services.notes.index.destinationOf(entry), { kind: "add", note });
      },
      read: async (services) => services.notes.index.notesOf(await boatsIn(services)),
    },
    drafts: { change: ({ drafts }, name) => drafts.keep("s", "", draft(name)), read: draftsIn },
    versions: { change: ({ versions }, name) => versions.record(uriOf(notesFile), name), read: versionsIn },
    "the list of papers": {
      change: ({ paperIndexes }, id) => paperIndexes.linkAll(index, [{ id, file: uriOf(offer), fingerprint: id }]),
      read: ({ paperIndexes }) => paperIndexes.read(index),
    },
  };

  it.each(Object.entries(stores))("in %s", async (_, { change, read }) => {
    const { disk, machine, services, settle } = await openClub();
    const names: string[] = [];
    for (let point = 0, isReached = true; isReached; point++) {
      const [first, second] = [`first${point}x`, `second${point}x`];
      let count = 0;
      let interruption: Promise<unknown> | undefined;
      disk.beforeRequest = () => void (count++ === point && (interruption = change(services, second)));
      await change(services, first);
      disk.beforeRequest = () => {};
      await interruption;
      isReached = interruption !== undefined;
      names.push(first, ...(isReached ? [second] : []));
    }
    await settle();
    const stored = JSON.stringify(await read(await machine.open("/club")));
    expect([names.length > 4, names.filter((name) => !stored.includes(name))]).toEqual([true, []]);
  });
});

// Which notes a page shows and which files they are in, as they pass between a paper, a session and a group.
import { describe, expect, it, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { GatheredNotes } from "#programs/host/notes/gathered-notes";
import { handOverNotes } from "#programs/host/notes/hand-over-notes";
import { checkHomeFolder, chooseHomeFolder } from "#programs/host/notes/home-folder";
import { findSources } from "#programs/host/notes/note-sources";
import { countNotesInGroup, moveNotesOutOfGroup } from "#programs/host/notes/notes-in-group";
import { recentPapers } from "#programs/host/notes/recent-papers";
import { showStrandedDraft, strandedDrafts } from "#programs/host/notes/stranded-drafts";
import type { AddedNote, NoteFields } from "#reading/notes/note-change";
import { choosing } from "#test/support/stand-in/prompts";
import { events, world } from "#test/support/stand-in/vscode";
import { highlight, home, openPdf, pdfSaying, uriOf, sharingAs } from "#test/support/stand-in/window";
import { boats, clubFiles, noteSaying, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const groupFile = "/club/notes/spring/1-boats.ada.md";
const ownFile = `${home}/spring (club)/1-boats.md`;

async function start(files: Record<string, string> = {}, settings: object = {}) {
  const club = await openClub({ files, settings: { ...sharingAs("ada"), ...settings } });
  const { notes, library } = club.services;
  const session = async () => (await library.session("spring/s1"))!;
  const gathered = new GatheredNotes(notes, library);
  return {
    ...club,
    session,
    gathered,
    add: async (note: AddedNote, page?: SessionEntry) =>
      gathered.change(page ?? (await session()), { kind: "add", note }),
    edit: async (id: string, fields: NoteFields) => gathered.change(await session(), { kind: "edit", id, fields }),
    shown: async (reading?: string) =>
      (await new GatheredNotes(notes, library, reading).all(await session())).map(({ body }) => body),
    where: (words: string) =>
      [home, "/club"]
        .flatMap((root) => club.filesWith(words, root).map((path) => `${root}/${path}`))
        .filter((path) => path.endsWith(".md")),
    read: (path: string) => club.disk.textsUnder("")[path.slice(1)]!,
  };
}

const twoPapers = clubFiles[sessionFile].replace(
  "}]",
  "}, { id: gulls, role: primary, kind: paper, title: Counting Gulls on the Pier, authors: [] }]",
);

it("a session shows its summaries first, and each of its papers shows only the notes that cite it", async () => {
  const { add, shown } = await start({
    [sessionFile]: twoPapers,
    "/club/notes/spring/1-boats.bo.md": "# Boats\n\nBo's gist\n\n## Note ^n-bo\n\nBo's note\n",
  });
  for (const id of ["boats", "gulls"]) await add({ ...highlight(`n-${id}`, id, "the tide", id), audience: "personal" });
  await add({ ...noteSaying("My gist"), answers: "summary" });
  expect([await shown(), await shown("boats"), await shown("gulls")]).toEqual([
    ["My gist", "Bo's gist", "boats", "gulls", "Bo's note"],
    ["boats"],
    ["gulls"],
  ]);
});

it("My papers lists each paper with its notes", async () => {
  const names = ["lamps", "gulls"];
  const { services, settle } = await start(
    Object.fromEntries(names.map((name) => [`/reader/${name}.pdf`, pdfSaying(name)])),
  );
  const pages = [];
  for (const name of names) pages.push(await openPdf(services, `/reader/${name}.pdf`, { title: name, authors: [] }));
  for (const [at, page] of [...pages, pages[0]!].entries()) await page.add(highlight(`n-${at}`, page.reading, "words"));
  await settle();
  const papers = await recentPapers(services.library, services.notes.index);
  expect(papers.map(({ entry, notes }) => `${entry.session.title} ${notes.length}`).toSorted()).toEqual([
    "gulls 1",
    "lamps 2",
  ]);
});

it("only a draft whose session has gone is stranded, and it is discarded only on request", async () => {
  const { services, session } = await start();
  const { drafts, library } = services;
  const draft = { type: "question", key: "k", text: "Half" } as const;
  for (const [id, uri] of Object.entries({ kept: (await session()).uri, lost: "file:///gone.md" }))
    await drafts.keep(uri, "", { id, at: 0, replaces: [], draft });
  const stranded = await strandedDrafts(drafts, library);
  const left = [];
  for (const choices of [[], ["Discard"]]) {
    world.answer = choosing(choices);
    await showStrandedDraft(drafts, stranded[0]!);
    left.push((await drafts.all()).map(({ id }) => id).toSorted());
  }
  expect([stranded.length, ...left]).toEqual([1, ["kept", "lost"], ["kept"]]);
});

it("an edit of a summary follows its file to a new name", async () => {
  const { gathered, session, disk, read, settle, shown } = await start();
  const page = await session();
  const base = (await gathered.change(page, {
    kind: "add",
    note: { ...noteSaying("Gist"), answers: "summary", audience: "personal" },
  }))!;
  disk.put(`${home}/Boats.md`, read(ownFile));
  disk.remove(ownFile);
  await settle();
  await gathered.change(page, { kind: "edit", id: base.id, base, fields: { body: "Gist, and more" } });
  expect(await shown()).toEqual(["Gist, and more"]);
});

it("progress follows a PDF to another title, and an edit to another session makes no request for that PDF", async () => {
  const { services, session, disk, settle } = await start();
  await services.paperProgress.change(await session(), [{ field: "done", key: "read:boats/2", value: true }]);
  await settle();
  disk.put(sessionFile, clubFiles[sessionFile].replace(boats, "That one from ATC"));
  await settle();
  expect(services.paperProgress.pathIn(await session()).done).toEqual(["read:boats/2"]);
  disk.requests.length = 0;
  disk.put("/club/sessions/spring/2-picnic.md", "---\nid: s2\nnumber: 2\ntitle: Picnic\n---\n");
  await settle();
  expect(disk.requests.filter((request) => request.endsWith("boats.pdf"))).toEqual([]);
});

it("a summary is shown on another session about its paper, and not on one that only cites the paper", async () => {
  const week = (number: number, role: string): string =>
    twoPapers.replace("s1", `s${number}`).replace("number: 1", `number: ${number}`).replace("primary", role);
  const { services, add } = await start({
    "/club/sessions/spring/2-again.md": week(2, "primary"),
    "/club/sessions/spring/3-gulls.md": week(3, "related"),
  });
  await add({ ...noteSaying("Gist"), answers: "summary", audience: "personal" });
  const summaries = ["s2", "s3"].map(async (id) => {
    const page = (await services.library.session(id))!;
    const sources = await findSources(services.notes, services.library, page, page.session.readings);
    return sources.flatMap(({ notes }) => notes.map(({ body }) => body));
  });
  expect(await Promise.all(summaries)).toEqual([["Gist"], []]);
});

it("a session does not take another's notes from a file that now has its name", async () => {
  const { add, disk, read, settle, shown } = await start({
    "/club/sessions/spring/2-picnic.md": "---\nid: s2\nnumber: 2\ntitle: Picnic\n---\n",
  });
  await add({ ...noteSaying("Mine"), audience: "personal" });
  for (const file of [ownFile, ownFile.replace(/md$/, "anchors.json")])
    disk.put(file, read(file).replaceAll("/s1", "/s2"));
  await settle();
  expect(await shown()).toEqual([]);
});

it("a paper does not take the notes of a removed paper from a file that has its name", async () => {
  const { services, where, disk, read, settle } = await start({ "/reader/lamps.pdf": pdfSaying("lamps") });
  const page = await openPdf(services, "/reader/lamps.pdf", { title: "Keeping the Lamps Lit", authors: [] });
  await page.add(highlight("n-1", page.reading, "the wick", "Mine"));
  const [file = ""] = where("Mine");
  const text = read(file).replace("pdfs/lamps", "pdfs/gone");
  for (const path of disk.paths.filter((each) => each.startsWith(file.replace(/md$/, "")))) disk.remove(path);
  disk.put(`${home}/pdfs/lamps.md`, text);
  await settle();
  expect(await services.notes.index.notesOf((await services.library.standalone())[0]!)).toEqual([]);
});

it("a session without readings keeps its summary", async () => {
  const { add, where } = await start({ [sessionFile]: clubFiles[sessionFile].replace(/readings: .*/, "readings: []") });
  await add({ ...noteSaying("My gist"), answers: "summary", audience: "personal" });
  expect(where("My gist")).toEqual([ownFile]);
});

it("a paper's own file is shown on the session's copy, and takes its imported notes with their pictures", async () => {
  const { services, gathered, session, shown, where, read, disk, settle } = await start({
    "/reader/mine.pdf": pdfSaying("mine"),
  });
  const page = await openPdf(services, "/reader/mine.pdf", { title: boats, authors: ["Ann Author"] });
  await page.add(highlight("n-1", page.reading, "the tide", "Mine"));
  const [file = ""] = where("Mine");
  disk.put(`${home}/papers/2027/Boats.md`, read(file));
  disk.remove(file);
  await settle();
  const imported = highlight("n-2", "boats", "the ebb", "![](../pictures/n-a.pasted.png)");
  await gathered.addAll(await session(), [{ ...imported, created: "", modified: "" }]);
  expect((await shown("boats")).toSorted()).toEqual(["![](../../pictures/n-a.pasted.png)", "Mine"]);
});

describe("a group's folder", () => {
  const note = (id: string, body: string): string => `### Note ^n-${id}\n\n${body}\n\n`;

  it("shows another member's public notes only, and only the reader's own once it is closed", async () => {
    const { shown, machine } = await start({
      [groupFile]: note("a", "Mine"),
      "/club/notes/spring/1-boats.bo.md": note("b", "Open") + note("c", "SECRET #private"),
    });
    expect(await shown()).toEqual(["Mine", "Open"]);
    const { notes, library } = await machine.open("/project");
    const closed = (await library.everywhere()).find(({ session }) => session.id === "s1")!;
    expect((await notes.index.notesOf(closed)).map(({ body }) => body)).toEqual(["Mine"]);
  });

  it("loses all of the reader's private notes when one of them is made personal", async () => {
    const text = note("a", "Open") + note("b", "SECRET one #private") + note("c", "SECRET two #private");
    const { edit, where, gathered, session } = await start({ [groupFile]: text });
    expect((await gathered.all(await session())).map(({ isExposed }) => isExposed)).toEqual([undefined, true, true]);
    await edit("n-b", { audience: "personal" });
    expect(["Open", "SECRET one", "SECRET two"].flatMap(where)).toEqual([groupFile, ownFile, ownFile]);
  });

  it("loses a note that is withheld only because of the text below it, when that note is made personal", async () => {
    const { edit, where } = await start({
      [groupFile]: `${note("a", "Open")}${note("b", "Doubtful")}---\n\n#private\n\nMore\n`,
    });
    await edit("n-b", { audience: "personal" });
    expect(["Open", "Doubtful"].flatMap(where)).toEqual([groupFile, ownFile]);
  });

  it.each(["Gist", "Gist #private"])(
    "loses the summary “%s” and a note on the paper when they are made personal",
    async (body) => {
      const { gathered, session, add, edit, where } = await start({ [groupFile]: `# Boats\n\n${body}\n` });
      const [summary] = await gathered.all(await session());
      await edit(summary!.id, { audience: "personal", body: `${body}, frankly` });
      await add(highlight("n-1", "boats", "the tide", "Cited"));
      await edit("n-1", { audience: "personal" });
      expect(["Gist", "frankly", "Cited"].flatMap(where)).toEqual([ownFile, ownFile, ownFile]);
    },
  );

  it("loses its copy of a note that is deleted, unless that copy says more", async () => {
    const { gathered, session, shown } = await start({
      [groupFile]: note("a", "Same") + note("b", "Short, and more"),
      [ownFile]: note("a", "Same") + note("b", "Short"),
    });
    for (const id of ["n-a", "n-b"]) await gathered.change(await session(), { kind: "delete", id });
    expect(await shown()).toEqual(["Short, and more"]);
  });

  it("gets no note until the reader has given a name, and no later note unasked", async () => {
    const { add, where } = await start({}, { sharingAs: undefined });
    await expect(add({ ...noteSaying("First"), audience: "group" })).rejects.toThrow("needs your name");
    world.answer = choosing([], { input: " ada " });
    await add({ ...noteSaying("Second", "n-2"), audience: "group" });
    await add(noteSaying("Third", "n-3"));
    expect(["First", "Second", "Third"].flatMap(where)).toEqual([groupFile, ownFile]);
  });

  it("loses the reader's notes on request, and no other member's", async () => {
    const theirs = "/club/notes/spring/1-boats.bo.md";
    const { services, session, where } = await start({
      [groupFile]: note("a", "First") + note("b", "Second"),
      [theirs]: note("c", "Theirs"),
      [ownFile]: note("d", "Personal"),
    });
    const entries = [await session()];
    expect(await countNotesInGroup(services.notes, entries)).toBe(2);
    await moveNotesOutOfGroup(services.notes, entries);
    expect(["First", "Second", "Personal", "Theirs"].flatMap(where)).toEqual([ownFile, ownFile, ownFile, theirs]);
  });

  it("gets no imported note, and an import adds each note once", async () => {
    const { gathered, session, where } = await start({ [groupFile]: note("a", "Shared") });
    const notes = ["a", "b"].map((id) => ({
      ...highlight(`n-${id}`, "boats", id, "Imported"),
      created: "",
      modified: "",
    }));
    const counts = [await gathered.addAll(await session(), notes), await gathered.addAll(await session(), notes)];
    expect([counts, where("Imported"), where("n-a")]).toEqual([[1, 0], [ownFile], [groupFile]]);
  });

  it("does not get a personal note whose deletion is undone", async () => {
    const { services, gathered, session, add, where } = await start();
    await services.library.noteFolders.setSharing(uriOf("/club"), { isShared: true, member: "ada" });
    await add({ ...noteSaying("SECRET"), audience: "personal" });
    await gathered.change(await session(), { kind: "delete", id: "n-1" });
    await add(noteSaying("SECRET"));
    await add(noteSaying("For all", "n-2"));
    expect([where("SECRET"), where("For all")]).toEqual([[ownFile], [groupFile]]);
  });

  it("gets no note from the text of another session on its paper", async () => {
    const { services, add, edit, where } = await start({
      "/club/sessions/spring/2-more.md": `${clubFiles[sessionFile].replace("s1", "s2").replace("number: 1", "number: 2")}\nMore words.\n`,
    });
    const target = { session: "", quote: { exact: "More words", prefix: "", suffix: "", start: 0 } };
    const onText = { ...highlight("n-1", "boats", "the tide", "SECRET"), target, audience: "personal" } as const;
    await add(onText, await services.library.session("spring/s2"));
    await expect(edit("n-1", { audience: "group" })).rejects.toThrow("stays personal");
    expect(where("SECRET")).toEqual([`${home}/spring (club)/2-more.md`]);
  });
});

it("a note on a session's text keeps its passage when the paper that it cites gets another id", async () => {
  const { add, disk, settle, gathered, session } = await start();
  const target = { session: "", quote: { exact: "Words", prefix: "", suffix: ".", start: 0 } };
  await add({ ...highlight("n-1", "boats", "the tide", "On the text"), target });
  await add(highlight("n-2", "boats", "the ebb", "On the paper"));
  disk.put(sessionFile, clubFiles[sessionFile].replace("id: boats", "id: harbour"));
  await settle();
  const notes = await gathered.all(await session());
  expect(
    notes.map(({ body, target: { quote }, citation }) => [body, quote?.exact ?? citation?.reading]).toSorted(),
  ).toEqual([
    ["On the paper", "harbour"],
    ["On the text", "Words"],
  ]);
});

it("a file that is put back where no watcher looks is found when the window regains the focus", async () => {
  const { add, disk, settle, shown, read } = await start();
  await add({ ...noteSaying("Mine"), audience: "personal" });
  const text = read(ownFile);
  disk.remove(ownFile);
  await settle();
  disk.put(`${home}/archive/Boats.md`, text, "unnoticed");
  const states = [];
  for (const focused of [false, true]) {
    events.focus.fire({ focused });
    await settle();
    states.push(await shown());
  }
  expect(states).toEqual([[], ["Mine"]]);
});

describe("a session that is made from a paper", () => {
  /** The paper's file has a note, and a property that was typed by hand. */
  async function startWithPaper(settings?: object, path = "/reader/lamps.pdf") {
    const club = await start({ [path]: pdfSaying("lamps") }, settings);
    const page = await openPdf(club.services, path, { title: "Keeping the Lamps Lit", authors: [] });
    await page.add(highlight("n-1", page.reading, "the wick", "Mine"));
    const [file = ""] = club.where("Mine");
    club.disk.put(file, club.read(file).replace(/^---\n/, "$&mood: typed\n"));
    const handOver = async (): Promise<readonly string[]> => {
      await club.settle();
      await handOverNotes(club.services, (await club.services.library.standalone())[0]!, await club.session());
      await club.settle();
      return club.shown();
    };
    return { ...club, file, handOver };
  }

  it("takes a personal file whole, and keeps it personal", async () => {
    const { handOver, where } = await startWithPaper();
    expect([await handOver(), where("Mine"), where("typed")]).toEqual([["Mine"], [ownFile], [ownFile]]);
  });

  it.each(["pdfs/Wicks.md", "archive/Keeping the Lamps Lit.md"])(
    "leaves a file at %s, where the reader put it",
    async (name) => {
      const { handOver, where, disk, file, read } = await startWithPaper();
      disk.put(`${home}/${name}`, read(file));
      disk.remove(file);
      expect([await handOver(), where("Mine")]).toEqual([["Mine"], [`${home}/${name}`]]);
    },
  );

  it("copies the notes from a folder that is no longer open, and leaves their file alone", async () => {
    const { handOver, where, file, read, machine, settle } = await startWithPaper();
    machine.settings["idsrg.notes.home"] = "/drive/notes";
    events.configuration.fire({ affectsConfiguration: () => true });
    await settle();
    const before = read(file);
    expect([await handOver(), where("typed"), read(file)]).toEqual([["Mine"], [file], before]);
  });

  it("takes each member's shared file under their name", async () => {
    const { handOver, where, disk } = await startWithPaper(sharingAs(""), "/club/lamps.pdf");
    disk.put("/club/notes/pdfs/lamps.bo.md", "## Note ^n-2\n\nTheirs\n");
    expect([await handOver(), where("Mine"), where("Theirs")]).toEqual([
      ["Mine", "Theirs"],
      [ownFile],
      ["/club/notes/spring/1-boats.bo.md"],
    ]);
  });

  it("copies the notes if their file cannot take the place of the session's own", async () => {
    const { handOver, where, add, file } = await startWithPaper();
    await add({ ...noteSaying("Earlier", "n-2"), audience: "personal" });
    expect([(await handOver()).toSorted(), where("Mine").toSorted(), world.messages.at(-1)]).toEqual([
      ["Earlier", "Mine"],
      [file, ownFile],
      expect.stringContaining("could not be moved"),
    ]);
  });
});

describe("the personal folder", () => {
  it.each<[string, Record<string, string>, string]>([
    ["/vault", { "/vault/Essays (old)/a.md": "" }, "/vault/IDSRG Notes"],
    ["/vault/IDSRG Notes", {}, "/vault/IDSRG Notes"],
    ["/vault", { "/vault/spring (club)/1-boats.anchors.json": "{}" }, "/vault"],
    ["/vault", { "/vault/classics/1-raft.md": "## Note ^n-1\n\nMine\n" }, "/vault"],
  ])("that is chosen as %s with %j is %s", async (path, files, expected) => {
    const { services, machine } = await start(files);
    world.answer = choosing([], { path });
    await chooseHomeFolder(services);
    expect([machine.settings["idsrg.notes.home"], world.messages]).toEqual([expected, []]);
  });

  it("cannot be chosen inside a group's", async () => {
    const { services, machine } = await start();
    world.answer = choosing([], { path: "/club/mine" });
    await expect(chooseHomeFolder(services)).rejects.toThrow("The group can read that folder");
    expect(machine.settings["idsrg.notes.home"]).toBe(home);
  });

  const question = "Where should your notes be kept?";
  it.each<[string, string | undefined, string, readonly string[], readonly unknown[], string]>([
    ["", "dev-container", "reading-progress.json", ["Choose"], [question], "/mounted/IDSRG Notes"],
    ["", "dev-container", "reading-progress.json", ["Keep"], [question], ""],
    ["", "dev-container", "reading-progress.json", [], [question], ""],
    ["", "dev-container", ".idsrg/kept-in-container", ["Choose"], [], ""],
    ["", "wsl", "reading-progress.json", ["Choose"], [], ""],
    [home, "dev-container", "reading-progress.json", ["Choose"], [], home],
    ["/club/mine", undefined, "Mine.md", [], [expect.stringContaining("The group can read")], "/club/mine"],
    ["${env:UNSET}/mine", undefined, "Mine.md", [], [expect.stringContaining("has no value")], "${env:UNSET}/mine"],
  ])(
    "%j on the host %s, with %s, is checked before a note (%j)",
    async (setting, remote, name, choices, asked, after) => {
      const { machine } = await start({ [`${home}/${name}`]: "" }, { "idsrg.notes.home": setting });
      const services = await machine.open("/club", remote);
      world.answer = choosing(choices, { path: "/mounted" });
      await checkHomeFolder(services);
      expect([world.messages, machine.settings["idsrg.notes.home"]]).toEqual([asked, after]);
    },
  );
});

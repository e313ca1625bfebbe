// Choosing a personal folder, and moving the notes there without losing or replacing anything.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { checkHomeFolder, chooseHomeFolder, offerMoveOnHomeChange } from "#programs/host/notes/home-folder";
import { libraryNotes } from "#programs/host/notes/library-notes";
import { copyPicture, moveFile, moveNoteFiles, removeIfCopied } from "#programs/host/notes/move-files";
import { countToMove } from "#programs/host/notes/move-home";
import { choosing, type Prompt } from "#test/support/stand-in/prompts";
import { window, workspace, world } from "#test/support/stand-in/vscode";
import {
  anchorsOf,
  boatsFile,
  home,
  lampsFile,
  openHomes,
  quote,
  type Reader,
  seasonFile,
  sessionFile,
  uri,
  vault,
} from "../fixtures/bare-homes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const picture = "pictures/n-shot.pasted.png";
const list = "pdfs/papers.json";
const boatsPair = [anchorsOf(boatsFile), boatsFile];
const lampsPair = [anchorsOf(lampsFile), lampsFile];
const retry = "To finish, choose the same personal folder again.";
const stayed = (reason: string): string => `1 notes file stayed in ${home}. ${retry} (${reason})`;
const listOf = (fields: object): string => JSON.stringify({ version: 1, papers: {}, ...fields });
const oil = { fingerprints: { oil: "1-oil" }, details: { oil: { title: "Oil" } } };

/** Returns the list to which each prompt is added. */
function answerWith(answer: string, path?: string): readonly Prompt[] {
  const prompts: Prompt[] = [];
  world.answer = (labels, prompt) => (prompts.push(prompt), choosing([answer], path ? { path } : {})(labels, prompt));
  return prompts;
}

/** Returns the details of the dialogs that the reader has to answer. */
async function choose({ services }: Reader, answer = "Move", path = "/vault") {
  const prompts = answerWith(answer, path);
  await chooseHomeFolder(services);
  return prompts.filter(({ kind }) => kind === "dialog").map(({ detail }) => detail);
}

async function withNoteOnBoats(body = "OLD", files: Record<string, string> = {}): Promise<Reader> {
  const reader = await openHomes(files);
  await reader.add(await reader.boats(), body);
  return reader;
}

/** Removes the only paper from My papers. Its notes stay. */
async function removePaper({ services: { library, standalonePapers } }: Reader): Promise<void> {
  await standalonePapers.remove((await library.standalone())[0]!.pdf!, true);
  await library.refreshPapers();
}

/** Deletes the former folder and the extension's storage. */
async function keepOnlyVault({ disk, reopen }: Reader): Promise<void> {
  for (const path of disk.paths) if (path.startsWith(home) || path.startsWith("/storage")) disk.remove(path);
  await reopen();
}

describe("the chosen folder", () => {
  it.each([
    ["gets a folder for the notes", "/vault", "Essay.md", vault],
    ["gets one although another program keeps anchors in it", "/vault", "Maps (old) 2/a.anchors.json", vault],
    ["gets one although a folder in it is named like a season's", "/vault", "Maps (old)/a.md", vault],
    ["is used as it is if it has the usual name", vault, "Essay.md", vault],
    ["is used as it is if it has notes on a group's sessions", "/vault", anchorsOf(boatsFile), "/vault"],
    ["is used as it is if it has a list of papers", "/vault", list, "/vault"],
  ])("%s", async (_, chosen, file, expected) => {
    const reader = await openHomes({ [`${chosen}/${file}`]: "{}", [`${chosen}/spring (club)/Essay.md`]: "Words." });
    expect(await choose(reader, "Move", chosen)).toEqual([]);
    expect([world.settings, world.messages]).toEqual([{ "idsrg.notes.home": expected }, []]);
  });

  it("gets the commentaries with their simulations, and none is written over", async () => {
    const reader = await openHomes({
      [`${home}/commentaries/boats.md`]: "## About the simulation tide",
      [`${home}/commentaries/tide.lab.ts`]: "Code",
      [`${home}/commentaries/oil.md`]: "Old",
      [`${vault}/commentaries/oil.md`]: "New",
    });
    await choose(reader);
    expect([home, vault].map((root) => reader.disk.textsUnder(`${root}/commentaries`))).toEqual([
      { "oil.md": "Old" },
      { "boats.md": "## About the simulation tide", "tide.lab.ts": "Code", "oil.md": "New" },
    ]);
    expect(reader.services.userLabs.fileOf("tide")?.path).toBe(`${vault}/commentaries/tide.lab.ts`);
    expect(world.messages).toContain(stayed("oil.md: The new folder has another commentary of this name."));
  });

  it("is picked among folders, starting beside the present one", async () => {
    const reader = await openHomes();
    const dialog = vi.spyOn(window, "showOpenDialog");
    await choose(reader, "Move", "");
    expect(dialog.mock.lastCall).toMatchObject([
      { canSelectFolders: true, canSelectFiles: false, defaultUri: { path: "/reader" } },
    ]);
  });

  it("is refused if the group can read it", async () => {
    await expect(choose(await openHomes(), "Move", "/club/mine")).rejects.toThrow("The group can read that folder.");
    expect(world.settings).toEqual({});
  });

  it.each([
    ["the choice of a folder is cancelled", "Move", "", {}],
    ["the move is cancelled", "Cancel", "/vault", {}],
    ["the reader leaves them", "Leave Them", "/vault", { "idsrg.notes.home": vault }],
  ])("gets no notes if %s", async (_, answer, path, settings) => {
    const reader = await withNoteOnBoats();
    await choose(reader, answer, path);
    expect([world.settings, reader.filesIn("/vault")]).toEqual([settings, []]);
    expect(await reader.wordsOn(await reader.boats())).toEqual({ [`${home}/${boatsFile}`]: ["OLD"] });
  });

  it.each([
    ["1 notes file", true, {}],
    ["a list of 1 paper", false, oil],
    ["1 notes file and a list of 1 paper", true, oil],
  ])("is offered %s", async (contents, hasNotes, papers) => {
    const reader = await openHomes({ [`${home}/${list}`]: listOf(papers) });
    if (hasNotes) await reader.add(await reader.boats(), "OLD");
    expect(await choose(reader, "Cancel")).toEqual([expect.stringContaining(`${home} holds ${contents}. `)]);
  });

  it("is offered nothing if it is a link to the present one", async () => {
    const reader = await withNoteOnBoats();
    reader.disk.symlink(vault, home);
    expect([await choose(reader), reader.filesIn(home)]).toEqual([[], boatsPair]);
  });

  it("is offered neither a group's files, nor another member's, nor the papers that it has", async () => {
    const reader = await openHomes({
      [`${home}/${boatsFile.replace(".md", ".Ada.md")}`]: "---\nidsrg: spring (club)/s1/Ada\n---\n\nAda's summary.\n",
      [`${home}/${list}`]: listOf(oil),
      [`${vault}/${list}`]: listOf(oil),
    });
    const boats = await reader.boats();
    await reader.add(boats, "SHARED", reader.services.notes.index.groupFilesOf(boats));
    for (const from of [home, "/club/notes"])
      expect(await countToMove(reader.services, { from: uri(from), to: uri(vault) })).toEqual({ files: 0, papers: 0 });
  });
});

describe("a folder that is typed into the setting", () => {
  const offer = "Your personal folder has changed, but your earlier notes have not moved.";
  const typed = "/drive/notes";
  const offers: Promise<void>[] = [];
  const settle = () => Promise.all(offers.splice(0));

  function watching(reader: Reader): Reader {
    const subscription = workspace.onDidChangeConfiguration(
      (event) => void offers.push(offerMoveOnHomeChange(reader.services, event)),
    );
    onTestFinished(() => void subscription.dispose());
    return reader;
  }

  async function type(reader: Reader, path: string): Promise<void> {
    await reader.setHome(path);
    await settle();
  }

  it("gets the notes once the reader has accepted the offer and confirmed the move", async () => {
    const reader = watching(await withNoteOnBoats());
    const prompts = answerWith("Move");
    await type(reader, typed);
    expect(prompts.slice(0, 2)).toMatchObject([{ kind: "notification", title: offer }, { kind: "dialog" }]);
    expect(await reader.wordsOn(await reader.boats())).toEqual({ [`${typed}/${boatsFile}`]: ["OLD"] });
  });

  it("gets nothing if the reader ignores the offer", async () => {
    const reader = watching(await withNoteOnBoats());
    await type(reader, typed);
    expect([world.messages, reader.filesIn(home)]).toEqual([[offer], boatsPair]);
  });

  it("gets nothing if the group can read it", async () => {
    const reader = watching(await withNoteOnBoats());
    answerWith("Move");
    await type(reader, "/club/mine");
    expect([reader.filesIn("/club/mine"), reader.filesIn(home)]).toEqual([[], boatsPair]);
    expect(world.messages.at(-1)).toContain("The group can read your personal notes");
  });

  it("is replaced by the path that the setting has when the reader accepts", async () => {
    const reader = watching(await withNoteOnBoats());
    const shown = Promise.withResolvers<void>();
    const click = Promise.withResolvers<string>();
    world.answer = () => (shown.resolve(), click.promise);
    await reader.setHome("/dri");
    await shown.promise;
    world.answer = (_, { kind }) => (kind === "dialog" ? "Move" : undefined);
    await reader.setHome(typed);
    click.resolve("Move Them…");
    await settle();
    expect(await reader.wordsOn(await reader.boats())).toEqual({ [`${typed}/${boatsFile}`]: ["OLD"] });
  });

  it("brings no offer if there are no notes", async () => {
    await type(watching(await openHomes()), typed);
    expect(world.messages).toEqual([]);
  });

  it("brings no offer in a window that is in the background", async () => {
    const reader = watching(await withNoteOnBoats());
    vi.spyOn(window.state, "focused", "get").mockReturnValue(false);
    await type(reader, typed);
    expect(world.messages).toEqual([]);
  });

  it("brings no second offer if the command has set it", async () => {
    const reader = watching(await withNoteOnBoats());
    await choose(reader, "Leave Them");
    await settle();
    expect(world.messages).not.toContain(offer);
  });
});

describe("a move", () => {
  it("takes everything that the reader needs, so that the former folder and the storage can be deleted", async () => {
    const reader = await withNoteOnBoats(`BOATS ![](../${picture})`, { [`${home}/${picture}`]: "PIXELS" });
    const { disk, filesIn } = reader;
    await reader.add(await reader.lamps(), "LAMPS");
    const before = disk.textsUnder(home);
    await choose(reader);
    expect(world.messages.at(-1)).toBe(`Your notes are now in ${vault}.`);
    expect([filesIn(home), filesIn(vault)]).toEqual([[list], [...lampsPair, list, picture, ...boatsPair]]);
    for (const file of [...lampsPair, picture, ...boatsPair])
      expect(reader.textOf(`${vault}/${file}`)).toBe(before[file]);
    await keepOnlyVault(reader);
    const { library, standalonePapers } = reader.services;
    expect(await reader.wordsOn((await library.standalone())[0]!)).toEqual({ [`${vault}/${lampsFile}`]: ["LAMPS"] });
    expect((await standalonePapers.known()).map(({ pdf }) => pdf?.file.path)).toEqual(["/reader/Harbour Lamps.pdf"]);
  });

  it("keeps the name that the reader has given a file, and takes the earlier versions of both files", async () => {
    const reader = await withNoteOnBoats();
    const renamed = `${home}/Rowing.md`;
    await reader.rename(`${home}/${boatsFile}`, renamed);
    await reader.reopen();
    await choose(reader);
    expect(await reader.wordsOn(await reader.boats())).toEqual({ [`${vault}/Rowing.md`]: ["OLD"] });
    const { versions } = reader.services;
    const historyOf = (path: string) => versions.list(versions.folderOf(uri(path)));
    for (const [from, to] of [
      [boatsFile, "Rowing.md"],
      [anchorsOf(boatsFile), "Rowing.anchors.json"],
    ])
      expect(await historyOf(`${vault}/${to}`)).toContainEqual((await historyOf(`${home}/${from}`))[0]);
  });

  it.each([
    ["inside", `${home}/Newer/IDSRG Notes`],
    ["around", "/reader"],
  ])("can go to a folder %s the former one", async (_, to) => {
    const files = { [`${home}/${picture}`]: "PIXELS", [`${to}/${list}`]: listOf({}), [`${to}/map.png`]: "MAP" };
    const reader = await withNoteOnBoats(`OLD ![](../${picture}) ![[map.png]]`, files);
    await choose(reader, "Move", to);
    expect(reader.filesIn("/reader")).toEqual(
      ["map.png", list, picture, ...boatsPair].map((file) => `${to}/${file}`.slice("/reader/".length)),
    );
  });

  it("leaves a file that the reader has already put in a new folder inside the former one", async () => {
    const reader = await withNoteOnBoats();
    const to = `${home}/Newer`;
    for (const file of boatsPair) await reader.rename(`${home}/${file}`, `${to}/${file}`);
    await reader.reopen();
    expect([await choose(reader, "Move", to), reader.filesIn(to)]).toEqual([[], boatsPair]);
  });

  it("stops when it is cancelled, and can be finished later", async () => {
    const reader = await withNoteOnBoats("BOATS", { [`${home}/${picture}`]: "PIXELS" });
    await reader.add(await reader.lamps(), "LAMPS");
    const cancelAt = async (percent: number) => {
      let done = 0;
      const token = {
        get isCancellationRequested() {
          return done >= percent;
        },
      };
      const progress = { report: ({ increment }: { increment: number }) => (done += increment) };
      vi.spyOn(window, "withProgress").mockImplementationOnce((options, task) =>
        task(progress, "cancellable" in options && options.cancellable ? token : {}),
      );
      await choose(reader);
      return [done, world.messages.at(-1), reader.filesIn(home).length, reader.filesIn(vault).length];
    };
    expect(await cancelAt(0)).toEqual([0, `2 notes files stayed in ${home}. ${retry}`, 6, 1]);
    expect(await cancelAt(50)).toEqual([50, `1 notes file stayed in ${home}. ${retry}`, 4, 4]);
    expect(await cancelAt(Infinity)).toEqual([100, `Your notes are now in ${vault}.`, 1, 6]);
  });

  it("reports where the notes are if it cannot start", async () => {
    const reader = await withNoteOnBoats("OLD", { [`${home}/${picture}`]: "PIXELS" });
    reader.disk.readOnly.push(vault);
    await expect(choose(reader)).rejects.toThrow(`Your notes are still in ${home}. ${retry} (NoPermissions`);
    expect(reader.filesIn(home)).toEqual([picture, ...boatsPair]);
  });

  it("leaves a file with unsaved changes, and the pictures that those may show", async () => {
    const reader = await withNoteOnBoats("OLD", { [`${home}/${picture}`]: "PIXELS" });
    const text = `${reader.textOf(`${home}/${boatsFile}`)}\n![](../${picture})\n`;
    const unsaved = { isDirty: true, uri: uri(`${home}/${boatsFile}`), getText: () => text };
    Object.assign(workspace, { textDocuments: [unsaved] });
    await choose(reader);
    expect(world.messages.at(-1)).toBe(stayed("1-boats.md: It has unsaved changes."));
    expect(reader.filesIn(home)).toEqual([picture, ...boatsPair]);
  });

  it("merges a file's conflict copy into it first, and leaves the group's copies alone", async () => {
    const reader = await withNoteOnBoats();
    const boats = await reader.boats();
    await reader.add(boats, "SHARED", reader.services.notes.index.groupFilesOf(boats));
    for (const file of [`${home}/${boatsFile}`, "/club/notes/spring/1-boats.md"])
      reader.disk.put(
        file.replace(".md", " (conflicted copy 2027-01-05).md"),
        reader.textOf(file).replace(/OLD|SHARED/, "$& and more"),
      );
    await reader.reopen();
    const club = reader.disk.textsUnder("/club");
    await choose(reader);
    expect(reader.textOf(`${vault}/${boatsFile}`)).toContain("OLD and more");
    expect([reader.filesIn(home), reader.disk.textsUnder("/club")]).toEqual([[], club]);
  });
});

describe("a file that both folders have", () => {
  async function withTwoFiles(between?: (reader: Reader) => void): Promise<Reader> {
    const reader = await withNoteOnBoats();
    between?.(reader);
    await reader.setHome(vault);
    await reader.add(await reader.boats(), "NEW");
    return reader;
  }

  it("is merged with its anchors, and no other file joins it", async () => {
    const reader = await withTwoFiles();
    await reader.setHome(home);
    await reader.add(await reader.lamps(), "LAMPS");
    const former = reader.textOf(`${home}/${boatsFile}`);
    await choose(reader);
    expect(world.messages.at(-1)).toBe(
      `Your notes are now in ${vault}. 1 file merged. The former text is kept in “.merged”.`,
    );
    expect([reader.filesIn(home), reader.filesIn(vault)]).toEqual([[list], [...lampsPair, list, ...boatsPair]]);
    expect(Object.values(reader.disk.textsUnder(`${vault}/.merged`))).toContain(former);
    const notes = await reader.services.notes.index.notesOf(await reader.boats());
    expect(Object.fromEntries(notes.map(({ body, target }) => [body, target.quote]))).toEqual({
      OLD: quote,
      NEW: quote,
    });
  });

  it("is merged although its session has been removed", async () => {
    const reader = await withTwoFiles();
    reader.disk.remove(sessionFile);
    await reader.reopen();
    await choose(reader);
    expect([reader.filesIn(home), reader.filesIn(vault)]).toEqual([[], boatsPair]);
    expect(reader.textOf(`${vault}/${boatsFile}`)).toContain("OLD");
  });

  it("is merged although the season's folder has had two names", async () => {
    const reader = await withTwoFiles(({ disk }) =>
      disk.put(seasonFile, "---\nid: spring\nuid: 0123456789abcdef\ntitle: Spring\n---\n"),
    );
    await choose(reader);
    expect(await reader.wordsOn(await reader.boats())).toEqual({
      [`${vault}/${reader.filesIn(vault)[1]}`]: ["NEW", "OLD"],
    });
  });

  it.each([boatsFile, "spring (club)"])("is not merged into itself through a link at “%s”", async (path) => {
    const reader = await withNoteOnBoats();
    const before = reader.disk.textsUnder(home);
    reader.disk.symlink(`${vault}/${path}`, `${home}/${path}`);
    await choose(reader);
    expect(world.messages.at(-1)).toBe(stayed("1-boats.md: The new folder has a link in its place."));
    expect(reader.disk.textsUnder(home)).toEqual(before);
  });
});

describe("a name that is in use in the new folder", () => {
  const anchors = (id: string): string => JSON.stringify({ version: 1, id, notes: {} });
  // Only the file's own extension may be numbered.
  const to = "/vault.md/IDSRG Notes";

  it.each([
    ["by an essay is numbered", "1-boats.md", "An essay.", "1-boats 2.md"],
    ["by another file's anchors is numbered", "1-boats.anchors.json", anchors("spring (club)/s9"), "1-boats 2.md"],
    [
      "by the anchors of an interrupted move is kept",
      "1-boats.anchors.json",
      anchors("spring (club)/s1"),
      "1-boats.md",
    ],
  ])("%s", async (_, name, text, expected) => {
    const taken = `spring (club)/${name}`;
    const file = `spring (club)/${expected}`;
    const reader = await withNoteOnBoats("OLD", { [`${to}/${taken}`]: text });
    const before = reader.disk.textsUnder(home);
    await choose(reader, "Move", to);
    expect(reader.disk.textsUnder(to)).toEqual({
      [taken]: text,
      [file]: before[boatsFile],
      [anchorsOf(file)]: before[anchorsOf(boatsFile)],
    });
  });

  it.each(["SKETCh", "SKETCH 2"])("by another picture, “%s”, keeps the note with its own", async (other) => {
    const files = { [`${home}/sketch.png`]: "SKETCH", [`${vault}/sketch.png`]: other };
    const reader = await withNoteOnBoats("OLD ![[sketch.png]]", files);
    await choose(reader);
    expect(world.messages.at(-1)).toBe(stayed("1-boats.md: The new folder has another picture named “sketch.png”."));
    expect(reader.filesIn(home)).toEqual(["sketch.png", ...boatsPair]);
    expect(reader.disk.textsUnder(vault)).toEqual({ "sketch.png": other });
  });

  it.each([
    ["is listed", { details: { "harbour-lamps": { title: "Oil" } } }],
    ["has been removed from the list", {}],
  ])("by another PDF that %s keeps the two papers apart", async (_, fields) => {
    const other = listOf({ fingerprints: { "harbour-lamps": "1-other" }, ...fields });
    const reader = await openHomes();
    await reader.add(await reader.lamps(), "LAMPS");
    reader.disk.put(`${vault}/${list}`, other);
    await choose(reader);
    expect(reader.disk.textsUnder(vault)).toEqual({ [list]: other });
    expect(world.messages.at(-1)).toBe(stayed("Harbour Lamps.md: The new folder has another PDF of this name."));
  });

  it("by another PDF does not hold up a session that has the same id", async () => {
    const listWith = (title: string) => listOf({ fingerprints: { s1: `1-${title}` }, details: { s1: { title } } });
    const files = { [`${home}/${list}`]: listWith("Oil"), [`${vault}/${list}`]: listWith("Wicks") };
    const reader = await withNoteOnBoats("OLD", files);
    await choose(reader);
    expect(reader.filesIn(vault)).toEqual([list, ...boatsPair]);
  });

  it("by another PDF keeps a removed paper's notes from it", async () => {
    const other = listOf({
      fingerprints: { "harbour-lamps": "1-oil" },
      details: { "harbour-lamps": { title: "Oil" } },
    });
    const reader = await openHomes({ [`${vault}/${list}`]: other });
    await reader.add(await reader.lamps(), "LAMPS");
    await removePaper(reader);
    await choose(reader);
    expect(reader.disk.textsUnder(vault)).toEqual({ [list]: other });
    expect(world.messages.at(-1)).toBe(stayed("Harbour Lamps.md: The new folder has another PDF of this name."));
  });
});

describe("an id with notes in the former folder", () => {
  type State = "listed" | "removed" | "absent";

  // The last column is what the new folder knows by itself afterwards: whose id it is, and whether that is listed.
  it.each<[State, State, "the same" | "another" | "no", "move" | "stay", string[]]>([
    ["listed", "listed", "the same", "move", ["lamps listed"]],
    ["listed", "listed", "another", "stay", ["oil listed"]],
    ["listed", "removed", "the same", "move", ["lamps listed"]],
    ["listed", "removed", "another", "stay", ["oil removed"]],
    ["listed", "absent", "no", "move", ["lamps listed"]],
    ["removed", "listed", "the same", "move", ["lamps listed"]],
    ["removed", "listed", "another", "stay", ["oil listed"]],
    ["removed", "removed", "the same", "move", ["lamps removed"]],
    ["removed", "removed", "another", "stay", ["oil removed"]],
    ["removed", "absent", "no", "move", ["lamps removed"]],
    // In a folder whose list is lost, the id means whichever paper another folder has for it.
    ["absent", "listed", "the same", "move", ["lamps listed"]],
    ["absent", "listed", "another", "move", ["oil listed"]],
    ["absent", "removed", "the same", "move", ["lamps removed"]],
    ["absent", "removed", "another", "move", ["oil removed"]],
    ["absent", "absent", "no", "move", []],
  ])("%s there, and %s in the new one with %s PDF: the notes %s", async (former, present, pdf, outcome, expected) => {
    const reader = await openHomes();
    const lamps = await reader.lamps();
    const { id, fingerprint } = lamps.pdf!;
    await reader.add(lamps, "LAMPS");
    if (former !== "listed") await removePaper(reader);
    if (former === "absent") reader.disk.remove(`${home}/${list}`);
    const fingerprints = { [id]: pdf === "another" ? "1-oil" : fingerprint };
    const details = present === "listed" ? { [id]: { title: "Theirs" } } : {};
    if (present !== "absent") reader.disk.put(`${vault}/${list}`, listOf({ fingerprints, details }));
    await reader.reopen();
    await choose(reader);
    const [folder, message] =
      outcome === "move"
        ? [vault, `Your notes are now in ${vault}.`]
        : [home, stayed("Harbour Lamps.md: The new folder has another PDF of this name.")];
    expect(world.messages.at(-1)).toBe(message);
    expect(reader.disk.paths.filter((path) => path.endsWith(lampsFile))).toEqual([`${folder}/${lampsFile}`]);
    const { sessions, unmatched } = await libraryNotes(reader.services.notes, reader.services.library);
    expect([...sessions, ...unmatched].flatMap(({ notes }) => notes.map(({ body }) => body))).toEqual(["LAMPS"]);
    await keepOnlyVault(reader);
    const known = (await reader.services.standalonePapers.known()).map(
      (paper) => `${paper.fingerprint === fingerprint ? "lamps" : "oil"} ${paper.isInMyPapers ? "listed" : "removed"}`,
    );
    expect(known).toEqual(expected);
  });
});

describe("the pictures in the former folder", () => {
  it("are copied if they are ours or a note shows them, and removed only if ours and unused", async () => {
    const ours = ["draft", "shot", "used"].map((id) => `pictures/n-${id}.pasted.png`);
    const reader = await withNoteOnBoats(`OLD ![](../${picture}) ![[sketch.png]] ![](gone.png) ![](../../map.png)`, {
      ...Object.fromEntries([...ours, "pictures/holiday.png", "sketch.png"].map((file) => [`${home}/${file}`, file])),
      [`${home}/Diary.MD`]: "![[n-used.pasted.png]]",
      "/reader/.obsidian/app.json": "{}",
      "/reader/map.png": "Outside the folder",
    });
    await choose(reader);
    expect(reader.filesIn(vault)).toEqual([...ours, "sketch.png", ...boatsPair]);
    expect(reader.filesIn(home)).toEqual(["Diary.MD", "pictures/holiday.png", ours[2], "sketch.png"]);
  });

  it.each(["pictures", picture])("stay if “%s” in the new folder is a link to them", async (path) => {
    const reader = await withNoteOnBoats(`OLD ![](../${picture})`, { [`${home}/${picture}`]: "PIXELS" });
    reader.disk.symlink(`${vault}/${path}`, `${home}/${path}`);
    await choose(reader);
    expect(reader.disk.textsUnder(home)).toEqual({ [picture]: "PIXELS" });
  });
});

describe("the lists of papers", () => {
  const linksIn = async ({ services }: Reader, index: string) =>
    Object.fromEntries(
      [...(await services.paperIndexes.links(uri(index)))].map(([id, [link]]) => [id, link?.file.path]),
    );

  it("give the new folder a paper that has no PDF, and keep those that it has", async () => {
    const wicks = { details: { wicks: { title: "Wicks" } } };
    const reader = await openHomes({ [`${home}/${list}`]: listOf(oil), [`${vault}/${list}`]: listOf(wicks) });
    await choose(reader);
    expect(JSON.parse(reader.textOf(`${vault}/${list}`))).toEqual(
      JSON.parse(listOf({ ...oil, details: { ...oil.details, ...wicks.details } })),
    );
  });

  it("give it a paper of which only the details are known", async () => {
    const reader = await openHomes({ [`${home}/${list}`]: listOf({ details: oil.details }) });
    await choose(reader);
    expect(JSON.parse(reader.textOf(`${vault}/${list}`))).toMatchObject({ details: oil.details });
  });

  it("still agree on a paper whose PDF has been replaced by another version", async () => {
    const reader = await openHomes();
    await reader.add(await reader.lamps(), "LAMPS");
    reader.disk.put("/reader/final.pdf", "%PDF-1.4 The final version");
    await reader.services.paperIndexes.link(uri(`${home}/${list}`), "harbour-lamps", uri("/reader/final.pdf"));
    await choose(reader);
    const papers = await reader.services.library.standalone();
    expect(await Promise.all(papers.map(reader.wordsOn))).toEqual([{ [`${vault}/${lampsFile}`]: ["LAMPS"] }]);
    expect(await linksIn(reader, `${vault}/${list}`)).toEqual({ "harbour-lamps": "/reader/final.pdf" });
  });

  it("leave the progress on a paper that was once removed there under the same folder", async () => {
    const reader = await openHomes();
    const { id, fingerprint } = (await reader.lamps()).pdf!;
    reader.disk.put(`${vault}/${list}`, listOf({ fingerprints: { [id]: fingerprint } }));
    await choose(reader);
    const roots = (await reader.services.library.standalone()).map(({ pdf }) => pdf?.roots[0]);
    expect(roots).toEqual([encodeURI(`file://${vault}`)]);
  });

  it("give it a paper that was once removed there", async () => {
    const reader = await openHomes();
    const { id, fingerprint } = (await reader.lamps()).pdf!;
    reader.disk.put(`${vault}/${list}`, listOf({ fingerprints: { [id]: fingerprint } }));
    expect(await choose(reader)).toEqual([expect.stringContaining("holds a list of 1 paper.")]);
    await keepOnlyVault(reader);
    expect((await reader.services.library.standalone()).map(({ session }) => session.title)).toEqual(["Harbour Lamps"]);
    expect(await linksIn(reader, `${vault}/${list}`)).toEqual({ [id]: "/reader/Harbour Lamps.pdf" });
  });

  it("give it the PDFs that are attached to sessions, unless it has its own", async () => {
    const index = "spring (club)/papers.json";
    const reader = await withNoteOnBoats("OLD", {
      [`${home}/${index}`]: listOf({ papers: { oars: "file:///old/oars.pdf", sails: "file:///old/sails.pdf" } }),
      [`${vault}/${index}`]: listOf({ papers: { sails: "file:///new/sails.pdf" } }),
    });
    await choose(reader);
    expect(await linksIn(reader, `${vault}/${index}`)).toEqual({ oars: "/old/oars.pdf", sails: "/new/sails.pdf" });
  });

  it("are not copied if they are damaged, or belong to another program", async () => {
    const files = { [`${home}/${list}`]: "{ torn", [`${home}/Thesis/papers.json`]: listOf(oil) };
    const reader = await withNoteOnBoats("OLD", files);
    await choose(reader);
    expect(reader.filesIn(vault)).toEqual(boatsPair);
  });
});

describe("before the first personal note", () => {
  const check = async (reader: Reader, answer: string, path = "/vault") => {
    const prompts = answerWith(answer, path);
    await checkHomeFolder(reader.services);
    await vi.advanceTimersByTimeAsync(0);
    return prompts;
  };
  const progress = { [`${home}/reading-progress.json`]: "{}" };

  it.each([
    ["/club/mine", "The group can read your personal notes, because /club/mine is inside its folder."],
    ["$NO_SUCH/notes", `$NO_SUCH in the setting idsrg.notes.home has no value, so your notes are saved in ${home}.`],
  ])("the setting %s gets a warning, which offers another folder", async (setting, warning) => {
    const reader = await openHomes({}, { "idsrg.notes.home": setting });
    await check(reader, "Dismiss");
    expect([world.messages, world.settings]).toEqual([[warning], { "idsrg.notes.home": setting }]);
    await check(reader, "Choose");
    expect(world.settings).toEqual({ "idsrg.notes.home": vault });
  });

  it("a reader in a container is told that a rebuild deletes the notes, and may choose another folder", async () => {
    const reader = await openHomes(progress);
    world.remoteName = "dev-container";
    const detail = expect.stringContaining(`${home}, which is deleted when the container is rebuilt`);
    for (const answer of ["Dismiss", "Dismiss"])
      expect(await check(reader, answer)).toMatchObject([{ kind: "dialog", detail }]);
    await check(reader, "Choose", "/club/mine");
    expect([world.messages.at(-1), world.settings]).toEqual([expect.stringContaining("group can read that"), {}]);
    await check(reader, "Choose");
    expect(world.settings).toEqual({ "idsrg.notes.home": vault });
  });

  it("a reader who has chosen to keep their notes in the container is not asked again", async () => {
    const reader = await openHomes(progress);
    world.remoteName = "dev-container";
    await check(reader, "Keep Them");
    await reader.reopen();
    expect(await check(reader, "Choose")).toEqual([]);
  });

  it.each([
    ["on their own computer", undefined, {}, {}],
    ["on a lasting remote host", "ssh-remote", {}, {}],
    ["who has chosen a folder in a container", "codespaces", {}, { "idsrg.notes.home": vault }],
  ])("a reader %s is not asked", async (_, remoteName, files, settings) => {
    const reader = await openHomes(files, settings);
    world.remoteName = remoteName;
    expect(await check(reader, "Choose")).toEqual([]);
  });
});

describe("a single step", () => {
  const pairAt = (file: string) => ({ markdown: uri(file), anchors: uri(anchorsOf(file)) });

  it("never replaces a file that has any content", async () => {
    const { disk, services } = await openHomes({ "/a/one.md": "ONE", "/a/other.md": "OTHER", "/a/empty.md": "" });
    const { files } = services;
    await expect(moveFile(files, uri("/a/one.md"), uri("/a/other.md"))).rejects.toThrow("FileExists");
    expect(await files.read(uri("/a/empty.md"))).toBe("");
    await moveFile(files, uri("/a/one.md"), uri("/a/empty.md"));
    expect(disk.textsUnder("/a")).toEqual({ "other.md": "OTHER", "empty.md": "ONE" });
    expect(await files.read(uri("/a/empty.md"))).toBe("ONE");
  });

  it("leaves the anchors beside notes that have arrived, although their move reports a failure", async () => {
    const { disk, services } = await withNoteOnBoats();
    const before = disk.textsUnder(home);
    const rename = disk.rename.bind(disk);
    vi.spyOn(disk, "rename").mockImplementation(async (from, to, options) => {
      await rename(from, to, options);
      if (from.path.endsWith(".md")) throw new Error("The connection was lost.");
    });
    const [from, to] = [pairAt(`${home}/${boatsFile}`), pairAt(`${vault}/${boatsFile}`)];
    await expect(moveNoteFiles(services.files, from, to, "spring (club)/s1")).rejects.toThrow("connection");
    expect(disk.textsUnder(vault)).toEqual(before);
  });

  it("leaves the anchors with their session if their notes cannot be given to another", async () => {
    const { disk, services } = await withNoteOnBoats();
    const before = disk.textsUnder(home);
    const pair = pairAt(`${home}/${boatsFile}`);
    disk.readOnly.push(`${home}/${boatsFile}`);
    await expect(moveNoteFiles(services.files, pair, pair, "spring (club)/s2")).rejects.toThrow("NoPermissions");
    expect(disk.textsUnder(home)).toEqual(before);
  });

  it("gives both files to another session where they are", async () => {
    const { disk, services } = await withNoteOnBoats();
    const before = disk.textsUnder(home);
    const pair = pairAt(`${home}/${boatsFile}`);
    await moveNoteFiles(services.files, pair, pair, "spring (club)/s2");
    expect(disk.textsUnder(home)).toEqual(
      Object.fromEntries(boatsPair.map((file) => [file, before[file]!.replace("(club)/s1", "(club)/s2")])),
    );
  });

  it("gives a file that was written by hand no anchors", async () => {
    const { disk, services } = await openHomes({ "/a/one.md": "ONE" });
    await moveNoteFiles(services.files, pairAt("/a/one.md"), pairAt("/a/other.md"), "spring/s1");
    expect(disk.textsUnder("/a")).toEqual({ "other.md": expect.stringContaining("ONE") });
  });

  it("touches neither pair if another file has the name", async () => {
    const { disk, services } = await withNoteOnBoats("OLD", { "/a/other.md": "OTHER", "/a/other.anchors.json": "{}" });
    const before = [home, "/a"].map((folder) => disk.textsUnder(folder));
    const move = moveNoteFiles(services.files, pairAt(`${home}/${boatsFile}`), pairAt("/a/other.md"), "spring/s1");
    await expect(move).rejects.toThrow("“other.md” already exists.");
    expect([home, "/a"].map((folder) => disk.textsUnder(folder))).toEqual(before);
  });

  it.each([
    ["takes away the anchors that it has brought", {}],
    ["leaves the anchors that were there already", { "/a/other.anchors.json": '{ "version": 1, "notes": {} }' }],
  ])("%s if their notes cannot follow", async (_, files) => {
    const { disk, services } = await withNoteOnBoats("OLD", files);
    const before = disk.textsUnder(home);
    disk.readOnly.push("/a/other.md");
    const move = moveNoteFiles(services.files, pairAt(`${home}/${boatsFile}`), pairAt("/a/other.md"), "spring/s1");
    await expect(move).rejects.toThrow("NoPermissions");
    expect(disk.paths.filter((path) => path.startsWith("/a/"))).toEqual(Object.keys(files));
    expect(disk.textsUnder(home)).toEqual(before);
  });

  it("never leaves half a picture under its name, or removes one for a copy that differs", async () => {
    const { disk } = await openHomes({ "/a/one.png": "ALL THE PIXELS", "/a/other.png": "OTHER" });
    disk.beforeRequest = (request) => {
      if (request.startsWith("finish")) throw new Error("The disk is full.");
    };
    await expect(copyPicture(uri("/a/one.png"), uri("/b/one.png"))).rejects.toThrow("The disk is full.");
    await removeIfCopied(uri("/a/one.png"), uri("/a/other.png"));
    expect(disk.paths.filter((path) => path.endsWith("one.png"))).toEqual(["/a/one.png"]);
  });
});

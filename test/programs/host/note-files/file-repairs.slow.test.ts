// What the reader is asked about a notes file that is missing, copied, in conflict or short of a note, and what each
// answer writes.
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { FileTroubles } from "#programs/host/notes/file-troubles";
import { pathToPictures, readPicture, withdrawUnusedPictures } from "#programs/host/notes/note-pictures";
import { findPicture } from "#programs/host/notes/shown-pictures";
import { Uri } from "#test/support/stand-in/basics";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { openBareStore } from "../fixtures/bare-store";
import { secret, targets } from "../fixtures/harbour-notes";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterAll(() => void vi.useRealTimers());

const uri = (path: string) => Uri.file(path);

/** Starts with the notes "First" and "Second" in one folder's file. */
async function start(folder: "personal" | "group" = "personal") {
  const { disk, cache, store, entry, files, close } = openBareStore();
  onTestFinished(close);
  const pair = files[folder];
  const add = (id: string, body: string) =>
    store.change(entry, pair, {
      kind: "add",
      note: { id, kind: "note", done: false, target: targets["public words"], body },
    });
  await add("n-1", "First");
  await add("n-2", "Second");
  const path = pair.markdown.path;
  const textAt = (file = path): string | undefined => disk.textsUnder("")[file.slice(1)];
  let { troubles } = store;
  const settle = async (): Promise<void> => {
    await vi.advanceTimersByTimeAsync(5000);
    await troubles.report(entry);
    await vi.advanceTimersByTimeAsync(5000);
  };
  await settle();
  Object.assign(world, { opened: [] });
  return {
    disk,
    add,
    path,
    textAt,
    written: textAt()!,
    store,
    entry,
    files,
    /** Forgets what has been reported, as a new window does. */
    reload: () => void (troubles = new FileTroubles(store, cache)),
    /** Answers the prompts that the state of the files now causes, and returns their messages. */
    answer: async (choices: readonly string[], chosen?: string): Promise<readonly string[]> => {
      world.answer = choosing(choices, chosen === undefined ? {} : { path: chosen });
      await settle();
      return world.messages.splice(0);
    },
    bodies: async () => (await store.index.notesOf(entry)).map(({ body }) => body).toSorted(),
  };
}

describe("a missing file", () => {
  async function lose(folder?: "group", to = "/trash/Mine.md", edit = (text: string) => text) {
    const opened = await start(folder);
    opened.disk.put(to, edit(opened.written));
    opened.disk.remove(opened.path);
    return opened;
  }

  it("is reported once, and stops a save until the reader starts a new file", async () => {
    const { answer, add, bodies } = await lose();
    expect([await answer([]), await answer([])]).toEqual([
      [expect.stringMatching(/2 notes .*last seen as “9-test.md”/)],
      [],
    ]);
    await expect(add("n-3", "Third")).rejects.toThrow("is missing");
    world.answer = choosing(["Start a New File"]);
    await add("n-3", "Third");
    expect(await bodies()).toEqual(["Third"]);
  });

  it("is not replaced if it returns while the reader is being asked", async () => {
    const { add, disk, path, written, bodies } = await lose();
    world.answer = async (labels) => {
      disk.put(path, written);
      await vi.advanceTimersByTimeAsync(5000);
      return labels.at(-1);
    };
    await add("n-3", "Third");
    expect(await bodies()).toEqual(["First", "Second", "Third"]);
  });

  it("is not replaced by a new file if it has returned unnoticed", async () => {
    const { add, disk, path, written, bodies } = await lose();
    world.answer = async (labels) => {
      disk.put(path, written, "unnoticed");
      return labels.at(-1);
    };
    await add("n-3", "Third");
    expect(await bodies()).toEqual(["First", "Second", "Third"]);
  });

  it.each([
    [undefined, "/reader/spring/Mine.md"],
    ["group" as const, "/club/spring/9-test.md"],
  ])("of the %s folder is moved back to %s", async (folder, place) => {
    const { answer, bodies, textAt, written } = await lose(folder);
    await answer(["Locate", "Move It Back"], "/trash/Mine.md");
    expect([await bodies(), textAt(place), textAt("/trash/Mine.md")]).toEqual([
      ["First", "Second"],
      written,
      undefined,
    ]);
  });

  it.each(["/trash/.Mine.md", "/reader/archive/.Mine.md"])("gives up the hidden name of %s", async (hidden) => {
    const { answer, bodies, textAt, written } = await lose(undefined, hidden);
    await answer(["Locate", "Move It Back"], hidden);
    expect([await bodies(), textAt(), textAt(hidden)]).toEqual([["First", "Second"], written, undefined]);
  });

  it("is adopted where it is, if the reader locates it in the notes folder", async () => {
    const { answer, bodies, textAt } = await lose(undefined, "/reader/archive/Mine.md", () => "# Mine\n\nRewritten\n");
    expect(await answer(["Locate"], "/reader/archive/Mine.md")).toHaveLength(1);
    expect([await bodies(), textAt()]).toEqual([["Rewritten"], undefined]);
  });

  it("of the personal folder is taken back although it is private", async () => {
    const { answer, bodies } = await lose(undefined, undefined, (text) => text.replace("---\n", "$&tags: [private]\n"));
    await answer(["Locate", "Move It Back"], "/trash/Mine.md");
    expect(await bodies()).toEqual(["First", "Second"]);
  });

  it.each([
    ["notes", "its notes", 0],
    ["notes", "other notes", 1],
    ["a summary", "its name", 0],
    ["a summary", "another name", 1],
  ])(
    "with %s, when another personal folder has a file with %s, is reported %i times",
    async (content, found, count) => {
      const { disk, cache, store, entry, files, close } = openBareStore();
      onTestFinished(close);
      const note = { id: "n-1", kind: "note", done: false, target: targets["the session"], body: "Mine" } as const;
      const answers = content === "notes" ? undefined : "summary";
      await store.change(entry, files.former, { kind: "add", note: { ...note, answers } });
      const text = disk.textsUnder("/former/spring")["9-test.md"]!;
      disk.remove(files.former.markdown.path);
      const name = found === "its name" ? "9-test" : "Mine";
      disk.put(`/reader/spring/${name}.md`, found === "other notes" ? text.replaceAll("n-1", "n-2") : text);
      await cache.revalidate();
      await vi.advanceTimersByTimeAsync(5000);
      expect((await store.index.troublesOf(entry)).missing).toHaveLength(count);
    },
  );

  it("is not reported if it is another member's, or if only spare anchors are left of a move", async () => {
    const { disk, answer, textAt, path } = await start("group");
    const anchors = textAt(path.replace(/md$/, "anchors.json"))!;
    disk.put("/club/spring/Earlier.anchors.json", anchors);
    disk.put("/club/spring/9-test.bo.anchors.json", anchors.replace("spring/s9", "$&/bo").replaceAll('"n-', '"n-bo'));
    expect(await answer([])).toEqual([]);
  });

  it.each<[string, readonly string[], (text: string) => string, RegExp]>([
    ["the reader declines", ["Locate"], (text) => text, /^Move “Mine.md” back/],
    [
      "it is another session's",
      ["Locate", "Move"],
      (text) => text.replace(/idsrg: .*/, 'idsrg: "autumn/s1"'),
      /another notes file/,
    ],
    ["it is private", ["Locate", "Move"], (text) => text.replace("---\n", "---\ntags: [private]\n"), /is private/],
  ])("stays out of the group's folder if %s", async (_, choices, edit, message) => {
    const { answer, textAt, written } = await lose("group", "/trash/Mine.md", edit);
    expect((await answer(choices, "/trash/Mine.md")).at(-1)).toMatch(message);
    expect([textAt(), textAt("/trash/Mine.md")]).toEqual([undefined, edit(written)]);
  });
});

it.each([
  ["with its anchors", "Mine", (text: string) => text.replace(/idsrg: .*\n/, "")],
  ["with only an id and a summary", "Other", (text: string) => `${text.split("\n# ")[0]}\n# Mine\n\nGist\n`],
])("a search finds a file that arrived unnoticed %s", async (_, anchorsName, edit) => {
  const { disk, store, entry, files, path, written, textAt, bodies } = await start();
  const anchors = textAt(files.personal.anchors.path)!;
  for (const each of [path, files.personal.anchors.path]) disk.remove(each);
  expect(await vi.advanceTimersByTimeAsync(5000).then(bodies)).toEqual([]);
  disk.put("/reader/spring/Mine.md", edit(written), "unnoticed");
  if (anchorsName === "Mine") disk.put("/reader/spring/Mine.anchors.json", anchors, "unnoticed");
  await store.index.search(store.index.folderOf(entry, files.personal.markdown)!);
  expect(await bodies()).toEqual(anchorsName === "Mine" ? ["First", "Second"] : ["Gist"]);
});

describe("a vault's other files", () => {
  it("are read once, however often the folder is searched", async () => {
    const { disk, store, entry, files } = await start();
    disk.put("/reader/Essay.md", "Words", "unnoticed");
    for (let count = 0; count < 2; count++)
      await store.index.search(store.index.folderOf(entry, files.personal.markdown)!);
    expect(disk.requests.filter((request) => request === "readFile /reader/Essay.md")).toHaveLength(1);
  });

  it.each(["/ada", ""])(
    "do not hold up the notes if they are slow to read, with the home directory %j",
    async (home) => {
      vi.stubEnv("HOME", home).stubEnv("USERPROFILE", home);
      onTestFinished(() => void vi.unstubAllEnvs());
      const { disk, store, entry, files, close } = openBareStore();
      onTestFinished(close);
      disk.put(files.personal.markdown.path, "## Note ^n-1\n\nFirst\n");
      disk.put("/reader/Essay.md", "Words");
      const readFile = disk.readFile.bind(disk);
      disk.readFile = (file) => (file.path.endsWith("Essay.md") ? new Promise(() => {}) : readFile(file));
      const notes = await Promise.race([store.index.notesOf(entry), vi.advanceTimersByTimeAsync(5000)]);
      expect(notes).toMatchObject([{ body: "First" }]);
    },
  );
});

it("a renamed file keeps its versions under its first name, which a conflict copy does not share", async () => {
  const { disk, store, answer, path, written } = await start();
  const [renamed, copy] = ["/reader/spring/Mine.md", "/reader/spring/Mine (conflicted copy 2027-01-05).md"];
  disk.remove(path);
  for (const each of [renamed, copy]) disk.put(each, written);
  await answer([]);
  const names = [renamed, copy, "/reader/Essay.md"].map((each) => store.index.firstNameOf(uri(each)).path);
  expect([names, (await store.index.filesFirstNamed(uri(path))).markdown.path]).toEqual([
    [path, copy, "/reader/Essay.md"],
    renamed,
  ]);
});

it("a file outside the session's folders gets no private note", async () => {
  const { store, entry, disk, textAt } = await start();
  const outside = { markdown: uri("/unknown/a.md"), anchors: uri("/unknown/a.anchors.json") };
  for (const [id, body] of Object.entries({ "n-3": "Open", "n-4": `${secret} #private` }))
    await store.change(entry, outside, {
      kind: "add",
      note: { id, kind: "note", done: false, target: targets["the session"], body },
    });
  expect([JSON.stringify(disk.textsUnder("/unknown")).match(/Open|SECRET/g), textAt()]).toEqual([
    ["Open"],
    expect.stringContaining(secret),
  ]);
});

it.each([
  ["Open", "/club"],
  ["Mine #private", "/reader"],
])("adding “%s” to a group's notes writes only to %s", async (body, folder) => {
  const { disk, store, entry, files, close } = openBareStore();
  onTestFinished(close);
  const target = targets["the session"];
  disk.requests.length = 0;
  await store.addTo(entry, files.group, [
    { id: "n-1", kind: "note", done: false, target, body, created: "", modified: "" },
  ]);
  expect(disk.requests.filter((request) => request.startsWith("write ") && !request.includes(folder))).toEqual([]);
});

describe("a second version of a file", () => {
  const withMore = (text: string): string =>
    `${text.replace("Second", "Second\n\nMore").trimEnd()}\n\n## Note ^n-3\n\nThird\n`;
  const merged = ["First", "Second\n\nMore", "Third"];

  it("in a conflict copy is merged only on request, and then put away with its anchors", async () => {
    const { disk, answer, bodies, written, textAt } = await start();
    const copy = "/reader/spring/9-test (conflicted copy)";
    disk.put(`${copy}.md`, withMore(written));
    disk.put("/reader/spring/9-test.anchors (conflicted copy).json", textAt("/reader/spring/9-test.anchors.json")!);
    expect(await bodies()).toEqual(["First", "Second"]);
    expect((await answer(["Merge", "Show the Copy"])).at(-1)).toMatch(/^Merged into “9-test.md”. 1 note gained text/);
    expect([await bodies(), Object.keys(disk.textsUnder("/reader/spring")).toSorted()]).toEqual([
      merged,
      ["9-test.anchors.json", "9-test.md"],
    ]);
    expect(world.opened.map((path) => textAt(path))).toEqual([withMore(written)]);
  });

  it("is left where it is if it has a Git conflict of its own, or if it is renamed while the reader compares it", async () => {
    const { disk, answer, written, textAt, reload } = await start();
    const copy = "/reader/spring/9-test (conflicted copy).md";
    const text = `${written}\n<<<<<<< ours\nOurs\n=======\nTheirs\n>>>>>>> theirs\n`;
    disk.put(copy, text);
    expect([(await answer(["Merge"])).at(-1), textAt(copy), textAt()]).toEqual([
      expect.stringMatching(/conflict/),
      text,
      written,
    ]);
    reload();
    disk.put(copy, withMore(written));
    const compare = vi.spyOn(world, "runCommand").mockImplementation(async () => {
      disk.remove(copy);
      world.answer = choosing(["Merge"]);
      await vi.advanceTimersByTimeAsync(1000);
    });
    onTestFinished(() => compare.mockRestore());
    expect([(await answer(["Compare"])).at(-1), textAt()]).toEqual([
      expect.stringContaining("no longer a copy"),
      written,
    ]);
  });

  it("of the anchors alone is merged without touching the notes", async () => {
    const { disk, answer, written, textAt } = await start();
    disk.put("/reader/spring/9-test.anchors (conflicted copy).json", textAt("/reader/spring/9-test.anchors.json")!);
    expect((await answer(["Merge"])).at(-1)).toMatch(/^Merged into/);
    expect([Object.keys(disk.textsUnder("/reader/spring")).length, textAt()]).toEqual([2, written]);
  });

  it("in a personal conflict copy stays as it is, and stays personal, when its note is shared", async () => {
    const { disk, store, entry, files, answer, written, textAt } = await start();
    const copy = "/reader/spring/9-test (conflicted copy).md";
    const text = written.replace("Second", `Second\n\n${secret}`);
    disk.put(copy, text);
    await answer([]);
    await store.move({ entry, files: files.personal }, { entry, files: files.group }, "n-2", {});
    expect([JSON.stringify(disk.textsUnder("/club")).match(/Second|SECRET/g), textAt(copy)]).toEqual([
      ["Second"],
      text,
    ]);
  });

  it("in a group's conflict copy gives the group's file no private note", async () => {
    const { disk, answer, written, textAt } = await start("group");
    disk.put("/club/spring/9-test (conflicted copy).md", withMore(written).replace("Third", `${secret} #private`));
    await answer(["Merge"]);
    expect([textAt(), JSON.stringify(disk.textsUnder("/club"))]).toEqual([
      expect.stringContaining("More"),
      expect.not.stringContaining(secret),
    ]);
    expect(textAt("/reader/spring/9-test.md")).toContain(secret);
  });

  it.each([
    ["Merge", false, 0],
    ["Open File", true, 1],
  ])("in a Git conflict is resolved by %s, which leaves its markers: %s", async (choice, hasMarkers, openedCount) => {
    const { disk, answer, bodies, path, written, textAt } = await start();
    disk.put(
      path,
      `${written.trimEnd()}\n\n<<<<<<< ours\n## Note ^n-3\n\nOurs\n=======\n## Note ^n-4\n\nTheirs\n>>>>>>> theirs\n`,
    );
    expect((await answer([choice]))[0]).toContain("has a Git conflict");
    expect([await bodies(), textAt()?.includes("<<<"), world.opened.length]).toEqual([
      ["First", "Ours", "Second", "Theirs"],
      hasMarkers,
      openedCount,
    ]);
  });
});

it.each([
  ["Copy Back", ["First", "Second"]],
  ["Leave There", ["First"]],
])("after a note was cut into another file, %s gives %j, and settles the matter", async (choice, expected) => {
  const { disk, answer, bodies, path, written, textAt, reload } = await start();
  const cut = written.lastIndexOf("\n", written.indexOf("^n-2")) + 1;
  disk.put("/reader/Essay.md", written.slice(cut));
  disk.put(path, written.slice(0, cut));
  expect(await answer([choice])).toEqual([expect.stringMatching(/^1 note on .* moved to “Essay.md”/)]);
  reload();
  expect([await bodies(), textAt("/reader/Essay.md"), await answer([])]).toEqual([expected, written.slice(cut), []]);
  expect(textAt("/reader/spring/9-test.anchors.json")).toContain("n-2");
});

describe("pictures", () => {
  it.each([
    ["/vault/a.md", "pictures"],
    ["/vault/spring/a.md", "../pictures"],
    ["/vault/years/2027/a.md", "../../pictures"],
  ])("are linked from %s as %s", (file, path) => expect(pathToPictures(uri("/vault/pictures"), uri(file))).toBe(path));

  it.each<["group" | "personal", string, Record<string, string>, string | undefined]>([
    ["group", "../pictures/n-bo.png", {}, "/club/pictures/n-bo.png"],
    ["group", "../pictures/n-mine.png", {}, undefined],
    ["group", "../pictures/logo.png", {}, undefined],
    ["group", "../../reader/sketch.png", {}, undefined],
    ["group", "../pictures/n-bo.png", { "/club/pictures/n-bo.png": "/passport.png" }, undefined],
    ["group", "../pictures/n-mine.png", { "/club/pictures": "/reader/pictures" }, undefined],
    ["personal", "pictures/n-mine.png", {}, "/reader/pictures/n-mine.png"],
    ["personal", "sketch.png", {}, "/reader/sketch.png"],
    ["personal", "../diary.txt", {}, undefined],
    ["personal", "../../passport.png", {}, undefined],
  ])("in a %s note at %s, with the links %j, come from %s", async (folder, path, links, expected) => {
    const { disk, store, entry, files, close } = openBareStore();
    onTestFinished(close);
    const inReader = ["pictures/n-mine.png", "sketch.png", "diary.txt"].map((name) => `/reader/${name}`);
    for (const file of ["/club/pictures/n-bo.png", "/club/pictures/logo.png", "/passport.png", ...inReader])
      disk.put(file, "PNG");
    for (const [link, target] of Object.entries(links)) disk.symlink(link, target);
    expect((await findPicture(store, { entry, files: files[folder] }, path))?.path).toBe(expected);
  });

  it("stay in a group's folder for a session's text that shows them", async () => {
    const { disk, store, entry, files, close } = openBareStore();
    onTestFinished(close);
    const names = ["n-a.pasted.png", "n-b.pasted.png"];
    for (const name of names) disk.put(`/reader/pictures/${name}`, "PNG");
    const [first, second] = names.map((name) => `![](../pictures/${name})`);
    const page = { ...entry, season: { ...entry.season, sessions: [{ ...entry.session, body: first! }] } };
    const note = {
      id: "n-1",
      kind: "note",
      done: false,
      target: targets["the session"],
      body: `${first} ${second}`,
    } as const;
    await store.change(page, files.group, { kind: "add", note });
    await store.change(page, files.group, { kind: "delete", id: "n-1" });
    expect(Object.keys(disk.textsUnder("/club/pictures"))).toEqual(names.slice(0, 1));
  });

  it("stay where they are if the group's folder is also the personal one", async () => {
    const { disk, close } = openBareStore();
    onTestFinished(close);
    disk.put("/club/pictures/n-mine.png", "PNG");
    const folder = uri("/club/pictures");
    await withdrawUnusedPictures({
      shared: folder,
      personal: folder,
      before: "",
      known: async () => [],
      isAwaited: () => false,
    });
    expect(disk.textsUnder("/club/pictures")).toEqual({ "n-mine.png": "PNG" });
  });

  it("leave a group's folder only if they are the reader's, and no shared file or pending note has them", async () => {
    const { disk, close } = openBareStore();
    onTestFinished(close);
    const names = ["n-mine.v2.png", "n-copied.png", "n-theirs.png", "n-shown.png", "n-awaited.png", "logo.png"];
    for (const name of names) disk.put(`/club/pictures/${name}`, "PNG");
    disk.put("/reader/pictures/n-copied.png", "PNG");
    disk.put("/club/autumn/other.md", "![](../pictures/n-shown.png)");
    disk.put("/club/autumn/other.md.bak", "![](../pictures/n-copied.png)");
    await withdrawUnusedPictures({
      shared: uri("/club/pictures"),
      personal: uri("/reader/pictures"),
      before: "^n-mine ^n-shown ^n-awaited logo.png",
      known: async () => [],
      isAwaited: (name) => name.includes("awaited"),
    });
    expect(Object.keys(disk.textsUnder("/club/pictures"))).toEqual(names.slice(2));
    expect(Object.keys(disk.textsUnder("/reader/pictures")).toSorted()).toEqual(names.slice(0, 2).toSorted());
    expect(await readPicture(uri("/club/pictures"), "logo.png")).toBeUndefined();
  });
});

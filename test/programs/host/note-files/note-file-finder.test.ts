// Which files in a notes folder hold a session's notes, which anchors go with each, and where new notes go.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import type { NoteFolder } from "#programs/host/library/note-folders";
import { FolderSurvey } from "#programs/host/notes/folder-survey";
import { type FoundFiles, isPersonalSeasonFolder, NoteFileFinder } from "#programs/host/notes/note-file-finder";
import { FileCache } from "#programs/host/platform/file-cache";
import { formatFileId } from "#reading/notes/file-identity";
import { Uri } from "#test/support/stand-in/basics";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { events, world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllEnvs());

/** Texts by their paths. As everywhere below, a path starts from the season's folder, /vault/spring. */
type Files = Readonly<Record<string, string>>;

const at = (path: string) => Uri.joinPath(Uri.file("/vault/spring"), path) as unknown as NoteFolder["uri"];
const pathOf = ({ path }: { readonly path: string }): string =>
  path.replace("/vault/spring/", "").replace("/vault/", "../");

/** An empty `id` is not recorded, as in an earlier release's files. */
const markdown = (id: string, ...notes: readonly string[]): string =>
  [id && `---\nidsrg: ${id}\n---\n`, "# Title\n", ...notes.map((note) => `## Note ^${note}\n\nWords\n`)].join("\n");

const anchors = (id: string, ...notes: readonly string[]): string =>
  JSON.stringify({
    version: 1,
    id: id || undefined,
    notes: Object.fromEntries(notes.map((note) => [note, { target: { source: "s1" } }])),
  });

const pair = (stem: string, id: string): Files => ({
  [`${stem}.md`]: markdown(id, "n-1"),
  [`${stem}.anchors.json`]: anchors(id, "n-1"),
});

const s1 = "spring/s1";
const s2 = "spring/s2";
const boats = pair("1-boats", s1);
const strayAnchors = { "1-boats.anchors.json": anchors(s1, "n-1") };

/** Returns, for example, "spring/s1: Mine.md with 1-boats". The anchors are named only if they have another stem. */
function describeFiles(files: FoundFiles): string {
  const [path, stem] = [pathOf(files.markdown), pathOf(files.anchors).replace(".anchors.json", "")];
  return [
    `${formatFileId(files.id)}: ${path}`,
    path === `${stem}.md` ? "" : ` with ${stem}`,
    ...(files.anchorCopies ?? []).map((copy) => ` and ${pathOf(copy)}`),
    files.isMissing ? " is missing" : "",
  ].join("");
}

function openDisk(files: Files) {
  const disk = new MemoryDisk();
  Object.assign(world, { disk, folder: undefined });
  for (const [path, text] of Object.entries(files)) disk.put(at(path).path, text);
  const cache = new FileCache({ warn: () => {} });
  onTestFinished(() => cache.dispose());
  /** Deletes the files whose text is empty. */
  const write = (changed: Files): void => {
    for (const [path, text] of Object.entries(changed))
      if (text === "") disk.remove(at(path).path);
      else disk.put(at(path).path, text);
  };
  const hasListedVault = (): boolean => disk.requests.splice(0).includes("readDirectory /vault");
  return { disk, cache, write, hasListedVault };
}

describe("the survey of a vault", () => {
  function start(files: Files) {
    const opened = openDisk(files);
    const changedKeys: string[] = [];
    const survey = new FolderSurvey(at(".."), {
      files: opened.cache,
      // A root that other surveys leave out is still searched by its own.
      isSearched: ({ path }) => path !== "/vault/club" && path !== "/vault",
      isSeasonFolder: (name) => name === "spring" || name === "pdfs",
      onChange: (keys) => changedKeys.push(...keys),
    });
    const found = async (): Promise<readonly string[]> => {
      await survey.settled;
      return [s1, s2, "*/s1"].flatMap((key) => survey.filesWith(key).map(describeFiles));
    };
    /** Changes files as a watcher reports it. */
    const change = async (changed: Files): Promise<void> => {
      await survey.settled;
      opened.hasListedVault();
      changedKeys.length = 0;
      opened.write(changed);
      for (const file of Object.keys(changed).map(at)) {
        await opened.cache.update(file);
        survey.update(file);
      }
      await survey.settled;
    };
    return { ...opened, survey, changedKeys, found, change };
  }

  it.each<[string, Files, readonly string[]]>([
    [
      "by their id after the files have been renamed",
      {
        ...strayAnchors,
        "2-ships.anchors.json": anchors(s2, "n-2"),
        "../a/b/Boats.MD": markdown(s1),
        "Ships.md": markdown(s2),
      },
      ["spring/s1: ../a/b/Boats.MD with 1-boats", "spring/s2: Ships.md with 2-ships"],
    ],
    [
      "by their name, under the file's own id",
      { "1-boats.md": markdown(s2), "1-boats.anchors.json": anchors(s1, "n-1"), "Other.anchors.json": anchors(s2) },
      ["spring/s2: 1-boats.md", "spring/s2: Other.md is missing"],
    ],
    [
      "by the name of a conflict copy's original",
      { ...boats, "1-boats [conflicted].md": markdown("") },
      ["spring/s1: 1-boats.md", "spring/s1: 1-boats [conflicted].md with 1-boats"],
    ],
    [
      "that no other file has, if two have its id",
      { "Earlier.anchors.json": anchors(s1), ...boats, "Mine.md": markdown(s1) },
      ["spring/s1: 1-boats.md", "spring/s1: Mine.md with Earlier"],
    ],
    [
      "by most of their notes, if it has no id",
      { "1-boats.anchors.json": anchors(s1, "n-1", "n-2", "n-3"), "Mine.md": markdown("", "n-1", "n-3", "n-4") },
      ["spring/s1: Mine.md with 1-boats"],
    ],
    [
      "by their notes, if only the file has been given another session",
      { ...strayAnchors, "Mine.md": markdown(s2, "n-1") },
      ["spring/s2: Mine.md with 1-boats"],
    ],
    [
      "unless it is an essay with only half of their notes",
      { "1-boats.anchors.json": anchors(s1, "n-1", "n-2"), "Essay.md": markdown("", "n-1") },
      ["spring/s1: 1-boats.md is missing"],
    ],
    ["unless they still have their own", { ...boats, "Essay.md": markdown("", "n-1") }, ["spring/s1: 1-boats.md"]],
    ["unless they name no session", { "Empty.anchors.json": anchors(""), "Broken.anchors.json": "{" }, []],
  ])("pairs a file with anchors %s", async (_, files, expected) => {
    expect(await start(files).found()).toEqual(expected);
  });

  it.each([
    ["1-boats", "spring/s1"],
    ["1-boats.ada", "spring/s1/ada"],
    ["../archive/1-boats.ada", "*/s1"],
    ["../archive/spring/1-boats", "*/s1"],
  ])("infers that %s, which records no id, is %s", async (stem, id) => {
    expect(await start(pair(stem, "")).found()).toEqual([`${id}: ${stem}.md`]);
  });

  it.each([
    ["1-boats.anchors 2.json", s1, s1],
    ["1-boats.anchors-laptop.json", s1, s1],
    ["1-boats.anchors 2.json", "", ""],
    ["Earlier 2.anchors.json", s1, s1],
  ])("takes %s, with the id %j, for a copy of anchors with the id %j", async (name, id, originalId) => {
    const files = {
      [name]: anchors(id, "n-1"),
      "1-boats.anchors.json": anchors(originalId, "n-1"),
      "Mine.md": markdown(originalId, "n-1"),
    };
    expect(await start(files).found()).toEqual([`spring/s1: Mine.md with 1-boats and ${name}`]);
  });

  it.each<[string, Files, readonly string[]]>([
    ["have a file of their own", pair("1-boats 2", s1), ["spring/s1: 1-boats 2.md"]],
    ["have another id", { "1-boats 2.anchors.json": anchors(s2) }, ["spring/s2: 1-boats 2.md is missing"]],
    ["have another id and a copy's ending", { "1-boats.anchors 2.json": anchors(s2) }, []],
    ["have an ordinary name", { "Earlier.anchors.json": anchors(s1) }, ["spring/s1: Earlier.md is missing"]],
    [
      "have no id and an unrelated name",
      { "Week 2.anchors.json": anchors("", "n-2") },
      ["spring/s1: Week 2.md is missing"],
    ],
  ])("does not take anchors for a copy if they %s", async (_, files, others) => {
    expect(await start({ ...boats, ...files }).found()).toEqual(["spring/s1: 1-boats.md", ...others]);
  });

  it.each([
    ".Mine.md",
    "Mine.md.bak",
    "../.trash/Mine.md",
    "../a/.trash/b/Mine.md",
    "../club/a/Mine.md",
    "../../Mine.md",
  ])("ignores %s, at first and when it changes", async (path) => {
    const files = { [path]: markdown(s1) };
    const { found, change } = start(files);
    expect(await found()).toEqual([]);
    await change(files);
    expect(await found()).toEqual([]);
  });

  it("covers its own files, however deep, but not the same path on another file system", () => {
    const { survey } = start({});
    const files = [at("../Mine.md"), at("../a/club/Mine.md"), at("Mine.md").with({ scheme: "git" })];
    expect(files.map((file) => survey.covers(file))).toEqual([true, true, false]);
  });

  it("does not cover a file that it would never read", () => {
    const { survey } = start({});
    expect([at(".Mine.md"), at("Mine.txt")].map((file) => survey.covers(file))).toEqual([false, false]);
  });

  it("takes no temp file for a notes file", async () => {
    vi.setTimerTickMode("nextTimerAsync");
    const { survey, found } = start({ "../archive/.Mine.md.deadbeef.tmp": markdown(s1, "n-1") });
    await survey.search();
    expect(await found()).toEqual([]);
  });

  function slowDown(disk: MemoryDisk, name: string): void {
    const readFile = disk.readFile.bind(disk);
    disk.readFile = async (file) => {
      if (file.path.endsWith(name)) await new Promise((resolve) => setTimeout(resolve, 60_000));
      return readFile(file);
    };
  }

  it.each(Object.keys(boats))("waits for %s, however slow it is to read", async (name) => {
    const { disk, found } = start(boats);
    slowDown(disk, name);
    const [files] = await Promise.all([found(), vi.advanceTimersByTimeAsync(600_000)]);
    expect(files).toEqual(["spring/s1: 1-boats.md"]);
  });

  it("reports nothing as missing while a slow file without anchors is being read, and adds it later", async () => {
    const { disk, survey, found, changedKeys } = start({
      ...strayAnchors,
      ...pair("2-ships", s2),
      "../Slow.md": markdown(s1),
    });
    slowDown(disk, "Slow.md");
    await vi.advanceTimersByTimeAsync(1000);
    expect([survey.filesWith(s1), survey.filesWith(s2).length]).toEqual([[], 1]);
    await vi.advanceTimersByTimeAsync(60_000);
    expect([await found(), changedKeys]).toEqual([
      ["spring/s1: ../Slow.md with 1-boats", "spring/s2: 2-ships.md"],
      [s2, s1],
    ]);
  });

  it.each<[string, Files, Files, readonly string[], readonly string[]]>([
    ["an essay gains an id", { "Mine.md": "Words" }, { "Mine.md": markdown(s1) }, ["spring/s1: Mine.md"], [s1]],
    ["a file loses its id", { "Mine.md": markdown(s1) }, { "Mine.md": "Words" }, [], [s1]],
    ["a file gets another id", boats, { "1-boats.md": markdown(s2, "n-1") }, ["spring/s2: 1-boats.md"], [s1, s2]],
    [
      "anchors get another id",
      { ...strayAnchors, "1-boats.md": markdown("", "n-1") },
      { "1-boats.anchors.json": anchors(s2, "n-1") },
      ["spring/s2: 1-boats.md"],
      [s1, s2],
    ],
    [
      "a missing file's notes are pasted into an essay",
      { ...strayAnchors, "Mine.md": "Words" },
      { "Mine.md": markdown("", "n-1") },
      ["spring/s1: Mine.md with 1-boats"],
      [s1],
    ],
    ["a missing file returns without notes", strayAnchors, { "1-boats.md": "Gist" }, ["spring/s1: 1-boats.md"], [s1]],
    ["a note is added", boats, { "1-boats.md": markdown(s1, "n-1", "n-2") }, ["spring/s1: 1-boats.md"], []],
    ["an essay is deleted", { ...boats, "Essay.md": "Words" }, { "Essay.md": "" }, ["spring/s1: 1-boats.md"], []],
    [
      "another session gets a file",
      boats,
      pair("2-ships", s2),
      ["spring/s1: 1-boats.md", "spring/s2: 2-ships.md"],
      [s2],
    ],
  ])("catches up without a search when %s", async (_, before, changed, expected, keys) => {
    const { change, found, changedKeys, hasListedVault } = start(before);
    await change(changed);
    expect([await found(), changedKeys, hasListedVault()]).toEqual([expected, keys, false]);
  });

  it("follows a file of which only the deletion is reported", async () => {
    const { write, change, found } = start(boats);
    await found();
    write({ "../archive/Mine.md": markdown(s1, "n-1") });
    await change({ "1-boats.md": "" });
    expect(await found()).toEqual(["spring/s1: ../archive/Mine.md with 1-boats"]);
  });

  it("forgets, at a search, a file that went unnoticed", async () => {
    const { write, survey, found } = start(boats);
    await found();
    write({ "1-boats.md": "" });
    await survey.search();
    expect(await found()).toEqual(["spring/s1: 1-boats.md is missing"]);
  });

  it("knows the names of old and new essays, in any case", async () => {
    const { survey, change } = start({ "Old.md": "Words" });
    await change({ "New.md": "Words", "Never.md": "" });
    expect(["OLD.md", "NEW.md", "Never.md"].map((name) => survey.isTaken(at(name)))).toEqual([true, true, false]);
  });

  it("lists which files hold which notes now, but not those that only mention them", async () => {
    const { survey, write, found } = start({ ...boats, "Essay.md": "Words", "Link.md": "See [[1-boats#^n-2]]." });
    await found();
    write({ "Essay.md": markdown("", "n-2", "n-3") });
    const holders = await survey.filesWithNotes(["n-1", "n-2"]);
    expect(holders.map(({ file, ids }) => [pathOf(file), ids])).toEqual([
      ["1-boats.md", ["n-1"]],
      ["Essay.md", ["n-2"]],
    ]);
  });

  it("lists a file that holds a note once, however large the vault", async () => {
    const essays = Array.from({ length: 40 }, (_, count) => [`Essay ${count}.md`, "Words"]);
    const { survey } = start({ ...boats, ...Object.fromEntries(essays) });
    expect((await survey.filesWithNotes(["n-1"])).map(({ file }) => pathOf(file))).toEqual(["1-boats.md"]);
  });

  it("describes every notes file that exists, including those in a season's folder that have only notes", async () => {
    const properties = { title: 'title: "Tides"', citekey: 'citekey: "keeper27"' };
    const cited = { "n-1": { target: { source: "s1" }, cited: { version: "10-a" } } };
    const { survey } = start({
      "1-boats.md": markdown(s1),
      "1-boats.anchors.json": JSON.stringify({ version: 1, id: s1, properties, notes: cited }),
      "../pdfs/Tides.md": markdown("pdfs/tides"),
      "../pdfs/Tides.anchors.json": JSON.stringify({ version: 1, id: "pdfs/tides", properties }),
      "2-ships.anchors.json": anchors(s2, "n-2"),
      "3-Kites.ada.md": markdown("", "n-3"),
      "Essay.md": "Words",
      "../archive/Essay.md": markdown("", "n-4"),
    });
    await survey.settled;
    expect(survey.all.map(({ id, papers, pdfs }) => [formatFileId(id), papers.map((paper) => paper.id), pdfs])).toEqual(
      [
        [s1, ["keeper27"], ["10-a"]],
        ["pdfs/tides", ["tides"], []],
        ["spring/3-kites", [], []],
      ],
    );
  });
});

describe("the finder", () => {
  const sessions = [
    { id: "s1", fileName: "1-boats.md", readings: [{ id: "s1", title: "Tides" }] },
    { id: "s2", fileName: "2-ships.md", readings: [] },
  ];

  interface Setting extends Partial<Pick<NoteFolder, "kind" | "member">>, Partial<Pick<SessionEntry, "origin">> {
    readonly season?: string;
    readonly isUsed?: boolean;
  }

  function start(files: Files, setting: Setting = {}) {
    const { kind = "personal", member = "", origin = "workspace", season = "spring", isUsed = true } = setting;
    const opened = openDisk(files);
    const pdf = origin === "pdf" ? {} : undefined;
    const entry = { origin, pdf, session: sessions[0], season: { sessions } } as unknown as SessionEntry;
    const folder: NoteFolder = { uri: at(`../${season}`), kind, member };
    const finder = new NoteFileFinder(opened.cache, {
      roots: ["..", "../../unused"].map((path) => ({ ...folder, uri: at(path) })),
      usedRoots: new Set(isUsed ? ["file:///vault"] : []),
      isApart: ({ path }) => path.endsWith("/apart"),
      placeOf: (place) => (season === "pdfs" ? at("../Papers") : place),
    });
    onTestFinished(() => finder.dispose());
    const found = async () => (await finder.filesIn(folder, entry)).map(describeFiles);
    return { ...opened, finder, folder, entry, found };
  }

  const ada = { kind: "workspace", member: "ada" } as const;
  const ownPdf = { origin: "pdf", season: "pdfs" } as const;

  it.each<[string, Files, Setting, readonly string[]]>([
    ["nothing in an empty folder", {}, {}, []],
    [
      "a file by its name besides one by its id",
      { "1-boats.md": "Gist", "Mine.md": markdown(s1) },
      {},
      ["spring/s1: 1-boats.md", "spring/s1: Mine.md"],
    ],
    ["no file that has its name but another session's id", pair("1-boats", s2), {}, []],
    ["no file that has its name but another PDF's id", pair("../pdfs/1-boats", "pdfs/other"), ownPdf, []],
    [
      "a file with its name and an id that no session has",
      pair("1-boats", "spring/old"),
      {},
      ["spring/s1: 1-boats.md"],
    ],
    ["a file with its name from another season", pair("1-boats", "autumn/s2"), {}, ["spring/s1: 1-boats.md"]],
    ["a file with its id and another session's name", pair("2-ships", s1), {}, ["spring/s1: 2-ships.md"]],
    ["a renamed file without an id", pair("Mine", ""), {}, ["spring/s1: Mine.md"]],
    ["no file without an id that has another session's name", pair("2-ships", ""), {}, []],
    ["nothing in a folder that is set apart", pair("../apart/Mine", s1), {}, []],
    [
      "a file by its name in a season's folder that is set apart",
      { ...pair("../apart/1-boats", "apart/s1"), "Mine.md": markdown("apart/s1") },
      { season: "apart" },
      ["apart/s1: ../apart/1-boats.md", "apart/s1: Mine.md"],
    ],
    [
      "only the files with its name in a folder that is not used for reading",
      { ...boats, "1-boats.bo.md": "Gist", "Mine.md": markdown(s1) },
      { ...ada, origin: "built-in", isUsed: false },
      ["spring/s1: 1-boats.md", "spring/s1/bo: 1-boats.bo.md"],
    ],
    [
      "a guide's moved file without an id, if it has kept its name",
      { ...pair("../archive/1-boats", ""), ...pair("../archive/1-kites", ""), ...pair("../classics/1-boats", "") },
      { origin: "built-in" },
      ["spring/s1: ../archive/1-boats.md"],
    ],
    [
      "no file for a guide in another season's folder of a group",
      pair("../autumn/1-boats", ""),
      { kind: "workspace", origin: "built-in" },
      [],
    ],
    ["no moved file without an id for a group's session", pair("../archive/1-boats", ""), {}, []],
    ["a PDF's moved file without an id", pair("../archive/Mine", ""), ownPdf, ["pdfs/s1: ../archive/Mine.md"]],
    [
      "the reader's own file, whichever member it records",
      pair("1-boats.ada", "spring/s1/Ada"),
      ada,
      ["spring/s1/ada: 1-boats.ada.md"],
    ],
  ])("finds %s", async (_, files, setting, expected) => {
    expect(await start(files, setting).found()).toEqual(expected);
  });

  it("finds a file by its name in a folder that cannot be listed", async () => {
    const { disk, found } = start(boats);
    disk.beforeRequest = (request) => {
      if (request.startsWith("readDirectory")) throw new Error("EACCES: permission denied");
    };
    expect(await found()).toEqual(["spring/s1: 1-boats.md"]);
  });

  it("finds a file only once on a file system that ignores case", async () => {
    const { disk, found } = start(pair("1-BOATS", s1));
    const [stat, readFile] = [disk.stat.bind(disk), disk.readFile.bind(disk)];
    const stored = (file: Uri): Uri => Uri.file(file.path.replace("boats", "BOATS"));
    Object.assign(disk, { stat: (file: Uri) => stat(stored(file)), readFile: (file: Uri) => readFile(stored(file)) });
    expect(await found()).toEqual(["spring/s1: 1-BOATS.md"]);
  });

  it.each<[string, string, Files, Setting?]>([
    ["the reader's own", "Z", { ...pair("1-boats.bo", `${s1}/bo`), "Z.md": markdown(`${s1}/ada`) }, ada],
    ["one that exists", "Z", { ...strayAnchors, ...pair("Z", s1) }],
    ["one that is no conflict copy", "Z", { ...pair("A [conflicted]", s1), "Z.md": markdown(s1) }],
    ["the one with the session's name", "1-boats", { ...pair("A", s1), ...boats }],
    ["the one whose name the other extends", "Z", { ...pair("Kopie von Z", s1), "Z.md": markdown(s1) }],
    ["the one that has the anchors", "Amdahl", { "A.md": markdown(s1), ...pair("Amdahl", s1) }],
    ["the one with the shorter name", "Z", { ...pair("Long name", s1), ...pair("Z", s1) }],
    [
      "the one that has the anchors, although it extends another member's name",
      "Z of Ada",
      { "A.md": markdown(`${s1}/ada`), "Z.md": markdown(`${s1}/bo`), ...pair("Z of Ada", `${s1}/ada`) },
      ada,
    ],
  ])("of several files, puts first and writes to %s", async (_, stem, files, setting) => {
    const { finder, folder, entry } = start(files, setting);
    const [first] = await finder.filesIn(folder, entry);
    const chosen = [first!, finder.destinationIn(folder, entry)];
    expect(chosen.map((each) => pathOf(each.markdown))).toEqual([`${stem}.md`, `${stem}.md`]);
  });

  it.each<[string, Files, Setting, string]>([
    ["the session's name", {}, {}, "spring/s1: 1-boats.md"],
    ["the reader's name, and never another member's", pair("Bo", `${s1}/bo`), ada, "spring/s1/ada: 1-boats.ada.md"],
    ["the session's name if the folder is not searched", pair("Mine", s1), { isUsed: false }, "spring/s1: 1-boats.md"],
    ["its id, rather than an essay with its name", { ...pair("Z", s1), "1-boats.md": "Essay" }, {}, "spring/s1: Z.md"],
    ["the name of a missing file", { "Mine.anchors.json": anchors(s1) }, {}, "spring/s1: Mine.md is missing"],
    [
      "the session's name if that exists and another file is missing",
      { "Mine.anchors.json": anchors(s1), "1-boats.md": "Gist" },
      {},
      "spring/s1: 1-boats.md",
    ],
    ["a number if the name is another session's", pair("1-boats", s2), {}, "spring/s1: 1-boats 2.md"],
    ["a PDF's title, wherever My papers has been moved", {}, ownPdf, "pdfs/s1: ../Papers/Tides.md"],
    [
      "a number that neither an essay nor any anchors have",
      { "../Papers/TIDES.md": "Essay", "../Papers/Tides 2.anchors.json": anchors("pdfs/other") },
      ownPdf,
      "pdfs/s1: ../Papers/Tides 3.md",
    ],
    ["a PDF's id in a group's folder", {}, { ...ownPdf, ...ada }, "pdfs/s1/ada: ../pdfs/1-boats.ada.md"],
  ])("puts new notes in a file with %s", async (_, files, setting, expected) => {
    const { finder, folder, entry, found } = start(files, setting);
    await found();
    expect(describeFiles(finder.destinationIn(folder, entry))).toBe(expected);
  });

  it("gives each file its own id and its own anchors' copies", async () => {
    const copy = "Bo.anchors 2.json";
    const { finder, folder, entry, found } = start({
      ...boats,
      ...pair("Bo", `${s1}/bo`),
      [copy]: anchors(`${s1}/bo`),
    });
    await found();
    expect(
      ["1-boats.md", "Bo.md", "Essay.md"].map((name) => [
        finder.idOf(folder, entry, at(name))?.member,
        finder.anchorCopiesOf(folder, entry, at(name)).map(pathOf),
      ]),
    ).toEqual([
      ["", []],
      ["bo", [copy]],
      [undefined, []],
    ]);
  });

  it("lists the files of the roots that are used for reading, and looks into no other", async () => {
    const { finder, folder } = start({ ...boats, ...pair("../../unused/spring/2-ships", s2) });
    const unused = { ...folder, uri: at("../../unused/spring") };
    expect([
      (await finder.all()).map((files) => pathOf(files.markdown)),
      finder.covers(unused, at("../../unused/spring/2-ships.md")),
      await finder.filesWithNotes(unused, ["n-1"]),
    ]).toEqual([["1-boats.md"], false, []]);
  });

  it.each<[string, boolean, Files, boolean]>([
    ["a file with notes is missing", true, { ...strayAnchors, ...pair("2-ships", s2) }, true],
    ["a file with notes is missing", false, strayAnchors, false],
    ["only a file without notes is missing", true, { "1-boats.anchors.json": anchors(s1) }, false],
    ["nothing is missing", true, boats, false],
  ])(
    "searches again only on gaining the focus with notes missing: %s, focus %s",
    async (_, focused, files, isFound) => {
      const { write, found } = start(files);
      await found();
      write({ "../archive/Mine.md": markdown(s1) });
      events.focus.fire({ focused });
      expect((await found()).join().includes("Mine.md")).toBe(isFound);
    },
  );

  it("enters only the seasons' folders of a home directory", async () => {
    vi.stubEnv("HOME", "/vault").stubEnv("USERPROFILE", "/vault");
    const { found } = start({ "../Documents/Mine.md": markdown(s1), "../pdfs/Mine.md": markdown(s1) });
    expect(await found()).toEqual(["spring/s1: ../pdfs/Mine.md"]);
  });

  it("finds a file that is saved in a season's folder of a home directory", async () => {
    vi.stubEnv("HOME", "/vault").stubEnv("USERPROFILE", "/vault");
    const { cache, write, found } = start({}, ownPdf);
    await found();
    write({ "../pdfs/Mine.md": markdown("pdfs/s1") });
    await cache.update(at("../pdfs/Mine.md"));
    expect(await found()).toEqual(["pdfs/s1: ../pdfs/Mine.md"]);
  });
});

it("a season's personal folder is that of My papers or of a built-in season, or ends in its group's name", () => {
  const seasons = ["pdfs", "classics", "spring (club)"];
  expect([...seasons, "spring", "spring (club) old"].filter(isPersonalSeasonFolder)).toEqual(seasons);
});

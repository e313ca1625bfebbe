// What viewing, adding, describing and removing a paper of one's own writes, and to which list.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { SessionLibrary } from "#programs/host/library/library";
import { fingerprintsOf } from "#programs/host/library/papers/fingerprint";
import { reportMissingIndex } from "#programs/host/library/papers/missing-index";
import { currentEntry, joinMyPapers } from "#programs/host/library/papers/my-papers";
import { paperSeason } from "#programs/host/library/papers/paper-seasons";
import { indexIn, StandalonePapers } from "#programs/host/library/papers/standalone-papers";
import { Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { choosing } from "#test/support/stand-in/prompts";
import { window, world } from "#test/support/stand-in/vscode";
import { entry, start, uri } from "../fixtures/bare-papers";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

const home = "/reader/notes";
const guess = { title: "On Tides", authors: ["A. Keeper"] };
const listing = (title: string): string =>
  JSON.stringify({ version: 1, papers: {}, details: { tides: { title } }, fingerprints: { tides: `9-${title}` } });

function open() {
  const started = start();
  const { disk, papers } = started;
  const all = async () => (await papers.seasons()).flat().map(({ pdf }) => pdf);
  const view = async (path: string, text = "%PDF tides") => {
    disk.put(path, text);
    return papers.view(uri(path), await fingerprintsOf(uri(path)));
  };
  const paper = async () => (await all())[0]!;
  const add = async (path: string): Promise<void> => {
    await view(path);
    await papers.join(await paper());
  };
  /** Returns the notes folders whose lists contain the words. */
  const listsWith = (words: string) =>
    [home, "/club"].filter((folder) =>
      disk.textsUnder(folder.replace("/club", "/club/notes"))["pdfs/papers.json"]?.includes(words),
    );
  return { ...started, all, view, paper, add, listsWith };
}

it.each([
  ["/reader/tides.pdf", home],
  ["/club/tides.pdf", home],
])("%s is in no list while it is only viewed, and joins the one in %s with its file", async (path, folder) => {
  const { papers, view, paper, listsWith, indexes } = open();
  await view(path);
  const viewed = await paper();
  expect([viewed.details, papers.hasJoined(viewed), listsWith("tides")]).toEqual([{ title: "tides" }, false, []]);
  await papers.join(viewed);
  const joined = await paper();
  expect([papers.hasJoined(joined), joined.roots, listsWith("tides.pdf")]).toEqual([true, viewed.roots, [folder]]);
  expect([(await papers.known())[0]?.pdf?.file.path, (await indexes.links(indexes.viewed)).size]).toEqual([path, 0]);
  expect(Object.values(world.disk.textsUnder("/storage")).join()).not.toContain('"title"');
});

it.each([
  ["/reader/Tides.PDF", "Tides"],
  ["/reader/tides.pdf notes.txt", "tides.pdf notes.txt"],
  ["/reader/.pdf", "PDF"],
])("%s is called “%s” until its title is read", async (path, title) => {
  const { view, paper } = open();
  await view(path);
  expect((await paper()).details?.title).toBe(title);
});

it("a version in Git's history can be viewed, but never becomes the file of one of My papers", async () => {
  const { papers, paper, view } = open();
  const fileOf = async () => (await papers.known())[0]?.pdf?.file.toString();
  const version = Uri.parse("git:/reader/tides.pdf");
  world.disk.put("git:/reader/tides.pdf", "%PDF tides");
  const viewVersion = async () => papers.view(version, await fingerprintsOf(version));
  const files = [];
  for (const step of [
    viewVersion,
    async () => papers.join(await paper()),
    () => view("/reader/tides.pdf"),
    viewVersion,
  ]) {
    await step();
    files.push(await fileOf());
  }
  expect(files).toEqual(["git:/reader/tides.pdf", undefined, "file:///reader/tides.pdf", "file:///reader/tides.pdf"]);
});

it("a viewed paper whose file was detached can still join", async () => {
  const { papers, view, paper } = open();
  await view("/reader/tides.pdf");
  await papers.unlink(await paper());
  await papers.join(await paper());
  expect(await papers.known()).toMatchObject([{ isInMyPapers: true, pdf: undefined, formerFile: undefined }]);
});

it("a paper that two tabs add is listed once, with the time at which it first joined", async () => {
  const { papers, view, paper } = open();
  await view("/reader/tides.pdf");
  const viewed = await paper();
  await papers.join(viewed);
  const joined = await paper();
  vi.advanceTimersByTime(60_000);
  await papers.join(viewed);
  expect([await paper(), joined.added]).toEqual([joined, expect.stringMatching(/^\d{4}-/)]);
});

it("a former folder's paper joins the personal list without displacing a viewed PDF of its name", async () => {
  const { papers, disk, all, paper, listsWith } = open();
  disk.put("/former/pdfs/papers.json", listing("Former"));
  disk.put("/storage/papers/viewed.json", listing("Viewed"));
  // Without its root, the paper goes to the personal folder, as it does once its own is out of use.
  await papers.join({ ...(await paper()), roots: [] });
  expect([listsWith("Former"), (await all()).map(({ details }) => details?.title)]).toEqual([
    [home],
    ["Former", "Viewed"],
  ]);
});

it("a tab's paper joins with the details that another tab has read since, and only once", async () => {
  const { papers, view, all, paper } = open();
  const library = fake<SessionLibrary>({
    standalonePapers: papers,
    refreshPapers: async () => {},
    openable: async () => (await all()).map((pdf) => ({ pdf })),
  });
  await view("/reader/tides.pdf");
  const stale = { pdf: await paper() };
  await papers.identify(stale.pdf, guess);
  const joined = await joinMyPapers(library, fake(stale));
  world.disk.readOnly.push("/");
  expect([joined, await joinMyPapers(library, fake(stale))]).toMatchObject([
    { pdf: { details: guess, isInMyPapers: true } },
    joined,
  ]);
});

it("a session has no paper to add to My papers", async () => {
  expect(await joinMyPapers(fake({ standalonePapers: open().papers }), entry)).toBe(entry);
});

it("each paper's session has its own latest details", async () => {
  const { papers, view, paper } = open();
  const titles = async () => (await papers.seasons()).flat().map(({ session }) => `${session.id}: ${session.title}`);
  await view("/reader/tides.pdf");
  await papers.identify(await paper(), guess);
  await view("/reader/gulls.pdf", "%PDF gulls");
  expect((await titles()).toSorted()).toEqual(["gulls: gulls", "tides: On Tides"]);
});

it("papers share a season unless they share an id, and each season has URIs of its own", async () => {
  const { papers, disk, view } = open();
  for (const root of ["/former", home, "/club/notes"]) disk.put(`${root}/pdfs/papers.json`, listing(root));
  await view("/reader/gulls.pdf");
  const typesetting = {
    readSeason: () => ({ season: { sessions: [] }, copies: [] }),
    borrowGuides: (session: object) => session,
  };
  const context = fake<Parameters<typeof paperSeason>[2]>({
    guides: [],
    labIndex: { forSession: () => [] },
    typesetting,
  });
  const seasons = (await papers.seasons()).map((some, rank) => paperSeason(some, rank, context));
  expect(seasons.map(({ sessions }) => sessions.flatMap((entry) => [entry.uri, ...entry.problems]))).toEqual([
    ["idsrg-paper:/pdfs/tides.md", "idsrg-paper:/pdfs/gulls.md"],
    ["idsrg-paper:/pdfs1/tides.md"],
    ["idsrg-paper:/pdfs2/tides.md"],
  ]);
});

it("a paper is known by its content, and another file of its name gets an id of its own", async () => {
  const { papers, view, add, all, disk, paper } = open();
  await add("/reader/tides.pdf");
  const before = await paper();
  const ids = [await view("/reader/renamed.pdf"), await view("/else/tides.pdf", "%PDF other")].map(({ id }) => id);
  expect([ids[0], ids[1] === "tides", (await all()).length]).toEqual(["tides", false, 2]);
  expect([await paper(), disk.textsUnder("/storage/papers")["viewed.json"]]).toEqual([
    before,
    expect.not.stringContaining('"tides":'),
  ]);
  disk.remove("/reader/renamed.pdf");
  expect((await papers.known())[0]).toMatchObject({ pdf: undefined, formerFile: { path: "/reader/renamed.pdf" } });
  await papers.unlink(before);
  expect((await papers.known())[0]).toMatchObject({ formerFile: undefined, isInMyPapers: true });
});

it("a paper does not take the place of another PDF that has joined under its name", async () => {
  const { papers, view, paper, disk, cache } = open();
  await view("/reader/tides.pdf");
  const viewed = await paper();
  disk.put(`${home}/pdfs/papers.json`, listing("Theirs"));
  await cache.update(indexIn(uri(home)));
  await expect(papers.join(viewed)).rejects.toThrow("another PDF of this name");
  expect(disk.textsUnder(home)).toEqual({ "pdfs/papers.json": listing("Theirs") });
});

it("of papers with one id, the open folder's comes first, then the personal one's, then a former one's", async () => {
  const { all, disk } = open();
  disk.put("/storage/papers/viewed.json", listing("viewed"));
  for (const root of ["/former", home, "/club/notes"]) disk.put(`${root}/pdfs/papers.json`, listing(root));
  expect((await all()).map(({ details }) => details?.title)).toEqual(["/club/notes", home, "/former", "viewed"]);
});

it("without an open folder, the personal list's paper comes before an older folder's", async () => {
  const { disk, indexes } = open();
  const roots = ["/former", home];
  for (const root of roots) disk.put(`${root}/pdfs/papers.json`, listing(root));
  const folders = { roots: roots.map((root) => ({ uri: uri(root) })), home: uri(home) };
  const seasons = await new StandalonePapers(indexes, fake(folders)).seasons();
  expect(seasons.flat().map(({ session }) => session.title)).toEqual([home, "/former"]);
});

it("the last place of a missing file is known from whichever list has it", async () => {
  const { disk, indexes, papers } = open();
  for (const root of ["/former", home]) disk.put(`${root}/pdfs/papers.json`, listing("Tides"));
  await indexes.linkPrivately(indexIn(uri(home)), "tides", uri("/library/gone.pdf"));
  expect(await papers.known()).toMatchObject([{ formerFile: { path: "/library/gone.pdf" } }]);
});

describe("a paper's details", () => {
  it("are guessed once, and again only from a complete guess, until the reader confirms them", async () => {
    const { papers, add, paper } = open();
    await add("/reader/tides.pdf");
    const steps = [];
    for (const [method, title, authors] of [
      ["identify", "", []],
      ["identify", "", []],
      ["identify", "First", []],
      ["identify", "Second", ["A"]],
      ["identify", "Third", ["B"]],
      ["guessAgain", "", ["B"]],
      ["guessAgain", "Third", []],
      ["guessAgain", "Third", ["B"]],
      ["confirm", "Mine", []],
      ["identify", "Fourth", ["C"]],
      ["guessAgain", "Fourth", ["C"]],
    ] as const) {
      const isNew = await papers[method](await paper(), { title, authors: [...authors] });
      const { details } = await paper();
      steps.push(`${isNew ? "+" : ""}${details?.title}${details?.authors?.join()}`);
    }
    expect(steps.join(" ")).toBe("+tides tides +First +FirstA FirstA FirstA FirstA +ThirdB Mine Mine Mine");
  });

  it("that are guessed again replace those in the personal list", async () => {
    const { papers, disk, paper, listsWith } = open();
    disk.put(`${home}/pdfs/papers.json`, listing("Draft").replace('"Draft"', '"Draft","authors":["A"]'));
    await papers.guessAgain(await paper(), guess);
    expect([(await paper()).details, listsWith(guess.title)]).toEqual([guess, [home]]);
  });

  it.each([
    ["gives its id to another PDF", listing("Mine")],
    ["has removed it", JSON.stringify({ version: 1, papers: {}, fingerprints: { tides: "9-Tides" } })],
  ])("that are guessed again for a group's paper stay out of a personal list that %s", async (_, personal) => {
    const { papers, disk, paper } = open();
    disk.put("/club/notes/pdfs/papers.json", listing("Tides"));
    disk.put(`${home}/pdfs/papers.json`, personal);
    await papers.guessAgain(await paper(), guess);
    expect([(await paper()).details, disk.textsUnder(home)]).toEqual([guess, { "pdfs/papers.json": personal }]);
  });

  it("reach a list only when they are confirmed, and keep their citation key", async () => {
    const { papers, disk, paper, listsWith } = open();
    disk.put("/club/notes/pdfs/papers.json", listing("Tides"));
    await papers.guessAgain(await paper(), guess);
    expect([(await paper()).details, listsWith(guess.title)]).toEqual([guess, []]);
    await papers.join(await paper());
    for (const details of [{ ...guess, citekey: "keeper" }, guess]) await papers.confirm(await paper(), details);
    expect([(await paper()).details?.citekey, listsWith(guess.title)]).toEqual(["keeper", [home]]);
  });
});

it("tags go to the personal list if it has the paper, and leave with it", async () => {
  const { papers, disk, paper, listsWith } = open();
  for (const root of ["/club/notes", home]) disk.put(`${root}/pdfs/papers.json`, listing("Tides"));
  expect((await paper()).tags).toEqual([]);
  await papers.setTags(await paper(), ["overrated"]);
  expect([(await paper()).tags, listsWith("overrated")]).toEqual([["overrated"], [home]]);
  await papers.remove(await paper(), false);
  expect(listsWith("tides")).toEqual([]);
});

it("tags go to a group's list if only that has the paper", async () => {
  const { papers, disk, paper, listsWith } = open();
  disk.put("/club/notes/pdfs/papers.json", listing("Tides"));
  await papers.setTags(await paper(), ["harbours"]);
  expect([(await paper()).tags, listsWith("harbours")]).toEqual([["harbours"], ["/club"]]);
});

it("a viewed paper is forgotten without a write to any notes folder", async () => {
  const { papers, view, paper, all, disk } = open();
  await view("/club/tides.pdf");
  await papers.remove(await paper(), true);
  expect([await all(), disk.paths.filter((path) => path.includes("/notes/"))]).toEqual([[], []]);
});

it.each([true, false])(
  "a removed paper keeps its id for its return, in the list too if it has notes: %s",
  async (hasNotes) => {
    const { papers, add, view, paper, all, listsWith } = open();
    await add("/reader/tides.pdf");
    await papers.remove(await paper(), hasNotes);
    expect([await all(), listsWith("tides"), listsWith("tides.pdf")]).toEqual([[], hasNotes ? [home] : [], []]);
    expect((await view("/reader/renamed.pdf")).id).toBe("tides");
  },
);

describe("an import", () => {
  const paperIn = (path: string) => ({ details: guess, tags: [], pdf: { file: uri(path), fingerprint: "10-tides" } });

  it.each(["/club", home])("records each file's fingerprint in the personal list while %s is open", async (folder) => {
    const { papers, paper, disk, listsWith } = open();
    world.folder = uri(folder);
    disk.put("/library/tides.pdf", "%PDF tides");
    expect(await papers.addAll([paperIn("/library/tides.pdf")])).toMatchObject({ added: 1, withoutFile: 0, known: 0 });
    expect([(await paper()).fingerprint, listsWith("/library")]).toEqual(["10-tides", folder === home ? [] : [home]]);
  });

  it("stores the tags of those papers that have some, and counts those without a file", async () => {
    const { papers, disk } = open();
    const gulls = { details: { title: "Gulls" }, tags: ["birds"], pdf: undefined };
    const counts = await papers.addAll([paperIn("/library/tides.pdf"), gulls]);
    expect([counts, JSON.parse(disk.textsUnder(home)["pdfs/papers.json"]!).tags]).toEqual([
      { added: 2, withoutFile: 1, known: 0, relinked: 0 },
      { gulls: ["birds"] },
    ]);
  });

  it("gives a group's paper its file back, and writes to neither list", async () => {
    const { papers, disk, listsWith } = open();
    disk.put("/club/notes/pdfs/papers.json", listing("Tides").replace("9-Tides", "10-tides"));
    disk.put("/library/tides.pdf", "%PDF tides");
    const counts = await papers.addAll([{ ...paperIn("/library/tides.pdf"), tags: ["overrated"] }]);
    expect([counts, (await papers.known())[0]?.pdf?.file.path]).toEqual([
      { added: 0, withoutFile: 0, known: 1, relinked: 1 },
      "/library/tides.pdf",
    ]);
    expect([listsWith("tides"), listsWith("/library"), listsWith("overrated")]).toEqual([["/club"], [], []]);
  });
});

it("the oldest of a hundred viewed papers is forgotten, except for its fingerprint or if it has a guide", async () => {
  const { disk, view, all, papers } = open();
  const ids = Array.from({ length: 99 }, (_, at) => `p${100 + at}`).toReversed();
  const byId = (valueOf: (id: string) => unknown) => Object.fromEntries(ids.map((id) => [id, valueOf(id)]));
  const details = byId((id) => ({ title: id === "p100" ? "The Part-Time Parliament" : id }));
  const added = byId((id) => `1${id.slice(1)}-01-01T00:00:00.000Z`);
  disk.put(
    "/storage/papers/viewed.json",
    JSON.stringify({ version: 1, papers: {}, details, added, fingerprints: byId((id) => `9-${id}`) }),
  );
  for (const name of ["a", "b"]) await view(`/${name}.pdf`, `%PDF ${name}`);
  const listed = new Set((await all()).map(({ id }) => id));
  expect([ids.filter((id) => !listed.has(id)), (await papers.known()).length]).toEqual([["p101"], 101]);
});

describe("a personal list that has left its place", () => {
  async function moveList(to: string) {
    const opened = open();
    await opened.add("/reader/tides.pdf");
    await opened.disk.rename(uri(`${home}/pdfs/papers.json`), uri(to));
    opened.disk.put(`${home}/a season/papers.json`, '{"version":1,"papers":{"tides":"t.pdf"}}');
    opened.disk.put(`${home}/a season/other.json`, listing("Stranger"));
    await opened.cache.revalidate();
    return opened;
  }

  it.each([
    [`${home}/Papers/papers.json`, true],
    [`${home}/.trash/papers.json`, false],
    [`${home}/apart/papers.json`, false],
  ])("is found at %s: %s, or else is reported", async (to, isFound) => {
    const { all, indexes } = await moveList(to);
    await reportMissingIndex(indexes, uri(home));
    expect([(await all()).map(({ details }) => details?.title), world.messages.length]).toEqual(
      isFound ? [["tides"], 0] : [[], 1],
    );
  });

  it("is copied back from where the reader locates it, unless that file lists no papers", async () => {
    const { all, indexes } = await moveList("/elsewhere/papers.json");
    world.answer = choosing(["Locate"], { path: `${home}/a season/papers.json` });
    await expect(reportMissingIndex(indexes, uri(home))).rejects.toThrow("lists no papers");
    world.answer = choosing(["Locate"], { path: "/elsewhere/papers.json" });
    await reportMissingIndex(indexes, uri(home));
    expect([(await all()).length, await indexes.isMissing(indexIn(uri(home)))]).toEqual([1, false]);
  });

  it("is not reported if a sync program puts it back a moment later", async () => {
    const { disk, indexes } = await moveList("/elsewhere/papers.json");
    setTimeout(() => void disk.rename(uri("/elsewhere/papers.json"), uri(`${home}/pdfs/papers.json`)), 1000);
    await reportMissingIndex(indexes, uri(home));
    expect(world.messages).toEqual([]);
  });

  it("is looked for in a dialog that starts in the personal folder and shows JSON files", async () => {
    const { indexes } = await moveList("/elsewhere/papers.json");
    const dialog = vi.spyOn(window, "showOpenDialog");
    onTestFinished(() => dialog.mockRestore());
    world.answer = choosing(["Locate"]);
    await reportMissingIndex(indexes, uri(home));
    expect(dialog.mock.calls).toMatchObject([[{ defaultUri: { path: home }, filters: { JSON: ["json"] } }]]);
  });

  it("is not missed by a reader who never had one", async () => {
    await reportMissingIndex(open().indexes, uri(home));
    expect(world.messages).toEqual([]);
  });
});

it("a damaged list is never overwritten, and a PDF opens even if nothing can be written", async () => {
  const { papers, disk, view, paper, all } = open();
  disk.put(`${home}/pdfs/papers.json`, "{ torn");
  disk.readOnly.push("/storage");
  await view("/reader/tides.pdf");
  await view("/reader/gulls.pdf", "%PDF gulls");
  disk.readOnly.pop();
  await expect(papers.join(await paper())).rejects.toThrow("damaged");
  expect([(await all()).length, disk.textsUnder(home)]).toEqual([2, { "pdfs/papers.json": "{ torn" }]);
});

it.each([
  ["tides", "b", 1],
  ["gulls", "changed", 2],
  ["tides", "changed", undefined],
  ["gone", "c", undefined],
])("after a change, the paper %s with the fingerprint %s is entry %s", async (id, fingerprint, expected) => {
  const entries = [["tides", "a"], ["tides", "b"], ["gulls", "c"], []].map(([name, content]) => ({
    ...(name && { pdf: { id: name, fingerprint: content } }),
  }));
  const library = { refreshPapers: async () => {}, openable: async () => entries };
  const found = await currentEntry(fake(library), { id, fingerprint }).catch(String);
  expect(found).toEqual(expected ? entries[expected] : expect.stringContaining("no longer listed"));
});

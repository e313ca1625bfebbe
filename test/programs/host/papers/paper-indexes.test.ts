// What a list of papers and its private companion each record, and where a list is looked for.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { fingerprintsOf } from "#programs/host/library/papers/fingerprint";
import { isIndexOrCopy, PaperIndexes } from "#programs/host/library/papers/paper-indexes";
import { type PaperIndex, paperDetailsIn, withPaperLink } from "#reading/notes/paper-index";
import { Uri } from "#test/support/stand-in/basics";
import { world } from "#test/support/stand-in/vscode";
import { start, uri } from "../fixtures/bare-papers";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const setHome = (path: string) => vi.stubEnv("HOME", path).stubEnv("USERPROFILE", path);
beforeEach(() => {
  vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
  setHome("/reader");
});
afterEach(() => void vi.useRealTimers().unstubAllEnvs());

const groupList = "/club/notes/spring/papers.json";
const personalList = "/reader/notes/pdfs/papers.json";
const linking = (papers: object, fields = {}): string => JSON.stringify({ version: 1, papers, ...fields });
const listing = (id: string): string => linking({}, { details: { [id]: { title: id } } });
const adding = (id: string) => (papers: PaperIndex) => withPaperLink(papers, id, `${id}.pdf`);
const textAt = (path: string): string => world.disk.textsUnder("")[path.slice(1)] ?? "";
const jsonAt = (path: string) => JSON.parse(textAt(path));
const linksOf = async (indexes: PaperIndexes, list: string) => (await indexes.links(uri(list))).get("oars") ?? [];
const pathsOf = async (indexes: PaperIndexes, list: string) =>
  (await linksOf(indexes, list)).map(({ file }) => file.path);

/** Makes `home` the personal folder. */
function startWithHome(home: string) {
  const { disk, cache } = start();
  const folders = { home: uri(home), usedRoots: new Set([String(uri(home))]), isApart: () => false, setPlace() {} };
  return { disk, indexes: new PaperIndexes(cache, uri("/storage/papers"), folders) };
}

it("a list and its conflict copies are told from other files", () => {
  const names = ["papers.json", "papers (conflicted copy).json", "papers.md", "raft.anchors.json"];
  expect(names.filter((name) => isIndexOrCopy(uri(`/notes/${name}`)))).toEqual(names.slice(0, 2));
});

describe("a link", () => {
  it.each([
    ["file:///reader/Library/a.pdf", "~/Library/a.pdf", "file:///ada/Library/a.pdf"],
    ["file:///drive/a.pdf", "file:///drive/a.pdf", "file:///drive/a.pdf"],
    ["cloud:/reader/a.pdf", "cloud:/reader/a.pdf", "cloud:/reader/a.pdf"],
  ])("to %s is in the personal list as %s, and leads to %s on another computer", async (file, stored, elsewhere) => {
    await start().indexes.link(uri(personalList), "oars", Uri.parse(file));
    const text = textAt(personalList);
    const { disk, indexes } = start();
    disk.put(personalList, text);
    setHome("/ada");
    const links = (await linksOf(indexes, personalList)).map((link) => [String(link.file), link.mayBeForeign]);
    expect([JSON.parse(text).papers, links]).toEqual([{ oars: stored }, [[elsewhere, false]]]);
  });

  it.each([
    ["../../a.pdf", "/club/a.pdf", false],
    ["pdfs/Oars: a study.pdf", "/club/notes/spring/pdfs/Oars: a study.pdf", false],
    ["../../../a.pdf", "/a.pdf", true],
    ["file:///club/a.pdf", "/club/a.pdf", true],
    ["~/a.pdf", "/club/a.pdf", true],
  ])("to %s in a group's list leads to %s, and may be another member's: %s", async (link, path, mayBeForeign) => {
    const { disk, indexes } = start();
    setHome("/club");
    disk.put(groupList, linking({ oars: link }));
    expect(await linksOf(indexes, groupList)).toMatchObject([{ file: { path }, mayBeForeign, isPrivate: false }]);
  });

  it("that is private comes before the group's, and hides that only if there was one to hide", async () => {
    const { disk, indexes, cache } = start();
    await indexes.unlinkPrivately(uri(groupList), "oars");
    disk.put(groupList, linking({ oars: "theirs.pdf" }));
    await cache.update(uri(groupList));
    const seen = [await pathsOf(indexes, groupList)];
    await indexes.linkPrivately(uri(groupList), "oars", uri("/reader/mine.pdf"));
    seen.push(await pathsOf(indexes, groupList));
    await indexes.unlinkPrivately(uri(groupList), "oars");
    const theirs = "/club/notes/spring/theirs.pdf";
    expect([...seen, await pathsOf(indexes, groupList)]).toEqual([[theirs], ["/reader/mine.pdf", theirs], []]);
    expect(disk.textsUnder("/club")).toEqual({ "notes/spring/papers.json": linking({ oars: "theirs.pdf" }) });
  });

  it.each([
    ["link", groupList],
    ["linkPrivately", personalList],
  ] as const)("made by %s keeps the form of the fingerprint that %s has", async (method, list) => {
    const { disk, indexes } = start();
    disk.put("/club/a.pdf", "%PDF");
    const [current, earlier] = await fingerprintsOf(uri("/club/a.pdf"));
    disk.put(list, linking({}, { fingerprints: { oars: earlier } }));
    for (const id of ["oars", "sails"]) await indexes[method](uri(list), id, uri("/club/a.pdf"));
    expect(jsonAt(list).fingerprints).toEqual({ oars: earlier, sails: current });
  });

  it("to a new version leaves one of My papers the fingerprint by which other lists know it", async () => {
    const { disk, indexes } = start();
    disk.put(personalList, linking({}, { details: { oars: { title: "Oars" } }, fingerprints: { oars: "9-first" } }));
    await indexes.linkPrivately(uri(personalList), "oars", uri("/reader/a.pdf"), "9-second");
    expect(jsonAt(personalList).fingerprints).toEqual({ oars: "9-first" });
    expect(await linksOf(indexes, personalList)).toMatchObject([{ fingerprint: "9-second" }]);
  });

  it("within the group's folder is relative, and needs no companion", async () => {
    const { disk, indexes } = start();
    await indexes.link(uri(groupList), "oars", uri("/club/b.pdf"));
    expect([disk.paths, jsonAt(groupList).papers]).toEqual([[groupList], { oars: "../../b.pdf" }]);
  });

  it.each([
    ["9-oars", linking({ oars: "~/a.pdf" }), true],
    [undefined, linking({ oars: "~/a.pdf" }), false],
    ["9-oars", linking({ oars: "~/former.pdf" }), false],
    ["9-oars", "{ torn", false],
  ])("with the fingerprint %s, beside the personal list %s, is complete: %s", async (fingerprint, text, expected) => {
    const { disk, indexes, cache } = start();
    await indexes.linkAll(uri(personalList), [{ id: "oars", file: uri("/reader/a.pdf"), fingerprint }]);
    disk.put(personalList, text);
    await cache.update(uri(personalList));
    const links = await linksOf(indexes, personalList);
    expect(await Promise.all(links.map((link) => indexes.isComplete(link)))).toEqual([expected]);
  });

  it("among the notes in the extension's storage is in the list itself, as a URI", async () => {
    const { disk, indexes } = startWithHome("/storage/notes");
    const list = "/storage/notes/pdfs/papers.json";
    await indexes.link(uri(list), "oars", uri("/reader/a.pdf"));
    expect([disk.paths, jsonAt(list).papers]).toEqual([[list], { oars: "file:///reader/a.pdf" }]);
  });

  it("stays out of such a list while the storage is open as a workspace", async () => {
    const { disk, indexes } = start();
    world.folder = Uri.file("/storage/notes");
    const list = "/storage/notes/pdfs/papers.json";
    await indexes.link(uri(list), "oars", uri("/reader/a.pdf"));
    expect([disk.textsUnder("/storage/notes"), await pathsOf(indexes, list)]).toEqual([{}, ["/reader/a.pdf"]]);
  });
});

describe("a damaged file", () => {
  it("in a group's folder does not keep the reader from attaching and detaching their own PDF", async () => {
    const { disk, indexes } = start();
    disk.put(groupList, "{ torn");
    await indexes.link(uri(groupList), "oars", uri("/reader/a.pdf"));
    const attached = await pathsOf(indexes, groupList);
    await indexes.unlink(uri(groupList), "oars");
    expect([attached, await pathsOf(indexes, groupList), textAt(groupList)]).toEqual([["/reader/a.pdf"], [], "{ torn"]);
  });

  it("in the storage leaves the personal list's own links", async () => {
    const { disk, indexes, cache } = start();
    await indexes.link(uri(personalList), "oars", uri("/reader/a.pdf"));
    for (const path of disk.paths.filter((each) => each.startsWith("/storage"))) disk.put(path, "{ torn");
    await cache.revalidate();
    expect(await pathsOf(indexes, personalList)).toEqual(["/reader/a.pdf"]);
    expect(await indexes.isMissing(uri(personalList))).toBe(false);
  });
});

it("a list keeps its text, and its results their identity, while nothing changes", async () => {
  const { disk, indexes } = start();
  disk.put(groupList, linking({ oars: "a.pdf" }));
  const results = async () => [await indexes.read(uri(groupList)), await indexes.links(uri(groupList))];
  const before = await results();
  await indexes.change(uri(groupList), (papers) => papers);
  expect((await results()).map((result, at) => result === before[at])).toEqual([true, true]);
  expect(textAt(groupList)).toBe(linking({ oars: "a.pdf" }));
});

describe("the viewed papers", () => {
  const viewed = "/storage/papers/viewed.json";
  const idsIn = async (indexes: PaperIndexes) => Object.keys((await indexes.read(indexes.viewed))?.papers ?? {});

  it("are all kept in memory from the first failed write on", async () => {
    const { disk, indexes } = start();
    await indexes.remember(indexes.viewed, adding("keels"));
    disk.readOnly.push("/storage");
    await indexes.remember(indexes.viewed, adding("oars"));
    disk.readOnly.pop();
    await indexes.remember(indexes.viewed, adding("sails"));
    expect(await idsIn(indexes)).toEqual(["keels", "oars", "sails"]);
  });

  it("include another window's once they are reloaded, and nothing from a list beside them", async () => {
    const { disk, indexes } = start();
    disk.put("/storage/papers/papers 2.json", linking({ sails: "b.pdf" }));
    const before = await idsIn(indexes);
    disk.put(viewed, linking({ oars: "a.pdf" }), "unnoticed");
    await indexes.reloadViewed();
    expect([before, await idsIn(indexes)]).toEqual([[], ["oars"]]);
  });
});

describe("a conflict copy", () => {
  async function readBesideCopy({ disk, indexes, cache }: ReturnType<typeof start>, list: string) {
    const copy = list.replace(".json", " (conflicted copy).json");
    await indexes.read(uri(list));
    disk.put(copy, linking({ sails: "b.pdf" }));
    await cache.update(uri(copy));
    const shown = Object.keys((await indexes.read(uri(list)))?.papers ?? {});
    await vi.advanceTimersByTimeAsync(5000);
    return shown;
  }

  it.each([
    [personalList, ["oars", "sails"]],
    [groupList, ["oars"]],
  ])("that appears beside %s is shown, and the list then holds %j", async (list, stored) => {
    const started = start();
    started.disk.put(list, linking({ oars: "a.pdf" }));
    expect([await readBesideCopy(started, list), Object.keys(jsonAt(list).papers)]).toEqual([
      ["oars", "sails"],
      stored,
    ]);
  });

  it("that has been merged causes no further write, even on another computer", async () => {
    const first = start();
    first.disk.put(personalList, linking({ oars: "a.pdf" }));
    await readBesideCopy(first, personalList);
    const merged = JSON.stringify(jsonAt(personalList));
    const second = start();
    second.disk.put(personalList, merged);
    await readBesideCopy(second, personalList);
    expect(textAt(personalList)).toBe(merged);
  });
});

describe("the search for the list of My papers", () => {
  const moved = "/reader/notes/Papers/papers.json";
  const idsIn = async (indexes: PaperIndexes, list = personalList) => [
    ...paperDetailsIn((await indexes.read(uri(list)))!).keys(),
  ];

  it.each([
    ["a season's list", "/reader/notes/spring/papers.json", moved],
    ["a list in a folder that is not in use", "/former/pdfs/papers.json", "/former/Papers/papers.json"],
  ])("is not made for %s", async (_, list, other) => {
    const { disk, indexes } = start();
    disk.put(other, listing("oars"));
    expect(await idsIn(indexes, list)).toEqual([]);
  });

  it("is not made in a home directory", async () => {
    const { disk, indexes } = startWithHome("/reader");
    disk.put("/reader/Documents/papers.json", listing("oars"));
    expect(await idsIn(indexes, "/reader/pdfs/papers.json")).toEqual([]);
  });

  it("follows a list from folder to folder, and prefers one in the usual place", async () => {
    const { disk, indexes, cache } = start();
    disk.put(moved, listing("oars"));
    const seen = [await idsIn(indexes)];
    await disk.rename(uri(moved), uri("/reader/notes/Reading/papers.json"));
    await cache.revalidate();
    seen.push(await idsIn(indexes));
    disk.put(personalList, listing("sails"));
    await cache.revalidate();
    expect([...seen, await idsIn(indexes)]).toEqual([["oars"], ["oars"], ["sails"]]);
  });

  it("is repeated before a change, so that no second list is started, but not for each read", async () => {
    const { disk, indexes } = start();
    await idsIn(indexes);
    disk.put(moved, listing("oars"));
    const beforeChange = await idsIn(indexes);
    await indexes.change(uri(personalList), adding("oars"));
    expect([beforeChange, disk.paths, jsonAt(moved).papers]).toEqual([[], [moved], { oars: "oars.pdf" }]);
    disk.requests.length = 0;
    expect([await idsIn(indexes), disk.requests]).toEqual([["oars"], []]);
  });
});

// Which file a reading opens, as files are renamed, copied and listed by two computers.
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { SessionEntry } from "#programs/host/library/catalogue";
import { fingerprintForms } from "#programs/host/library/compat/fingerprint-forms";
import { followOpenFiles } from "#programs/host/library/papers/follow-open-files";
import { findMovedPdf, fingerprintsOf, lastingPathOf } from "#programs/host/library/papers/fingerprint";
import { isLinkable, PaperFiles } from "#programs/host/library/papers/paper-files";
import { PaperTexts } from "#programs/host/library/papers/paper-texts";
import { fileVersion, readPaperFile, requirePdf, resourceHandlers } from "#programs/host/library/papers/read-files";
import { ReadingFingerprints } from "#programs/host/library/papers/reading-fingerprints";
import { recognisePdfs } from "#programs/host/library/papers/recognise-pdfs";
import { fingerprintOfBytes } from "#reading/papers/identity/fingerprint";
import { maxPaperBytes } from "#programs/wire/paper-file";
import { EventEmitter, Uri } from "#test/support/stand-in/basics";
import { fake, type Parts } from "#test/support/stand-in/fake";
import { choosing } from "#test/support/stand-in/prompts";
import { TabInputCustom, TabInputText, window, workspace, world } from "#test/support/stand-in/vscode";
import { viewTypes } from "#programs/host/platform/view-types";
import type { CancellationToken } from "vscode";
import { bytesOf, entry, start, uri } from "../fixtures/bare-papers";
import { entryListing } from "../fixtures/reading-lists";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => void vi.useFakeTimers().setTimerTickMode("nextTimerAsync"));
afterEach(() => void vi.useRealTimers());

it("each reading opens the group's file for that reading", async () => {
  const { disk, files } = start();
  for (const path of ["/club/oars.pdf", "/club/sails.pdf"]) disk.put(path, "%PDF");
  expect((await files.all([entry])).map(({ file }) => file.path)).toEqual(["/club/oars.pdf", "/club/sails.pdf"]);
});

it.each(["/club", undefined])("a session cannot name a file outside the open folder, %s", async (folder) => {
  const { disk, files } = start();
  world.folder = folder === undefined ? undefined : Uri.file(folder);
  disk.put("/reader/diary.pdf", "%PDF");
  const prying = entryListing([{ file: "../../../reader/diary.pdf" }], { seasonName: "spring" });
  expect([await files.find(prying, "r1"), await files.find(prying, "unlisted")]).toEqual([undefined, undefined]);
});

it("a file is attached in the first of a season's folders only, and detached in all", async () => {
  const { disk, indexes } = start();
  const folders = ["/club/notes/spring", "/reader/notes/spring"].map((path) => ({ uri: uri(path) }));
  const files = new PaperFiles(indexes, { foldersOf: () => fake(folders) }, uri("/storage"), async () => [], vi.fn());
  const personal = JSON.stringify({ version: 1, papers: { oars: "file:///reader/mine.pdf" } });
  disk.put("/reader/notes/spring/papers.json", personal);
  await files.attach(entry, "oars", uri("/club/a.pdf"));
  expect([(await files.attachedFiles(entry)).get("oars")?.path, disk.textsUnder("/reader")]).toEqual([
    "/club/a.pdf",
    { "notes/spring/papers.json": personal },
  ]);
  await files.attach(entry, "oars", undefined);
  expect((await files.attachedFiles(entry)).size).toBe(0);
});

it.each([
  ["a file of the group's", "../../a.pdf", undefined, true],
  ["another member's path", "file:///reader/a.pdf", undefined, false],
  ["another member's path with the same content", "file:///reader/a.pdf", "%PDF mine", true],
  ["another member's path with other content", "file:///reader/a.pdf", "%PDF ours", false],
  ["a file of the group's that was overwritten", "../../a.pdf", "%PDF ours", false],
])("%s (%s, linked as %s) may be published as the reading: %s", async (_, link, content, expected) => {
  const { disk, files, indexes } = start();
  for (const path of ["/club/a.pdf", "/reader/a.pdf"]) disk.put(path, "%PDF mine");
  const fingerprints = { oars: content && fingerprintOfBytes(bytesOf(content)) };
  disk.put("/club/notes/spring/papers.json", JSON.stringify({ version: 1, papers: { oars: link }, fingerprints }));
  await indexes.linkPrivately(uri("/club/notes/spring/papers.json"), "oars", uri("/reader/gone.pdf"));
  const [found] = await files.all([entry]);
  expect(await files.isAsLinked(found!)).toBe(expected);
});

it.each([
  ["file:///reader/a.pdf", true],
  ["git:/reader/a.pdf", false],
  ["archive:/club/a.pdf", true],
])("in a read-only workspace, %s lasts long enough to be linked: %s", (file, expected) => {
  start();
  world.folder = Uri.parse("archive:/club");
  expect(isLinkable(Uri.parse(file))).toBe(expected);
});

it.each([
  ["/zotero/storage/ABCD1234", ["b.pdf"], "b.pdf"],
  ["/zotero/storage/ABCD1234", ["b.pdf", "c.pdf"], undefined],
  ["/zotero/storage/ABCD1234", ["a.pdf"], undefined],
  ["/reader", ["b.pdf"], undefined],
])("without a fingerprint, a.pdf in %s, which now holds %j, is replaced by %s", async (folder, names, expected) => {
  const { disk } = start();
  for (const name of names) disk.put(`${folder}/${name}`, "%PDF");
  expect((await findMovedPdf(uri(`${folder}/a.pdf`), undefined))?.path).toBe(expected && `${folder}/${expected}`);
});

it.each([
  ["/old/library/boats/a.pdf", "/drive/boats/a.pdf", true],
  ["/library/boats/a.pdf", "/library/boats/b.pdf", false],
  ["/library/boats/a.pdf", "/library/gulls/a.pdf", false],
  ["/old/zotero/storage/ABCD1234/a.pdf", "/drive/storage/ABCD1234/b.pdf", true],
  ["/zotero/storage/ABCD1234/a.pdf", "/zotero/storage/EFGH5678/a.pdf", false],
])("%s is %s in a library that has moved: %s", (former, present, expected) => {
  expect(lastingPathOf(uri(former)) === lastingPathOf(uri(present))).toBe(expected);
});

it("the search for a moved PDF reads only files of its size, and survives one that has gone", async () => {
  const { disk } = start();
  for (const [name, text] of Object.entries({ a: "%PDF longer", b: "%PDF two", c: "%PDF one" }))
    disk.put(`/reader/${name}.pdf`, text);
  disk.beforeRequest = (request) => {
    if (request === "stat /reader/b.pdf") throw new Error("The file has gone.");
  };
  const found = await findMovedPdf(uri("/reader/old.pdf"), fingerprintOfBytes(bytesOf("%PDF one")));
  expect([found?.path, disk.requests.filter((request) => request.startsWith("readFile"))]).toEqual([
    "/reader/c.pdf",
    ["readFile /reader/c.pdf"],
  ]);
});

it.each([
  [maxPaperBytes, "bytes", 2],
  [maxPaperBytes + 1, "problem", 0],
])("a PDF of %i bytes opens as %s, and has %i forms of fingerprint", async (size, kind, forms) => {
  const { disk } = start();
  disk.put("/a.pdf", "%PDF-1.4");
  vi.spyOn(disk, "stat").mockResolvedValue({ type: 1, mtime: 0, size });
  expect([(await readPaperFile(uri("/a.pdf"))).kind, (await fingerprintsOf(uri("/a.pdf"))).length]).toEqual([
    kind,
    forms,
  ]);
});

it("a file that does not exist has no version", async () => {
  start();
  expect([await fileVersion(undefined), await fileVersion(uri("/gone.pdf"))]).toEqual(["", ""]);
});

it("a page gets the viewer's resources from the extension's folder, as plain bytes", async () => {
  const resource = { kind: "wasmUrl", name: "a.wasm" } as const;
  start().disk.put("/extension/dist/pdf/wasm/a.wasm", "Code");
  expect(await resourceHandlers(uri("/extension")).resource(resource)).toStrictEqual({ bytes: bytesOf("Code") });
});

it("an import takes a linked file for its paper only while it has the same size", async () => {
  const { disk } = start();
  const [same, overwritten, gone] = ["same", "overwritten", "gone"].map((name) => uri(`/reader/${name}.pdf`));
  disk.put("/reader/same.pdf", "%PDF one");
  disk.put("/reader/overwritten.pdf", "%PDF another");
  const known = [same!, overwritten!].map((file) => ({ pdf: { file, fingerprint: "8-linked" } }));
  const pdfs = await recognisePdfs([same!, overwritten!, gone!], fake(known), () => {});
  expect([...pdfs.values()].map(({ fingerprint }) => fingerprint)).toEqual(["8-linked", undefined, undefined]);
});

describe("an import reads a file only if it may be a copy:", () => {
  const forms = fingerprintForms(bytesOf("%PDF one"));
  const other = fingerprintOfBytes(bytesOf("%PDF two"));
  const linked = (path: string, fingerprint?: string) => ({ pdf: { file: uri(path), fingerprint } });

  it.each([
    ["not if its size is unique", [], [{ fingerprint: "99-other" }], undefined],
    ["of another file in the import", ["/b.pdf"], [], forms[0]],
    ["of a paper whose file is missing", [], [{ fingerprint: other }], forms[0]],
    ["of a paper's present file", [], [linked("/b.pdf", other)], forms[0]],
    [
      "of a paper that has another form of its fingerprint",
      [],
      [{ fingerprint: other }, { fingerprint: forms[1] }],
      forms[1],
    ],
    ["not if it is linked already", ["/b.pdf"], [linked("/a.pdf")], undefined],
  ])("%s", async (_, others, known, fingerprint) => {
    const { disk } = start();
    const paths = ["/a.pdf", ...others];
    for (const path of paths) disk.put(path, "%PDF one");
    const pdfs = await recognisePdfs(paths.map(uri), fake(known), () => {});
    const pdf = pdfs.get("file:///a.pdf");
    expect([pdf?.file.path, pdf?.fingerprint, disk.requests.includes("readFile /a.pdf")]).toEqual([
      "/a.pdf",
      fingerprint,
      fingerprint !== undefined,
    ]);
  });
});

it("a PDF is recognised among readings that name no file", async () => {
  const { files } = start();
  const listing = entryListing([{}, { file: "../../a.pdf" }]);
  expect((await files.readingOf(uri("/club/a.pdf"), [], [listing]))?.reading).toBe("r2");
});

it.each([true, false])("a PDF's link reaches a notes folder only if it is in My papers: %s", async (isInMyPapers) => {
  const { disk, files } = start();
  const paper = entryListing([{}], fake<SessionEntry>({ seasonName: "pdfs", pdf: { isInMyPapers } }));
  disk.put("/club/a.pdf", "%PDF");
  await files.attach(paper, "r1", uri("/club/a.pdf"));
  const isShared = JSON.stringify(disk.textsUnder("/club/notes")).includes("a.pdf");
  expect([(await files.find(paper, "r1"))?.path, isShared]).toEqual(["/club/a.pdf", isInMyPapers]);
});

it("a reading's last fingerprint does not pass to another paper that takes its id", async () => {
  start().disk.put("/a.pdf", "%PDF");
  const fingerprints = new ReadingFingerprints(async () => uri("/a.pdf"));
  const second = (fields: object) => ({
    entry: entryListing([{ title: "Keels" }, { title: "Oars", file: "a.pdf", ...fields }]),
    reading: "r2",
  });
  const forms = await fingerprints.of(second({}));
  const known = [{}, { title: "Sails" }, { file: "b.pdf" }].map((fields) => fingerprints.known(second(fields)));
  expect([forms.length, ...known]).toEqual([2, forms, [], []]);
});

it.each(["/club/papers", "/reader/papers"])("a link follows a PDF in %s that is renamed", async (folder) => {
  const { disk, files } = start();
  const [oldUri, newUri] = [uri(`${folder}/old.pdf`), uri(`${folder}/new.pdf`)];
  disk.put(`${folder}/old.pdf`, "%PDF");
  await files.attach(entry, "oars", oldUri);
  await disk.rename(oldUri, newUri);
  await files.followRenames([{ oldUri, newUri }], [entry]);
  expect((await files.existing(entry, "oars"))?.path).toBe(`${folder}/new.pdf`);
  expect(JSON.stringify(disk.textsUnder("/club")).includes("new.pdf")).toBe(folder.startsWith("/club"));
});

it("two articles that start with the same saved page get a copy each", async () => {
  const { disk, files } = start();
  for (const ending of ["One ending", "Another ending"]) {
    const pages = ["Opening. ", ending].map((text, at) => ({ name: `${at}.html`, bytes: bytesOf(text) }));
    expect(String(await disk.readFile(fake(await files.storeCopy(pages))))).toBe(`Opening. ${ending}`);
  }
});

it("a list of papers that has a conflict copy still follows its own changes", async () => {
  const { disk, indexes, cache } = start();
  const index = "/club/notes/spring/papers.json";
  const listing = (id: string): string => JSON.stringify({ version: 1, papers: { [id]: `${id}.pdf` } });
  const listed = async () => Object.keys((await indexes.read(uri(index)))?.papers ?? {});
  disk.put(index, listing("oars"));
  disk.put("/club/notes/spring/papers (conflicted copy).json", listing("sails"));
  expect(await listed()).toEqual(["oars", "sails"]);
  disk.put(index, listing("keels"));
  await cache.update(uri(index));
  expect(await listed()).toEqual(["keels", "sails"]);
});

it("a personal list takes in a conflict copy's papers, although it has taken in an earlier copy", async () => {
  const { disk, indexes, cache } = start();
  const folder = "/reader/notes/spring";
  const listing = (id: string): string => JSON.stringify({ version: 1, papers: { [id]: `${id}.pdf` } });
  disk.put(`${folder}/papers.json`, listing("oars"));
  for (const [at, id] of ["keels", "sails"].entries()) {
    const copy = `${folder}/papers (conflicted copy ${at + 1}).json`;
    disk.put(copy, listing(id));
    await cache.update(uri(copy));
    await indexes.read(uri(`${folder}/papers.json`));
    await vi.advanceTimersByTimeAsync(5000);
    expect(disk.textsUnder(folder)["papers.json"]).toContain(id);
  }
});

const oars = { entry, reading: "oars" };
const textAt = async (file: Parts<Uri> | undefined): Promise<string> =>
  new TextDecoder().decode(await world.disk.readFile(fake(file!)));

it("prefers an attached file to the group's, then downloads, then another reading's, and reports one that has gone", async () => {
  const { disk, files } = start();
  const downloads = ["spring", "early-spring"].map((season) => `/storage/downloads/${season}/sails.pdf`);
  const inOrder = ["/reader/mine.pdf", "/club/sails.pdf", ...downloads, "/club/oars.pdf"];
  for (const path of inOrder) disk.put(path, `%PDF ${path}`);
  await files.attach(entry, "sails", uri("/reader/mine.pdf"));
  const found = async () =>
    [await files.find(entry, "sails"), await files.existing(entry, "sails")].map((file) => file?.path);
  for (const path of inOrder) {
    expect(await found()).toEqual([path, path]);
    disk.remove(path);
  }
  expect(await found()).toEqual(["/reader/mine.pdf", undefined]);
  expect([...(await files.attachedFiles(entry)).keys()]).toEqual(["sails"]);
});

it("names the reading whenever its file changes, and only then", async () => {
  const { disk, files } = start();
  const changed: string[] = [];
  files.onDidChange((reading) => changed.push(reading));
  disk.put("/reader/a.pdf", "%PDF");
  await files.attach(entry, "oars", uri("/reader/a.pdf"));
  await files.followRenames([{ oldUri: uri("/reader/a"), newUri: uri("/reader/b") }], [entry]);
  await files.followRenames([{ oldUri: uri("/reader"), newUri: uri("/moved") }], [entry]);
  await files.storeDownload(entry, "../sails", bytesOf("%PDF"));
  await files.attach(entry, "oars", undefined);
  expect([changed, (await files.attachedFiles(entry)).size]).toEqual([["oars", "oars", "../sails", "oars"], 0]);
  expect(disk.textsUnder("/storage/downloads")).toEqual({ "spring/---sails.pdf": "%PDF" });
});

describe("an attached file", () => {
  async function attached(seasonFolder?: string) {
    const started = start(seasonFolder);
    started.disk.put("/reader/a.pdf", "%PDF one");
    started.disk.put("/reader/other.pdf", "%PDF other");
    await started.files.attach(entry, "sails", uri("/reader/other.pdf"));
    await started.files.attach(entry, "oars", uri("/reader/a.pdf"));
    const readingOf = async (path: string) =>
      (await started.files.readingOf(uri(path), await fingerprintsOf(uri(path)), [entry]))?.reading;
    return { ...started, readingOf, linked: async () => (await started.files.attachedFiles(entry)).get("oars")?.path };
  }

  it.each<[string, Record<string, string>, string, string | undefined, string]>([
    ["itself", {}, "/reader/a.pdf", "oars", "/reader/a.pdf"],
    ["a copy", { "/b.pdf": "%PDF one" }, "/b.pdf", "oars", "/reader/a.pdf"],
    ["a copy once it has changed", { "/b.pdf": "%PDF one", "/reader/a.pdf": "%PDF two" }, "/b.pdf", "oars", "/b.pdf"],
    ["a new version", { "/reader/a.pdf": "%PDF two" }, "/reader/a.pdf", "oars", "/reader/a.pdf"],
    [
      "a stranger in its place",
      { "/reader/b.pdf": "%PDF one", "/reader/a.pdf": "%PDF two" },
      "/reader/a.pdf",
      undefined,
      "/reader/b.pdf",
    ],
    ["a stranger", { "/b.pdf": "%PDF two" }, "/b.pdf", undefined, "/reader/a.pdf"],
    [
      "the group's file for another reading",
      { "/club/sails.pdf": "%PDF one" },
      "/club/sails.pdf",
      "sails",
      "/reader/a.pdf",
    ],
  ])("is told from %s", async (_, puts, opened, reading, link) => {
    const { disk, readingOf, linked } = await attached();
    for (const [path, text] of Object.entries(puts)) disk.put(path, text);
    expect([await readingOf(opened), await linked()]).toEqual([reading, link]);
  });

  it("belongs to its own reading, even if another has the same content", async () => {
    const { disk, files, readingOf } = await attached();
    disk.put("/reader/twin.pdf", "%PDF one");
    await files.attach(entry, "sails", uri("/reader/twin.pdf"));
    expect([await readingOf("/reader/a.pdf"), await readingOf("/reader/twin.pdf")]).toEqual(["oars", "sails"]);
  });

  it.each([
    ["/reader/b.PDF", "/reader/b.PDF"],
    ["/club/deep/b.pdf", "/club/deep/b.pdf"],
    ["/reader/.b.pdf", "/reader/a.pdf"],
    ["/reader/b.pdf.part", "/reader/a.pdf"],
  ])("whose content is now at %s opens as %s", async (path, expected) => {
    const { disk, files, linked } = await attached();
    disk.put("/reader/a.pdf", "%PDF of another size");
    disk.put("/reader/0.pdf", "%PDF two");
    disk.put(path, "%PDF one");
    expect([(await files.find(entry, "oars"))?.path, await linked()]).toEqual([expected, expected]);
  });

  it("stays linked while it is in place, however many copies there are", async () => {
    const { disk, files, linked } = await attached();
    disk.remove("/reader/a.pdf");
    for (const path of ["/reader/0.pdf", "/reader/a.pdf", "/reader/z.pdf"]) disk.put(path, "%PDF one");
    expect([(await files.find(entry, "oars"))?.path, await linked()]).toEqual(["/reader/a.pdf", "/reader/a.pdf"]);
  });

  it("is preferred to the group's file even after it has been annotated", async () => {
    const { disk, files } = await attached();
    disk.put("/club/oars.pdf", "%PDF the group's");
    disk.put("/reader/a.pdf", "%PDF one, annotated");
    expect((await files.find(entry, "oars"))?.path).toBe("/reader/a.pdf");
  });

  it("is not taken for a stranger's former version while it is missing", async () => {
    const { disk, readingOf } = await attached();
    disk.remove("/reader/a.pdf");
    disk.put("/b.pdf", "%PDF two");
    expect(await readingOf("/b.pdf")).toBeUndefined();
  });

  it("is not replaced by its version in Git's history", async () => {
    const { disk, files, linked } = await attached();
    const fingerprints = await fingerprintsOf(uri("/reader/a.pdf"));
    disk.put("/reader/a.pdf", "%PDF two");
    const found = await files.readingOf(Uri.parse("git:/history/a.pdf"), fingerprints, [entry]);
    expect([found?.reading, await linked()]).toEqual(["oars", "/reader/a.pdf"]);
  });

  it("does not displace another computer's link in the personal list while it is missing", async () => {
    const { disk, files, cache } = await attached("/reader/notes/spring");
    const list = JSON.stringify({ version: 1, papers: { oars: "file:///laptop/a.pdf" } });
    disk.put("/reader/notes/spring/papers.json", list);
    await cache.revalidate();
    disk.remove("/reader/a.pdf");
    await files.completeLink(oars);
    expect(disk.textsUnder("/reader/notes")).toEqual({ "spring/papers.json": list });
  });

  it("is followed to its new place without a request to the group's folder other than to read", async () => {
    const { disk, files } = await attached();
    await disk.rename(uri("/reader/a.pdf"), uri("/reader/b.pdf"));
    disk.requests.length = 0;
    await files.find(entry, "oars");
    expect(disk.requests.filter((request) => request.startsWith("write /club"))).toEqual([]);
  });

  it("counts as changed until the change is accepted, but not while it is missing", async () => {
    const { disk, files } = await attached();
    const states = [];
    for (const act of [
      () => {},
      () => disk.put("/reader/a.pdf", "%PDF two"),
      () => files.acceptChange(oars),
      () => disk.remove("/reader/a.pdf"),
      () => files.attach(entry, "oars", undefined),
      () => files.acceptChange(oars),
    ]) {
      await act();
      states.push(await files.hasChanged(oars));
    }
    expect(states).toEqual([false, true, false, false, false, false]);
  });

  it.each([
    ["/reader/notes/spring", true],
    ["/club/notes/spring", false],
  ])("gets its lost link back in the list in %s: %s", async (folder, isListed) => {
    const { disk, files, cache } = await attached(folder);
    disk.put(`${folder}/papers.json`, '{"version":1,"papers":{}}');
    await cache.update(uri(`${folder}/papers.json`));
    await files.completeLink(oars);
    const read = vi.spyOn(disk, "readFile");
    await files.completeLink(oars);
    const requests = [...read.mock.calls];
    expect([(await textAt(uri(`${folder}/papers.json`))).includes("a.pdf"), requests]).toEqual([isListed, []]);
  });

  it("keeps its last fingerprint while it is missing, and is read again after a read that failed", async () => {
    const { disk } = await attached();
    const fingerprints = new ReadingFingerprints(async () => uri("/reader/a.pdf"));
    disk.beforeRequest = (request) => {
      if (request.startsWith("readFile")) throw new Error("The drive is offline.");
    };
    const forms = [await fingerprints.of(oars)];
    disk.beforeRequest = () => {};
    forms.push(await fingerprints.of(oars));
    const expected = await fingerprintsOf(uri("/reader/a.pdf"));
    disk.remove("/reader/a.pdf");
    expect([...forms, await fingerprints.of(oars)]).toEqual([[], expected, expected]);
  });

  it("is read for its fingerprint once for each version, and only if its size may matter", async () => {
    const { disk, files } = await attached();
    const fingerprints = new ReadingFingerprints(({ reading }) => files.existing(entry, reading));
    const readsFor = async (sizes?: readonly number[]) => {
      const count = disk.requests.length;
      const forms = await fingerprints.of(oars, sizes && new Set(sizes));
      return [
        disk.requests.slice(count).filter((each) => each === "readFile /reader/a.pdf").length,
        forms.length > 0,
      ].join();
    };
    expect([
      await readsFor([]),
      await readsFor([99]),
      await readsFor([8]),
      await readsFor(),
      await readsFor([99]),
    ]).toEqual(["0,false", "0,false", "1,true", "0,true", "0,true"]);
    disk.put("/reader/a.pdf", "%PDF two");
    expect([await readsFor(), fingerprints.known({ entry, reading: "sails" })]).toEqual(["1,true", []]);
  });
});

describe("a chosen file", () => {
  it.each([
    [undefined, undefined],
    ["/reader/a.pdf", /^\/reader\/a\.pdf$/],
    ["/reader/a.b.html", /^\/storage\/downloads\/\.copies\/[^/]+\/a\.b\.pdf$/],
  ])("%s is attached as %s", async (path, expected) => {
    const { disk, files } = start();
    if (path) disk.put(path, "%PDF");
    world.answer = choosing([], path ? { path } : {});
    expect([await files.choose(entry, "oars"), (await files.find(entry, "oars"))?.path]).toEqual([
      path !== undefined,
      expected && expect.stringMatching(expected),
    ]);
  });

  function answerDialog(...files: readonly Uri[]) {
    const dialog = vi.spyOn(window, "showOpenDialog").mockResolvedValue([...files]);
    onTestFinished(() => dialog.mockRestore());
    return dialog;
  }

  it("is asked for among readable files, and the present one stays if the reader cancels", async () => {
    const { files } = start();
    await files.attach(entry, "oars", uri("/reader/a.pdf"));
    const dialog = answerDialog();
    await files.choose(entry, "oars");
    const filters = { "PDF, saved web page or Markdown": expect.arrayContaining(["pdf", "html"]), "All files": ["*"] };
    expect(dialog.mock.calls).toMatchObject([[{ canSelectMany: false, filters }]]);
    expect((await files.attachedFiles(entry)).get("oars")?.path).toBe("/reader/a.pdf");
  });

  it("may be several for a reading of several pages, unless they are PDFs", async () => {
    const { disk, files } = start();
    for (const path of ["/a.pdf", "/b.pdf"]) disk.put(path, "%PDF");
    const dialog = answerDialog(Uri.file("/a.pdf"), Uri.file("/b.pdf"));
    await expect(files.browse({}, fake({ title: "Oars", pages: [] }))).rejects.toThrow("cannot be joined");
    expect(dialog.mock.calls).toMatchObject([[{ canSelectMany: true }]]);
  });

  it("that is a page of two readings gets a copy for each", async () => {
    const { files } = start();
    const page = [{ name: "a.html", bytes: bytesOf("Shared") }];
    const copyFor = async (title: string) => String(await files.storeCopy(page, fake({ title, pages: [] })));
    expect(await copyFor("Oars")).not.toBe(await copyFor("Sails"));
  });

  it("is copied to the storage if it is on the computer that shows a remote window", async () => {
    const { disk, files } = start();
    disk.put("vscode-local:/Users/ada/a.pdf", "%PDF-1.4");
    answerDialog(Uri.parse("vscode-local:/Users/ada/a.pdf"));
    const copy = (await files.browse({}))!;
    expect([files.isStored(copy), copy.path.split("/").at(-1), await textAt(copy)]).toEqual([
      true,
      "a.pdf",
      "%PDF-1.4",
    ]);
  });

  it("is copied as it is under a safe name if it is a PDF, and cannot be joined to another", async () => {
    const { files } = start();
    const bytes = bytesOf("%PDF");
    const copy = await files.storeCopy([{ name: "../a:b.pdf", bytes }]);
    expect([copy.path.split("/").at(-1), await textAt(copy)]).toEqual([".._a_b.pdf", "%PDF"]);
    expect([files.isVerbatimCopy(copy, bytes), files.isVerbatimCopy(copy, bytesOf("Other"))]).toEqual([true, false]);
    expect((await files.storeCopy([{ name: "..", bytes }])).path).toMatch(/\/paper\.pdf$/);
    for (const names of [[], ["a.pdf", "b.html"]])
      await expect(files.storeCopy(names.map((name) => ({ name, bytes })))).rejects.toThrow("cannot be joined");
  });

  it("that is one saved page keeps the copy that it has, which is filed under the page's fingerprint", async () => {
    const { disk, files } = start();
    const bytes = bytesOf("First");
    disk.put(`/storage/downloads/.copies/${fingerprintOfBytes(bytes)}/a.pdf`, "Annotated already");
    expect(await textAt(await files.storeCopy([{ name: "a.html", bytes }]))).toBe("Annotated already");
  });

  it("that is a saved page exists throughout the return of its first version", async () => {
    const { disk, files } = start();
    const page = [{ name: "a.html", bytes: bytesOf("First") }];
    const copy = await files.storeCopy(page);
    await files.replace(oars, copy, bytesOf("Second"));
    const seen = new Set<string | undefined>();
    disk.beforeRequest = () => void seen.add(disk.textsUnder("")[copy.path.slice(1)]);
    expect(await textAt(await files.storeCopy(page))).toBe("First");
    expect(seen).toEqual(new Set(["Second", "First"]));
  });

  it("that is a saved page brings back its first version after it was fetched again", async () => {
    const { disk, files } = start();
    const page = [{ name: "a.html", bytes: bytesOf("First") }];
    const copy = await files.storeCopy(page);
    await files.attach(entry, "oars", copy);
    for (const text of ["Second", "Third"]) await files.replace(oars, copy, bytesOf(text));
    expect([await textAt(copy), await files.hasChanged(oars)]).toEqual(["Third", false]);
    expect(await textAt(await files.storeCopy(page))).toBe("First");
    disk.put(copy.path, "Typeset by an earlier release");
    expect(await textAt(await files.storeCopy(page))).toBe("Typeset by an earlier release");
    disk.put("/reader/a.pdf", "Mine");
    await files.replace(oars, uri("/reader/a.pdf"), bytesOf("Newer"));
    expect(disk.textsUnder("/reader")).toEqual({ "a.pdf": "Newer" });
  });

  it.each([
    ["", "is empty"],
    ["Words", "is not a PDF"],
    [{ length: maxPaperBytes + 1 } as Uint8Array, `more than ${maxPaperBytes / 1e6} MB`],
    [undefined, "Could not open"],
  ])("that holds %j is refused with “%s”", async (text, reason) => {
    const { disk } = start();
    if (text !== undefined) disk.put("/a.pdf", text);
    await expect(requirePdf(uri("/a.pdf"))).rejects.toThrow(reason);
    expect(await readPaperFile(undefined)).toEqual({ kind: "none" });
  });
});

it.each([
  ["https://a.example/blog/leases.html?from=x#top", "leases.pdf"],
  ["https://a.example/reindex/2020/index.html", "reindex.pdf"],
  ["https://a.example/a.md.htm", "a.md.pdf"],
  [`https://a.example/${"x".repeat(70)}`, `${"x".repeat(60)}.pdf`],
])("the copy of %s is called %s", async (url, name) => {
  const { files } = start();
  await files.storeCopyOfPage(url, bytesOf("%PDF"));
  const copy = files.copyOfPage(url.replace(/#.*/, ""));
  expect([copy.path.split("/").at(-1), await textAt(copy)]).toEqual([name, "%PDF"]);
});

it("a PDF that is renamed while it is open is reopened in its column, after its link has followed", async () => {
  const will = new EventEmitter<object>();
  const did = new EventEmitter<object>();
  const tab = (Input: new (id: string) => object, path: string, viewType?: string) => ({
    input: Object.assign(new Input(""), { uri: uri(path), viewType }),
    group: { viewColumn: 2 },
  });
  const asText = tab(TabInputText, "/new/a.pdf");
  const tabs = [
    tab(TabInputCustom, "/old/a.pdf", viewTypes.paper),
    tab(TabInputCustom, "/old/b.pdf", "other"),
    tab(TabInputCustom, "/older/c.pdf", viewTypes.paper),
    asText,
  ];
  const steps: unknown[] = [];
  const { all, close } = window.tabGroups;
  onTestFinished(() => void Object.assign(window.tabGroups, { all, close }));
  Object.assign(workspace, { onWillRenameFiles: will.event, onDidRenameFiles: did.event });
  Object.assign(window.tabGroups, { all: [{ tabs }], close: (closed: unknown) => steps.push(closed) });
  world.runCommand = (id, file, ...rest) => steps.push([id, String(file), ...rest]);
  followOpenFiles(async () => void steps.push("relink"));
  for (const event of [will, did, did]) {
    event.fire({ files: [{ oldUri: uri("/old"), newUri: uri("/new") }] });
    await vi.advanceTimersByTimeAsync(60_000);
  }
  const reopening = ["vscode.openWith", "file:///new/a.pdf", viewTypes.paper, { viewColumn: 2, preview: false }];
  expect(steps).toEqual(["relink", reopening, [asText], "relink"]);
});

describe("the text of PDFs", () => {
  const token = fake<CancellationToken>({ isCancellationRequested: false });

  function openTexts() {
    const { disk, files } = start();
    for (const id of ["oars", "sails"]) disk.put(`/club/${id}.pdf`, `%PDF-1.4 quokka ${id}`);
    const extract = vi.fn(async (bytes: Uint8Array) => ({
      pages: [{ label: "1", text: new TextDecoder().decode(bytes) }],
    }));
    return { disk, extract, open: () => new PaperTexts(uri("/storage/texts"), () => files.all([entry])) };
  }
  const found = (texts: PaperTexts, query: string) =>
    texts
      .search(query)
      .map(({ source }) => source.reading)
      .toSorted();

  it("is extracted once for each version, and searched from the cache in the next window", async () => {
    const { disk, extract, open } = openTexts();
    const texts = open();
    const progress = vi.fn();
    expect([found(texts, "quokka"), await texts.load(token), texts.count]).toEqual([[], 2, 2]);
    await texts.extractMissing(extract, progress, [uri("/club/sails.pdf")]);
    expect([found(texts, "quokka"), progress.mock.calls]).toEqual([["sails"], [[0, 1]]]);
    await texts.extractMissing(extract);
    const next = open();
    await next.extractMissing(extract);
    expect([await next.load(fake({ isCancellationRequested: true })), await next.load(token)]).toEqual([2, 0]);
    expect([found(next, "quokka"), extract.mock.calls.length]).toEqual([["oars", "sails"], 2]);
    disk.put("/club/oars.pdf", "%PDF-1.4 wombat");
    expect([await next.load(token), found(next, "quokka")]).toEqual([1, ["sails"]]);
    disk.put("/club/a.pdf.txt", "%PDF-1.4");
    for (const path of ["/club/oars.pdf", "/club/a.pdf.txt"]) await next.extract(uri(path), extract);
    expect([found(next, "wombat"), extract.mock.calls.length]).toEqual([["oars"], 3]);
  });

  it("of the other files is extracted after one that is cached, unreadable or no PDF", async () => {
    const { disk, extract } = openTexts();
    const names = ["cached.pdf", "offline.pdf", "words.pdf", "other.txt", "last.pdf"];
    for (const name of names) disk.put(`/${name}`, name === "words.pdf" ? "quokka" : "%PDF-1.4 quokka");
    const listed = names.map((name) => ({ entry, reading: name, file: uri(`/${name}`) }));
    const open = () => new PaperTexts(uri("/storage/texts"), async () => listed);
    await open().extract(uri("/cached.pdf"), extract);
    disk.beforeRequest = (request) => {
      if (request === "readFile /offline.pdf") throw new Error("The drive is offline.");
    };
    const texts = open();
    await texts.extractMissing(extract);
    expect([await texts.load(token), found(texts, "quokka")]).toEqual([1, ["cached.pdf", "last.pdf"]]);
    expect(extract).toHaveBeenCalledTimes(2);
  });

  it("of the other files is extracted after one that this window has extracted", async () => {
    const { extract, open } = openTexts();
    const texts = open();
    await texts.extract(uri("/club/oars.pdf"), extract);
    await texts.extractMissing(extract);
    expect(await texts.load(token)).toBe(0);
  });

  it("is extracted once if two pages offer at the same time", async () => {
    const { extract, open } = openTexts();
    const texts = open();
    await Promise.all([texts.extractMissing(extract), texts.extractMissing(extract)]);
    expect([extract.mock.calls.length, await texts.load(token)]).toEqual([2, 0]);
  });

  it.each([
    ["comes from an earlier release", (text: string) => text.replace('"wasRead":true,', ""), 0],
    [
      "may record a failed read",
      (text: string) => JSON.stringify({ ...JSON.parse(text), wasRead: undefined, pages: [] }),
      2,
    ],
    ["is damaged", () => "{ torn", 2],
  ])("is loaded from a cache that %s, as far as it can be", async (_, change, missing) => {
    const { disk, extract, open } = openTexts();
    await open().extractMissing(extract);
    for (const [name, text] of Object.entries(disk.textsUnder("/storage/texts")))
      disk.put(`/storage/texts/${name}`, change(text));
    expect(await open().load(token)).toBe(missing);
  });

  it("waits for another page if the one that extracts it closes", async () => {
    const { extract, open } = openTexts();
    const texts = open();
    const closed = vi.fn(() => undefined);
    await texts.extractMissing(closed);
    await texts.extractMissing(extract);
    expect([closed.mock.calls.length, await texts.load(token)]).toEqual([1, 0]);
  });
});

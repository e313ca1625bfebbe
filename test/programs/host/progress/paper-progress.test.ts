// Progress with two windows or tabs open: a page's changes, through either host, to the stored records and back.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { allSessions, type SessionEntry } from "#programs/host/library/catalogue";
import { PaperProgress } from "#programs/host/library/paper-progress";
import type { ListedPaper } from "#programs/host/library/papers/paper-list";
import { routeFactsOf } from "#programs/migrations/route-facts";
import { type PathProgress, pathNotStarted, withStepDone, withStepOpen } from "#reading/path/progress";
import { outlineSteps, withAllSteps } from "#reading/path/outline";
import type { ProgressChange } from "#reading/path/progress-changes";
import { progressScope, sharedPapers } from "#reading/season/session-papers";
import type { Note } from "#reading/model/note";
import { asShown, isShared } from "#reading/notes/shared-notes";
import { ProgressSync } from "#programs/webview/session/progress-sync";
import { browserProgress } from "#programs/webview/site/browser-progress";
import { fake } from "#test/support/stand-in/fake";
import { MemoryStore } from "../fixtures/memory-store";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";
import { groupFile, groupSessions } from "../fixtures/group-sessions";
import { entryListing } from "../fixtures/reading-lists";

const raft = allSessions(shippedCatalogue()).find(({ session }) => session.id === "raft")!;

const sessionOn = (...titles: readonly string[]) => groupSessions([groupFile(1, titles)])[0]!;

interface Host {
  path(): PathProgress;
  change(changes: readonly ProgressChange[]): unknown;
}

const legacyState = (path: unknown) => ({ "idsrg.progress": { version: 1, places: [], paths: [[raft.uri, path]] } });

function editor(store: MemoryStore, entry = raft): Host {
  const progress = new PaperProgress({ person: store, folder: store, folderId: "" });
  return { path: () => progress.pathIn(entry), change: (changes) => progress.change(entry, changes) };
}

function website(store: MemoryStore, { session } = raft): Host {
  const localStorage = {
    getItem: (key: string) => JSON.stringify(store.get(key)) ?? null,
    setItem: (key: string, text: string) => {
      if (store.isFull) throw new Error("Quota exceeded");
      void store.update(key, JSON.parse(text));
    },
  };
  vi.stubGlobal("window", { localStorage });
  const data = {
    path: `${session.id}.html`,
    samePaper: [],
    scope: progressScope(session.id, session),
    migration: routeFactsOf(session),
  };
  return browserProgress(data, (path) => `/club/${path}`);
}

function openPage(host: Host) {
  let shown = pathNotStarted;
  const sync = new ProgressSync(
    async (changes) => host.change(JSON.parse(JSON.stringify(changes)) as ProgressChange[]),
    (progress) => (shown = progress),
  );
  sync.show(host.path());
  return {
    shown: () => shown,
    focus: () => sync.refresh(host.path()),
    tick: (step: string) => sync.update((before) => withStepDone(before, step)),
    goTo: (step: string) => sync.update((before) => withStepOpen(before, step)),
    markUnread: () => sync.update((before) => withAllSteps(before, raft.session, false)),
  };
}

beforeEach(() => {
  // Moves in different sessions are ordered by time, and a reader never makes two in one millisecond.
  let now = 0;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => (now += 1000));
  return () => clock.mockRestore();
});
afterEach(() => void vi.unstubAllGlobals());

describe.each([
  { name: "the editor", host: editor, legacy: legacyState },
  { name: "the website", host: website, legacy: (path: unknown) => ({ "idsrg /club/raft.html path": path }) },
])("progress in $name", ({ host, legacy }) => {
  it("keeps the ticks of two windows, and shows them on focus without leaving the open step", async () => {
    const store = new MemoryStore();
    const one = openPage(host(store));
    const other = openPage(host(store));
    await one.goTo("a");
    await one.tick("a");
    await other.goTo("b");
    await other.tick("b");
    expect(host(store).path()).toMatchObject({ at: "b", done: ["a", "b"] });
    one.focus();
    expect(one.shown()).toEqual({ isOpen: true, at: "a", done: ["a", "b"] });
  });

  it("is shared by a guide and a group's session, and kept apart from the session's other paper", async () => {
    const store = new MemoryStore();
    const both = sessionOn("Tides of the Northern Harbour", "Raft");
    const lesson = outlineSteps(raft.session)[0]!.id;
    const page = openPage(host(store, both));
    for (const step of ["read:r1/1", lesson, "read:r2/2"]) await page.tick(step);
    await page.goTo("read:r2/5.1");
    await page.goTo("ready");
    expect(host(store).path()).toEqual({
      isOpen: false,
      at: "read:ongaro-raft/5.1",
      done: [lesson, "read:ongaro-raft/2"],
    });
    expect(host(store, both).path().at).toBe("ready");
    await openPage(host(store)).goTo("read:ongaro-raft/5.2");
    expect(host(store, both).path().at).toBe("read:r2/5.2");
    await openPage(host(store)).markUnread();
    expect(host(store, both).path().done).toEqual(["read:r1/1"]);
  });

  it.each([
    ["Tides of the Nothern Harbour", ["read:r1/1"]],
    ["Tides", ["read:r1/1"]],
    ["Lighthouse Keeping Without Clocks", []],
    ["Raft", []],
  ])("follows a corrected title, but not a change of paper: %s", async (title, done) => {
    const store = new MemoryStore();
    await openPage(host(store, sessionOn(title))).tick("read:r1/1");
    const corrected = host(store, sessionOn("Tides of the Northern Harbour"));
    await openPage(corrected).goTo("ready");
    expect(corrected.path().done).toEqual(done);
    await openPage(corrected).markUnread();
    expect(corrected.path().done).toEqual([]);
  });

  it("keeps the progress on a paper that has since been given a guide", () => {
    const entry = sessionOn("Bigtable: A Distributed Storage System for Structured Data");
    const { title } = entry.session.readings[0]!;
    const id = "title:bigtableadistributedstoragesystemforstructureddata";
    const store = new MemoryStore();
    void store.update(`idsrg.paper ${id}`, { "done read:/5.2": true });
    void store.update(`idsrg.session ${entry.uri}`, { papers: [{ id, title, reading: "r1" }] });
    expect(progressScope(entry.uri, entry.session).papers[0]?.id).toBe("bigtable");
    expect(editor(store, entry).path().done).toEqual(["read:r1/5.2"]);
  });

  it("does not restore a tick that another window has removed", async () => {
    const store = new MemoryStore();
    const stale = openPage(host(store));
    await stale.tick("a");
    await openPage(host(store)).markUnread();
    await stale.tick("b");
    expect(host(store).path().done).toEqual(["b"]);
  });

  it("reports a failed write, goes on showing the change, and stores it with the next one", async () => {
    const store = new MemoryStore();
    const page = openPage(host(store));
    store.isFull = true;
    await expect(page.tick("a")).rejects.toThrow("Your progress was not saved");
    page.focus();
    expect(page.shown().done).toEqual(["a"]);
    store.isFull = false;
    await page.tick("b");
    expect(host(store).path().done).toEqual(["a", "b"]);
  });

  it("skips and preserves the entries that it cannot read", async () => {
    const store = new MemoryStore();
    await openPage(host(store)).tick("a");
    const key = Object.keys(store.values)[0]!;
    const unreadable = { "choices a": { newer: true }, rating: 5 };
    Object.assign(store.get(key) as object, unreadable);
    await openPage(host(store)).tick("b");
    expect(host(store).path()).toEqual({ isOpen: false, done: ["a", "b"] });
    expect(store.get(key)).toMatchObject(unreadable);
  });

  it("reads the valid entries of version 0.3, and keeps the links to answers through Mark as Unread", async () => {
    const text = { notes: { a: "n-one" } };
    const original = legacy({ ...text, at: "b", isOpen: true, done: ["a", 7], choices: { a: 1, b: -1 }, plans: 3 });
    const store = new MemoryStore(structuredClone(original));
    const page = openPage(host(store));
    expect(page.shown()).toEqual({ ...text, at: "b", isOpen: true, done: ["a"], choices: { a: 1 } });
    await page.markUnread();
    expect(host(store).path()).toEqual({ ...text, ...pathNotStarted });
    expect(store.values).toMatchObject(original);
  });
});

describe("progress in several folders", () => {
  const inFolder = (person: MemoryStore, folderId: string, path?: unknown): PaperProgress =>
    new PaperProgress({ person, folder: new MemoryStore(legacyState(path)), folderId });

  it("unites the ticks of version 0.3, and leaves each folder its own screen, answers and drafts", async () => {
    const person = new MemoryStore(legacyState({ done: ["without a folder"] }));
    const own = (name: string) => ({ isOpen: true, notes: { q: `n-${name}` } });
    const folders = ["a", "b"].map((name) =>
      inFolder(person, name, { ...own(name), done: [name], drafts: { q: name } }),
    );
    expect(await Promise.all(folders.map((folder) => folder.migrate(async () => raft)))).toMatchObject(
      ["a", "b"].map((text) => [{ session: raft.uri, draft: { type: "answer", key: "q", text } }]),
    );
    expect(folders.map((folder) => folder.pathIn(raft))).toMatchObject([own("a"), own("b")]);
    const { done, ...rest } = inFolder(person, "c").pathIn(raft);
    expect(done.toSorted()).toEqual(["a", "b", "without a folder"]);
    expect(rest).toEqual({ isOpen: false, notes: { q: "n-a" } });
  });

  it("announces a change only if there was something to migrate", async () => {
    const announcements = async (folder: MemoryStore): Promise<number> => {
      const progress = new PaperProgress({ person: new MemoryStore(), folder, folderId: "a" });
      let count = 0;
      progress.onDidChange(() => count++);
      await progress.migrate(async () => raft);
      return count;
    };
    expect(await announcements(new MemoryStore())).toBe(0);
    expect(await announcements(new MemoryStore(legacyState({ done: ["a"] })))).toBe(1);
  });

  it("announces the ticks that were made without a folder, and skips a session that no longer exists", async () => {
    const person = new MemoryStore(legacyState({ done: ["a"] }));
    const folder = new MemoryStore({ "idsrg.progress": { paths: [["file:///gone.md", { done: ["b"] }]] } });
    const progress = new PaperProgress({ person, folder, folderId: "a" });
    const shown: unknown[] = [];
    progress.onDidChange(() => shown.push(progress.pathIn(raft).done));
    await progress.migrate(async (name) => (name === raft.uri ? raft : undefined));
    expect(shown).toEqual([["a"]]);
  });

  it("imports again if a window that started at the same time has overwritten the import", async () => {
    const person = new MemoryStore();
    const stores = { person, folder: new MemoryStore(legacyState({ isOpen: true, done: ["a"] })), folderId: "a" };
    await new PaperProgress(stores).migrate(async () => raft);
    person.values = {};
    expect(new PaperProgress(stores).pathIn(raft).done).toEqual(["a"]);
  });

  it("finds an unsaved answer that version 0.4 kept in a session's record", async () => {
    const folder = new MemoryStore({ "idsrg.screen classics/raft": { "drafts q": "Half" } });
    const progress = new PaperProgress({ person: new MemoryStore(), folder, folderId: "a" });
    const answers = await progress.migrate(async (name) => (name === "classics/raft" ? raft : undefined));
    expect(answers).toMatchObject([{ session: raft.uri, draft: { key: "q", text: "Half" } }]);
  });

  it("does not pass version 0.2's read marks on to a paper that replaces the session's own", () => {
    const before = sessionOn("Raft");
    const after = sessionOn("The Google File System");
    const read = [[before.uri, routeFactsOf(before.session).sections]];
    const store = new MemoryStore({ "idsrg.progress": { version: 1, places: [], read } });
    expect(editor(store, before).path().at).toBe("ready");
    expect(editor(store, after).path().done).toEqual([]);
  });

  it("keeps the order in which version 0.3's sessions were last used", () => {
    const entries = groupSessions([groupFile(1, ["Tides"]), groupFile(2, ["Lamps"]), groupFile(3, ["Ferries"])]);
    const paths = [entries[1]!, entries[2]!].map(({ uri }) => [uri, { at: "ready" }]);
    const store = new MemoryStore({ "idsrg.progress": { paths } });
    const progress = new PaperProgress({ person: store, folder: store, folderId: "" });
    expect(progress.byRecency(entries)).toEqual(entries.toReversed());
  });
});

describe("the standard questions on two papers", () => {
  const titles = ["Moving Shards Without Pausing Writes", "Keeping the Harbour Lamps Lit"];
  const both = sessionOn(...titles);
  const alone = titles.map((title) => sessionOn(title));
  const checksOf = ({ session }: typeof both) =>
    outlineSteps(session).flatMap(({ id, part }) => (part === "check" ? [id] : []));
  const [released = ""] = checksOf(alone[0]!);

  it.each([0, 1])("keep the ticks and answers on paper %i with that paper", async (paper) => {
    expect(new Set(checksOf(both)).size).toBe(6);
    const key = checksOf(both)[3 * paper]!;
    const store = new MemoryStore();
    await editor(store, both).change([{ field: "done", key, value: true }]);
    expect([both, alone[paper], alone[1 - paper]].map((entry) => editor(store, entry).path().done)).toEqual([
      [key],
      [released],
      [],
    ]);
    const shown = (answers: string, from: typeof both, to: typeof both) => {
      const note = { answers, body: "Because.", target: { session: "" } } as Note;
      const papers = sharedPapers(to.session, from.session);
      return isShared(note, papers) && asShown(note, papers, "", "").answers;
    };
    expect([
      shown(key, both, alone[paper]!),
      shown(key, both, alone[1 - paper]!),
      shown(released, alone[paper]!, both),
    ]).toEqual([released, false, key]);
  });

  it("stay done if version 0.3 asked them once for both", async () => {
    const store = new MemoryStore();
    await store.update("idsrg.progress", {
      version: 1,
      places: [],
      paths: [[both.uri, { isOpen: false, done: checksOf(alone[0]!) }]],
    });
    expect(editor(store, both).path().done).toEqual(checksOf(both));
  });
});

it("remembers each idea that the reader knows, until they take that back", async () => {
  const store = new MemoryStore({ "idsrg.other": true });
  const open = () => new PaperProgress({ person: store, folder: new MemoryStore(), folderId: "club" });
  for (const id of ["quorum", "lease", "log"]) await open().knowIdea(id, true);
  await open().knowIdea("lease", false);
  expect(open().knownIdeas()).toEqual(["quorum", "log"]);
});

describe("the progress on a PDF", () => {
  const title = "Scheduling Boats in a Small Harbour";
  const tick = (section: number): ProgressChange => ({ field: "done", key: `read:r1/${section}`, value: true });
  const openStores = () => ({ person: new MemoryStore(), folder: new MemoryStore(), profile: new MemoryStore() });

  it("stays out of the personal folder until the paper joins My papers, and is kept when it does", async () => {
    const stores = openStores();
    const progress = new PaperProgress({ ...stores, folderId: "club" });
    const [viewed, joined] = [false, true].map((isInMyPapers) =>
      fake<SessionEntry>({ ...sessionOn(title), origin: "pdf", pdf: { id: "boats", roots: ["home"], isInMyPapers } }),
    );
    await progress.change(viewed!, [tick(1)]);
    expect([stores.person.keys(), progress.pathIn(joined!).done]).toEqual([[], ["read:r1/1"]]);
    await progress.change(joined!, [tick(2)]);
    await progress.change(viewed!, [tick(3)]);
    const elsewhere = new PaperProgress({ ...openStores(), person: stores.person, folderId: "club" });
    expect(elsewhere.pathIn(joined!).done).toEqual(["read:r1/1", "read:r1/2", "read:r1/3"]);
  });

  it("leaves each folder its own screen while the paper has only been viewed", async () => {
    const stores = openStores();
    const viewed = entryListing([{ title }], {
      pdf: fake<ListedPaper>({ id: "boats", roots: ["home"], isInMyPapers: false }),
    });
    const folders = [stores, { ...stores, folder: new MemoryStore() }].map(
      (each, at) => new PaperProgress({ ...each, folderId: `folder ${at}` }),
    );
    await folders[0]!.change(viewed, [{ field: "isOpen", value: true }]);
    expect(folders.map((folder) => folder.pathIn(viewed).isOpen)).toEqual([true, false]);
  });

  it("is announced whenever a reading gains or loses it, and only then", async () => {
    const stores = { ...openStores(), folderId: "club" };
    const [read, other] = [title, "That one from ATC"].map((each, at) =>
      entryListing([{ title: each }, { role: "related" }], { uri: `file:///${at}.md` }),
    );
    const first = new PaperProgress(stores);
    await first.change(read!, [tick(1)]);
    await first.setPdfs([{ entry: read!, reading: "r1", fingerprint: "9-boats" }], "replace");
    const progress = new PaperProgress(stores);
    const isAnnounced = async (entry: SessionEntry, reading: string, fingerprint: string): Promise<boolean> => {
      const listener = vi.fn();
      progress.onDidChange(listener);
      await progress.setPdfs([{ entry, reading, fingerprint }], "keep");
      return listener.mock.calls.length > 0;
    };
    expect({
      anotherPdf: await isAnnounced(other!, "r1", "9-gulls"),
      furtherReading: await isAnnounced(other!, "r2", "9-boats"),
      gained: await isAnnounced(other!, "r1", "9-boats"),
      again: await isAnnounced(other!, "r1", "9-boats"),
      lost: await isAnnounced(other!, "r1", ""),
      swapped: await isAnnounced(read!, "r1", ""),
    }).toEqual({ anotherPdf: false, furtherReading: false, gained: true, again: false, lost: true, swapped: true });
  });

  it.each([
    ["keep", "9-first"],
    ["replace", "9-second"],
  ] as const)(
    "is found under another title, and a swapped file may %s the one that is recorded",
    async (mode, recorded) => {
      const stores = { ...openStores(), folderId: "club" };
      const progress = new PaperProgress(stores);
      const paper = { entry: sessionOn(title), reading: "r1" };
      const lacked = [progress.lacksPdf(paper)];
      await progress.change(paper.entry, [tick(1)]);
      lacked.push(progress.lacksPdf(paper));
      await progress.setPdfs([{ ...paper, fingerprint: "9-first" }], "keep");
      expect([...lacked, progress.lacksPdf(paper), progress.pdfKeys()]).toEqual([false, true, false, ["9-first"]]);
      await progress.setPdfs([{ ...paper, fingerprint: "9-second" }], mode);
      const later = new PaperProgress(stores);
      const changed = vi.fn();
      later.onDidChange(changed);
      const entry = groupSessions([groupFile(2, ["That one from ATC"])])[0]!;
      await later.setPdfs([{ entry, reading: "r1", fingerprint: recorded }], "keep");
      expect([later.pathIn(entry).done, changed.mock.calls.length]).toEqual([["read:r1/1"], 1]);
    },
  );
});

it("progress follows each reading's link to a new title, and does not pass to a paper with another link", async () => {
  const store = new MemoryStore();
  const progress = new PaperProgress({ person: store, folder: store, folderId: "" });
  const week = (title: string, link: string) => {
    const file = groupFile(1, ["Counting Gulls on the Pier", title]);
    const source = file.source
      .replace('"r1",', '$&"link":"https://example.org/gulls",')
      .replace('"r2",', `$&"link":"${link}",`);
    return groupSessions([{ ...file, source }])[0]!;
  };
  const entry = week("Tides of the Northern Harbour", "https://example.org/tides");
  await progress.change(entry, [{ field: "done", key: "read:r2/2", value: true }]);
  await progress.setPdfs([{ entry, reading: "r2", fingerprint: undefined }], "replace");
  expect(progress.pathIn(week("Boats in Winter", "https://example.org/boats")).done).toEqual([]);
  expect(progress.pathIn(week("That one from ATC", "https://example.org/tides")).done).toEqual(["read:r2/2"]);
});

describe("the progress on a paper without a PDF", () => {
  const renamed = { uri: "file:///club/sessions/spring/1-oars.md" };
  const elsewhere = { uri: "file:///other/sessions/spring/1.md" };
  const builtIn = (release: string) =>
    ({ origin: "built-in", uri: `file:///${release}/sessions/spring/1.md` }) as const;
  const pdfIn = (root: string, uri: string) =>
    fake<SessionEntry>({ origin: "pdf", uri, pdf: { id: "oars", roots: [root], isInMyPapers: true } });
  const oars = { title: "Oars", file: "oars.pdf" };
  const inBook = (title: string) => ({ ...oars, book: { title } });
  const link = "https://example.org/paper";
  type Listing = Parameters<typeof entryListing>;

  it.each<[string, boolean, Listing, Listing]>([
    ["its session's new name", true, [[oars]], [[oars], renamed]],
    ["a session without readings", true, [[]], [[]]],
    ["its season's new folder", true, [[oars]], [[oars], { uri: "file:///club/sessions/2027/1.md" }]],
    ["a clone of its season", true, [[oars], { uid: "a" }], [[oars], { ...elsewhere, uid: "a" }]],
    ["the next release", true, [[oars], builtIn("1.0")], [[oars], builtIn("1.1")]],
    ["a PDF's new URI", true, [[oars], pdfIn("home", "p:/pdfs/oars.md")], [[oars], pdfIn("home", "p:/pdfs1/oars.md")]],
    [
      "another list's PDF",
      false,
      [[oars], pdfIn("home", "p:/pdfs/oars.md")],
      [[oars], pdfIn("club", "p:/pdfs/oars.md")],
    ],
    ["another group's session", false, [[oars]], [[oars], elsewhere]],
    ["another title", false, [[oars]], [[{ ...oars, title: "Sails" }], renamed]],
    ["another file", false, [[oars]], [[{ ...oars, file: "sails.pdf" }], renamed]],
    ["another book", false, [[inBook("Rowing")]], [[inBook("Sculling")], renamed]],
    ["a link that a known paper left behind", false, [[{ title: "Raft", link }]], [[{ ...oars, link }]]],
  ])("goes with %s: %s", async (_, isKept, before, after) => {
    const store = new MemoryStore();
    const progress = new PaperProgress({ person: store, folder: store, folderId: "" });
    const entry = entryListing(...before);
    await progress.change(entry, [{ field: "done", key: "guide", value: true }]);
    await progress.setPdfs([{ entry, reading: entry.session.readings[0]?.id ?? "", fingerprint: undefined }], "keep");
    expect(editor(store, entryListing(...after)).path().done).toEqual(isKept ? ["guide"] : []);
  });
});

it("a change is shown at once, and counts as an advance once it is stored", async () => {
  const store = new MemoryStore();
  const progress = new PaperProgress({ person: store, folder: store, folderId: "" });
  const entry = entryListing([{ title: "Oars" }]);
  const events: string[] = [];
  const listeners = [
    progress.onDidChange(() => events.push("shown")),
    progress.onDidAdvance(() => events.push("stored")),
  ];
  const eventsAfter = async (...keys: readonly string[]) => {
    const changes = keys.map((key) => ({ field: "done", key, value: true }) as const);
    await progress.change(entry, changes).catch(() => events.push("failed"));
    return events.splice(0);
  };
  expect([await eventsAfter("a"), await eventsAfter()]).toEqual([["shown", "stored"], []]);
  store.isFull = true;
  expect(await eventsAfter("b")).toEqual(["shown", "failed"]);
  store.isFull = false;
  for (const listener of listeners) listener.dispose();
  expect(await eventsAfter("c")).toEqual([]);
});

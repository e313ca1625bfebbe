// Fails each file operation of a save, an import, a move and a publication in turn: with an error, with a short write,
// and by stopping there. Every file must then be whole, old or new, and the next run must give the same result as one
// that was never interrupted.
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { writeSeason } from "#programs/cli/write-season";
import { applyChange } from "#programs/host/platform/apply-change";
import { importSource } from "#reading/importer/season/source";
import { checkOutputFolder, readManifest, writeOutputFolder } from "#programs/site/write/output-folder";
import { editFiles, finishInterruptedChange } from "#programs/site/write/write-files";
import { syncDisk, toDiskPath } from "#programs/writer/node/node-disk";
import { runCapturing } from "../cli/run-capturing";

// A trial starts again by deleting the season's folder, which the terminal would restore from its versions.
vi.mock("#programs/cli/members-only", () => ({
  restoreCommand: vi.fn(),
  withMembersOnly: (_seasons: unknown, _changesFolder: unknown, command: () => Promise<number>) => command(),
}));

vi.mock("#programs/site/write/write-files", { spy: true });

type Fault = "error" | "short write" | "kill";

const disk = vi.hoisted(() => ({
  /** The number of operations that succeed before the fault. */
  remaining: Infinity,
  fault: "error" as Fault,
  /** Whether operations that change nothing count too. */
  failsReads: false,
  seed: 1,
  onWrite: (): void => {},
  onRename: (_to: string): void => {},
}));

vi.mock("node:fs", async (original) => {
  const real = await original<typeof fs>();
  const fail = (): never => {
    throw Object.assign(new Error("write"), { code: "ENOSPC" });
  };
  // A killed process changes nothing more, not even to tidy up.
  const isDead = (): boolean => disk.remaining < 0 && disk.fault === "kill";
  const faulty =
    <Args extends unknown[], Result>(operation: (...args: Args) => Result, isRead = (..._: Args) => false) =>
    (...args: Args): Result => {
      const counts = disk.fault !== "short write" && (disk.failsReads || !isRead(...args));
      return isDead() || (counts && disk.remaining-- === 0) ? fail() : operation(...args);
    };
  const isOurs = (path: unknown): boolean => String(path).includes("write-faults-");
  const reading = <Args extends unknown[], Result>(operation: (...args: Args) => Result) => {
    const failing = faulty(operation, () => true);
    return (...args: Args): Result => (isOurs(args[0]) ? failing(...args) : operation(...args));
  };
  const writeFileSync = (file: string | number, content: string | Uint8Array): void => {
    if (isDead()) fail();
    disk.onWrite();
    if (content.length === 0 || disk.remaining-- !== 0) return real.writeFileSync(file, content);
    disk.seed = (disk.seed * 48271) % 2147483647;
    real.writeFileSync(file, content.slice(0, disk.seed % content.length));
    if (disk.fault !== "short write") fail();
  };
  return {
    ...real,
    writeFileSync,
    openSync: faulty(real.openSync, (_, flag) => flag === "r"),
    fsyncSync: faulty(
      () => {},
      () => true,
    ),
    ftruncateSync: faulty(real.ftruncateSync),
    renameSync: faulty((from: string, to: string) => (disk.onRename(to), real.renameSync(from, to))),
    mkdirSync: faulty(real.mkdirSync),
    unlinkSync: faulty(real.unlinkSync),
    rmSync: faulty(real.rmSync),
    rmdirSync: faulty(real.rmdirSync),
    readdirSync: reading(real.readdirSync),
    readFileSync: reading(real.readFileSync),
    lstatSync: reading(real.lstatSync),
  };
});
// Retrying a busy file would take three seconds.
const { sleep } = syncDisk;
syncDisk.sleep = (ms) => sleep(ms / 10);

let root = "";
beforeEach(() => void (root = fs.mkdtempSync(join(tmpdir(), "write-faults-"))));
afterEach(() => {
  Object.assign(disk, { remaining: Infinity, failsReads: false, seed: 1, onWrite: () => {}, onRename: () => {} });
  fs.rmSync(root, { recursive: true });
});

type Files = Readonly<Record<string, string>>;

const snapshot = (): Files =>
  Object.fromEntries(
    fs
      .readdirSync(root, { recursive: true, encoding: "utf8" })
      .map((name) => join(root, name))
      .filter((path) => fs.statSync(path).isFile())
      .map((path) => [relative(root, path), fs.readFileSync(path, "utf8")]),
  );

function restore(files: Files): void {
  for (const name of fs.readdirSync(root)) fs.rmSync(join(root, name), { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(root, name)), { recursive: true });
    fs.writeFileSync(join(root, name), text);
  }
}

const isScratch = (name: string): boolean => /\.idsrg-change-|\.tmp$/.test(name);
const isManifest = (name: string): boolean => basename(name) === ".idsrg-site.json";
const without = (files: Files, isOmitted: (name: string) => boolean): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !isOmitted(name)));
const visibleFiles = (): Files => without(snapshot(), (name) => name.split(/[/\\]/).some((part) => part[0] === "."));

interface Trial {
  readonly run: () => Promise<unknown>;
  /** Sets up what `restore` cannot, such as a link. */
  readonly prepare?: () => void;
  /** Checks the files straight after a fault, before anything has been recovered. */
  readonly inspect?: (left: Files) => void | Promise<void>;
  /** Whether reading the season must find all the files old or all new. */
  readonly isAllOrNothing?: boolean;
  /** Whether a kill can leave a file partly overwritten until its folder is next used. */
  readonly mayTear?: boolean;
}

async function interruptEachOperation(fault: Fault, trial: Trial): Promise<void> {
  const { run, prepare, inspect, isAllOrNothing, mayTear } = trial;
  const start = snapshot();
  prepare?.();
  const [before, visibleBefore] = [snapshot(), visibleFiles()];
  vi.mocked(editFiles).mockClear();
  await run();
  const [after, visibleAfter] = [snapshot(), visibleFiles()];
  expect(after).not.toEqual(before);
  // Working out a command's edits takes far longer than writing them. Short writes still go through the whole command.
  const changes = vi.mocked(editFiles).mock.calls.map(([edits]) => edits);
  const replay = async (): Promise<void> => changes.forEach((edits) => editFiles(edits));
  const runFaulty = isAllOrNothing && fault !== "short write" ? replay : run;
  const seen = new Set<string>();
  for (let at = 0; ; at++) {
    restore(start);
    prepare?.();
    Object.assign(disk, { remaining: at, fault });
    const error = await runFaulty().then(() => undefined, String);
    const wasInterrupted = disk.remaining < 0;
    disk.remaining = Infinity;
    if (!wasInterrupted) return expect([at > 0, snapshot()]).toEqual([true, after]);
    const where = `${fault} at operation ${at}`;
    if (mayTear && fault === "kill") finishInterruptedChange(root);
    const left = snapshot();
    if (error === undefined) expect(without(left, isScratch), `${where}, which was not reported`).toEqual(after);
    else if (fault === "short write") expect(error).toMatch(/no disk space left for .*Free some space|ENOSPC/);
    for (const name of Object.keys(without({ ...before, ...left }, isScratch))) {
      // While a website is being written, its manifest lists the old files and the new.
      if (isManifest(name)) expect(JSON.parse(left[name] ?? "")).toHaveProperty("files");
      else expect([before[name], after[name]], `${name} after ${where}`).toContain(left[name]);
    }
    await inspect?.(left);
    // Many faults leave the same files, apart from the ids in their names.
    const state = JSON.stringify(left).replace(/idsrg-[\w-]+|\\"id\\":[^,]+/g, "");
    if (seen.size === seen.add(state).size) continue;
    if (isAllOrNothing) {
      if (fault === "kill") finishInterruptedChange(season());
      expect([visibleBefore, visibleAfter], where).toContainEqual(visibleFiles());
    }
    await run();
    // If the failed step was the removal of a temp file, a run with nothing to write leaves it too.
    expect(error === undefined ? without(snapshot(), isScratch) : snapshot(), `the run after ${where}`).toEqual(after);
  }
}

const season = (name = ""): string => join(root, "sessions/club", name);
const importRows = (...rows: readonly string[]) =>
  writeSeason(importSource(root, "club.csv", ["Date,Paper,Presenter,Where,Notes", ...rows].join("\n")), season(), []);
const first = ["2099-01-05,Leases,Ada,Room 4,", "2099-01-12,Old Logs,Grace,https://meet.google.com/abc-defg-hij,Cake"];
const second = [
  "2099-01-06,Leases,Di,Room 4,Tea",
  "2099-01-13,Old Logs,Grace,https://meet.google.com/klm-nopq-rst,Cake",
  "2099-01-20,Tides,Bo,Room 4,",
];

const publish = async (files: Files, texts = ["old text"]): Promise<unknown> => {
  await checkOutputFolder(join(root, "site"));
  return writeOutputFolder(join(root, "site"), new Map(Object.entries(files)), texts);
};
const site = {
  "index.html": "assets/old/site.js",
  "s1/index.html": "assets/old/site.js",
  "assets/old/site.js": "Old script",
  "s2/files/slides.txt": "Slides",
};
const laterSite = {
  "index.html": "assets/new/site.js",
  "s1/index.html": "assets/new/site.js",
  "s3/index.html": "assets/new/site.js",
  "assets/new/site.js": "New script",
};

const notes = (): string => join(root, "notes.md");
const saveNote = (note = "> A new note\n\n"): Promise<void> =>
  applyChange(
    {
      disk: { ...syncDisk, sleep: () => {} },
      path: toDiskPath(notes()),
      read: async () => (fs.existsSync(notes()) ? fs.readFileSync(notes(), "utf8") : ""),
      dirtyDocument: () => undefined,
      visibleDocument: () => undefined,
      onRead: () => {},
    },
    (text) => (text.includes(note) ? text : note + text),
  );
const oldNotes = Array.from({ length: 40 }, (_, at) => `> Note ${at}\n\n`).join("");

const secrets = ["The budget is not approved yet. #private", "The speaker has asked for a fee. #private"];
function writeClub(): void {
  const session = (number: number): string =>
    `---\nid: s${number}\nnumber: ${number}\ntitle: Paper ${number}\nmeeting: 2099-01-0${number}\nreadings: []\n---\n\n` +
    `## Background\n\nText of meeting ${number}.\n\n${secrets[number - 1]}\n`;
  restore({
    "sessions/club/season.md": "---\nid: club\ntitle: Club\n---\n",
    "sessions/club/1-one.md": session(1),
    "sessions/club/2-two.md": session(2),
  });
}
async function runSite(option: string): Promise<void> {
  const { code, text } = await runCapturing("site", season(), option);
  if (code !== 0) throw new Error(text);
}
/** The header of a moved passage quotes the lines around it, which is no copy. */
const withoutHeaders = (text: string): string => text.replace(/^<!-- moved .*/gm, "");
const copiesOf = (text: string, files: Files): number =>
  Object.entries(files).reduce(
    (sum, [name, all]) => sum + (name.endsWith(".md") ? withoutHeaders(all).split(text).length - 1 : 0),
    0,
  );

describe.each<Fault>(["error", "short write", "kill"])("after each %s", (fault) => {
  it.each([
    ["a first note", ""],
    ["a later note", oldNotes],
  ])("%s is saved whole or not at all", async (_, text) => {
    if (text !== "") fs.writeFileSync(notes(), text);
    disk.failsReads = true;
    await interruptEachOperation(fault, { run: saveNote });
  });

  it("a note in a file with two names is saved under both", async () => {
    fs.writeFileSync(notes(), oldNotes);
    disk.failsReads = true;
    const prepare = (): void => fs.linkSync(notes(), join(root, "vault.md"));
    await interruptEachOperation(fault, { run: saveNote, prepare, mayTear: true });
    expect(snapshot()["vault.md"]).toContain("A new note");
  });

  it("a first import loses nothing", () =>
    interruptEachOperation(fault, { run: () => importRows(...first), isAllOrNothing: true }));

  it("a later import keeps the minutes", async () => {
    await importRows(...first);
    fs.appendFileSync(season("1-leases.md"), `\n## Minutes\n\n${"- We agreed.\n".repeat(10)}`);
    await interruptEachOperation(fault, { run: () => importRows(...second), isAllOrNothing: true });
  });

  it("a move leaves each private paragraph in exactly one file", async () => {
    writeClub();
    const inspect = (left: Files): void => secrets.forEach((text) => expect(copiesOf(text, left)).toBeGreaterThan(0));
    await interruptEachOperation(fault, { run: () => runSite("--move-private"), inspect, isAllOrNothing: true });
    expect(secrets.map((text) => copiesOf(text, snapshot()))).toEqual([1, 1]);
  });

  it("a change to several files deletes last", async () => {
    restore({ "sessions/club/a.md": "A", "sessions/club/b.md": "B" });
    disk.failsReads = true;
    const run = async (): Promise<void> => {
      finishInterruptedChange(season());
      if (!fs.existsSync(season("a.md"))) return;
      editFiles([
        { path: season("a.md"), before: "A", after: undefined },
        { path: season("inner/c.md"), before: undefined, after: "A" },
        { path: season("b.md"), before: "B", after: "See c" },
      ]);
    };
    await interruptEachOperation(fault, { run, inspect: (left) => expect(copiesOf("A", left)).toBeGreaterThan(0) });
  });

  it("a first publication can be repeated", () => interruptEachOperation(fault, { run: () => publish(site) }));

  it("a website keeps its pages' scripts, and remembers its old text until it has the new", async () => {
    await publish(site);
    disk.failsReads = true;
    const inspect = async (left: Files): Promise<void> => {
      const pages = Object.entries(left).filter(([name]) => name.endsWith(".html"));
      for (const [, script] of pages) expect(left).toHaveProperty([join("site", script)]);
      const isOld = pages.some(([, script]) => script.includes("old"));
      if (isOld) expect((await readManifest(join(root, "site")))?.texts).toEqual(["old text"]);
      if (isOld && fault !== "kill") expect(visibleFiles()).toEqual(original);
    };
    const original = visibleFiles();
    await interruptEachOperation(fault, { run: () => publish(laterSite, ["new text"]), inspect });
  });
});

describe("a move that stops after its first session", () => {
  /** Returns the files as they were before the move. */
  async function interruptMove(): Promise<Files> {
    writeClub();
    const before = visibleFiles();
    disk.onRename = (to) => {
      if (!to.endsWith("club/2-two.md")) return;
      Object.assign(disk, { remaining: -1, fault: "kill" });
      throw new Error("Killed");
    };
    await expect(runSite("--move-private")).rejects.toThrow();
    Object.assign(disk, { remaining: Infinity, onRename: () => {} });
    expect(secrets.map((text) => copiesOf(text, snapshot()))).toEqual([1, 2]);
    return before;
  }

  it("can be undone", async () => {
    const before = await interruptMove();
    await runSite("--undo-move");
    expect(visibleFiles()).toEqual(before);
  });

  it.each(["1-one.md", "2-two.md"])("keeps a later edit of %s, and stores no text twice", async (name) => {
    await interruptMove();
    fs.appendFileSync(season(name), "\nWritten afterwards.\n");
    await runSite("--move-private");
    expect(secrets.map((text) => copiesOf(text, snapshot()))).toEqual([1, 1]);
    expect(fs.readFileSync(season(name), "utf8")).toContain("Written afterwards.");
    expect(Object.keys(snapshot()).filter(isScratch)).toEqual([]);
  });

  it("names the files, and loses nothing, if both sessions have been edited since", async () => {
    await interruptMove();
    for (const name of ["1-one.md", "2-two.md"]) fs.appendFileSync(season(name), "\nWritten afterwards.\n");
    await expect(runSite("--move-private")).rejects.toThrow(/interrupted.*1-one\.md, 2-two\.md/);
    expect([...secrets, "Written afterwards."].map((text) => copiesOf(text, snapshot()))).toEqual([1, 2, 2]);
  });
});

it("a busy file rolls a move back", async () => {
  writeClub();
  const before = visibleFiles();
  disk.onRename = (to) => {
    if (to.endsWith("club/2-two.md")) throw Object.assign(new Error("EBUSY"), { code: "EBUSY" });
  };
  await expect(runSite("--move-private")).rejects.toThrow(/another program is using .*2-two\.md/);
  expect(visibleFiles()).toEqual(before);
});

describe("somebody else's journal", () => {
  const record = (path: string, sizes: object, contents: string): string =>
    `${JSON.stringify([{ path, id: "1", isInPlace: false, ...sizes }])}\n${contents}`;
  const inSeason = "sessions/club/.idsrg-change-1-1/record";

  it.each(["../outside.md", ".git/config", ".gitattributes", ".github/workflows/a.yml", "link/outside.md"])(
    "cannot write to %s",
    (path) => {
      restore({ [inSeason]: record(path, { content: 4 }, "text") });
      fs.symlinkSync(root, season("link"), "junction");
      finishInterruptedChange(season());
      fs.unlinkSync(season("link"));
      expect(snapshot()).toEqual({});
    },
  );

  it("is not looked for above the sessions folder", () => {
    restore({ ".idsrg-change-1-1/record": record("labs/a.lab.ts", { content: 4 }, "text") });
    finishInterruptedChange(season());
    expect(visibleFiles()).toEqual({});
  });

  it.skipIf(process.platform === "win32")("cannot delete a link outside the season that leads into it", () => {
    restore({ [inSeason]: record("link/alias.md", { old: 4 }, "text"), "sessions/club/a.md": "text" });
    fs.symlinkSync(root, season("link"));
    fs.symlinkSync(season("a.md"), join(root, "alias.md"));
    finishInterruptedChange(season());
    expect(fs.readFileSync(join(root, "alias.md"), "utf8")).toBe("text");
  });

  it("leaves alone a file that has been edited since", () => {
    restore({ [inSeason]: record("a.md", { old: 3, content: 3 }, "oldnew"), "sessions/club/a.md": "old, edited" });
    finishInterruptedChange(season());
    expect(Object.values(snapshot())).toEqual(["old, edited"]);
  });
});

describe("a change that waits for its second file", () => {
  const move = (): void =>
    editFiles([
      { path: season("a.md"), before: "A", after: "A and text" },
      { path: season("b.md"), before: "B and text", after: "B" },
    ]);
  function whileBusy(interfere: () => void): void {
    disk.onRename = () => {
      disk.onRename = () => {};
      interfere();
      throw Object.assign(new Error("EBUSY"), { code: "EBUSY" });
    };
  }
  // The hard link has the first file written in place, so the only rename is the second file's.
  beforeEach(() => {
    restore({ "sessions/club/a.md": "A", "sessions/club/b.md": "B and text" });
    fs.linkSync(season("a.md"), join(root, ".link"));
  });
  const texts = (): readonly string[] => ["a.md", "b.md"].map((name) => fs.readFileSync(season(name), "utf8"));

  it("is not rolled back if another writer has finished it", () => {
    whileBusy(() => finishInterruptedChange(season()));
    move();
    expect(texts()).toEqual(["A and text", "B"]);
  });

  it("is not rolled back over an edit of its first file", () => {
    whileBusy(() => ["a.md", "b.md"].forEach((name) => fs.appendFileSync(season(name), ", edited")));
    expect(move).toThrow("Another program has changed it");
    expect(texts()).toEqual(["A and text, edited", "B and text, edited"]);
  });
});

function leaveOldFiles(files: Files): void {
  restore(files);
  for (const name of fs.readdirSync(root)) fs.utimesSync(join(root, name), 1e9, 1e9);
}

it("a save removes abandoned temp files, and no file of the reader's", async () => {
  const own = { ".notes.md.mine.tmp": "Mine", ".lost.md.k3x7a2bc.tmp": "The only copy" };
  const abandoned = [".notes.md.k3x7a2bc.tmp", ".notes.md.k3x7a2bc-new.tmp", ".other.md.idsrg-1-elsewhere-new.tmp"];
  leaveOldFiles({ "notes.md": "Old", ...own, ...Object.fromEntries(abandoned.map((name) => [name, "Ol"])) });
  await saveNote("New ");
  expect(snapshot()).toEqual({ "notes.md": "New Old", ...own });
});

it("the only copy that a crash of release 0.13 left outlasts a new file with the same name", async () => {
  const copy = { ".notes.md.k3x7a2bc.tmp": oldNotes };
  leaveOldFiles(copy);
  await saveNote("First");
  await saveNote("Second ");
  expect(snapshot()).toEqual({ "notes.md": "Second First", ...copy });
});

it("a website can turn a file into a folder, and back", async () => {
  for (const files of [{ slides: "File" }, { "slides/index.html": "Page" }, { slides: "File" }]) {
    await publish(files);
    expect(Object.values(visibleFiles())).toEqual(Object.values(files));
  }
});

describe.each([
  ["an import", () => importRows(...first), () => season("season.md")],
  ["a publication", () => publish(site), () => join(root, "site/writer")],
])("%s", (_, run, locked) => {
  const folder = (): string => dirname(locked());

  it.each(["EPERM", "EBUSY", "EACCES"])("outlasts a rename that fails briefly with %s", async (code) => {
    await run();
    const after = snapshot();
    restore({});
    let renames = 0;
    disk.onRename = () => {
      if (++renames === 2) throw Object.assign(new Error(code), { code, syscall: "rename" });
    };
    await run();
    expect(snapshot()).toEqual(after);
  });

  it("waits for another process that holds the lock, and leaves its temp file alone", async () => {
    fs.mkdirSync(folder(), { recursive: true });
    const script = `
      const draft = ".${basename(locked())}.idsrg-" + process.pid + "-0-new.tmp";
      fs.writeFileSync(draft, "");
      console.log("writing");
      setTimeout(() => {
        const written = fs.readdirSync(".").filter((name) => /\\.(?:md|html|json)$/.test(name));
        fs.rmSync(draft);
        process.exitCode = written.length;
      }, 400);`;
    const other = spawn(process.execPath, ["-e", script], { cwd: folder() });
    onTestFinished(() => void other.kill());
    const exit = once(other, "exit");
    await once(other.stdout, "data");
    await run();
    expect([(await exit)[0], Object.keys(snapshot()).length > 3]).toEqual([0, true]);
  });
});

it("writes nothing if minutes are saved while an import runs", async () => {
  await importRows(...first);
  const before = snapshot();
  disk.onWrite = () => {
    disk.onWrite = () => {};
    fs.appendFileSync(season("1-leases.md"), "- Saved meanwhile\n");
  };
  await expect(importRows(...second)).rejects.toThrow(/1-leases\.md.*Another program has changed it.*Try again/);
  const name = relative(root, season("1-leases.md"));
  expect(snapshot()).toEqual({ ...before, [name]: `${before[name]}- Saved meanwhile\n` });
});

it("rebuilds an empty session from the schedule, and names one that was cut short", async () => {
  await importRows(...first);
  const before = snapshot();
  fs.writeFileSync(season("1-leases.md"), "");
  await importRows(...first);
  expect(snapshot()).toEqual(before);
  fs.writeFileSync(season("1-leases.md"), '---\nid: s1\nnumber: 1\ntitle: "Lea');
  await expect(importRows(...second)).rejects.toThrow(/^1-leases\.md cannot be changed\..*Correct that/);
});

it.skipIf(process.platform === "win32")("writes through a link, and keeps the file's permissions", async () => {
  await importRows(...first);
  const target = join(root, "leases.md");
  fs.renameSync(season("1-leases.md"), target);
  fs.symlinkSync(target, season("1-leases.md"));
  fs.chmodSync(target, 0o660);
  await importRows(...second);
  expect(fs.readFileSync(target, "utf8")).toContain('presenter: "Di"');
  expect(fs.statSync(target).mode & 0o777).toBe(0o660);
});

/** A group that this user may give files to, other than the one that new files get. */
const otherGroup = process.getuid?.() === 0 ? 4321 : process.getgroups?.().find((id) => id !== process.getgid?.());

it.runIf(otherGroup !== undefined)("keeps a file's group, and gives a new file that of its source", () => {
  restore({ "a.md": "Secret" });
  const [source, copy] = [join(root, "a.md"), join(root, "b.md")];
  fs.chownSync(source, -1, otherGroup!);
  fs.chmodSync(source, 0o640);
  editFiles([
    { path: copy, before: undefined, after: "Secret", like: source },
    { path: source, before: "Secret", after: "" },
  ]);
  for (const path of [source, copy]) expect(fs.statSync(path)).toMatchObject({ gid: otherGroup, mode: 0o100640 });
});

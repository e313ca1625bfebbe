// Fails or kills each write of an import and of a publication in turn. Every file must then be whole, old or new, and
// the next run must give the same result as one that was never interrupted.
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { writeSeason } from "#programs/cli/write-season";
import { importSource } from "#reading/importer/season/source";
import { checkOutputFolder, writeOutputFolder } from "#programs/site/write/output-folder";

const disk = vi.hoisted(() => ({
  /** The number of changes that succeed before the fault. */
  remaining: Infinity,
  kills: false,
  seed: 1,
  onWrite: (): void => {},
  onRename: (): void => {},
}));

vi.mock("node:fs", async (original) => {
  const real = await original<typeof fs>();
  const faulty =
    <Args extends unknown[], Result>(operation: (...args: Args) => Result, partly?: (...args: Args) => void) =>
    (...args: Args): Result => {
      const left = disk.remaining--;
      if (left === 0) partly?.(...args);
      // A killed process changes nothing more, not even to tidy up.
      if (left === 0 || (left < 0 && disk.kills)) throw Object.assign(new Error("write"), { code: "ENOSPC" });
      return operation(...args);
    };
  const write = (path: string, content: string, options?: fs.WriteFileOptions): void => {
    disk.onWrite();
    real.writeFileSync(path, content, { ...(options as object), flush: false });
  };
  const writePart = (path: string, content: string): void => {
    disk.seed = (disk.seed * 48271) % 2147483647;
    real.writeFileSync(path, content.slice(0, disk.seed % content.length || 0));
  };
  return {
    ...real,
    writeFileSync: faulty(write, writePart),
    renameSync: faulty((from: string, to: string) => (disk.onRename(), real.renameSync(from, to))),
    mkdirSync: faulty(real.mkdirSync),
    rmSync: faulty(real.rmSync),
    rmdirSync: faulty(real.rmdirSync),
  };
});

let root = "";
beforeEach(() => void (root = fs.mkdtempSync(join(tmpdir(), "write-faults-"))));
afterEach(() => {
  Object.assign(disk, { remaining: Infinity, seed: 1, onWrite: () => {}, onRename: () => {} });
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

async function interruptEachWrite(run: () => Promise<unknown>, kills: boolean): Promise<void> {
  const before = snapshot();
  await run();
  const after = snapshot();
  for (let at = 0; ; at++) {
    restore(before);
    Object.assign(disk, { remaining: at, kills });
    const error = await run().then(() => undefined, String);
    const wasInterrupted = disk.remaining < 0;
    disk.remaining = Infinity;
    if (!wasInterrupted) return expect(at).toBeGreaterThan(5);
    if (!kills) expect(error).toMatch(/no disk space left for .*write-faults-.*Free some space/);
    const left = snapshot();
    for (const name of Object.keys({ ...before, ...left })) {
      // Removing its marker is the last step of a publication, and may fail like any other.
      if ((kills && name.endsWith(".tmp")) || name.startsWith(join("site", ".writer."))) continue;
      // While a website is being written, its manifest lists the old files and the new.
      if (basename(name) === ".idsrg-site.json") expect(JSON.parse(left[name] ?? "")).toHaveProperty("files");
      else expect([before[name], after[name]], `${name} after fault ${at}`).toContain(left[name]);
    }
    await run();
    expect(snapshot(), `the run after fault ${at}`).toEqual(after);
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

const publish = async (files: Files): Promise<unknown> => {
  await checkOutputFolder(join(root, "site"));
  return writeOutputFolder(join(root, "site"), new Map(Object.entries(files)), ["fingerprint"]);
};
const site = { "index.html": "Old home", "s1/index.html": "Leases", "s2/files/slides.txt": "Slides" };

describe.each([
  ["fails", false],
  ["is killed", true],
])("when a write %s", (_, kills) => {
  it("a first import loses nothing", () => interruptEachWrite(() => importRows(...first), kills));

  it("a later import keeps the minutes", async () => {
    await importRows(...first);
    fs.appendFileSync(season("1-leases.md"), `\n## Minutes\n\n${"- We agreed.\n".repeat(200)}`);
    await interruptEachWrite(() => importRows(...second), kills);
  });

  it("a first publication can be repeated", () => interruptEachWrite(() => publish(site), kills));

  it("a later publication can be repeated", async () => {
    await publish(site);
    await interruptEachWrite(
      () => publish({ "index.html": "New home", "s1/index.html": "Leases", "s3/index.html": "Tides" }),
      kills,
    );
  });
});

describe.each([
  ["an import", () => importRows(...first), () => season()],
  ["a publication", () => publish(site), () => join(root, "site")],
])("%s", (_, run, folder) => {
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

  it("waits for another process that is writing to its folder, and leaves that one's drafts alone", async () => {
    fs.mkdirSync(folder(), { recursive: true });
    const script = `
      const draft = ".other.idsrg-" + process.pid + "-0-new.tmp";
      fs.writeFileSync(draft, "");
      console.log("writing");
      setTimeout(() => {
        const written = fs.readdirSync(".").filter((name) => !name.endsWith(".tmp"));
        fs.rmSync(draft);
        process.exitCode = written.length;
      }, 1000);`;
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

// An ordinary run follows the recent changes and rotates, with whatever history the checkout has.
import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { temporaryFolder } from "#test/editor/paths";
import { changedLabs } from "#test/tools/stages/changed-labs";
import { chooseSample } from "#test/tools/stages/choose-sample";
import { RECENT_COMMITS } from "#test/tools/stages/recent-history";

it.each([
  ["src/simulations/protocols/raft/protocol.ts", "raft raft-figures"],
  ["src/simulations/protocols/locks/picture.ts", "locks"],
  ["src/simulations/proposal-results/memcache.ts", "memcache"],
  ["test/simulations/protocols/zab/referees.ts", "zab"],
  ["test/simulations/protocols/locks-zookeeper/transcript.txt", "locks-zookeeper"],
  ["src/simulations/protocols/cleaner/state.ts", "cleaner elephant"],
  ["src/simulations/charts/existential/lab.ts", "existential trace-checking"],
  ["src/simulator/kernel/transition.ts", "engine"],
])("a change to %s selects %s", (path, ids) => {
  expect(changedLabs([path]).join(" ")).toBe(ids);
});

it("a change outside the simulations' own files selects none", () => {
  const lists = [
    "src/simulations/lab-keywords.ts",
    "src/simulations/index.ts",
    "package.json",
    "test/simulations/referees/index.ts",
  ];
  const others = [
    "src/programs/webview/player/raft.ts",
    "src/programs/host/extension.ts",
    "src/simulations/protocols/deleted/lab.ts",
  ];
  expect(changedLabs([...lists, ...others])).toEqual([]);
});

describe("the sample", () => {
  const folder = temporaryFolder();
  const full = join(folder, "full");
  const dayTen = Date.UTC(1970, 0, 11, 12);
  const sourceOf = (id: string): string => `src/simulations/protocols/${id}/protocol.ts`;
  const git = (args: readonly string[], input = ""): unknown => execFileSync("git", args, { cwd: folder, input });

  function clone(name: string, ...options: readonly string[]): string {
    git(["clone", "--quiet", "--branch=main", ...options, pathToFileURL(full).href, name]);
    return join(folder, name);
  }

  beforeAll(() => {
    // Only Zab's change and PBFT's are recent.
    const notes = Array.from({ length: RECENT_COMMITS - 2 }, () => "README.md");
    const paths = [sourceOf("flp"), sourceOf("kafka"), sourceOf("zab"), ...notes, sourceOf("pbft")];
    const commits = paths.map(
      (path, at) =>
        `commit refs/heads/main\ncommitter Test <test@example.org> ${at + 1} +0000\ndata 0\n` +
        `M 644 inline ${path}\ndata <<END\n${at}\nEND\n`,
    );
    git(["init", "--quiet", "--bare", "full"]);
    git(["-C", "full", "fast-import", "--quiet"], commits.join(""));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

  it("follows the recent commits of a fresh clone, and rotates by their count", () => {
    expect(chooseSample(clone("fresh"), {})).toEqual({ ROTATION: `${RECENT_COMMITS + 2}`, CHANGED: "pbft,zab" });
  });

  it("includes edited and new files that are not committed", () => {
    const root = clone("edited");
    for (const path of ["flp", "gfs"].map((id) => join(root, sourceOf(id)))) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, "edited");
    }
    expect(chooseSample(root, {}).CHANGED).toBe("flp,gfs,pbft,zab");
  });

  it.each([
    [1, "none"],
    [2, "pbft"],
  ])("takes only real changes from a clone of depth %i, and rotates by the day", (depth, CHANGED) => {
    expect(chooseSample(clone(`depth-${depth}`, `--depth=${depth}`), {}, dayTen)).toEqual({ ROTATION: "10", CHANGED });
  });

  it("rotates through every simulation without a repository, even inside another", () => {
    expect(chooseSample(join(clone("outer"), "src"), {}, dayTen)).toEqual({ ROTATION: "10", CHANGED: "engine" });
  });

  it("is repeated by its own variables, whatever the history and the day", () => {
    const sample = chooseSample(clone("first"), {});
    expect(chooseSample(folder, sample, dayTen)).toEqual(sample);
  });

  it("refuses a rotation that would select nothing", () => {
    expect(() => chooseSample(folder, { ROTATION: "-1" })).toThrow("ROTATION must be a whole number");
  });
});

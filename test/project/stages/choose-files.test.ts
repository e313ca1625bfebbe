import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { projectRoot } from "#test/editor/paths";
import { testsOf } from "#test/tools/mutation/sample";
import {
  chooseFiles,
  CI_SECONDS,
  describeChoice,
  FOLDER_SECONDS,
  SHORT_SEARCHES,
} from "#test/tools/stages/choose-files";
import { ImportGraph } from "#test/tools/stages/import-graph";
import { listTestFiles, needsPictures } from "#test/tools/stages/test-files";
import { quickTier, remainingTier } from "#test/tools/stages/tiers";

const half = FOLDER_SECONDS / 2;
const project: Record<string, [seconds: number, imports: Record<string, number>]> = {
  "test/simulations/protocols/zab/cheap.test.ts": [0.1, {}],
  "test/simulations/protocols/zab/paper.test.ts": [999, {}],
  "test/property/far.test.ts": [1 + half / 2, { "src/reading/importer/csv.ts": 4, "src/programs/wire/rpc.ts": 1 }],
  "test/property/near.test.ts": [half, { "src/reading/importer/csv.ts": 1 }],
  "test/reading/importer/beside.test.ts": [half, {}],
  "test/programs/site/publish.test.ts": [0.1, { "src/programs/wire/rpc.ts": 1 }],
};
const files = Object.entries(project).map(([path, [seconds]]) => ({ path, seconds }));
const graph = { distancesFrom: (path: string) => new Map(Object.entries(project[path]![1])) };

it.each([
  ["nothing", [], "cheap"],
  ["a module: its nearest tests, within the budget", ["src/reading/importer/csv.ts"], "cheap near beside"],
  [
    "two folders: a budget for each",
    ["src/reading/importer/csv.ts", "src/programs/wire/rpc.ts"],
    "cheap near beside far",
  ],
  ["a protocol: its folder, at any cost", ["src/simulations/protocols/zab/state.ts"], "cheap paper"],
  ["a test: itself, at any cost", ["test/simulations/protocols/zab/paper.test.ts"], "cheap paper"],
  ["the publisher: the tests that need pictures", ["src/programs/site/publish.ts"], "cheap publish"],
])("after editing %s", (_, edits, names) => {
  const { cheap, related } = chooseFiles(files, edits, graph);
  expect([...cheap, ...related].map(({ path }) => /(\w+)\.test/.exec(path)![1]).join(" ")).toBe(names);
});

it("searches the protocols after an edit to the engine, at any cost", () => {
  const searches = [{ path: SHORT_SEARCHES, seconds: 999 }];
  expect(
    chooseFiles(searches, ["src/simulator/kernel/transition.ts"], { distancesFrom: () => new Map() }).related,
  ).toEqual(searches);
});

it("says what it left out", () => {
  expect(describeChoice(chooseFiles(files, ["src/reading/importer/csv.ts"], graph))).toContain(
    "Left out 3 dearer files (1 in test/simulations, 1 in test/property, 1 in test/unit).\n" +
      "Your edits may affect 1 of them, such as:\n  test/property/far.test.ts",
  );
});

describe("the tests of privacy and stored work", () => {
  const privacy = ["site/secrets", "site/private-parts", "host/group-gate", "property/ways-out", "publishing/gate"];
  const storedWork = ["host/note-moves", "host/paper-progress", "notes/editor"];
  const safeguards = ["site/safeguard", "host/safeguard"];
  const among = (paths: readonly string[]): readonly string[] =>
    [...safeguards, ...privacy, ...storedWork].filter((name) => paths.some((path) => path.includes(name)));
  const noImports = { distancesFrom: () => new Map<string, number>() };

  it.each([
    ["README.md", safeguards],
    ["src/simulator/views/draw/labels.ts", safeguards],
    ["src/reading/publishing/privacy.ts", [...safeguards, ...privacy]],
    ["src/programs/wire/progress-records.ts", [...safeguards, ...storedWork]],
    ["src/programs/host/notes/note-store.ts", [...safeguards, ...privacy, ...storedWork]],
  ])("run at any cost, and without posters, if an edit to %s concerns them", (edit, names) => {
    const dear = listTestFiles().map(({ path }) => ({ path, seconds: 999 }));
    const { cheap, related } = chooseFiles(dear, [edit], noImports);
    const paths = [...cheap, ...related].map(({ path }) => path);
    expect(among(paths)).toEqual(names);
    expect(paths.filter(needsPictures)).toEqual([]);
  });

  it("all run in CI on every system, and judge the mutants", () => {
    expect(readFileSync(".github/workflows/ci.yml", "utf8")).toContain(`npm test -- --cheap ${CI_SECONDS}\n`);
    const all = listTestFiles();
    const inCi = chooseFiles(all, [], noImports, CI_SECONDS).cheap;
    const dear = all.map(({ path }) => ({ path, seconds: 999 }));
    const guards = chooseFiles(dear, ["src/programs/host/notes/note-store.ts"], noImports).related;
    expect(inCi.map(({ path }) => path)).toEqual(expect.arrayContaining(guards.map(({ path }) => path)));
    expect(among(testsOf(["privacy", "notes", "library", "notes-page"]))).toEqual([
      ...safeguards,
      ...privacy,
      ...storedWork,
    ]);
  });
});

it("runs every file in exactly one of the two tiers", () => {
  const all = listTestFiles();
  const choice = chooseFiles(all, [], graph);
  const machine = { npm: ["npm"], isLinux: true, hasBrowser: true } as const;
  const stages = [...quickTier(machine, choice), ...remainingTier(machine, choice)].flat();
  expect(stages.flatMap(({ testFiles = [] }) => testFiles).toSorted()).toEqual(all.map(({ path }) => path));
  expect(stages.flatMap(({ command }) => command).filter((word) => word.includes(".test."))).toEqual([]);
});

describe("the import graph", () => {
  const imports = new ImportGraph(projectRoot);

  it("counts the imports between two files, and ignores those of types", () => {
    const distances = imports.distancesFrom("test/tools/stages/choose-files.ts");
    const paths = ["test/tools/stages/changed-labs.ts", "test/editor/paths.ts", "test/tools/stages/import-graph.ts"];
    expect(paths.map((path) => distances.get(path))).toEqual([1, 2, undefined]);
  });

  it.each([
    ["test/base/base.test.ts", false],
    ["test/programs/host/note-store.test.ts", false],
    ["test/programs/host/group-gate.test.ts", true],
    ["test/programs/host/size.test.ts", true],
  ])("knows whether %s needs the build: %s", (path, needsBuild) => {
    expect(imports.needsBuild(path)).toBe(needsBuild);
  });
});

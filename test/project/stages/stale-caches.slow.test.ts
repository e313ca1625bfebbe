// A cache must never turn a failure into a pass. Each test passes once in a tiny project, and then breaks it.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { projectRoot, temporaryFolder } from "#test/editor/paths";

const recordsScript: string = "../../../scripts/build/changed.mjs";
const { BuildRecords } = await import(recordsScript);

let root = "";
const pathOf = (name: string): string => join(root, name).replaceAll("\\", "/");

function write(files: Readonly<Record<string, string | object>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(pathOf(name)), { recursive: true });
    writeFileSync(pathOf(name), typeof content === "string" ? `${content}\n` : `${JSON.stringify(content, null, 2)}\n`);
  }
}

const install = (name: string): void =>
  write({
    "node_modules/.package-lock.json": { version: name },
    "node_modules/fares/index.js": `export const ${name} = 1;`,
    "node_modules/fares/index.d.ts": `export const ${name}: number;`,
  });

function run(script: string): string {
  const options = { cwd: root, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(projectRoot, "scripts", script)], options);
  return status === 0 ? "passed" : stdout + stderr;
}

beforeEach(() => {
  root = temporaryFolder();
  for (const folder of ["scripts", "sessions"]) mkdirSync(pathOf(folder));
  install("fare");
  write({
    "src/port.ts": "export const port = 1;",
    "src/seats/index.ts": "export const seats = 2;",
    "test/main.ts":
      'import { fare } from "fares";\nimport { seats } from "../src/seats";\n\nexport const takings = fare * seats;',
  });
  return () => rmSync(root, { recursive: true, force: true, maxRetries: 5 });
});

function restoreOlderFile(): void {
  write({ "src/seats/index.ts": "export const decks = 2;" });
  utimesSync(pathOf("src/seats/index.ts"), 1, 1);
}

const breakages = [
  ["a deleted file", () => rmSync(pathOf("src/seats/index.ts")), "seats"],
  ["a changed dependency", () => install("toll"), "fare"],
  ["a file that is replaced by an older one", restoreOlderFile, "seats"],
  ["a new file that takes over an import", () => write({ "src/seats.ts": "export const decks = 2;" }), "seats"],
] as const;

it.each(breakages)("the type check notices %s, and keeps failing", (_, breakProject, culprit) => {
  const compilerOptions = {
    composite: true,
    lib: ["ES5"],
    skipLibCheck: true,
    rootDir: "..",
    outDir: "../node_modules/.cache/types",
  };
  write({
    "tsconfig.json": { files: [], references: [{ path: "test" }] },
    "src/tsconfig.json": { compilerOptions },
    "test/tsconfig.json": { compilerOptions, references: [{ path: "../src" }] },
  });
  expect(run("typecheck.mjs")).toBe("passed");
  breakProject();
  expect(run("typecheck.mjs")).toContain(culprit);
  expect(run("typecheck.mjs")).toContain(culprit);
});

it.each([
  [
    "a cycle through an unchanged file",
    { "src/seats/index.ts": 'export { takings } from "../../test/main";' },
    "no-cycle",
  ],
  [
    "a new rule",
    { ".oxlintrc.json": { plugins: ["import"], rules: { "import/no-named-export": "error" } } },
    "no-named-export",
  ],
  ["a new file's formatting", { "src/deck.ts": "export const deck=1" }, "deck.ts"],
])("the linter notices %s, and keeps failing", (_, files, culprit) => {
  write({ ".oxlintrc.json": { plugins: ["import"], rules: { "import/no-cycle": "error" } } });
  expect(run("lint.mjs")).toBe("passed");
  write(files);
  expect(run("lint.mjs")).toContain(culprit);
  expect(run("lint.mjs")).toContain(culprit);
});

describe("the build", () => {
  async function bundle(outfile = "dist/main.js") {
    const options = { absWorkingDir: root, entryPoints: ["test/main.ts"], outfile, bundle: true };
    const { metafile } = await build({ ...options, metafile: true, logLevel: "silent" });
    return { inputs: Object.keys(metafile.inputs).map(pathOf), outputs: Object.keys(metafile.outputs).map(pathOf) };
  }
  const records = () => new BuildRecords(pathOf("build.json"));
  const update = (step = bundle, key = ""): Promise<unknown> => records().update([{ name: "main", key, run: step }]);

  it.each(breakages)("notices %s, and keeps failing", async (_, breakProject, culprit) => {
    await update();
    breakProject();
    await expect(update()).rejects.toThrow(culprit);
    await expect(update()).rejects.toThrow(culprit);
    expect(existsSync(pathOf("dist/main.js")), "no test can run the old bundle").toBe(false);
  });

  it("repeats a step only if its own files have changed", async () => {
    const step = vi.fn(bundle);
    await update(step);
    write({ "src/port.ts": "export const port = 3;" });
    await update(step);
    expect(step).toHaveBeenCalledOnce();
    rmSync(pathOf("dist/main.js"));
    await update(step);
    expect(step).toHaveBeenCalledTimes(2);
  });

  it("notices an edit that was made while it ran", async () => {
    await update(async () => {
      const files = await bundle();
      await new Promise((resume) => setTimeout(resume, 30));
      write({ "src/seats/index.ts": "export const seats = 300;" });
      return files;
    });
    await update();
    expect(readFileSync(pathOf("dist/main.js"), "utf8")).toContain("300");
  });

  it("deletes the outputs that it no longer writes", async () => {
    const outputs = () => ["dist/main.js", "dist/other.js"].filter((name) => existsSync(pathOf(name)));
    await update();
    await update(() => bundle("dist/other.js"), "other options");
    expect(outputs()).toEqual(["dist/other.js"]);
    records().keepOnly([]);
    expect(outputs()).toEqual([]);
  });
});

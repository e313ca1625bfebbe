// Checks which files `npm pack` includes. It runs in a stub of the project that has no build script.
import { execFileSync, execSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { ferryGuide, ferryPdf } from "#test/support/papers/ferry";

const root = join(import.meta.dirname, "../../..");

it("the npm package checks a guide against a PDF, and publishes the same website as the whole build", () => {
  const cwd = mkdtempSync(join(tmpdir(), "npm-package-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const name of [".npmignore", "sessions", "dist", "media", "LICENSE", "NOTICE"])
    cpSync(join(root, name), join(cwd, name), { recursive: true });
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ name: "stand-in", version: "1.0.0" }));
  const listing = execSync("npm pack --dry-run --json --offline --no-update-notifier", { cwd, encoding: "utf8" });
  // npm 12 prints an object with an entry for each package, and earlier versions an array.
  const { files } = Object.values(JSON.parse(listing) as Record<string, { files: readonly { path: string }[] }>)[0]!;
  expect(files.map(({ path }) => path)).not.toContain("dist/webview/history.js");
  expect(files.map(({ path }) => path)).not.toContain("media/icon.png");
  const histories = readdirSync(join(root, "media/examples/histories"))
    .filter((name) => !name.startsWith("."))
    .map((name) => `media/examples/histories/${name}`);
  expect(files.map(({ path }) => path)).toEqual(
    expect.arrayContaining([
      "dist/first-paint/covers.json",
      "dist/first-paint/opening.html",
      "dist/lab-kit.d.ts",
      "dist/parsed-guides.json",
      "dist/write-a-session.md",
      "dist/write-your-own-simulation.md",
      ...histories,
    ]),
  );
  for (const { path } of files) cpSync(join(cwd, path), join(cwd, "installed", path));

  const copy = () => spawnSync(process.execPath, ["installed/dist/cli.js", "new", "short-raft"], { cwd }).status;
  expect(copy()).toBe(0);
  expect(readFileSync(join(cwd, "short-raft.lab.ts"), "utf8")).toContain("Raft in one file");
  expect(readdirSync(cwd)).toContain("lab-kit.d.ts");
  writeFileSync(join(cwd, "short-raft.lab.ts"), "edited");
  expect([copy(), readFileSync(join(cwd, "short-raft.lab.ts"), "utf8")]).toEqual([2, "edited"]);

  const guide = "group/sessions/mine/1-ferry.md";
  mkdirSync(join(cwd, guide, ".."), { recursive: true });
  writeFileSync(join(cwd, guide), ferryGuide);
  writeFileSync(join(cwd, "ferry.pdf"), ferryPdf());
  // The guide links to a run without introducing its five nodes.
  const check = ["installed/dist/cli.js", "guide", guide, "--pdf", "ferry.pdf"];
  expect(execFileSync(process.execPath, check, { cwd, encoding: "utf8" })).toMatch(
    /^0 errors, 5 warnings. Looked up 5/m,
  );

  // The assets' folder is named after their contents, so a missing file changes the list.
  const [packed = [], built] = ["installed", "."].map((installation, at) => {
    execFileSync(process.execPath, [join(cwd, installation, "dist/cli.js"), "site", "--out", `site-${at}`], { cwd });
    return (JSON.parse(readFileSync(join(cwd, `site-${at}/.idsrg-site.json`), "utf8")) as { files: string[] }).files;
  });
  expect(packed).toEqual(built);

  // The other bundles are the editor's panels and the terminal's PDF thread.
  const editorOnly =
    /^(?:article|lab|library|history|planner|questions|organiser-\w+|identify|first-page|drafting|draft-check|pdf-thread)\.js$/;
  const published = new Set(packed.map((path) => basename(path)));
  const bundles = readdirSync(join(root, "dist/webview")).filter((name) => name.endsWith(".js"));
  expect(bundles.filter((name) => !published.has(name) && !editorOnly.test(name))).toEqual([]);
});

it("idsrg --version prints the package's version", () => {
  const printed = execFileSync(process.execPath, [join(root, "dist/cli.js"), "--version"], { encoding: "utf8" });
  expect(printed.trim()).toBe(JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version);
});

// Checks the file list that `vsce ls` reports: everything that users need, and nothing else.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { gzippedSize, lazyFiles, projectRoot, withImports } from "../fixtures/shipped-files";

const packed = execFileSync(
  process.execPath,
  ["node_modules/@vscode/vsce/vsce", "ls", "--no-dependencies", "--readme-path", "dist/details.md"],
  {
    cwd: projectRoot,
    encoding: "utf8",
  },
)
  .trim()
  .split("\n")
  .map((line) => line.trim().replaceAll("\\", "/"));

const allowed = [
  /^package(\.nls)?\.json$/,
  /^dist\/(changelog|details|write-a-session|write-your-own-simulation)\.md$/,
  /^(LICENSE|NOTICE)(\.txt|\.md)?$/,
  /^l10n\/bundle\.l10n\.json$/,
  /^media\/(icon\.png|activity\.svg|session\.schema\.json)$/,
  /^media\/tabs\/[\w-]+\.svg$/,
  /^sessions\/[\w-]+\/(remarks\/)?[\w-]+\.md$/,
  /^sessions\/ideas\.yaml$/,
  /^media\/examples\/simulations\/[\w-]+\.lab\.ts$/,
  /^dist\/(lab-kit\.d\.ts|(page-imports|parsed-guides|simulation-sources)\.json)$/,
  /^dist\/webview\/(noto-sans-\w+|source-(serif-4|sans-3)-latin-wght-(normal|italic))\.woff2$/,
  /^dist\/webview\/(package\.json|pdf-thread\.js)$/,
  /^dist\/(ThirdPartyNotices\.txt|resvg\.wasm\.br)$/,
  /^dist\/first-paint\/(covers\.json|[\w-]+\.html)$/,
  /^dist\/posters\/(posters\.json|[\w-]+\.png)$/,
  /^media\/examples\/guides\/percolator\/(remarks\/)?[\w-]+\.(md|svg|lab\.ts)$/,
  /^media\/examples\/histories\/[\w-]+\.(edn|json|log)$/,
  /^dist\/pdf\/(cmaps|standard_fonts|wasm)\/[\w-]+(\.\w+)?$/,
  /^dist\/(extension|extension\.web|cli)\.js$/,
  /^dist\/webview\/((reader|ask|ask-tab|lab|history|planner|questions|library|paper|start|identify|site)\.(js|css)|(first-page|site-lab|site-notes|site-related|site-search|pdf-library|pdf-tools|(pdf-shared|organiser)-\w+|pdf-worker-source|annotated-pdf|article|privacy-filter|tokenizer|highlighter|players|stage|drawings|read-it|run-view|discussion|meeting|engine|sandbox|director|drafting|draft-check|shared-[\w-]+)\.js|labs\/[\w-]+\.js|(brief|export|picture)\.css)$/,
];

describe("the .vsix package", () => {
  it("contains only allowed files", () => {
    const late = lazyFiles();
    expect(packed.filter((file) => !late.includes(file) && !allowed.some((shape) => shape.test(file)))).toEqual([]);
  });

  it("contains every file that the extension needs", () => {
    gzippedSize("dist/extension.js"); // throws a helpful error if nothing is built
    const manifest = readFileSync(join(projectRoot, "package.json"), "utf8");
    const pictures = [...manifest.matchAll(/"(media\/[^"]+)"/g)].map((match) => match[1] ?? "");
    const sessions = readdirSync(join(projectRoot, "sessions"), { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".md"))
      .map((name) => `sessions/${name.replaceAll("\\", "/")}`);
    const needed = [
      "package.json",
      "package.nls.json",
      "sessions/ideas.yaml",
      "l10n/bundle.l10n.json",
      "LICENSE",
      "dist/extension.js",
      "dist/extension.web.js",
      ...lazyFiles(),
      ...withImports("dist/webview/reader.js"),
      "dist/webview/reader.css",
      "dist/webview/lab.js",
      "dist/webview/lab.css",
      "dist/webview/noto-sans-ethiopic.woff2",
      ...["site.js", "site-lab.js", "site-search.js"].flatMap((name) => withImports(`dist/webview/${name}`)),
      "dist/webview/site.css",
      "dist/webview/history.js",
      "dist/webview/history.css",
      "dist/webview/planner.js",
      "dist/webview/planner.css",
      ...withImports("dist/webview/paper.js"),
      "dist/webview/paper.css",
      "dist/webview/article.js",
      "dist/webview/highlighter.js",
      "dist/pdf/wasm/openjpeg.wasm",
      "dist/pdf/cmaps/UniGB-UCS2-H.bcmap",
      "dist/pdf/standard_fonts/FoxitSymbol.pfb",
      "dist/webview/export.css",
      "dist/webview/picture.css",
      "dist/webview/engine.js",
      "dist/webview/sandbox.js",
      "dist/first-paint/covers.json",
      "dist/first-paint/raft.html",
      "dist/first-paint/entry-raft.html",
      "dist/lab-kit.d.ts",
      "dist/resvg.wasm.br",
      "dist/page-imports.json",
      "dist/parsed-guides.json",
      "dist/simulation-sources.json",
      "dist/write-your-own-simulation.md",
      "dist/ThirdPartyNotices.txt",
      ...builtInLabs.map(({ id }) => `dist/webview/labs/${id}.js`),
      ...["media/examples/histories", "media/examples/simulations"].flatMap((folder) =>
        readdirSync(join(projectRoot, folder))
          .filter((name) => !name.startsWith("."))
          .map((name) => `${folder}/${name}`),
      ),
      ...["reader-light", "reader-dark", "lab-light", "lab-dark"].map((name) => `media/tabs/${name}.svg`),
      ...pictures,
      ...sessions,
    ];
    expect(needed.filter((file) => !packed.includes(file))).toEqual([]);
  });

  it("has a details page with a first step, no dead links, and pictures and links if the repository is known", async () => {
    const script: string = "../../../../scripts/build/docs.mjs";
    const { detailsPageFrom } = await import(script);
    const readme = readFileSync(join(projectRoot, "README.md"), "utf8");
    const local = detailsPageFrom(readme, {}, {});
    expect(local).toMatch(/^# IDSRG Reader\n[^]*\n## First steps\n/);
    expect(local).toMatch(/\n## Limits\n[^#]*only on Linux/);
    expect(local).not.toMatch(/\]\(|npm |dist\/|stand-in page/);
    const hosted = { GITHUB_SERVER_URL: "https://git.example", GITHUB_REPOSITORY: "a/b", GITHUB_SHA: "c0ffee" };
    const built = detailsPageFrom(readme, {}, hosted);
    expect(built).toContain("](https://git.example/a/b/raw/c0ffee/media/screenshots/");
    expect(built).toContain("[report a problem](https://git.example/a/b/issues)");
    expect(built).not.toMatch(/\]\((?!https:)/);
    const manifest = { repository: { url: "git+https://git.example/c/d.git" }, bugs: "https://bugs.example" };
    expect(detailsPageFrom(readme, manifest, {})).toContain(
      "[the manual](https://git.example/c/d/blob/HEAD/README.md#documentation), or [report a problem](https://bugs.example)",
    );
  });

  it("has a change log with the privacy advisories, and without relative links, which the Marketplace cannot follow", () => {
    expect(packed).toContain("dist/changelog.md");
    const log = readFileSync(join(projectRoot, "dist/changelog.md"), "utf8");
    expect(log).toMatch(/^# Changelog\n[^]*\n## Privacy advisories\n[^#]*\| 0\.14\.0 \|/);
    expect(log).not.toMatch(/\]\((?!https:)/);
  });

  it("includes the licence text of bundled packages, those of workers and indirect dependencies too", () => {
    const notices = readFileSync(join(projectRoot, "dist/ThirdPartyNotices.txt"), "utf8");
    const sections = notices.split(/^=+\n(?=.+\n=+$)/m).slice(1);
    expect(sections.map((section) => section.split(" ")[0])).toEqual(
      expect.arrayContaining(["preact", "pdfjs-dist", "@grpc/grpc-js", "entities", "hpack.js", "quickjs-wasi"]),
    );
    for (const section of sections) expect(section).toMatch(/permission|Apache License|Mozilla Public|Redistribution/i);
  });

  it("explains how to write a simulation, with its whole example", () => {
    const guide = readFileSync(join(projectRoot, "dist/write-your-own-simulation.md"), "utf8");
    const example = readFileSync(join(projectRoot, "media/examples/simulations/two-phase-commit.lab.ts"), "utf8");
    expect(guide).toMatch(/^# Write your own simulation\n/);
    expect(guide).toContain(`\`\`\`ts\n${example.replaceAll("\r\n", "\n")}\`\`\``);
  });

  it.each(["write-a-session", "write-your-own-simulation"])("ships %s without dead links or pictures", (name) => {
    expect(readFileSync(join(projectRoot, `dist/${name}.md`), "utf8")).not.toMatch(/\.md[#)]|!\[|\]\(\.\./);
  });

  // QuickJS, in which guides' and models' simulations run, takes 0.45 MB.
  it("is under 14.7 MB", () => {
    // A zip entry has a local header, a data descriptor and a directory record. The first and last hold its name.
    const entryBytes = (file: string): number =>
      deflateRawSync(readFileSync(join(projectRoot, file))).length + 30 + 16 + 46 + 2 * `extension/${file}`.length;
    const manifestBytes = 5000;
    const files = packed.filter((file) => statSync(join(projectRoot, file)).isFile());
    expect(files.reduce((sum, file) => sum + entryBytes(file), manifestBytes)).toBeLessThan(14_700_000);
  });
});

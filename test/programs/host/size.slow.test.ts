// Size limits on the bundles that users wait for in the editor. The website's are in test/pages/site/site.test.ts.
import { describe, expect, it } from "vitest";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { paperModules, runModules, sessionModules } from "#programs/host/panels/session/page-modules";
import { labs, studies } from "#simulations/index";
import { gzippedSize, lazyFiles, projectRoot, withImports } from "./shipped-files";

const kilobyte = 1000;

const sizeOf = (...files: readonly string[]): number =>
  [...new Set(files.flatMap(withImports))].reduce((sum, file) => sum + gzippedSize(file), 0) / kilobyte;

describe("the gzipped size of what the editor loads", () => {
  it("is at most 5 kB at activation", () => {
    expect(Math.max(sizeOf("dist/extension.js"), sizeOf("dist/extension.web.js"))).toBeLessThanOrEqual(5);
  });

  it("is at most 220 kB to show a session", () => {
    expect(sizeOf("dist/webview/reader.js", "dist/webview/reader.css")).toBeLessThanOrEqual(220);
  });

  it("is at most 513 kB to open any simulation", () => {
    const engine = sizeOf("dist/webview/engine.js");
    const largest = Math.max(
      ...builtInLabs.map(({ id, kind }) => sizeOf(`dist/webview/labs/${id}.js`) + (kind === "study" ? 0 : engine)),
    );
    const page = sizeOf("dist/webview/lab.js", "dist/webview/lab.css");
    expect(page + largest).toBeLessThanOrEqual(513);
  });

  it("is at most 1,360 kB to show a session and open its paper", () => {
    const files = ["reader.js", "reader.css", "paper.js", "paper.css", "pdf-worker-source.js"];
    expect(sizeOf(...files.map((name) => `dist/webview/${name}`))).toBeLessThanOrEqual(1360);
  });
});

it("the host's services load the Markdown parser only to create one", () => {
  const code = readFileSync(join(projectRoot, "dist/create-services.js"), "utf8");
  expect(code.match(/(?:return new ?\()?require\("[./\w]*markdown-it\.js"\)/g)).toEqual([
    expect.stringMatching(/^return new/),
  ]);
});

it("the pages load the Markdown parser only on demand", () => {
  const hasParser = (file: string) => readFileSync(join(projectRoot, file), "utf8").includes("reference_definition");
  const files = ["reader", "read-it", "discussion", "paper", "site"].flatMap((name) =>
    withImports(`dist/webview/${name}.js`),
  );
  expect(files.filter(hasParser)).toEqual([]);
  expect(hasParser("dist/libraries/markdown-it.js")).toBe(true);
});

it("a session's script is at most 5 files, and a paper adds at most 6, because the editor relays each request", () => {
  const [session, paper] = [["reader.js"], ["reader.js", "read-it.js", "paper.js"]].map(
    (names) => new Set(names.flatMap((name) => withImports(`dist/webview/${name}`))).size,
  );
  expect(session).toBeLessThanOrEqual(5);
  expect(paper).toBeLessThanOrEqual(11);
});

it.each([
  ["a guide", [], []],
  ["a run", runModules("paxos"), ["run-view.js", "engine.js", "labs/paxos.js"]],
  ["a chart", runModules("commit-wait"), ["run-view.js", "labs/commit-wait.js"]],
  ["a workspace simulation", runModules("own"), ["run-view.js", "engine.js"]],
  ["a paper", paperModules, ["read-it.js", "paper.js", "pdf-worker-source.js"]],
])("a tab that opens on %s preloads exactly the files that it will import", (_, modules, lazyImports) => {
  const pathOf = (name: string): string => `dist/webview/${name}`;
  const imported = ["reader.js", ...lazyImports].map(pathOf).flatMap(withImports);
  expect(new Set(["reader.js", ...sessionModules, ...modules].map(pathOf))).toEqual(new Set(imported));
});

it("the editor's simulation page is one file, so that it loads in a single round of requests", () => {
  expect(withImports("dist/webview/lab.js")).toEqual(["dist/webview/lab.js"]);
});

it("a simulation's code is in its own bundle, and not in the page or host bundles", () => {
  const read = (file: string): string => readFileSync(join(projectRoot, file), "utf8");
  const others = [
    ...["dist/webview/reader.js", "dist/webview/lab.js"].flatMap(withImports),
    "dist/extension.js",
    ...lazyFiles(),
  ].map((file) => [file, read(file)] as const);
  for (const { id, simplifications } of [...labs, ...studies]) {
    // Use a simplification as the marker, because only the simulation's own code contains that text.
    const [sentence = ""] = simplifications;
    const told = JSON.stringify(sentence).slice(1, 40);
    expect(read(`dist/webview/labs/${id}.js`), id).toContain(told);
    expect(
      others.filter(([, text]) => text.includes(told)).map(([file]) => file),
      id,
    ).toEqual([]);
  }
});

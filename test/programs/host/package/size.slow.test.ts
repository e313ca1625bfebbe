// Size limits on the bundles that users wait for in the editor. The website's are in test/pages/site/site.test.ts.
import { describe, expect, it } from "vitest";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";
import { builtFiles, gzippedSize, lazyFiles, projectRoot, withImports } from "../fixtures/shipped-files";

const kilobyte = 1000;

const sizeOf = (...files: readonly string[]): number =>
  withImports(...files).reduce((sum, file) => sum + gzippedSize(file), 0) / kilobyte;

describe("the gzipped size of what the editor loads", () => {
  it("is at most 5 kB at activation", () => {
    expect(Math.max(sizeOf("dist/extension.js"), sizeOf("dist/extension.web.js"))).toBeLessThanOrEqual(5);
  });

  it("is at most 220 kB to show a session", () => {
    expect(sizeOf("dist/webview/reader.js", "dist/webview/reader.css")).toBeLessThanOrEqual(220);
  });

  it("is at most 535 kB to open any simulation", () => {
    const engine = sizeOf("dist/webview/engine.js");
    const largest = Math.max(
      ...builtInLabs.map(({ id, kind }) => sizeOf(`dist/webview/labs/${id}.js`) + (kind === "study" ? 0 : engine)),
    );
    const page = sizeOf("dist/webview/lab.js", "dist/webview/lab.css");
    expect(page + largest).toBeLessThanOrEqual(535);
  });

  it("is at most 1,385 kB to show a session and open its paper", () => {
    const files = ["reader.js", "reader.css", "paper.js", "paper.css", "pdf-worker-source.js"];
    expect(sizeOf(...files.map((name) => `dist/webview/${name}`))).toBeLessThanOrEqual(1385);
  });
});

const built = builtFiles();
const scripts = (...names: readonly string[]) => withImports(...names.map((name) => `dist/webview/${name}.js`));

/** Returns the modules that contribute code to these files. */
const sourcesOf = (files: readonly string[]): readonly string[] =>
  files.flatMap((file) =>
    Object.entries(built[file]!.inputs).flatMap(([path, { bytesInOutput }]) => (bytesInOutput > 0 ? [path] : [])),
  );

it("the host's services load the Markdown parser only to create one", () => {
  const { imports, inputs } = built["dist/create-services.js"]!;
  // The one import is in the build's wrapper of the parser's constructor.
  expect(imports.filter(({ path }) => path.endsWith("/markdown-it.js"))).toHaveLength(1);
  expect(Object.keys(inputs)).toContain("parser:markdown-it");
});

it.each([
  ["the Markdown parser", "node_modules/markdown-it/", ["reader", "read-it", "discussion", "paper", "site"], "ask"],
  ["the simulator", "src/simulator/kernel/simulator.ts", ["reader", "site"], "run-view"],
])("the pages load %s only on demand", (_, source, without, user) => {
  const partsIn = (...names: readonly string[]) =>
    sourcesOf(scripts(...names)).filter((path) => path.startsWith(source));
  expect(partsIn(...without)).toEqual([]);
  expect(partsIn(user)).not.toEqual([]);
});

it.each([
  ["a session", 3, ["reader"]],
  ["a session with a run", 7, ["reader", "run-view"]],
  ["a session with a paper", 9, ["reader", "read-it", "paper"]],
  ["a simulation's own tab", 1, ["lab"]],
])("the script of %s is at most %i files, because the editor relays each request", (_, limit, names) => {
  expect(scripts(...names).length).toBeLessThanOrEqual(limit);
});

it("the manifest lists exactly the files that each script imports", () => {
  const manifest = JSON.parse(readFileSync(join(projectRoot, "dist/page-imports.json"), "utf8"));
  for (const name of ["reader", "run-view", "read-it", "paper"]) {
    const listed = [`${name}.js`, ...manifest[`${name}.js`]].map((file) => `dist/webview/${file}`);
    expect(new Set(listed)).toEqual(new Set(scripts(name)));
  }
});

it("a simulation's code is in its own bundle, and not in the page or host bundles", () => {
  const isDefinition = (path: string): boolean => /^src\/simulations\/(protocols|charts)\/.*\blab\.ts$/.test(path);
  for (const { id } of builtInLabs) expect(sourcesOf([`dist/webview/labs/${id}.js`]).some(isDefinition), id).toBe(true);
  const others = [...scripts("reader", "run-view", "lab"), "dist/extension.js", ...lazyFiles()];
  expect(sourcesOf(others).filter(isDefinition)).toEqual([]);
});

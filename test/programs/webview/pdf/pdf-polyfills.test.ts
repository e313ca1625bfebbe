// The viewer is pdf.js's modern build, so in an older browser it relies on the polyfills of the library's legacy build.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { projectRoot } from "#test/editor/paths";

function polyfillsOf(file: string): readonly string[] {
  const source = readFileSync(join(projectRoot, "node_modules/pdfjs-dist/legacy", file), "utf8");
  return [...new Set(source.match(/(?<=core-js\/modules\/)[\w.-]+(?=\.js)/g))];
}

test("the library has every polyfill that the viewer needs, except for that of its search, which we do not use", () => {
  const provided = polyfillsOf("build/pdf.mjs");
  expect(polyfillsOf("web/pdf_viewer.mjs").filter((name) => !provided.includes(name))).toEqual(["es.regexp.escape"]);
});

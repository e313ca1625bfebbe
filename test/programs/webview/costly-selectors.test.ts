// Chromium files some selectors under one key for the whole page. If one of those can match any element, every change
// under that key restyles a whole subtree, even in parts of the page that the selector has nothing to do with.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "esbuild";
import { parse } from "postcss";
import { expect, it } from "vitest";
import { projectRoot } from "#test/editor/paths";

const source = join(projectRoot, "src");
const selectors: string[] = [];
for (const file of readdirSync(source, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".css"))) {
  const flat = transformSync(readFileSync(join(source, file), "utf8"), {
    loader: "css",
    supported: { nesting: false },
  });
  parse(flat.code).walkRules((rule) => void selectors.push(...rule.selectors.map((each) => each.replace(/\s+/g, " "))));
}

const matching = (pattern: RegExp): readonly string[] => selectors.filter((selector) => pattern.test(selector));

it("no sibling combinator follows `*`, or joins `:not()` to `*`", () => {
  expect(matching(/ [+~] /)).not.toEqual([]);
  expect(matching(/\* [+~] |:not\([^()]*\) [+~] \*/)).toEqual([]);
});

it("no selector styles arbitrary elements within a `:has()`", () => {
  expect(matching(/:has\(/)).not.toEqual([]);
  expect(
    matching(/:has\(.* (\*\)?|:where\(:not\(:first-child\)\))$/).filter((each) => !/:has\([^()]*\*\)$/.test(each)),
  ).toEqual([]);
  expect(matching(/:has\(.*\) (> )?:not\([^()]*\)$/)).toEqual([]);
});

it("no `:has()` is anchored on the body or on a whole guide, which every change to it would then restyle", () => {
  expect(matching(/^body\b/)).not.toEqual([]);
  expect(matching(/(^|[ (])(html|body|:root)(?![\w-])(\S|, )*:has\(/)).toEqual([]);
  expect(matching(/\.(article|page|body)(?![\w-])\S*:has\((?!> )/)).toEqual([]);
});

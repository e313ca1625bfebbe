// The form of the `::highlight()` rules, which src/programs/webview/platform/paint-highlight.ts explains.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "postcss";
import { expect, it } from "vitest";
import { projectRoot } from "#test/editor/paths";

const source = join(projectRoot, "src");
const rules: (readonly string[])[] = [];
for (const file of readdirSync(source, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".css")))
  parse(readFileSync(join(source, file), "utf8")).walkRules(/::highlight/, (rule) => void rules.push(rule.selectors));

const forDescendants = (selector: string): string => `.no-highlight-inheritance ${selector.replace("body", "")}`;

it("each highlight is styled on the body, and on its descendants only where they do not inherit it", () => {
  expect(rules).not.toEqual([]);
  for (const selectors of rules) {
    const forContainers = selectors.filter((selector) => selector.startsWith("body::"));
    expect(selectors).toEqual(forContainers.flatMap((selector) => [selector, forDescendants(selector)]));
  }
});

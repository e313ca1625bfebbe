// A session's page embeds players and so loads their stylesheets, which must not match the page's own elements.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { allSessions } from "#programs/host/library/catalogue";
import { projectRoot } from "#test/editor/paths";
import { shippedCatalogue } from "../../host/fixtures/shipped-catalogue";

const folder = join(projectRoot, "src/programs/webview/player");

/** Returns the leading class of each selector, which scopes the rest of that selector. */
const classesIn = (css: string): readonly string[] =>
  css
    .replaceAll(/\/\*[^]*?\*\/|\([^()]*\)/g, "")
    .split(/[{}]/)
    .flatMap((part) => part.split(",").flatMap((selector) => /^\s*\w*\.([a-zA-Z][\w-]*)/.exec(selector)?.[1] ?? []));

it("no player selector starts with a class that a session's page uses", () => {
  const sheets = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".css"));
  const player = new Set(sheets.flatMap((path) => classesIn(readFileSync(join(folder, path), "utf8"))));
  const pages = allSessions(shippedCatalogue())
    .map((entry) => entry.page())
    .join("");
  const page = new Set([...pages.matchAll(/class="([^"]*)"/g)].flatMap(([, names = ""]) => names.split(" ")));
  expect(page.size).toBeGreaterThan(10);
  expect([...player].filter((name) => page.has(name))).toEqual([]);
});

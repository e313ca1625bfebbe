import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { breakpoints } from "#programs/webview/ui/breakpoints";
import { projectRoot } from "#test/editor/paths";

const files = [
  "src/programs/webview",
  "src/simulator/views",
  "src/programs/site",
  "src/reading",
  "src/programs/host",
  "media",
].flatMap((folder) =>
  readdirSync(join(projectRoot, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(css|tsx?)$/.test(name))
    .map((name) => ({
      name: `${folder}/${name}`.replaceAll("\\", "/"),
      text: readFileSync(join(projectRoot, folder, name), "utf8"),
    })),
);
const sheets = files.filter(({ name }) => name.endsWith(".css"));

const matchesIn = (some: typeof files, pattern: RegExp) =>
  some.flatMap(({ name, text }) => [...text.matchAll(pattern)].map(([found]) => ({ name, found })));

it("defines every variable that a style sheet uses without a fallback", () => {
  const defined = new Set(matchesIn(files, /--[\w-]+(?=[:"])/g).map(({ found }) => found));
  const used = matchesIn(sheets, /(?<=var\()--(?!vscode-|brand-)[\w-]+(?=\))/g);
  expect(used.length).toBeGreaterThan(0);
  expect(used.filter(({ found }) => !defined.has(found))).toEqual([]);
});

const tokens = sheets.find(({ name }) => name.endsWith("/tokens.css"))!;
const otherSheets = sheets.filter((sheet) => sheet !== tokens);
const tokenNames = new Set(tokens.text.match(/--[\w-]+(?=:)/g));

/** Returns the declarations of a property that are not `allowed`, in which "token" stands for any token. */
function strayDeclarations(property: string, allowed: RegExp) {
  const all = matchesIn(otherSheets, new RegExp(`(?<=[\\s{;](?:${property}):)[^;}]+`, "g"));
  expect(all.length).toBeGreaterThan(0);
  return all.filter(({ found }) => {
    const value = found.replaceAll(/var\((--[\w-]+)\)/g, (use, name) => (tokenNames.has(name) ? "token" : use));
    return !allowed.test(value.replace("!important", "").replaceAll(/\s+/g, " ").trim());
  });
}

it("takes every font size from the type scale", () => {
  // A size may also be zero, be fluid between two steps, or undo the scaling of a picture.
  const size =
    /^(italic |\d00 )*(0$|inherit|token|clamp\(token, ([\d.]+(cqi|vw)|min\([\d.]+cqi, [\d.]+cqb\)), token\)|calc\(token \/ var\(--scale\)\))/;
  const stray = strayDeclarations("font|font-size", size);
  // Text in pictures has the size in pixels at which the code has measured it.
  expect(stray.filter(({ name, found }) => !(name.startsWith("media/") && found.endsWith("px")))).toEqual([]);
});

it("takes every radius from the tokens", () => {
  expect(strayDeclarations("border[a-z-]*-radius", /^((0|token) ?)+$/)).toEqual([]);
});

it("takes every z-index from the tokens", () => {
  expect(strayDeclarations("z-index", /^token$/)).toEqual([]);
});

it("defines sizes, radii and layers in no other sheet", () => {
  expect(matchesIn(otherSheets, /--(text|radius|z)-[\w-]+:/g)).toEqual([]);
});

it("uses only the listed breakpoints, in style sheets and in scripts", () => {
  const listed = new Set(tokens.text.match(/(?<=^ \* {3})\d+(px|ch)/gm));
  const queries = matchesIn(files, /@(media|container)[^{]+|matchMedia\([^;]+|"\((?:width|height) [^"]+/g);
  const stray = queries.filter(({ found }) => found.match(/\d[\d.]*[a-z]+/g)?.some((length) => !listed.has(length)));
  expect(queries.length).toBeGreaterThan(0);
  expect(stray).toEqual([]);
  for (const width of Object.values(breakpoints)) expect(listed).toContain(`${width}px`);
});

it("gives `text-decoration` one keyword, because WebKit ignores the shorthand with more", () => {
  expect(strayDeclarations("text-decoration", /^[a-z-]+$/)).toEqual([]);
});

it("styles nothing inside a whole screen by what the screen `:has()`, which Chromium repeats after every DOM change", () => {
  const screenWithHas =
    /(?<=^|[\s,(])(html|:root|body|#page|#screen|\.on-path|\.path|\.article)(\.[\w-]+)*:has\(\S*\) +[^\s{].*/gm;
  // Spaces inside brackets would look like combinators.
  const compact = sheets.map(({ name, text }) => ({
    name,
    text: text.replaceAll(/:has\([^)]*/g, (argument) => argument.replaceAll(" ", "")),
  }));
  expect(matchesIn(compact, screenWithHas)).toEqual([]);
});

it("styles a note's card in one sheet, wherever the card stands", () => {
  // An export has a plain card of its own.
  const others = sheets.filter(({ name }) => !/\/(note-card|export)\.css$/.test(name));
  const card = /\.note(?:-(?:actions|attach|cited|colours|kind|lost|place|quote))?(?![\w-])[^\s,]*(?: \{|,$)/gm;
  expect(matchesIn(others, card)).toEqual([]);
});

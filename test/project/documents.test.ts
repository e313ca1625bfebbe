// The documentation refers only to things that exist.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import { describe, expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");

const documents = ["", "docs/", "docs/reference/", "docs/contributing/"].flatMap((folder) =>
  readdirSync(join(root, folder))
    .filter((name) => name.endsWith(".md"))
    .map((name) => folder + name),
);

/** Strips code blocks, whose brackets and backticks are not Markdown syntax. */
const proseOf = (text: string): string => text.replace(/^(`{3,})[^]*?^\1$/gm, "");
const headingsOf = (text: string): readonly string[] =>
  [...text.matchAll(/^#+ (.+)$/gm)].map(([, title = ""]) =>
    title
      .toLowerCase()
      .replaceAll(/[^\w\- ]/g, "")
      .replaceAll(" ", "-"),
  );

/** Every project file and folder that the documentation may mention. */
const paths: readonly string[] = ["src", "test", "sessions", "docs", "media", "scripts"].flatMap((top) =>
  readdirSync(join(root, top), { recursive: true, encoding: "utf8" }).map(
    (path) => `/${top}/${path.replaceAll("\\", "/")}`,
  ),
);

/** Joins the files under these paths, without their comment lines, which may outlive the names that they mention. */
const codeIn = (pattern: RegExp): string =>
  [...paths.filter((path) => pattern.test(path)), "package.json", "package.nls.json"]
    .map((path) => read(path).replaceAll(/^ *(\/\/|\/?\*).*/gm, ""))
    .join("\n");
const wordsOf = (text: string): readonly string[] => text.match(/\w+/g) ?? [];
const straighten = (text: string): string => text.replaceAll("’", "'");

/** A label that names the kind of reading counts for papers and for articles. */
const withNouns = (code: string): string =>
  code.replaceAll(/^.*\{noun\}.*$/gm, (line) =>
    ["paper", "article"].map((noun) => line.replaceAll(/\$?\{noun\}/g, noun)).join("\n"),
  );

const product = withNouns(straighten(codeIn(/^\/(src|media\/examples\/simulations)\/.*\.tsx?$/)));
const productWords = new Set(wordsOf(product));
const projectWords = new Set([...productWords, ...wordsOf(codeIn(/^\/(test|scripts)\/.*\.(ts|mjs)$/))]);

/** The users' pages. */
const manual = documents.filter((path) => ["docs", "docs/reference"].includes(dirname(path)));
/** The changelog names what has gone, and the other two name other people's tools. */
const forContributors = documents.filter((path) => !manual.includes(path) && !/CHANGELOG|README|releasing/.test(path));

const codeSpansIn = (path: string): readonly string[] =>
  [...proseOf(read(path)).matchAll(/`([^`\n]+)`/g)].map(([, code = ""]) => code);

/** Omits numbers, and placeholders such as FILE. */
const identifiersIn = (path: string): readonly string[] =>
  codeSpansIn(path)
    .flatMap(wordsOf)
    .filter((word) => /^[a-z]/i.test(word) && !/^[A-Z]+$/.test(word));

/** Bold text is a label, or a path through menus, unless it ends a sentence. */
const labelsIn = (path: string): readonly string[] =>
  [...proseOf(read(path)).matchAll(/\*\*([^*]+)\*\*/g)]
    .flatMap(([, bold = ""]) => (bold.endsWith(".") ? [] : bold.split(" → ")))
    .filter((label) => label !== "⋯");

/** Looks for a whole string, or a whole text in JSX. The interface may add an ellipsis, or a colon and more. */
function isLabel(label: string): boolean {
  const text = straighten(label).replace(/…$/, "");
  const whole = new RegExp(`(?<=["\`>}\\n] *).{${text.length}}…?["\`<{:\\n]`, "sy");
  // A plain search is much faster than a pattern's.
  for (let at = product.indexOf(text); at >= 0; at = product.indexOf(text, at + 1)) {
    whole.lastIndex = at;
    if (whole.test(product)) return true;
  }
  return false;
}

describe("documentation", () => {
  it("describes every screenshot", () => {
    const pictures = documents.flatMap((path) => proseOf(read(path)).match(/!\[[^\]]*\]/g) ?? []);
    expect(pictures).not.toEqual([]);
    expect(pictures.filter((picture) => !/\[.{30,}\]/.test(picture))).toEqual([]);
  });

  it("has no unused or large screenshot", () => {
    const text = documents.map(read).join("");
    const screenshots = readdirSync(join(root, "media/screenshots"))
      .filter((name) => !name.startsWith("."))
      .map((name) => `media/screenshots/${name}`);
    expect(screenshots.filter((path) => !text.includes(`${path})`))).toEqual([]);
    const limitOf = (path: string): number => (read(path).slice(0, 40).includes("ANIM") ? 1_000_000 : 200_000);
    expect(screenshots.filter((path) => statSync(join(root, path)).size > limitOf(path))).toEqual([]);
  });

  it("lists every page in the README", () => {
    const readme = read("README.md");
    expect(documents.filter((path) => path.startsWith("docs/") && !readme.includes(`](${path})`))).toEqual([]);
  });

  it.each(documents)("%s refers only to links, files, scripts and settings that exist", (path) => {
    const prose = proseOf(read(path));

    const links = [...prose.matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)]*))?\)/g)];
    const dead = links.filter(([, file = "", heading]) => {
      const target = file === "" ? path : normalize(join(dirname(path), file));
      return !existsSync(join(root, target)) || (heading !== undefined && !headingsOf(read(target)).includes(heading));
    });
    expect(dead.map(([link]) => link)).toEqual([]);

    const named = codeSpansIn(path);
    const files = named.filter((code) => /^[\w./-]+\.(ts|tsx|mjs)$/.test(code) && !code.includes("two-phase-commit"));
    expect(
      files.filter((file) => !paths.some((one) => one.endsWith(`/${file}`)) && !existsSync(join(root, file))),
    ).toEqual([]);

    const manifest = JSON.parse(read("package.json"));
    const scripts = named.flatMap((code) => /^npm run ([\w:]+)/.exec(code)?.[1] ?? []);
    expect(scripts.filter((script) => !(script in manifest.scripts))).toEqual([]);
    const settings = named.filter((code) => /^idsrg\.(textSize|notes\.)/.test(code));
    expect(settings.filter((name) => !(name in manifest.contributes.configuration.properties))).toEqual([]);
  });

  it.each(manual)("%s uses only the product's identifiers and labels, and does not lead into its source", (path) => {
    expect(identifiersIn(path).filter((word) => !productWords.has(word))).toEqual([]);
    expect(labelsIn(path).filter((label) => !isLabel(label))).toEqual([]);
    expect(proseOf(read(path)).match(/[`(/](src|test)\/\S*/g)).toBeNull();
  });

  it.each(forContributors)("%s uses only the project's identifiers", (path) => {
    expect(identifiersIn(path).filter((word) => !projectWords.has(word))).toEqual([]);
  });
});

// Writes the documents that ship: the details page, made from the README, the change log, and the manuals for authors.
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { root } from "../project.mjs";

const readText = (path) => readFileSync(resolve(root, path), "utf8").replaceAll("\r\n", "\n");

const sections = ["The six sessions", "First steps", "What else you can do", "Limits", "Licences"];

/** Matches a screenshot's paragraph, and the caption in italics that may follow it. */
const screenshot = /^!\[[^\]]*\]\([./]*media\/screenshots\/[^)]+\)\n+(?:\*[^*\n]+\*\n+)?/gm;

const relativeLink = /(!?)\[([^\]]*)\]\((?!\w+:)([^)]+)\)/g;

/** Returns the web address in a manifest's `repository` or `bugs`, which is a string or an object. */
const urlIn = (field) => /https:.*?(?=(?:\.git)?\/?$)/.exec(field?.url ?? field ?? "")?.[0];

const repositoryOf = (manifest, { GITHUB_SERVER_URL, GITHUB_REPOSITORY }) =>
  GITHUB_REPOSITORY ? `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}` : urlIn(manifest.repository);

/** Points the relative links of the document `name` at the repository or, if that is unknown, turns them into text. */
export function withoutRelativeLinks(markdown, name, manifest, env) {
  const repository = repositoryOf(manifest, env);
  if (!repository) return markdown.replaceAll(screenshot, "").replaceAll(relativeLink, "$2");
  return markdown.replaceAll(relativeLink, (_, picture, text, path) => {
    const file = path.startsWith("#") ? name + path : path;
    return `${picture}[${text}](${repository}/${picture ? "raw" : "blob"}/${env.GITHUB_SHA ?? "HEAD"}/${file})`;
  });
}

/**
 * Makes the details page from the README. The editor loads that page's pictures over HTTPS only (neither the
 * extension's files nor data URLs). So if neither the manifest nor GitHub Actions names the repository, pictures are
 * omitted and relative links become text.
 */
export function detailsPageFrom(readme, manifest, env) {
  const repository = repositoryOf(manifest, env);
  const [beginning, ...rest] = readme.split(/^(?=## )/m);
  const chosen = sections.map((title) => rest.find((section) => section.startsWith(`## ${title}\n`)));
  const missing = sections.filter((_, at) => chosen[at] === undefined);
  if (missing.length > 0) throw new Error(`README.md has no section “${missing.join("”, “")}”.`);
  const reports = urlIn(manifest.bugs) ?? `${repository}/issues`;
  const help = `This is a preview. Read [the manual](README.md#documentation), or [report a problem](${reports}).\n\n`;
  return withoutRelativeLinks([beginning, repository ? help : "", ...chosen].join(""), "README.md", manifest, env);
}

/** Removes screenshots and replaces links to other documents with their text, because neither ships. */
const withoutOthers = (text) =>
  text.replaceAll(screenshot, "").replaceAll(/\[([^\]]*)\]\([\w./-]+\.md(?:#[^)]*)?\)/g, "$1");

/** Replaces a line that only links to an example with the example itself, for readers who cannot follow the link. */
const withListings = (text) =>
  text.replaceAll(
    /^\[[^\]]*\]\([./]*(media\/examples\/[\w./-]+\.ts)\)$/gm,
    (_, path) => `\`\`\`ts\n${readText(path)}\`\`\``,
  );

export function writeDetailsPage() {
  const write = (name, from, change) => writeFileSync(resolve(root, "dist", name), change(readText(from)));
  const manifest = JSON.parse(readText("package.json"));
  write("details.md", "README.md", (readme) => detailsPageFrom(readme, manifest, process.env));
  // A user who has only the package could not follow the log's links to the advisories.
  const [advisories] = /^## Privacy advisories\n[^]*?(?=^## )/m.exec(readText("SECURITY.md"));
  write("changelog.md", "CHANGELOG.md", (log) =>
    withoutRelativeLinks(`${log}\n${advisories}`, "CHANGELOG.md", manifest, process.env),
  );
  // An assistant writes the session and its guide together, so it gets both pages as one manual.
  write("write-a-session.md", "docs/reference/write-a-session.md", (text) =>
    withoutOthers(`${text}\n${readText("docs/reference/write-a-guide.md")}`),
  );
  write("write-your-own-simulation.md", "docs/reference/write-your-own-simulation.md", (text) =>
    withListings(withoutOthers(text)),
  );
}

// Derives the list of papers that have a guide from the guides' own reading lists.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { root } from "../project.mjs";

function guides() {
  return readdirSync(join(root, "sessions"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .toSorted()
    .flatMap((season) =>
      readdirSync(join(root, "sessions", season))
        .filter((name) => /^\d/.test(name))
        .toSorted((one, other) => parseInt(one) - parseInt(other))
        .map((name) => readFileSync(join(root, "sessions", season, name), "utf8").split(/^---\r?$/m)[1])
        .map((frontMatter) => ({ season, ...parse(frontMatter) })),
    );
}

/**
 * Lists every guide's main readings and related papers. A paper that several guides list belongs to the one that is
 * about it, or else to the first.
 */
function guidePapers() {
  const papers = guides().flatMap(({ season, id, labs, readings = [] }) =>
    readings
      .filter(({ role, kind }) => role !== "related" || kind === "paper")
      .map(({ id: reading, title, authors, year, link, mirror, plan, role }) => ({
        isMain: role !== "related",
        id: reading,
        title: title.replace(/ \(.*\)$/, ""),
        authors: authors.filter((name) => name !== "et al.").map((name) => name.split(" ").at(-1)),
        year,
        links: [link, mirror].filter(Boolean).map((url) => url.replace(/^https?:\/\/(www\.)?/, "").toLowerCase()),
        labs,
        guide: { season, session: id },
        hasGuide: plan !== undefined,
      })),
  );
  const ownerOf = (paper) => {
    const listings = papers.filter(({ title }) => title === paper.title);
    return listings.find(({ isMain }) => isMain) ?? listings[0];
  };
  return papers.filter((paper) => ownerOf(paper) === paper).map(({ isMain: _, ...paper }) => paper);
}

export const moduleText = () => `export const guidePapers = ${JSON.stringify(guidePapers(), null, 2)};\n`;

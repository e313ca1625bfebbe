// Reads the planner's pasted list: a title, a link or both on each line.
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import type { AddedPaper } from "#reading/planner/edit-plan";
import { findGuide, type LibraryPaper, parsePdfPath, type PlannedPaper } from "#reading/planner/plan";
import { findPaperId } from "./citations/identifiers";
import { findLinks, isGenericLabel } from "./text/links";

/** A link that identifies no known paper gets an empty title, because a file's name is no title. */
export function readPastedPapers(text: string, library: readonly LibraryPaper[]): readonly AddedPaper[] {
  const lines = text.split("\n").map((line) => line.replace(/^\s*(?:[-*•]|\d{1,3}[.)])\s+/, "").trim());
  return lines.filter((line) => line !== "").map((line) => withKnownDetails(readLine(line), library));
}

function readLine(line: string): PlannedPaper {
  const id = findPaperId(line);
  if (id) return { title: "", link: id.link };
  if (/^(?:[a-z\d-]+\.)+[a-z]{2,}\/\S+$/.test(line)) return { title: "", link: `https://${line}` };
  const [link] = findLinks(line);
  if (!link) return parsePdfPath(line) ? { title: "", link: line } : { title: line, link: "" };
  const rest = line.replace(link.text, () => (isGenericLabel(link.label) ? "" : link.label));
  return { title: rest.replace("()", "").replace(/^[\s,:|–—-]+|[\s,:|–—-]+$/g, ""), link: link.target };
}

/** Completes the citation of a known paper. A title with an aside, such as "Raft (§1–5)", stays as it was typed. */
export function withKnownDetails(paper: PlannedPaper, library: readonly LibraryPaper[]): AddedPaper {
  const guide = findGuide(paper, library);
  if (!guide) return { name: "", paper: { ...paper, title: paper.title || (resolvePaper(paper).known?.title ?? "") } };
  const title = paper.title.includes("(") ? paper.title : guide.paper.title;
  return { name: guide.name, paper: { ...guide.paper, title, link: paper.link || guide.paper.link, file: paper.file } };
}

// Presents the text of shared papers to an assistant: an outline, a section or page, and search results.
import { collapseWhitespace } from "#base/text";
import { isInSpan, type SourcePaper } from "#reading/guide-check/source-paper";
import type { Span } from "#reading/papers/quotations/quotations";
import { attachAccents } from "#reading/papers/text/accents";
import { parsePaperLocation } from "#reading/papers/references/location";
import { PaperTextIndex } from "#reading/search/paper-text-index";
import type { SharedPaper } from "#programs/wire/shared-paper";
import { sourceOf } from "../papers/shared-papers";
import { describeFigures, readFigure } from "./paper-figure";

interface PaperRequest {
  readonly section?: string | undefined;
  readonly page?: string | number | undefined;
  readonly figure?: string | number | undefined;
  readonly part?: number | undefined;
}

/** Ends a part at a line break, and leaves room in an answer for the line that points to the next. */
export const partPattern = /[^]{1,7700}(?:\n|$)|[^]{7700}/g;
const hitsMax = 6;
const excerptLength = 240;

/** Returns a section, a page or a figure, or else the outline. */
export function readPaper(shared: SharedPaper, { section, page, figure, part = 1 }: PaperRequest) {
  if ([section, page, figure].filter((each) => each !== undefined).length > 1)
    throw new Error("Pass either section, page or figure.");
  if (figure !== undefined) return readFigure(shared, String(figure));
  const paper = sourceOf(shared);
  const span = section === undefined ? pageSpan(paper, page) : sectionSpan(paper, section);
  const parts = (span ? textOf(paper, span) : outlineOf(shared)).match(partPattern) ?? ["There is no text here."];
  const text = parts[part - 1];
  if (text === undefined) throw new Error(`There is no part ${part}. The last is ${parts.length}.`);
  return part < parts.length ? `${text}\n[Part ${part} of ${parts.length}. Continue with part: ${part + 1}.]` : text;
}

function sectionSpan(paper: SourcePaper, name: string): Span {
  const bare = name.replace(/^(?:§|section )\s*/i, "");
  const numbered = parsePaperLocation(bare) ?? parsePaperLocation(`§${bare}`);
  const span = (numbered && paper.spanOf(numbered)) ?? paper.spanOf({ kind: "heading", title: bare });
  if (span) return span;
  const names = paper.sections.map((each) => each.name).join("; ") || "none, so read it by page";
  throw new Error(`The paper has no section "${name}". Recognised sections: ${names}.`);
}

function pageSpan(paper: SourcePaper, page: PaperRequest["page"]): Span | undefined {
  if (page === undefined) return undefined;
  const span = paper.spanOf({ kind: "page", page: String(page) });
  if (!span) throw new Error(`There is no page ${page}. ${pageRange(paper)}`);
  return span;
}

const pageRange = ({ pages }: SourcePaper): string => `The pages are ${pages[0]?.label} to ${pages.at(-1)?.label}.`;

const textOf = ({ pages, text }: SourcePaper, span: Span): string =>
  pages
    .filter(({ start, end }) => start < span.end && end > span.start)
    .map(
      ({ label, start, end }) => `[p. ${label}]\n${text.slice(Math.max(start, span.start), Math.min(end, span.end))}`,
    )
    .map(attachAccents)
    .join("");

function outlineOf(shared: SharedPaper): string {
  const paper = sourceOf(shared);
  const sections = paper.sections.map(({ name, depth, start, end }) => {
    const words = paper.text.slice(start, end).split(/\s+/).length;
    return `${"  ".repeat(depth)}${name} (p. ${paper.pageAt(start)}, ${words} words)`;
  });
  const [first] = paper.sections;
  if (first && !/^abstract$/i.test(first.title))
    sections.unshift(`  For any abstract, read page ${paper.pageAt(first.start)}, before the first section.`);
  const captions = paper.captions.map(({ line }) => `  p. ${paper.pages[line.page - 1]?.label}: ${line.text}`);
  return [
    shared.title,
    shared.authors.join(", "),
    `${pageRange(paper)} The text is extracted from a PDF, so drawings are missing, and tables and formulas may be garbled.`,
    sections.length > 0 ? "Sections:" : "No headings were recognised, so read it by page.",
    ...sections,
    ...(captions.length > 0 ? ["First lines of the captions:", ...captions] : []),
    describeFigures(shared),
  ].join("\n");
}

/** Returns the lines that the shared papers add to the answer of `find`. */
export function findInPapers(papers: readonly SharedPaper[], question: string): readonly string[] {
  const index = new PaperTextIndex();
  for (const shared of papers) index.add(shared.id, searchablePassages(shared));
  const hits = index.search(question, excerptLength).slice(0, hitsMax);
  return hits.map(({ paper, page, excerpt }) => `paper ${paper}, ${page} (use read_paper)\n  ${excerpt}`);
}

/** Cuts the text at every section and page. Each passage ends with the title, since a question may name the paper. */
function searchablePassages(shared: SharedPaper): readonly { readonly label: string; readonly text: string }[] {
  const paper = sourceOf(shared);
  return paper.pages.flatMap((page) => {
    const headings = paper.sections.map(({ start }) => start).filter((start) => isInSpan(start, page));
    const starts = [...new Set([page.start, ...headings])];
    return starts.map((start, at) => ({
      label: [paper.sectionAt(start)?.name, `page ${page.label}`].filter(Boolean).join(", "),
      text: `${collapseWhitespace(paper.text.slice(start, starts[at + 1] ?? page.end))} [${shared.title}]`,
    }));
  });
}

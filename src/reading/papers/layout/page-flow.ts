// Gathers what `placeInserts` needs to know about a page: where its paragraphs end, and which line cites each insert.
import { memoize } from "#base/maps";
import { readBody } from "../structure/body";
import { cropFloat } from "./crop";
import { areTwins, findFloats, type PaperFloat } from "../structure/floats";
import { floatBand } from "./float-band";
import { floatMentions } from "../references/float-mentions";
import type { Citer, FlowLine, PageFlow } from "./flow";
import { findFooterLines, findFootnotes, licence } from "../structure/footnotes";
import { findHeadings } from "../structure/headings";
import type { PaperLine } from "../text/lines";
import { fromPdf, holds, type PageBox } from "./page-box";
import { isScanned, layoutOf } from "./page-layout";
import type { PaperText } from "../text/paper-text";
import type { Paragraph } from "../text/prose";

const fullStop = /(?:[.?!][”’")]* ?\d{0,2}|[□∎])$/u;
/** A step of a list or a proof. */
const step = /^(?:\(?\d{1,2}[.)] |[•—]|Proof\b)/i;
const announcement = /\bas follows\. ?\d{0,2}$/u;

/** Steps, and definitions that take a line each, belong to the paragraph that introduced them. */
function continues({ text }: Paragraph, next: PaperLine | undefined, columnWidth: number): boolean {
  if (!next) return false;
  const isDefinition = fullStop.test(next.text) && next.right - next.left < 0.9 * columnWidth;
  return isDefinition || step.test(next.text) || announcement.test(text);
}

const lineEnds = memoize((paper: PaperText): ReadonlyMap<PaperLine | undefined, FlowLine["ends"]> => {
  const { paragraphs, indexAt } = readBody(paper);
  const headings = findHeadings(paper.lines).map(({ line }) => paper.lines.indexOf(line));
  const columnWidth = layoutOf(paper.lines)?.columnWidth ?? 0;
  const ends = new Map<PaperLine | undefined, FlowLine["ends"]>();
  paragraphs.forEach((paragraph, index) => {
    const { lines, text } = paragraph;
    const next = paragraphs[index + 1];
    lines.forEach((line, at) => {
      if (/\p{Ll}{4}[.?]$/u.test(line.text) && /^\p{Lu}/u.test(lines[at + 1]?.text ?? "")) ends.set(line, "sentence");
    });
    if (next && headings.some((at) => at > indexAt(paragraph, 0) && at < indexAt(next, 0)))
      ends.set(lines.at(-1), "section");
    else if (fullStop.test(text))
      ends.set(lines.at(-1), continues(paragraph, next?.lines[0], columnWidth) ? "sentence" : "paragraph");
  });
  return ends;
});

/** `lines` are those of one upright page. */
export function pageFlow(
  paper: PaperText,
  lines: readonly PaperLine[],
  viewBox: readonly number[],
  ink: readonly PageBox[],
): Omit<PageFlow, "middle" | "ink"> {
  const page = lines[0]?.page ?? 0;
  const boxOf = (line: PaperLine): PageBox => fromPdf(viewBox, { ...line, bottom: line.top - line.height });
  const figures = findFloats(paper.lines).filter(({ line }) => line.page === page);
  const footnotes = lines.filter((line) => findFootnotes(paper.lines).has(line));
  // With nothing to place, the page need not wait for the paper's paragraphs to be found.
  if (figures.length + footnotes.length === 0)
    return { footnotes: [], floats: [], lines: [], startsMidParagraph: false };
  /** Indented prose may be a list in the text as well as a part of the figure, unless a sentence runs on past it. */
  const isApart = ({ around }: PaperFloat, band: PageBox): boolean =>
    !around.indented.some((box) => holds(band, fromPdf(viewBox, box))) ||
    /^\p{Ll}/u.test(
      lines.find((line) => holds({ ...band, top: band.bottom, bottom: Infinity }, boxOf(line)))?.text ?? "",
    );
  const crops = figures.map((figure) => {
    const crop = cropFloat(figure, viewBox, ink);
    const band = crop.isSure ? undefined : floatBand(figure, viewBox, ink);
    return band && isApart(figure, band) ? { figure, box: band, isSure: true } : { figure, ...crop };
  });
  const isCropped = (line: PaperLine, isSure: boolean): boolean =>
    crops.some((crop) => crop.isSure === isSure && holds(crop.box, boxOf(line)));
  const text = lines.filter(
    (line) =>
      !line.isInMargin &&
      !footnotes.includes(line) &&
      !findFooterLines(paper.lines).has(line) &&
      !isCropped(line, true),
  );
  const citerOfFigure = (figure: PaperFloat): Citer => {
    const mentions = figures
      .filter((other) => other === figure || areTwins(figure, other))
      .flatMap(({ name }) => floatMentions(paper).get(name) ?? []);
    const citing = mentions.toSorted((one, other) => one - other).flatMap((at) => paper.lines[at] ?? []);
    const [nearest] = citing.toSorted((one, other) => Math.abs(one.page - page) - Math.abs(other.page - page));
    return nearest && (nearest.page === page ? boxOf(nearest) : nearest.page < page ? "earlier" : "later");
  };
  // The byline's numbers usually stand for affiliations.
  const body = text.slice(
    Math.max(
      text.findIndex((line) => page === 1 && line === findHeadings(paper.lines)[0]?.line),
      0,
    ),
  );
  const citerOfFootnote = (line: PaperLine, at: number): Citer => {
    const mark = /^(?:\d{1,2}(?![\d.,)])|[∗*⋆†‡¶])/u.exec(line.text)?.[0];
    const citing =
      mark === undefined ? undefined : (lineWithMark(paper, body, mark) ?? lineWithMark(paper, text, mark));
    if (citing) return boxOf(citing);
    const opensFoot = line.top > (footnotes[at - 1]?.top ?? 0);
    if (page === 1 && licence.test(line.text)) return "front";
    return opensFoot && mark === undefined && page > 1 && !isScanned(paper.lines) ? "earlier" : undefined;
  };
  const before = readBody(paper).paragraphs.findLast((each) => (each.lines[0]?.page ?? page) < page);
  const ending = lineEnds(paper).get(before?.lines.findLast((line) => line.page < page));
  return {
    footnotes: footnotes.map((line, at) => ({ ...boxOf(line), citer: citerOfFootnote(line, at) })),
    floats: crops.flatMap(({ figure, box, isSure }) => (isSure ? { ...box, citer: citerOfFigure(figure) } : [])),
    // Nothing is put into what may be a figure.
    lines: text.map((line) => ({
      ...boxOf(line),
      ends: isCropped(line, false) ? undefined : lineEnds(paper).get(line),
    })),
    startsMidParagraph: ending !== "paragraph" && ending !== "section",
  };
}

/** A mark is raised, and follows a word or punctuation, unlike an exponent. A scan shows only the latter. */
function lineWithMark(paper: PaperText, lines: readonly PaperLine[], mark: string): PaperLine | undefined {
  if (isScanned(paper.lines))
    return lines.find(({ text }) => /\p{Ll}{2}[.,]["”]? ?(\d{1,2})(?: |$)/u.exec(text)?.[1] === mark);
  const raised = lines.flatMap((line) => {
    const {
      page,
      pieces: [first, last],
      top,
      height,
    } = line;
    const pieces = Array.from(
      { length: last - first + 1 },
      (_, at) => paper.pieceOf({ page, piece: first + at }) ?? [],
    ).flat();
    return pieces.flatMap((piece, at) =>
      piece.text.trim().split(",").includes(mark) && piece.height < 0.9 * height && piece.y > top - 0.85 * height
        ? {
            line,
            before: pieces
              .slice(0, at)
              .map(({ text }) => text)
              .join(""),
          }
        : [],
    );
  });
  return (raised.find(({ before }) => /(?:\p{L}{3}|[.,;:”?\]]\)?) ?$/u.test(before)) ?? raised.at(-1))?.line;
}

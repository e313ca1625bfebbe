// Finds what one of the presenter's notes is about in the paper.
import { turnsIn } from "../model/asked-question";
import { citedQuote, type Note } from "../model/note";
import { areaOf, sharedArea } from "../model/pdf-box";
import { firstLook, type PaperFigure } from "../papers/plans/first-look";
import { floatsCitedIn } from "../papers/references/reference";
import { figureSpot, pageSpot, type ReadPaper, type Spot, spanSpot } from "./spots";

type Citation = Note["citation"];

/** Returns the figure that fills most of a marked area. */
function figureUnder({ passages, labels }: ReadPaper, citation: Citation): PaperFigure | undefined {
  const area = citation?.area;
  if (!area) return undefined;
  return firstLook(passages.paper).figures.find(
    ({ line, box }) => line.page === labels.pageOf(citation.page) && 2 * sharedArea(box, area) > areaOf(area),
  );
}

const figuresNamedIn = ({ passages }: ReadPaper, text: string): readonly PaperFigure[] =>
  floatsCitedIn(text).flatMap(({ name }) => firstLook(passages.paper).figures.find((each) => each.name === name) ?? []);

/** Returns the names of the figures that the questions among `notes` mark or name. */
export function figuresAskedAbout(paper: ReadPaper, notes: readonly Note[]): readonly string[] {
  const figures = notes.flatMap(({ kind, body, citation }) => {
    const turns = turnsIn(body);
    if (kind !== "question" && !turns[0].answer) return [];
    return [figureUnder(paper, citation) ?? [], ...turns.map(({ question }) => figuresNamedIn(paper, question))].flat();
  });
  return [...new Set(figures.map(({ name }) => name))];
}

/** Returns the page that a note is on, by which it is put in the paper's order. */
export function citedPageSpot(paper: ReadPaper, citation: Citation): Spot | undefined {
  const page = citation && paper.labels.pageOf(citation.page);
  return page === undefined ? undefined : pageSpot(paper, page);
}

/** Returns the area that a note marks, or else the first figure that `text` names, or else the note's passage. */
export function noteSpot(paper: ReadPaper, citation: Citation, text: string): Spot | undefined {
  const page = citedPageSpot(paper, citation);
  const figure = citation?.area ? figureUnder(paper, citation) : figuresNamedIn(paper, text)[0];
  if (figure) return figureSpot(paper, figure);
  if (!citation || !page) return undefined;
  if (citation.area) return { ...page, box: citation.area };
  const span = citation.quotation.trim() !== "" && paper.passages.findOnPage(citedQuote(citation), page.page);
  return span ? spanSpot(paper, span) : undefined;
}

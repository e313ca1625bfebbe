// Relates the locations in a paper to the citations with which its notes are stored.
import { stripSpacing } from "#reading/anchors/match-ignoring-spacing";
import { type Citation, citedQuote } from "#reading/model/note";
import { areaAt, type NoteLocation, onPage, pageAt } from "../../notes/note-location";
import { headingAbove } from "#reading/articles/heading-places";
import type { TextSpan } from "#reading/anchors/searchable-text";
import type { PaperText } from "#reading/papers/text/paper-text";

/** `page` is the 1-based page that the citation names. */
export const citedLocation = (citation: Citation, page: number): NoteLocation =>
  citation.area || citation.quotation.trim() === ""
    ? onPage(page, citation.area)
    : { kind: "passage", page, quote: citedQuote(citation) };

/** `labelOf` returns the printed number of a 1-based page. */
export function citationAt(location: NoteLocation, reading: string, labelOf: (page: number) => string): Citation {
  const page = labelOf(pageAt(location) ?? 1);
  const area = areaAt(location);
  if (location.kind !== "passage") return { reading, page, quotation: "", ...(area && { area }) };
  const { exact, prefix, suffix, start } = location.quote;
  return { reading, page, quotation: exact.replaceAll(/\s+/g, " "), around: { prefix, suffix, start } };
}

/** Returns a saved article's heading above a passage or, without one, above an area or the top of a page. */
export function headingAt(
  paper: PaperText,
  span: TextSpan | undefined,
  page: number,
  area: Citation["area"],
): string | undefined {
  const start = span && paper.characterAt(span.start);
  const next = paper.lines.findIndex((line) => {
    if (line.page !== (start?.page ?? page)) return line.page > (start?.page ?? page);
    return start ? line.pieces[1] >= start.piece : line.top <= (area?.top ?? Infinity);
  });
  // The line below a picture may be the next section's heading.
  return headingAbove(paper.lines, next < 0 ? Infinity : next - Number(area !== undefined));
}

/** Changes the words that a citation shows. It stays attached by those that the PDF yields. */
export function withQuotation(citation: Citation, quotation: string): Citation {
  const { around } = citation;
  if (!around || stripSpacing(quotation) === stripSpacing(citation.quotation)) return citation;
  return { ...citation, quotation, around: { ...around, printed: citedQuote(citation).exact } };
}

/** Makes a citation show its passage as a listing. */
export function withCode(citation: Citation, code: string): Citation {
  const around = citation.around && { ...citation.around, printed: citedQuote(citation).exact };
  return { ...citation, quotation: code, isCode: true, around };
}

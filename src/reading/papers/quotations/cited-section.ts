// Finds the section of a paper that a note quotes.
import { type Citation, citedQuote } from "../../model/note";
import { isBibliographyTitle } from "../structure/headings";
import type { PassageFinder } from "./passages";
import { findOutline } from "../structure/outline";
import { isEvaluation } from "../plans/suggested-plan";

interface CitedSection {
  /** "§3.2", or the title of an unnumbered section. */
  readonly label: string;
  /** The part of the paper's argument that it belongs to, judged by the headings. */
  readonly topic: "problem" | "idea" | "evidence";
}

/** Returns undefined if the quotation is not found, or lies outside the paper's sections. */
export function citedSection(passages: PassageFinder, citation: Citation): CitedSection | undefined {
  if (citation.quotation === "") return undefined;
  const { paper } = passages;
  const quote = citedQuote(citation);
  const span = passages.findOnPage(quote, paper.characterAt(quote.start)?.page ?? 1) ?? passages.findAnywhere(quote);
  if (!span) return undefined;
  const all = findOutline(paper.lines);
  const before = all.filter(
    ({ heading: { line } }) => paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 }) <= span.start,
  );
  const section = before.at(-1);
  if (!section || isBibliographyTitle(section.title)) return undefined;
  const chapter = before.findLast(({ heading }) => heading.depth === 1) ?? section;
  const isOpening = /abstract|introduction|motivation|background|related work/i.test(chapter.title);
  return {
    label: section.printedNumber ? `§${section.printedNumber}` : section.title,
    topic: isEvaluation(section, all) || isEvaluation(chapter, all) ? "evidence" : isOpening ? "problem" : "idea",
  };
}

// Places a note that was written on a whole section, and so cites no passage, at that section's heading.
import { getOrInsert } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import { type Citation, readingOfNote } from "#reading/model/note";
import type { TextSpan } from "#reading/anchors/searchable-text";
import type { PaperText } from "#reading/papers/text/paper-text";
import { findSections } from "#reading/papers/plans/plan-anchors";
import type { Note } from "#programs/wire/note";
import { onPage } from "../../notes/note-location";
import { trimSpan } from "../../notes/page-text";
import type { PaperVersion } from "./paper-version";
import type { TextLayerMap } from "./text-layer-map";

export interface PlannedSection {
  /** The id of its step in the reading plan. */
  readonly step: string;
  /** The id of its note, if that note does not name the step. */
  readonly linkedNote: string | undefined;
  /** The index of its first line; undefined if this edition lacks it. */
  readonly start: number | undefined;
}

/** Returns the citation by which a section's note is shown, which is never stored. Undefined for any other note. */
export type CiteSection = (note: Partial<Pick<Note, "id" | "answers">>) => Citation | undefined;

/** A note whose section this edition lacks goes at the top of the first page. */
export function sectionCitations(
  sections: readonly PlannedSection[],
  reading: string,
  text: TextLayerMap,
  version: PaperVersion,
): CiteSection {
  const citations = new Map<number | undefined, Citation>();
  return ({ id, answers }) => {
    const section = sections.find(({ step, linkedNote }) => step === answers || (linkedNote && linkedNote === id));
    if (!section && readingOfNote({ answers }) !== reading) return undefined;
    return getOrInsert(citations, section?.start, () => {
      const span = headingSpan(text.passages.paper, section?.start ?? -1);
      return version.citationAt(span ? text.passageAt(span) : onPage(1));
    });
  };
}

/** Includes the second line of a heading that wraps. */
function headingSpan(paper: PaperText, index: number): TextSpan | undefined {
  const first = paper.lines[index];
  if (!first) return undefined;
  const next = paper.lines[index + 1];
  const title = findSections(paper.lines).find(({ start }) => start === index)?.title ?? "";
  const rest = lettersAndDigits(next?.text ?? "");
  const last = next && rest !== "" && lettersAndDigits(title).endsWith(rest) ? next : first;
  return trimSpan(paper.text, {
    start: paper.offsetOf({ page: first.page, piece: first.pieces[0], offset: 0 }),
    end: paper.offsetOf({ page: last.page, piece: last.pieces[1], offset: Infinity }),
  });
}

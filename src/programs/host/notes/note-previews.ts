// Short descriptions of a note, for lists.
import { collapseWhitespace, ellipsise } from "#base/text";
import { lineOfText } from "#reading/anchors/page-words";
import { isSummary, placeName } from "#reading/model/note";
import { splitAnswer } from "#reading/path/answer-notes";
import type { Note } from "#programs/wire/reader";
import type { SessionEntry } from "../library/catalogue";

const maxPreviewLength = 80;

/** Matches possible Markdown syntax. Most lines have none, and need not be rendered. */
const markdownSyntaxPattern = /[^\p{L}\p{N}\s.,:;!?()“”’'"–-]|^\W/u;

/** Returns the first line of the reader's own words as plain text, or else the start of the quotation. */
export function notePreview(note: Note, { renderNote }: Pick<SessionEntry, "renderNote">): string {
  const { target, citation } = note;
  const lines = splitAnswer(note)
    .answer.split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  const hasTitle = isSummary(note) && lines.length > 1 && /^#+ /.test(lines[0] ?? "");
  for (const text of hasTitle ? lines.slice(1) : lines) {
    const plainText = markdownSyntaxPattern.test(text) ? lineOfText(renderNote({ body: text })) : text;
    if (plainText !== "") return truncatePreview(plainText);
  }
  return truncatePreview(target.quote?.exact || citation?.quotation || "…");
}

/** Describes a note's target: its quotation, question or citation. Empty for a note on the whole session. */
export function describeNoteTarget(note: Note, { session }: SessionEntry): string {
  const { target, citation } = note;
  if (isSummary(note)) return "Summary";
  if (target.quote) return `“${truncatePreview(target.quote.exact)}”`;
  const point = session.points.find(({ id }) => id === target.point)?.text;
  if (point !== undefined || !citation) return point ?? splitAnswer(note).subject;
  const page = `${session.readings.find(({ id }) => id === citation.reading)?.title ?? citation.reading}, ${placeName(citation)}`;
  return citation.quotation === "" ? page : `“${truncatePreview(citation.quotation)}”, ${page}`;
}

export const truncatePreview = (text: string): string => ellipsise(collapseWhitespace(text), maxPreviewLength);

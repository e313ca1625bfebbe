// Converts notes to PDF annotations: highlights for passages, rectangles for areas and sticky notes for the rest.
// Other viewers cannot warn, so a note whose words or picture this PDF lacks marks nothing and becomes a sticky note.
import { followPassage } from "#reading/papers/quotations/follow-passage";
import type { PdfBox } from "#reading/model/pdf-box";
import type { PassageFinder, PieceSpan } from "#reading/papers/quotations/passages";
import { noteKindLabels } from "../../notes/note-kinds";
import { areaAt, doubtAt, type LocatedNote, pageAt, quoteAt } from "../../notes/note-location";
import { markupOf, type NoteRecord, quotedLead } from "./note-records";

/** The x and y of the upper left, upper right, lower left and lower right corners, as the text is read. */
export type Quadrilateral = readonly number[];

export interface PdfAnnotation {
  readonly id: string;
  readonly subject: string;
  readonly author: string;
  /** ISO 8601; empty if unknown. */
  readonly modified: string;
  /** 1-based. */
  readonly page: number;
  readonly subtype: "Highlight" | "Square" | "Text";
  /** One per line for a highlight, and none for a sticky note. */
  readonly shapes: readonly Quadrilateral[];
  readonly comment: string;
  readonly record: NoteRecord;
}

/** A box in a coordinate system that is rotated with its text. */
interface TurnedBox extends PdfBox {
  readonly angle: number;
}

/** Returns the width of a text in any unit. Only ratios are used. */
type MeasureText = (text: string) => number;

interface TextTools {
  readonly measure: MeasureText;
  /** Other viewers do not render Markdown. */
  readonly toPlainText: (markdown: string) => string;
}

/** The share of a font's size that lies above and below the baseline. */
const ascent = 0.85;
const descent = 0.25;

const otherVersionLead = "(Made on another version of this PDF.)";

/** `user` is the author of notes that name no author. */
export function notesToAnnotations(
  notes: readonly LocatedNote[],
  passages: PassageFinder,
  { measure, toPlainText }: TextTools,
  user: string,
): readonly PdfAnnotation[] {
  return notes.flatMap(({ note, location }): readonly PdfAnnotation[] => {
    const { id, kind, done, colour, modified } = note;
    const author = note.creator ?? note.author ?? user;
    const page = pageAt(location) ?? 1;
    const area = doubtAt(location) ? undefined : areaAt(location);
    const quote = quoteAt(location);
    const created = Number.isNaN(Date.parse(note.created)) ? "" : new Date(note.created).toISOString();
    const isDoubtful = location.kind !== "passage" && doubtAt(location);
    const body = (isDoubtful ? `${otherVersionLead}\n\n${note.body.trim()}` : note.body).trim();
    const comment = toPlainText(body);
    const record = { kind, done, colour, quote, area, created, markup: markupOf(body, comment) };
    const common = { id, subject: noteKindLabels[kind], author, modified, page, comment, record };
    const sticky = (lead: string, on = page): readonly PdfAnnotation[] => [
      { ...common, page: on, subtype: "Text", shapes: [], comment: `${lead}\n\n${comment}`.trim() },
    ];
    if (area) return [{ ...common, subtype: "Square", shapes: [cornersOf(area)] }];
    if (location.kind !== "passage") return sticky("");
    const found = followPassage(passages, location.quote, page, location.isSameFile);
    const pieces = found.kind === "lost" ? [] : passages.piecesOf(found.span);
    // An annotation belongs to one page. The comment goes with the first part of a passage that crosses pages.
    const parts = [...new Set(pieces.map((piece) => piece.page))].flatMap((number) => {
      const boxes = pieces.filter((piece) => piece.page === number).flatMap((piece) => boxOf(piece, passages, measure));
      return boxes.length === 0
        ? []
        : [{ page: number, shapes: mergeLines(boxes).map((box) => cornersOf(box, box.angle)) }];
    });
    if (found.kind !== "kept" || parts.length === 0) return sticky(quotedLead(location.quote.exact), parts[0]?.page);
    return parts.map((part, index) => {
      const later = index === 0 ? {} : { id: `${id}-${index}`, comment: "", record: { ...record, continues: true } };
      return { ...common, ...later, ...part, subtype: "Highlight" };
    });
  });
}

const turn = (x: number, y: number, angle: number): readonly [x: number, y: number] => [
  x * Math.cos(angle) - y * Math.sin(angle),
  x * Math.sin(angle) + y * Math.cos(angle),
];

const cornersOf = ({ left, bottom, right, top }: PdfBox, angle = 0): Quadrilateral =>
  [top, bottom].flatMap((y) => [left, right].flatMap((x) => turn(x, y, angle)));

function boxOf(span: PieceSpan, { paper }: PassageFinder, measure: MeasureText): readonly TurnedBox[] {
  const piece = paper.pieceOf(span);
  if (!piece || piece.text.trim() === "") return [];
  const { text, width, height, angle = 0 } = piece;
  const [x, y] = turn(piece.x, piece.y, -angle);
  const xAt = (offset: number): number => x + (width * measure(text.slice(0, offset))) / (measure(text) || 1);
  return [{ left: xAt(span.from), right: xAt(span.to), bottom: y - descent * height, top: y + ascent * height, angle }];
}

function mergeLines(boxes: readonly TurnedBox[]): readonly TurnedBox[] {
  const lines: TurnedBox[] = [];
  for (const box of boxes) {
    const last = lines.at(-1);
    const middle = (box.top + box.bottom) / 2;
    const continues =
      last?.angle === box.angle &&
      middle < last.top &&
      middle > last.bottom &&
      box.left >= last.left &&
      box.left - last.right < 2 * (last.top - last.bottom);
    if (continues) lines[lines.length - 1] = { ...last, right: Math.max(last.right, box.right) };
    else lines.push(box);
  }
  return lines;
}

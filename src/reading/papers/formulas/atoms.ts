// Divides a passage into "atoms": the parts of its words that have one size and one baseline.
import type { TextSpan } from "../../anchors/searchable-text";
import { correctedText, type Formulas } from "./formulas";
import { linesByPage, type PaperLine } from "../text/lines";
import type { PaperText } from "../text/paper-text";
import type { TextPiece } from "../text/text-piece";

export interface Atom extends Pick<TextPiece, "x" | "y" | "width" | "height" | "rotated"> {
  /** With its symbols corrected. */
  readonly text: string;
  readonly page: number;
  readonly line: PaperLine | undefined;
  readonly followsSpace: boolean;
  /** Set if its glyphs share no baseline but could not be separated, or if the file has them out of order. */
  readonly isUneven: boolean;
}

/** A bitmap font may report any size. */
const heights = { min: 3, usual: 10 };
/** Digits are left out, since a line's number may be drawn after the line. */
const formulaCharacter = /[A-Za-z\p{sc=Greek}\p{Sm}()[\]–]/u;
const rightToLeft = /(?=\p{L})[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff]/u;

/** Until a page's glyphs have been read, a character's place is estimated from its piece. */
export function atomsOf(paper: PaperText, { start, end }: TextSpan, formulas: Formulas): readonly Atom[] {
  const pages = linesByPage(paper.lines);
  const atoms: Atom[] = [];
  let followsSpace = true;
  for (let at = start; at < end; at++) {
    const position = paper.characterAt(at);
    const piece = position && paper.pieceOf(position);
    const unit = correctedText(paper.text, { start: at, end: at + 1 }, formulas);
    followsSpace ||= /^\s/.test(unit);
    if (!position || !piece || unit.trim() === "") continue;
    const { page } = position;
    const places = formulas.get(page)?.places;
    const share = piece.width / (piece.text.length || 1);
    const place = piece.rotated ? undefined : places?.get(at);
    const { x, y, width } = place ?? { x: piece.x + position.offset * share, y: piece.y, width: share };
    // pdf.js gives a piece the size of its first glyph.
    const first = places?.get(paper.offsetOf({ ...position, offset: 0 }));
    const reported =
      piece.height === 0 ? (place?.size ?? 0) : piece.height * (place && first ? place.size / first.size : 1);
    const height = reported >= heights.min ? reported : heights.usual;
    // A piece that matches none of the page's glyphs has been rearranged, which is right only for right-to-left text.
    const isRearranged = places && !piece.rotated && !place && paper.text[at] === unit && !rightToLeft.test(piece.text);
    const isUneven = place?.isUneven === true || isRearranged === true;
    const last = atoms.at(-1);
    const isLevel = last && Math.abs(last.y - y) < 0.2 && Math.abs(last.height - height) < 0.2;
    // An equation editor may draw a formula from right to left, or its operators after their operands.
    const isBackwards =
      isLevel &&
      place !== undefined &&
      x + width <= last.x + 0.2 &&
      formulaCharacter.test(unit) &&
      !rightToLeft.test(piece.text + last.text);
    if (isLevel && !followsSpace && !isUneven && !isBackwards)
      atoms.splice(-1, 1, { ...last, text: last.text + unit.trim(), width: Math.max(last.width, x + width - last.x) });
    else {
      const line = pages.get(page)?.find(({ pieces }) => pieces[0] <= position.piece && position.piece <= pieces[1]);
      atoms.push({
        ...piece,
        text: unit.trim(),
        x,
        y,
        width,
        height,
        page,
        line,
        followsSpace,
        isUneven: isUneven || isBackwards === true,
      });
    }
    followsSpace = /\s$/.test(unit);
  }
  return atoms;
}

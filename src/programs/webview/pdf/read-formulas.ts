// Reads the glyphs and the thin rules of a page from its drawing operations, since pdf.js's text has neither. That
// costs as much as parsing the page again, so it is done only for pages that are quoted or searched for a symbol.
import { AnnotationMode, OPS, type PDFDocumentProxy, type PDFPageProxy, Util } from "pdfjs-dist/legacy/build/pdf.mjs";
import { getOrInsert, memoize } from "#base/maps";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { type Bar, matchGlyphs, type PrintedGlyph, type PrintedPage } from "#reading/papers/formulas/formulas";
import { pagesRead } from "#reading/papers/text/paper-text";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import { meaningOf, type PdfFont } from "#reading/papers/formulas/tex-glyphs";
import { ignoring } from "#programs/wire/failures";
import { advanced, afterOperation, identityMatrix, initialCursor, placeAt, type TextCursor } from "./text-cursor";

/** What pdf.js exports of a font if the document was opened with `fontExtraProperties`. */
interface ExportedFont {
  readonly name?: string;
  readonly isType3Font?: boolean;
  readonly differences?: PdfFont["glyphNames"];
  readonly widths?: PdfFont["widths"];
  readonly fontMatrix?: readonly number[];
  readonly composite?: boolean;
  readonly missingFile?: boolean;
  /** The names of the codes that are not among the `differences`. */
  readonly defaultEncoding?: readonly string[];
}

/** A glyph, or a move to the left in thousandths of an em. */
type ShownItem =
  | { readonly originalCharCode: number; readonly unicode: string; readonly width: number; readonly isSpace: boolean }
  | number;

/** In thousandths of an em. A smaller gap is kerning. */
const spaceMin = 150;
const barThicknessMax = 1.5;
/** A scan may leave out its margins. */
const imageShareMin = 0.3;

interface DrawingState {
  readonly matrix: readonly number[];
  readonly font: ExportedFont;
  readonly cursor: TextCursor;
}

/** The names that spell out a character's number, in the forms that pdf.js reads. */
const numericName = /^(?:G[\dA-Fa-f]{2}|[Cc][\dA-Fa-f]{2,3}|(?:g|uni|u)[\dA-Fa-f]{4})$/;

/**
 * pdf.js keeps a font's map of characters to itself, and gives the code as the text of a glyph that the map lacks. Such
 * a text is the true one only if the glyph's name says so too.
 */
function isMapped(code: number, text: string, font: ExportedFont): boolean {
  const { composite, missingFile, differences, defaultEncoding } = font;
  const usual = defaultEncoding?.[code];
  const name = differences?.get(code) ?? usual;
  // A nameless glyph of a font that is not embedded becomes a space instead.
  if (text !== String.fromCharCode(code)) return !(text === " " && name === "" && missingFile && !composite);
  return !composite && !!name && (name === usual || numericName.test(name));
}

/** Appends the glyphs that one operation shows, and returns the cursor after them. */
function showText(items: readonly ShownItem[], state: DrawingState, glyphs: PrintedGlyph[]): TextCursor {
  const { name = "", isType3Font = false, differences, widths, fontMatrix } = state.font;
  const font = { name, isType3: isType3Font, glyphNames: differences ?? new Map(), widths: widths ?? {} };
  let { cursor } = state;
  let isJoined = false;
  for (const item of items) {
    if (typeof item === "number") {
      isJoined &&= -item < spaceMin;
      cursor = advanced(cursor, -item / 1000);
      continue;
    }
    const { originalCharCode: code, unicode: text } = item;
    const meaning = meaningOf({ code, text, isMapped: isMapped(code, text, state.font) }, font);
    const ems = item.width * (fontMatrix?.[0] ?? 0.001);
    glyphs.push({ text, meaning, isJoined, place: placeAt(cursor, ems, state.matrix) });
    cursor = advanced(cursor, ems, cursor.letterSpacing + (item.isSpace ? cursor.wordSpacing : 0));
    isJoined = meaning !== " ";
  }
  return cursor;
}

function barOf(box: ArrayLike<number>, [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: readonly number[]): readonly Bar[] {
  const [x0 = 0, y0 = 0, x1 = 0, y1 = 0] = Array.from(box);
  const xs = [a * x0 + c * y0 + e, a * x1 + c * y1 + e];
  const bottom = b * x0 + d * y0 + f;
  const top = b * x1 + d * y1 + f;
  const bar = { left: Math.min(...xs), right: Math.max(...xs), y: (top + bottom) / 2 };
  return Math.abs(top - bottom) <= barThicknessMax && bar.right - bar.left > barThicknessMax ? [bar] : [];
}

/** An image is drawn into the unit square. */
const unitAreaOf = ([a = 1, b = 0, c = 0, d = 1]: readonly number[]): number => Math.abs(a * d - b * c);

async function readOperations(page: PDFPageProxy): Promise<PrintedPage> {
  const { fnArray, argsArray } = await page.getOperatorList({ annotationMode: AnnotationMode.DISABLE });
  const glyphs: PrintedGlyph[] = [];
  const bars: Bar[] = [];
  let imageArea = 0;
  let state: DrawingState = { matrix: identityMatrix, font: {}, cursor: initialCursor };
  const saved: DrawingState[] = [];
  for (const [at, operation] of fnArray.entries()) {
    const operands = argsArray[at] as readonly unknown[];
    state = { ...state, cursor: afterOperation(state.cursor, operation, operands) };
    switch (operation) {
      case OPS.save:
        saved.push(state);
        break;
      case OPS.paintFormXObjectBegin:
        saved.push(state);
        if (operands[0]) state = { ...state, matrix: Util.transform(state.matrix, operands[0]) };
        break;
      case OPS.restore:
      case OPS.paintFormXObjectEnd:
        state = saved.pop() ?? state;
        break;
      case OPS.transform:
        state = { ...state, matrix: Util.transform(state.matrix, operands) };
        break;
      case OPS.setFont:
        state = { ...state, font: await new Promise((resolve) => page.commonObjs.get(String(operands[0]), resolve)) };
        break;
      case OPS.showText:
        state = { ...state, cursor: showText(operands[0] as readonly ShownItem[], state, glyphs) };
        break;
      case OPS.constructPath:
        if (operands[2]) bars.push(...barOf(operands[2] as ArrayLike<number>, state.matrix));
        break;
      // dvips draws a line as an image of one pixel.
      case OPS.paintSolidColorImageMask:
      case OPS.paintImageMaskXObject:
        bars.push(...barOf([0, 0, 1, 1], state.matrix));
        imageArea += unitAreaOf(state.matrix);
        break;
      case OPS.paintImageXObject:
      case OPS.paintInlineImageXObject:
        imageArea += unitAreaOf(state.matrix);
    }
  }
  const [left = 0, bottom = 0, right = 0, top = 0] = page.view;
  return { glyphs, bars, isImage: imageArea > imageShareMin * (right - left) * (top - bottom) };
}

const readsOf = memoize((_: PassageFinder) => new Map<number, Promise<void>>());

/** Fills in `passages.formulas` for the pages of a span. */
export async function readFormulas(pdf: PDFDocumentProxy, passages: PassageFinder, span: TextSpan): Promise<void> {
  const { paper, formulas } = passages;
  const read = async (page: number): Promise<void> => {
    formulas.set(page, matchGlyphs(await readOperations(await pdf.getPage(page)), paper, page));
  };
  for (const page of pagesRead(paper)) {
    if ((paper.pages[page - 1] ?? 0) >= span.end || (paper.pages[page] ?? Infinity) <= span.start) continue;
    await getOrInsert(readsOf(passages), page, () =>
      read(page).catch(ignoring("a damaged page keeps its extracted text")),
    );
  }
}

// The annotations that are stored in the PDF. pdf.js displays them; this reads them for import as notes.
import type { NumberRange } from "#reading/papers/books/chapter";
import { PDFDateString, type PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { isObject } from "#base/json";
import type { HighlightColour } from "#reading/model/note";
import { normalizeGlyphs } from "#reading/papers/text/text-piece";
import { ignoring } from "#programs/wire/failures";
import { type NoteRecord, parseRecords, positionOf, quotedLead, recordsKey, withMarkup } from "../export/note-records";
import { waitUntilIdle } from "../extract-text";

export interface EmbeddedAnnotation extends NoteRecord {
  /** 1-based. */
  readonly page: number;
  /** The marked text; empty for a sticky note or an area. */
  readonly words: string;
  readonly comment: string;
  /** Says what a note cannot show: that the text was struck out, or a colour that we lack. May be empty. */
  readonly description: string;
  /** Empty if the annotation has no author. */
  readonly author: string;
}

/** The fields used here; pdf.js does not type annotations. */
interface PdfAnnotation {
  readonly subtype?: string;
  readonly rect?: readonly number[];
  readonly color?: Uint8ClampedArray | null;
  readonly creationDate?: string | null;
  readonly modificationDate?: string | null;
  readonly titleObj?: { readonly str: string };
  readonly overlaidText?: string;
  readonly contentsObj?: { readonly str: string };
}

const markupSubtypes: readonly string[] = ["Highlight", "Underline", "Squiggly"];
const areaSubtypes: readonly string[] = ["Square", "Circle"];
/** Excludes links and form fields, which are annotations too. */
const importableSubtypes: readonly string[] = [...markupSubtypes, ...areaSubtypes, "StrikeOut", "Text", "FreeText"];

export async function readEmbeddedAnnotations(
  document: PDFDocumentProxy,
  { first, last }: NumberRange = { first: 1, last: document.numPages },
): Promise<readonly EmbeddedAnnotation[]> {
  const info: unknown = (await document.getMetadata().catch(ignoring("a PDF needs no metadata")))?.info;
  const custom = isObject(info) ? info["Custom"] : undefined;
  const records = parseRecords(custom instanceof Map ? custom.get(recordsKey) : undefined);
  const found: EmbeddedAnnotation[] = [];
  for (let number = first; number <= last; number++) {
    await waitUntilIdle();
    const page = await document.getPage(number).catch(ignoring("an unreadable page has no annotations"));
    const all = ((await page?.getAnnotations().catch(ignoring("an unreadable page has no annotations", []))) ??
      []) as readonly PdfAnnotation[];
    for (const annotation of all.filter(({ subtype = "" }) => importableSubtypes.includes(subtype))) {
      const position = positionOf(number, annotation.rect?.[0] ?? 0, annotation.rect?.[3] ?? 0);
      const index = records.findIndex((each) => each.position === position);
      const [record = inferRecord(annotation)] = index < 0 ? [] : records.splice(index, 1);
      const words = record.area ? "" : (record.quote?.exact ?? normalizeGlyphs(annotation.overlaidText ?? "").trim());
      const text = annotation.contentsObj?.str ?? "";
      const plain = (annotation.subtype === "Text" ? text.replace(quotedLead(words), "") : text).trim();
      const comment = withMarkup(plain, record.markup);
      const description = index < 0 ? describeMarkup(annotation) : "";
      const author = annotation.titleObj?.str.trim() ?? "";
      if (record.continues !== true && (words + comment !== "" || record.area))
        found.push({ ...record, page: number, words, comment, description, author });
    }
  }
  return found;
}

/** Infers the note's metadata for an annotation that another program wrote. */
function inferRecord(annotation: PdfAnnotation): NoteRecord {
  const { subtype = "", rect = [], color, creationDate, modificationDate, contentsObj } = annotation;
  const [left = 0, bottom = 0, right = 0, top = 0] = rect.map(Math.round);
  const isMarkup = markupSubtypes.includes(subtype);
  return {
    kind: isMarkup && (contentsObj?.str.trim() ?? "") === "" ? "highlight" : "note",
    done: false,
    colour: isMarkup && color ? nearestColour(color) : undefined,
    area: areaSubtypes.includes(subtype) ? { left, bottom, right, top } : undefined,
    // Zotero and Preview record only the modification date.
    created: PDFDateString.toDateObject(creationDate ?? modificationDate ?? "")?.toISOString() ?? "",
  };
}

/** The colours of Zotero's palette that a highlight cannot have. People sort by colour, so these become tags. */
const otherColours = {
  purple: [162, 138, 229],
  magenta: [229, 110, 238],
  orange: [241, 152, 55],
  gray: [170, 170, 170],
};

function describeMarkup({ subtype, color }: PdfAnnotation): string {
  if (subtype === "StrikeOut") return "Struck out.";
  const isNear = (part: number, at: number): boolean => Math.abs(part - (color?.[at] ?? Infinity)) < 8;
  const [name] = Object.entries(otherColours).find(([, parts]) => parts.every(isNear)) ?? [];
  return name === undefined ? "" : `#${name}`;
}

/** Returns the closest highlight colour, or undefined for yellow and orange, which map to the default. */
function nearestColour([red = 0, green = 0, blue = 0]: Uint8ClampedArray): HighlightColour | undefined {
  if (blue > red + 20 && blue >= green) return "blue";
  if (green > red) return "green";
  return blue >= 0.9 * green && red > green ? "pink" : undefined;
}

// Finds what makes a PDF unfit for cleaning: its published pages would show more, or less, than its author saw.
import { PDFDict, type PDFDocument, PDFHexString, PDFNumber, type PDFObject, PDFString } from "pdf-lib";
import { itemsOf, name, objectsReachedFrom, valueAt } from "./pdf-objects";

/** The page can be read through or around these. */
const transparentTypes = ["Link", "Popup", "Text", "Caret", "Underline", "Squiggly", "StrikeOut", "FileAttachment"];

/** A highlight darker than this blacks out the text below it. */
const lumaMin = 0.25;

const numberIn = (object: PDFObject | undefined): number => (object instanceof PDFNumber ? object.asNumber() : 0);

/** A colour has one component for grey, three for RGB and four for CMYK. Without any, it is transparent. */
function lumaOf(colour: readonly number[]): number {
  const [first = 1, second = first, third = first, black] = colour;
  const luma = 0.3 * first + 0.59 * second + 0.11 * third;
  return black === undefined ? luma : (1 - luma) * (1 - black);
}

function paintsOverPage(annotation: PDFObject | undefined): boolean {
  const is = (type: string): boolean => valueAt(annotation, "Subtype") === name(type);
  if (is("Highlight")) return lumaOf(itemsOf(valueAt(annotation, "C")).map(numberIn)) < lumaMin;
  if (is("Widget")) return itemsOf(valueAt(annotation, "MK", "BG")).length > 0;
  return annotation instanceof PDFDict && !transparentTypes.some(is);
}

/** A field's widget inherits the value from its parents. */
function isFilledIn(annotation: PDFObject | undefined): boolean {
  if (valueAt(annotation, "Subtype") !== name("Widget")) return false;
  const fields = new Set([annotation]);
  for (const field of fields) fields.add(valueAt(field, "Parent"));
  const value = [...fields].map((field) => valueAt(field, "V")).find((each) => each !== undefined);
  const isEmpty = (value instanceof PDFString || value instanceof PDFHexString) && value.decodeText() === "";
  return value !== undefined && value !== name("Off") && !isEmpty;
}

/** Returns a test for the optional content that a viewer does not show at first (ISO 32000-1, §8.11). */
function hiddenLayerTest({ catalog }: PDFDocument): (object: PDFObject | undefined) => boolean {
  const setting = (key: string): PDFObject | undefined => valueAt(catalog, "OCProperties", "D", key);
  const [on, off] = [itemsOf(setting("ON")), itemsOf(setting("OFF"))];
  return (object) => {
    // Such a membership shows its content only while some layer is off.
    if (valueAt(object, "Type") === name("OCMD"))
      return /^\/A\w+Off$/.test(String(valueAt(object, "P"))) || String(valueAt(object, "VE")).includes("/Not");
    return (
      valueAt(object, "Type") === name("OCG") &&
      (off.includes(object) ||
        (setting("BaseState") === name("OFF") && !on.includes(object)) ||
        valueAt(object, "Usage", "View", "ViewState") === name("OFF"))
    );
  };
}

/** Returns the reason for leaving a PDF out, which names the first page concerned. */
export function reasonNotToClean(pdf: PDFDocument): string | undefined {
  const isHiddenLayer = hiddenLayerTest(pdf);
  const hasLayers = pdf.catalog.has(name("OCProperties"));
  for (const [at, { node }] of pdf.getPages().entries()) {
    const page = `page ${at + 1}`;
    const annotations = itemsOf(node.Annots());
    if (annotations.some(isFilledIn))
      return `${page} has a filled-in form field, which publishing would empty. Print it to a new PDF.`;
    if (annotations.some(paintsOverPage))
      return `${page} is painted over, and publishing would uncover what lies beneath. Remove that from the original, and export it again without annotations.`;
    const resources = hasLayers ? objectsReachedFrom(pdf.context, [node.Resources()], (each) => each.values()) : [];
    if ([...resources].some(isHiddenLayer))
      return `${page} has a hidden layer, which any visitor could switch on. Delete the layer, and export it again.`;
  }
  return undefined;
}

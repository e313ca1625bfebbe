// Navigates the objects of a PDF.
import { PDFArray, type PDFContext, PDFDict, PDFName, type PDFObject, PDFRef, PDFStream } from "pdf-lib";

export const name = (key: string): PDFName => PDFName.of(key);

/** Returns the value at a path of keys, if there is one. */
export const valueAt = (object: PDFObject | undefined, ...keys: readonly string[]): PDFObject | undefined =>
  keys.reduce((at, key) => (at instanceof PDFDict ? at.lookup(name(key)) : undefined), object);

/** Returns an array's items with their references resolved, and nothing for any other object. */
export const itemsOf = (array: PDFObject | undefined): readonly (PDFObject | undefined)[] =>
  array instanceof PDFArray ? array.asArray().map((_, at) => array.lookup(at)) : [];

/** `follow` chooses the values by which the search leaves a dictionary. */
export function objectsReachedFrom(
  context: PDFContext,
  roots: readonly (PDFObject | undefined)[],
  follow: (dictionary: PDFDict) => readonly (PDFObject | undefined)[],
): ReadonlySet<PDFObject | undefined> {
  const reached = new Set(roots);
  for (const object of reached) {
    if (object instanceof PDFRef) reached.add(context.lookup(object));
    else if (object instanceof PDFStream) reached.add(object.dict);
    else if (object instanceof PDFArray) for (const item of object.asArray()) reached.add(item);
    else if (object instanceof PDFDict) for (const value of follow(object)) reached.add(value);
  }
  return reached;
}

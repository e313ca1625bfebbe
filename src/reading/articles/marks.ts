// What a saved article's PDF states about itself, so that the viewer need not guess.
import { isObject, stringOrEmpty } from "../../base/json";
import type { PaperIdentity } from "../papers/identity";

/** The key, in the PDF's information dictionary, of the original's address. It is empty if that is unknown. */
export const originalKey = "IDSRGOriginal";

/** Returns the tag of the marked content that holds a heading. */
export const headingTag = (depth: number): string => `IDSRGHeading${depth}`;

export const headingDepthOf = (tag: string | null | undefined): number | undefined =>
  Number(/^IDSRGHeading(\d)$/.exec(tag ?? "")?.[1]) || undefined;

/** Reads a PDF's information dictionary, as pdf.js reports it. Undefined unless the PDF is a saved article. */
export function savedArticleIdentity(information: Readonly<Record<string, unknown>>): PaperIdentity | undefined {
  const { Title, Author, CreationDate, Custom } = information;
  const original = isObject(Custom) ? Custom[originalKey] : undefined;
  if (typeof original !== "string") return undefined;
  return {
    kind: "article",
    title: stringOrEmpty(Title).slice(0, 1000),
    authors: [stringOrEmpty(Author).slice(0, 1000)].filter(Boolean),
    year: Number(/^D:(\d{4})/.exec(stringOrEmpty(CreationDate))?.[1]) || undefined,
    link: /^https?:\/\/\S{1,990}$/.test(original) ? original : undefined,
  };
}

// Remembers how recent papers were laid out where the reader left them. Reading a paper's text takes a second or more,
// and without this its pages would be cropped, cut and opened for notes only afterwards, under the reader's eyes.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import * as z from "zod/mini";
import type { NumberRange } from "#reading/papers/books/chapter";
import { storedValue } from "../../platform/stored";

const number = z.number();
const positive = z.number().check(z.gt(0));
const edges = { left: number, top: number, right: number, bottom: number };
const pageSchema = z.object({
  page: number,
  label: z.string(),
  ink: z.optional(z.object(edges)),
  /** Undefined if the page was not cut. */
  slices: z.optional(
    z.array(z.object({ ...edges, kind: z.enum(["left", "right", "wide", "page", "stamp", "footnotes", "float"]) })),
  ),
  gaps: z.array(
    z.object({
      id: z.string(),
      box: z.optional(z.object(edges)),
      caption: z.optional(z.object(edges)),
      pixels: number,
    }),
  ),
  cuts: z.array(z.object({ id: z.string(), at: number, textAt: number })),
});
const layoutSchema = z.object({
  geometry: z.object({
    textSize: positive,
    width: positive,
    columnWidth: z.optional(positive),
    middles: z.array(number),
    isArticle: z.optional(z.boolean()),
  }),
  hasGuide: z.boolean(),
  pages: z.array(pageSchema),
});
export type RememberedPage = z.infer<typeof pageSchema>;
type RememberedLayout = z.infer<typeof layoutSchema>;

/** Most recent first. */
const stored = storedValue("paper layouts", z.array(z.object({ key: z.string(), layout: layoutSchema })));
const papersMax = 30;

/** Revisions of a file may share its fingerprint, but rarely its length. */
export async function layoutKey(pdf: PDFDocumentProxy, chapter: NumberRange | undefined): Promise<string> {
  return [pdf.fingerprints[0], (await pdf.getDownloadInfo()).length, chapter?.first].join(" ");
}

export const recallLayout = (key: string): RememberedLayout | undefined =>
  stored.get()?.find((each) => each.key === key)?.layout;

export function rememberLayout(key: string, layout: RememberedLayout): void {
  stored.set([{ key, layout }, ...(stored.get() ?? []).filter((each) => each.key !== key)].slice(0, papersMax));
}

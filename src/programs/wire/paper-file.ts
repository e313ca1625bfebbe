// The messages shared by all pages that open a PDF.
import * as z from "zod/mini";
import type { RpcContract } from "./rpc";

export const bytesSchema = z.custom<Uint8Array>((value) => value instanceof Uint8Array);

/** Larger files are refused, because they would exhaust memory. */
export const maxPaperBytes = 200_000_000;

/** Some programs write other data before the PDF signature. */
export function isPdf(bytes: Uint8Array): boolean {
  return String.fromCharCode(...bytes.subarray(0, 1024)).includes("%PDF-");
}

/** The result of loading a paper's PDF: its contents, "no file yet", or the reason why it cannot be read. */
export const paperFileSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("bytes"), bytes: bytesSchema }),
  z.object({ kind: z.literal("none") }),
  z.object({ kind: z.literal("problem"), sentence: z.string() }),
]);
export type PaperFile = z.infer<typeof paperFileSchema>;

/** Why a download failed, and what that message advises. `link` is the address to open in a browser. */
export const downloadFailureSchema = z.object({
  said: z.string(),
  remedy: z.enum(["retry", "browse", "search", "choose", "read"]),
  /** Set if the link leads to a page with text, which the reader may declare to be the reading. */
  canReadPage: z.optional(z.boolean()),
  link: z.optional(z.string()),
});
export type DownloadFailure = z.infer<typeof downloadFailureSchema>;

/** A file that pdf.js requests while rendering: a character map, a standard font or an image decoder. */
const pdfResourceSchema = z.object({
  kind: z.enum(["cMapUrl", "standardFontDataUrl", "wasmUrl"]),
  name: z.string().check(z.regex(/^[\w-][\w.-]*$/)),
});

export const pdfResourceFolders = { cMapUrl: "cmaps", standardFontDataUrl: "standard_fonts", wasmUrl: "wasm" } as const;

/** Returns a resource's path within `dist`, or within a website's assets. */
export const pdfResourcePath = ({ kind, name }: z.infer<typeof pdfResourceSchema>): string =>
  `pdf/${pdfResourceFolders[kind]}/${name}`;

export const resourceHostContract = {
  resource: { params: pdfResourceSchema, result: z.object({ bytes: bytesSchema }) },
} as const satisfies RpcContract;

const name = z.string().check(z.maxLength(1000));
export const paperIdentitySchema = z.object({
  kind: z.optional(z.literal("article")),
  title: name,
  authors: z.array(name).check(z.maxLength(100)),
  year: z.optional(z.int()),
  venue: z.optional(name),
  link: z.optional(name),
  /** The key of the BibTeX entry that the user has pasted. */
  citekey: z.optional(name),
});
export type PaperIdentityMessage = z.infer<typeof paperIdentitySchema>;

/** The text of each page, with its printed number. In an article, each section's part of a page is an entry. */
export const paperPagesSchema = z.object({
  pages: z.array(z.object({ label: z.string(), heading: z.optional(z.string()), text: z.string() })),
});
export type PaperPages = z.infer<typeof paperPagesSchema>;

export const textPageContract = {
  /**
   * Extracts any PDF's text for the search index. A damaged or protected file has no pages. `shownAs` names the reading
   * under which the page already shows these bytes.
   */
  extractText: { params: z.object({ bytes: bytesSchema, shownAs: z.optional(z.string()) }), result: paperPagesSchema },
  /** Reads any PDF's title and authors. Rejects if the file is damaged or needs a password. */
  identify: { params: z.object({ bytes: bytesSchema }), result: paperIdentitySchema },
} as const satisfies RpcContract;

// The search index takes a paper's text from the viewer that shows it.
import type { PDFDocumentProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { expect, it, vi } from "vitest";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { type ExtractedText, shownSearchablePages } from "#programs/webview/pdf/extract-text";

const documentWith = (info: object) =>
  ({ getMetadata: async () => ({ info }), getPageLabels: async () => null }) as unknown as PDFDocumentProxy;
const blankPage = async (): Promise<ExtractedText> => Object.assign(buildPaperText([[]], []), { problem: undefined });
const { signal: open } = new AbortController();

it("uses the viewer's text", async () => {
  const text = vi.fn(blankPage);
  expect((await shownSearchablePages(documentWith({ EncryptFilterName: null }), text, open))?.pages).toHaveLength(1);
  expect(text).toHaveBeenCalledOnce();
});

it("gives nothing of an encrypted file", async () => {
  expect(await shownSearchablePages(documentWith({ EncryptFilterName: "Standard" }), blankPage, open)).toBeUndefined();
});

it("stops waiting when the file is closed", async () => {
  const closing = new AbortController();
  const pages = shownSearchablePages(documentWith({}), () => new Promise(() => {}), closing.signal);
  closing.abort();
  expect(await pages).toBeUndefined();
});

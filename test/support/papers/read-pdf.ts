// Extracts a PDF's text as the paper page does, with the same pdf.js.
import { getDocument, VerbosityLevel } from "pdfjs-dist/legacy/build/pdf.mjs";
import type { PaperText } from "#reading/papers/text/paper-text";
import { extractPaperText } from "#programs/webview/pdf/extract-text";

export async function textOf(file: Buffer): Promise<PaperText> {
  const task = getDocument({ data: new Uint8Array(file), verbosity: VerbosityLevel.ERRORS });
  try {
    return await extractPaperText(await task.promise);
  } finally {
    await task.destroy();
  }
}

// Reads the text of a PDF in a thread, which keeps pdf.js's polyfills and warnings out of the program.
import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import type { PaperContent } from "#reading/guide-check/source-paper";

export interface PdfTask {
  readonly bytes: Uint8Array;
  /** Whether a file without any text, such as a scan, is an error. */
  readonly needsText: boolean;
}

/** Rejects with a message for the user. */
export async function readPdfContent(installation: string, { bytes, needsText }: PdfTask): Promise<PaperContent> {
  // pdf.js refuses a view of a larger buffer.
  const workerData: PdfTask = { bytes: new Uint8Array(bytes), needsText };
  const thread = new Worker(join(installation, "dist/webview/pdf-thread.js"), {
    workerData,
    stdout: true,
    stderr: true,
  });
  try {
    return ((await once(thread, "message")) as [PaperContent])[0];
  } finally {
    await thread.terminate();
  }
}

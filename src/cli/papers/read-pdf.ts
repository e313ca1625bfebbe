// Reads the text of a PDF in a thread, which keeps pdf.js's polyfills and warnings out of the program.
import { once } from "node:events";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { errorMessage } from "../../base/errors";
import type { PaperContent } from "../../reading/guide-check/source-paper";
import { isPdf, maxPaperBytes } from "../../wire/paper-file";

export async function readPdf(path: string): Promise<PaperContent> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile()) throw new Error(`There is no file ${path}.`);
  // pdf.js would search the whole file for objects, which can take minutes and gigabytes.
  if (stats.size > maxPaperBytes)
    throw new Error(`${path}: This file is too large to open (more than ${maxPaperBytes / 1e6} MB).`);
  const bytes = readFileSync(path);
  if (!isPdf(bytes)) throw new Error(`${path}: This file is not a PDF.`);
  const workerData = new Uint8Array(bytes);
  const thread = new Worker(join(__dirname, "webview/pdf-thread.js"), { workerData, stdout: true, stderr: true });
  try {
    return ((await once(thread, "message")) as [PaperContent])[0];
  } catch (error) {
    throw new Error(`${path}: ${errorMessage(error)}`, { cause: error });
  } finally {
    await thread.terminate();
  }
}

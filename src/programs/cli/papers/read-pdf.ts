// Reads the text of a PDF that is named on the command line.
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "#base/errors";
import type { PaperContent } from "#reading/guide-check/source-paper";
import { readPdfContent } from "#programs/site/attachments/pdf-content";
import { isPdf, maxPaperBytes } from "#programs/wire/paper-file";

export async function readPdf(path: string): Promise<PaperContent> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile()) throw new Error(`There is no file ${path}.`);
  // pdf.js would search the whole file for objects, which can take minutes and gigabytes.
  if (stats.size > maxPaperBytes)
    throw new Error(`${path}: This file is too large to open (more than ${maxPaperBytes / 1e6} MB).`);
  const bytes = readFileSync(path);
  if (!isPdf(bytes)) throw new Error(`${path}: This file is not a PDF.`);
  try {
    return await readPdfContent(join(__dirname, ".."), { bytes, needsText: true });
  } catch (error) {
    throw new Error(`${path}: ${errorMessage(error)}`, { cause: error });
  }
}

// Reads the text of a PDF that is named on the command line.
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "../../base/errors";
import type { PaperContent } from "../../reading/guide-check/source-paper";
import { readPdfContent } from "../../site/pdf-content";

export async function readPdf(path: string): Promise<PaperContent> {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw new Error(`There is no file ${path}.`);
  try {
    return await readPdfContent(join(__dirname, ".."), { bytes: readFileSync(path), needsText: true });
  } catch (error) {
    throw new Error(`${path}: ${errorMessage(error)}`, { cause: error });
  }
}

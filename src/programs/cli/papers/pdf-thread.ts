// The thread in which the terminal and the publisher read a PDF. It shares the pages' copy of pdf.js.
import { readFile } from "node:fs/promises";
import { runInThisContext } from "node:vm";
import { parentPort, workerData } from "node:worker_threads";
import type { PdfTask } from "#programs/site/attachments/pdf-content";
import { readPaperContent } from "#programs/wire/paper-content";

/** pdf.js needs this class in order to load, but uses its values only for drawing. */
class UnusedMatrix {
  readonly scaleSelf = (): this => this;
  readonly translateSelf = (): this => this;
}

/** Supplies the character maps that some fonts refer to. */
class Resources {
  async fetch({ kind, filename }: { readonly kind: string; readonly filename: string }): Promise<Uint8Array> {
    if (kind !== "cMapUrl" || !/^[\w-]+\.bcmap$/.test(filename)) throw new Error(`${filename} is not available.`);
    return new Uint8Array(await readFile(new URL(`../pdf/cmaps/${filename}`, import.meta.url)));
  }
}

Object.assign(globalThis, { DOMMatrix: UnusedMatrix });
// pdf.js runs its worker in this thread if that has been loaded already.
const { source } = (await import(new URL("pdf-worker-source.js", import.meta.url).href)) as { readonly source: string };
runInThisContext(source);
const { getDocument } = await import("pdfjs-dist/legacy/build/pdf.mjs");
const { bytes, needsText } = workerData as PdfTask;
const document = await getDocument({
  data: bytes,
  useWorkerFetch: false,
  useSystemFonts: true,
  BinaryDataFactory: Resources,
  cMapUrl: "cmaps/",
}).promise.catch((error: Error) => {
  throw new Error(
    error.name === "PasswordException"
      ? "This PDF is protected by a password."
      : "This file is damaged, or is not a PDF.",
  );
});
parentPort?.postMessage(await readPaperContent(document, needsText), []);

// Starts the workers in which pdf.js parses files. One can be started ahead of its file, and of pdf.js itself.
import { importWithRetry } from "../platform/import-with-retry";
import { type RunningWorker, startWorker } from "../platform/start-worker";
import { ignoring } from "#programs/wire/failures";

interface PdfWorker extends RunningWorker {
  /** Rejects with a message for the user if the worker fails, for which pdf.js would wait for ever. */
  readonly failure: Promise<never>;
}

const failed = (): Error => new Error("The PDF viewer could not be started. Close the paper and reopen it.");

let spare: Promise<PdfWorker> | undefined;

async function start(): Promise<PdfWorker> {
  const { source } = await importWithRetry(() => import("./pdf-worker-source"));
  const { promise: failure, reject: fail } = Promise.withResolvers<never>();
  failure.catch(ignoring("nobody may be waiting yet"));
  try {
    return { ...startWorker(source, () => fail(failed())), failure };
  } catch {
    throw failed();
  }
}

/** Starts a worker in advance for the next file. If it fails, the next `takePdfWorker` call rejects. */
export function prestartPdfWorker(): void {
  (spare ??= start()).catch(ignoring("it is reported when the worker is needed"));
}

/** The caller must stop the worker. Rejects with a message for the user. */
export function takePdfWorker(): Promise<PdfWorker> {
  const worker = spare ?? start();
  spare = undefined;
  return worker;
}

// The worker in which pdf.js parses a file and draws its pages. It starts listening when it is loaded.
import { canPaint } from "./painter/messages";
import { startPainter } from "./painter/painter";

export { WorkerMessageHandler } from "pdfjs-dist/legacy/build/pdf.worker.mjs";

if (canPaint) startPainter();

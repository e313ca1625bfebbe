// A page that reads PDFs and typesets articles for the host, which never parses a PDF or a web page itself.
import { identifyHostContract, identifyPageContract } from "#programs/wire/identify";
import { connectToHost, type HostConnection } from "../../platform/connection";
import { importWithRetry } from "../../platform/import-with-retry";
import type * as PdfTools from "../../pdf/pdf-tools";
import { articleHandlers } from "../../article/article-handlers";

const loadTools = (): Promise<typeof PdfTools> => importWithRetry(() => import("../../pdf/pdf-tools"));
const connection: HostConnection<typeof identifyHostContract> = connectToHost(
  identifyPageContract,
  {
    ...articleHandlers,
    identify: async ({ bytes }) => (await loadTools()).identifyPdf(bytes, connection.call),
    extractContent: async ({ bytes }) => (await loadTools()).extractPdfContent(bytes, connection.call),
    extractFigures: async ({ bytes }) => (await loadTools()).extractPdfFigures(bytes, connection.call),
    extractText: async ({ bytes }) => (await loadTools()).extractPdfText(bytes, connection.call),
  },
  identifyHostContract,
);
void connection.call("ready", {});

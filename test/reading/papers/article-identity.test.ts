// A saved article is recognised by a key of its own among the PDF's properties, in the form that pdf.js reports them.
import { readFileSync } from "node:fs";
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import { expect, it, onTestFinished } from "vitest";
import { extractPaperIdentity } from "#programs/webview/pdf/extract-text";

it("recognises an article that an earlier release saved", async () => {
  const file = readFileSync(new URL("../../support/papers/made/released-article.pdf", import.meta.url));
  const task = getDocument({ data: new Uint8Array(file), verbosity: 0 });
  onTestFinished(() => task.destroy());
  expect(await extractPaperIdentity(await task.promise)).toMatchObject({
    kind: "article",
    title: "Retries and budgets",
    authors: ["A. Writer"],
  });
});

// A failed download is explained in words that say what to do.
import { expect, it, vi } from "vitest";
import { describeDownloadError } from "#programs/host/library/download/download-messages";
import { DownloadError } from "#programs/host/library/download/fetch-file";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const link = "https://papers.example/island.pdf";

it.each([
  ["web page", undefined, "or the page itself", "browse"],
  ["refused", 403, "(status 403)", "browse"],
  ["gone", 404, "Search the web", "search"],
  ["busy", 429, "Try again in a few minutes", "retry"],
  ["server error", 502, "temporary problem (status 502). Try again", "retry"],
  ["certificate", undefined, "certificate of papers.example", "browse"],
  ["redirect loop", undefined, "only sends the file to a browser", "browse"],
  ["unreachable", undefined, "Could not connect to papers.example", "browse"],
  ["timeout", undefined, "papers.example stopped responding", "browse"],
  ["proxy", 407, "proxy needs you to sign in", "retry"],
  ["proxy", 403, "proxy refused to connect to papers.example (status 403)", "retry"],
  ["proxy", undefined, "“http.proxy”", "retry"],
  ["declined", undefined, "leads to papers.example, on a private network", "retry"],
  ["interrupted", undefined, "connection was lost", "retry"],
] as const)("the failure “%s” with status %s says “%s”, and its remedy is to %s", (kind, status, words, remedy) => {
  expect(describeDownloadError(new DownloadError(kind, link, status))).toEqual({
    said: expect.stringContaining(words),
    remedy,
    ...(remedy === "browse" && { link }),
  });
});

// Explains a failed download. Every message says what to do next.
import * as vscode from "vscode";
import { errorMessage } from "../../../base/errors";
import { maxPaperBytes } from "../../../wire/paper-file";
import { DownloadError } from "./fetch-file";

export function describeDownloadError(error: unknown): string {
  if (!(error instanceof DownloadError)) return errorMessage(error);
  const { problem, url, status = 0 } = error;
  const host = URL.canParse(url) ? new URL(url).hostname : url;
  const byHand = (reason: string): string =>
    `${reason} ${vscode.l10n.t("Open the link in your browser, save the PDF, then choose the file here.")}`;
  switch (problem) {
    case "not a URL":
      return vscode.l10n.t("Cannot open this link, because it is not a web address: {0}", url);
    case "unreachable":
      return byHand(vscode.l10n.t("Could not connect to {0}.", host));
    case "timeout":
      return byHand(vscode.l10n.t("{0} stopped responding.", host));
    case "redirect loop":
      return byHand(vscode.l10n.t("{0} only sends the file to a browser.", host));
    case "web page":
      return byHand(vscode.l10n.t("This link leads to a web page, not to a PDF."));
    case "interrupted":
      return vscode.l10n.t("The connection was lost during the download. Try again.");
    case "too large":
      return vscode.l10n.t(
        "This file is too large for a paper (more than {0} MB) and was not saved.",
        maxPaperBytes / 1e6,
      );
    case "status":
      if (status === 404 || status === 410)
        return vscode.l10n.t(
          "This link is dead: {0} no longer has the file. Search the web for the paper's title, then choose the PDF here.",
          host,
        );
      return status === 429 || status === 503
        ? vscode.l10n.t("{0} is busy or has sent too many files. Try again in a few minutes.", host)
        : byHand(vscode.l10n.t("{0} does not allow the download (status {1}).", host, status));
  }
}

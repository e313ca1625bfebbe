// Explains a failed download. Every message says what to do next, and comes with the remedy that does it.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { type DownloadFailure, maxPaperBytes } from "#programs/wire/paper-file";
import { DoubtfulPageError, DownloadError } from "./fetch-file";

export function describeDownloadError(error: unknown, wanted: "paper" | "article" = "paper"): DownloadFailure {
  if (!(error instanceof DownloadError)) return { said: errorMessage(error), remedy: "retry" };
  const failure = describeProblem(error, wanted);
  const hint = vscode.l10n.t("Your proxy may be the cause: see the setting “http.proxy”.");
  const other = error.otherRefusal && vscode.l10n.t("A browser may also get it from {0}", error.otherRefusal.url);
  const said = [failure.said, error.mayBeProxy && hint, other].filter(Boolean).join(" ");
  if (!(error instanceof DoubtfulPageError)) return { ...failure, said };
  // A page that shows signs of a login or an abstract is seldom the reading.
  const isLikely = error.problem === "web page" || error.problem === "brief";
  return { ...failure, said, canReadPage: true, remedy: isLikely ? "read" : failure.remedy };
}

function describeProxyFault(host: string, status: number): string {
  if (status === 407) return vscode.l10n.t("Your proxy needs you to sign in before it connects to {0}.", host);
  return status === 0
    ? vscode.l10n.t("Your proxy did not connect to {0}. It may be down, or waiting for you to sign in.", host)
    : vscode.l10n.t("Your proxy refused to connect to {0} (status {1}).", host, status);
}

function describeProblem(error: DownloadError, wanted: "paper" | "article"): DownloadFailure {
  const { problem, url, status = 0 } = error;
  const host = URL.canParse(url) ? new URL(url).hostname : url;
  const saveByHand =
    wanted === "paper"
      ? vscode.l10n.t("Open the link in your browser, save the PDF, then choose the file here.")
      : vscode.l10n.t("Open it in your browser, save the page or print it to PDF, then choose that file.");
  const byHand = (reason: string): DownloadFailure => ({
    said: `${reason} ${saveByHand}`,
    remedy: "browse",
    link: url,
  });
  const bySearch = (reason: string): DownloadFailure => ({
    said: `${reason} ${vscode.l10n.t("Search the web for its title, then choose the PDF here.")}`,
    remedy: "search",
  });
  const later = (reason: string): DownloadFailure => ({
    said: `${reason} ${vscode.l10n.t("Try again in a few minutes.")}`,
    remedy: "retry",
  });
  switch (problem) {
    case "not a URL":
      return bySearch(vscode.l10n.t("The reading's link is not a web address: {0}.", url));
    case "unreachable":
      return byHand(vscode.l10n.t("Could not connect to {0}.", host));
    case "certificate":
      return byHand(vscode.l10n.t("The security certificate of {0} could not be verified.", host));
    case "timeout":
      return byHand(vscode.l10n.t("{0} stopped responding.", host));
    case "redirect loop":
      return byHand(vscode.l10n.t("{0} only sends the file to a browser.", host));
    case "web page":
      return {
        said:
          error instanceof DoubtfulPageError
            ? vscode.l10n.t(
                "This link leads to a web page, not to a PDF. If the page only describes the paper, open it in your browser, save the PDF, then choose the file here.",
              )
            : vscode.l10n.t(
                "This link leads to a web page, not to a PDF. Open it in your browser, save the paper's PDF or the page itself, then choose the file here.",
              ),
        remedy: "browse",
        link: url,
      };
    case "private address":
      // A browser would load the address that was refused.
      return {
        said: vscode.l10n.t(
          "This link leads to {0}, on your computer or a private network, so it was not loaded. Choose a copy of the file instead.",
          new URL(url).host,
        ),
        remedy: "choose",
      };
    case "declined":
      return {
        said: vscode.l10n.t(
          "This link leads to {0}, on a private network, and was not loaded. Try again to allow it.",
          new URL(url).host,
        ),
        remedy: "retry",
      };
    case "proxy":
      return {
        said: `${describeProxyFault(host, status)} ${vscode.l10n.t("Check the setting “http.proxy”, then try again.")}`,
        remedy: "retry",
      };
    case "several files":
      return byHand(
        vscode.l10n.t("This reading is in several parts, and the PDF from {0} cannot be joined to the others.", host),
      );
    case "login":
      return byHand(vscode.l10n.t("{0} shows the article only after you sign in or give consent.", host));
    case "abstract":
      return {
        remedy: "browse",
        link: url,
        said: vscode.l10n.t(
          "{0} shows only an abstract. Open it in your browser, save the paper's PDF, then choose that file.",
          host,
        ),
      };
    case "empty":
      return byHand(
        vscode.l10n.t("No article was found in this page from {0}. It may need scripts to show its text.", host),
      );
    case "brief":
      return {
        remedy: "browse",
        link: url,
        said: vscode.l10n.t(
          "This page from {0} has very little text. If your browser shows more, save the page there, then choose that file.",
          host,
        ),
      };
    case "too complex":
      return byHand(vscode.l10n.t("This page from {0} is too large or too deeply nested to be saved.", host));
    case "refused":
      return byHand(vscode.l10n.t("{0} does not allow the download (status {1}).", host, status));
    case "interrupted":
      return { said: vscode.l10n.t("The connection was lost during the download. Try again."), remedy: "retry" };
    case "too large":
      return {
        said: vscode.l10n.t(
          "This file is larger than {0} MB and was not saved. Choose a smaller PDF.",
          maxPaperBytes / 1e6,
        ),
        remedy: "choose",
      };
    case "gone":
      return bySearch(vscode.l10n.t("This link is dead: {0} no longer has the file.", host));
    case "busy":
      return later(vscode.l10n.t("{0} is busy or has sent too many files.", host));
    case "server error":
      return later(vscode.l10n.t("{0} has a temporary problem (status {1}).", host, status));
  }
}

/** Explains why a saved page cannot be read. */
export function describeSavedPageError(error: unknown): string {
  if (!(error instanceof DownloadError)) return errorMessage(error);
  const name = error.url;
  const reason =
    error.problem === "too complex"
      ? vscode.l10n.t("{0} is too large or too deeply nested.", name)
      : error.problem === "empty"
        ? vscode.l10n.t("No article was found in {0}.", name)
        : vscode.l10n.t("{0} holds only an abstract or a sign-in page.", name);
  return `${reason} ${vscode.l10n.t("Open the article in your browser, print it to PDF, then choose that file.")}`;
}

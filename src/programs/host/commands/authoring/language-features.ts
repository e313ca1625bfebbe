// Registers completions, hovers and quick fixes for session files. Their implementation loads on first use.
import * as vscode from "vscode";
import type { SessionLibrary } from "../../library/library";
import { lazy } from "../../platform/lazy";

const loadProviders = () => lazy.feature("written-session", () => import("./written-session"));

const sessionSelector: vscode.DocumentSelector = { language: "markdown", pattern: "**/sessions/*/*.md" };

export function registerLanguageFeatures(library: SessionLibrary): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.languages.registerCompletionItemProvider(
      sessionSelector,
      {
        provideCompletionItems: async (document, position) =>
          (await loadProviders()).sessionCompletions(library, document, position),
      },
      ":",
      "/",
      "#",
      "(",
      " ",
    ),
    vscode.languages.registerHoverProvider(sessionSelector, {
      provideHover: async (document, position) => (await loadProviders()).sessionHover(library, document, position),
    }),
    vscode.languages.registerCodeActionsProvider(
      sessionSelector,
      {
        provideCodeActions: async (document, range, { diagnostics }) =>
          diagnostics.some(({ source }) => source === "IDSRG")
            ? (await loadProviders()).sessionCodeActions(library, document, range, diagnostics)
            : [],
      },
      { providedCodeActionKinds: [vscode.CodeActionKind.QuickFix] },
    ),
  );
}

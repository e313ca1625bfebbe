// Shows the problems in notes files as diagnostics, with quick fixes.
import * as vscode from "vscode";
import type { Problem } from "#reading/model/problem";
import { toDiagnostic } from "../platform/diagnostic";
import { quickFixes } from "../library/diagnostics";

export class NoteDiagnostics implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection("idsrg notes");
  readonly #problems = new Map<string, readonly Problem[]>();
  readonly #fixes = vscode.languages.registerCodeActionsProvider(
    { language: "markdown" },
    {
      provideCodeActions: ({ uri }, range, { diagnostics }) =>
        quickFixes(uri, this.#problems.get(uri.toString()) ?? [], range, diagnostics),
    },
    { providedCodeActionKinds: [vscode.CodeActionKind.QuickFix] },
  );

  set(uri: vscode.Uri, problems: readonly Problem[]): void {
    this.#problems.set(uri.toString(), problems);
    this.#collection.set(uri, problems.map(toDiagnostic));
  }

  dispose(): void {
    this.#collection.dispose();
    this.#fixes.dispose();
  }
}

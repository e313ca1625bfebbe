// Publishes diagnostics for session files: always for workspace files, and for built-in files only while they are open.
import * as vscode from "vscode";
import type { Problem } from "#reading/model/problem";
import { toDiagnostic } from "../platform/diagnostic";
import type { Catalogue } from "./catalogue";
import type { SessionLibrary } from "./library";
import { mayBeSession } from "./session-path";
import { baseName } from "../platform/files";

export function registerSessionDiagnostics(library: SessionLibrary): vscode.Disposable {
  const collection = vscode.languages.createDiagnosticCollection("idsrg");
  const show = (catalogue: Catalogue): void => {
    const open = new Set(vscode.workspace.textDocuments.map(({ uri }) => uri.toString()));
    const files = catalogue.flatMap(({ uri, origin, problems, sessions }) => [
      { uri, origin, problems },
      ...sessions,
      ...sessions.flatMap(({ remarksFiles }) => remarksFiles.map((file) => ({ ...file, origin }))),
    ]);
    collection.clear();
    for (const { uri, original } of catalogue.flatMap(({ copies = [] }) => copies)) {
      const message = vscode.l10n.t(
        "This file is a conflict copy of {0}, so it is not shown. Merge or delete it, or give it its own name and id.",
        baseName(vscode.Uri.parse(original, true)),
      );
      collection.set(vscode.Uri.parse(uri, true), [toDiagnostic({ line: 0, message, severity: "error" })]);
    }
    for (const { uri, origin, problems } of files) {
      if (problems.length > 0 && (origin === "workspace" || open.has(uri))) {
        collection.set(vscode.Uri.parse(uri, true), problems.map(toDiagnostic));
      }
    }
  };
  const checkDocument = async ({ uri }: vscode.TextDocument): Promise<void> => {
    if (mayBeSession(uri)) show(await library.catalogue());
  };
  // Check the documents that are already open. The library is not loaded unless one of them may be a session.
  for (const document of vscode.workspace.textDocuments) void checkDocument(document);
  return vscode.Disposable.from(
    collection,
    library.onDidRead(show),
    vscode.workspace.onDidOpenTextDocument((document) => void checkDocument(document)),
    vscode.workspace.onDidCloseTextDocument((document) => void checkDocument(document)),
  );
}

/** Returns the quick fixes for the problems in a range. Each problem's first fix is the preferred one. */
export function quickFixes(
  uri: vscode.Uri,
  problems: readonly Problem[],
  range: vscode.Range,
  diagnostics: readonly vscode.Diagnostic[],
): vscode.CodeAction[] {
  return problems
    .filter(({ line }) => range.start.line <= line && line <= range.end.line)
    .flatMap(({ line, message, fixes = [] }) =>
      fixes.map(({ title, edits }, at) => {
        const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
        action.edit = new vscode.WorkspaceEdit();
        for (const edit of edits)
          action.edit.replace(uri, new vscode.Range(edit.line, edit.from, edit.line, edit.to), edit.text);
        action.diagnostics = diagnostics.filter(
          (diagnostic) => diagnostic.message === message && diagnostic.range.start.line === line,
        );
        action.isPreferred = at === 0;
        return action;
      }),
    );
}

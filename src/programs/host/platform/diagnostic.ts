// Converts a parser's problem into a VS Code diagnostic.
import * as vscode from "vscode";
import type { Problem } from "#reading/model/problem";

const endOfLine = 100_000;

export function toDiagnostic({ line, from, to, message, severity }: Problem): vscode.Diagnostic {
  const range = new vscode.Range(line, from ?? 0, line, to ?? endOfLine);
  const level = severity === "error" ? vscode.DiagnosticSeverity.Error : vscode.DiagnosticSeverity.Warning;
  const diagnostic = new vscode.Diagnostic(range, message, level);
  diagnostic.source = "IDSRG";
  return diagnostic;
}

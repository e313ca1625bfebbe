// Tells the reader about a file whose encoding is only a guess, since a few accents can be read as other letters.
import * as vscode from "vscode";
import { encodingWarning } from "#reading/decode-text";

const reported = new Set<string>();

/** Warns once for each file and window. */
export function reportEncoding(uri: vscode.Uri, bytes: Uint8Array): void {
  const warning = encodingWarning(bytes);
  if (warning === undefined || reported.has(String(uri))) return;
  reported.add(String(uri));
  void vscode.window.showWarningMessage(`${vscode.workspace.asRelativePath(uri)}: ${warning}`);
}

// Recognises session files by their path: sessions/<season>/*.md under any folder, and their questions.
import type * as vscode from "vscode";

const sessionPath = /\/sessions\/[^/]+\/(?:questions\/)?[^/]+\.md$/i;

export function mayBeSession({ path }: vscode.Uri): boolean {
  return sessionPath.test(path);
}

// Recognises session files by their path: sessions/<season>/*.md under any folder, their questions and their remarks.
import type * as vscode from "vscode";

const sessionPath = /\/sessions\/[^/]+\/(?:questions\/|remarks\/)?[^/]+\.md$/i;

export function mayBeSession({ path }: vscode.Uri): boolean {
  return sessionPath.test(path);
}

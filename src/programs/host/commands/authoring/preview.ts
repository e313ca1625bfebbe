// Open Preview to the Side: shows a live preview of a session, leaving the focus in the editor.
import * as vscode from "vscode";
import type { FeatureServices } from "../services";

export async function openSessionPreview(services: FeatureServices, subject: unknown): Promise<void> {
  const uri = subject instanceof vscode.Uri ? subject : vscode.window.activeTextEditor?.document.uri;
  const entry = uri && (await services.library.session(uri.toString()));
  if (entry === undefined)
    throw new Error(vscode.l10n.t("This file is not a session. Sessions are Markdown files in sessions/<season>/."));
  services.sessions.open(entry, { beside: true, preserveFocus: true });
}

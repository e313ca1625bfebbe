// Adapts the reading layer's completions, hovers and quick fixes for session files to the VS Code API.
import * as vscode from "vscode";
import {
  type Completion,
  completionsAt,
  fieldAtCursor,
  linkAtCursor,
  type CursorContext,
} from "#reading/session/completions";
import { commandId } from "../../platform/commands";
import type { SessionEntry } from "../../library/catalogue";
import { quickFixes } from "../../library/diagnostics";
import type { SessionLibrary } from "../../library/library";

export async function sessionCompletions(
  library: SessionLibrary,
  document: vscode.TextDocument,
  position: vscode.Position,
): Promise<vscode.CompletionItem[]> {
  const writing = await cursorContextAt(library, document, position);
  return writing === undefined ? [] : completionsAt(writing).map((found, at) => toCompletionItem(found, position, at));
}

const completionKinds: Readonly<Record<Completion["kind"], vscode.CompletionItemKind>> = {
  field: vscode.CompletionItemKind.Property,
  value: vscode.CompletionItemKind.EnumMember,
  link: vscode.CompletionItemKind.Reference,
  point: vscode.CompletionItemKind.Snippet,
  simulation: vscode.CompletionItemKind.Snippet,
};

function toCompletionItem(
  { label, kind, detail, documentation, text, from, retrigger, filterText = label, additionalEdits = [] }: Completion,
  position: vscode.Position,
  at: number,
): vscode.CompletionItem {
  const completion = new vscode.CompletionItem(label, completionKinds[kind]);
  completion.range = new vscode.Range(position.line, from, position.line, position.character);
  completion.insertText =
    kind === "point" ? new vscode.SnippetString(`${text.replace(/[$}\\]/g, "\\$&")}$1\n:::\n`) : text;
  completion.filterText = filterText;
  completion.additionalTextEdits = additionalEdits.map(
    ({ line, from: start, to, text: put }) => new vscode.TextEdit(new vscode.Range(line, start, line, to), put),
  );
  // Preserve the given order.
  completion.sortText = String(at).padStart(5, "0");
  if (detail !== undefined) completion.detail = detail;
  if (documentation !== undefined) completion.documentation = documentation;
  if (kind === "simulation") completion.command = { command: commandId("addSimulation"), title: "" };
  if (retrigger === true) completion.command = { command: "editor.action.triggerSuggest", title: "" };
  return completion;
}

export async function sessionHover(
  library: SessionLibrary,
  document: vscode.TextDocument,
  position: vscode.Position,
): Promise<vscode.Hover | undefined> {
  const writing = await cursorContextAt(library, document, position);
  if (writing === undefined) return undefined;
  const link = linkAtCursor(writing);
  if (link)
    return new vscode.Hover(
      plainMarkdown(link.description),
      new vscode.Range(position.line, link.from, position.line, link.to),
    );
  const field = fieldAtCursor(writing);
  const key = field && document.lineAt(position).text.indexOf(field.name);
  if (
    field === undefined ||
    key === undefined ||
    position.character < key ||
    position.character > key + field.name.length
  )
    return undefined;
  return new vscode.Hover(
    plainMarkdown(field.documentation),
    new vscode.Range(position.line, key, position.line, key + field.name.length),
  );
}

/** Returns the quick fixes for a range. Reloads the library first, so that no fix is based on stale text. */
export async function sessionCodeActions(
  library: SessionLibrary,
  document: vscode.TextDocument,
  range: vscode.Range,
  diagnostics: readonly vscode.Diagnostic[],
): Promise<vscode.CodeAction[]> {
  await library.refresh();
  const entry = await library.session(document.uri.toString());
  return quickFixes(document.uri, entry?.problems ?? [], range, diagnostics);
}

async function cursorContextAt(
  library: SessionLibrary,
  document: vscode.TextDocument,
  { line, character }: vscode.Position,
): Promise<CursorContext | undefined> {
  const catalogue = await library.catalogue();
  const folder = vscode.Uri.joinPath(document.uri, "..").toString();
  const found = catalogue.find((season) => season.folder === folder);
  const entry: SessionEntry | undefined = found?.sessions.find(({ uri }) => uri === document.uri.toString());
  if (found === undefined) return undefined;
  return {
    lines: document.getText().split(/\r?\n/),
    line,
    column: character,
    session: entry?.session,
    season: found.season,
    registry: library.known,
  };
}

function plainMarkdown(text: string): vscode.MarkdownString {
  return new vscode.MarkdownString().appendText(text);
}

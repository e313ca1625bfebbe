// Reads and changes text files that other windows share, and that may be open in an editor.
import * as vscode from "vscode";
import { textEdits } from "#reading/text-edits";
import { KeyedQueue } from "#programs/wire/queue";
import { applyChange, type Change, type ChangeTarget, type OpenDocument } from "./apply-change";
import { locate, readSavedText } from "./editor-file";
import { passGate } from "./group-gate";

type ReadListener = (uri: vscode.Uri, text: string) => void;

export class SharedTextFiles {
  readonly #queue = new KeyedQueue();
  readonly #onRead: ReadListener;

  /** `onRead` receives a file's content on disk after every read and write. */
  constructor(onRead: ReadListener = () => {}) {
    this.#onRead = onRead;
  }

  /** Includes the unsaved edits of an open editor. Empty if the file does not exist. */
  async read(uri: vscode.Uri): Promise<string> {
    const document = findDirtyDocument(uri);
    if (document) return document.text();
    const text = await readSavedText(uri);
    this.#onRead(uri, text);
    return text;
  }

  /**
   * Applies a change and verifies that it persists. Changes to the same file are serialised. `known` is text from
   * elsewhere in the group's folder that the change may repeat.
   */
  change(uri: vscode.Uri, change: Change, known = ""): Promise<void> {
    const gated: Change = async (before) => {
      const content = await change(before);
      await passGate(uri, { content, known: `${before}\n${known}` });
      return content;
    };
    const file: Omit<ChangeTarget, "disk" | "path"> = {
      read: () => readSavedText(uri),
      dirtyDocument: () => findDirtyDocument(uri),
      visibleDocument: () => adapt(visibleEditorOf(uri)?.document),
      onRead: (text) => this.#onRead(uri, text),
    };
    return this.#queue.run(uri.toString(), async () => applyChange({ ...(await locate(uri)), ...file }, gated));
  }
}

export const findDirtyDocument = (uri: vscode.Uri): OpenDocument | undefined =>
  adapt(vscode.workspace.textDocuments.find((open) => open.isDirty && String(open.uri) === String(uri)));

const visibleEditorOf = (uri: vscode.Uri): vscode.TextEditor | undefined =>
  vscode.window.visibleTextEditors.find(({ document }) => String(document.uri) === String(uri));

const adapt = (document: vscode.TextDocument | undefined): OpenDocument | undefined =>
  document && {
    text: () => document.getText(),
    replace: (text) => replaceText(document, text),
    save: async () => document.save(),
  };

/** Replaces only the lines that differ, so that the cursor stays where the user is typing. */
async function replaceText(document: vscode.TextDocument, after: string): Promise<boolean> {
  const before = document.getText();
  const edits = textEdits(before, after);
  const rangeOf = (start: number, end: number) =>
    new vscode.Range(document.positionAt(start), document.positionAt(end));
  const editor = visibleEditorOf(document.uri);
  if (!editor) {
    const edit = new vscode.WorkspaceEdit();
    for (const { start, end, text } of edits) edit.replace(document.uri, rangeOf(start, end), text);
    return vscode.workspace.applyEdit(edit);
  }
  const wasAtEnd = document.offsetAt(editor.selection.start) === before.length;
  // Unlike a workspace edit, an editor's own is refused if a keystroke overtakes it.
  const isEdited = await editor.edit((edit) => {
    for (const { start, end, text } of edits) {
      // `replace` would select the new text if the cursor touched it, and the next keystroke would then delete it.
      edit.delete(rangeOf(start, end));
      edit.insert(document.positionAt(end), text);
    }
  });
  const appended = edits.find(({ start }) => start === before.length);
  if (isEdited && appended && wasAtEnd && document.getText() === after) {
    const cursor = document.positionAt(after.length - appended.text.length);
    editor.selection = new vscode.Selection(cursor, cursor);
  }
  return isEdited;
}

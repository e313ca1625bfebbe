// Shades the lines that keep a season's file from going out, and moves a selection to a private place.
import * as vscode from "vscode";
import { withLineFeeds } from "#reading/lossless";
import { fileIdIn } from "#reading/notes/file-identity";
import { movedTextFileOf } from "#reading/publishing/audience";
import { doubtReasons, findDoubts } from "#reading/publishing/gate";
import { isPrivateFile } from "#reading/publishing/private-files";
import { textsAfterMove, withoutLines } from "#reading/season/moved-text";
import { applyChanges } from "../library/session-file";
import { mayBeSession } from "../library/session-path";
import { SharedTextFiles } from "../platform/shared-text-file";
import type { FeatureServices } from "./services";

type Services = Pick<FeatureServices, "library" | "notes" | "versions">;

const delayMs = 200;

const holdsNotes = ({ notes }: Services, document: vscode.TextDocument): boolean =>
  /\.md$/i.test(document.uri.path) &&
  (notes.index.isNotesFile(document.uri) || fileIdIn(document.getText()) !== undefined);

function decorationsOf(document: vscode.TextDocument): vscode.DecorationOptions[] {
  const text = document.getText();
  if (!mayBeSession(document.uri) || isPrivateFile(text)) return [];
  return findDoubts(text).map(({ line, kind }) => ({
    range: document.lineAt(line).range,
    hoverMessage: vscode.l10n.t("{0} To take it out of this file, choose Make Selection Private.", doubtReasons[kind]),
  }));
}

/** Also keeps the versions of the files that Git ignores. */
export function watchPrivateText(services: Services): vscode.Disposable {
  const shading = vscode.window.createTextEditorDecorationType({
    backgroundColor: "rgba(128, 128, 128, 0.22)",
    border: "1px dashed",
    borderColor: new vscode.ThemeColor("contrastBorder"),
    overviewRulerColor: new vscode.ThemeColor("descriptionForeground"),
  });
  const shadeAll = (): void => {
    for (const editor of vscode.window.visibleTextEditors)
      editor.setDecorations(shading, decorationsOf(editor.document));
    const document = vscode.window.activeTextEditor?.document;
    const canBePrivate = document !== undefined && (mayBeSession(document.uri) || holdsNotes(services, document));
    if (document) void vscode.commands.executeCommand("setContext", "idsrg.canBePrivate", canBePrivate);
  };
  let timer: number | undefined;
  const shadeSoon = (): void => {
    clearTimeout(timer);
    if (vscode.window.visibleTextEditors.length > 0) timer = setTimeout(shadeAll, delayMs);
  };
  shadeAll();
  return vscode.Disposable.from(
    shading,
    vscode.window.onDidChangeVisibleTextEditors(shadeAll),
    vscode.window.onDidChangeActiveTextEditor(shadeSoon),
    vscode.workspace.onDidChangeTextDocument(({ document }) => /\.md$/i.test(document.uri.path) && shadeSoon()),
    services.library.onDidReadIgnoredFile(({ uri, source }) => void services.versions.tryRecord(uri, source)),
    { dispose: () => clearTimeout(timer) },
  );
}

/** A line that is left without text goes too. `text` has line feeds. */
function withoutRange(text: string, { start, end }: vscode.Range): string {
  const lines = text.split("\n");
  const last = end.character === 0 && end.line > start.line ? end.line - 1 : end.line;
  const after = last === end.line ? (lines[last] ?? "").slice(end.character) : "";
  const before = (lines[start.line] ?? "").slice(0, start.character);
  const rest =
    /^\s*$|\s$/.test(before) && after.trim() !== ""
      ? before + after.trimStart()
      : (after === "" ? before.trimEnd() : before) + after;
  if (/^[\s>]*(?:[-*+]|\d+[.)]|#+)?\s*$/.test(rest)) return withoutLines(text, { start: start.line, end: last + 1 });
  return lines.toSpliced(start.line, last + 1 - start.line, rest).join("\n");
}

async function save(document: vscode.TextDocument): Promise<void> {
  if (document.isDirty && !(await document.save()))
    throw new Error(vscode.l10n.t("The text was not made private, because its file could not be saved."));
}

async function moveSelection(
  { library }: Services,
  document: vscode.TextDocument,
  ranges: readonly vscode.Range[],
): Promise<void> {
  const text = document.getText();
  await save(document);
  const fileName = /(?<=\/sessions\/[^/]+\/)(?:questions\/|remarks\/)?[^/]+$/i.exec(document.uri.path)?.[0] ?? "";
  const folder = document.uri.with({ path: document.uri.path.slice(0, -fileName.length - 1) });
  const moved = await new SharedTextFiles().read(vscode.Uri.joinPath(folder, movedTextFileOf(fileName)));
  const shown = ranges
    .toSorted((one, other) => other.start.line - one.start.line || other.start.character - one.start.character)
    .reduce(withoutRange, withLineFeeds(text));
  const texts = textsAfterMove(fileName, { text, moved }, shown);
  const changes = [...texts].map(([name, after]) => ({
    name,
    change: (before: string): string => {
      if (name === fileName && ![text, after].map(withLineFeeds).includes(withLineFeeds(before)))
        throw new Error(vscode.l10n.t("It has changed since you selected the text. Try again."));
      return after;
    },
  }));
  // A move adds no private text, although a header may quote a tagged line, and a selection may shorten one.
  await applyChanges(folder, changes, withLineFeeds([...texts.values()].join("\n")));
  await library.refresh();
  void vscode.window.showInformationMessage(
    vscode.l10n.t(
      "Moved to {0}, which Git ignores. You still see it in place on the session's page.",
      movedTextFileOf(fileName),
    ),
  );
}

/** Without a selection, applies to the cursor's line. A note is tagged, and then moves to the personal folder whole. */
export async function makeSelectionPrivate(services: Services): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (!editor || !(mayBeSession(editor.document.uri) || holdsNotes(services, editor.document)))
    throw new Error(vscode.l10n.t("Select some text in a session's or a notes file's Markdown first."));
  const { document, selections } = editor;
  // A line goes once, however many cursors it has.
  const cursorLines = new Set(selections.flatMap(({ isEmpty, start }) => (isEmpty ? start.line : [])));
  const selected = selections.filter(({ isEmpty }) => !isEmpty);
  const isSelected = (line: number): boolean =>
    selected.some(({ start, end }) => start.line <= line && line <= end.line);
  const ranges = [
    ...selected,
    ...[...cursorLines].flatMap((line) => (isSelected(line) ? [] : document.lineAt(line).range)),
  ];
  if (mayBeSession(document.uri)) return moveSelection(services, document, ranges);
  // A label's line must end in its note's id.
  const ends = ranges.flatMap(({ start, end }) =>
    Array.from({ length: end.line - start.line + Number(end.character > 0) }, (_, at) =>
      document.lineAt(start.line + at),
    )
      .filter(
        ({ text }, at, all) => text.trim() !== "" && (at === all.length - 1 || (all[at + 1]?.text ?? "").trim() === ""),
      )
      .map(({ lineNumber, text }) => new vscode.Position(lineNumber, text.search(/(?:\s\^n-[\w-]+)?\s*$/))),
  );
  if (!(await editor.edit((edit) => ends.forEach((end) => edit.insert(end, " #private")))))
    throw new Error(vscode.l10n.t("The text was not made private, because its file could not be edited."));
  await save(document);
}

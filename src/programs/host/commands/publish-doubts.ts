// Asks the organiser about a doubt that has stopped publishing, and writes the answer.
import * as vscode from "vscode";
import { formatCount } from "#base/text";
import type { Doubt } from "#programs/site/publishing";
import { baseName } from "../platform/files";
import { moveFromSeasons } from "./move-private-text";
import type { FeatureServices } from "./services";

/** The publisher is a separate bundle, so its error is recognised by its shape. */
export const doubtsIn = (error: unknown): readonly Doubt[] =>
  error instanceof Error && "doubts" in error ? (error.doubts as readonly Doubt[]) : [];

/** A dialog has room for about this much. Anything longer is selected in the editor behind it. */
const quotedLinesMax = 16;

function quote(text: string): string {
  const lines = text.split("\n");
  const rest = lines.length - quotedLinesMax;
  return rest > 0
    ? [...lines.slice(0, quotedLinesMax), vscode.l10n.t("and {0} more", formatCount(rest, "line"))].join("\n")
    : text;
}

/**
 * Settles the first doubt, or all that Move Private Text can. An answer moves lines, so the caller has to look for the
 * others again. Returns false if the organiser cancels, which leaves the doubtful text open in an editor.
 */
export async function settleDoubts(
  services: FeatureServices,
  doubts: readonly Doubt[],
  seasons: readonly vscode.Uri[],
): Promise<boolean> {
  const [first] = doubts;
  if (!first) return true;
  const { path, line, reason } = first;
  const uri = vscode.Uri.file(path);
  const answers = first.answers();
  if (!/\.pdf$/i.test(path)) {
    const document = await vscode.workspace.openTextDocument(uri);
    const { start = line, end = line + 1 } = answers.private?.lines ?? {};
    await vscode.window.showTextDocument(document, { selection: new vscode.Range(start, 0, end, 0) });
    // Publishing reads the saved file, so it would meet the same doubt again.
    if (document.isDirty) throw new Error(vscode.l10n.t("Save {0}, and publish again.", baseName(uri)));
  }
  const [makePrivate, declarePublic] = [vscode.l10n.t("Make private"), vscode.l10n.t("This is public")];
  const moveAll = vscode.l10n.t("Move All Private Text");
  const isSame = answers.private?.text === answers.public?.text;
  const detail = [
    vscode.l10n.t("{0} ({1} left)", baseName(uri), formatCount(doubts.length, "doubt")),
    answers.private &&
      (isSame ? "" : `${vscode.l10n.t("“{0}” moves this:", makePrivate)}\n`) + quote(answers.private.text),
    answers.public &&
      !isSame &&
      `${vscode.l10n.t("“{0}” answers only this:", declarePublic)}\n${quote(answers.public.text)}`,
  ];
  const movable = doubts.filter(({ isMovable }) => isMovable).length;
  const offered = [
    ...(answers.private ? [makePrivate] : []),
    ...(answers.public ? [declarePublic] : []),
    ...(movable > Number(answers.private !== undefined) ? [moveAll] : []),
  ];
  const choice = await vscode.window.showWarningMessage(
    reason,
    { modal: true, detail: detail.filter(Boolean).join("\n\n") },
    ...offered,
  );
  if (choice === undefined) return false;
  if (choice === moveAll) {
    await moveFromSeasons(services, seasons);
    return true;
  }
  (choice === makePrivate ? answers.private : answers.public)?.write();
  await services.library.refresh();
  return true;
}

// Asks the organiser about a doubt that has stopped publishing, and writes the answer.
import * as vscode from "vscode";
import { collapseWhitespace, formatCount } from "#base/text";
import { hashText } from "#reading/hash";
import type { Doubt, Move } from "#programs/site/publishing";
import { baseName, contains } from "../platform/files";
import { lazy } from "../platform/lazy";
import { showReadonlyDocument } from "../platform/readonly-document";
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

/** The publisher reads the saved files, so it would meet the same doubt again. */
export function refuseUnsaved(places: readonly vscode.Uri[]): void {
  const unsaved = vscode.workspace.textDocuments.find(
    ({ isDirty, uri }) => isDirty && places.some((place) => String(place) === String(uri) || contains(place, uri)),
  );
  if (unsaved) throw new Error(vscode.l10n.t("Save {0}, and try again.", vscode.workspace.asRelativePath(unsaved.uri)));
}

/** Selects each extent in the editor while its item has the focus. */
async function pickMove(moves: readonly Move[], select: (move: Move) => Promise<void>): Promise<Move | undefined> {
  if (moves.length < 2) return moves[0];
  const items = moves.map((move) => ({
    label: move.label,
    description: formatCount(move.text.split("\n").filter(Boolean).length, "line"),
    detail: collapseWhitespace(move.text),
    move,
  }));
  const picked = await vscode.window.showQuickPick(items, {
    title: vscode.l10n.t("How much is private?"),
    ignoreFocusOut: true,
    onDidSelectItem: (item: (typeof items)[number]) => select(item.move),
  });
  return picked?.move;
}

/** Moves whatever needs no judgement, and lists it. */
async function moveAll(seasons: readonly vscode.Uri[], site: readonly vscode.Uri[]): Promise<void> {
  if (!lazy.publishing) return;
  const { describeMoves, movePrivateText, withBorrowedGuides } = await lazy.publishing();
  const pathsOf = (uris: readonly vscode.Uri[]): readonly string[] => uris.map(({ fsPath }) => fsPath);
  let text = "";
  for (const folder of await withBorrowedGuides(pathsOf(seasons)))
    text += describeMoves(await movePrivateText(folder, Date.now(), pathsOf(site)));
  if (text !== "") await showReadonlyDocument(`${hashText(text)}/moved-text.txt`, text);
}

/**
 * Settles the first doubt, and on request all those that need no judgement. An answer moves lines, so the caller has to
 * look for the others again. Returns false if the organiser cancels, which leaves the doubtful text open in an editor.
 * `site` lists the seasons that are being published together.
 */
export async function settleDoubts(
  { library }: Pick<FeatureServices, "library">,
  doubts: readonly Doubt[],
  seasons: readonly vscode.Uri[],
  site = seasons,
): Promise<boolean> {
  const [first, ...others] = doubts;
  if (!first) return true;
  const { path, line, reason } = first;
  const uri = vscode.Uri.file(path);
  const { moves, public: asPublic } = first.answers();
  const only = moves.length === 1 ? moves[0] : undefined;
  const select = async (move: Move | undefined): Promise<void> => {
    if (/\.pdf$/i.test(path)) return;
    const { start = line, end = line + 1 } = move?.lines ?? {};
    await vscode.window.showTextDocument(uri, { selection: new vscode.Range(start, 0, end, 0), preserveFocus: true });
  };
  await select(only);
  refuseUnsaved([uri]);
  const makePrivate = moves.length > 1 ? vscode.l10n.t("Make private…") : vscode.l10n.t("Make private");
  const declarePublic = vscode.l10n.t("This is public");
  const all = vscode.l10n.t("Move All Private Text");
  const shown = (only ?? asPublic ?? moves[0])?.text;
  const differs = asPublic && asPublic.text !== shown;
  const detail = [
    vscode.l10n.t("{0} ({1} left)", baseName(uri), formatCount(doubts.length, "doubt")),
    shown && (differs ? `${vscode.l10n.t("“{0}” moves this:", makePrivate)}\n` : "") + quote(shown),
    differs && `${vscode.l10n.t("“{0}” answers only this:", declarePublic)}\n${quote(asPublic.text)}`,
  ];
  const offered = [
    ...(moves.length > 0 ? [makePrivate] : []),
    ...(asPublic ? [declarePublic] : []),
    ...(moves.length > 0 && others.some(({ answers }) => answers().isCertain) ? [all] : []),
  ];
  const choice = await vscode.window.showWarningMessage(
    reason,
    { modal: true, detail: detail.filter(Boolean).join("\n\n") },
    ...offered,
  );
  if (choice === all) refuseUnsaved(seasons);
  const answer = choice === declarePublic ? asPublic : choice !== undefined && (await pickMove(moves, select));
  if (!answer) return false;
  answer.write();
  if (choice === all) await moveAll(seasons, site);
  await library.refresh();
  return true;
}

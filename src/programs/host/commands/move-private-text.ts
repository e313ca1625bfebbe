// Move Private Text: moves whatever earlier releases withheld from a season's files, shows the result, and offers to
// undo it.
import * as vscode from "vscode";
import { formatCount } from "#base/text";
import { hashText } from "#reading/hash";
import type { MovedText } from "#programs/site/publishing";
import { contains } from "../platform/files";
import { lazy } from "../platform/lazy";
import { showReadonlyDocument } from "../platform/readonly-document";
import type { FeatureServices } from "./services";

type Services = Pick<FeatureServices, "library">;

const describe = (moved: readonly MovedText[]): string =>
  moved
    .map(({ path, lines }) =>
      [`${vscode.workspace.asRelativePath(path)}:`, ...lines.map((line) => `  ${line}`), ""].join("\n"),
    )
    .join("\n");

/** Returns false if the organiser has undone the move. `site` lists the seasons that are being published together. */
export async function moveFromSeasons(
  { library }: Services,
  folders: readonly vscode.Uri[],
  site = folders,
): Promise<boolean> {
  if (!lazy.publishing || folders.some(({ scheme }) => scheme !== "file"))
    throw new Error(
      vscode.l10n.t("To move a season's private text, open its folder on your computer or on a remote machine."),
    );
  const unsaved = vscode.workspace.textDocuments.find(
    ({ isDirty, uri }) => isDirty && folders.some((folder) => contains(folder, uri)),
  );
  if (unsaved) throw new Error(vscode.l10n.t("Save {0}, and try again.", vscode.workspace.asRelativePath(unsaved.uri)));
  const { movePrivateText, undoMove, withBorrowedGuides } = await lazy.publishing();
  const results = new Map<string, readonly MovedText[]>();
  for (const folder of await withBorrowedGuides(folders.map(({ fsPath }) => fsPath)))
    results.set(
      folder,
      await movePrivateText(
        folder,
        Date.now(),
        site.map(({ fsPath }) => fsPath),
      ),
    );
  const moved = [...results.values()].flat();
  if (moved.length === 0) return true;
  await library.refresh();
  const text = describe(moved);
  await showReadonlyDocument(`${hashText(text)}/moved-text.txt`, text);
  const count = formatCount(moved.flatMap(({ lines }) => lines).length, "line");
  const keep = {
    label: vscode.l10n.t("Keep"),
    detail: vscode.l10n.t(
      "You still see the text in place. Git ignores it, so give co-organisers a copy of the folder.",
    ),
  };
  const undo = { label: vscode.l10n.t("Undo") };
  // Unlike a dialog, a quick pick leaves the text free to be scrolled.
  const title = vscode.l10n.t("Moved {0} to the members-only folder", count);
  if ((await vscode.window.showQuickPick([keep, undo], { title, ignoreFocusOut: true }))?.label !== undo.label)
    return true;
  for (const [folder, own] of results) if (own.length > 0) undoMove(folder);
  await library.refresh();
  return false;
}

/** `subject` is a season's folder. Without one, this applies to every season of the workspace. */
export async function movePrivateText(services: Services, subject: unknown): Promise<void> {
  const own = (await services.library.catalogue()).filter(({ origin }) => origin === "workspace");
  const seasons = own.filter(({ folder }) => !(subject instanceof vscode.Uri) || folder === String(subject));
  const folders = seasons.map(({ folder }) => vscode.Uri.parse(folder, true));
  if (!(await moveFromSeasons(services, folders, []))) return;
  // What is left needs its author's judgement.
  const [first] = (await services.library.catalogue())
    .filter(({ folder }) => seasons.some((each) => each.folder === folder))
    .flatMap(({ folder, season }) =>
      [season, ...season.sessions].flatMap(({ doubts = [] }) => doubts.map((doubt) => ({ ...doubt, folder }))),
    );
  if (!first)
    return void vscode.window.setStatusBarMessage(
      `$(check) ${vscode.l10n.t("No private text is left to move.")}`,
      5000,
    );
  const { folder, file, line } = first;
  await vscode.window.showTextDocument(vscode.Uri.joinPath(vscode.Uri.parse(folder, true), file), {
    selection: new vscode.Range(line, 0, line + 1, 0),
  });
  void vscode.window.showWarningMessage(
    vscode.l10n.t("This line may be private too. Choose Make Selection Private, or end it with “<!-- public -->”."),
  );
}

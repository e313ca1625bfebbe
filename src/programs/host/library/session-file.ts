// Changes a workspace season's files on behalf of a page, without opening them in an editor.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { describeSaveError } from "#base/save-error";
import { collapseWhitespace } from "#base/text";
import { type NewQuestion, newQuestionFiles } from "#reading/meeting/question-files";
import type { FileChange } from "#reading/session/edit-front-matter";
import type { Session } from "#reading/model/session";
import { changeFiles } from "#programs/writer/change-files";
import { runAsync } from "#programs/writer/disk";
import { finishInterruptedIn, locate } from "../platform/editor-file";
import { lazy } from "../platform/lazy";
import { findDirtyDocument, SharedTextFiles } from "../platform/shared-text-file";
import type { SessionEntry } from "./catalogue";
import type { SessionLibrary } from "./library";
import { passGate } from "../platform/group-gate";

const files = new SharedTextFiles();

type Parse = (source: string) => Session;

export function requireEditable({ origin }: SessionEntry): void {
  if (origin !== "workspace") throw new Error(vscode.l10n.t("The supplied sessions cannot be changed."));
}

async function parserFor({ known }: SessionLibrary, { session, seasonName }: SessionEntry): Promise<Parse> {
  const { readSeason } = await lazy.typesetting();
  return (source) =>
    readSeason(undefined, seasonName, [{ fileName: session.fileName, source }], known).season.sessions[0] ?? session;
}

/** Returns what the session's own file holds, without the questions that have files of their own. */
export const sessionAsWritten = async (library: SessionLibrary, entry: SessionEntry): Promise<Session> =>
  (await parserFor(library, entry))(await files.read(vscode.Uri.parse(entry.uri, true)));

/** Applies an idempotent change, which may quote the session's questions. Returns what the file then holds. */
export async function changeSession(
  library: SessionLibrary,
  entry: SessionEntry,
  change: (source: string, parse: Parse) => string,
): Promise<Session> {
  requireEditable(entry);
  const parse = await parserFor(library, entry);
  let result = "";
  const questions = entry.session.points.map(({ text }) => collapseWhitespace(text)).join("\n");
  const apply = (source: string): string => {
    if (source === "") throw new Error(vscode.l10n.t("{0} is empty or no longer exists.", entry.session.fileName));
    result = change(source, parse);
    return result;
  };
  await files.change(vscode.Uri.parse(entry.uri, true), apply, questions);
  return parse(result);
}

/** Skips the questions that the session has already. */
export async function addQuestionsTo(
  library: SessionLibrary,
  entry: SessionEntry,
  questions: readonly NewQuestion[],
  now = Date.now(),
): Promise<void> {
  requireEditable(entry);
  await library.refresh();
  const session = (await library.session(entry.uri))?.session;
  if (!session) throw new Error(vscode.l10n.t("{0} is empty or no longer exists.", entry.session.fileName));
  for (const { fileName, source } of newQuestionFiles(session, questions, now))
    await files.change(vscode.Uri.joinPath(vscode.Uri.parse(entry.folder, true), fileName), () => source);
  await library.refresh();
}

/**
 * Applies all the changes or none, in order. A file with unsaved edits can be changed only through its editor, so in
 * that case the files are changed one by one, after every change has been tried.
 */
export async function applyChanges(folder: vscode.Uri, changes: readonly FileChange[], known = ""): Promise<void> {
  const uriOf = (name: string): vscode.Uri => vscode.Uri.joinPath(folder, name);
  await finishInterruptedIn(folder);
  const edits = new Map<string, Record<"name" | "path" | "before" | "after", string>>();
  for (const { name, change } of changes) {
    try {
      const { path } = await locate(uriOf(name));
      const before = edits.get(path)?.before ?? (await files.read(uriOf(name)));
      const after = change(edits.get(path)?.after ?? before);
      await passGate(uriOf(name), { content: after, known: `${before}\n${known}` });
      if (after !== before) edits.set(path, { name, path, before, after });
    } catch (cause) {
      throw new Error(vscode.l10n.t("{0} cannot be changed. {1}", name, errorMessage(cause)), { cause });
    }
  }
  const explain = (cause: unknown, path: string): Error =>
    new Error(describeSaveError(cause, edits.get(path)?.name ?? path), { cause });
  if (changes.length > 1 && !changes.some(({ name }) => findDirtyDocument(uriOf(name)))) {
    const { disk, path } = await locate(folder);
    const isWithin = [...edits.keys()].every((each) => each.startsWith(`${path}/`));
    return runAsync(changeFiles(disk, [...edits.values()], { explain, ...(isWithin && { root: path }) }));
  }
  for (const { name, change } of changes)
    await files.change(uriOf(name), change, known).catch((cause: unknown) => {
      throw explain(cause, name);
    });
}

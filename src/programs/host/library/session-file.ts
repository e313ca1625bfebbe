// Changes a workspace season's files on behalf of a page, without opening them in an editor.
import * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { describeSaveError } from "#base/save-error";
import { collapseWhitespace } from "#base/text";
import { type NewQuestion, newQuestionFiles } from "#reading/meeting/question-files";
import type { FileChange } from "#reading/session/edit-front-matter";
import type { Session } from "#reading/model/session";
import { isSessionFile } from "#reading/session/session-file";
import { lazy } from "../platform/lazy";
import { SharedTextFiles } from "../platform/shared-text-file";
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

const writesAtOnce = 16;

/** Tries every change before writing any, so that one broken file does not leave the season half changed. */
export async function applyChanges(folder: vscode.Uri, changes: readonly FileChange[], known = ""): Promise<void> {
  const added: FileChange[] = [];
  for (const each of changes) {
    const { name, change } = each;
    try {
      const uri = vscode.Uri.joinPath(folder, name);
      const before = await files.read(uri);
      if (before === "" && isSessionFile(name, "", true)) added.push(each);
      await passGate(uri, { content: change(before), known: `${before}\n${known}` });
    } catch (cause) {
      throw new Error(vscode.l10n.t("{0} cannot be changed. {1}", name, errorMessage(cause)), { cause });
    }
  }
  const write = ({ name, change }: FileChange): Promise<void> =>
    files.change(vscode.Uri.joinPath(folder, name), change, known).catch((cause: unknown) => {
      throw new Error(describeSaveError(cause, name), { cause });
    });
  // Each write waits to see that it has lasted. New sessions that follow one another wait together.
  const batch: Promise<void>[] = [];
  for (const change of changes) {
    if (!added.includes(change) || batch.length === writesAtOnce) await Promise.all(batch.splice(0));
    if (added.includes(change)) batch.push(write(change));
    else await write(change);
  }
  await Promise.all(batch);
}

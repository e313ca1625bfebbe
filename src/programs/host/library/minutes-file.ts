// Decides which file holds a session's minutes. Those that its season may not publish stay out of Git.
import * as vscode from "vscode";
import { withoutAsker } from "#reading/meeting/floor-questions";
import type { MinutesChange } from "#reading/minutes/minutes";
import { splitMinutes, withMinutesSection, writeMinutes } from "#reading/minutes/write-minutes";
import { mayPublish, minutesFileOf } from "#reading/publishing/audience";
import { passesGate } from "#reading/publishing/gate";
import { SharedTextFiles } from "../platform/shared-text-file";
import type { SessionEntry } from "./catalogue";
import type { SessionLibrary } from "./library";
import { changeSession, requireEditable } from "./session-file";

const files = new SharedTextFiles();

/** Tests a file that the library may not have read yet. The season decides whether a call may be shown. */
const isUnmarked = (text: string): boolean => passesGate(text, { hasCall: () => false });

/** Returns the changes to make to the text that holds the minutes. Applying them twice must do no harm. */
type ChangesTo = (source: string) => readonly MinutesChange[];

/**
 * Changes a session's minutes, and returns the text that then holds them, unless that text may be private.
 * Minutes that are still in the session's file move to the members-only folder with the first change that goes there.
 */
export async function changeMinutes(
  library: SessionLibrary,
  entry: SessionEntry,
  changesTo: ChangesTo,
): Promise<string | undefined> {
  requireEditable(entry);
  const { season, session } = entry;
  const isPublished = mayPublish(season, "minutes");
  const withholdsAskers = isPublished && !mayPublish(season, "names");
  const change = (source: string): string =>
    changesTo(source)
      .map((each) => (withholdsAskers ? withoutAsker(each) : each))
      .reduce(writeMinutes, source);
  const uri = vscode.Uri.joinPath(vscode.Uri.parse(entry.folder, true), minutesFileOf(session.fileName));
  const [stored, own] = await Promise.all([files.read(uri), files.read(vscode.Uri.parse(entry.uri, true))]);
  if (own === "") throw new Error(vscode.l10n.t("{0} is empty or no longer exists.", session.fileName));
  // A mark anywhere in the session may be meant to cover its minutes.
  const isOwnClear = isUnmarked(own) && session.doubts === undefined;
  if (isPublished && stored === "") {
    const { body } = await changeSession(library, entry, change);
    return isOwnClear ? body : undefined;
  }
  const earlier = isOwnClear ? splitMinutes(own).minutes : "";
  let result = withMinutesSection(stored, earlier);
  if (change(result) !== result) {
    await files.change(uri, (source) => (result = change(withMinutesSection(source, earlier))), own);
    if (earlier !== "")
      await changeSession(library, entry, (source) => {
        const { minutes, rest } = splitMinutes(source);
        return minutes === earlier ? rest : source;
      });
  }
  return isUnmarked(result) ? result : undefined;
}

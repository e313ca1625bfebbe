// Moves whole files between a season's folder and its members-only folder.
import { join } from "node:path";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "#reading/lossless";
import { questionFilesOf } from "#reading/meeting/question-files";
import type { Session } from "#reading/model/session";
import { minutesFileOf, movedTextFileOf } from "#reading/publishing/audience";
import { withoutNames } from "#reading/publishing/names";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { isPrivateFile } from "#reading/publishing/private-files";
import { remarksFileOf } from "#reading/remarks/attach-remarks";
import { movedTextBetween, withMovedText } from "#reading/season/moved-text";
import { asPrivateFile } from "../check/doubts";
import { readTextSync } from "../files";
import type { SeasonFolder } from "../read/read-season-folder";
import { editFiles } from "./write-files";

/** An undefined text deletes its file. */
const writeTexts = (folder: string, like: string, texts: Readonly<Record<string, string | undefined>>): void =>
  editFiles(
    Object.entries(texts)
      .map(([name, after]) => ({
        path: join(folder, name),
        before: readTextSync(join(folder, name)),
        after,
        like: join(folder, like),
      }))
      .filter(({ before, after }) => before !== after),
  );

/** A draft is kept off the website too, but co-organisers work on it through Git. */
const isSecret = (name: string, text: string): boolean =>
  hasPrivateTag(name) || isPrivateFile(text.replace(/^(?:draft|(?:dg-)?publish(?:ed)?)[ \t]*:.*/gm, ""));

/**
 * Moves the private sessions, with their questions and remarks, and any other private file. Returns the names of the
 * files that it has `hidden`, and of the private remarks that stay `exposed`.
 */
export function hidePrivateFiles(stored: SeasonFolder): Readonly<Record<"hidden" | "exposed", readonly string[]>> {
  const { folder, season, files, pages } = stored;
  const read = (name: string): string => readTextSync(join(folder, name)) ?? "";
  const remarksOf = ({ readings }: Session) => readings.flatMap((reading) => remarksFileOf(reading, files) ?? []);
  const secret = season.sessions.filter(({ fileName, storedAs }) => storedAs ?? isSecret(fileName, read(fileName)));
  const parts = secret.flatMap((session) => [...questionFilesOf(session, files), ...remarksOf(session)]);
  // A session that names a file of remarks cannot be published without it.
  const needed = season.sessions.filter((session) => !secret.includes(session)).flatMap(remarksOf);
  const names = [
    ...files.filter((file) => !needed.includes(file)).map(({ fileName }) => fileName),
    ...Object.keys(pages),
  ];
  const hidden = names.filter((name) => {
    const text = read(name);
    const moved = read(movedTextFileOf(name));
    if (text === "" || !(isSecret(name, text) || parts.some(({ fileName }) => fileName === name))) return false;
    // An older branch may still have a file that has been moved, and edited since.
    if (isPrivateFile(moved)) return false;
    const whole = keepingLineEndings(text, (source) => withMovedText(source, moved));
    const after = isPrivateFile(whole) || hasPrivateTag(name) ? whole : asPrivateFile(whole);
    writeTexts(folder, name, { [movedTextFileOf(name)]: after, [name]: undefined });
    return true;
  });
  const exposed = needed.filter(({ fileName, source }) => isSecret(fileName, source)).map(({ fileName }) => fileName);
  return { hidden, exposed };
}

/** Appends a session's minutes to its file. Their private passages and any withheld names stay in members-only. */
export function returnMinutes(folder: string, name: string, showsNames: boolean): void {
  const read = (each: string): string => withLineFeeds(readTextSync(join(folder, each)) ?? "");
  const withMoved = (each: string): string => withMovedText(read(each), read(movedTextFileOf(each)));
  const minutes = minutesFileOf(name);
  const whole = endingInBlankLine(withMoved(name)) + withMoved(minutes);
  const shown = endingInBlankLine(read(name)) + (showsNames ? read(minutes) : withoutNames(read(minutes)));
  writeTexts(folder, name, {
    [movedTextFileOf(name)]: movedTextBetween(whole, shown) || undefined,
    [name]: keepingLineEndings(readTextSync(join(folder, name)) ?? "", () => shown),
    [minutes]: undefined,
    [movedTextFileOf(minutes)]: undefined,
  });
}

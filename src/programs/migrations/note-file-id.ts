// Infers the id of a notes file whose anchors an earlier release wrote without one.
import { type AnchorsFile, sessionIdInAnchors } from "#reading/notes/anchors-file";
import type { FileId } from "#reading/notes/file-identity";
import { isAuthorName } from "#reading/notes/note-author";

/** Takes the place of the season's folder in the id of a file that has been moved out of it. */
export const unknownFolder = "*";

/**
 * `stem` is the name of the anchors file without its ending. `seasonFolder` is undefined unless the file is directly in
 * a season's folder. Returns undefined if the anchors name no session.
 */
export function inferFileId(anchors: AnchorsFile, stem: string, seasonFolder: string | undefined): FileId | undefined {
  const session = sessionIdInAnchors(anchors);
  if (session === undefined) return undefined;
  const suffix = /\.([^.]+)$/.exec(stem)?.[1] ?? "";
  const member = seasonFolder !== undefined && isAuthorName(suffix) ? suffix.normalize() : "";
  return { folder: seasonFolder ?? unknownFolder, session, member };
}

// What identifies a notes file, whatever its name: an id in its front matter. Also recognises the names that sync
// programs give to the losing side of a conflict.
import { findFrontMatter } from "../markdown/front-matter";

export const idProperty = "idsrg";

export interface FileId {
  /** The name of the season's folder among the notes, which is where the file started. */
  readonly folder: string;
  readonly session: string;
  /** Whose file it is in a shared folder, or "". */
  readonly member: string;
}

/** Returns "pdfs/epoxy" or "spring/s1/ada". Two computers arrive at the same id without meeting. */
export const formatFileId = ({ folder, session, member }: FileId): string =>
  [folder, session, member].filter((part) => part !== "").join("/");

export function parseFileId(text: string): FileId | undefined {
  const [folder, session, member = "", ...others] = text.split("/");
  return folder && session && others.length === 0 ? { folder, session, member } : undefined;
}

/** The id is read from every file of a vault, which a YAML parser would make slow. Any style of scalar is accepted. */
const idLine = new RegExp(
  String.raw`^["']?${idProperty}["']?[ \t]*:\s*(?:("(?:[^"\\]|\\.)*")|'((?:[^']|'')*)'|(.*?)(?:\s+#.*)?\s*$)`,
  "m",
);

export function fileIdIn(markdown: string): FileId | undefined {
  const [, double, single, plain = ""] = idLine.exec(findFrontMatter(markdown)?.yaml ?? "") ?? [];
  if (double !== undefined) return parseFileId(double.slice(1, -1).replaceAll(/\\(.)/g, "$1"));
  return parseFileId(single?.replaceAll("''", "'") ?? plain);
}

/** Syncthing's mark, and that of Dropbox, Nextcloud, ownCloud and Obsidian Sync. Dropbox translates its words. */
const conflictMark =
  /\.sync-conflict-\d{8}-\d{6}(?:-[A-Z\d]+)?(?=\.\w+$)| \([^()]*(?:conflict|konflikt|conflit)[^()]*\d{4}-?\d\d-?\d\d[^()]*(?:\(\d+\))?\)(?=\.\w+$)/i;

/** Returns the name of the file that a conflict copy was made of. Any other name is returned as it is. */
export function originalName(name: string): string {
  const original = name.replace(conflictMark, "");
  return original === name ? name : originalName(original);
}

export const isConflictCopy = (name: string): boolean => conflictMark.test(name);

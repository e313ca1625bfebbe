// The gate for everything that the extension writes. A group's folder is read by its members, and often by anyone who
// can see its repository, so it takes nothing personal and no new line tagged #private.
import * as vscode from "vscode";
import { errorWithRemedy } from "#base/save-error";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { hasPrivateTag, newPrivateLineTest } from "#reading/publishing/privacy";
import { writeUngated } from "./editor-file";
import { isSameFolder, listFolder, userHome } from "./files";
import { ignoreMembersOnly } from "./ignore-rule";

export interface Outgoing {
  readonly content: string | Uint8Array;
  /** Text that the group's folder already has, such as the file's present content. */
  readonly known?: string | undefined;
  /** Set for an export of the reader's own notes or papers. */
  readonly isPersonal?: boolean;
}

const guards = new Set<(target: vscode.Uri) => Promise<void>>();

/** Adds a check that runs before every write, and stops the write by rejecting. */
export function guardWrites(guard: (target: vscode.Uri) => Promise<void>): vscode.Disposable {
  guards.add(guard);
  return new vscode.Disposable(() => guards.delete(guard));
}

export async function passGuards(target: vscode.Uri): Promise<void> {
  for (const guard of guards) await guard(target);
  await ignoreMembersOnly(target);
}

/** Rejects with a message for the user if a guard objects, or if the content may not go into a group's folder. */
export async function passGate(target: vscode.Uri, outgoing: Outgoing): Promise<void> {
  await passGuards(target);
  const objection = objectionTo(outgoing);
  if (objection !== undefined && (await isInGroupFolder(target))) throw errorWithRemedy(objection);
}

const excerptLengthMax = 80;

/** A field's name includes its indentation. */
const nameOf = (line: string): string | undefined => /^[ -]*\w+:/.exec(line)?.[0];

/** A field that is tagged already, such as a private presenter, may take another value. */
const taggedFields = (text: string): readonly string[] =>
  (findFrontMatter(text)?.yaml ?? "").split("\n").filter((line) => hasPrivateTag(line) && nameOf(line) !== undefined);

function objectionTo({ content, known = "", isPersonal }: Outgoing): string | undefined {
  if (isPersonal)
    return vscode.l10n.t("This export is personal, so it cannot go in the group's folder. Save it somewhere else.");
  if (typeof content !== "string" || !hasPrivateTag(content)) return undefined;
  const tagged = new Set(taggedFields(known).map(nameOf));
  const edited = taggedFields(content).filter((field) => tagged.has(nameOf(field)));
  const line = content.split("\n").find(newPrivateLineTest([known, ...edited].join("\n")));
  return (
    line &&
    vscode.l10n.t("Text tagged #private cannot go in the group's folder: “{0}”", line.trim().slice(0, excerptLengthMax))
  );
}

const seasonFile = /\/sessions\/[^/]+\/(?:questions\/|remarks\/)?[^/]+\.md$/i;

/**
 * Whether a path is one of a season's files, or lies in an open folder that has a season. A home directory does not
 * count, because it also holds the personal folder and the extension's storage.
 */
export async function isInGroupFolder(uri: vscode.Uri): Promise<boolean> {
  if (seasonFile.test(uri.path)) return true;
  const folder = vscode.workspace.getWorkspaceFolder(uri)?.uri;
  const home = userHome();
  if (!folder || (home && isSameFolder(folder, home))) return false;
  return hasSessions(folder);
}

/** Whether a folder has a season, with or without a season.md. */
export async function hasSessions(folder: vscode.Uri): Promise<boolean> {
  const sessions = vscode.Uri.joinPath(folder, "sessions");
  const seasons = (await listFolder(sessions)).map((name) => listFolder(vscode.Uri.joinPath(sessions, name)));
  return (await Promise.all(seasons)).flat().some((name) => /\.md$/i.test(name));
}

/**
 * Creates or replaces a file atomically. A link at its path is replaced too, unless `keepsLinks` is set. For a file
 * that other windows may be changing, use `SharedTextFiles`.
 */
export async function writeWhole(
  uri: vscode.Uri,
  content: Outgoing["content"],
  { keepsLinks = false } = {},
): Promise<void> {
  await passGate(uri, { content });
  await writeUngated(uri, content, keepsLinks);
}

// Validates the settings and the names that determine the paths of notes files.
import { collapseWhitespace } from "#base/text";
import { isAuthorName } from "#reading/notes/note-author";
import { homeFolderName } from "#reading/notes/versions";
import { mainTitle } from "#reading/model/citation";
import type { Reading } from "#reading/model/session";

/**
 * Returns the folder setting as path segments. An untrusted workspace may supply it, so anything invalid or outside the
 * workspace folder falls back to the default.
 */
export function parseNotesFolder(setting: unknown): readonly string[] {
  const segments =
    typeof setting === "string"
      ? setting
          .trim()
          .split(/[/\\]+/)
          .filter((part) => part !== "" && part !== ".")
      : [];
  const inside =
    typeof setting === "string" &&
    !/^\s*[/\\]/.test(setting) &&
    segments.every((part) => part !== ".." && !/[:*?"<>|\0]/.test(part));
  return inside && segments.length > 0 ? segments : ["notes"];
}

interface Machine {
  readonly platform: string;
  readonly env?: Readonly<Record<string, string | undefined>>;
}

/** Matches %NAME%, ${userHome}, ${env:NAME}, ${NAME} and a leading $NAME. */
const variablePattern = /%([a-z_][\w()]*)%|\$\{(?:env:)?([^}]*)\}|^\$(\w+)/gi;

export interface HomeFolder {
  /** Undefined if there is no home directory to start from. */
  readonly path: string | undefined;
  /** A variable in the setting that has no value. `path` is then the default. */
  readonly unknownVariable?: string;
}

/**
 * Finds the personal notes folder. The setting may be quoted, as Explorer's "Copy as path" leaves it, and may contain
 * variables. A relative path starts in the user's home directory, with or without "~/".
 */
export function parseHomeFolder(setting: unknown, machine: Machine): HomeFolder {
  const { platform, env = {} } = machine;
  const userHome = env[platform === "win32" ? "USERPROFILE" : "HOME"];
  let unknownVariable: string | undefined;
  const expanded = (typeof setting === "string" ? setting : "")
    .trim()
    .replace(/^(["'])(.*)\1$/s, "$2")
    .replaceAll(variablePattern, (variable, percent?: string, braced?: string, bare?: string) => {
      const name = percent ?? braced ?? bare ?? "";
      const value = name === "userHome" ? userHome : env[name];
      if (!value) unknownVariable ??= variable;
      return value ?? "";
    });
  if (unknownVariable !== undefined) return { ...parseHomeFolder("", machine), unknownVariable };
  const path = expanded.replace(/[/\\]+$/, "") || homeFolderName;
  if (/^([a-z]:|[/\\])/i.test(path)) return { path };
  return { path: userHome ? userHome.replace(/[/\\]$/, "") + `/${path}`.replace(/^\/~(?=[/\\]|$)/, "") : undefined };
}

/** Returns the member's name for use in file names; empty if it is unset or invalid. */
export function parseAuthorName(setting: unknown): string {
  const name = typeof setting === "string" ? setting.trim().normalize() : "";
  return isAuthorName(name) ? name : "";
}

/** Whether a file is "STEM.anchors.json" or a member's "STEM.NAME.anchors.json". */
export const isNamedAfter = (anchorsName: string, stem: string): boolean =>
  anchorsName.startsWith(`${stem}.`) && /^(?:[^.]+\.)?anchors\.json$/.test(anchorsName.slice(stem.length + 1));

const stemLengthMax = 60;

/**
 * Names a paper's notes file by the key in the reader's bibliography, or else by its title. Omits the characters that
 * a file system or a wiki link refuses, and the dot that would start a member's name. Empty if nothing is left.
 */
export function paperFileStem({ citekey, title }: Pick<Reading, "citekey" | "title">): string {
  const words = collapseWhitespace((citekey ?? mainTitle(title)).replaceAll(/[\p{C}\\/:*?"<>|#^[\].]/gu, " "));
  const stem = words.length <= stemLengthMax ? words : words.slice(0, stemLengthMax + 1).replace(/ \S*$|.$/su, "");
  return /^(?:con|prn|aux|nul|com\d|lpt\d)$/i.test(stem) ? "" : stem.normalize();
}

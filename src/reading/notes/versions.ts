// Names the stored versions of a notes file. A name holds the time and a hash of the content, so a directory listing
// describes the history, two windows never overwrite each other's versions, and corruption is detectable.
import { hashText } from "../hash";

/** The default name of the personal folder, which holds the versions, within the user's home directory. */
export const homeFolderName = "IDSRG Notes";

/** The file that records the URI of the folder that a tree of versions belongs to. */
export const sourceFolderFileName = "folder.txt";

export interface FileVersion {
  /** Milliseconds since 1970. */
  readonly time: number;
  readonly hash: string;
  /** The name of the version's file. */
  readonly name: string;
}

/** Returns the versions, oldest first, ignoring other files. */
export function parseVersionNames(names: readonly string[]): readonly FileVersion[] {
  const found = names
    .flatMap((name): FileVersion[] => {
      const { time, content } = parseVersionName(name);
      return time === undefined || content === undefined ? [] : [{ time, hash: content, name }];
    })
    .toSorted((one, other) => one.time - other.time);
  // Two windows that saw the same change have both stored it.
  return withoutRepeats(found);
}

const withoutRepeats = (versions: readonly FileVersion[]): readonly FileVersion[] =>
  versions.filter((version, index) => version.hash !== versions[index - 1]?.hash);

/** Omits the empty versions that record a file's absence, as during a rename, unless the file is still absent. */
export function withoutAbsences(versions: readonly FileVersion[]): readonly FileVersion[] {
  const empty = hashText("");
  return withoutRepeats(versions.filter((version) => version.hash !== empty || version === versions.at(-1)));
}

/** Returns undefined if the text is unchanged, or if the file has always been empty. `extension` includes the dot. */
export function nextVersion(
  versions: readonly FileVersion[],
  text: string,
  now: number,
  extension: string,
): FileVersion | undefined {
  const last = versions.at(-1);
  const content = hashText(text);
  if (last === undefined ? text === "" : last.hash === content) return undefined;
  // Keep the versions in order even if the clock was set back.
  const savedAt = Math.max(now, (last?.time ?? 0) + 1);
  return { time: savedAt, hash: content, name: `${fileNameTimestamp(savedAt)}.${content}${extension}` };
}

/** Returns the version that was current at a time; undefined before the first. */
export function versionAt(versions: readonly FileVersion[], time: number): FileVersion | undefined {
  return versions.findLast(({ time: savedAt }) => savedAt <= time);
}

export function isIntact(version: FileVersion, text: string): boolean {
  return hashText(text) === version.hash;
}

/** Formats a time so that it is valid in a file name on every system: 2030-01-31T10.20.30.456Z. */
export function fileNameTimestamp(time: number): string {
  return new Date(time).toISOString().replaceAll(":", ".");
}

/** Returns the time in a file name, if it has one. */
export function parseFileNameTimestamp(name: string): number | undefined {
  return parseVersionName(name).time;
}

function parseVersionName(name: string): { readonly time?: number; readonly content?: string | undefined } {
  const [, hour, minute, second, content] =
    /^(\d{4}-\d\d-\d\dT\d\d)\.(\d\d)\.(\d\d\.\d{3}Z)(?:\.([0-9a-z]+))?\.\w+$/.exec(name) ?? [];
  const time = Date.parse(`${hour}:${minute}:${second}`);
  return Number.isNaN(time) ? {} : { time, content };
}

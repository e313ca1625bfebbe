// Finds the conflict copies among a season's Markdown files, and merges one into its original where that is safe.
import { diffComm } from "node-diff3";
import { isMap, isSeq, parseDocument } from "yaml";
import { uniqueBy } from "#base/maps";
import {
  byOriginality,
  copyDepth,
  extendsName,
  groupCopies,
  isConflictCopy,
  isMarkedAsCopyOf,
  isNamedAsCopyOf,
  mayBeCopy,
  originalName,
} from "../conflict-copies";
import { splitIntoLines } from "../markdown/block-model";
import { findFrontMatter, propertyIn } from "../markdown/front-matter";
import { isQuestionFile } from "../meeting/question-files";
import { isRemarksFile } from "../session/remarks-file";
import { pathInSeason } from "../model/destination";
import type { SessionFile } from "../session/session-file";
import { hasNewMarks, sharesMostLines } from "../publishing/versions";
import { hasPrivateTag } from "../publishing/privacy";
import { mayBePrivateFile } from "../publishing/private-files";

export interface SeasonCopy {
  readonly copy: SessionFile;
  readonly original: SessionFile;
}

const idIn = (file: SessionFile): string =>
  isQuestionFile(file) ? (/^\W*:::+ *point +(\S+)/m.exec(file.source)?.[1] ?? "") : propertyIn(file.source, "id");

/** Two files that share an id but have unrelated names are more likely two sessions, one of which needs a new id. */
function isCopyWithSameId({ fileName, source }: SessionFile, original: SessionFile): boolean {
  if (isNamedAsCopyOf(fileName, original.fileName)) return true;
  const hasSameNumber = propertyIn(source, "number") === propertyIn(original.source, "number");
  if (hasSameNumber && extendsName(fileName, original.fileName)) return true;
  // The original may have been renamed. A session may share its id with its season, or with a deleted one.
  return (
    (isConflictCopy(fileName) || (mayBeCopy(fileName) && hasSameNumber)) &&
    original.fileName !== "season.md" &&
    propertyIn(original.source, "deleted") !== "true"
  );
}

/** Needs two signs out of three: a sync program's mark, mostly the same lines, and text that only it withholds. */
function isCopyWithoutId(file: SessionFile, original: SessionFile): boolean {
  if (!extendsName(file.fileName, original.fileName)) return false;
  const evidence = [
    isMarkedAsCopyOf(file.fileName, original.fileName),
    sharesMostLines(file.source, original.source),
    isMorePrivate(file, original),
  ];
  return evidence.filter(Boolean).length >= 2;
}

/** Returns the paths of the remarks files that a session's readings name. */
function remarksNamedIn({ source }: SessionFile): readonly string[] {
  const { yaml = "" } = findFrontMatter(source) ?? {};
  const readings = yaml.includes("remarks") && parseDocument(yaml, { schema: "failsafe" }).get("readings");
  const paths = isSeq(readings) ? readings.items.filter(isMap).map((reading) => reading.get("remarks")) : [];
  return paths.flatMap((path) => (typeof path === "string" && pathInSeason(path.trim())?.normalize()) || []);
}

/** Whether a reading names the file, or a closer original of it. A name with an unmistakable mark does not count. */
function isSetApart({ fileName }: SessionFile, original: SessionFile, files: readonly SessionFile[]): boolean {
  if (!isRemarksFile({ fileName })) return false;
  const named = files.flatMap(remarksNamedIn).filter((path) => !isConflictCopy(path));
  return named.some(
    (path) => path === fileName.normalize() || (extendsName(fileName, path) && extendsName(path, original.fileName)),
  );
}

function originalsFirst(files: readonly SessionFile[]): readonly SessionFile[] {
  const names = files.map(({ fileName }) => fileName);
  return files
    .map((file) => ({ file, depth: copyDepth(file.fileName, names) }))
    .toSorted((one, other) => one.depth - other.depth || byOriginality(one.file.fileName, other.file.fileName))
    .map(({ file }) => file);
}

export function findSeasonCopies(files: readonly SessionFile[]): readonly SeasonCopy[] {
  const byName = new Map(files.map((file) => [file.fileName, file]));
  const marked = files.flatMap((copy) => {
    const original = isConflictCopy(copy.fileName) && byName.get(originalName(copy.fileName));
    return original ? { copy, original } : [];
  });
  const byId = Map.groupBy(files, idIn);
  const confirmed = [...byId].flatMap(([id, claimants]) => {
    const looksLikeCopy = id === "" ? isCopyWithoutId : isCopyWithSameId;
    return groupCopies(
      originalsFirst(claimants),
      (file, original) => looksLikeCopy(file, original) && !isSetApart(file, original, files),
    ).flatMap(({ original, copies }) => copies.map((copy) => ({ copy, original })));
  });
  return uniqueBy([...confirmed, ...marked], ({ copy }) => copy);
}

/** Whether one version of a file marks anything that the `other` would publish. */
export const isMorePrivate = ({ source }: Pick<SessionFile, "source">, other: SessionFile): boolean =>
  !mayBePrivateFile(other.source) && (mayBePrivateFile(source) || hasNewMarks(source, other.source));

/**
 * Returns the original with the lines that only its copy has. Their common ancestor is unknown, so this is undefined
 * where a person must choose: if they word or place a line differently, or disagree on a setting or on what is private.
 */
export function mergeSeasonCopy({ fileName, source: original }: SessionFile, copy: string): string | undefined {
  const hasText = (line: string): boolean => line.trim() !== "";
  const hunks = diffComm([...splitIntoLines(original)], [...splitIntoLines(copy)]).map((hunk) => {
    const { common = [], buffer1: ours = [], buffer2: theirs = [] }: Partial<Record<string, string[]>> = { ...hunk };
    return { common, ours, theirs };
  });
  const additions = hunks.filter(({ theirs }) => theirs.some(hasText));
  const onlyOurs = new Set(hunks.flatMap(({ ours }) => ours.filter(hasText)));
  if (additions.some(({ ours, theirs }) => [...ours, ...theirs].some((line) => onlyOurs.has(line)))) return undefined;
  const merged = hunks
    .flatMap((hunk) => (additions.includes(hunk) ? hunk.theirs : [...hunk.common, ...hunk.ours]))
    .join(original.includes("\r\n") ? "\r\n" : "\n");
  const settingsOf = (text: string): string => splitIntoLines(findFrontMatter(text)?.yaml ?? "").join("\n");
  const isSafe = [original, copy].every(
    (each) => settingsOf(each) === settingsOf(merged) && !isMorePrivate({ source: each }, { fileName, source: merged }),
  );
  // An added heading could come between a tag and the text that it is about.
  return isSafe && !(additions.length > 0 && hasPrivateTag(merged)) ? merged : undefined;
}

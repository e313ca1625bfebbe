// A doubt stops publishing until its file answers it. Each answer changes exactly the text that it shows.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { parseDocument } from "yaml";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "#reading/lossless";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { allBlocks, readIntendedBlocks } from "#reading/markdown/block-model";
import { readInlines } from "#reading/markdown/inline-model";
import type { DoubtKind } from "#reading/model/doubt";
import { findMinutes } from "#reading/minutes/minutes";
import { withMinutesSection } from "#reading/minutes/write-minutes";
import { minutesFileOf, movedTextFileOf } from "#reading/publishing/audience";
import { callService } from "#reading/publishing/calls";
import { findComments, withoutSpans } from "#reading/publishing/comments";
import {
  doubtReasons,
  findDoubts,
  type GateRules,
  hasDefiniteTag,
  isListing,
  publicComment,
  withPublicComments,
} from "#reading/publishing/gate";
import { splitLocation } from "#reading/publishing/location";
import { hasCommentMark, hasPrivateTag, withoutPrivateTags } from "#reading/publishing/privacy";
import { textsAfterMove, withoutLines } from "#reading/season/moved-text";
import { fieldsOf } from "#reading/season/members-only";
import { editField, quoted, setField, type TextEdit } from "#reading/session/edit-front-matter";
import { isRemarksFile } from "#reading/session/remarks-file";
import { type Choice, type Extent, mayHaveRange, reachInYaml, reachOf } from "./reach";
import { readTextSync } from "../files";
import { editFiles, type FileEdit } from "../write/write-files";

type Texts = ReadonlyMap<string, string | undefined>;

interface Answer {
  /** The text that the answer affects, for the organiser alone. */
  readonly text: string;
  readonly edits: () => readonly FileEdit[];
  /** Throws if the file has changed since it was read. */
  readonly write: () => void;
}

/** One way to make a doubtful line private. */
export interface Move extends Answer {
  /** Names the extent, as in "This section". */
  readonly label: string;
  readonly lines?: Extent;
  /** The lines of `text` that raise no doubt themselves. */
  readonly unmarked: readonly string[];
}

export interface Answers {
  /** Empty if the text has to be reworded instead. */
  readonly moves: readonly Move[];
  /** Set if the text is private beyond doubt and there is one move, which may then be made without asking. */
  readonly isCertain?: boolean;
  readonly public?: Answer | undefined;
}

export interface Doubt {
  readonly path: string;
  /** From 0. */
  readonly line: number;
  /** Never quotes the text, because it may end up in a public build log. */
  readonly reason: string;
  /** Set for a tag, a comment or a line of an attached file, where a mark at the end of the line is no answer. */
  readonly ignoresPublicMark?: boolean;
  readonly answers: () => Answers;
}

const moveAdvice = "To move the tagged lines, calls and minutes whose extent is clear, add --move-private.";

const answerAdvice = `If a line only looks private, end it with ${publicComment}, or in the front matter with “# public”. For a code block, a diagram or a formula, put the mark on the line above its opening fence.`;

export class DoubtError extends Error {
  readonly doubts: readonly Doubt[];

  constructor(doubts: readonly Doubt[]) {
    const advice = [
      "Nothing was written, because a file is published whole or not at all.",
      "Delete the private text, or cut and paste it into a file of the same name in a folder called members-only, beside season.md. In VS Code or an interactive terminal, publishing asks about each line and does that for you.",
      ...(doubts.some(({ answers }) => answers().isCertain) ? [moveAdvice] : []),
      ...(doubts.every(({ ignoresPublicMark }) => ignoresPublicMark) ? [] : [answerAdvice]),
    ];
    super([...doubts.map(({ path, line, reason }) => `${path}:${line + 1}: ${reason}`), ...advice].join("\n"));
    this.doubts = doubts;
  }
}

/** A season's Markdown file, or the group's ideas in YAML, as it is stored. */
export interface StoredFile {
  readonly folder: string;
  readonly fileName: string;
  readonly source: string;
  /** Set for a session, whose minutes have a file of their own. */
  readonly isSession?: boolean;
}

/** Turns new texts, by their paths within `folder`, into edits. A new file takes the permissions of `file`. */
function editsOf({ folder, fileName, source }: StoredFile, texts: Texts): readonly FileEdit[] {
  return [...texts].flatMap(([name, after]) => {
    const before = name === fileName ? source : readTextSync(join(folder, name));
    return before === after ? [] : { path: join(folder, name), before, after, like: join(folder, fileName) };
  });
}

/** Writes all of the texts or none. `file` must still be as it was read. An undefined text deletes its file. */
export const writeTexts = (file: StoredFile, texts: Texts): void => editFiles(editsOf(file, texts));

/** Writes all of the answers or none. No two may change the same file. */
export const writeAnswers = (answers: readonly Answer[]): void => editFiles(answers.flatMap(({ edits }) => edits()));

const answerOf = (text: string, edits: Answer["edits"]): Answer => ({ text, edits, write: () => editFiles(edits()) });

const editing = (file: StoredFile, text: string, edit: TextEdit): Answer =>
  answerOf(text, () => editsOf(file, new Map([[file.fileName, keepingLineEndings(file.source, edit)]])));

const isYaml = ({ fileName }: StoredFile): boolean => fileName.endsWith(".yaml");

/** Reduces a file to `shown`, and stores the rest. */
function reduceTo(file: StoredFile, shown: string): readonly FileEdit[] {
  const moved = readTextSync(join(file.folder, movedTextFileOf(file.fileName))) ?? "";
  return editsOf(file, textsAfterMove(file.fileName, { text: file.source, moved }, shown));
}

/** A meeting goes on writing to the file of minutes, and a season can later choose to publish it. */
function moveMinutes(file: StoredFile, minutes: string, extent: Extent): readonly FileEdit[] {
  const target = minutesFileOf(file.fileName);
  const later = withLineFeeds(readTextSync(join(file.folder, target)) ?? "");
  const lines = later.split("\n");
  const { start = 0, end = 0 } = findMinutes(lines) ?? {};
  const isOneSection = lines.every((each, at) => (start <= at && at < end) || each.trim() === "");
  const texts = new Map([
    [target, isOneSection ? withMinutesSection(`${minutes}\n`, later) : endingInBlankLine(minutes) + later],
    [file.fileName, keepingLineEndings(file.source, (source) => withoutLines(source, extent))],
  ]);
  return editsOf(file, texts);
}

/** Removes the references to the footnotes that `moved` defines, because a missing footnote stops publishing. */
function withoutFootnoteMarks(source: string, moved: string): string {
  if (!moved.includes("[^")) return source;
  const marks = readInlines(source).filter(
    ({ kind, from, to }) => kind === "footnote" && moved.includes(`${source.slice(from, to)}:`),
  );
  return withoutSpans(source, marks);
}

function moveLines(file: StoredFile, line: number, { label, ...extent }: Choice): Move {
  const source = withLineFeeds(file.source);
  const all = source.split("\n");
  const lines = all.slice(extent.start, extent.end);
  const text = lines.join("\n").trimEnd();
  const marked = [line - extent.start, ...findDoubts(`\n${text}`).map((each) => each.line - 1)];
  const isMinutes = file.isSession && extent.start === line && findMinutes(all)?.start === line;
  return {
    ...answerOf(text, () =>
      isMinutes
        ? moveMinutes(file, text, extent)
        : reduceTo(file, withoutFootnoteMarks(withoutLines(source, extent), text)),
    ),
    label,
    lines: extent,
    unmarked: lines.filter((each, at) => /[\p{L}\p{N}]/u.test(each) && !marked.includes(at)),
  };
}

/** Takes the comments out of a line that also has other text. */
function moveComments(file: StoredFile, line: number): readonly Move[] {
  const source = withLineFeeds(file.source);
  const lineAt = (offset: number): number => source.slice(0, offset).split("\n").length - 1;
  const comments = findComments(source).filter(({ from, isClosed }) => isClosed && lineAt(from) === line);
  if (comments.length === 0) return [];
  const text = comments.map(({ from, to }) => source.slice(from, to)).join(" ");
  const lines = { start: line, end: lineAt(comments.at(-1)?.to ?? 0) + 1 };
  const rest = withoutSpans(source, comments).split("\n");
  // A “-->” within the comment has ended it sooner than its author meant.
  if (rest[line]?.includes("-->")) return [];
  return [{ ...answerOf(text, () => reduceTo(file, rest.join("\n"))), label: "Only the comment", lines, unmarked: [] }];
}

/** Takes a tagged YAML comment off the end of a field. A comment that is only the tag is about the field instead. */
function moveFieldComment(file: StoredFile, line: number): Move | undefined {
  const source = withLineFeeds(file.source);
  const lines = source.split("\n");
  const [, field = "", text = ""] = /^(.*?\S)\s+(# .*)/.exec(lines[line] ?? "") ?? [];
  if (hasPrivateTag(field) || !/\p{L}/u.test(withoutPrivateTags(text)) || !keepsFields(source, line, field))
    return undefined;
  const answer = answerOf(text, () => reduceTo(file, lines.with(line, field).join("\n")));
  return { ...answer, label: "Only the comment", lines: { start: line, end: line + 1 }, unmarked: [] };
}

const moveWhole = (file: StoredFile): Move => ({
  ...editing(file, `All of ${file.fileName}`, asPrivateFile),
  label: "The whole file",
  unmarked: [],
});

/** A label in one of these fields is about the file, so moving only the field would publish the rest. */
const fieldOfFile =
  /^["']?(?:title|tags?|audience|visibility|access|privacy|status|draft|private|internal|hidden|unlisted|restricted|\w+[_-]?only)\b/i;

/** Any other call may be an example in a discussion of security. */
const isDefiniteCall = (line: string): boolean =>
  callService.test(line) || /^\W*(?:meeting id|passcode)\W*:/i.test(line);

function movesOf(file: StoredFile, line: number, kind: DoubtKind, isMarked: boolean): Answers {
  const source = withLineFeeds(file.source);
  const lines = source.split("\n");
  const { choices, isKnown } = isYaml(file)
    ? reachInYaml(lines, line, lines.length)
    : reachOf(source, line, kind, isRemarksFile(file));
  const moves = choices.map((choice) => moveLines(file, line, choice));
  const field =
    line < (findFrontMatter(source)?.bodyLine ?? 0) && lines.findLast((each, at) => at <= line && /^\w/.test(each));
  if (kind === "label" && field && fieldOfFile.test(field))
    return { moves: file.fileName === "season.md" ? [] : [moveWhole(file)] };
  const fieldComment = field && kind === "tag" && moveFieldComment(file, line);
  if (fieldComment) return { moves: [fieldComment, ...moves] };
  const hasComment = kind === "comment" || (field && hasCommentMark(moves[0]?.text ?? ""));
  if (!hasComment) return { moves, isCertain: isKnown && isMarked && !mayHaveRange(source) };
  const isInline = !choices.some(({ label }) => /comment|closing/.test(label));
  return { moves: [...(isInline ? moveComments(file, line) : []), ...moves] };
}

/** Whether replacing a line leaves the front matter's data unchanged. Within some values, “#” starts no comment. */
function keepsFields(source: string, at: number, replacement: string): boolean {
  const dataOf = (text: string): string => {
    const document = parseDocument(findFrontMatter(text)?.yaml ?? "", { schema: "failsafe" });
    return document.errors.length > 0 ? text : JSON.stringify(document);
  };
  return dataOf(source.split("\n").with(at, replacement).join("\n")) === dataOf(source);
}

/** Removes a tag. For any other doubt, adds the public mark above a listing, before a comment or after the line. */
function declarePublic(file: StoredFile, line: number, kind: DoubtKind): Answer {
  const source = withLineFeeds(file.source);
  const lines = source.split("\n");
  const text = lines[line] ?? "";
  const replacing = (after: string): Answer => editing(file, text, () => lines.with(line, after).join("\n"));
  const listing = allBlocks(isYaml(file) ? [] : readIntendedBlocks(source)).find(
    (block) =>
      (block.kind === "formula" || (block.kind === "fence" && block.info !== "page")) &&
      block.start <= line &&
      line < block.end,
  );
  if (listing && (kind !== "tag" || (listing.kind === "fence" && isListing(listing.info)))) {
    const indent = /^[\s>]*/.exec(lines[listing.start] ?? "")?.[0] ?? "";
    const answered = lines.toSpliced(listing.start, 0, indent + publicComment).join("\n");
    return editing(file, lines.slice(listing.start, listing.end).join("\n"), () => answered);
  }
  if (kind === "tag") return replacing(withoutPrivateTags(text).trimEnd());
  if (kind === "comment") return replacing(withPublicComments(text));
  const [yaml, at] = isYaml(file) ? [`---\n${source}\n---\n`, line + 1] : [source, line];
  const commented = `${text} # public`;
  if (at < (findFrontMatter(yaml)?.bodyLine ?? 0) && keepsFields(yaml, at, commented)) return replacing(commented);
  return replacing(text.replace(/(?:\s*\|)?\s*$/, (end) => ` ${publicComment}${end}`));
}

const isMark = (kind: DoubtKind, line: string): boolean =>
  kind === "tag" || (kind === "call" && isDefiniteCall(line)) || (kind === "minutes" && /^#+ \W*minutes\b/i.test(line));

export const lineDoubt = (file: StoredFile, line: number, kind: DoubtKind, reason = doubtReasons[kind]): Doubt => ({
  path: join(file.folder, file.fileName),
  line,
  reason,
  ignoresPublicMark: kind === "tag" || kind === "comment",
  answers: () => ({
    ...movesOf(file, line, kind, isMark(kind, withLineFeeds(file.source).split("\n")[line] ?? "")),
    public: declarePublic(file, line, kind),
  }),
});

/** For a line that belongs to private text, and so has to follow it. */
export const leftoverDoubt = (file: StoredFile, line: number, reason: string): Doubt => ({
  ...lineDoubt(file, line, "tag", reason),
  answers: () => movesOf(file, line, "repeat", true),
});

/** `shown` has the lines of the file, but may have blanks for imported lines that are not published. */
export function fileDoubts(file: StoredFile, rules: GateRules, shown = file.source): readonly Doubt[] {
  const lines = withLineFeeds(shown).split("\n");
  return findDoubts(shown, rules).map(({ line, kind }) =>
    lineDoubt(file, line, kind === "tag" && !hasDefiniteTag(lines[line] ?? "") ? "label" : kind),
  );
}

/** Moves a call from the room's field to its own. */
const withCallApart: TextEdit = (source) => {
  const { where, call } = fieldsOf(source);
  const parts = splitLocation(typeof where === "string" ? where : "");
  if (parts.call === undefined || /^where:.*\s# public\s*$/m.test(source)) return source;
  const calls = [call, parts.call].filter((each) => typeof each === "string").join(", ");
  return setField("call", quoted(calls))(setField("where", quoted(parts.where ?? ""))(source));
};

export function roomDoubts(file: StoredFile): readonly Doubt[] {
  const lines = withLineFeeds(file.source).split("\n");
  const line = lines.findIndex((each) => /^["']?where\b/.test(each));
  if (line < 0 || withCallApart(file.source) === file.source) return [];
  const reason = "The room has a link or a number, which may be a call's. A call belongs in “call”.";
  const move = {
    ...editing(file, lines[line] ?? "", withCallApart),
    label: "The call, to its own field",
    unmarked: [],
  };
  const answers = (): Answers => ({ moves: [move], isCertain: true, public: declarePublic(file, line, "call") });
  return [{ ...lineDoubt(file, line, "call", reason), answers }];
}

export const asPrivateFile: TextEdit = (source) =>
  findFrontMatter(source) ? setField("private", "true")(source) : `---\nprivate: true\n---\n${source}`;

/** For a file whose name or title raises the doubt. A public mark on a line of its own answers it. */
export function nameDoubts(file: StoredFile, reason: string): readonly Doubt[] {
  if (file.source.split(/\r?\n/).includes(publicComment)) return [];
  const move = moveWhole(file);
  const answers = {
    moves: [move],
    public: editing(file, move.text, (source) => `${source.trimEnd()}\n\n${publicComment}\n`),
  };
  const remedy = `Add “private: true” to the front matter, or ${publicComment} on a line of its own.`;
  return [{ path: join(file.folder, file.fileName), line: 0, reason: `${reason} ${remedy}`, answers: () => answers }];
}

/** For a file that is also stored as wholly private, at `privatePath`. An older branch may have such a copy. */
export const publicCopyDoubt = (file: StoredFile, privatePath: string): Doubt => ({
  path: join(file.folder, file.fileName),
  line: 0,
  reason: `This looks like a copy of ${privatePath}, which is private. Add “private: true” to the front matter, or to publish this file, take the private one out of members-only.`,
  ignoresPublicMark: true,
  answers: () => ({ moves: [moveWhole(file)] }),
});

/** A doubtful line in a published file that is not Markdown. */
export interface AttachedLine extends Pick<Doubt, "path" | "line" | "reason"> {
  readonly text: string;
}

/** The season that publishes an attached file, with the fingerprints in its `cleared` field. */
export interface AttachingSeason {
  readonly folder: string;
  readonly cleared?: readonly string[] | undefined;
}

/**
 * Such a file cannot hold an answer, so season.md records the line's fingerprint instead, and the file is made private
 * as a whole. Returns no doubt for a line that has been answered.
 */
export function attachmentDoubts(
  { text, ...doubt }: AttachedLine,
  { folder, cleared = [] }: AttachingSeason,
): readonly Doubt[] {
  const { path } = doubt;
  const fingerprint = `${basename(path)} ${createHash("sha256").update(text.trim()).digest("hex").slice(0, 8)}`;
  if (cleared.includes(fingerprint)) return [];
  const name = relative(folder, path).split(sep).join("/");
  const moveFile = (): readonly FileEdit[] => {
    const target = join(folder, movedTextFileOf(name));
    if (existsSync(target)) throw new Error(`${target} already exists. Rename one of the two files.`);
    const bytes = readFileSync(path);
    return [
      { path: target, before: undefined, after: bytes, like: path },
      { path, before: bytes, after: undefined },
    ];
  };
  const answers: Doubt["answers"] = () => {
    const source = readTextSync(join(folder, "season.md"));
    const clear = editField("cleared", (fields) => fields.set("cleared", [...cleared, fingerprint]));
    const isMovable = !name.startsWith("..") && !name.endsWith(".ts") && existsSync(path);
    return {
      moves: isMovable ? [{ ...answerOf(`All of ${name}`, moveFile), label: "The whole file", unmarked: [] }] : [],
      public: source === undefined ? undefined : editing({ folder, fileName: "season.md", source }, text.trim(), clear),
    };
  };
  return [
    {
      ...doubt,
      reason: `${doubt.reason} If it is public, add “${fingerprint}” to the list “cleared” in season.md's front matter.`,
      ignoresPublicMark: true,
      answers,
    },
  ];
}

// A doubt stops publishing until its file answers it. Each answer changes exactly the text that it shows.
import { createHash } from "node:crypto";
import { existsSync, renameSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { parseDocument } from "yaml";
import { keepingLineEndings, withLineFeeds } from "#reading/lossless";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { allBlocks, readIntendedBlocks } from "#reading/markdown/block-model";
import type { DoubtKind } from "#reading/model/doubt";
import { movedTextFileOf } from "#reading/publishing/audience";
import { doubtReasons, findDoubts, type GateRules, publicComment } from "#reading/publishing/gate";
import { splitLocation } from "#reading/publishing/location";
import { withoutPrivateTags } from "#reading/publishing/privacy";
import { textsAfterMove, withoutLines } from "#reading/season/moved-text";
import { fieldsOf } from "#reading/season/members-only";
import { editField, quoted, setField, type TextEdit } from "#reading/session/edit-front-matter";
import { type Extent, extentOf, withBareHeading } from "./extent";
import { readTextSync } from "../files";
import { ignoreMembersOnly } from "../write/ignore-rule";
import { createFolder, editFiles, explainingFailure } from "../write/write-files";

interface Answer {
  /** The text that the answer affects, for the organiser alone. */
  readonly text: string;
  /** Where that text is, if it may be more than the doubtful line. */
  readonly lines?: Extent;
  /** Throws if the file has changed since it was read. */
  readonly write: () => void;
}

export interface Doubt {
  readonly path: string;
  /** From 0. */
  readonly line: number;
  /** Never quotes the text, because it may end up in a public build log. */
  readonly reason: string;
  /** Whether earlier releases withheld such text by themselves, so that Move Private Text takes care of it. */
  readonly isMovable?: boolean;
  /** Set for a tag, a comment or a line of an attached file, where a mark on the line is no answer. */
  readonly ignoresPublicMark?: boolean;
  /** An answer is absent if the text has to be reworded instead. */
  readonly answers: () => { readonly private?: Answer | undefined; readonly public?: Answer | undefined };
}

const moveAdvice =
  "To move every tag, comment, call and set of minutes at once, often with the whole section around it, add --move-private.";

const answerAdvice = `If a line only looks private, end it with ${publicComment}, or in the front matter with “# public”.`;

export class DoubtError extends Error {
  readonly doubts: readonly Doubt[];

  constructor(doubts: readonly Doubt[]) {
    const advice = [
      "Nothing was written, because a file is published whole or not at all.",
      "Delete the private text, or cut and paste it into a file of the same name in a folder called members-only, beside season.md. In VS Code, “Publish Website…” does that in one click.",
      ...(doubts.some(({ isMovable }) => isMovable) ? [moveAdvice] : []),
      ...(doubts.every(({ ignoresPublicMark }) => ignoresPublicMark) ? [] : [answerAdvice]),
    ];
    super([...doubts.map(({ path, line, reason }) => `${path}:${line + 1}: ${reason}`), ...advice].join("\n"));
    this.doubts = doubts;
  }
}

/** One of a season's Markdown files, as it is stored. */
export interface StoredFile {
  readonly folder: string;
  readonly fileName: string;
  readonly source: string;
}

/** Writes new texts by their paths within `folder`. `file` must still be as it was read. */
export function writeTexts({ folder, fileName, source }: StoredFile, texts: ReadonlyMap<string, string>): void {
  editFiles(
    [...texts].flatMap(([name, after]) => {
      const before = name === fileName ? source : readTextSync(join(folder, name));
      return before === after ? [] : { path: join(folder, name), before, after };
    }),
  );
}

const editing = (file: StoredFile, text: string, edit: TextEdit): Answer => ({
  text,
  write: () => writeTexts(file, new Map([[file.fileName, keepingLineEndings(file.source, edit)]])),
});

function makePrivate(file: StoredFile, line: number): Answer {
  const source = withLineFeeds(file.source);
  const extent = withBareHeading(source, extentOf(source, line));
  const write = (): void => {
    const moved = readTextSync(join(file.folder, movedTextFileOf(file.fileName))) ?? "";
    writeTexts(file, textsAfterMove(file.fileName, { text: file.source, moved }, withoutLines(source, extent)));
  };
  return { text: source.split("\n").slice(extent.start, extent.end).join("\n").trimEnd(), lines: extent, write };
}

/** Within a value that takes several lines, a YAML comment would be text. */
function takesYamlComment(source: string, at: number): boolean {
  const dataOf = (text: string): string => {
    const document = parseDocument(findFrontMatter(text)?.yaml ?? "", { schema: "failsafe" });
    return document.errors.length > 0 ? text : JSON.stringify(document);
  };
  const lines = source.split("\n");
  return dataOf(lines.with(at, `${lines[at]} # public`).join("\n")) === dataOf(source);
}

/** A tag is answered by removing it, and a listing as a whole. A comment has no answer, since it is never shown. */
function declarePublic(file: StoredFile, line: number, kind: DoubtKind | undefined): Answer | undefined {
  const source = withLineFeeds(file.source);
  const lines = source.split("\n");
  const text = lines[line] ?? "";
  const { bodyLine = 0 } = findFrontMatter(source) ?? {};
  const listing = allBlocks(readIntendedBlocks(source)).find(
    (block) => block.kind === "fence" && block.info !== "page" && block.start <= line && line < block.end,
  );
  const replacing = (after: string): Answer => editing(file, text, () => lines.with(line, after).join("\n"));
  if (kind === "comment")
    return !listing && source.split("%%").length === 2 && text.includes("%%")
      ? replacing(text.replace("%%", "\\%%"))
      : undefined;
  if (listing) {
    const indent = /^[\s>]*/.exec(lines[listing.start] ?? "")?.[0] ?? "";
    const answered = lines.toSpliced(listing.start, 0, indent + publicComment).join("\n");
    return editing(file, lines.slice(listing.start, listing.end).join("\n"), () => answered);
  }
  if (kind === "tag") return replacing(withoutPrivateTags(text).trimEnd());
  if (line < bodyLine && takesYamlComment(source, line)) return replacing(`${text} # public`);
  return replacing(text.replace(/(?:\s*\|)?\s*$/, (end) => ` ${publicComment}${end}`));
}

const isCertain = (kind: DoubtKind | undefined): boolean => kind === "tag" || kind === "comment";

const namesMinutes = ({ source }: StoredFile, line: number): boolean =>
  /^[\s>]*(?:#|:::|\[!|<).*(?:minutes|point:)/i.test(withLineFeeds(source).split("\n")[line] ?? "");

export const lineDoubt = (file: StoredFile, line: number, reason: string, kind?: DoubtKind): Doubt => ({
  path: join(file.folder, file.fileName),
  line,
  reason,
  isMovable: isCertain(kind) || kind === "call" || (kind === "minutes" && namesMinutes(file, line)),
  ignoresPublicMark: isCertain(kind),
  answers: () => ({ private: makePrivate(file, line), public: declarePublic(file, line, kind) }),
});

/** `shown` has the lines of the file, but may have blanks for imported lines that are not published. */
export const fileDoubts = (file: StoredFile, rules: GateRules, shown = file.source): readonly Doubt[] =>
  findDoubts(shown, rules).map(({ line, kind }) => lineDoubt(file, line, doubtReasons[kind], kind));

/** Moves a call from the room's field to its own. */
export const withCallApart: TextEdit = (source) => {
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
  const doubt = lineDoubt(
    file,
    line,
    "The room has a link or a number, which may be a call's. A call belongs in “call”.",
    "call",
  );
  return [
    { ...doubt, answers: () => ({ ...doubt.answers(), private: editing(file, lines[line] ?? "", withCallApart) }) },
  ];
}

export const asPrivateFile: TextEdit = (source) =>
  findFrontMatter(source) ? setField("private", "true")(source) : `---\nprivate: true\n---\n${source}`;

/** For a file whose name or title raises the doubt. The answer has a line of its own. */
export function nameDoubts(file: StoredFile, reason: string): readonly Doubt[] {
  if (file.source.split(/\r?\n/).includes(publicComment)) return [];
  const text = `All of ${file.fileName}`;
  const answers = {
    private: editing(file, text, asPrivateFile),
    public: editing(file, text, (source) => `${source.trimEnd()}\n\n${publicComment}\n`),
  };
  const remedy = `Add “private: true” to the front matter, or ${publicComment} on a line of its own.`;
  return [{ path: join(file.folder, file.fileName), line: 0, reason: `${reason} ${remedy}`, answers: () => answers }];
}

/** A doubtful line in a published file that is not Markdown. */
export interface AttachedLine extends Pick<Doubt, "path" | "line" | "reason" | "isMovable"> {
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
  const moveFile = (): void => {
    const target = join(folder, movedTextFileOf(name));
    if (existsSync(target)) throw new Error(`${target} already exists. Rename one of the two files.`);
    ignoreMembersOnly(target);
    createFolder(dirname(target));
    explainingFailure(path, () => renameSync(path, target));
  };
  const answers: Doubt["answers"] = () => {
    const source = readTextSync(join(folder, "season.md"));
    const clear = editField("cleared", (fields) => fields.set("cleared", [...cleared, fingerprint]));
    const isMovable = !name.startsWith("..") && !name.endsWith(".ts") && existsSync(path);
    return {
      private: isMovable ? { text: `All of ${name}`, write: moveFile } : undefined,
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

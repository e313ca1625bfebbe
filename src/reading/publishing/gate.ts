// The gate at every way out. A text passes whole or not at all, so a mark only has to be noticed, not measured.
import { decodeHTML } from "entities";
import { lettersAndDigits } from "#base/text";
import { allBlocks, linesOfBlock, readIntendedBlocks, splitIntoLines } from "../markdown/block-model";
import { findFrontMatter } from "../markdown/front-matter";
import { linesWithoutCode } from "../markdown/inline-model";
import { diagramComment, isDiagram } from "../markdown/shading-plugin";
import type { DoubtKind, FileDoubt, LineDoubt } from "../model/doubt";
import { type CallTest, callTest } from "./calls";
import { withoutDirectives, withoutSyntaxComments } from "./comments";
import { findContactDetails } from "./contact-details";
import { hasPrivateLabel, looksLikeMinutes } from "./labels";
import { hasCommentMark, hasPrivateTag, type Public, withoutPrivateTags } from "./privacy";
import { privateAmongTags } from "./private-files";
import { rangeTag } from "./wide-marks";

export interface GateRules {
  /** Set for text that is not Markdown, such as a PDF's, a CSV file or source code. Comments are not looked for. */
  readonly isPlain?: boolean;
  /** By default, only the calls that can be recognised without knowing the season. */
  readonly hasCall?: CallTest;
  /** If present, any contact detail but these is a doubt. */
  readonly contacts?: readonly string[] | undefined;
  readonly withholdsMinutes?: boolean;
  /** Set for a website. Members may see the calls in the lines that an import has kept. */
  readonly checksImportedLines?: boolean;
  /** From `taggedLinesIn`. */
  readonly taggedLines?: ReadonlySet<string>;
}

export const publicComment = "<!-- public -->";

const publicMark = /\s*<!-- *public *-->|\s# public\s*$/g;

export const withoutPublicMarks = (text: string): string => text.replace(/ ?<!-- *public *-->/g, "");

/** A comment that has been answered as public, or a mark that is escaped. */
const clearedComment = /<!-- *public *-->(?:<!--.*?(?:-->|$)|%%.*?(?:%%|$))|^\s*<!-- *public *-->\[|\\(?:<!--|%%)/g;

/** Marks each comment in a line as public. One mark at the end of the line would also cover comments added later. */
export const withPublicComments = (line: string): string =>
  /<!--|%%/.test(line)
    ? line.replace(/(?:<!-- *public *-->)?(<!--(?! *public *-->).*?(?:-->|$)|%%.*?(?:%%|$))/g, `${publicComment}$1`)
    : line.replace("[", `${publicComment}[`);

/** In a sentence, these are a mention in backticks or a link's anchor. In code, an identifier or a comment on a key. */
const mentionInProse =
  /(?<![\w`])`#private(?:\/\w+)?`(?=.*[\p{L}\p{N}])|(?<=\]\(https?:\/\/[^\s()]{1,500})#private(?=\))/giu;
const mentionInCode = /#private(?:[A-Z]|[ _-]?keys?\b| *[=;])|(?<=\bthis\.)#private/g;

/** A tag that only starts with “private” is a guess, because it may be a channel's name, such as "#private-cloud". */
export const hasDefiniteTag = (line: string): boolean =>
  rangeTag.test(line) || hasPrivateTag(line.replace(mentionInProse, "").replace(/#private[_-]?[a-z\d]/gi, ""));

/** These fields say where a group meets, and the website treats them apart from text. */
const locationField = /^["']?(?:where|call|id|site|ask)["']?\s*:.*(?:\n[ \t].*)*/gm;

const tagsField = /^["']?tags?["']?\s*:.*(?:\r?\n(?:[ \t#\]-].*)?)*/gim;

/** These fences hold prose, which a page shows. */
const proseFence = /^(?:page|lab|figure|ad-)/;

/** Whether a fence with this info string holds code, in which even a tag may be innocent. */
export const isListing = (info: string): boolean => !proseFence.test(info) && !isDiagram(info);

/** In TeX, this starts a comment, unless it was meant as a percentage or a remainder. */
const formulaComment = /(?<![\\\d])%(?=\s*\p{L}{2})/u;

const knownCall = callTest([], []);

interface Line {
  readonly text: string;
  /** The line without its code. Empty in a listing. */
  readonly prose: string;
  readonly place: "text" | "field" | "tags" | "location" | "code";
  /** Set in a listing that names its language, where a password is an example. */
  readonly isProgram?: boolean;
  readonly isAnswered: boolean;
}

/** A listing cannot hold the answer, so it takes the one on the line above it. */
function markdownLines(source: string, checksImportedLines = false): readonly Line[] {
  const { bodyOffset = 0, bodyLine = 0 } = findFrontMatter(source) ?? {};
  const body = source.slice(bodyOffset);
  const lines = splitIntoLines(source);
  const blocks = /[`~$]/.test(body) ? readIntendedBlocks(body) : undefined;
  const prose = [...lines.slice(0, bodyLine), ...(blocks ? linesWithoutCode(body, blocks) : lines.slice(bodyLine))];
  const [fields = [], untagged = []] = [locationField, tagsField].map((omitted) =>
    splitIntoLines(source.slice(0, bodyOffset).replace(omitted, (field) => field.replace(/.+/g, ""))),
  );
  const programs = new Set<number>();
  const code = new Set<number>();
  const answered = new Set<number>();
  const imported = new Set<number>();
  for (const block of allBlocks(blocks ?? [])) {
    if (block.kind !== "fence" && block.kind !== "formula") continue;
    const isAnswered = lines[bodyLine + block.start - 1]?.replace(/^[\s>]*/, "") === publicComment;
    for (const at of linesOfBlock(block).map((line) => bodyLine + line)) {
      const line = lines[at] ?? "";
      if (isAnswered) answered.add(at);
      if (block.kind === "fence" && block.info === "page" && !checksImportedLines) imported.add(at);
      if (block.kind !== "fence") prose[at] = line.replace(formulaComment, "%%");
      else if (proseFence.test(block.info)) prose[at] = line;
      else if (isDiagram(block.info)) prose[at] = line.match(diagramComment)?.[0] ?? "";
      else code.add(at);
      if (block.kind === "fence" && code.has(at) && !/^(?:$|te?xt|plain|md|markdown)/i.test(block.info))
        programs.add(at);
    }
  }
  const placeOf = (text: string, at: number): Line["place"] => {
    if (at < bodyLine) return untagged[at] !== text ? "tags" : fields[at] === text ? "field" : "location";
    return code.has(at) ? "code" : imported.has(at) ? "location" : "text";
  };
  return lines.map((text, at) => ({
    text,
    prose: answered.has(at) ? "" : (prose[at] ?? ""),
    place: placeOf(text, at),
    isProgram: programs.has(at),
    isAnswered: answered.has(at) || text.search(publicMark) >= 0,
  }));
}

const plainLine = (text: string): Line => ({ text, prose: text, place: "code", isAnswered: false });

/** A shorter line may occur within another by chance. */
const quotedLettersMin = 24;

function repeats(text: string, taggedLines: ReadonlySet<string>): boolean {
  const letters = taggedLines.size === 0 ? "" : lettersAndDigits(text);
  return (
    taggedLines.has(letters) ||
    [...taggedLines].some((each) => each.length >= quotedLettersMin && letters.includes(each))
  );
}

/** The one list of private marks. `<!-- public -->` at the end of a line clears a guess, but not a tag or a comment. */
function doubtAbout({ text, prose, place, isProgram, isAnswered }: Line, rules: GateRules): DoubtKind | undefined {
  const { isPlain, hasCall = knownCall, contacts, withholdsMinutes, taggedLines } = rules;
  if (text.trim() === "" || (isAnswered && place === "code")) return undefined;
  const hasTag = hasPrivateTag(text.replace(place === "code" ? mentionInCode : mentionInProse, ""));
  if (hasTag && (!isAnswered || hasDefiniteTag(text))) return "tag";
  const uncleared = prose.replace(clearedComment, "").replace(publicMark, "");
  if (!isPlain && hasCommentMark(withoutDirectives(withoutSyntaxComments(uncleared)))) return "comment";
  if (isAnswered) return undefined;
  if ((place === "tags" && privateAmongTags.test(text)) || hasPrivateLabel(prose, place === "field")) return "label";
  if (place === "location") return undefined;
  if (hasCall(isProgram ? text.replace(/password|passphrase/gi, "") : text)) return "call";
  if (taggedLines && repeats(text, taggedLines)) return "repeat";
  if (withholdsMinutes && place === "text" && looksLikeMinutes(decodeHTML(prose))) return "minutes";
  return contacts && findContactDetails(prose).some((each) => !contacts.includes(each)) ? "contact" : undefined;
}

export function findDoubts(text: string, rules: GateRules = {}): readonly LineDoubt[] {
  const lines = rules.isPlain ? splitIntoLines(text).map(plainLine) : markdownLines(text, rules.checksImportedLines);
  return lines.flatMap((each, line) => {
    const kind = doubtAbout(each, rules);
    return kind === undefined ? [] : { line, kind };
  });
}

/** Reads a YAML file as if it were front matter. */
export const doubtsInYaml = (yaml: string): readonly LineDoubt[] =>
  findDoubts(`---\n${yaml.replace(/^---/gm, "")}\n---\n`).map(({ line, kind }) => ({ line: line - 1, kind }));

/** Whether a text may be made public. Call this on the exact text that is about to be sent or published. */
export const passesGate = (text: string, rules?: GateRules): text is Public<string> =>
  findDoubts(text, rules).length === 0;

/** A shorter line may recur by chance. */
const lineLettersMin = 12;

/** Returns the letters of the lines that are tagged in `texts`, so that an untagged copy is noticed. */
export const taggedLinesIn = (texts: readonly string[]): ReadonlySet<string> =>
  new Set(
    texts
      .flatMap((text) => (hasPrivateTag(text) ? splitIntoLines(text) : []))
      .filter((line) => hasPrivateTag(line.replace(mentionInProse, "")))
      .map((line) => lettersAndDigits(withoutPrivateTags(line)))
      .filter(({ length }) => length >= lineLettersMin),
  );

/** None quotes the text, because it may end up in a public build log, or reach an assistant. */
export const doubtReasons: Readonly<Record<DoubtKind, string>> = {
  tag: "This is tagged as private.",
  comment: "This has a comment, and comments are never published.",
  label: "This looks private.",
  call: "This looks like a call's address or a passcode.",
  contact: "This has an email address, a telephone number or an internal link.",
  minutes: "This looks like minutes, but the season does not publish them, or the meeting has not begun.",
  repeat: "The same line is private elsewhere.",
};

export const describeDoubt = (path: string, { line, kind }: LineDoubt): string =>
  `${path}:${line + 1}: ${doubtReasons[kind]}`;

/** Stops a way out. Throws one "FILE:LINE: reason" line for each doubt of a session or a season. */
export function refuseDoubts({ doubts = [] }: { readonly doubts?: readonly FileDoubt[] | undefined }): void {
  if (doubts.length === 0) return;
  const advice = "A file goes out whole or not at all. To take its private text out, run Move Private Text.";
  throw new Error([...doubts.map((doubt) => describeDoubt(doubt.file, doubt)), advice].join("\n"));
}

// Divides a model's commentary into its brief and its remarks. Models label and number them in many ways, so a remark
// is recognised by its passage, and takes the title that is next to it.
import { replySource } from "./reply-source";

/** Matches a label at the start of a line, with whatever number, page, emoji or Markdown a model gives it. */
export const labelled = (names: string, flags = "i"): RegExp =>
  new RegExp(
    String.raw`^[ \t>#*_•\d.)[\ud83c-\ud83e\udc00-\udfff\u2600-\u27bf\ufe0f-]{0,12}(?:${names})(?: ?#?\d+(?:(?:[./]| of )\d+)?\.?| \([^()\n]{1,30}\))*[*_\]]{0,2}(?: ?[:：]| [—–-] |—|(?<=\d\.\**) |[ \t]*$)(?:[*_]{1,2}(?=\s|$))?[ \t]*`,
    flags,
  );

export const briefNames = {
  idea: "(?:the |main |key |core )?idea",
  assumes: "(?:it )?assumes|assumptions?",
  costs: "(?:it )?costs?",
  doubt: "(?:what to )?doubts?",
} as const;

export const briefPattern = labelled(Object.values(briefNames).join("|"), "gim");
const remarkPattern = labelled("remark|comment|annotation");
const titlePattern = labelled("title|question|q");
const passagePattern = labelled("passage|quote|quotation|excerpt");
const answerPattern = labelled("answer|explanation|a(?=\\W*:)|steps", "gim");
const picturePattern = labelled("picture");
const endPattern = /^[ \t#*_[(—–-]{0,8}End of (?:the )?commentary\b/im;
const endsWithSentence = /(?:\p{STerm}[”")*]*|\}\}|Picture\W+[\w.-]+\W*)\s*$/u;

/** A heading, a line in bold, or a question. */
const looksLikeTitle = (line: string): boolean =>
  /^\s*(?:#+ .*|(?:\d+\. )?\*\*.*\*\*|.{1,120}[?？][*_]*)\s*$/.test(line);
/** A block quotation, a line in quotation marks, or two stretches around an ellipsis. */
const looksLikePassage = (line: string): boolean =>
  /^\s*(?:>|[*_]*["“].*["”]\W*(?:\(.*\))?$)|\w ?(?:…|\.{3}) ?\w/.test(line);

/** Restores the line breaks of a reply that was copied as rendered text. */
function withLineBreaks(text: string): string {
  if (!/\w\W* \**Passage\**:/.test(text.replaceAll(/^\W*\d+\W/gm, ""))) return text;
  return text
    .replaceAll(
      /(?<=[^\s#>*-])(?<!^\s*\d+\.) +(?=\**(?:(?:Remark(?: \d+)?|Passage|Answer|Picture|Idea|Assumes|Costs|Doubt)\**:|End of commentary))/gm,
      "\n",
    )
    .replaceAll(/(?<=[.?!}:]) (?=\d\. \p{Lu})/gu, "\n");
}

/** Returns the index of each remark's first line. `lines` has no blank ones. */
function remarkStarts(lines: readonly string[]): readonly number[] {
  const starts: number[] = [];
  let passageAt = -1;
  let isLabelled = false;
  for (const [at, line] of lines.entries()) {
    const start = starts.at(-1) ?? -Infinity;
    const previous = lines[at - 1] ?? "";
    const awaitsPassage = start > passageAt;
    const isPassage =
      passagePattern.test(line) ||
      (looksLikePassage(line) &&
        !remarkPattern.test(line) &&
        (awaitsPassage || (!isLabelled && looksLikeTitle(previous))));
    if (remarkPattern.test(line)) {
      // The title may come after its passage.
      if (start !== at - 1 || passageAt !== start) starts.push(at);
      isLabelled = true;
    } else if (isPassage) {
      const hasTitle =
        at > 0 && (titlePattern.test(previous) || looksLikeTitle(previous) || /^\W*\d+[.)] .*[^.]$/.test(previous));
      if (!awaitsPassage) starts.push(hasTitle && !picturePattern.test(previous) ? at - 1 : at);
      passageAt = at;
    }
  }
  return starts;
}

/** The parts of a reply that are complete, as the model wrote them. */
interface CommentaryReply {
  /** Undefined until something follows it. */
  readonly brief: string | undefined;
  readonly remarks: readonly string[];
  /** Whether the model has said that it is done. Providers cut a long reply off without an error. */
  readonly hasEnded: boolean;
}

const headingOrRule = /^(?:#+ .*|-{3,}|\*\*(?!Picture)[^*.]+\*\*|Remarks:?|)\s*$/;
const greeting = /^(?:Sure|Certainly|Of course|Absolutely|Here|Below)\b.*[:.!]\s*$/;

/** The rules and the headings at the end of a part introduce the next one. */
function withoutTrailingHeadings(part: string): string {
  const lines = part.split("\n");
  const last = lines.findLastIndex((line, at) => at === 0 || !headingOrRule.test(line));
  return lines
    .slice(0, last + 1)
    .join("\n")
    .trimEnd();
}

/**
 * Whether a reply starts with its brief or a remark. Other prose may be reasoning whose opening tag was in the prompt,
 * and then its remarks are drafts until the closing tag arrives.
 */
function opensInForm(lines: readonly string[], firstRemarkAt: number | undefined): boolean {
  const first = lines
    .slice(0, firstRemarkAt)
    .find((line) => line.search(briefPattern) === 0 || !(headingOrRule.test(line) || greeting.test(line)));
  return first === undefined || first.search(briefPattern) === 0;
}

/** `isFinished` is false while the reply is arriving, and also once it has been stopped or has failed. */
export function readCommentaryReply(reply: string, isFinished: boolean): CommentaryReply {
  const text = withLineBreaks(replySource(reply, isFinished));
  const end = text.search(endPattern);
  // Each line keeps the blank ones that follow it.
  const lines = (end < 0 ? text : text.slice(0, end)).match(/.*\S.*(?:\n[ \t]*(?=\n))*\n?/g) ?? [];
  // A line that is still arriving may only look like a label.
  const settled = isFinished || end >= 0 || /[:：]/.test(lines.at(-1) ?? "") ? lines : lines.slice(0, -1);
  const starts = remarkStarts(settled.map((line) => line.trimEnd()));
  if (!isFinished && !opensInForm(lines, starts[0])) return { brief: undefined, remarks: [], hasEnded: false };
  const parts = [0, ...starts].map((start, at) => withoutTrailingHeadings(lines.slice(start, starts[at]).join("")));
  const hasPicture = parts
    .at(-1)
    ?.split("\n")
    .some((line) => picturePattern.test(line));
  const isWhole = end >= 0 || (isFinished && (hasPicture || endsWithSentence.test(text.slice(-200))));
  const [lead, ...remarks] = isWhole ? parts : parts.slice(0, -1);
  return {
    brief: lead !== undefined && lead.search(briefPattern) >= 0 ? lead : undefined,
    remarks,
    hasEnded: end >= 0,
  };
}

/** Removes the indentation that a text has from the list item in which the model put it. */
export function outdented(text: string): string {
  const margin = /^ */.exec(text.replace(/^\s*\n/, ""))?.[0].length ?? 0;
  return text.replaceAll(new RegExp(`^ {0,${margin}}`, "gm"), "");
}

interface RemarkFields {
  /** Empty if the model gave none. */
  readonly title: string;
  readonly passage: string;
  readonly answer: string;
}

export function remarkFields(source: string): RemarkFields {
  const lines = source.split(/\r?\n/);
  /** Removes a line, and returns what follows its label. A label that stands alone takes the next line. */
  const take = (at: number, label: RegExp): string => {
    const [line = ""] = at < 0 ? [] : lines.splice(at, 1);
    const text = line.replace(label, "");
    return text.trim() === "" && at >= 0
      ? take(
          lines.findIndex((each, index) => index >= at && each.trim() !== ""),
          label,
        )
      : text;
  };
  const labelAt = lines.findIndex((line) => passagePattern.test(line));
  const passageAt = labelAt >= 0 ? labelAt : lines.findIndex((line, at) => at > 0 && looksLikePassage(line));
  const opening = take(passageAt, passagePattern).replace(/^[\s>]+/, "");
  const isBroken = /(?:…|\.{3})\s*$/.test(opening) && /^[^.?!:]{1,80}$/.test(lines[passageAt] ?? "");
  const passage = isBroken ? `${opening} ${take(passageAt, passagePattern)}` : opening;
  const heading = lines.findIndex((line) => remarkPattern.test(line));
  if (heading >= 0) lines[heading] = lines[heading]?.replace(remarkPattern, "") ?? "";
  const firstAt = lines.findIndex((line) => line.trim() !== "");
  const first = lines[firstAt] ?? "";
  const namedAt = lines.findIndex((line, at) => at <= passageAt + 2 && titlePattern.test(line));
  const hasMore = lines.slice(firstAt + 1).some((line) => line.trim() !== "" && !picturePattern.test(line));
  const isTitle = firstAt < passageAt || (hasMore && (firstAt === heading || looksLikeTitle(first)));
  const title = take(namedAt >= 0 ? namedAt : isTitle ? firstAt : -1, titlePattern);
  return {
    title: title.replace(/^[\s>#*_-]*(?:\d+[.)] )?/, "").replace(/^([^*]*)\*+\s*$/, "$1"),
    passage,
    answer: outdented(outdented(lines.join("\n")).replaceAll(answerPattern, "\n")),
  };
}

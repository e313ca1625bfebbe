// Reads a model's commentary, which is untrusted and may be unfinished, and writes it as a remarks file's Markdown.
// Every word of the model's is escaped, so the only links in that Markdown are the cues and the evidence made here.
import { ellipsise } from "#base/text";
import type { TextSpan } from "../anchors/searchable-text";
import { inertCode, inertLine, inertStart, withoutMarks } from "../model/inert-text";
import type { PageLabels } from "../papers/structure/page-labels";
import type { PassageFinder } from "../papers/quotations/passages";
import type { ReadStep } from "../path/path";
import { locatePassage, occurrencesOf } from "../remarks/locate-remarks";
import { commentaryReading, doubtLabel, evidenceScheme, type Fragment, type WrittenRemark } from "../remarks/remark";
import { stepFinder } from "../remarks/remark-steps";
import { claimsIn } from "./claims";
import { briefNames, briefPattern, labelled, outdented, remarkFields } from "./commentary-parts";
import { findEvidence } from "./evidence";
import { findQuotation, quotedParts } from "./find-quotation";
import { type AnswerPicture, pictureOf } from "./pictures";
import { beyondLabel, readReply, type Reply, silenceLabel } from "./reply";
import { byItem, type ReplyBlock } from "./reply-blocks";
import { type Inline, plain, tidied, wordsOf } from "./reply-inlines";
import { inlinesMarkdown, notFound } from "./saved-reply";

export { readCommentaryReply } from "./commentary-parts";

export interface CommentarySetting {
  readonly passages: PassageFinder;
  readonly labels: Pick<PageLabels, "labelOf">;
  readonly figures: readonly AnswerPicture[];
  /** The reading's plan, whose steps the file's headings name. */
  readonly steps: readonly Pick<ReadStep, "number" | "title">[];
}

const briefLabels = [
  [briefNames.idea, "The idea"],
  [briefNames.assumes, "It assumes"],
  [briefNames.costs, "It costs"],
  [briefNames.doubt, doubtLabel],
] as const;

/** A label that starts with "!" would make a callout, such as "[!private]", and one with "^" a footnote. */
export const link = (label: string, destination: string): string =>
  `[${label.replace(/^[!^]/, "\\$&")}](${destination})`;

/** Reads a finished part of a reply on this paper. */
export const readOnPaper = (text: string, { passages }: CommentarySetting): Reply =>
  readReply(text, true, (words) => findEvidence(words, passages, 0) !== undefined);

/** Returns a line without its Markdown and its evidence. */
export const plainWords = (line: string, setting: CommentarySetting): string =>
  readOnPaper(line, setting)
    .blocks.map(({ inlines }) => wordsOf(inlines))
    .join(" ");

/** Makes each claim whose evidence is in the paper a link, whose title has the paper's own words. */
function claimsMarkdown(inlines: readonly Inline[], { passages, labels }: CommentarySetting, near: number): string {
  const parts = claimsIn(inlines).map(({ inlines: words, evidence }) => {
    // An exclamation mark before a link would make it an image.
    const claim = inlinesMarkdown(words).replace(/!$/, "\\!");
    const found = evidence.flatMap((quoted) => findEvidence(quoted, passages, near) ?? []);
    const links = found.map(({ page, words: printed }, at) => {
      const target = evidenceScheme + labels.labelOf(page).replaceAll(/[^\w.:-]/g, "");
      return link(at === 0 ? claim : "", `${target} "${inertLine(printed).replaceAll('"', '\\"')}"`);
    });
    return (links.join("") || claim) + (found.length < evidence.length ? notFound : "");
  });
  return inertStart(parts.join("").trim());
}

const lineBreak = "\\\n";

/** A remark has only paragraphs and steps, so any other block becomes the lines of a paragraph. */
export function blockMarkdown({ kind, inlines, rows }: ReplyBlock, setting: CommentarySetting, near: number): string {
  const lines =
    kind === "listing"
      ? wordsOf(inlines)
          .split(/\n+/)
          .map((line) => `\`${inertCode(line)}\``)
      : (
          rows?.map((row) => tidied(row.flatMap((cell, at) => (at === 0 ? cell : [plain(" · "), ...cell])))) ?? [
            inlines,
          ]
        ).map((line) => claimsMarkdown(line, setting, near));
  return lines.filter((line) => line !== "").join(lineBreak);
}

/** Joins blocks into one paragraph, in which the items that lie deeper than `depth` keep their markers. */
const joinedMarkdown = (
  blocks: readonly ReplyBlock[],
  depth: number,
  setting: CommentarySetting,
  near: number,
): string =>
  blocks
    .map((block, at) => {
      const item = block.items.slice(depth).at(-1);
      const opens = item && !blocks[at - 1]?.items.includes(item);
      return (
        (opens ? (item.number === undefined ? "• " : `(${item.number}) `) : "") + blockMarkdown(block, setting, near)
      );
    })
    .join(lineBreak);

/** Returns the empty string if the brief has no text. */
export function briefMarkdown(source: string, setting: CommentarySetting): string {
  const starts = [...source.matchAll(briefPattern)].map(({ index }) => index);
  const parts = starts.map((start, at) => source.slice(start, starts[at + 1]));
  const paragraphs = briefLabels.flatMap(([names, label]) => {
    const pattern = labelled(names, "im");
    const blocks = parts
      .filter((part) => part.search(pattern) === 0)
      .flatMap((part) => readOnPaper(outdented(part.replace(pattern, "")), setting).blocks);
    return blocks.length > 0 ? `**${label}:** ${joinedMarkdown(blocks, 0, setting, 0)}` : [];
  });
  return withoutMarks(paragraphs.join("\n\n"));
}

const titleLengthMax = 120;
/** A shorter part of a misquoted opening could be another passage. */
const openingWordsMin = 5;
const openingWordsMax = 16;
const endingWordsMax = 6;

/** Returns the paper's words for the longest run that it has exactly once, because a model may miscopy one or two. */
function uniqueOpening(quoted: string, passages: PassageFinder): string | undefined {
  const words = quoted.split(/\s+/).slice(0, openingWordsMax);
  const shortest = Math.min(words.length, Math.max(openingWordsMin, words.length - 4));
  for (let length = words.length; length >= shortest; length--)
    for (let from = 0; from + length <= words.length; from++) {
      const run = words.slice(from, from + length).join(" ");
      // An exact run counts even if the paper's numbers or signs were extracted badly.
      const exact = occurrencesOf([{ words: run }], passages);
      const [span, rival] = exact.length > 0 ? exact : findQuotation(run, passages);
      if (span && !rival) return printedWords(span, passages) ?? run;
    }
  return undefined;
}

/** Returns undefined if the words would not be found again, as when a formula in them has been corrected. */
function printedWords(span: TextSpan, passages: PassageFinder): string | undefined {
  const words = passages.plainText(span);
  return occurrencesOf([{ words }], passages).some(({ start }) => start === span.start) ? words : undefined;
}

/** Returns a passage's opening, and its ending if that is not part of the opening. */
function fragmentsOf(passage: string, passages: PassageFinder): readonly Fragment[] {
  const [quoted = "", ...later] = quotedParts(passage);
  const ending = later.at(-1) ?? quoted.split(/\s+/).slice(openingWordsMax).slice(-endingWordsMax).join(" ");
  const [span] = findQuotation(ending, passages);
  return [uniqueOpening(quoted, passages) ?? "", (span && printedWords(span, passages)) ?? ending].map((words) => ({
    words,
  }));
}

/** Splits a line in which the answer runs on from the passage, after the last word that the paper has. */
function splitRunOn(line: string, passages: PassageFinder): readonly [passage: string, answer: string] {
  const [, head = "", tail = ""] = /^([^{]*?(?:…|\.{3})|)(.*)$/.exec(line) ?? [];
  const words = tail.trim().split(" ");
  const isAbsent = (_: string, at: number): boolean =>
    findQuotation(words.slice(0, at + 1).join(" "), passages).length === 0;
  const firstAbsent = words.findIndex(isAbsent);
  // The answer's first word may happen to be the paper's next one.
  const start = words.findLastIndex(
    (word, at) => at > 0 && at <= firstAbsent && at > firstAbsent - 3 && /^\p{Lu}/u.test(word),
  );
  const cut = start > 0 ? start : firstAbsent;
  return cut < 0 ? [line, ""] : [`${head} ${words.slice(0, cut).join(" ")}`, words.slice(cut).join(" ")];
}

/** A session's plan may have private words, and the file may be shared, so a title is kept only if the paper has it. */
export function headingAt(line: number, { steps, passages }: CommentarySetting): string {
  const { number, title: words = "" } = stepFinder(steps, passages)(line) ?? {};
  const title = occurrencesOf([{ words }], passages).length > 0 ? words : "";
  return `${number === undefined ? "" : `§${number.replaceAll(/[^\w.-]/g, "")}`} ${inertLine(title)}`.trim();
}

interface PlacedRemark extends WrittenRemark {
  /** Its passage in the paper's text. */
  readonly span: TextSpan;
}

const isStep = ({ items, isBeyond }: ReplyBlock): boolean => items.length > 0 && !isBeyond;

/** Returns a remark's paragraphs, and then its steps as one list. It needs a paragraph, even if it is all steps. */
function answerMarkdown(blocks: readonly ReplyBlock[], setting: CommentarySetting, near: number): readonly string[] {
  const items = [...byItem(blocks.filter(isStep), 0).values()];
  const steps = items.map((item) => joinedMarkdown(item, 1, setting, near));
  const prose = blocks.filter((block) => !isStep(block) && !block.isBeyond);
  const paragraphs = prose.length > 0 ? prose.map((block) => blockMarkdown(block, setting, near)) : steps.splice(0);
  const beyond = joinedMarkdown(
    blocks.filter(({ isBeyond }) => isBeyond),
    0,
    setting,
    near,
  );
  const list = steps.map((step, at) => `${at + 1}. ${step}`).join("\n");
  return [...paragraphs, beyond && `**${beyondLabel}** ${beyond}`, list].filter((text) => text !== "");
}

/** Returns undefined if the remark lacks an answer, or if its passage is not in the paper exactly once. */
export function writeRemark(source: string, setting: CommentarySetting): PlacedRemark | undefined {
  const { passages, labels, figures } = setting;
  const fields = remarkFields(source);
  const hasParagraph = readOnPaper(fields.answer, setting).blocks.some(
    ({ items, isBeyond }) => items.length === 0 && !isBeyond,
  );
  const [quoted, runOn] = hasParagraph ? [fields.passage, ""] : splitRunOn(fields.passage, passages);
  const title = plainWords(fields.title, setting);
  const fragments = fragmentsOf(quoted, passages);
  const located = locatePassage(fragments, passages);
  const reply = readOnPaper(`${runOn}\n${fields.answer}`, setting);
  if (!located || reply.blocks.length === 0) return undefined;
  const { span } = located;
  const figure = pictureOf(reply, figures);
  const picture = figure && /^[\w.-]+$/.test(figure.id) ? `reading:${commentaryReading}#${figure.id}` : "lab:none";
  const passage = fragments.filter((_, at) => located.fragments[at]).map(({ words }) => inertLine(words));
  const page = labels.labelOf(passages.paper.characterAt(span.start)?.page ?? 1);
  const blocks = [
    `> ${link(inertLine(ellipsise(title, titleLengthMax)), picture)}`,
    `> ${passage.join(" … ")}${/^\w+$/.test(page) ? ` (p. ${page})` : ""}`,
    ...(reply.isPaperSilent ? [`**${silenceLabel}**`] : []),
    ...answerMarkdown(reply.blocks, setting, span.start),
  ];
  return { heading: headingAt(located.firstLine, setting), markdown: withoutMarks(blocks.join("\n\n")), span };
}

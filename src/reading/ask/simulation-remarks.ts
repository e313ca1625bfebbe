// Writes a model's remarks on its simulation as a remarks file's Markdown. Every word of the model's is escaped, so the
// only links are the cues, switches, steps and evidence made here.
import { collapseWhitespace, ellipsise } from "#base/text";
import type { TextSpan } from "../anchors/searchable-text";
import { readLinks } from "../markdown/inline-model";
import { sliceOf } from "../markdown/spans";
import { inertLine, inertStart, inertText, withoutMarks } from "../model/inert-text";
import { locatePassage } from "../remarks/locate-remarks";
import { labelled } from "./commentary-parts";
import { blockMarkdown, headingAt, link, plainWords, readOnPaper } from "./commentary-reply";
import { findEvidence } from "./evidence";
import { quotedParts } from "./find-quotation";
import type { ReplyBlock } from "./reply-blocks";
import type { Inline } from "./reply-inlines";
import type { SimulatedBlocks, SimulationSubject } from "./simulation-draft";
import { fieldIn } from "./simulation-reply";

/** A remark that has yet to be checked. */
export interface DraftedRemark {
  readonly number: number;
  /** Undefined if the paper lacks its passage. */
  readonly span: TextSpan | undefined;
  readonly heading: string;
  readonly rule: string | undefined;
  /** The positions, from 1, of the simplifications that it admits. */
  readonly departures: readonly number[];
  readonly blocks: SimulatedBlocks;
  /** What its form lacks, and the evidence that the paper lacks. */
  readonly findings: readonly string[];
}

const fieldNames = {
  passage: "passage",
  scenario: "scenario",
  keep: "keep",
  rule: "rule",
  kept: "with it",
  broken: "without it",
  cause: "cause",
  departures: "departures?",
} as const;

const titleLengthMax = 120;
const stepMarker = /^\s*\d+[.)] +/;

const namesIn = (text: string): readonly string[] => text.match(/[\w-]+/g)?.filter((name) => name !== "none") ?? [];

/** An exclamation mark before a link would make it an image. */
const beforeLink = (text: string): string => inertText(text).replace(/!$/, "\\!");

interface WrittenStep {
  readonly markdown: string;
  readonly moment: string | undefined;
}

/** Keeps only the first link to a moment, because that is the one which moves the picture. */
function stepOf(text: string): WrittenStep {
  const [first, ...later] = readLinks(text).filter(({ href }) => /^step:[\w-]+$/.test(href));
  if (!first) return { markdown: inertLine(text), moment: undefined };
  const rest = later.reduce(
    (words, each) => words.replace(sliceOf(text, each), () => sliceOf(text, each.label)),
    text.slice(first.to),
  );
  const phrase = link(inertText(sliceOf(text, first.label)), first.href);
  return {
    markdown: inertStart(beforeLink(text.slice(0, first.from)) + phrase + inertText(rest)),
    moment: first.href.slice("step:".length),
  };
}

const evidenceIn = (blocks: readonly ReplyBlock[]): readonly Inline[] =>
  blocks.flatMap(({ inlines }) => inlines).filter(({ kind }) => kind === "evidence");

/** A step's words already link to the run, so the links to its evidence follow them. */
function readStep(line: string, subject: SimulationSubject, near: number): WrittenStep {
  const source = line.replace(stepMarker, "");
  const { markdown, moment } = stepOf(plainWords(source, subject));
  const inlines = evidenceIn(readOnPaper(source, subject).blocks);
  const links = blockMarkdown({ kind: "paragraph", inlines, items: [], isBeyond: false }, subject, near);
  return { markdown: `${markdown} ${links}`.trimEnd(), moment };
}

const ellipsis = /…|\. ?\. ?\./;

/** `destination` is that of the switch, which goes on the words between the tildes. */
function quotationOf(passage: string, destination: string | undefined): string {
  const [before = "", struck = "", ...after] = passage.split("~~");
  const escaped = (words: string): string =>
    words
      .split(ellipsis)
      .map((part) => inertText(quotedParts(part).join(" ")))
      .join(" … ");
  const words = escaped(struck).trim();
  const marked = destination === undefined || words === "" ? words : link(words, destination);
  return inertStart(collapseWhitespace(`${escaped(before)} ${marked} ${escaped(after.join(""))}`));
}

/** `source` starts with the remark's title. */
export function readSimulatedRemark(number: number, source: string, subject: SimulationSubject): DraftedRemark {
  const { passages, labels, lab } = subject;
  // A step may have been wrapped.
  const [title = "", ...lines] = source.replaceAll(/\n {2,}(?![\d ])/g, " ").split("\n");
  const others = lines.filter((line) => !stepMarker.test(line));
  const field = (name: keyof typeof fieldNames): string => fieldIn(others, labelled(fieldNames[name])) ?? "";
  const anyField = labelled(Object.values(fieldNames).join("|"));
  // Whatever follows the steps is addressed to us.
  const stepsAt = lines.findIndex((line) => stepMarker.test(line));
  const prose = lines.slice(0, stepsAt < 0 ? undefined : stepsAt).filter((line) => !anyField.test(line));
  const { blocks } = readOnPaper(prose.join("\n"), subject);

  const passage = field("passage");
  const located = locatePassage(
    quotedParts(passage.replaceAll("~~", "")).map((words) => ({ words })),
    passages,
  );
  const near = located?.span.start ?? 0;
  const page = located && labels.labelOf(passages.paper.characterAt(near)?.page ?? 1);

  const steps = lines.filter((line) => stepMarker.test(line)).map((line) => readStep(line, subject, near));
  const [scenario] = namesIn(field("scenario"));
  const [rule] = namesIn(field("rule"));
  const moments = steps.flatMap(({ moment }) => moment ?? []);
  // A remark with a switch rests on the step at which its rule decides.
  const kept = rule === undefined ? namesIn(field("keep")) : [];
  const options = `from: ${moments[0] ?? 0}${kept.length > 0 ? `; keep: ${kept.join(", ")}` : ""}`;
  const run =
    scenario === undefined || moments.length === 0
      ? "lab:none"
      : `lab:${lab}/${scenario}#${moments.at(-1)} "${options}"`;
  const outcomes = (["kept", "broken", "cause"] as const).map((name) =>
    plainWords(field(name), subject).replaceAll(/ *\/ */g, "/"),
  );
  const switchTitle = inertLine(outcomes.join(" / ")).replaceAll('"', '\\"');
  const quotation = quotationOf(passage, rule && `rule:${lab}/${rule} "${switchTitle}"`);

  const unfounded = evidenceIn(blocks)
    .filter(({ text }) => !findEvidence(text, passages, near))
    .map(({ text }) => `The evidence “${text}” is not in the paper. Copy its words exactly, or drop the claim.`);
  const missing = [
    scenario === undefined && "It needs a line Scenario.",
    blocks.length === 0 && "It needs a paragraph.",
    moments.length === 0 && "It needs numbered steps that link to moments.",
    rule !== undefined && !/~~.*\w.*~~/.test(passage) && "Its passage needs ~~ around the words that state its rule.",
    rule !== undefined && outcomes.includes("") && "Its rule needs the lines With it, Without it and Cause.",
  ].filter((finding) => typeof finding === "string");
  return {
    number,
    span: located?.span,
    heading: located ? headingAt(located.firstLine, subject) : "",
    rule,
    departures: field("departures").match(/\d+/g)?.map(Number) ?? [],
    blocks: {
      cue: withoutMarks(
        `> ${link(inertLine(ellipsise(plainWords(title.replace(/\*+\s*$/, ""), subject), titleLengthMax)), run)}`,
      ),
      quotation: withoutMarks(`> ${quotation}${page !== undefined && /^\w+$/.test(page) ? ` (p. ${page})` : ""}`),
      paragraphs: blocks.map((block) => withoutMarks(blockMarkdown(block, subject, near))),
      caveats: [],
      steps: withoutMarks(steps.map(({ markdown }, at) => `${at + 1}. ${markdown}`).join("\n")),
    },
    findings: [...missing, ...unfounded],
  };
}

export const remarkMarkdown = ({ cue, quotation, paragraphs, caveats, steps }: SimulatedBlocks): string =>
  [cue, quotation, ...paragraphs, ...caveats, steps].filter((block) => block !== "").join("\n\n");

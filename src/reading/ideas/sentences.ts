// Splits a paper's running text into sentences, and judges how a sentence uses a name.
import { memoize } from "#base/maps";
import { readBody } from "../papers/structure/body";
import { isBibliographyTitle } from "../papers/structure/headings";
import type { PaperText } from "../papers/text/paper-text";
import { findSections, isInRange } from "../papers/plans/plan-anchors";
import { type Paragraph, sentencesOf } from "../papers/text/prose";
import type { PhraseMatch } from "./phrases";

export type PaperRegion = "abstract" | "body" | "related";

export interface Sentence {
  readonly text: string;
  readonly paragraph: Paragraph;
  /** Where it starts in the paragraph's text. */
  readonly offset: number;
  readonly zone: PaperRegion;
}

const relatedWork = /\b(?:related|prior|previous) (?:work|research|system)|^future work|^acknowledg/i;
/** If the first heading comes later than this, earlier ones were missed. */
const abstractPagesMax = 3;

/** Omits figures, captions, footnotes, running heads, and everything from the bibliography on. */
export const readSentences = memoize((paper: PaperText): readonly Sentence[] => {
  const { lines } = paper;
  const body = readBody(paper);
  const sections = findSections(lines).filter(({ title }) => !/^abstract$/i.test(title));
  const related = sections.filter(({ title }) => relatedWork.test(title));
  const bodyStart = sections.find(({ heading }) => heading.line.page <= abstractPagesMax)?.start ?? 0;
  // A table of contents lists the bibliography too.
  const end = lines.findIndex(({ text }, index) => index > lines.length / 4 && isBibliographyTitle(text));
  return body.paragraphs.flatMap((paragraph) => {
    const line = body.indexAt(paragraph, 0);
    if (end >= 0 && line >= end) return [];
    const zone = line < bodyStart ? "abstract" : related.some((range) => isInRange(line, range)) ? "related" : "body";
    let next = 0;
    return sentencesOf(paragraph.text).map((text): Sentence => {
      const offset = next;
      next += text.length + 1;
      return { text, paragraph, offset, zone };
    });
  });
});

/** Rejects stray labels, table rows and bibliography entries, which have few ordinary words. */
export function isProse(sentence: string): boolean {
  if (/\bIn Proc|\bProceedings of\b|\bpp\. ?\d|\barXiv\b|https?:/.test(sentence)) return false;
  const words = sentence.split(" ");
  const ordinary = words.filter((word) => /^\p{Ll}{2}/u.test(word));
  return words.length >= 6 && words.length <= 90 && ordinary.length > 0.45 * words.length;
}

/** Whether a name is only one example among others, a pointer to a later section, or something that is not used. */
export function isPassing(sentence: string, { start, end }: PhraseMatch): boolean {
  const before = sentence.slice(Math.max(0, start - 60), start);
  const isListed = /, (?:[\w-]+ ){0,3}$/.test(before) && /^,(?: [\w-]+){1,4},/.test(sentence.slice(end));
  return (
    isListed ||
    (sentence.match(/\[[^\]]+\]/g) ?? []).length >= 3 ||
    /^(?:(?:Finally|Next|Then),? )?(?:In )?(?:Section |§ ?)[\dIVX]|\b(?:rest|remainder) of (?:this|the) paper/.test(
      sentence,
    ) ||
    /\b(?:such as|e\.g\.|unlike|including|future work)[^.;)]*$/i.test(before) ||
    /\b(?:like|without|instead of|rather than|no need for|not (?:use|need|require|support))(?: \S+){0,2} $/i.test(
      before,
    )
  );
}

const testing = /\b(?:bugs?|test(?:s|ed|ing)?|inject\w*|fuzz\w*|reproduc\w+|case stud(?:y|ies))\b/i;
/** Three or more proper names, as in "Redis, ZooKeeper and Kafka". */
const nameList = /(?:\b\p{Lu}\w+(?: ?\[\d+\])?(?:,? and |, )){2,}\p{Lu}\w+/gu;

/** Whether a proper name appears as a system under test: in a sentence about testing, or in a list of systems. */
export function isUnderTest(sentence: string, { start, end }: PhraseMatch): boolean {
  const name = sentence.slice(start, end);
  const isProperName = /^\p{Lu}\w+$/u.test(name) || name === "etcd";
  return (
    isProperName && (testing.test(sentence) || (sentence.match(nameList) ?? []).some((list) => list.includes(name)))
  );
}

const claim =
  /\b(?:we|this paper) (?:\w+ )?(?:introduces?|proposes?|presents?|defines?|coins?|calls?(?: this| it)?|terms?) (?:the (?:notion|concept) of |a new \w+(?: \w+)?,? (?:called )?)?["“]?$/i;

/** Whether the authors present the name as their own, as in "We introduce X, a…". */
export const isClaimed = (sentence: string, { start, end }: PhraseMatch): boolean =>
  claim.test(sentence.slice(0, start)) && /^\s?[,.:("”]/.test(sentence.slice(end));

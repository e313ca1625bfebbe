// Names the places in a saved article by its headings, because those who read the original have no page numbers.
import { foldedWords } from "#base/text";
import type { PaperLine } from "../papers/text/lines";
import type { PaperText } from "../papers/text/paper-text";
import { findSections, type Section } from "../papers/plans/plan-anchors";

/** The name of the text between an article's title and its first heading. */
const openingName = "Opening";

const sectionsOfArticle = (lines: readonly PaperLine[]): readonly Section[] =>
  findSections(lines).filter(({ heading }) => heading.line.heading);

/** Returns the heading above the line with this index. Undefined unless the text is a saved article. */
export function headingAbove(lines: readonly PaperLine[], line: number): string | undefined {
  const [title, ...sections] = sectionsOfArticle(lines);
  if (sections.length === 0) return title?.heading.title;
  return sections.findLast(({ start }) => start <= line)?.heading.title ?? openingName;
}

/** Returns the offset in the text from which each heading applies. Empty unless the text is a saved article. */
export const headingStarts = (paper: PaperText): readonly { offset: number; heading: string | undefined }[] =>
  sectionsOfArticle(paper.lines).map(({ start, heading: { line } }, at) => ({
    offset: at === 0 ? 0 : paper.offsetOf({ page: line.page, piece: line.pieces[0], offset: 0 }),
    heading: headingAbove(paper.lines, start),
  }));

/** A shorter heading, such as "Retries", may occur in a question by chance. */
const distinctiveWordsMin = 3;

/** Returns the section whose heading a question names. A short heading must be quoted, or be called a section. */
export function sectionNamedIn(lines: readonly PaperLine[], question: string): Section | undefined {
  const phraseOf = (text: string): string => ` ${foldedWords(text).join(" ")} `;
  const asked = phraseOf(question.replaceAll("§", " section "));
  const quoted = [...question.matchAll(/(?<![\p{L}\d])[“"‘'*_[]+([^“”"*_[\]]+?)[”"’'*_\]](?![\p{L}\d])/gu)];
  const isNamed = (title: string): boolean => {
    const phrase = phraseOf(title);
    const cued = [" section", " section on", " heading", " under"].map((cue) => cue + phrase);
    const forms = foldedWords(title).length >= distinctiveWordsMin ? [phrase] : [...cued, `${phrase}section `];
    return forms.some((form) => asked.includes(form)) || quoted.some(([, words = ""]) => phraseOf(words) === phrase);
  };
  const [opening, ...sections] = sectionsOfArticle(lines);
  const [named] = sections
    .filter(({ title, heading }) => [title, heading.title].some(isNamed))
    .toSorted((one, other) => other.title.length - one.title.length);
  return (
    named ??
    ([openingName, opening?.heading.title].some((name) => question.includes(`§ ${name}`)) ? opening : undefined)
  );
}

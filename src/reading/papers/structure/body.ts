// Separates a paper's running text from its headings, figures, footnotes and bibliography.
import { memoize } from "#base/maps";
import { findBibliographies } from "./bibliography";
import { findFloats } from "./floats";
import { findFooterLines, findFootnotes } from "./footnotes";
import { isBibliographyTitle } from "./headings";
import { dominantTextStyle, isNextLine, type PaperLine } from "../text/lines";
import { outlineEntryAt } from "./outline";
import { isScanned } from "../layout/page-layout";
import type { PaperText } from "../text/paper-text";
import { findSections } from "../plans/plan-anchors";
import { joinParagraph, lineAt, type Paragraph, paragraphsOf } from "../text/prose";
import { findStamps } from "../text/stamps";

export interface SectionRef {
  /** "§3.2" or "§IV.B", as printed, or the title of an unnumbered section. */
  readonly label: string;
  /** In a form that `parsePaperLocation` accepts. */
  readonly place: string;
}

export interface Body {
  /** The running text, without headings, floats, footnotes and the bibliography. */
  readonly paragraphs: readonly Paragraph[];
  /** Footnotes, captions and table rows, which may cite too. */
  readonly asides: readonly Paragraph[];
  /** Returns the index of the line that holds an offset of a paragraph. */
  readonly indexAt: (paragraph: Paragraph, offset: number) => number;
  readonly sectionAt: (line: number) => SectionRef | undefined;
}

export const readBody = memoize(({ lines, isCompound }: PaperText): Body => {
  const sections = findSections(lines);
  const floats = findFloats(lines);
  const { height } = dominantTextStyle(lines);
  const excluded = new Set([
    ...findStamps(lines),
    ...findFooterLines(lines),
    ...sections.flatMap(({ heading, start }) =>
      lines.slice(start, start + (heading.line.text.startsWith(heading.title) ? 1 : 2)),
    ),
    ...floats.flatMap(({ captionLines, content }) => [...captionLines, ...content]),
    ...findBibliographies(lines).flatMap(({ entries }) => [...entries.values()].flatMap((entry) => entry.lines)),
  ]);
  const isText = (line: PaperLine): boolean => !excluded.has(line) && !line.isInMargin;
  const smallPrint = new Set<PaperLine | undefined>(findFootnotes(lines));
  lines.forEach((line, index) => {
    const continuesText = isNextLine(lines[index - 1], line) && !smallPrint.has(lines[index - 1]);
    // Authors who save space may set a list slightly smaller.
    if (line.height < (line.text.startsWith("•") || continuesText || isScanned(lines) ? 0.82 : 0.92) * height)
      smallPrint.add(line);
  });
  const indexes = new Map<PaperLine | undefined, number>(lines.map((line, index) => [line, index]));
  const starts = [0, ...sections.map(({ start }) => start)];
  const rows = new Set(
    floats.flatMap(({ of, content }) => content.filter(({ text }) => of === "table" || /\p{L}{3}\.? [[(]/u.test(text))),
  );
  return {
    paragraphs: starts.flatMap((start, index) =>
      paragraphsOf(
        lines.slice(start, starts[index + 1]).filter((line) => isText(line) && !smallPrint.has(line)),
        isCompound,
      ),
    ),
    asides: [
      ...paragraphsOf(
        lines.filter((line) => isText(line) && smallPrint.has(line)),
        isCompound,
      ),
      ...floats.map(({ captionLines }) => joinParagraph(captionLines, isCompound)),
      ...[...rows].map((row) => joinParagraph([row], isCompound)),
    ],
    indexAt: (paragraph, offset) => indexes.get(lineAt(paragraph, offset)) ?? 0,
    sectionAt: (line) => {
      const section = outlineEntryAt(lines, line);
      if (!section || isBibliographyTitle(section.title)) return undefined;
      const { printedNumber: number, title } = section;
      return { label: number ? `§${number}` : title, place: number ? `§${number}` : `§ ${title}` };
    },
  };
});

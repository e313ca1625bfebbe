// Compares a reading plan with the paper's sections.
import { isBibliographyTitle } from "../papers/structure/headings";
import { canonicalSectionNumber } from "../papers/structure/numerals";
import { anchorPlan } from "../papers/plans/plan-anchors";
import { parseSectionName } from "../session/parse-plan";
import { type Claim, error, warning } from "./claims";
import type { PlanEntry } from "./guide-prose";
import { isInSpan, type SourcePaper, type SourceSection } from "./source-paper";

interface PlanCoverage {
  readonly steps: readonly Claim[];
  /** The main sections in which no step begins. */
  readonly omitted: readonly SourceSection[];
}

export function checkPlan(entries: readonly PlanEntry[], paper: SourcePaper): PlanCoverage {
  const names = entries.map(({ name }) => parseSectionName(name));
  const starts = anchorPlan(names, paper.lines).map((range) => range && paper.offsetOfLine(range.start));
  const bibliography = paper.sections.find(({ title }) => isBibliographyTitle(title))?.start ?? Infinity;
  return {
    steps: entries.map(({ name, start, end }, index) => ({
      kind: "plan step",
      start,
      end,
      problem: stepProblem(name, starts[index], paper),
    })),
    omitted: paper.sections
      .filter(
        ({ depth, start, title }) => depth === 1 && start < bibliography && !/^(abstract$|acknowledg)/i.test(title),
      )
      .filter((section) => !starts.some((start) => start !== undefined && isInSpan(start, section))),
  };
}

function stepProblem(name: string, start: number | undefined, { sections }: SourcePaper): Claim["problem"] {
  const written = parseSectionName(name).number;
  const number = written && canonicalSectionNumber(written);
  if (start !== undefined) {
    const found = sections.find((section) => section.start === start);
    return number && found?.number && found.number !== number
      ? error(`In this PDF, “${name}” is ${found.name}.`)
      : undefined;
  }
  // A step may name a topic instead of a section.
  if (sections.length === 0 || !(number || name.startsWith("§")))
    return warning(`No heading matches “${name}”, so this step has no place in the PDF.`);
  const numbered = number ? sections.find((section) => section.number === number) : undefined;
  return error(`“${name}” was not found in the paper.${numbered ? ` It has ${numbered.name}.` : ""}`);
}

// Names one section of the paper.
import { sum } from "#base/numbers";
import { upperFirst } from "#base/text";
import { formatMinutes, type PathReading, type ReadStep } from "#reading/path/path";

export const sectionName = ({ number, title }: ReadStep): string | undefined =>
  number === undefined ? title : `§${number}`;

/** The first step of a derived plan may bear the title of a whole article or chapter, and hold only its opening. */
export function stepFacts(step: ReadStep, { steps, hasWrittenPlan }: PathReading, isArticle: boolean): string {
  const [first, second] = steps;
  const bearsTitle = isArticle || second?.number?.startsWith(`${step.number}.`) === true;
  if (!hasWrittenPlan && second && step.id === first?.id && bearsTitle)
    return `Opening · ${step.minutes} of ${formatMinutes(sum(steps.map(({ minutes }) => minutes)))}`;
  return [upperFirst(step.depth), step.minutes > 0 && formatMinutes(step.minutes)].filter(Boolean).join(" · ");
}

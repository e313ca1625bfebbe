// Names one section of the paper.
import { capitalise, upperFirst } from "../../../base/text";
import { formatMinutes, type ReadStep } from "../../../reading/path/path";

export const sectionName = ({ number, title }: ReadStep): string | undefined =>
  number === undefined ? title : `§${number}`;

export const stepFacts = (step: ReadStep): string =>
  capitalise(
    [sectionName(step), upperFirst(step.depth), step.minutes > 0 && formatMinutes(step.minutes)]
      .filter(Boolean)
      .join(" · "),
  );

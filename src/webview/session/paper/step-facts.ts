// Names one section of the paper.
import { upperFirst } from "../../../base/text";
import { formatMinutes, type ReadStep } from "../../../reading/path/path";

export const sectionName = ({ number, title }: ReadStep): string | undefined =>
  number === undefined ? title : `§${number}`;

export const stepFacts = (step: ReadStep): string =>
  [upperFirst(step.depth), step.minutes > 0 && formatMinutes(step.minutes)].filter(Boolean).join(" · ");

// Gives each step of a reading plan the passages of the written guide that cite its section.
import { memoize } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import { parsePaperLocation } from "../papers/references/location";
import { canonicalSectionNumber } from "../papers/structure/numerals";
import type { Session } from "../model/session";
import type { ReadStep } from "./path";
import { compareNumbers } from "../papers/books/section-ranges";

const passagesMax = 4;

/** A passage ranks by the share of its citations that concern the step, so that summaries of the paper come last. */
export function withGuidePassages(
  steps: readonly ReadStep[],
  { sections, paperMentions }: Session,
  reading: string,
): readonly ReadStep[] {
  const citing = sections
    .filter(({ replacedBy }) => replacedBy === undefined)
    .map(({ anchor, title }) => {
      const mentions = paperMentions.filter((each) => each.anchor === anchor && each.reading === reading);
      return { anchor, title, cited: mentions.flatMap(({ place }) => stepAt(place, steps) ?? []) };
    });
  return steps.map((step) => {
    const share = (cited: readonly ReadStep[]): number => cited.filter((each) => each === step).length / cited.length;
    const passages = citing
      .filter(({ cited }) => cited.includes(step))
      .toSorted((one, other) => share(other.cited) - share(one.cited))
      .slice(0, passagesMax)
      .map(({ anchor, title }) => ({ anchor, title }));
    return passages.length === 0 ? step : { ...step, passages };
  });
}

/** Returns the step during which a section is read. A section that is split into steps belongs to the first. */
export function stepAt(place: string, steps: readonly ReadStep[]): ReadStep | undefined {
  const location = parsePaperLocation(place);
  if (location?.kind === "heading")
    return steps.find(({ title = "" }) => lettersAndDigits(title) === lettersAndDigits(location.title));
  if (location?.kind !== "section") return undefined;
  const numbered = inNumberOrder(steps);
  const within = numbered.find(({ number }) => `${number}.`.startsWith(`${location.number}.`));
  return (within ?? numbered.findLast(({ number }) => compareNumbers(number, location.number) < 0))?.step;
}

const inNumberOrder = memoize((steps: readonly ReadStep[]) =>
  steps
    .flatMap((step) => (step.number === undefined ? [] : [{ step, number: canonicalSectionNumber(step.number) }]))
    .toSorted((one, other) => compareNumbers(one.number, other.number)),
);

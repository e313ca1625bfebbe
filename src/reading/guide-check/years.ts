// Compares a reading's year with the date on its first page, and checks that later developments come later.
import { publicationIn } from "../papers/identity/publication";
import { type Claim, warning } from "./claims";
import type { Field } from "./guide-prose";
import type { SourcePaper } from "./source-paper";

/** `fields` are those of one reading. */
export function checkYears(fields: readonly Field[], { lines }: SourcePaper): readonly Claim[] {
  const claim = ({ start, end }: Field, message: string | undefined): Claim => ({
    kind: "year",
    start,
    end,
    problem: message === undefined ? undefined : warning(message),
  });
  const stated = fields.find(({ path }) => path === "readings.year");
  const printed = publicationIn(lines.filter(({ page }) => page === 1)).year;
  const published = printed ?? Number(stated?.value);
  const later = fields.filter(({ path }) => path === "readings.since.year");
  const orderProblem = (year: number, previous: number): string | undefined => {
    if (year < published) return `${year} is earlier than the paper.`;
    return year < previous ? `${year} is earlier than the entry before it.` : undefined;
  };
  return [
    ...(stated && printed !== undefined
      ? [claim(stated, Number(stated.value) === printed ? undefined : `This PDF is dated ${printed}.`)]
      : []),
    ...later.map((field, at) => claim(field, orderProblem(Number(field.value), Number(later[at - 1]?.value)))),
  ];
}

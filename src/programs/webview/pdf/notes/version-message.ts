// Words the one message about what became of a paper's notes in another version of its PDF.
import { formatCount } from "#base/text";

export type Outcome = "kept" | "reworded" | "changed" | "lost";

/**
 * A note need not record its PDF, so `isOtherVersion` may be false although it has been replaced. Returns
 * undefined if nothing suggests that it has.
 */
export function describeOutcomes(outcomes: readonly Outcome[], isOtherVersion: boolean): string | undefined {
  const count = (...wanted: readonly Outcome[]): number => outcomes.filter((each) => wanted.includes(each)).length;
  if (!isOtherVersion && count("kept") === outcomes.length) return undefined;
  const parts = [
    [count("kept"), "kept"],
    [count("reworded"), "reworded"],
    [count("changed", "lost"), "to check"],
  ] as const;
  const counts = parts
    .filter(([number]) => number > 0)
    .map(([number, word], at) => `${at === 0 ? formatCount(number, "note") : number} ${word}`);
  return `This ${isOtherVersion ? "is" : "may be"} another version of the PDF: ${counts.join(", ")}.`;
}

// Tells a corrected or reworded title from that of another paper.

/** Whether two titles share so few words that they cannot belong to versions of the same paper. */
export function areUnrelatedTitles(one: string, other: string): boolean {
  const [shorter = [], longer = []] = [one, other]
    .map((title): readonly string[] => title.toLowerCase().match(/[\p{L}\p{N}]{4,}/gu) ?? [])
    .toSorted((a, b) => a.length - b.length);
  return shorter.length > 0 && 2 * shorter.filter((word) => longer.includes(word)).length < shorter.length;
}

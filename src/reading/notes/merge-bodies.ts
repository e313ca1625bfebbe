// Three-way merge of a note's text, paragraph by paragraph.

/**
 * Applies the edit from `base` to `ours` to the text that is now in the file, `theirs`. If both sides changed the same
 * paragraph, the result contains both versions. Applying the same edit to the result adds and removes nothing.
 */
export function mergeNoteBodies(base: string, ours: string, theirs: string, separator = "\n\n"): string {
  if (theirs === base) return ours;
  const paragraphsOf = (text: string): readonly string[] => (text === "" ? [] : text.split(separator));
  const current = paragraphsOf(theirs);
  // A further blank line above a paragraph does not make it another one.
  const unpadded = (paragraph: string): string => paragraph.replace(/^\n/, "");
  const asInFile = (paragraph: string): string =>
    current.includes(paragraph)
      ? paragraph
      : (current.find((each) => unpadded(each) === unpadded(paragraph)) ?? paragraph);
  const original = paragraphsOf(base).map(asInFile);
  const edited = paragraphsOf(ours).map(asInFile);
  const copiesWanted = (paragraph: string): number => {
    const inBase = countOccurrences(original, paragraph);
    const inOurs = countOccurrences(edited, paragraph);
    const inTheirs = countOccurrences(current, paragraph);
    if (inOurs === inBase) return inTheirs;
    return inTheirs === inBase ? inOurs : Math.max(inOurs, inTheirs);
  };
  // A paragraph that we removed leaves a gap.
  const merged = current.map((paragraph, at) =>
    countOccurrences(current.slice(0, at), paragraph) < copiesWanted(paragraph) ? paragraph : undefined,
  );
  // Each of our paragraphs fills the next gap, or else follows the one that precedes it in our version.
  let position = 0;
  for (const paragraph of edited) {
    const found = merged.indexOf(paragraph, position);
    if (found >= 0) position = found + 1;
    else if (countOccurrences(merged, paragraph) < copiesWanted(paragraph)) {
      const next = merged.findIndex((each, at) => at >= position && (each === undefined || edited.includes(each)));
      const isGap = next >= 0 && merged[next] === undefined;
      if (isGap) position = next;
      merged.splice(position++, isGap ? 1 : 0, paragraph);
    }
  }
  return merged.filter((paragraph) => paragraph !== undefined).join(separator);
}

const countOccurrences = (paragraphs: readonly (string | undefined)[], target: string): number =>
  paragraphs.filter((paragraph) => paragraph === target).length;

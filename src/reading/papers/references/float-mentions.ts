// Finds where a paper's running text refers to its figures and tables.
import { addToGroup, memoize } from "#base/maps";
import { readBody } from "../structure/body";
import type { PaperText } from "../text/paper-text";
import { floatsCitedIn } from "./reference";

/** Returns the indexes of the lines that refer to each float, by its name. */
export const floatMentions = memoize((paper: PaperText): ReadonlyMap<string, readonly number[]> => {
  const { paragraphs, indexAt } = readBody(paper);
  const mentions = new Map<string, number[]>();
  for (const paragraph of paragraphs)
    for (const { name, start } of floatsCitedIn(paragraph.text)) addToGroup(mentions, name, indexAt(paragraph, start));
  return mentions;
});

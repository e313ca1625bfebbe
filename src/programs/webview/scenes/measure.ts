// Measures a text's phrases, and the pace at which it is read.
import type { Stop } from "../follow/cursor";
import type { Phrase } from "../follow/layout";
import { precedes, type ScenePassage, topOf } from "./passages";

/** The time to read one em of a line. With the looks at the picture, this makes roughly 250 words a minute. */
const MS_PER_EM = 62;

const blockOf = (phrase: Element): Element => phrase.closest("p, li, td") ?? phrase;

function reachOf(phrase: Element): number {
  const [first] = phrase.getClientRects();
  const block = blockOf(phrase).getBoundingClientRect();
  return first ? first.top + (first.height * (first.left - block.left)) / block.width : Infinity;
}

export const measurePhrases = ({ phrases }: ScenePassage): readonly Phrase[] =>
  phrases.map((phrase) => {
    const { top, bottom } = phrase.getBoundingClientRect();
    return {
      top,
      bottom,
      reach: reachOf(phrase),
      firstLineBottom: phrase.getClientRects()[0]?.bottom ?? 0,
      isInFirstParagraph: blockOf(phrase) === blockOf(phrases[0] ?? phrase),
    };
  });

export function measureStop({ phrases }: ScenePassage, element: Element): Stop {
  const phrase = phrases.findLastIndex((each) => each === element || precedes(each, element));
  const isPhrase = phrases[phrase] === element;
  return { phrase, isPhrase, position: isPhrase ? reachOf(element) : topOf(element) };
}

/** Returns the pace of reading down a column of text, in pixels per millisecond. */
export function paceIn(column: Element): number {
  const { fontSize, lineHeight } = getComputedStyle(column);
  const em = parseFloat(fontSize);
  return (parseFloat(lineHeight) || 1.5 * em) / ((column.clientWidth / em) * MS_PER_EM);
}

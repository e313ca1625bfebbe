// Separates a paper's name from the advice that a schedule writes around it, as in "Read Raft, to the end of §5".
import { foldedWords } from "#base/text";

const verb = /^(?:(?:re)?read(?:ing)?|skim|discuss(?:ing|ion)?|review|revisit|finish|continue|start|study|present)$/;
const unit = /^(?:sections?|sec[st]?|pages?|pp?|pgs?|parts?|figures?|half)$/;
/** A number with four digits is a year, and belongs to the name. */
const number = /^(?:\d{1,3}|[ivx]{1,4}|one|two|three|four|five|six|seven|eight|nine|ten|first|second|last)$/;
const continuation = /^(?:continued|contd?|again)$/;
const filler =
  /^(?:the|to|end|of|only|just|through|thru|until|till|up|and|but|not|skip|onwards?|including|except|from|in|rest|focus|on|please|preparation|re|d)$/;

/** After a verb, these words make another title, as in "Review of Spanner" and "Read-only Raft". */
const titleWord = /^(?:of|only)$/;

const adviceWordsMax = 20;

const isAdviceWord = (word: string): boolean =>
  [verb, unit, number, continuation, filler].some((kind) => kind.test(word));

const has = (words: readonly string[], kind: RegExp): boolean => words.some((word) => kind.test(word));
const isRange = (words: readonly string[]): boolean => has(words, unit) && has(words, number);

/** Returns the lengths of the runs at the start of `words` that are advice, beginning with 0. */
function adviceLengths(words: readonly string[], keyword: RegExp): readonly number[] {
  const end = words.findIndex((word) => !isAdviceWord(word));
  const runs = Array.from({ length: Math.min(end, adviceWordsMax) }, (_, at) => words.slice(0, at + 1));
  return [
    0,
    ...runs.filter((run) => isRange(run) || (has(run, keyword) && !has(run, titleWord))).map(({ length }) => length),
  ];
}

/**
 * Returns each way of removing advice from the ends of a title, in folded words, with the shortest last. There are
 * several because a name may begin with a word such as "The". The list is empty if the title has no advice.
 */
export function namesWithoutAdvice(title: string): readonly string[] {
  const words = foldedWords(title.replaceAll("§", " section "));
  const trailing = adviceLengths(words.toReversed(), continuation);
  return adviceLengths(words, verb)
    .flatMap((start) => trailing.map((length) => words.slice(start, words.length - length).join(" ")))
    .slice(1);
}

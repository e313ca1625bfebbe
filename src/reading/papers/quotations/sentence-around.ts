// Finds the sentence of a paper's running text that holds a character.
import type { TextSpan } from "../../anchors/searchable-text";
import { readBody } from "../structure/body";
import type { PaperLine } from "../text/lines";
import type { PassageFinder } from "./passages";
import { sentenceEnds } from "../text/prose";

/** Returns undefined in a heading, a listing or a figure. Both offsets are in the paper's text. */
export function sentenceAround({ paper, bodyText }: PassageFinder, offset: number): TextSpan | undefined {
  const startOf = ({ page, pieces }: PaperLine): number => paper.offsetOf({ page, piece: pieces[0], offset: 0 });
  const endOf = ({ page, pieces }: PaperLine): number => paper.offsetOf({ page, piece: pieces[1], offset: Infinity });
  const { paragraphs, asides } = readBody(paper);
  const { lines = [] } =
    [...paragraphs, ...asides].find((each) =>
      each.lines.some((line) => startOf(line) <= offset && offset <= endOf(line)),
    ) ?? {};
  const [first, last] = [lines[0], lines.at(-1)];
  if (!first || !last) return undefined;
  const from = startOf(first);
  // A figure or a footnote that interrupts the paragraph is blank in `bodyText`.
  const running = bodyText.slice(from, endOf(last));
  const text = (running.trim() === "" ? paper.text.slice(from, endOf(last)) : running).replaceAll("\n", " ");
  const ends = sentenceEnds(text);
  const at = ends.findIndex((end) => from + end >= offset);
  const start = ends[at - 1] ?? 0;
  const sentence = text.slice(start, ends[at]);
  return { start: from + start + sentence.search(/\S|$/), end: from + start + sentence.trimEnd().length };
}

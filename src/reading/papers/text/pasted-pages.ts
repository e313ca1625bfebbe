// A figure that was assembled from clippings of other PDFs carries all of their text, unseen, captions included.
import { addToGroup } from "#base/maps";
import { linesByPage, type PaperLine } from "./lines";

const repeated = { linesMin: 20, lengthMin: 30 };

/** Each clipping brings its own fonts, so such a page repeats many lines in fonts that no other page uses. */
export function withoutPastedPages(lines: readonly PaperLine[]): readonly PaperLine[] {
  const pagesByFont = new Map<string, number[]>();
  for (const { font, page } of lines) addToGroup(pagesByFont, font, page);
  const foreign = lines.filter(({ font }) => pagesByFont.get(font)?.[0] === pagesByFont.get(font)?.at(-1));
  const isPasted = (page: readonly PaperLine[]): boolean => {
    const long = page.filter(({ text }) => text.length >= repeated.lengthMin);
    const fonts = new Map(long.map(({ text, font }) => [text, font]));
    return long.filter(({ text, font }) => fonts.get(text) !== font).length >= repeated.linesMin;
  };
  const pasted = new Set([...linesByPage(foreign).values()].filter(isPasted).flat());
  return lines.filter((line) => !pasted.has(line));
}

// Divides a question into the situation that it describes and the sentences that ask something.

/** A tag, or the space between two sentences. */
const boundary = /<(\/?)([a-z]+)[^>]*>|(?<=[.!?][”’)]?)(?<!\b(?:vs|cf|e\.g|i\.e|al|Fig|Dr)\.) (?=[\p{Lu}§“<])/gu;
const voidTags = new Set(["br", "img"]);

/** Splits inline HTML before its first sentence with a question mark, but never within an element. */
export function splitQuestion(html: string): { readonly situation: string; readonly question: string } {
  let depth = 0;
  let start = 0;
  const asksAt = html.replaceAll(/<[^>]*>/g, (tag) => " ".repeat(tag.length)).indexOf("?");
  for (const { 1: slash, 2: tag, index } of html.matchAll(boundary)) {
    if (index > asksAt) break;
    if (tag !== undefined && !voidTags.has(tag)) depth += slash ? -1 : 1;
    if (tag === undefined && depth === 0) start = index + 1;
  }
  return { situation: html.slice(0, start).trim(), question: html.slice(start) };
}

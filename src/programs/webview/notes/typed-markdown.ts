// Recognises formulas and list items in a note as it is typed. A page has no Markdown parser, and neither aid decides
// how the note is rendered.

/** Skips code and escapes, and captures "\(…\)", "$$…$$" or "$…$". As in the renderer, "$5 or $6" is no formula. */
const formulaPattern =
  /(`+)[^]*?\1|\\\(([^]+?)\\\)|\\[^]|\$\$([^]+?)\$\$|\$(?![\s$])((?:\\[^]|[^\\$`\n])+)(?<!\s)\$(?![\d$])/g;

/** Returns the TeX of each complete formula. */
export const formulasIn = (text: string): readonly string[] =>
  [...text.matchAll(formulaPattern)].flatMap(
    ({ 2: bracketed, 3: display, 4: inline }) => (bracketed ?? display ?? inline)?.trim() || [],
  );

/** Replaces the text from `start` to the caret. */
interface Replacement {
  readonly start: number;
  readonly text: string;
}

/** Returns what Enter does in a list: it starts the next item or, on an empty one, ends the list. */
export function listContinuation(text: string, caret: number): Replacement | undefined {
  const before = text.slice(0, caret);
  const start = before.lastIndexOf("\n") + 1;
  const [marker] = /^[ \t]*(?:[-*+]|\d{1,9}[.)]) +(?:\[[ xX]\] +)?/.exec(before.slice(start)) ?? [];
  const isLiteral = ["```", "$$"].some((mark) => before.split(mark).length % 2 === 0);
  if (marker === undefined || isLiteral) return undefined;
  // Without a blank line, the next words would continue the last item.
  if (/^[ \t]*(?:\n|$)/.test(text.slice(start + marker.length))) return { start, text: "\n" };
  const next = marker.replace(/\d+/, (number) => String(Number(number) + 1)).replace(/\[[xX]\]/, "[ ]");
  return { start: caret, text: `\n${next}` };
}

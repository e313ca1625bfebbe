// Sets a message's fenced code aside while its prose is split into questions, and then gives it back to them.
import { collapseWhitespace } from "#base/text";
import { fenceCode } from "../markdown/code-quotation";
import type { QuestionText } from "../publishing/public-question";

/** A chat lets a fence open and close anywhere in a line. A fence in a block quotation stays part of that. */
const fencePattern = /(?<!`)(`{3,})(?!`)(?<!^>.*)([^]+?)\1/gm;
/** Stands for a block by its index, between two object replacement characters. */
const markerPattern = /\ufffc(\d+)\ufffc/g;

const asSpan = (code: string): string => `\`${collapseWhitespace(code.replaceAll("`", ""))}\``;

/** Returns the prose with a marker for each block. A fragment in the middle of a sentence becomes a code span. */
export function extractCode(message: string): { readonly prose: string; readonly blocks: readonly string[] } {
  const blocks: string[] = [];
  const text = message.replaceAll("\ufffc", "");
  const prose = text.replace(fencePattern, (whole, _fence: string, content: string, offset: number) => {
    const code = (content.endsWith("\n") ? content.replace(/^[\w+#-]*\n(?!$)/, "") : content).trim();
    if (code === "") return whole;
    const isInSentence = !content.includes("\n") && (text[offset + whole.length] ?? "\n") !== "\n";
    return isInSentence ? asSpan(code) : `\ufffc${blocks.push(code) - 1}\ufffc`;
  });
  return { prose, blocks };
}

/** A question's first block becomes its passage, if it lacks one and has words of its own. Others become code spans. */
export function restoreCode({ text, passage }: QuestionText, blocks: readonly string[]): QuestionText {
  const codeAt = (index: string | undefined): string => blocks[Number(index)] ?? "";
  const withSpans = (marked: string): string =>
    collapseWhitespace(marked.replace(markerPattern, (_, index: string) => asSpan(codeAt(index))));
  const [first] = text.matchAll(markerPattern);
  if (first && passage === undefined && text.replace(markerPattern, "").trim() !== "")
    return { text: withSpans(text.replace(first[0], " ")), passage: fenceCode(codeAt(first[1])) };
  return { text: withSpans(text), ...(passage !== undefined && { passage: withSpans(passage) }) };
}

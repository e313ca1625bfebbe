// Describes a new version of a text as edits of the old, which an editor can apply without disturbing the other lines.
import { diffIndices } from "node-diff3";

export interface TextEdit {
  /** Offsets in the old text. Neither falls within a CRLF or a surrogate pair. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** Returns the edits in order. A line that is only extended is not replaced. */
export function textEdits(before: string, after: string): readonly TextEdit[] {
  const lines = linesOf(before);
  return diffIndices(lines, linesOf(after)).map(({ buffer1: [line], buffer1Content, buffer2Content }) => {
    const start = lines.slice(0, line).join("").length;
    const [old, text] = [buffer1Content.join(""), buffer2Content.join("")];
    const end = start + old.length;
    return text.startsWith(old) ? { start: end, end, text: text.slice(old.length) } : { start, end, text };
  });
}

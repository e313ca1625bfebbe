// Markdown containers, from `::: name …` to a line of three colons: discussion points and folded parts. An unclosed
// container ends at the next discussion point or section, so that the rest of the page stays readable.
import type { StateBlock, Token } from "markdown-it";

export interface MarkdownContainer {
  readonly name: string;
  /** The rest of the opening line. */
  readonly rest: string;
  readonly start: number;
  /** The closing line or, if there is none, the first line after the container. */
  readonly end: number;
  readonly closed: boolean;
}

const openingFence = /^:{3,}[ \t]*([^\s:]+)[ \t]*(.*?)[ \t]*:*$/;
const closingFence = /^:{3,}[ \t]*$/;
const sectionHeading = /^##[ \t]/;
const codeFence = /^(`{3,}|~{3,})(.*)$/;

export const foldedContainerName = "more";

export function containerAt(state: StateBlock, start: number, end: number): MarkdownContainer | undefined {
  if (state.blkIndent > 0 || (state.sCount[start] ?? 0) >= 4 || state.src[lineStart(state, start)] !== ":")
    return undefined;
  const [, name, rest = ""] = openingFence.exec(lineText(state, start)) ?? [];
  if (name === undefined) return undefined;
  const inside = (state.parentType as string) === "container";
  if (state.level > 0 && !(inside && name === foldedContainerName)) return undefined;
  return { name, rest, start, ...findEnd(state, start, end) };
}

/** Tokenises a container's content between its `open` and `close` tokens. */
export function pushContainer(
  state: StateBlock,
  { start, end, closed }: MarkdownContainer,
  open: Token,
  inside: () => void,
  close: () => Token,
): void {
  open.block = true;
  open.map = [start, end];
  const { lineMax, parentType } = state;
  state.lineMax = end;
  state.parentType = "container";
  inside();
  state.md.block.tokenize(state, start + 1, end);
  state.lineMax = lineMax;
  state.parentType = parentType;
  close().block = true;
  state.line = closed ? end + 1 : end;
}

/** Finds the closing line, skipping code blocks and any folded part nested in a point. */
function findEnd(state: StateBlock, start: number, end: number): Pick<MarkdownContainer, "end" | "closed"> {
  let fence = "";
  let depth = 0;
  for (let line = start + 1; line < end; line++) {
    if ((state.sCount[line] ?? 0) >= 4 && fence === "") continue;
    const first = state.src[lineStart(state, line)] ?? "";
    if (!":#`~".includes(first)) continue;
    const text = lineText(state, line);
    const [, marks = "", info = ""] = codeFence.exec(text) ?? [];
    if (fence !== "") {
      if (marks.startsWith(fence) && info.trim() === "") fence = "";
    } else if (marks !== "") fence = marks;
    else if (closingFence.test(text)) {
      if (depth-- === 0) return { end: line, closed: true };
    } else if (openingFence.exec(text)?.[1] === foldedContainerName && !isFolded(state, start)) depth++;
    else if (openingFence.test(text) || sectionHeading.test(text)) return { end: line, closed: false };
  }
  return { end, closed: false };
}

function isFolded(state: StateBlock, line: number): boolean {
  return openingFence.exec(lineText(state, line))?.[1] === foldedContainerName;
}

/** Returns a line without its indentation. */
export function lineText(state: StateBlock, line: number): string {
  return state.src.slice(lineStart(state, line), state.eMarks[line]);
}

export function lineStart(state: StateBlock, line: number): number {
  return (state.bMarks[line] ?? 0) + (state.tShift[line] ?? 0);
}

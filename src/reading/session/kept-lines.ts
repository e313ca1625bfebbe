// Text that fits no field is stored in a code fence under its own heading, in session files and in season.md.
import { allBlocks, type Block, type Fence, readBlocks, splitIntoLines } from "../markdown/block-model";
import { findFrontMatter, withoutFrontMatter } from "../markdown/front-matter";
import type { TextEdit } from "./edit-front-matter";
import { endingInBlankLine, keepingLineEndings } from "../lossless";
import { fenceCode } from "../markdown/code-quotation";

export const keptLinesHeading = "Also on the group’s page";

/** Wraps lines in a fence that none of them can close. */
export const fenceKeptLines = (lines: readonly string[]): string => fenceCode(lines.join("\n"), "page");

interface KeptFence {
  readonly fence: Fence;
  /** The heading directly above the fence, if it is ours. */
  readonly heading: Block | undefined;
}

function keptFences(markdown: string): readonly KeptFence[] {
  // A quick test spares most sessions a parse.
  if (!/[`~][ \t]*page/.test(markdown)) return [];
  const blocks = allBlocks(readBlocks(markdown));
  return blocks.flatMap((fence, at) => {
    if (fence.kind !== "fence" || fence.info !== "page") return [];
    const above = blocks[at - 1];
    return { fence, heading: above?.kind === "heading" && above.text === keptLinesHeading ? above : undefined };
  });
}

const linesIn = ({ text }: Fence): readonly string[] => (text === "" ? [] : text.split("\n"));

/** Returns the lines inside every such fence. */
export const extractKeptLines = (body: string): readonly string[] =>
  keptFences(body).flatMap(({ fence }) => linesIn(fence));

/** Replaces the lines of each fence. A fence that is left empty goes too, with its heading. */
function replaceKeptLines(
  text: string,
  replace: (lines: readonly string[], index: number) => readonly string[],
): string {
  const { bodyOffset = 0 } = findFrontMatter(text) ?? {};
  const body = text.slice(bodyOffset);
  const lines = [...splitIntoLines(body)];
  for (const [index, { fence, heading }] of [...keptFences(body).entries()].toReversed()) {
    const kept = replace(linesIn(fence), index);
    const isEmpty = kept.join("").trim() === "";
    const start = isEmpty ? (heading ?? fence).start : fence.start;
    // A fence in a list or a quotation stays there.
    const opening = lines[fence.start] ?? "";
    const lead = opening.slice(0, opening.indexOf(fence.mark));
    const fenced = lead + fenceKeptLines(kept).replaceAll("\n", `\n${lead.replaceAll(/[^\s>]/g, " ")}`);
    lines.splice(start, fence.end - start, isEmpty ? "" : fenced);
  }
  return text.slice(0, bodyOffset).replaceAll("\r\n", "\n") + lines.join("\n");
}

/** Removes lines from every such fence. */
export const filterKeptLines = (body: string, isKept: (line: string) => boolean): string =>
  replaceKeptLines(body, (lines) => lines.join("\n").trimEnd().split("\n").filter(isKept));

/** Replaces a file's kept lines. They go where its first fence is, or else at its end. */
export const setKeptLines =
  (lines: readonly string[]): TextEdit =>
  (file) =>
    keepingLineEndings(file, (source) => {
      const text = replaceKeptLines(source, (_, index) => (index === 0 ? lines : []));
      const isPlaced = lines.length === 0 || keptFences(withoutFrontMatter(text)).length > 0;
      return isPlaced ? text : `${endingInBlankLine(text)}## ${keptLinesHeading}\n\n${fenceKeptLines(lines)}\n`;
    });

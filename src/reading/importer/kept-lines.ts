// Finds the fences of kept lines on an exported page, where their content must not be mistaken for headings.
import { allBlocks, linesOfBlock, readIntendedBlocks } from "#reading/markdown/block-model";
import { keptLinesHeading } from "#reading/session/kept-lines";
import { fieldLabels } from "./text/labels";

const labels = [`**${fieldLabels.kept}**:`, `## ${keptLinesHeading}`];

export function findKeptLineFences(lines: readonly string[]): ReadonlyMap<number, "fence" | "content"> {
  if (!lines.some((line) => labels.includes(line))) return new Map();
  const isLabelled = (start: number): boolean =>
    labels.includes(lines.slice(0, start).findLast((line) => line.trim()) ?? "");
  const fences = allBlocks(readIntendedBlocks(lines.join("\n"))).filter(
    (block) => block.kind === "fence" && block.info === "page" && block.isClosed && isLabelled(block.start),
  );
  return new Map(
    fences.flatMap((fence) =>
      linesOfBlock(fence).map((at) => [at, at === fence.start || at === fence.end - 1 ? "fence" : "content"] as const),
    ),
  );
}

// Finds the fences of kept lines on an exported page, where their content must not be mistaken for headings.
import { keptLinesHeading } from "../reading/session/kept-lines";
import { fieldLabels } from "./text/labels";

export function findKeptLineFences(lines: readonly string[]): ReadonlyMap<number, "fence" | "content"> {
  const found = new Map<number, "fence" | "content">();
  for (let at = 0; at < lines.length; at++) {
    const fence = /^(`{3,})page$/.exec(lines[at] ?? "")?.[1];
    if (fence === undefined) continue;
    const label = lines.slice(0, at).findLast((line) => line.trim() !== "");
    const end =
      label === `**${fieldLabels.kept}**:` || label === `## ${keptLinesHeading}` ? lines.indexOf(fence, at + 1) : -1;
    for (let line = at; line <= end; line++) found.set(line, line === at || line === end ? "fence" : "content");
    at = Math.max(at, end);
  }
  return found;
}

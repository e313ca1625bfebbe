// Text that fits no field is stored in a code fence under its own heading, in session files and in season.md.
import { fieldLabels } from "./text/labels";

export const keptLinesHeading = "Also on the group’s page";
const opening = /^(`{3,})page$/;

/** Wraps lines in a fence that none of them can close. */
export function fenceKeptLines(lines: readonly string[]): string {
  const longest = (lines.join("\n").match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}page\n${lines.join("\n")}\n${fence}`;
}

/** Returns the lines inside every such fence. */
export function extractKeptLines(body: string): readonly string[] {
  const kept: string[] = [];
  let fence: string | undefined;
  for (const line of body.split("\n")) {
    if (fence === undefined) fence = opening.exec(line)?.[1];
    else if (line === fence) fence = undefined;
    else kept.push(line);
  }
  return kept;
}

/** Removes lines from every such fence. A fence that is left empty goes too, with its heading. */
export function filterKeptLines(body: string, isKept: (line: string) => boolean): string {
  const section = new RegExp(
    `^(## ${keptLinesHeading}\\s*\\n)?(\`{3,})page[ \\t]*\\n([^]*?)(?:^\\2[ \\t]*$|(?![^]))`,
    "gm",
  );
  return body.replaceAll("\r\n", "\n").replace(section, (_, heading: string | undefined, _fence, content: string) => {
    const lines = content.trimEnd().split("\n").filter(isKept);
    return lines.join("").trim() === "" ? "" : (heading ?? "") + fenceKeptLines(lines);
  });
}

/** Finds these fences on an exported page, where their content must not be mistaken for headings. */
export function findKeptLineFences(lines: readonly string[]): ReadonlyMap<number, "fence" | "content"> {
  const found = new Map<number, "fence" | "content">();
  for (let at = 0; at < lines.length; at++) {
    const fence = opening.exec(lines[at] ?? "")?.[1];
    if (fence === undefined) continue;
    const label = lines.slice(0, at).findLast((line) => line.trim() !== "");
    const end =
      label === `**${fieldLabels.kept}**:` || label === `## ${keptLinesHeading}` ? lines.indexOf(fence, at + 1) : -1;
    for (let line = at; line <= end; line++) found.set(line, line === at || line === end ? "fence" : "content");
    at = Math.max(at, end);
  }
  return found;
}

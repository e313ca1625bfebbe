// Implements `npm run sessions`: each shipped session's length, reading time and number of links into simulations.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { builtInSeasons } from "#programs/host/library/built-in-sessions";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { readSeason } from "#reading/season/read-season";
import { minutesToRead, wordCount } from "./word-count";

/** `root` is the project root. */
export function sessionReport(root: string): string {
  return builtInSeasons
    .map(({ folder, sessions }) => table(join(root, "sessions", folder), folder, sessions))
    .join("\n\n");
}

function table(path: string, name: string, files: readonly string[]): string {
  const sources = files.map((fileName) => ({ fileName, source: readFileSync(join(path, fileName), "utf8") }));
  const rows = readSeason(undefined, name, sources, knownLabs).season.sessions.map((session) => {
    const { open, folded, discussion } = wordCount(session);
    const { number, title, points, readings, labLinks, embeds } = session;
    return [
      `${number}. ${title}`,
      `${open}`,
      `${minutesToRead(open)} min`,
      `${folded}`,
      `${discussion}`,
      `${minutesToRead(discussion)} min`,
      `${points.length}`,
      `${readings.length}`,
      `${labLinks.length + embeds.length}`,
    ];
  });
  const head = ["session", "guide", "", "folded", "discussion", "", "points", "readings", "into labs"];
  const widths = head.map((name, at) => Math.max(name.length, ...rows.map((row) => row[at]?.length ?? 0)));
  const line = (row: readonly string[]): string =>
    row.map((cell, at) => (at === 0 ? cell.padEnd(widths[at] ?? 0) : cell.padStart(widths[at] ?? 0))).join("  ");
  return [head, ...rows].map(line).join("\n");
}

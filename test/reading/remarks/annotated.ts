// A session whose reading has a file of remarks.
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { renderRemarks } from "#reading/remarks/reading-remarks";
import { remarksProblems } from "#reading/remarks/remarks-problems";
import { readSeason } from "#reading/season/read-season";

export const remarksPath = "remarks/tides.md";

export const sessionSource = `---
id: s1
number: 1
title: Boats
meeting: 2001-03-11T17:00:00Z
readings:
  - id: tides
    role: primary
    kind: paper
    title: Tides
    authors: []
    remarks: ${remarksPath}
    plan:
      - read: "§1 Introduction"
      - read: "§2 Leases"
        text: Leases expire.
---
`;

export const remarkOn = (quotation: string, text = "It is so.", cue = "lab:none"): string =>
  `> [A headline](${cue})\n\n> ${quotation}\n\n${text}\n\n`;

export function annotated(source: string, written = sessionSource, others: Readonly<Record<string, string>> = {}) {
  const files = Object.entries({ "1-a.md": written, [remarksPath]: source, ...others });
  const parsed = readSeason(
    undefined,
    "club",
    files.map(([fileName, text]) => ({ fileName, source: text })),
    knownLabs,
  );
  const { season } = parsed;
  const session = season.sessions[0]!;
  const problems = [...parsed.sessions[0]!.problems, ...remarksProblems(season, session, knownLabs)];
  return {
    season,
    session,
    ...renderRemarks({ season, session, reading: "tides" }, knownLabs),
    problems: problems.map(({ line, message }) => `${line + 1}: ${message}`),
  };
}

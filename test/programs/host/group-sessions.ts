// A group's own sessions, as the editor loads them beside the built-in guides.
import type { SeasonEntry, SessionEntry } from "#programs/host/library/catalogue";
import { seasonEntry } from "#programs/host/library/season-entry";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { SessionFile } from "#reading/session/session-file";
import * as typesetting from "#reading/typesetting";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

export const groupSeason = "---\nid: club\ntitle: Tuesday Papers\n---\n";
export const memberQuestion = "What happens when the larger zone goes down?";

/** The readings have the ids r1, r2 and so on. */
export function groupFile(number: number, titles: readonly string[], role = "primary", fields = ""): SessionFile {
  const readings = titles.map((title, at) => ({ id: `r${at + 1}`, role, kind: "paper", title, authors: [] }));
  const source = `---
id: s${number}
number: ${number}
title: ${JSON.stringify(titles.join(", "))}
meeting: 2099-01-13T17:00:00Z
readings: ${JSON.stringify(readings)}
groups: [{ id: members, title: Members }]
${fields}
---
## Discussion

::: point s${number}.members.1
${memberQuestion}
:::
`;
  return { fileName: `${number}.md`, source };
}

export const groupSeasonEntry = (files: readonly SessionFile[]): SeasonEntry =>
  seasonEntry(
    typesetting.readSeason(groupSeason, "club", files, knownLabs),
    { folder: "file:///club", name: "club", origin: "workspace", uriOf: (name) => `file:///club/${name}` },
    { guides: shippedSeasons.map(({ season }) => season), labIndex: knownLabs, typesetting },
  );

export const groupSessions = (files: readonly SessionFile[]): readonly SessionEntry[] =>
  groupSeasonEntry(files).sessions;

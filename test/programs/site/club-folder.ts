// A small season in a temporary project, for the tests of what a website takes from it.
import { join } from "node:path";
import { createLabRegistry } from "#programs/site/read/read-labs";
import { readSeasonFolder, type SeasonFolder } from "#programs/site/read/read-season-folder";
import { folderWith } from "./publishable";

export type Files = Readonly<Record<string, string>>;

export const registry = createLabRegistry([]);

export const season = (fields = "", text = ""): string => `---\nid: club\ntitle: Club\n${fields}\n---\n${text}`;

/** `fields` must give the title. */
export const reading = (id: string, fields = `title: ${id}`, kind = "paper", role = "primary"): string =>
  `\n  - { id: ${id}, role: ${role}, kind: ${kind}, authors: [], ${fields} }`;

/** Returns a session that met in 2020. With one reading, its text starts on line 10. */
export const session = (number: number, text = "Words.", readings = reading("tides")): string => `---
id: s${number}
number: ${number}
title: Boats
meeting: 2020-03-0${number}
groups: [{ id: members, title: Members }]
readings:${readings}
---
${text}
`;

/** Paths start from the season's folder, which is returned. */
export function clubFolder(files: Files, name = "club"): string {
  const all = Object.entries({ "season.md": season(), "1-a.md": session(1), ...files });
  const folder = join("sessions", name);
  return join(folderWith(Object.fromEntries(all.map(([path, text]) => [join(folder, path), text]))), folder);
}

export const readClub = (files: Files, name?: string): Promise<SeasonFolder> =>
  readSeasonFolder(clubFolder(files, name), registry);

// Summarises an import with one line per date.
import { expect } from "vitest";
import type { Corrections } from "#reading/importer/corrections";
import { readGroupPage } from "#reading/importer/read-page";
import { seasonFiles } from "#reading/importer/session-files";
import { writeGroupPage } from "#reading/importer/write-page";
import { publicSeason } from "#reading/publishing/privacy";
import { imported, parse } from "./imported";

/** "day | title | presenter | reading <link>", then the days without a meeting. The season must survive an export. */
export function writtenDown(lines: readonly string[], corrections?: Corrections): readonly string[] {
  const options = { today: "2026-12-24", place: "UTC", ...(corrections && { corrections }) };
  const page = readGroupPage(`${lines.join("\n")}\n`, "page", options);
  const again = parse(imported(writeGroupPage(publicSeason(parse(seasonFiles(page)).season))));
  const readings = (of: typeof again): unknown => of.season.sessions.map((session) => session.readings);
  expect(readings(again)).toEqual(readings(parse(seasonFiles(page))));
  return [
    ...page.sessions.map(({ meeting = "", title, presenter = "", readings: all }) =>
      [
        meeting.slice(0, 16),
        title,
        presenter,
        ...all.map(({ title: name, link }) => (link === undefined ? name : `${name} <${link}>`)),
      ].join(" | "),
    ),
    ...page.cancelled.map(({ meeting = "" }) => `${meeting.slice(0, 10)} off`),
  ];
}

export const table = (header: string, ...rows: readonly string[]): readonly string[] => [
  header,
  header.replace(/[^|]+/g, "---"),
  ...rows,
];

// Reads a page as the planner does, and summarises the result.
import { type Corrections, noCorrections } from "#reading/importer/corrections";
import type { GroupPage } from "#reading/importer/page";
import { readGroupPage } from "#reading/importer/read-page";
import { markLines, unusedIn } from "#reading/importer/marked-source/lines";
import { pageRows } from "#reading/importer/marked-source/rows";

export const read = (lines: readonly string[], corrections: Corrections = noCorrections): GroupPage =>
  readGroupPage(lines.join("\n"), "page", { today: "2026-12-24", place: "UTC", corrections });

/** Returns each session's start and the titles of its readings. */
export const summary = ({ sessions }: GroupPage): readonly string[] =>
  sessions.map(({ meeting = "-", readings }) =>
    [meeting.slice(0, 16), ...readings.map(({ title }) => title)].join(" | "),
  );

/** Returns every text that is marked as unused. */
export const marked = (page: GroupPage): readonly string[] =>
  markLines(page, pageRows(page))
    .flatMap(unusedIn)
    .map(({ value }) => value);

export const link = (title: string): string => `[${title}](https://papers.example/${title.length}${title[0]}.pdf)`;

// The lines of an imported schedule that fit no field. A website shows only those that the organiser has chosen.
import { formatCount, joinList } from "#base/text";
import { readCorrections } from "#reading/importer/corrections";
import type { GroupPage } from "#reading/importer/page";
import { columnFinder, extraColumnLabel, publicLineTest } from "#reading/importer/public-lines";
import { readGroupPage } from "#reading/importer/read-page";
import { memoize } from "#base/maps";
import { dayOffWithoutReason } from "#reading/schedule/days-off";
import { extractKeptLines } from "#reading/session/kept-lines";
import type { SeasonFolder } from "../read/read-season-folder";

const importedPage = memoize(({ page = "", corrections = "" }: SeasonFolder["imported"]): GroupPage =>
  readGroupPage(page, "", { corrections: readCorrections(corrections) }),
);

/** The days off in season.md are left to the schedule, which shows them without their reasons. */
export function importedLineTest({ imported }: SeasonFolder): (line: string, fileName: string) => boolean {
  const isPublic = publicLineTest(importedPage(imported));
  return (line, fileName) => isPublic(line) && (fileName !== "season.md" || dayOffWithoutReason(line) === undefined);
}

export function describeUnplaced(stored: SeasonFolder): readonly string[] {
  const page = importedPage(stored.imported);
  const isPublic = importedLineTest(stored);
  const lines = [...stored.files, { fileName: "season.md", source: stored.source ?? "" }].flatMap(
    ({ fileName, source }) => extractKeptLines(source).filter((line) => !isPublic(line, fileName)),
  );
  const columnOf = columnFinder(page);
  const columns = [...new Set(lines.flatMap((line) => columnOf(line) ?? []))].map((name) =>
    extraColumnLabel(page, name),
  );
  const others = lines.filter((line) => columnOf(line) === undefined);
  const rest = others.filter((line) => dayOffWithoutReason(line) === undefined).length;
  const hint = "To publish one, choose “Note on the website” for it when you import the schedule.";
  return [
    ...(columns.length === 0 ? [] : [`Extra columns: ${joinList(columns)}. ${hint}`]),
    ...(others.length > rest ? ["The reasons for days off and cancellations"] : []),
    ...(rest === 0 ? [] : [`${formatCount(rest, "unplaced line")} of the imported schedule`]),
  ];
}

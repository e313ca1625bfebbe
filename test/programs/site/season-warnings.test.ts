import { expect, it } from "vitest";
import { seasonWarnings } from "#programs/site/check/season-warnings";
import { folderOf, parseFolder, today } from "#test/reading/planner/season-folder";

const clash = ["“Raft” and “Borg” are at the same time on 27 January."];

it.each([
  ["2027-01-27T18:00+01:00", "2027-01-27T17:00Z", clash],
  ["2027-01-27", "2027-01-27T17:00Z", clash],
  ["2027-01-27T18:00+01:00", "2027-01-27T19:00+01:00", []],
  ["2027-01-06", "2027-01-06", []],
])("warns of upcoming meetings at one time: %s and %s", (Raft, Borg, warnings) => {
  expect(seasonWarnings(parseFolder(folderOf({ Raft, Borg })).season, Date.parse(today))).toEqual(warnings);
});

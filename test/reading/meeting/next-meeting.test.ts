// What the announcement of the next meeting says about changes to the schedule.
import { expect, it } from "vitest";
import { meetingAfter } from "#reading/meeting/next-meeting";
import { publicSeason } from "#reading/publishing/privacy";
import { readSeason } from "#reading/season/read-season";
import { known } from "../session/known-labs";

const files = [
  "meeting: 2031-01-08\nmovedFrom: 2031-01-07",
  "meeting: 2031-01-14\ncancelled: true",
  "meeting: 2031-01-21",
  "meeting: 2031-01-29\nmovedFrom: 2031-01-28",
].map((fields, at) => ({
  fileName: `${at + 1}.md`,
  source: `---\nid: s${at + 1}\nnumber: ${at + 1}\ntitle: Week\n${fields}\n---\n`,
}));
const season = publicSeason(readSeason(undefined, "club", files, known).season);

it.each([
  ["2031-01-01", "s1", ["s1", "s4"], 0],
  ["2031-01-10", "s3", ["s4"], 1],
  ["2031-01-18", "s3", ["s4"], 0],
])("on %s, it names %s and only the changes that are still to come", (today, id, moved, skippedCount) => {
  const next = meetingAfter(season, Date.parse(today), "en");
  expect([next?.id, next?.moves.map((move) => move.id), next?.skipped.length]).toEqual([id, moved, skippedCount]);
});

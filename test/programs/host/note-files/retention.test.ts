// The setting idsrg.notes.versions decides which earlier versions of notes are deleted for good.
import { expect, it } from "vitest";
import { expiredVersions } from "#programs/host/notes/versions/retention";

const second = 1000;
const day = 86_400_000;
const ages = {
  burst: 30 * day + 50 * second,
  landmark: 30 * day,
  old: 20 * day,
  safe: 8 * day,
  recent: 6 * day,
  current: day,
};
const versions = Object.entries(ages).map(([name, age]) => ({ name, hash: name, time: -age }));

it.each([
  ["all", []],
  ["landmarks", ["burst"]],
  ["safe", ["burst", "landmark", "old"]],
  ["one", ["burst", "landmark", "old", "safe", "recent"]],
] as const)("%s deletes %j", (policy, names) => {
  expect(expiredVersions(versions, policy, 0).map(({ name }) => name)).toEqual(names);
});

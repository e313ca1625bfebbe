// How progress from two windows is merged, which paper stores each entry, and where the reader continues.
import { expect, it } from "vitest";
import type { StepOutline } from "#reading/path/path";
import {
  isStarted,
  minutesLeft,
  pathNotStarted,
  type PathProgress,
  resumeStep,
  withPathResumed,
  withPlaceTaken,
  withWork,
  withStepOpen,
} from "#reading/path/progress";
import {
  applyProgressChange,
  type ProgressChange,
  progressChanges,
  progressEntries,
} from "#reading/path/progress-changes";
import { changeInReading, concernsPaper } from "#reading/path/progress-scope";
import { standardChecks } from "#reading/path/standard-checks";
import { discussStep, guideStep, readyStep } from "#reading/path/steps";

type Fields = Partial<PathProgress>;
const progress = (fields: Fields): PathProgress => ({ ...pathNotStarted, ...fields });

it.each<[string, Fields, Fields, Fields, Fields]>([
  // The page's progress before and after, what is stored meanwhile, and the result.
  ["both ticks are kept", {}, { done: ["a"] }, { done: ["b"] }, { done: ["b", "a"] }],
  ["the same tick counts once", {}, { done: ["a"] }, { done: ["a"] }, { done: ["a"] }],
  ["a tick that this one removed goes", { done: ["a"] }, {}, { done: ["a", "b"] }, { done: ["b"] }],
  ["a tick that the other removed stays away", { done: ["a"] }, { done: ["a", "b"] }, {}, { done: ["b"] }],
  [
    "removing one of two ticks keeps the other",
    { done: ["a", "b"] },
    { done: ["b"] },
    { done: ["a", "b"] },
    { done: ["b"] },
  ],
  ["both choices are kept", {}, { choices: { a: 0 } }, { choices: { b: 1 } }, { choices: { a: 0, b: 1 } }],
  ["the later of two choices wins", {}, { choices: { a: 0 } }, { choices: { a: 1 } }, { choices: { a: 0 } }],
  ["a withdrawn choice goes", { choices: { a: 0 } }, {}, { choices: { a: 0, b: 1 } }, { choices: { b: 1 } }],
  ["an unchanged list is not resent", { chosen: ["a"] }, { chosen: ["a"] }, { chosen: ["b"] }, { chosen: ["b"] }],
  ["closing the step keeps the place", { isOpen: true }, {}, { isOpen: true, at: "a" }, { at: "a" }],
])("when two windows change the progress, %s", (_, before, after, stored, merged) => {
  const changes = progressChanges(progress(before), progress(after));
  expect(changes.reduce(applyProgressChange, progress(stored))).toStrictEqual(progress(merged));
});

it("every field survives being stored as entries", () => {
  const whole: Required<PathProgress> = {
    at: "ready",
    worked: "a",
    isOpen: true,
    done: ["a"],
    choices: { a: 1 },
    runs: { "rule:raft/oneVote": "{}" },
    notes: { a: "n-1" },
    chosen: ["raft"],
    vocabulary: "plain",
    plans: { raft: [{ depth: "skim" }] },
    abstract: "We present",
    workedAt: 1000,
    talk: { "meeting.use": { isIncluded: false } },
    talkMinutes: 20,
    readAt: { r1: 2000 },
  };
  expect(progressEntries(whole).reduce(applyProgressChange, pathNotStarted)).toEqual(whole);
  expect(progressEntries(pathNotStarted)).toEqual([]);
});

const raft = { id: "raft", title: "", reading: "r1", checkSuffix: "", steps: ["see:vote"] };
const gfs = { id: "gfs", title: "", reading: "r2", checkSuffix: "@r2", steps: ["check:chunks"] };

it.each<[ProgressChange, string[]]>([
  [{ field: "done", key: "read:r2/3", value: true }, ["gfs"]],
  [{ field: "choices", key: "see:vote", value: 0 }, ["raft"]],
  [{ field: "notes", key: "check:chunks", value: "n-1" }, ["gfs"]],
  [{ field: "done", key: "check:both", value: true }, ["raft", "gfs"]],
  [{ field: "plans", key: "r2", value: [] }, ["gfs"]],
  [{ field: "at", value: "check:chunks" }, ["gfs"]],
  [{ field: "at", value: "ready" }, []],
  [{ field: "at" }, ["raft", "gfs"]],
  [{ field: "vocabulary", value: "plain" }, ["raft"]],
  [{ field: "abstract", value: "We present" }, ["raft"]],
  [{ field: "isOpen", value: true }, []],
  [{ field: "chosen", value: ["r1"] }, []],
  [{ field: "worked", value: "see:vote" }, []],
])("in a session on two papers, %j is stored with %j", (change, owners) => {
  const scope = { session: "s", papers: [raft, gfs] };
  expect(scope.papers.filter((paper) => concernsPaper(scope, paper, change)).map(({ id }) => id)).toEqual(owners);
});

it("a session's only paper stores the reader's place, wherever it is", () =>
  expect(concernsPaper({ session: "s", papers: [raft] }, raft, { field: "at", value: "ready" })).toBe(true));

const standard = standardChecks[0]!.id;

it.each<[ProgressChange, object]>([
  [{ field: "at", value: "read:r2/3" }, { value: "read:r1/3" }],
  [{ field: "done", key: `${standard}@r2` }, { key: standard }],
  [{ field: "done", key: `${standard}@r3` }, {}],
  [{ field: "done", key: "read:r20/3" }, {}],
  [{ field: "plans", key: "r2" }, { key: "r1" }],
  [{ field: "vocabulary", value: "read:r2/" }, {}],
])("under another reading id, %j changes by %j", (change, difference) =>
  expect(changeInReading(change, gfs, raft)).toEqual({ ...change, ...difference }),
);

const step = (id: string, minutes: number): StepOutline => ({ id, part: "read", minutes, name: id });
const steps = [step("a", 1), step("b", 2), step("c", 4), discussStep, readyStep];

it.each([
  // The steps opened, the steps done, and the step at which to continue.
  ["", "", "a"],
  ["b", "", "b"],
  ["b", "b", "c"],
  ["c", "c", "c"],
  ["b discuss ready", "", "b"],
  ["b ready c", "", "c"],
  ["c ready", "a b c", "ready"],
  ["removed", "a", "b"],
  ["removed", "a b c", "ready"],
])("after opening “%s” and finishing “%s”, the reader continues at %s", (opened, done, id) => {
  const [visits, ticks] = [opened, done].map((ids) => ids.split(" ").filter(Boolean));
  expect(resumeStep(steps, visits!.reduce(withStepOpen, progress({ done: ticks! })))?.id).toBe(id);
});

it("opening a step shows it, and remembers the earlier place only for a look at the brief", () => {
  expect(withStepOpen(progress({ at: "a" }), "b")).toEqual(progress({ at: "b", isOpen: true }));
  expect(withStepOpen(progress({ at: "a" }), "ready")).toEqual(progress({ at: "ready", worked: "a", isOpen: true }));
});

it("keeps the place in the guide, even a finished one, until the reader works in the paper or moves on to it", () => {
  const path = [guideStep, step("read:p/1", 2), readyStep];
  const place = (each: PathProgress) => resumeStep(path, each)?.id;
  const glanced = withStepOpen(progress({ at: "guide", done: ["guide"] }), "read:p/1");
  const read = withWork(glanced, "p", 1);
  const reread = withWork({ ...read, isOpen: false }, undefined, 2);
  expect([glanced, withPathResumed(glanced, path), reread].map(place)).toEqual(["guide", "guide", "guide"]);
  expect([read, { ...read, isOpen: false }, withPlaceTaken(glanced)].map(place)).toEqual(Array(3).fill("read:p/1"));
});

it("a step that a group has added counts only while the path is unfinished anyway", () => {
  const extended = [...steps, { ...step("added", 8), isAddition: true as const }];
  const left = (...done: string[]): number => minutesLeft(extended, progress({ done }));
  expect([left("a", "b"), left("a", "b", "c")]).toEqual([12, 0]);
});

it("a path is started by opening a step or by ticking one", () =>
  expect([{}, { at: "a" }, { done: ["a"] }].map((fields) => isStarted(progress(fields)))).toEqual([false, true, true]));

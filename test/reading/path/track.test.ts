// The guide is one step of the path, and so is a reading without its PDF. Progress from before that still counts.
import { describe, expect, it } from "vitest";
import { chapterShare } from "#programs/migrations/chapter-progress";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { progressScope } from "#reading/season/session-papers";
import { composePage } from "#reading/path/compose-page";
import { outlineOf, outlineSteps } from "#reading/path/outline";
import { minutesLeft, pathNotStarted, type PathProgress, resumeStep, withPathResumed } from "#reading/path/progress";
import { progressEntries } from "#reading/path/progress-changes";
import { type KnownPdfs, trackOf } from "#reading/path/track";
import { parseSession } from "#reading/session/parse-session";
import { changedRecords, readProgress } from "#programs/wire/progress-records";
import { routeSource, storySource } from "../scenes/scene-sources";

const [story, routed] = [storySource, routeSource].map((source) => parseSession(source, "1.md", knownLabs).session);
const plan = ["read:island/1", "read:island/2.1", "read:island/7"];
const idsIn = (session = story!, ...parts: readonly string[]) =>
  outlineSteps(session).flatMap(({ id, part }) => (parts.includes(part) ? [id] : []));

function track(pdfs: KnownPdfs, change: Partial<PathProgress> = {}, session = story!) {
  const progress = { ...pathNotStarted, ...change };
  return trackOf(composePage(outlineOf(session), progress), pdfs, progress).steps;
}
const readSteps = (...args: Parameters<typeof track>) => track(...args).filter(({ part }) => part === "read");

it("makes one step of a route and its article", () => {
  const covers = idsIn(routed, "guide");
  expect(covers).toHaveLength(8);
  expect(track({}, {}, routed).slice(0, 2)).toMatchObject([{ id: "guide", covers }, { part: "read" }]);
});

it("makes one step of a paper without its PDF, with the id of the reader's place", () => {
  expect(readSteps({})).toMatchObject([{ id: plan[0], covers: plan, minutes: 60 }]);
  expect(readSteps({ island: false }, { at: plan[2] })).toMatchObject([{ id: plan[2] }]);
  expect(readSteps({ island: false }, { done: plan.slice(0, 1) })).toMatchObject([{ id: plan[1] }]);
});

it("keeps the plan of a paper that the reader has, or has ticked off in part", () => {
  for (const steps of [readSteps({ island: true }), readSteps({}, { done: plan.slice(0, 1) })])
    expect(steps.map(({ id }) => id)).toEqual(plan);
});

describe("finishing", () => {
  const left = (done: readonly string[], session = story!): number => {
    const progress = { ...pathNotStarted, done };
    return minutesLeft(outlineSteps(session, progress), progress);
  };

  it("needs the guide or the paper, but all of a paper that has been begun", () => {
    expect(left(idsIn(story, "check"))).toBeGreaterThan(60);
    expect(left(idsIn(story, "guide", "check"))).toBe(0);
    expect(left([...idsIn(story, "guide", "check"), plan[0]!])).toBe(40);
  });

  it("lasts for a reader who finished the lessons, the paper and the questions before the guide was a step", () => {
    const done = idsIn(routed, "guide", "read", "check").filter((id) => !id.startsWith("guide:"));
    expect(left(done, routed)).toBe(0);
    expect(left([...done, ...idsIn(story, "check")]), "once the route has been rewritten").toBe(0);
  });

  it("continues after the guide at the paper if the reader is there, and otherwise at the questions", () => {
    const next = (at: string) => {
      const progress = { at, isOpen: false, done: idsIn(story, "guide") };
      return resumeStep(outlineSteps(story!, progress), progress)?.part;
    };
    expect([next("guide"), next(plan[0]!)]).toEqual(["check", "read"]);
  });
});

it.each(["predict:paxos/b3-bites", "see:own-name"])(
  "opens the guide for a reader who was left in the lesson %s",
  (at) => {
    const before: PathProgress = { at, isOpen: true, done: ["watch:paxos/one-leader"], choices: { [at]: 1 } };
    const scope = progressScope("own", story!);
    const records = changedRecords({ scope, chapterShare, get: () => undefined }, progressEntries(before), 1);
    const stored = readProgress({
      scope,
      chapterShare,
      get: ({ key }) => records.find((each) => each.key === key)?.record,
    });
    expect(stored).toEqual({ ...before, isOpen: false });
    expect(withPathResumed(stored, outlineSteps(story!, stored))).toEqual(stored);
  },
);

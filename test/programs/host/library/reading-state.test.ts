// How much of a session the sidebar and the start page say is left.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { parseSession } from "#reading/session/parse-session";
import { findSession } from "#programs/host/library/catalogue";
import {
  guideRemainder,
  isOption,
  placeAfterMove,
  readingRemainder,
  readingStatus,
  sessionProgress,
  withOptionChosen,
} from "#programs/host/library/reading-state";
import { composePage } from "#reading/path/compose-page";
import { outlineOf, outlineSteps, stepsOfReading } from "#reading/path/outline";
import type { PathProgress } from "#reading/path/progress";
import { entryListing } from "../fixtures/reading-lists";
import { shippedCatalogue } from "../fixtures/shipped-catalogue";

const catalogue = shippedCatalogue();
const { session } = findSession(catalogue, "s2")!;
const paper = session.paper!;
const fresh: PathProgress = { isOpen: false, done: [] };
const after = (steps: readonly { readonly id: string }[], at = steps.at(-1)?.id): PathProgress => ({
  ...fresh,
  at,
  done: steps.map(({ id }) => id),
});
const minutesOf = (steps: readonly { readonly minutes: number }[]): number =>
  steps.reduce((total, { minutes }) => total + minutes, 0);

const { scenes, steps } = composePage(outlineOf(session), fresh);
const guide = steps.filter(({ part }) => part === "guide");
const sections = stepsOfReading(session, fresh, paper);

describe("a guide", () => {
  const leftAfter = (passed: number) => ({
    status: passed === 0 ? "new" : "started",
    minutes: expect.closeTo((minutesOf(guide) * (scenes.length - passed)) / scenes.length),
  });

  it.each([
    [undefined, 0],
    [1, 0],
    [2, 2],
    [9, 9],
  ])("that is scrolled to scene %s has lost the time of %i scenes", (reached, passed) => {
    expect(guideRemainder(session, fresh, scenes[reached ?? -1]?.id)).toEqual(leftAfter(passed));
  });

  it("counts as read as far as its last answered prediction", () => {
    const at = scenes.findIndex(({ prediction }) => prediction);
    const remainder = guideRemainder(session, after([scenes[at]!.prediction!]), undefined);
    expect(remainder).toEqual(leftAfter(at + 1));
  });

  it.each([
    [5, 5],
    [6, 1],
  ])("after a move by %i scenes has been read as far as scene %i", (moved, read) => {
    const to = { block: 0, offset: 0, scene: scenes[moved]!.id };
    expect(placeAfterMove(session, fresh, undefined, to).furthest).toBe(scenes[read]!.id);
  });

  it("is done once all of its steps are", () => {
    expect(guideRemainder(session, after(guide), undefined)).toEqual({ status: "done", minutes: 0 });
  });
});

it("a paper is new until a section is done, and then names the section that the reader is in", () => {
  const [first, second] = sections;
  const paths = [after([], first!.id), after([first!], second!.id), after(sections)];
  expect(paths.map((path) => readingRemainder(session, path, paper))).toMatchObject([
    { status: "new", minutes: minutesOf(sections) },
    { status: "started", minutes: minutesOf(sections.slice(1)), section: (second as { number: string }).number },
    { status: "done", minutes: 0 },
  ]);
});

describe("a session", () => {
  it.each<[string, PathProgress, string]>([
    ["nothing", fresh, "new"],
    ["a glance", after([], sections[0]!.id), "new"],
    ["one section", after(sections.slice(0, 1)), "started"],
    ["the whole paper", after(sections), "started"],
    ["every step", after(outlineSteps(session, fresh)), "done"],
  ])("after %s has the right status", (_, path, status) => {
    expect(sessionProgress(session, path, undefined).status).toBe(status);
  });

  it("says what is left of the text that the reader is in", () => {
    const scene = scenes[5]!.id;
    const [inPaper, inGuide] = [sections[1]!, guide[0]!].map(({ id }) => after(sections.slice(0, 1), id));
    expect([inPaper!, inGuide!].map((path) => sessionProgress(session, path, scene).remainder)).toEqual([
      readingRemainder(session, inPaper!, paper),
      guideRemainder(session, inGuide!, scene),
    ]);
  });

  it("that offers a choice is begun only for the paper in which the reader has worked", () => {
    const choice = findSession(catalogue, "s4")!.session;
    const options = outlineOf(choice).readings.flatMap(({ id, isOption }) => (isOption ? id : []));
    const own = options.at(-1)!;
    const path = after(stepsOfReading(choice, withOptionChosen(choice, fresh, own), own).slice(0, 1));
    const begun = options.map((id) => (id === own ? "started" : "new"));
    expect(options.map((id) => readingStatus(choice, path, id))).toEqual(begun);
    expect(sessionProgress(choice, path, undefined, own).remainder).toEqual(readingRemainder(choice, path, own));
  });
});

describe("a session of the group's own", () => {
  const plan = ["1", "2"].map((number) => ({ number, depth: "read" as const }));
  const own = entryListing([{ plan }, { title: "Sails", role: "related", plan }]).session;

  it.each<[Partial<PathProgress>, string]>([
    [{ at: "read:r2/1", done: ["read:r2/1"] }, "new"],
    [{ at: "read:r1/1" }, "started"],
    [{ done: ["read:r1/1"] }, "started"],
  ])("is not begun by its further reading: %j is %s", (path, status) => {
    expect(readingStatus(own, { ...fresh, ...path })).toBe(status);
  });

  it("has no options, and no guide to finish", () => {
    expect([isOption(own, "r1"), guideRemainder(own, fresh, undefined)]).toEqual([
      false,
      { status: "new", minutes: 0 },
    ]);
  });
});

describe("a session that offers a choice", () => {
  const choice = findSession(catalogue, "s4")!.session;
  const [first = "", second = ""] = outlineOf(choice).readings.flatMap((each) => (each.isOption ? each.id : []));
  const firstStepOf = (id: string) => stepsOfReading(choice, { ...fresh, chosen: [id] }, id)[0]!;

  it("opens a newly chosen paper at its guide", () => {
    expect(withOptionChosen(choice, { ...fresh, isOpen: true }, second)).toEqual({ ...fresh, chosen: [second] });
  });

  it("describes each of two begun papers on its own", () => {
    const path = { ...after([firstStepOf(first)], firstStepOf(second).id), chosen: [first, second] };
    expect(readingStatus(choice, path, second)).toBe("started");
    expect(sessionProgress(choice, path, undefined, second).remainder).toBeUndefined();
  });

  it("counts a paper as done while another is only begun", () => {
    const path = after([firstStepOf(first), ...outlineSteps(choice, { chosen: [second] })]);
    expect([first, second].map((id) => readingStatus(choice, path, id))).toEqual(["started", "done"]);
  });

  it("shows a paper that the reader has begun, although they have since chosen another", () => {
    const path = { ...after([firstStepOf(first), firstStepOf(second)]), chosen: [first] };
    expect(readingStatus(choice, path, second)).toBe("started");
  });
});

it("a guide without scenes loses the time of each step that is done", () => {
  const route = ["a", "b"].map((id) => `{ id: ${id}, watch: raft, text: Look. }`).join(", ");
  const { session: own } = parseSession(`---\nwhen: soon\nroute: [${route}]\n---\n`, "1.md", knownLabs);
  const lessons = outlineSteps(own, fresh).filter(({ part }) => part === "guide");
  expect([[], lessons.slice(0, 1)].map((done) => guideRemainder(own, after(done), undefined))).toEqual([
    { status: "new", minutes: minutesOf(lessons) },
    { status: "started", minutes: minutesOf(lessons.slice(1)) },
  ]);
});

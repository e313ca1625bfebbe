import { describe, expect, it } from "vitest";
import { parseRouteProgress } from "#programs/migrations/progress-formats";
import { routeFactsOf } from "#programs/migrations/route-facts";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { answerIn, answerNoteBody } from "#reading/path/answer-notes";
import { composePage } from "#reading/path/compose-page";
import { withDerivedPlan } from "#reading/path/derived-plans";
import { currentStep, minutesLeft, pathNotStarted, resumeStep, withStepOpen } from "#reading/path/progress";
import { outlineSteps } from "#reading/path/outline";
import { summariseParts } from "#reading/path/parts";
import { renderPath } from "#reading/path/render-path";
import { mainReadings } from "#reading/path/steps";
import { parseSession } from "#reading/session/parse-session";
import { classics } from "../session/shipped-sessions";

/** A session as version 0.2 wrote it. */
const source = `---
id: s1
number: 1
title: Agreement <b>
when: soon
readings:
  - { id: synod, role: primary, kind: paper, title: The Synod, authors: [] }
route:
  - { watch: paxos, text: Look. }
  - { conclude: Quorums overlap. }
  - { predict: paxos/b3-bites, text: Guess. }
  - { write: paxos-b3, text: Write it. }
---
## The idea

Words.

## Later

More words.
`;
const { session, problems } = parseSession(source, "1.md", knownLabs);
const full = renderPath(classics.season, session, knownLabs, "en-GB");
const path = composePage(full, {});
const [watch = "", predict = "", read = ""] = path.steps.map(({ id }) => id);

describe("a session without a lesson", () => {
  it("gets its stops, its paper, the standard questions, and its conclusion", () => {
    expect(problems).toEqual([]);
    expect(path.steps.map(({ part }) => part).join(" ")).toBe("guide guide read check check check ready");
    expect([path.recapHtml, path.exercises.map(({ id }) => id)]).toEqual([["Quorums overlap."], ["paxos-b3"]]);
    expect(minutesLeft(path.steps, pathNotStarted)).toBeCloseTo(65);
  });

  it("takes its plan from the PDF, as text", () => {
    const plan = [
      { depth: "read", number: "1", title: "Introduction", minutes: 4, text: "<i>" },
      { depth: "skip", title: "Related work" },
    ] as const;
    const progress = withDerivedPlan({ ...pathNotStarted, at: read }, { id: "synod", title: "The Synod" }, plan);
    const { steps } = composePage(full, progress);
    expect(currentStep(steps, progress)?.id).toBe("read:synod/1");
    expect(steps.flatMap((step) => (step.part === "read" ? [step.html] : []))).toEqual(["&lt;i&gt;"]);
    expect(steps.filter((step) => step.part === "check" && step.answerHtml)).toEqual([]);
    expect(minutesLeft(outlineSteps(session, progress), progress)).toBeCloseTo(24);
  });

  it("resumes at the last step worked on, whatever was skipped and after a look at the brief", () => {
    const visit = (done: readonly string[], ...ids: readonly string[]) =>
      resumeStep(path.steps, ids.reduce(withStepOpen, { ...pathNotStarted, done }))?.id;
    expect(visit([], read, "ready", "discuss", "ready")).toBe(read);
    expect(visit([], read, "ready", predict, "ready")).toBe(predict);
    expect(visit([predict], predict, "ready")).toBe(read);
    expect(
      visit(
        path.steps.slice(1).map(({ id }) => id),
        read,
        "ready",
      ),
    ).toBe("ready");
  });

  it("resumes at the first unfinished step if an edit has removed the reader's", () => {
    expect(currentStep(path.steps, { at: "gone", isOpen: true, done: [watch] })?.id).toBe(predict);
  });
});

it("summarises each part as done, started or new, and the brief always as new", () => {
  const statuses = (at: string) =>
    summariseParts(path.steps, { at, isOpen: true, done: [watch, predict] }).map(({ status }) => status);
  expect(statuses(read)).toEqual(["done", "started", "new", "new"]);
  expect(statuses("ready")).toEqual(["done", "new", "new", "new"]);
});

it("takes a session with only further reading to be about that", () => {
  const readings = session.readings.map((reading) => ({ ...reading, role: "related" as const }));
  expect(mainReadings({ ...session, readings })).toEqual(readings);
});

it("marks the step of a lesson that a group has added", () => {
  const edited = parseSession(source.replace("text: Guess.", "text: Guess., added: true"), "1.md", knownLabs);
  const steps = outlineSteps(edited.session);
  expect(steps.slice(0, 2).map(({ isAddition }) => isAddition)).toEqual([undefined, true]);
  const done = steps.filter(({ isAddition }) => !isAddition).map(({ id }) => id);
  expect(minutesLeft(steps, { isOpen: false, done }), "for a reader who had finished").toBe(0);
  expect(minutesLeft(steps, { isOpen: false, done: done.slice(1) })).toBeCloseTo(10);
});

describe("progress from version 0.2", () => {
  const migration = routeFactsOf(session);

  it.each([
    ["a route in progress", { current: 2, done: [0, 1] }, { at: predict, done: [watch] }],
    ["a skipped stop", { current: 2, done: [] }, { at: predict, done: [] }],
    [
      "a finished route, which leads on to the paper",
      { current: 4, done: [0, 1, 2, 3] },
      { at: read, done: [watch, predict] },
    ],
  ])("keeps %s", (_, route, expected) => {
    expect(parseRouteProgress(migration, route, [])).toEqual({ ...expected, isOpen: false });
  });

  it("counts a session as finished only if all of it was marked as read", () => {
    expect(
      minutesLeft(path.steps, parseRouteProgress(migration, undefined, ["section-the-idea", "section-later"])),
    ).toBe(0);
    expect(parseRouteProgress(migration, undefined, ["section-the-idea"])).toEqual(pathNotStarted);
  });
});

it("an answer's note starts with its question, and gives the answer back", () => {
  const body = answerNoteBody("Why is **this** [safe](lab:paxos)?", " Because.\n\nReally. ");
  expect(body).toBe("Why is this safe?\n\nBecause.\n\nReally.");
  expect(answerIn(body, "Why is **this** [safe](lab:paxos)?")).toBe("Because.\n\nReally.");
});

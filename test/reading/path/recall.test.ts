// The questions from the last guide with which a session opens.
import { expect, it } from "vitest";
import { findSession } from "#programs/host/library/catalogue";
import { PaperProgress } from "#programs/host/library/paper-progress";
import { recallBefore } from "#programs/host/library/progress-recall";
import type { Prediction, Scene } from "#reading/model/scene";
import { outlineOf } from "#reading/path/outline";
import { pathNotStarted, type PathProgress } from "#reading/path/progress";
import { applyProgressChange, progressEntries } from "#reading/path/progress-changes";
import { questionsToRecall, recallAnswer } from "#reading/path/recall";
import { MemoryStore } from "#test/programs/host/fixtures/memory-store";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";

const [right, wrong] = [0, 1];
const sceneAsking = (id: string, lab = "paxos"): Scene => ({
  id,
  cue: { kind: "run", target: { lab } },
  headline: id,
  switches: [],
  prediction: {
    id,
    question: `${id}?`,
    answers: [right, wrong].map((choice) => ({ choice, text: "", feedback: "", isRight: choice === right })),
  },
});
const guide = { scenes: [..."abcd"].map((id) => sceneAsking(id)).concat(sceneAsking("own", "own")), casts: {} };

/** An undefined choice is a skipped question. */
const answering = (answers: Record<string, number | undefined>): PathProgress => ({
  ...pathNotStarted,
  done: Object.keys(answers),
  choices: Object.fromEntries(
    Object.entries(answers).flatMap(([id, each]) => (each === undefined ? [] : [[id, each]])),
  ),
});
const asked = (progress: PathProgress): string =>
  questionsToRecall(guide, progress, (lab) => lab !== "own")
    .map(({ prediction }) => prediction.id)
    .join();

it.each([
  [{}, ""],
  [{ a: right }, "a"],
  [{ a: right, b: undefined, c: wrong }, "c,b"],
  [{ a: right, b: wrong, c: wrong, d: wrong }, "b,c"],
  [{ own: wrong }, ""],
])("after the answers %j, asks %j", (answers, expected) => {
  expect(asked(answering(answers))).toBe(expected);
});

it("drops a question that is recalled correctly, and puts one that is not first", () => {
  const before = answering({ a: wrong, b: right, c: right });
  expect(asked([recallAnswer("a", right), recallAnswer("c", wrong)].reduce(applyProgressChange, before))).toBe("c,b");
});

it("takes them from the guide that was worked on last, but never from the session's own", async () => {
  const catalogue = shippedCatalogue();
  const entry = (id: string) => findSession(catalogue, id)!;
  const progress = new PaperProgress({ person: new MemoryStore(), folder: new MemoryStore(), folderId: "a" });
  const sourceFor = (id: string) => recallBefore(entry(id), catalogue, progress)?.session;
  expect(sourceFor("s3")).toBeUndefined();
  for (const [id, workedAt] of Object.entries({ s2: 2000, s6: 1000 })) {
    const predictions = outlineOf(entry(id).session).scenes.flatMap(
      ({ prediction }): Prediction | [] => prediction ?? [],
    );
    const done = predictions.map((each) => each.id);
    await progress.change(entry(id), progressEntries({ ...pathNotStarted, done, workedAt }));
  }
  await progress.change(entry("s5"), progressEntries({ ...pathNotStarted, at: "guide" }));
  expect(["s3", "s2"].map(sourceFor)).toEqual([entry("s2").uri, entry("s6").uri]);
});

// Walks the guided path of every built-in session to its end. What its scenes show is checked in test/sessions.
import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { isExercise } from "#simulations/exercises";
import { outlineOf } from "#reading/path/outline";
import { currentStep, minutesLeft, pathNotStarted, withStepDone } from "#reading/path/progress";
import { mainReadings } from "#reading/path/steps";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

it.each(shippedSeasons.flatMap(({ season }) => season.sessions))(
  "the path of $id can be walked to its end",
  (session) => {
    const { steps, exercises, recap } = outlineOf(session);
    const parts = session.closing ? ["guide", "ready"] : ["guide", "read", "check", "ready"];
    expect([...new Set(steps.map(({ part }) => part))]).toEqual(parts);
    let progress = pathNotStarted;
    for (const step of steps.slice(0, -1)) {
      // Two papers may share the step of one article.
      if (!progress.done.includes(step.id)) expect(currentStep(steps, progress)).toBe(step);
      progress = withStepDone(progress, step.id);
    }
    expect([currentStep(steps, progress)?.part, minutesLeft(steps, progress)]).toEqual(["ready", 0]);
    expect(recap.length).toBeGreaterThanOrEqual(3 * mainReadings(session).length);
    const linked = session.labLinks.map(({ reference }) => reference.lab).filter(isExercise);
    expect(exercises.map(({ id }) => id)).toEqual(expect.arrayContaining(linked));
    for (const { id } of exercises)
      expect(existsSync(new URL(`../../../../media/examples/simulations/${id}.lab.ts`, import.meta.url)), id).toBe(
        true,
      );
  },
);

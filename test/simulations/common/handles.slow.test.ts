// Every strip of the built-in guides tells the truth about each of its positions.
import { describe, expect, it } from "vitest";
import { startingPosition } from "#simulator/lab-kit/handles/handle";
import { runAt, underOwnPlan } from "#simulator/lab-kit/handles/handled-run";
import { describeOutcome, outcomeOf, positionsAlong, stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { handleScenes } from "../handles";
import { isTested } from "../selection";

const FURTHER_STEPS = 150;

const tested = handleScenes.filter(({ handled }) => isTested(handled.lab.id));

it("finds the guides' handles", () => expect(handleScenes.length).toBeGreaterThan(0));

describe.each(tested)("the handles of $title", ({ scene, handled }) => {
  const start = startingPosition(handled);
  const flips = [undefined, ...scene.switches.filter(({ lab }) => lab === handled.lab.id).map(({ id }) => id)];

  it.each(flips)("give each zone the outcome of running its positions to rest, with %s flipped", (flipped) => {
    for (const handle of handled.tracks.keys()) {
      const positions = positionsAlong(handled, start, handle);
      for (const { name, tone, first, last } of zonesOf(stripOf(handled, start, handle, flipped)))
        for (const position of positions.slice(first, last + 1)) {
          const shown = runAt(handled, position, flipped);
          // The scenario's own scheduler goes on from there, without the handles' code.
          const run = shown.run.fork(shown.to);
          run.run(shown.to + FURTHER_STEPS);
          expect(outcomeOf({ ...shown, run, to: run.length }), `at ${position.join(", ")}`).toEqual({ name, tone });
          expect(tone === "bad").toBe(run.violations().length > 0);
          expect(describeOutcome(shown)).toMatch(/^\S.*[.!?]”?$/);
        }
    }
  });

  it("start at a run that can be opened in the simulator, in which the dragged event happens", () => {
    const played = runAt(handled, start);
    expect(underOwnPlan(played).run.last.nodes).toEqual(played.run.last.nodes);
    expect(played.struckAt !== undefined).toBe(handled.tracks.some(({ kind }) => kind === "event"));
  });
});

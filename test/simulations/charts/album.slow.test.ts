// The album's events, dragged as a reader would drag them.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { sixEvents } from "#simulations/charts/happened-before/album";
import type { FigureEvent } from "#simulations/charts/happened-before/figure";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

const opened = (finding: string, text: string) =>
  openPicture<{ readonly events: readonly FigureEvent[] }>(`happened-before/${finding}`, {}, { input: { text } });
const slidersOf = (finding: string) => opened(finding, "").marks.filter((mark) => mark.kind === "slider");
const moveTo = (finding: string, label: string, time: number): string =>
  slidersOf(finding)
    .find((slider) => slider.label === label)!
    .stops.find(({ value }) => value === time)!.move!;

it("keeps every cause before its effect, in view and legible, whatever is dragged", async () => {
  const moves = slidersOf("counters").flatMap(({ stops }) => stops.map(({ move }) => move!));
  const size = { width: 450, height: 370 };
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...moves), { maxLength: 6 }), (played) => {
      const { picture, data } = opened("counters", played.join(""));
      const timeOf = ({ id }: FigureEvent): number => data.events.find((event) => event.id === id)!.time;
      expect(sixEvents.links.filter(([cause, effect]) => timeOf(cause) >= timeOf(effect))).toEqual([]);
      expect(findTextProblems(picture.draw(data, { ...size, progress: 1 }), size)).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

it("lets a concurrent event pass the others without moving them", () => {
  const { data, headline } = opened("counters", moveTo("counters", "Cleo writes a caption", 21));
  expect(data.events.slice(0, 4)).toEqual(sixEvents.events.slice(0, 4));
  expect(headline).toMatch(/^In true time, Cleo’s 1 comes after Ben’s 4/);
});

it.each([
  [9, "public"],
  [10, "tie"],
  [11, "private"],
])("orders Ben's photo at time %i by the two clocks: %s", (time, verdict) => {
  expect(opened("two-clocks", moveTo("two-clocks", "Ben adds the photo", time)).headline).toContain(verdict);
});

// Checks that TrueTime's sawtooth diagram matches the polls that it draws.
import { expect, it } from "vitest";
import { openPicture } from "./drawn-picture";

it("keeps true time within the margin while the faulty masters are a minority, on both sides of the reading", () => {
  const { rows, headline } = openPicture("truetime", { liars: 2 });
  const errors = rows.map(([, , , error]) => Number(error));
  for (const [at, [, , margin]] of rows.entries()) expect(Math.abs(errors[at]!)).toBeLessThanOrEqual(Number(margin));
  expect([Math.min(...errors) < -1, Math.max(...errors) > 1]).toEqual([true, true]);
  expect(headline).toContain("grows from 1 ms to 7 ms");
});

it.each([
  [{ liars: 3 }, "50 ms off"],
  [{ liars: 1, believe: "mean" }, "10 ms off"],
])("reports how far the clock is off with %o", (at, error) => {
  expect(openPicture("truetime", at).headline).toContain(error);
});

it("labels the cursor with the ε that the chart measures", () => {
  const { texts, measure } = openPicture("truetime", { keeper: "linux" }, { cursor: "3+10" });
  expect(texts).toContain(`±${measure("epsilon", { since: 10 })} ms after 10 s`);
  expect(texts).toContain("One poll: 4 answers overlap, so the faulty one is ignored.");
});

// The commit-wait chart: the latencies that its guide quotes, and the wait that the reader drags.
import { expect, it } from "vitest";
import { resolveStudySettings, sampleStudy } from "#simulator/lab-kit/charts/evaluate-study";
import commitWaitStudy from "#simulations/charts/commit-wait/lab";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

function latency(where: string, epsilon: number): number {
  const settings = resolveStudySettings(commitWaitStudy, { where, epsilon });
  return [1, 2, 3, 4, 5].reduce((sum, seed) => sum + sampleStudy(commitWaitStudy, "latency", settings, seed) / 5, 0);
}

it.each([
  [84, "america", 1],
  [88, "america", 20],
  [9, "near", 1],
  [40, "near", 20],
])("%d ms is the mean latency for %s and ε = %d ms", (quoted, where, epsilon) => {
  expect(Math.abs(quoted - latency(where, epsilon))).toBeLessThan(1);
});

it("puts Ben after Ann only once she has waited more than 2ε, and is legible at every wait", () => {
  const [slider] = openPicture("commit-wait/sweep").marks.filter((mark) => mark.kind === "slider");
  const verdicts = slider!.stops.map(({ move = "" }) => {
    const { picture, data, texts } = openPicture("commit-wait/sweep", {}, { input: { text: `a${move}` } });
    for (const size of [328, 450].map((width) => ({ width, height: 340 })))
      expect(findTextProblems(picture.draw(data, { ...size, progress: 1 }), size)).toEqual([]);
    return /guess|album is private/.exec(texts.join(" "))?.[0] ?? "photo";
  });
  expect(verdicts).toEqual([...Array(8).fill("photo"), "guess", ...Array(4).fill("album is private")]);
});

it("blames ε for a hot row's rate only if it lowers that rate", () => {
  const headlineAt = (epsilon: number) => openPicture("commit-wait/hot-row", { where: "world", epsilon }).headline;
  expect(headlineAt(7)).toMatch(/a row takes 7\swrites per second, as it does at 4\sms/);
  expect(headlineAt(150)).toContain("limits a row to 3");
});

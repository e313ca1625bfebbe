// The pictures of Tokyo that the reader plays move by move.
import { expect, it } from "vitest";
import { pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import { framesOf } from "#simulator/lab-kit/charts/study-picture";
import banditsStudy from "#simulations/charts/bandits/lab";
import { nextDoor, totalOf } from "#simulations/charts/bandits/tokyo";
import { playCalls, rivalScores } from "#simulations/charts/bandits/tokyo-game";
import type { Drawing } from "#simulator/views/chart/drawing";
import { openPicture } from "./drawn-picture";

function playThrough(id: string): readonly Drawing[] {
  const picture = banditsStudy.findings.find((finding) => finding.id === id)!.picture!;
  return framesOf(picture, {}).map((data) => pictureDrawing(picture, data));
}

it.each([
  ["be-tokyo", 11],
  ["one-learner", 8],
  ["slow-link", 7],
])("finds every caption of %s in its run", (id, captions) => {
  expect(playThrough(id)).toHaveLength(captions);
});

it("hides the peers' names until the game is over", () => {
  const named = playThrough("be-tokyo").map(({ description, table }) => /Seoul/.test(description + table.rows.join()));
  expect(named.indexOf(true)).toBe(named.length - 1);
});

it("never changes the reader's earlier calls", () => {
  const byHand = [0, 1, 1, 2, 3, 3, 4, 3, 3, 3];
  const all = playCalls(byHand).calls;
  for (const count of byHand.keys()) expect(playCalls(byHand.slice(0, count)).calls).toEqual(all.slice(0, count));
});

it("lets a peer's news run out, and pile up again", () => {
  const { calls, news } = playCalls([nextDoor, nextDoor, nextDoor, nextDoor]);
  expect(calls.map(({ reward }) => reward.toFixed(2))).toEqual(["1.00", "0.90", "0.90", "0.45"]);
  expect(news[nextDoor]).toBeLessThan(Math.min(...news.filter((_, arm) => arm !== nextDoor)));
  const returning = playCalls([3, 1, 3, 0, 3, 2, 3, 4, 3, 1]).calls;
  expect(totalOf(returning)).toBeGreaterThan(rivalScores().learner);
});

it("pays a reader who learns more than one who calls at random or in turn", () => {
  const { random, learner } = rivalScores();
  const inTurn = totalOf(playCalls([0, 1, 2, 3, 4, 0, 1, 2, 3, 4]).calls);
  expect(learner).toBe(totalOf(playCalls([0, 1, 2, 3, 4, 3, 3, 3, 3, 3]).calls));
  expect(learner).toBeGreaterThan(Math.max(random, inTurn));
});

it("moves the best peer to another letter when the game is replayed", () => {
  const lettersOfNeighbour = ["", "!", "!!", "!!!"].map((replays) =>
    openPicture("bandits/be-tokyo", {}, { input: { text: replays + "3".repeat(10) } }).texts.find((text) =>
      text.endsWith(": Next door"),
    ),
  );
  expect(lettersOfNeighbour[0]).toBe("D: Next door");
  expect(new Set(lettersOfNeighbour).size).toBeGreaterThan(2);
});

it("does not show how long the slow link goes unnoticed before the reader has predicted it", () => {
  const { headline, texts } = openPicture("bandits/slow-link", {}, { input: { text: "" } });
  expect([headline, ...texts].join()).not.toMatch(/slow calls/);
});

it("draws the replica next door in Tokyo, and not at a place of its own on the map", () => {
  const circles = openPicture("bandits/one-learner").marks.flatMap((mark) => (mark.kind === "circle" ? mark : []));
  const hub = circles.find(({ fill }) => fill === "bright")!;
  const blue = circles.filter(({ fill, stroke }) => fill === "blue" || stroke === "blue");
  expect(blue).toMatchObject([{ x: hub.x, y: hub.y }]);
});

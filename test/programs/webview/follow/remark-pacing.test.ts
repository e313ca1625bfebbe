// How the reader moves a remark's picture, and what the margin then shows.
import { expect, test } from "vitest";
import { RemarkPacing } from "#programs/webview/pdf/remarks/remark-pacing";
import { stackedTops } from "#programs/webview/pdf/remarks/stacked-tops";

test("pointing shows a phrase for a moment, and a click keeps it", () => {
  const pacing = new RemarkPacing(3);
  const after = (act: () => void) => (act(), pacing.place.state.phrase);
  expect([
    after(() => pacing.point(1)),
    after(() => pacing.point(undefined)),
    after(() => pacing.keep(2)),
    after(() => pacing.point(0)),
    after(() => pacing.point(undefined)),
    after(pacing.play),
  ]).toEqual([1, Infinity, 2, 0, 2, Infinity]);
});

test("the keys go through the phrases and back to rest, in both directions", () => {
  const pacing = new RemarkPacing(2);
  const steps = ([1, 1, 1, -1, -1, -1] as const).map((direction) => (pacing.step(direction), pacing.current.state));
  expect(steps).toEqual([0, 1, -1, 1, 0, -1]);
});

test("a picture that the reader has dragged stays put until they click a phrase", () => {
  const pacing = new RemarkPacing(2);
  pacing.keep(1);
  pacing.pause();
  const { state: place } = pacing.place;
  pacing.point(0);
  expect([pacing.isPaused, pacing.current.state, pacing.place.state === place]).toEqual([true, -1, true]);
  pacing.keep(1);
  expect([pacing.isPaused, pacing.current.state, pacing.place.state === place]).toEqual([false, 1, false]);
});

test("a walkthrough starts from its first step, moves the picture with each, and ends at the answer", () => {
  const pacing = new RemarkPacing(4, [{ html: "" }, { html: "", phrase: 3 }, { html: "", phrase: 1 }]);
  const after = (act: () => void) => (act(), [pacing.walkthroughStep.state, pacing.current.state, pacing.isInUse]);
  const moves = ([1, 1, 1, -1, 1, 1, 1] as const).map((direction) => after(() => pacing.step(direction)));
  expect([...moves, after(pacing.play)]).toEqual([
    [1, -1, true],
    [2, 3, true],
    [3, 1, true],
    [2, 3, true],
    [3, 1, true],
    [0, -1, false],
    [1, -1, true],
    [0, -1, false],
  ]);
});

test("the margin keeps the values of the picture at rest, after the picture has moved and gone", () => {
  const pacing = new RemarkPacing(1);
  const [resting, moved] = [{ bal: { text: "27" } }, { bal: { text: "14" } }];
  pacing.report(resting);
  pacing.keep(0);
  pacing.report(moved);
  expect(pacing.watches.state).toBe(moved);
  pacing.report(undefined);
  expect([pacing.watches.state, pacing.restingWatches]).toEqual([undefined, resting]);
});

test("a value is centred on its line, unless it would touch the one above it in the same margin", () => {
  const box = (side: "left" | "right", middle: number, height: number) => ({ side, middle, height });
  const boxes = [box("right", 115, 28), box("right", 100, 28), box("left", 110, 14), box("right", 300, 14)];
  expect(stackedTops(boxes)).toEqual([117, 86, 103, 293]);
});

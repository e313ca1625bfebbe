// The discussion's rows, on the follower.
import { expect, it } from "vitest";
import { initialState, update } from "#programs/webview/follow/state";
import { layoutOfRows } from "#programs/webview/session/discussion/row-layout";

const stop = { phrase: -1, isPhrase: false, position: 0 };
const ids = Array.from({ length: 20 }, (_, at) => `${at + 1}`);

/** Rows of 80 pixels, below a heading of 60, in a column that starts at 40. */
const layoutAt = (scrollTop: number) =>
  layoutOfRows(ids, {
    view: { top: 40, bottom: 640 },
    anchors: ids.map((_, at) => ({ top: 100 + 80 * at - scrollTop, bottom: 180 + 80 * at - scrollTop })),
    scrollTop,
    now: 0,
    pace: 0.02,
  });

it.each([
  ["starts at the first row", 1, [30, 70, 0], "1 2 1"],
  ["skips no row at a notch of the wheel", 1, [100, 200, 300], "2 3 4"],
  ["skips none for a quick reader either", 1, [640, 740, 840], "9 10 11"],
  ["goes to the first whole row after a longer scroll", 1, [400], "6"],
  ["follows the line on the way back", 1, [400, 200, 0], "6 4 1"],
  ["keeps a clicked row until the next reaches the line", 5, [100, 200, 330], "5 5 6"],
  ["leaves a clicked row on the way back", 5, [100, 0], "5 1"],
])("%s", (_, clicked, positions, expected) => {
  let state = update(initialState(0), { kind: "chosen", stop, at: `${clicked}`, by: clicked - 1 }, layoutAt(0));
  const rows = positions.map((top) => (state = update(state, { kind: "settled" }, layoutAt(top))).stage.at);
  expect([rows.join(" "), state.stage.kind]).toEqual([expected, "still"]);
});

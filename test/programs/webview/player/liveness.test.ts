// The player shows a liveness counterexample as a lasso: a prefix followed by a cycle.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { builtInLab } from "#simulator/lab-kit/public/built-in";
import { missedGoalButtons, livenessRequest, describeLivenessResult } from "#programs/webview/player/search/liveness";
import { openTarget } from "#programs/webview/player/state/opening";
import { recordingOf, storyIn } from "#programs/webview/player/state/player-state";

interface Room {
  readonly isOpen: boolean;
  readonly inside: string;
}
interface Request {
  readonly type: "open" | "leave" | "Ada" | "Bob";
}

/** Anyone may enter the room when it is free, so Ada can always get there first and starve Bob. */
const room = builtInLab<{ state: Room; message: never; request: Request }>("room", {
  title: "A room for one",
  nodes: ["Room"],
  init: () => ({ isOpen: false, inside: "" }),
  requests: ({ isOpen, inside }) => {
    if (!isOpen) return [{ type: "open" }];
    return inside === "" ? [{ type: "Ada" }, { type: "Bob" }] : [{ type: "leave" }];
  },
  onRequest: (_, { type }) => ({ isOpen: true, inside: type === "Ada" || type === "Bob" ? type : "" }),
  onMessage: {},
  invariants: {},
  eventually: { bob: { title: "Bob enters", holds: (rooms) => rooms.some(({ inside }) => inside === "Bob") } },
  scenarios: { first: { title: "It opens" } },
}) as Lab;

it("shows a liveness counterexample with its cycle marked", () => {
  const state = openTarget(room, { lab: "room" });
  const search = searchLabLiveness(room, livenessRequest(state.setup));
  let step = search.next();
  while (!step.done) step = search.next();
  const checked = { shown: "", setup: state.setup, progress: step.value, seconds: 1 };
  expect(describeLivenessResult(room, checked)).toBe("Not always reached: Bob enters. 4 states, 1.0 s.");

  const [offer, ...others] = missedGoalButtons(state, checked);
  expect(others).toEqual([]);
  expect(offer?.title).toBe("Show a run that never gets there (1 step, then 2 that repeat): Bob enters");
  const there = offer?.show(state) ?? state;
  expect(there.repeats).toEqual({ from: 1, to: 3 });
  expect(storyIn(there)?.found?.text).toBe(
    "From step 2 on, the run repeats for ever. This goal is never reached: Bob enters.",
  );
  const { worlds } = recordingOf(there);
  expect(worlds[3]?.nodes).toEqual(worlds[1]?.nodes);
});

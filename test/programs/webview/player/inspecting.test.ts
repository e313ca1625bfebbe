// Looking around a run: keys, the diagram's window, a rule's code, and the first layout.
import { expect, test } from "vitest";
import { paxos } from "#simulations/index";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { fitDiagramToPane, stageStyle } from "#programs/webview/player/first-layout";
import { rulesInPlay } from "#programs/webview/player/rules-in-play";
import { stepWidthFor, visibleColumns } from "#programs/webview/player/space-time-window";
import { highlightedSelection } from "#programs/webview/player/state/gestures";
import { applyCommand, canDismiss } from "#programs/webview/player/state/keys";
import { openPage, openTab, openTarget } from "#programs/webview/player/state/opening";
import { type PlayerState, turnIn } from "#programs/webview/player/state/player-state";
import { playerScreen, press, runOn } from "./screen";

const story = (off: string[] = []) =>
  openTarget(paxos, { lab: "paxos", scenario: "b3-bites", moment: "b3-bites", off });

test("Escape closes a tool, then the side panel, then the selection, and is then left to the page", () => {
  let state: PlayerState = openTab({ ...story(), side: "rules" }, "properties");
  const seen = [1, 2, 3].map(() => {
    state = applyCommand(state, "dismiss");
    return [state.view.kind, state.side, canDismiss(state)];
  });
  expect(seen).toEqual([
    ["run", "rules", true],
    ["run", undefined, true],
    ["run", undefined, false],
  ]);
});

test("in a turn, N and P stop at the lines of its history, and Home and End at its ends", () => {
  const lesson = openPage(paxos, { lab: "paxos" });
  const end = runOn(press(lesson, ...playerScreen(lesson).main));
  const start = applyCommand(end, "start");
  const next = applyCommand(start, "next moment");
  const { from, length } = turnIn(end)!;
  const visited = [start, next, applyCommand(next, "previous moment"), applyCommand(next, "end")];
  expect(visited.map(({ cursor }) => cursor)).toEqual([from, from + 1, from, length]);
  expect(start.playback.kind).toBe("held");
});

test("a key step's event is highlighted only at its step, but the reader's own choice stays", () => {
  const states = [
    story(),
    applyCommand(story(), "start"),
    applyCommand(applyCommand(story(), "select event"), "start"),
  ];
  expect(states.map((state) => highlightedSelection(state)?.kind)).toEqual(["event", undefined, "event"]);
});

test("a rule is in play only at the step that applies it", () => {
  expect(rulesInPlay(story()).explained).toContain("B3");
  expect(rulesInPlay(applyCommand(story(), "start")).applied).toEqual([]);
  expect(rulesInPlay({ ...story(["B3"]), cursor: story().cursor }).applied).not.toContain("B3");
});

test("the diagram draws whole blocks of columns around its window, as wide as fit", () => {
  expect([0, 1000, 4600].map((offset) => visibleColumns(offset, 400, 100, 50))).toEqual([
    [0, 16],
    [16, 32],
    [88, 100],
  ]);
  expect([920, 919, 689].map((width) => stepWidthFor(10, width))).toEqual([92, 69, 46]);
});

test("a poster's layout is kept and centred, unless the pane has been resized or does not suit it", () => {
  const pane = { width: 480, height: 400 };
  const first = { playerWidth: 500, pane, diagram: { width: 480, height: 380 } };
  expect(stageStyle(pane, fitDiagramToPane(pane, first), first)).toEqual({ "--scale": 1, translate: "0px 10px" });
  for (const change of [{ pane: { ...pane, height: 401 } }, { diagram: { width: 960, height: 380 } }])
    expect(fitDiagramToPane(pane, { ...first, ...change })).toEqual(fitDiagram(pane));
});

// The pane's transitions, and what it stores.
import { expect, test } from "vitest";
import { pathNotStarted } from "../../../src/reading/path/progress";
import { parseSavedState } from "../../../src/webview/pages/session/saved-state";
import { fromSavedPane, toSavedPane } from "../../../src/webview/pane/saved-pane";
import { offerLabel, type PaneEvent, type PaneState, type PaneRun, update } from "../../../src/webview/pane/state";
import { storedRuns, withStoredRun } from "../../../src/webview/pane/stored-runs";
import type { SavedLab } from "../../../src/wire/run";

const here = { id: "here", name: "§2", title: "Tea is chosen" };
const later = { id: "later", title: "Two loops" };
const turn = { from: 3, moves: [[3, 4]] } as const;
const saved: SavedLab = {
  version: 1,
  setup: { lab: "paxos", parameters: {}, off: [], seed: 1 },
  scenario: "ballot",
  branches: [],
  current: 0,
  cursor: 4,
  tab: "",
  turn,
};
const target = { lab: "paxos", scenario: "ballot", step: 3 };
const mine: PaneRun = { id: 1, target, from: here, saved };
const again: PaneRun = { id: 2, target: { ...target, step: 5 }, from: here };
const onward: PaneRun = { ...again, from: later };
const ruleOff: PaneRun = { ...again, target: { ...target, off: ["adopt"] } };
const raft: PaneRun = { id: 3, target: { lab: "raft" }, from: later };
const nowhere: PaneRun = { ...raft, from: undefined };
const moved: PaneRun = { ...mine, target: { ...target, turn } };
const untouched: PaneRun = { id: 4, target: { ...target, turn }, from: here };
const challenge: PaneRun = { ...untouched, id: 5, isChallenge: true };
const keptAt = (time: number): PaneRun => ({ ...mine, saved: { ...saved, keptAt: time } });

const following = (kept?: PaneRun): PaneState => ({ kind: "following", kept });
const trying = (run: PaneRun, at = "here"): PaneState => ({ kind: "trying", run, at });
const pinned = (run: PaneRun, isWide = false): PaneState => ({ kind: "pinned", run, isWide });
const named = (run: PaneRun, isOfSession = true): PaneEvent => ({ kind: "named", run, isOfSession });
const taken = (run: PaneRun): PaneEvent => ({ kind: "taken", run });

test.each<[string, PaneState, PaneEvent, PaneState]>([
  ["taking the controls tries the pictured run", following(), taken(again), trying(again)],
  ["taking them resumes a run begun here", following(mine), taken(again), trying(mine)],
  ["a run without moves yields to a new moment", following({ ...mine, saved: undefined }), taken(again), trying(again)],
  ["another passage's picture begins a new run", following(mine), taken(onward), trying(onward, "later")],
  ["so does a picture with other rules", following(mine), taken(ruleOff), trying(ruleOff)],
  ["so does a press on the picture", following(mine), { kind: "touched", run: again }, trying(again)],
  ["naming the kept simulation resumes it here", following(mine), named(onward), trying(mine, "later")],
  ["naming the shown one changes nothing", pinned(mine), named(onward), pinned(mine)],
  ["another of the session's is tried", pinned(mine), named(raft), trying(raft, "later")],
  ["any other is pinned", following(), named(raft, false), pinned(raft)],
  ["without a passage, every run is pinned", following(), named(nowhere), pinned(nowhere)],
  ["a link is pinned", trying(mine), { kind: "linked", run: again }, pinned(again)],
  [
    "a stored run that is also kept resumes",
    following(mine),
    { kind: "reopened", run: { id: 1, target } },
    pinned(mine),
  ],
  ["reading on keeps the run", trying(mine), { kind: "left", passage: "here" }, following(mine)],
  ["leaving another passage changes nothing", trying(mine), { kind: "left", passage: "later" }, trying(mine)],
  ["a pinned run stays", pinned(mine), { kind: "left", passage: "here" }, pinned(mine)],
  ["Your run pins the kept run", following(mine), { kind: "pinned" }, pinned(mine)],
  ["Follow the text keeps it", pinned(mine, true), { kind: "followed" }, following(mine)],
  ["the whole width pins it", trying(mine), { kind: "resized", isWide: true }, pinned(mine, true)],
  ["a jump in the text does not", trying(mine), { kind: "resized", isWide: false }, trying(mine)],
  ["restoring replaces no shown run", trying(mine), { kind: "restored", run: raft }, trying(mine)],
  [
    "a closing run saves itself",
    following(again),
    { kind: "played", id: 2, change: { saved } },
    following({ ...again, saved }),
  ],
  [
    "a run that has left its picture for the lesson yields",
    following({ ...mine, target: { ...target, turn: { from: 9, moves: [] } } }),
    taken(again),
    trying(again),
  ],
  ["one that is still at its picture resumes", following(moved), taken(again), trying(moved)],
  [
    "so does an untouched run of the same moment",
    following(untouched),
    taken({ ...untouched, id: 9 }),
    trying(untouched),
  ],
  ["unless the picture has become a challenge", following(untouched), taken(challenge), trying(challenge)],
  [
    "restoring prefers the later copy",
    following(keptAt(10)),
    { kind: "restored", run: keptAt(20) },
    pinned(keptAt(20)),
  ],
  [
    "and its own, if they are as old",
    following(keptAt(10)),
    { kind: "restored", run: { ...keptAt(10), title: "Copy" } },
    pinned(keptAt(10)),
  ],
  [
    "restoring replaces a kept run that is another",
    following(keptAt(10)),
    { kind: "restored", run: raft },
    pinned(raft),
  ],
  ["without a run, there is nothing to pin", following(), { kind: "pinned" }, following()],
  ["pinning a wide run leaves it wide", pinned(mine, true), { kind: "pinned" }, pinned(mine, true)],
  ["so does a link", pinned(mine, true), { kind: "linked", run: raft }, pinned(raft, true)],
  ["the text's picture cannot be widened", following(mine), { kind: "resized", isWide: true }, following(mine)],
  ["a replaced run does not save itself", pinned(raft), { kind: "played", id: 1, change: { saved } }, pinned(raft)],
])("%s", (_, before, event, after) => expect(update(before, event)).toEqual(after));

test("a passage offers its picture only while a run from another picture hides it", () => {
  expect([offerLabel(pinned(mine), later), offerLabel(pinned(mine), here), offerLabel(following(mine), later)]).toEqual(
    ["Show “Two loops”", undefined, undefined],
  );
  expect(offerLabel(pinned(mine), { id: "untitled" })).toBeUndefined();
});

const tab = { version: 1, session: "file:///2.md" };
const restore = (state: object): PaneState => fromSavedPane(parseSavedState({ ...tab, ...state })?.pane);

test("a reload pins a shown run, and keeps a kept one", () => {
  const states = [trying(mine), pinned(mine, true), following(mine)];
  expect(states.map((state) => restore({ pane: toSavedPane(state) }))).toEqual(states.with(0, pinned(mine)));
});

test("an earlier release's simulation is pinned, and the run in a paper's margin is kept", () => {
  expect(restore({ papers: {}, simulation: { run: saved, isWide: true } })).toEqual(
    pinned({ id: 0, target: { lab: "paxos" }, saved }, true),
  );
  const papers = {
    one: { playing: { target, breaks: "adopt" } },
    two: { playing: { target, turn: { ...target, turn } } },
  };
  expect(restore({ papers, reading: "two" })).toEqual(following({ id: 0, target: { ...target, turn } }));
  expect(parseSavedState({ ...tab, papers })?.marginTurns).toEqual([{ ...target, turn }]);
  expect(restore({ papers })).toEqual(following({ id: 0, target: ruleOff.target }));
});

test("a damaged run does not cost the reader their position", () => {
  const place = { block: 4, offset: 2 };
  expect(parseSavedState({ ...tab, place, simulation: { run: 7 } })).toEqual({ ...tab, place });
});

test("a run with moves is stored once, and only the latest are retained", () => {
  const played = { ...target, turn };
  const start = { ...pathNotStarted, runs: { "rule:paxos/adopt": "{}" } };
  expect(withStoredRun(start, mine, target)).toBe(start);
  let progress = withStoredRun(start, { ...mine, title: "Paxos" }, played);
  expect(storedRuns(withStoredRun(progress, again, played))).toMatchObject([
    { title: "Paxos, from §2", target: played },
  ]);
  for (let id = 2; id <= 25; id++) progress = withStoredRun(progress, { ...mine, id }, { ...played, seed: id });
  expect(storedRuns(progress).map((run) => run.target.seed)).toEqual(Array.from({ length: 20 }, (_, at) => 25 - at));
  expect(progress.runs).toMatchObject(start.runs);
});

test("a stored run is named after where it began, and keeps that name as it goes on", () => {
  const played = { ...target, turn };
  const first = withStoredRun(pathNotStarted, onward, played);
  const second = withStoredRun(first, nowhere, { ...played, lab: "raft" });
  const runs = storedRuns(withStoredRun(second, { ...onward, title: "Paxos" }, { ...played, seed: 2 }));
  expect(runs.map(({ title, target }) => [title, target.seed])).toEqual([
    ["raft", undefined],
    ["paxos, from “Two loops”", 2],
  ]);
});

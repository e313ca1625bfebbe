// The pane's transitions, and what it stores.
import { expect, test } from "vitest";
import { pathNotStarted } from "#reading/path/progress";
import { parseSavedState } from "#programs/webview/pages/session/saved-state";
import { fromSavedPane, toSavedPane } from "#programs/webview/pane/saved-pane";
import {
  type PaneEvent,
  type PaneState,
  type PaneQuestion,
  type PaneRun,
  picture,
  shownRun,
  update,
} from "#programs/webview/pane/state";
import { storedRuns, withStoredRun } from "#programs/webview/pane/stored-runs";
import type { SavedLab } from "#programs/wire/run";

const here = { id: "here", name: "§2", title: "Tea is chosen" };
const later = { id: "later", title: "Two loops" };
const turn = { from: 3, moves: [[3, 4]] } as const;
const saved: SavedLab = {
  version: 1,
  setup: { lab: "paxos", parameters: {}, off: [], seed: 1 },
  scenario: "ballot",
  title: "",
  steps: [],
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
const chart: PaneRun = { id: 6, target: { lab: "durability" } };
const playedRaft: PaneRun = { ...raft, saved };
const inventing: PaneRun = {
  ...raft,
  saved: { ...saved, turn: undefined, isInventing: true },
  firstActivity: "lesson",
};
const moved: PaneRun = { ...mine, target: { ...target, turn } };
const untouched: PaneRun = { id: 4, target: { ...target, turn }, from: here };
const challenge: PaneRun = { ...untouched, id: 5, isChallenge: true };
const keptAt = (time: number): PaneRun => ({ ...mine, saved: { ...saved, keptAt: time } });

const following = (closed?: PaneRun): PaneState => ({ content: picture, closed });
const showing = (run: PaneRun, isWide = false): PaneState => ({
  content: { kind: "run", run, isWide, covers: picture },
});
const displacing = (run: PaneRun, closed = mine, isWide = false): PaneState => ({ ...showing(run, isWide), closed });
const question = { sends: true } as PaneQuestion;
const answer = { kind: "answer", question } as const;
const answering = (closed?: PaneRun): PaneState => ({ content: answer, closed });
const overAnswer = (run: PaneRun): PaneState => ({ content: { kind: "run", run, isWide: false, covers: answer } });
const contentsOf = ({ content, closed }: PaneState): PaneState => ({ content, closed });
const named = (run: PaneRun): PaneEvent => ({ kind: "named", run });
const taken = (run: PaneRun): PaneEvent => ({ kind: "taken", run });

test.each<[string, PaneState, PaneEvent, PaneState]>([
  ["taking the controls opens the pictured run", following(), taken(again), showing(again)],
  ["taking them resumes a run begun here", following(mine), taken(again), showing(mine)],
  [
    "a run without moves yields to a new moment",
    following({ ...mine, saved: undefined }),
    taken(again),
    displacing(again, { ...mine, saved: undefined }),
  ],
  ["another passage's picture begins a new run", following(mine), taken(onward), displacing(onward)],
  ["so does a picture with other rules", following(mine), taken(ruleOff), displacing(ruleOff)],
  ["so does a link, or a press on the picture", following(mine), { kind: "opened", run: again }, displacing(again)],
  ["naming the closed simulation resumes it", following(mine), named(onward), showing(mine)],
  ["naming the shown one changes nothing", showing(mine), named(onward), showing(mine)],
  ["naming another replaces it", showing(mine), named(raft), displacing(raft)],
  ["a displaced run continues when it is asked for", displacing(raft), named(onward), displacing(mine, raft)],
  ["it outlasts a look at a third", displacing(raft), named(chart), displacing(chart)],
  ["Resume offers it after a mere look at another", displacing(raft), { kind: "closed" }, following(mine)],
  ["but offers the other once that has a move", displacing(playedRaft), { kind: "closed" }, following(playedRaft)],
  ["or has been left for another act", displacing(inventing), { kind: "closed" }, following(inventing)],
  ["it survives a change of width", displacing(raft), { kind: "resized", isWide: true }, displacing(raft, mine, true)],
  [
    "it saves itself as it goes",
    displacing(raft, again),
    { kind: "played", id: 2, change: { title: "Paxos" } },
    displacing(raft, { ...again, title: "Paxos" }),
  ],
  [
    "Back keeps the moves made since in the run that it restores",
    showing(mine),
    { kind: "returned", closed: { ...mine, saved: undefined } },
    following(mine),
  ],
  [
    "the closed run resumes from the list too",
    following(mine),
    { kind: "opened", run: { id: 1, target } },
    showing(mine),
  ],
  ["Close keeps the run", showing(mine, true), { kind: "closed" }, following(mine)],
  ["so does closing twice", following(mine), { kind: "closed" }, following(mine)],
  ["Resume shows it again", following(mine), { kind: "resumed" }, showing(mine)],
  ["a run can take the whole width", showing(mine), { kind: "resized", isWide: true }, showing(mine, true)],
  ["restoring replaces no shown run", showing(mine), { kind: "restored", run: raft }, showing(mine)],
  [
    "a run that has left its picture for the lesson yields",
    following({ ...mine, target: { ...target, turn: { from: 9, moves: [] } } }),
    taken(again),
    displacing(again, { ...mine, target: { ...target, turn: { from: 9, moves: [] } } }),
  ],
  ["one that is still at its picture resumes", following(moved), taken(again), showing(moved)],
  [
    "so does an untouched run of the same moment",
    following(untouched),
    taken({ ...untouched, id: 9 }),
    showing(untouched),
  ],
  [
    "unless the picture has become a challenge",
    following(untouched),
    taken(challenge),
    displacing(challenge, untouched),
  ],
  [
    "restoring prefers the later copy",
    following(keptAt(10)),
    { kind: "restored", run: keptAt(20) },
    showing(keptAt(20)),
  ],
  [
    "and its own, if they are as old",
    following(keptAt(10)),
    { kind: "restored", run: { ...keptAt(10), title: "Copy" } },
    showing(keptAt(10)),
  ],
  [
    "restoring replaces a closed run that is another",
    following(keptAt(10)),
    { kind: "restored", run: raft },
    showing(raft),
  ],
  ["without a run, there is nothing to resume", following(), { kind: "resumed" }, following()],
  ["a link leaves a wide run wide", showing(mine, true), { kind: "opened", run: raft }, displacing(raft, mine, true)],
  ["the text's picture cannot be widened", following(mine), { kind: "resized", isWide: true }, following(mine)],
  [
    "a run that is gone does not save itself",
    showing(raft),
    { kind: "played", id: 1, change: { saved } },
    showing(raft),
  ],
  ["a question puts the run away", showing(mine, true), { kind: "asked", question }, answering(mine)],
  ["a run covers the answer", answering(), named(raft), overAnswer(raft)],
  ["so does the run that replaces it", overAnswer(mine), named(raft), { ...overAnswer(raft), closed: mine }],
  ["Close uncovers the answer", overAnswer(mine), { kind: "closed" }, answering(mine)],
  ["so does another part", overAnswer(mine), { kind: "setAside" }, answering(mine)],
  ["so does Back", overAnswer(mine), { kind: "returned" }, answering(mine)],
  ["Close keeps the run that has moves", displacing(raft), { kind: "closed" }, following(mine)],
  ["and so does a change of section", displacing(raft), { kind: "setAside" }, following(mine)],
  [
    "a run that was asked about returns, even if not kept",
    following(mine),
    { kind: "resumed", run: raft },
    displacing(raft),
  ],
  ["asking for the picture closes both", overAnswer(mine), { kind: "cleared" }, following(mine)],
  ["an answer can be dismissed under a run", overAnswer(mine), { kind: "answerDismissed" }, showing(mine)],
  ["dismissing it keeps the closed run", answering(mine), { kind: "answerDismissed" }, following(mine)],
  [
    "a run that loads after Close stays closed",
    answering(raft),
    { kind: "played", id: raft.id, change: { title: "Raft" } },
    answering({ ...raft, title: "Raft" }),
  ],
])("%s", (_, before, event, after) => expect(contentsOf(update(before, event))).toEqual(after));

test.each<[PaneEvent, boolean]>([
  [named(raft), true],
  [{ kind: "asked", question }, true],
  [{ kind: "closed" }, true],
  [{ kind: "cleared" }, true],
  [{ kind: "resumed" }, true],
  [{ kind: "setAside" }, false],
  [{ kind: "returned" }, false],
  [{ kind: "returned", run: raft }, false],
  [{ kind: "restored", run: raft }, false],
  [{ kind: "answerDismissed" }, false],
  [{ kind: "played", id: 1, change: { saved } }, false],
])(
  "event %# keeps the passage, and raises the sheet and moves the focus only if it is a request",
  (event, isRequest) => {
    for (const state of [showing(mine), following(mine)]) {
      const { passage, isLowered, focusRequest } = update({ ...state, passage: here, isLowered: true }, event);
      expect([passage, isLowered, focusRequest === event]).toEqual([here, !isRequest, isRequest]);
    }
  },
);

test("a closing run saves itself", () => {
  expect(update(following(again), { kind: "played", id: 2, change: { saved } }).closed?.saved).toBe(saved);
});

test.each<[string, Partial<SavedLab>, number]>([
  ["resumes its own run, after more moves", { cursor: 9 }, 1],
  ["starts again if the reader has left for a goal", { turn: { ...turn, challenge: "twoValues" } }, 2],
  ["or for another scenario", { scenario: "duel" }, 2],
  ["or for Invent it", { isInventing: true }, 2],
])("an entry %s, even after a reload", (_, change, id) => {
  const lesson = { lab: "paxos" };
  const events: readonly PaneEvent[] = [
    { kind: "entered", run: { id: 1, target: { ...lesson, casts: { paxos: { A: "Oslo" } } } } },
    { kind: "played", id: 1, change: { saved } },
    { kind: "played", id: 1, change: { saved: { ...saved, ...change } } },
    { kind: "closed" },
  ];
  const reloaded = restore({ pane: toSavedPane(events.reduce(update, following())) });
  expect(shownRun(update(reloaded, { kind: "entered", run: { id: 2, target: lesson } }))?.id).toBe(id);
});

test("an entry does not resume a run that began at a picture", () => {
  expect(shownRun(update(following(mine), { kind: "entered", run: { id: 2, target: { lab: "paxos" } } }))?.id).toBe(2);
});

test("an entry does not adopt a restored run, whose first act is unknown", () => {
  const lesson = { lab: "paxos" };
  const inGoal = { ...saved, turn: { ...turn, challenge: "twoValues" } };
  const events: readonly PaneEvent[] = [
    { kind: "restored", run: { id: 1, target: lesson, saved: inGoal } },
    { kind: "played", id: 1, change: { saved: inGoal } },
    { kind: "entered", run: { id: 2, target: lesson } },
  ];
  expect(shownRun(events.reduce(update, following()))?.id).toBe(2);
});

const tab = { version: 1, session: "file:///2.md" };
const restore = (state: object): PaneState => fromSavedPane(parseSavedState({ ...tab, ...state })?.pane);

test("a reload restores a run, whether it is shown or closed", () => {
  const states = [showing(mine), showing(mine, true), following(mine), displacing(raft)];
  expect(states.map((state) => restore({ pane: toSavedPane(state) }))).toEqual(states);
});

test("a reload keeps a run's challenge, and the reading and the names of its passage", () => {
  const state = showing({ ...challenge, from: { ...here, reading: "paxos", casts: { paxos: { A: "Oslo" } } } });
  expect(restore({ pane: toSavedPane(state) })).toEqual(state);
});

test("a run that version 0.11 kept can be resumed", () => {
  const kept = restore({ pane: { run: mine, isShown: false, isWide: false } });
  expect(contentsOf(update(kept, { kind: "resumed" }))).toEqual(showing(mine));
});

test("an earlier release's simulation is shown, and the run in a paper's margin is kept", () => {
  expect(restore({ papers: {}, simulation: { run: saved, isWide: true } })).toEqual(
    showing({ id: 0, target: { lab: "paxos" }, saved }, true),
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

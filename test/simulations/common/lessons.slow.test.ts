// Every protocol has a lesson, which its own buttons lead through, and which the reader's moves write.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import type { Lab } from "#simulator/lab-kit/lab";
import { findBlockingRule } from "#simulator/lab-kit/play/blocking-rule";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { isDeadEnd } from "#simulator/lab-kit/play/choices";
import { promptAt, verdictOnPrediction } from "#simulator/lab-kit/play/first-moves";
import { contrastCaptions } from "#simulator/lab-kit/play/decision-question";
import { laterParts, planAhead } from "#simulator/lab-kit/play/lesson-plan";
import { passagesOf } from "#simulator/lab-kit/play/passages";
import { saveTurn } from "#simulator/lab-kit/play/saved-turn";
import { replayWithSlider, sliderAt } from "#simulator/lab-kit/play/slider";
import { startChallenge } from "#simulator/lab-kit/play/start";
import { act, isAtRest, latestMove } from "#simulator/lab-kit/play/turn";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { violationsUpTo } from "#simulator/lab-kit/story/violations";
import { findLab, labs } from "#simulations/index";
import { openPage, openTarget, openTurn } from "#programs/webview/player/state/opening";
import { isPlaying } from "#programs/webview/player/state/playback";
import type { TurnState } from "#programs/webview/player/state/player-state";
import { type Offer, outcomeOf } from "#programs/webview/player/turn/outcome";
import { endsLesson } from "#programs/webview/player/turn/records";
import { type TurnEvent, update } from "#programs/webview/player/turn/state";
import { labTarget } from "#programs/wire/run";
import { labFrom, template } from "#test/support/own-lab";
import { expectAboutFourMinutes } from "../lesson-time";
import { testedRows } from "../selection";

const open = (lab: Lab): TurnState => openPage(lab, { lab: lab.id }) as TurnState;
const outcome = (state: TurnState) => outcomeOf(state, state.lab.presenter);
const buttons = (state: TurnState) => outcome(state).offers.filter(({ isMain }) => isMain);

function playOn(from: TurnState): TurnState {
  let state = from;
  for (let count = 0; count < 400 && isPlaying(state) && !isAtRest(state.mode.turn); count++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  return state;
}

const press = (state: TurnState, { event }: Offer): TurnState => playOn(update(state, event as TurnEvent));

/** Returns the article's paragraphs, with the options that were picked, up to the prompt that awaits the reader. */
function articleOf({ mode: { turn }, lab }: TurnState): readonly string[] {
  const passages = passagesOf(turn, lab.presenter);
  return [...passages.map(({ prompt }) => prompt?.text ?? ""), promptAt(turn)?.text ?? ""];
}

/** Returns the states of a lesson in which the reader always presses the button at this index, or else the first. */
function play(lab: Lab, index: number): readonly TurnState[] {
  const states = [open(lab)];
  for (let state = states[0]!; !endsLesson(state.mode.turn) && states.length < 25; states.push(state))
    state = press(state, buttons(state).at(index) ?? buttons(state)[0]!);
  return states;
}

function expectWholeLesson(lab: Lab, index: number): readonly TurnState[] {
  const states = play(lab, index);
  const articles = states.map(articleOf);
  expect(outcome(states.at(-1)!).tone).toBe("won");
  for (const [nth, article] of articles.slice(1).entries()) {
    const before = articles[nth]!;
    expect(article.slice(0, before.length), "the earlier text stays").toEqual(before);
    expect(article.slice(before.length).join(""), `press ${nth + 1} adds to it`).not.toBe("");
  }
  return states;
}

function reload({ lab, scenario, setup, mode: { turn } }: TurnState): TurnState {
  const saved = shortRun({ lab, scenario, setup, recording: turn.run, step: turn.cursor, turn: saveTurn(turn) });
  return openTarget(lab, labTarget.parse(JSON.parse(JSON.stringify(saved)))) as TurnState;
}

it.each(testedRows(labs.map(({ id }) => [id] as const)))("%s's buttons lead to the end of its lesson", (id) => {
  const lab = findLab(id)!;
  const states = expectWholeLesson(lab, 0);
  const end = states.at(-1)!;
  expect(buttons(end).map(({ label }) => label)).toEqual(["Now break it"]);
  expect(articleOf(reload(end))).toEqual(articleOf(end));
  // Of these two, no scenario fails without a rule.
  if (["ledger", "transactions"].includes(id)) return;
  expect(
    states.some((state) => buttons(state).length > 1),
    "it asks a question",
  ).toBe(true);
});

describe.each(
  testedRows([
    ["flp", "two"],
    ["mapreduce", "redoMaps"],
    ["cleaner", "successor"],
  ] as const),
)("the derived part of %s's lesson", (id, ruleId) => {
  const lab = findLab(id)!;
  const rule = lab.rules.find((one) => one.id === ruleId)!;
  const lacksRule = ({ setup }: TurnState) => setup.off.includes(ruleId);
  const isHarmed = ({ mode: { turn } }: TurnState) => violationsUpTo(turn).length > 0;

  it("asks, then shows the harm without the rule, and then the same scenario with it", () => {
    const states = play(lab, 0);
    const asked = states.findIndex((state) => lacksRule(state) && buttons(state).length > 1);
    const harmed = states.findLastIndex(lacksRule);
    const [stated, spared] = states.slice(harmed + 1);
    expect([isHarmed(states[asked]!), asked < harmed, isHarmed(states[harmed]!)]).toEqual([false, true, true]);
    expect(outcome(stated!).text).toContain(rule.statement);
    expect([spared!.scenario, isHarmed(spared!)]).toEqual([states[harmed]!.scenario, false]);
    expect(states.slice(0, -1).filter(({ mode }) => endsLesson(mode.turn))).toEqual([]);
    expect(states[harmed]!.mode.turn.won).toEqual(states.find(lacksRule)!.mode.turn.won);
  });

  it("does not look finished before its end, and its progress never falls", () => {
    const dots = play(lab, 0).map((state) => outcome(state).progress!);
    expect(dots.map(({ made, count }) => made === count).indexOf(true)).toBe(dots.length - 1);
    expect(dots.map(({ made }) => made)).toEqual([...dots.keys()]);
  });

  it("has one right answer, and replies to the others", () => {
    const asking = play(lab, 0).find((state) => lacksRule(state) && buttons(state).length > 1)!;
    const verdicts = buttons(asking).map((offer) => verdictOnPrediction(press(asking, offer).mode.turn)!);
    expect(verdicts.filter(({ reply }) => reply === "")).toEqual([expect.objectContaining({ isWrong: false })]);
  });

  it("keeps the reader's answers and place after a reload, and starts over within its part", () => {
    const picked = ({ mode }: TurnState) => passagesOf(mode.turn, lab.presenter).map(({ made }) => made?.option);
    const states = play(lab, -1);
    for (const state of states)
      expect([outcome(reload(state)), picked(reload(state))]).toEqual([outcome(state), picked(state)]);
    const restarted = update(states.findLast(lacksRule)!, { kind: "start over" });
    expect(articleOf(restarted)).toEqual(articleOf(states.find(lacksRule)!));
    expect(articleOf(update(restarted, { kind: "start over" }))).toEqual(articleOf(open(lab)));
  });
});

it("tells a derived lesson's steps before the state that they lead to", () => {
  const told = play(findLab("locks")!, 0).map((state) => `${outcome(state).title} ${outcome(state).text}`);
  expect(told).toContainEqual(expect.stringMatching(/A releases the lock\..* B holds the lock/));
  expect(told).toContainEqual(expect.stringMatching(/B writes .* B releases the lock\. The lock is free/));
});

it("plans a lesson's later parts a little at a time", () => {
  const lab = labFrom({ "own.lab.ts": template("two-phase-commit") });
  const slices = Array.from({ length: 20 }, () => planAhead(lab));
  expect([slices[1], slices.at(-1)?.length]).toEqual([undefined, 2]);
  expect(laterParts(lab)).toBe(slices.at(-1));
});

it.each([
  ["P1 hears tea, and abstains.", "P1 hears tea, and votes.", "P1 hears tea", ["P1 abstains", "P1 votes"]],
  ["A times out. It retries.", "A times out.", "A times out", ["It retries", "Nothing more"]],
  ["B stores €1 and €2.", "B stores €1 and €3.", "", ["B stores €1 and €2", "B stores €1 and €3"]],
])("a derived question contrasts “%s” with “%s”", (one, other, stem, rests) => {
  expect(contrastCaptions([one, other])).toEqual({ stem, rests });
});

describe.each(
  testedRows([
    ["paxos", ["promise", "B3"]],
    ["spanner", ["wait"]],
    ["clocks", ["IR2"]],
    ["grpc", ["number", undefined]],
    ["raft", ["upToDate"]],
    ["one-copy", [undefined]],
  ] as const),
)("a wrong answer in %s's lesson", (id, rules) => {
  const lab = findLab(id)!;
  const deadEnds = () => play(lab, 0).filter(({ mode }) => isDeadEnd(promptAt(mode.turn)));

  it("is played out, without the rule that it ignores, and does harm", () => {
    const ends = deadEnds();
    expect(ends.map(({ setup }) => setup.off.find((rule) => !open(lab).setup.off.includes(rule)))).toEqual(rules);
    expect(ends[0]!.mode.turn.run.violations()).not.toEqual([]);
  });

  it("leaves no trace in the run once it is taken back, undone or started over", () => {
    const [end] = deadEnds();
    for (const kind of ["leave dead end", "start over"] as const) {
      const { setup, mode } = update(end!, { kind });
      expect([setup, mode.turn.run.violations()]).toEqual([open(lab).setup, []]);
    }
    let undone = end!;
    while (promptAt(undone.mode.turn)!.options.length === 0) undone = update(undone, { kind: "undo" });
    expect([undone.setup, buttons(undone).length > 1]).toEqual([open(lab).setup, true]);
  });

  it("is not needed to reach the end", () => {
    for (const index of [1, -1]) expectWholeLesson(lab, index);
  });

  it("is still in the article after a reload", () => {
    const picked = ({ mode }: TurnState) => passagesOf(mode.turn, lab.presenter).map(({ made }) => made?.option);
    for (const state of [...deadEnds(), play(lab, 0).at(-1)!])
      expect([articleOf(reload(state)), picked(reload(state))]).toEqual([articleOf(state), picked(state)]);
  });
});

describe.each(testedRows([["paxos"], ["spanner"], ["clocks"], ["grpc"], ["raft"], ["one-copy"], ["f4"]]))(
  "%s's written lesson",
  (id) => {
    it("plays every wrong answer out, or says what would have followed from it", () => {
      const verdicts = [0, -1]
        .flatMap((index) => play(findLab(id)!, index))
        .flatMap((state) =>
          buttons(state).flatMap((offer) => verdictOnPrediction(press(state, offer).mode.turn) ?? []),
        );
      expect(verdicts.length).toBeGreaterThan(0);
      expect(verdicts.filter(({ isWrong, reply }) => isWrong && reply === "")).toEqual([]);
    });

    it("sets the scene for each of its goals", () => {
      const lab = findLab(id)!;
      for (const goal of listedChallenges(lab))
        expect(goal.premise ?? outcome(openTurn(startChallenge(lab, goal.id))).text, goal.id).not.toBe("");
    });

    it("takes about four minutes", () => {
      const states = play(findLab(id)!, 0);
      const words = states.flatMap((state) => [outcome(state).text, ...buttons(state).map(({ label }) => label)]);
      expectAboutFourMinutes(words.join(" "), states.length - 1);
    });
  },
);

describe("a lesson's slider", () => {
  /** Returns what each slider of a lesson says, at every one of its values. */
  const told = (id: string) =>
    play(findLab(id)!, 0).flatMap(({ mode: { turn } }) => {
      const slider = sliderAt(turn);
      if (!slider) return [];
      const { min, max, step = 1 } = slider;
      const values = Array.from({ length: (max - min) / step + 1 }, (_, nth) => min + nth * step);
      return [values.map((value) => slider.tell(replayWithSlider(turn, slider, value)))];
    });

  it("makes Spanner wait for twice the uncertainty, and keeps the order", () => {
    const [sentences] = told("spanner");
    expect(sentences).toHaveLength(10);
    for (const [nth, sentence] of sentences!.entries())
      expect(sentence).toMatch(new RegExp(`±${nth + 1} ms, Ann waits ${2 * (nth + 1)} ms.* still after`));
  });

  it("has a place for Ann's dot only until Ben's read is stale", () => {
    const fits = told("one-copy").map((sentences) => new Set(sentences.map((one) => one.startsWith("These dots fit"))));
    expect(fits).toEqual([new Set([false, true]), new Set([false])]);
  });
});

describe("a simulation without a lesson or goals of its own", () => {
  const paxos = findLab("paxos")!;
  const bare = { ...paxos, play: { ...paxos.play, from: undefined, firstMoves: undefined, challenges: [] } };

  it("walks through its opening scenario from the start, and concludes with its claim", () => {
    const states = expectWholeLesson(bare, 0);
    expect(states[0]!.cursor).toBe(0);
    expect(articleOf(states.at(-1)!).join()).toContain(states[0]!.scenario.claim);
    expect(articleOf(reload(states.at(-1)!))).toEqual(articleOf(states.at(-1)!));
  });

  it.each(["two-phase-commit", "short-paxos", "short-raft"])("may be a user's own, such as %s", (name) => {
    const own = labFrom({ "own.lab.ts": template(name) });
    expect(expectWholeLesson(own, 0).length).toBeGreaterThan(1);
    expect([listedChallenges(own).length, own.thrown()]).toEqual([own.rules.length, undefined]);
    expect(articleOf(play(own, 0).at(-1)!).join()).toMatch(/held in this run/);
  });

  it("gives no verdict on a run in which the code throws", () => {
    const source = template("two-phase-commit").replace("Decide: (state, { decision }) => (", "$&JSON.parse(''), ");
    expect(articleOf(play(labFrom({ "own.lab.ts": source }), 0).at(-1)!).join()).toContain("code has failed");
  });

  it("draws no conclusion that its run does not bear out", () => {
    const doubted = { ...bare, scenarios: bare.scenarios.map((one) => ({ ...one, shows: () => false })) };
    const end = expectWholeLesson(doubted, 0).at(-1)!;
    expect(articleOf(end).join()).not.toContain(open(bare).scenario.claim);
  });

  it("has a goal for each rule that protects an invariant, which starts with that rule off", () => {
    const goals = listedChallenges(bare).filter(({ id }) => id.startsWith("rule:"));
    expect(goals.map(({ id }) => startChallenge(bare, id).setup.off)).toEqual(
      ["B1", "B2", "B3", "promise", "ledger", "quorumVoted"].map((rule) => [rule]),
    );
  });
});

describe("a failed attempt at a goal", () => {
  it("points at the message that decided it, and returns to just before its arrival", () => {
    const start = openTurn(startChallenge(findLab("paxos")!, "overtaken"));
    const moved = update(start, {
      kind: "move",
      move: { kind: "request", node: "Rome", request: { decree: "coffee" } },
    });
    const blockedBy = runToEnd(findBlockingRule(moved.mode.turn))!;
    const failed = playOn(update(moved, { kind: "foiled", after: latestMove(moved.mode.turn)!, blockedBy }));
    expect(outcome(failed).text).toMatch(/^\w+'s “voted tea.*” reached Rome\./);
    const { turn } = press(failed, buttons(failed)[0]!).mode;
    expect([turn.length, turn.run.nextEvent()?.action]).toEqual([
      turn.cursor,
      failed.mode.turn.run.steps[turn.cursor]!.action,
    ]);
  });

  it("credits the wait that made the second write too late, and not that write's own", () => {
    const start = startChallenge(findLab("spanner")!, "undercut");
    const moved = act(start, start.eligible.find(({ id }) => id === "undercut")!.showMe(start, 0, true)!);
    const { at } = runToEnd(findBlockingRule(moved))!;
    expect(moved.run.events[at - 1]?.node).toBe("A1");
  });
});

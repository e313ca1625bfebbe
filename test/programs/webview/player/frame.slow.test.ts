// The player's header, card and bottom bar: what each offers, and what pressing it does.
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { demonstrate, startDemonstration } from "#simulator/lab-kit/play/show-me";
import { movesOf } from "#simulator/lab-kit/play/turn";
import { paxos } from "#simulations/index";
import { actsOf } from "#programs/webview/player/acts";
import { paginateRuns } from "#programs/webview/player/frame/run-pages";
import { runTitle } from "#programs/webview/player/run-menu.tsx";
import { openPage, openTarget, openTurn, switchScenario } from "#programs/webview/player/state/opening";
import { pause } from "#programs/webview/player/state/playback";
import { type PlayerState, turnIn, type TurnState, withProposal } from "#programs/webview/player/state/player-state";
import { yourTurn } from "#programs/webview/player/turn/entering";
import { outcomeOf } from "#programs/webview/player/turn/outcome";
import { endsLesson } from "#programs/webview/player/turn/records";
import { update } from "#programs/webview/player/turn/state";
import { playerScreen, press, runOn } from "./screen";

const lesson = () => openPage(paxos, { lab: "paxos" });
const story = (step?: number) => openTarget(paxos, { lab: "paxos", scenario: "one-president", step });
const takeover = () => yourTurn(openTarget(paxos, { lab: "paxos", scenario: "leader-leaves", moment: "chosen" }));
const freePlay = () => pause(update(lesson() as TurnState, { kind: "move", move: { kind: "crash", node: "Rome" } }));
const pressMain = (state: PlayerState) => press(state, playerScreen(state).main[0]!);
const moveCount = (state: PlayerState) => movesOf(turnIn(state)!).length;

test.each([
  ["a move of the reader's own in the lesson", freePlay, ["Make it work"]],
  ["a goal", () => press(lesson(), "Break it"), ["Break it"]],
  ["a takeover", takeover, ["Make it work"]],
  ["a poster", story, ["Runs"]],
  ["a story", () => story(3), ["Runs"]],
])("%s has the same header and bottom bar as the others", (_, open, current) => {
  const screen = playerScreen(open());
  expect(screen.names().slice(0, 6)).toEqual(["Make it work", "Break it", "Invent it", "Runs", "Rules", "Options"]);
  expect(screen.names().slice(-6)).toEqual(["Play", "Position in the run", "Back", "Step", "Undo", "Start over"]);
  expect(screen.current).toEqual(current);
  expect(screen.html).toMatch(/simulation-name[^>]*>Paxos/);
});

test("a lesson opens with its acts and one button, and gains the bottom bar with the first move", () => {
  const header = ["Make it work", "Break it", "Invent it", "Options"];
  expect(playerScreen(lesson()).names()).toEqual([...header, "Propose tea at Oslo"]);
  const moved = playerScreen(pressMain(lesson())).names();
  expect([moved.slice(0, 4), moved.slice(-2)]).toEqual([header, ["Undo", "Start over"]]);
});

test("a run that is taken over has every control, even if its simulation names no first moves", () => {
  const unguided = { ...paxos, play: { ...paxos.play, firstMoves: undefined } };
  const taken = yourTurn(openTarget(unguided, { lab: "paxos", scenario: "leader-leaves", moment: "chosen" }));
  expect(playerScreen(taken).names()).toEqual(expect.arrayContaining(["Runs", "Rules", "Step"]));
  expect(playerScreen(openPage(unguided, { lab: "paxos" })).names()).not.toContain("Runs");
});

describe("the acts", () => {
  test("pressing the current one keeps the reader's moves", () => {
    const moved = pressMain(lesson());
    expect(press(moved, "Make it work")).toBe(moved);
  });

  test("“Invent it” withholds the rules, and the turn waits behind it", () => {
    const inventing = press(pressMain(lesson()), "Invent it");
    expect(playerScreen(inventing)).toMatchObject({ current: ["Invent it"], disabled: ["Rules"] });
    expect([press(inventing, "Rules").side, inventing.playback.kind]).toEqual([undefined, "paused"]);
    expect(["Make it work", "Break it"].map((act) => moveCount(press(inventing, act)))).toEqual([1, 0]);
  });

  test("“Break it” opens the first goal that is not won, and is ticked once all are", () => {
    const ids = listedChallenges(paxos).map(({ id }) => id);
    const after = (won: readonly string[]) =>
      actsOf(story(), {
        records: new Map(won.map((id) => [id, { moves: 1 }])),
        hasFinishedLesson: true,
        hasInvented: false,
      });
    expect(turnIn(after(ids.slice(0, 1))[1]!.begin(story()))?.challenge).toBe(ids[1]);
    expect(after([]).map(({ isDone }) => isDone)).toEqual([true, false, false]);
    expect(after(ids)[1]?.isDone).toBe(true);
  });

  test("the main button leads through the lesson, and on to a goal", () => {
    let state = lesson();
    const options = ["Lima's", "Refuse", "Coffee"];
    for (let made = 0; made < 9; made++) {
      expect(endsLesson(turnIn(state)!)).toBe(false);
      expect(playerScreen(state).html).toMatch(/\d+ of \d+ moves made/);
      // The options of a question are alike, so none of them is the main button.
      state = runOn(playerScreen(state).main.length > 0 ? pressMain(state) : press(state, options.shift()!));
    }
    expect([endsLesson(turnIn(state)!), playerScreen(state).main]).toEqual([true, ["Now break it"]]);
    expect(playerScreen(pressMain(state)).current).toEqual(["Break it"]);
  });
});

describe("after a takeover", () => {
  test("the main button lets the pictured messages arrive, before it suggests a move", () => {
    const taken = takeover();
    expect(playerScreen(taken).main).toEqual(["Play on"]);
    const settled = runOn(pressMain(taken));
    expect([turnIn(settled)?.from, settled.cursor > taken.cursor, moveCount(settled)]).toEqual([taken.cursor, true, 0]);
    expect(playerScreen(settled).main).toHaveLength(1);
  });

  test.each(["Start the lesson", "Make it work"])("“%s” opens the lesson", (name) =>
    expect(playerScreen(press(takeover(), name)).names()).toEqual(playerScreen(lesson()).names()),
  );

  test("the lesson offers to restore a run in which the reader had made moves", () => {
    const taken = takeover();
    const moved = update(taken, { kind: "move", move: { kind: "crash", node: taken.mode.turn.run.model.nodes[2]! } });
    expect(moveCount(press(moved, "Start the lesson", "Restore"))).toBe(1);
  });

  test("a finished lesson is not offered again", () => {
    const labels = (state: PlayerState) =>
      outcomeOf(state as TurnState, paxos.presenter, true, new Map(), true).offers.map(({ label }) => label);
    expect(labels(takeover())).toEqual(["Now break it", "Play on"]);
    expect(labels(press({ ...lesson(), side: "rules" }, "Keep your promise"))).not.toContain("Start the lesson");
  });
});

describe("the bottom bar", () => {
  test("disables what has nowhere to go", () => {
    expect(playerScreen(takeover()).disabled).toEqual(["Back", "Undo"]);
    expect(playerScreen(pressMain(lesson())).disabled).toEqual([]);
    expect(playerScreen(story(3)).disabled).toEqual(["Undo"]);
  });

  test("pauses, steps through and undoes a turn", () => {
    const moved = pressMain(lesson());
    const after = (...names: readonly string[]) => {
      const state = press(moved, ...names);
      return [state.playback.kind, state.cursor - moved.cursor, moveCount(state)];
    };
    expect(after("Pause")).toEqual(["held", 0, 1]);
    expect(after("Pause", "Play")).toEqual(["playing", 0, 1]);
    expect(after("Step", "Step", "Back")).toEqual(["held", 1, 1]);
    expect(after("Step", "Undo")).toEqual(["held", -1, 0]);
    expect(after("Step", "Start over")).toEqual(["paused", -1, 0]);
  });

  test("rewinds a story", () =>
    expect(press(story(3), "Play", "Start over")).toMatchObject({ cursor: 0, playback: { kind: "paused" } }));
});

describe("the card", () => {
  test("a story's main button is Play, then Next or Skip, and finally “Your turn”", () => {
    const states = [story(), pressMain(story()), story(3), story(story().length)];
    expect(states.flatMap((state) => playerScreen(state).main)).toEqual(["Play", "Skip", "Next", "Your turn"]);
    expect(turnIn(press(story(3), "Your turn"))?.from).toBe(3);
  });

  test("names the run", () => {
    expect(playerScreen(story(3)).html).toContain(`"run-name">${story().scenario.title}<`);
    expect(runTitle(takeover(), paxos.presenter)).toBe(`Your turn: ${takeover().scenario.title}`);
  });

  test("holds the notice about a replaced run, and can bring that back", () => {
    const replaced = switchScenario(pressMain(lesson()), "one-president");
    expect(playerScreen(replaced).html).toMatch(/story-card"><div class="notices">.*replaced your previous run/);
    expect(playerScreen(press(replaced, "Rules")).html).toMatch(/side-panel.*replaced your previous run/);
    expect(moveCount(press(replaced, "Restore"))).toBe(1);
    expect(press(replaced, "Dismiss").notice).toBeUndefined();
    expect(press(replaced, "Compare").compared).toBeDefined();
  });

  test("drops a notice at the next move", () =>
    expect(pressMain({ ...lesson(), notice: { text: "Old news." } }).notice).toBeUndefined());

  test("shows a hint on request, and a solution after that", () => {
    const hinted = press(lesson(), "Break it", "Hint");
    expect(playerScreen(press(hinted, "Hide")).names()).not.toContain("Show me");
    expect(turnIn(press(hinted, "Show me"))?.showing).toBeDefined();
    expect(turnIn(press(hinted, "Show me", "Stop"))?.showing).toBeUndefined();
  });

  const shown = demonstrate(startDemonstration(paxos, "twoValues"));
  const won = openTurn({ ...shown, wasShown: false });

  test("credits the rule that foils a winning run, and leads on", () => {
    expect([won, openTurn(shown)].flatMap((state) => playerScreen(state).main)).toEqual([
      "Next goal",
      "Try it yourself",
    ]);
    const { html, main } = playerScreen(runOn(press(won, "Replay with the rule")));
    expect(html).toMatch(/is-protected.*“Keep your promise” prevents it/);
    expect(main).toEqual(["Next goal"]);
  });

  test("within a text, a win says only what happened", () => {
    const [onPage, inText] = [true, false].map((isPage) => outcomeOf(won, paxos.presenter, isPage).text);
    expect(onPage).toContain(`${inText} It took`);
  });
});

test("Rules opens and closes, and counts the rules that are off", () => {
  const off = press(freePlay(), "Rules", "Keep your promise");
  expect(playerScreen(off).names(({ checked }) => checked === false)).toEqual(["Keep your promise"]);
  expect(press(off, "Keep your promise").setup.off).toEqual([]);
  expect([press(off, "Rules 1 off").side, press(off, "Close “Rules”").side]).toEqual([undefined, undefined]);
});

test("a sealed player offers no rules", () => {
  const offersRules = (isSealed: boolean) =>
    playerScreen(lesson(), { fit: "inline", isSealed }).names().includes("Rules");
  expect([false, true].map(offersRules)).toEqual([true, false]);
});

test("a proposal takes a guess, and closes back to the run", () => {
  vi.stubGlobal("document", { body: { classList: { contains: () => true } } });
  vi.stubGlobal("matchMedia", () => ({ matches: true }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const asked = withProposal(lesson(), paxos.proposals[0]!);
  const made: unknown[] = [];
  playerScreen(asked, { guesses: { get: () => undefined, set: (...guess) => made.push(...guess) } }).press("It breaks");
  expect(made).toEqual([{ lab: "paxos", id: paxos.proposals[0]!.id }, "breaks"]);
  expect(press(asked, "Close the question").view.kind).toBe("run");
});

// Each letter is a run of the group with that initial. A capital is the current run.
test.each([
  ["ffnnll", "ffnnll", ""],
  ["fffffff", "fffffff", ""],
  ["ffffffff", "ffffff", "ff"],
  ["ffffnnllmr", "fffflm", "nnlr"],
  ["ffffnNllmr", "ffffNlm", "nlr"],
])("the Runs menu divides %s into %s and “%s”", (letters, ...pages) => {
  const groups = ["featured", "node", "link", "message", "rule"];
  const { first, rest } = paginateRuns(
    letters.split("").map((letter) => ({
      letter,
      group: groups.find((one) => one.startsWith(letter.toLowerCase()))!,
      isCurrent: letter < "a",
    })),
  );
  expect([first, rest].map((runs) => runs.map(({ letter }) => letter).join(""))).toEqual(pages);
});

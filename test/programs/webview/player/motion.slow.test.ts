// How playback advances through a run: groups of steps under one caption ("beats"), pauses, time-lapses, outcomes and
// excerpts.
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos, raft } from "#simulations/index";
import { formatPhrase } from "#simulator/views/presenter";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { flattenFrame } from "#simulator/views/diagram/frame";
import type { BoxShape, Shape } from "#simulator/views/diagram/shapes";
import { finishAnimation, play } from "#programs/webview/player/state/animation";
import { seek } from "#programs/webview/player/state/moves";
import { openFirstView, openTarget } from "#programs/webview/player/state/opening";
import { isPlaying } from "#programs/webview/player/state/playback";
import { type PlayerState, recordingOf } from "#programs/webview/player/state/player-state";
import { headlineOf } from "#programs/webview/player/story/headline";
import { hasNext, playBeat, playToNextPause, stepBack, stepOn } from "#programs/webview/player/story/playback";
import { keyframeAt } from "#programs/webview/player/story/keyframe-at";
import { nextPause } from "#programs/webview/player/story/story";
import { filmOf } from "#test/pages/player/film";
import { withOtherStep } from "#test/pages/player/other-step";

const size = { width: 612, height: 540 };
const start = (lab: Lab, scenario: string, step = 0): PlayerState => openTarget(lab, { lab: lab.id, scenario, step });
const synod = (step = 0): PlayerState => start(paxos as Lab, "one-president", step);
const kindOf = (state: PlayerState): string => headlineOf(state, state.lab.presenter).kind;

/** Lets playback run until it stops by itself. */
function playOut(from: PlayerState): PlayerState {
  let state = from;
  for (let beats = 0; isPlaying(state) && beats < 200; beats++) state = finishAnimation(playBeat(state));
  return state;
}

it("opens a bare link on the opening scenario, and a stored run without a scenario on the first", () => {
  const lab = paxos as Lab;
  expect(openFirstView(lab, { lab: "paxos" }).scenario.opens).toBe(true);
  expect(openFirstView(lab, { lab: "paxos", steps: [3] }).scenario.id).toBe(lab.scenarios[0]?.id);
});

describe("beats", () => {
  it("ends every motion on the frame that a jump shows", () => {
    const moving = filmOf(start(raft as Lab, "first-election"), size).filter(({ motion }) => motion);
    expect(moving.length).toBeGreaterThan(4);
    for (const { motion, keyframe } of moving) expect(motion?.frame(motion.duration)).toEqual(diagramShapes(keyframe));
  });

  it("draws a frame the same whichever frames came before it, and reuses the shapes that stand still", () => {
    const motions = () => filmOf(synod(), size).flatMap(({ motion }) => motion ?? []);
    const times = [0, 130, 500, 900, 1250, 1500, 1900];
    const forwards = motions().map(({ frame }) => times.map(frame));
    expect(motions().map(({ frame }) => times.toReversed().map(frame).toReversed())).toEqual(forwards);
    for (const { frame, duration } of motions()) {
      const moving = () => frame(duration - 1).filter(({ key }) => /^(wave|ripple) /.test(key));
      const before = new Set(moving());
      expect(moving().filter((shape) => !before.has(shape))).toEqual([]);
    }
  });

  it("steps by a wave in the story, and by one event beside the diagram", () => {
    expect(stepOn(synod(1)).cursor).toBeGreaterThan(2);
    expect(stepBack(stepOn(synod(1))).cursor).toBe(1);
    expect(stepOn({ ...synod(1), picture: "history" }).cursor).toBe(2);
  });

  it("passes the steps before a key step in one time-lapse, unless the diagram is shown", () => {
    const { scenario, ...rest } = synod();
    const last = scenario.moments.slice(-1).map((moment) => ({ ...moment, meanwhile: "The ballot runs." }));
    const state = { ...rest, scenario: { ...scenario, moments: last } };
    const lapse = stepOn(state);
    expect(formatPhrase(headlineOf(lapse, state.lab.presenter).phrase, state.lab.presenter)).toBe("The ballot runs.");
    expect(stepOn(lapse).cursor).toBe(nextPause(state));
    expect(playBeat(play({ ...state, picture: "history" })).cursor).toBe(1);
  });
});

describe("the frames of an election", () => {
  const beats = filmOf(start(raft as Lab, "first-election"), size, 7).flatMap(({ motion }) =>
    motion ? [Array.from({ length: 40 }, (_, at) => flattenFrame(motion.frame((motion.duration * at) / 40)))] : [],
  );
  const find = (shapes: readonly Shape[], key: string) => shapes.find((shape) => shape.key === key);

  it("give each shape a key of its own, so that an interrupted beat can fade from any of them", () => {
    for (const shapes of beats.flat()) expect(new Set(shapes.map(({ key }) => key)).size).toBe(shapes.length);
  });

  it("run down a timer that does not fire", () => {
    const shares = beats[0]!
      .flatMap((shapes) => find(shapes, "old S1 timer") ?? [])
      .map((one) => (one as BoxShape).share);
    expect(new Set(shares).size).toBeGreaterThan(3);
    expect(shares).toEqual(shares.toSorted((a, b) => b! - a!));
  });

  it("cross-fade a timer that is set again, over a dial that stands still", () => {
    const fading = beats.flat().filter((shapes) => find(shapes, "old S1 timer") && find(shapes, "S1 timer"));
    expect(fading.length).toBeGreaterThan(3);
    for (const shapes of fading) {
      const [dial, old, fresh, ...more] = shapes.filter(({ key }) => /^(old )?S1 (dial|timer)$/.test(key));
      expect([dial?.key, dial?.opacity, more]).toEqual(["S1 dial", 0.55, []]);
      expect(old!.opacity! + fresh!.opacity!).toBeCloseTo(1);
    }
  });
});

it("shows a beat's callout only once the picture has changed", () => {
  const { motion, keyframe } = filmOf(synod(), size).find((one) => one.motion && one.keyframe.marks.length > 0)!;
  const shown = (time: number) => motion!.frame(time).filter((part) => keyframe.marks.some((mark) => mark === part));
  expect([shown(500), shown(motion!.duration - 1)]).toEqual([[], keyframe.marks]);
});

it("names the message that a question is about", () => {
  const asked = seek(openTarget(paxos as Lab, { lab: "paxos", scenario: "b3-bites" }), 99);
  const { wave } = keyframeAt(asked, { presenter: asked.lab.presenter, size, showsLegend: false });
  expect([kindOf(asked), wave.hasArrived]).toEqual(["question", false]);
  expect(wave.travellers.map(({ packet }) => packet)).toEqual([recordingOf(asked).events[asked.cursor]?.packet]);
});

describe("Next", () => {
  it("plays to the next key step, and jumps there on a second press", () => {
    const playing = playToNextPause(synod(1), false);
    expect([isPlaying(playing), playing.cursor]).toEqual([true, 1]);
    expect(playOut(playing).cursor).toBe(nextPause(synod(1)));
    expect(playToNextPause(playing, false)).toMatchObject({
      playback: { kind: "paused" },
      cursor: nextPause(synod(1)),
    });
  });

  it("leaves the conclusion on screen however often it is pressed", () => {
    const end = playOut(play(synod()));
    expect([kindOf(end), hasNext(end)]).toEqual(["conclusion", false]);
    expect(playToNextPause(end, false)).toBe(end);
  });
});

it("ends a changed run with an outcome that is computed from its state", () => {
  const crashed = ["B", "Γ", "Δ"].reduce((state, node) => withOtherStep(state, { type: "crash", node }), synod(1));
  const end = playOut(play(crashed));
  const { label, phrase } = headlineOf(end, end.lab.presenter);
  expect([label, formatPhrase(phrase, end.lab.presenter)]).toEqual([
    "Outcome",
    expect.stringMatching(/majority|quorum|are down/),
  ]);
});

describe("a story", () => {
  const answer = openTarget(paxos as Lab, { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" });
  const { lab } = answer;
  const hasCallout = (state: PlayerState): boolean =>
    diagramShapes(keyframeAt(state, { presenter: lab.presenter, size, showsLegend: false })).some(
      (shape) =>
        shape.key.startsWith("callout") || (shape.kind === "text" && shape.role === "callout" && shape.text !== ""),
    );

  it("keeps its callouts, which a clip omits", () => {
    expect(hasCallout(answer)).toBe(true);
  });
});

// A clip's clock and controls, on fake timers.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { clipOf } from "#simulator/lab-kit/story/clip";
import { paxos } from "#simulations/index";
import { ClipControls } from "#programs/webview/player/clip/clip-controls.tsx";
import { ClipPlayback, hasReached, playingSeconds } from "#programs/webview/player/clip/clip-playback";
import { beginTakeover } from "#programs/webview/player/clip/takeover";
import { openTarget } from "#programs/webview/player/state/opening";
import { recordingOf } from "#programs/webview/player/state/player-state";
import { screenOf } from "./screen";

const story = openTarget(paxos, { lab: "paxos", scenario: "one-president" });
const clip = clipOf({ ...story, run: recordingOf(story) }, 0, story.length, { hidden: [] });
const resting = (state: number | undefined) => ({ state, isMoving: false, isPlaying: false });
const reduceMotion = (matches: boolean) => vi.stubGlobal("matchMedia", () => ({ matches }));
let playback: ClipPlayback;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("requestAnimationFrame", (tick: (now: number) => void) =>
    setTimeout(() => tick(performance.now()), 20),
  );
  vi.stubGlobal("cancelAnimationFrame", clearTimeout);
  vi.stubGlobal("document", { body: { classList: { contains: () => false } } });
  reduceMotion(false);
  playback = new ClipPlayback(clip, 0);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([1, 2])("at speed %i, plays every beat in the time that it announces", (speed) => {
  const seen = new Set([0]);
  playback.status.subscribe(() => seen.add(playback.status.state.state));
  playback.speed = speed;
  playback.play();
  vi.runAllTimers();
  expect([[...seen], playback.status.state]).toEqual([playback.stops, resting(clip.to)]);
  expect(Math.abs(performance.now() / 1000 - playingSeconds(clip) / speed)).toBeLessThan(1);
});

test("has reached a state only once it has stopped moving there", () => {
  const goal = playback.stops[1]!;
  playback.play(goal);
  expect(hasReached(playback.status.state, goal)).toBe(false);
  vi.runAllTimers();
  expect([hasReached(playback.status.state, goal), playback.status.state]).toEqual([true, resting(goal)]);
});

test("its button plays, pauses at the end of the beat, and replays", () => {
  const press = (name: string) => screenOf(<ClipControls playback={playback} />).press(name);
  press("Play");
  vi.advanceTimersByTime(100);
  press("Pause");
  vi.runAllTimers();
  expect(playback.status.state).toEqual(resting(playback.stops[1]));
  playback.jumpTo(clip.to);
  press("Replay");
  expect(playback.status.state).toMatchObject({ state: playback.stops[1], isPlaying: true });
});

test("catches up within a second, by animating only the last two beats", () => {
  playback.windTo(clip.to);
  vi.advanceTimersByTime(20);
  expect(Math.floor(playback.position.state)).toBe(playback.stops.length - 3);
  vi.advanceTimersByTime(980);
  expect(playback.status.state).toEqual(resting(clip.to));
});

test("a jump cancels what was playing", () => {
  playback.play();
  playback.jumpTo(0);
  vi.runAllTimers();
  expect(playback.status.state).toEqual(resting(0));
});

test("with reduced motion, steps at once, and never before the start", () => {
  reduceMotion(true);
  for (const direction of [-1, 1, 1, -1] as const) playback.step(direction);
  expect(playback.status.state).toEqual(resting(playback.stops[1]));
});

test("a takeover waits at the pictured state", () =>
  expect(beginTakeover({ clip, state: 3 })).toMatchObject({
    cursor: 3,
    mode: { kind: "turn" },
    playback: { kind: "paused" },
  }));

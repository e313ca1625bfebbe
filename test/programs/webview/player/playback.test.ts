// Every transition of the player's playback.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { isHeld, isPlaying, pause, type Playback, withPlayback } from "#programs/webview/player/state/playback";

const states = (["playing", "paused", "held"] as const).map((kind): { playback: Playback } => ({ playback: { kind } }));

test.each([
  ["play", ["playing", "playing", "playing"]],
  ["hold", ["held", "held", "held"]],
  ["pause", ["paused", "paused", "held"]],
  ["resume", ["playing", "playing", "held"]],
  ["reset", ["paused", "paused", "paused"]],
] as const)("“%s” leads from playing, paused and held to %j", (kind, expected) =>
  expect(states.map((state) => withPlayback(state, { kind }).playback.kind)).toEqual(expected),
);

test("a held run is not playing, and a paused one is not held", () => {
  expect(states.map(isPlaying)).toEqual([true, false, false]);
  expect(states.map(isHeld)).toEqual([false, false, true]);
});

test("the stop that Next sets is forgotten at a pause", () => {
  const next = withPlayback(states[1]!, { kind: "play", until: 7 });
  expect(next.playback).toEqual({ kind: "playing", until: 7 });
  expect(withPlayback(pause(next), { kind: "resume" }).playback).toEqual({ kind: "playing" });
});

test("no other module sets the playback, except to open a run", () => {
  const folder = "src/programs/webview/player";
  const setters = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (file) => /\.tsx?$/.test(file) && /\bplayback: [{a-z]/.test(readFileSync(join(folder, file), "utf8")),
  );
  expect(setters.map((file) => basename(file)).toSorted()).toEqual(["opening.ts", "playback.ts"]);
});

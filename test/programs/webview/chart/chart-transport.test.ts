// The transport under a picture that is played move by move.
import { expect, it } from "vitest";
import { type PlayedPicture, transportOf } from "#programs/webview/stage/chart-transport";

const script = ["", "a", "abc", "abcd"];

/** Returns the transport after some moves, and what its buttons have asked for. */
function after(moves: string, more: Partial<PlayedPicture> = {}) {
  const asked: string[] = [];
  const following = script.find((each) => each.length > moves.length);
  const transport = transportOf({
    moves,
    script,
    next: following === undefined ? undefined : { label: "Pay", move: following.slice(moves.length) },
    isStale: false,
    hasSteps: true,
    pause: undefined,
    show: (input) => asked.push(`show ${input}`),
    playFrom: (input) => asked.push(`play ${input}`),
    ...more,
  });
  return { ...transport, asked };
}

it("steps and seeks by whole frames, however many moves each takes", () => {
  const { back, forward, timeline, asked } = after("abc");
  back?.press?.();
  forward?.press?.();
  timeline?.seek(0);
  expect([timeline?.position, timeline?.last, ...asked]).toEqual([2, 3, "show a", "show abcd", "show "]);
});

it("plays on from the middle, replays from the end, and pauses while playing", () => {
  const transports = [after("a"), after("abcd"), after("a", { pause: () => undefined })];
  for (const { play } of transports) play?.press?.();
  expect(transports.map(({ play, asked }) => [play?.action, ...asked])).toEqual([
    ["play", "play abc"],
    ["replay", "play "],
    ["pause"],
  ]);
});

it("does not repeat a move whose frame is still being computed", () => {
  const { forward, play, asked } = after("abcd", { next: { label: "Pay", move: "d" }, isStale: true });
  forward?.press?.();
  play?.press?.();
  expect(asked).toEqual(["show abcd", "play abcd"]);
});

it("keeps its buttons at either end, disabled", () => {
  expect([after("").back, after("abcd").forward]).toEqual([{ press: undefined }, { label: "Go on", press: undefined }]);
});

it("takes back the reader's own moves one at a time, and never plays a game for them", () => {
  const strayed = after("axy");
  const game = after("xy", { script: undefined });
  strayed.back?.press?.();
  game.play?.press?.();
  expect([strayed.asked, game.asked, game.timeline]).toEqual([["show ax"], ["show "], undefined]);
});

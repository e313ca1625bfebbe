import { expect, it, onTestFinished, vi } from "vitest";
import { linkedClip } from "#simulator/lab-kit/scenes/linked-clip";
import { findLab } from "#simulations/index";
import { ClipPlayback, playingSeconds } from "#programs/webview/player/clip/clip-playback";
import { shippedIdeas } from "./shipped-ideas";

const clips = shippedIdeas.ideas.flatMap(({ id, clip }) => (clip ? [[id, clip] as const] : []));

it.each(clips)("the clip of %s reaches its key step, and plays for at most half a minute", (_, { target, until }) => {
  const clip = linkedClip(findLab(target.lab)!, target, until);
  if (until !== undefined) expect(clip.keySteps.get(clip.to)?.id).toBe(until);
  expect(playingSeconds(clip)).toBeGreaterThanOrEqual(5);
  expect(playingSeconds(clip)).toBeLessThanOrEqual(30);
});

const splitVote = (step?: number) => linkedClip(findLab("raft")!, { lab: "raft", scenario: "split-vote", step });

it("a clip plays from the linked step to the last key step", () => {
  const { from, to, run, keySteps } = splitVote(3);
  expect([from, to, to < run.length]).toEqual([3, Math.max(...keySteps.keys()), true]);
});

it("a link to a run's last step plays the whole run", () => {
  const { length } = splitVote().run;
  const { from, to } = splitVote(length);
  expect([from, to]).toEqual([0, length]);
});

it("a clip plays for as long as its button says", () => {
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  vi.useFakeTimers();
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  vi.stubGlobal("document", { body: { classList: { contains: () => false } } });
  vi.stubGlobal("requestAnimationFrame", (tick: (now: number) => void) =>
    setTimeout(() => tick(performance.now()), 16),
  );
  vi.stubGlobal("cancelAnimationFrame", clearTimeout);
  const clip = splitVote();
  const start = performance.now();
  new ClipPlayback(clip, clip.from).play();
  vi.runAllTimers();
  expect(Math.abs((performance.now() - start) / 1000 - playingSeconds(clip))).toBeLessThan(1);
});

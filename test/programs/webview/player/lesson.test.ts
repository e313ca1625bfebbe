// What the player says around a run: the marks that it names, and the verdict in its header.
import { expect, it } from "vitest";
import { findLab } from "#simulations/index";
import type { LabTarget } from "#programs/wire/run";
import { openRun } from "#test/pages/player/open-run";
import { headerVerdict } from "#programs/webview/player/header-verdict";
import { marksIn } from "#programs/webview/player/mark-key.tsx";
import { seek } from "#programs/webview/player/state/moves";
import { keyframeAt } from "#programs/webview/player/story/keyframe-at";

const raft = findLab("raft")!;
const open = (scenario: string, more?: Partial<LabTarget>) => openRun(raft, { lab: "raft", scenario, ...more });

it("names a mark only once the picture has it", () => {
  const options = { presenter: raft.presenter, size: { width: 700, height: 420 }, showsLegend: false };
  const named = ["one-command", "split-vote"].map((scenario) => {
    const run = open(scenario);
    const keyframes = Array.from({ length: Math.min(run.length, 16) }, (_, at) => keyframeAt(seek(run, at), options));
    return keyframes.map((keyframe) => marksIn(keyframe, raft.presenter).map(({ id }) => id));
  });
  expect(named[0]?.[0]).not.toContain("pending");
  expect(new Set(named.flat(2))).toEqual(new Set(["timer", "inbox", "pending", "tint"]));
});

it("explains dashes only if an entry is dashed and the picture has no legend of its own", () => {
  const explains = (scenario: string, height: number): boolean => {
    const run = open(scenario);
    const options = { presenter: raft.presenter, size: { width: 700, height }, showsLegend: false };
    return Array.from({ length: Math.min(run.length, 16) }, (_, at) => keyframeAt(seek(run, at), options))
      .flatMap((keyframe) => marksIn(keyframe, raft.presenter))
      .some(({ id }) => id === "pending");
  };
  // Only the taller picture has room for its legend.
  expect([420, 560].map((height) => explains("one-command", height))).toEqual([true, false]);
  expect(explains("close-race", 420)).toBe(false);
});

it("says what colours stand for in the protocol on screen, or nothing", () => {
  const { legend: _, ...silent } = raft.presenter;
  const run = open("split-vote");
  const options = { presenter: raft.presenter, size: { width: 700, height: 420 }, showsLegend: false };
  const keyframes = Array.from({ length: Math.min(run.length, 16) }, (__, at) => keyframeAt(seek(run, at), options));
  const colours = [raft.presenter, silent].map((presenter) => [
    ...new Set(
      keyframes.flatMap((keyframe) =>
        marksIn(keyframe, presenter).flatMap(({ id, name }) => (id === "tint" ? name : [])),
      ),
    ),
  ]);
  expect(colours).toEqual([["One colour for each term"], []]);
});

it("says that an invariant is not checked if its rule is off, but not if the scenario merely has no use for it", () => {
  const unchecked = (off: string[]) => headerVerdict(open("one-command", { off }), raft.presenter);
  const rule = raft.rules.find(({ protects }) => protects === "atMostOnce")!;
  expect(unchecked([])).toBeUndefined();
  expect(unchecked([rule.id])).toMatchObject({ id: rule.protects, status: "unchecked" });
});

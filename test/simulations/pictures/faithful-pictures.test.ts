// Pictures and strips that once suggested something that their runs do not show.
import { expect, it } from "vitest";
import { openHandles } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { hasSchedule, stripOf, zonesOf } from "#simulator/lab-kit/handles/outcomes";
import { extentOf, restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import { findLab } from "#simulations/index";
import { present } from "#simulator/views/diagram/board/draw";
import { drawnBoard, labelLines } from "../drawn-board";

const open = (lab: string, scenario: string, ...settings: readonly string[]) =>
  openHandles(
    findLab(lab)!,
    { lab, scenario },
    settings.map((moves) => ({ moves })),
  );

function stateOf(lab: string, scenario: string, step?: number, flipped?: string) {
  const played = runAt(open(lab, scenario), [], flipped);
  return { ...played, cursor: step ?? played.to };
}

const wordsOf = (...state: Parameters<typeof stateOf>): string => labelLines(stateOf(...state), false).join("\n");
const size = { width: 600, height: 400 };

it("gives Chord's listener her song only if the answer names the owner", () => {
  const listenerOf = (scenario: string, step?: number): string =>
    JSON.stringify(
      drawnBoard(stateOf("chord", scenario, step)).marks.find((mark) => "id" in mark && mark.id === "listener"),
    );
  expect(listenerOf("lookup")).toContain('"glad"');
  expect(listenerOf("join", 5)).toContain('"sad"');
});

it.each([
  ["4, 5", undefined],
  ["6, 7", "deterministic"],
])("feeds Spark's evens from the lost draw, and the odds from the redrawn %s", (redrawn, off) => {
  const state = stateOf("spark", "half-shuffled", undefined, off);
  expect(labelLines(state, false)).toEqual(
    expect.arrayContaining(["sampled.1 lost: 4, 5 | was on W2", `sampled.1: ${redrawn} | on W1`]),
  );
  const arrows = present(drawnBoard(state).board.arrows).filter(({ from }) => from.startsWith("sampled.1"));
  expect(arrows.map(({ from, to }) => `${from} → ${to}`)).toEqual([
    "sampled.1 lost → groups.0",
    "sampled.1 → groups.1",
  ]);
});

it("redoes more of Spark's work the later the crash is", () => {
  const target = { lab: "spark", scenario: "long-lineage", moment: "done" };
  const handled = openHandles(findLab("spark")!, target, [
    { moves: { type: "crash", node: "W2", nth: 1 }, range: [40, 300] },
  ]);
  expect(zonesOf(stripOf(handled, [270], 0)).map(({ name }) => name)).toEqual(["2 redone", "3 redone", "4 redone"]);
});

it("shows where the dots of an impossible queue history fail", () => {
  expect(wordsOf("one-copy", "queues", 4)).toMatch(/turn 0: \+x\n.*turn 1: \+y\n.*turn 2: −y\n.*would give x, not y/);
  expect(wordsOf("one-copy", "queues", 8)).toContain("H4 turn 3 reason: a queue would give x, not y");
  expect(wordsOf("one-copy", "queues", 2)).not.toContain("would give");
});

it("leaves a ghost of Ben's stale read after the write that it really followed", () => {
  const { subjects } = restingPicture(stateOf("one-copy", "sequential"), size);
  const places = ["call 1", "call 0", "call 1 ghost", "call 2"].map((id) => subjects.get(id)!.rect.x);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  expect(subjects.has("call 2 ghost")).toBe(false);
});

it("judges Sydney's answers only once it has given one", () => {
  expect(wordsOf("one-copy", "cap", 2)).not.toContain("stale");
  expect(wordsOf("one-copy", "cap", 3)).toContain("an answer is stale");
});

it("lines a dot's strip up with its bar, but not a key's strip with its ring", () => {
  const dots = open("one-copy", "dots", "annsDot");
  const { grips, subjects } = restingPicture(runAt(dots, [84]), size);
  const { x, width } = subjects.get("call 1")!.rect;
  const [left, right] = extentOf(dots.tracks[0]!, grips)!;
  expect(left).toBeCloseTo(x - 0.49 * width);
  expect(right).toBeCloseTo(x + 0.49 * width);
  const ring = open("chord", "owners", "key");
  expect(extentOf(ring.tracks[0]!, restingPicture(runAt(ring, ["54"]), size).grips)).toBeUndefined();
});

it("speaks of other schedules only if a run has messages to schedule", () => {
  expect(hasSchedule(open("one-copy", "dots", "annsDot"))).toBe(false);
  expect(hasSchedule(open("chord", "any-key", "key"))).toBe(true);
});

it("keeps Kafka's high watermark off a log that has diverged", () => {
  const played = runAt(
    openHandles(findLab("kafka")!, { lab: "kafka", scenario: "old-leader", moment: "diverged" }, []),
    [],
  );
  const { dividers } = drawnBoard({ ...played, cursor: played.to }).board;
  expect(present(dividers).find(({ id }) => id === "watermark")?.cells).toEqual(["B 1"]);
});

it("raises a znode's version only for a write that was applied", () => {
  expect(wordsOf("zookeeper-data", "write")).toContain("S3 x: /x = 1 | version 1");
  expect(wordsOf("zookeeper-data", "late-write")).toContain("S3 x: /x = 0 | version 0");
});

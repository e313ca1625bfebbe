// A job whose tasks take time: where its finish line stands, and what a crash costs.
import { expect, it } from "vitest";
import { type Handle, openHandles } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { describeOutcome, outcomeOf } from "#simulator/lab-kit/handles/outcomes";
import { findLab } from "#simulations/index";
import { drawnBoard, labelLines } from "../../drawn-board";

const play = (scenario: string, moves: Handle["moves"], value: number) =>
  runAt(openHandles(findLab("mapreduce")!, { lab: "mapreduce", scenario, moment: "done" }, [{ moves }]), [value]);
const finishOf = (scenario: string, slowdown: number): number => play(scenario, "slowdown", slowdown).run.schedule.now;
const crashAt = (time: number) => play("shared-out", { type: "crash", node: "W3", nth: 1 }, time);

it("waits for the straggler's whole delay without backups, and for none of the extra with them", () => {
  // W2 reduces four pairs, which normally take 480 ms.
  expect(finishOf("slow-worker", 8) - finishOf("slow-worker", 4)).toBeGreaterThan(4 * 480 - 100);
  expect(finishOf("overtaken", 8)).toBe(finishOf("overtaken", 4));
  expect([1, 2, 6].map((slowdown) => outcomeOf(play("overtaken", "slowdown", slowdown)).name)).toEqual([
    "on time",
    "W2 is last",
    "the backup wins",
  ]);
});

it("loses a crashed worker's finished map tasks, but not its finished reduce task", () => {
  const played = crashAt(2900);
  const { marks } = drawnBoard({ ...played, cursor: played.to });
  const states = marks.flatMap((mark) =>
    mark.kind === "cell" && mark.id.startsWith("W3 ") ? `${mark.id[3]} ${mark.state ?? "final"}` : [],
  );
  expect(states).toEqual(["m discarded", "m discarded", "m discarded", "r final"]);
  expect(describeOutcome(played)).toMatch(/to W1, W2 and W4\. Its result for r2 is safe/);
});

it("says that the job is done, although repeats of lost map tasks are not", () => {
  const played = crashAt(3000);
  expect(labelLines({ ...played, cursor: played.to }, false).join("\n")).not.toMatch(/of 15 done/);
  expect(describeOutcome(played)).toMatch(/ends without the repeats/);
  expect(describeOutcome(crashAt(1800))).not.toMatch(/ends without the repeats/);
});

it("repeats a reduce task that the crash cut short, but restarts no other", () => {
  const played = crashAt(2400);
  expect(outcomeOf(played).name).toBe("4 reassigned");
  const rename = played.run.events.find(({ node, sent }) => node === "W1" && sent[0]?.to === "GFS");
  // W1 has its input by 2,200 ms, and 14 pairs to reduce.
  expect(rename?.at).toBeLessThan(2200 + 14 * 120);
});

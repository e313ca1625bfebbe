import { describe, expect, it } from "vitest";
import type { PlannedAction } from "#simulator/kernel/timing";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { type Go, pingRun, timing } from "./ping";

const go = (at: number, node: string): PlannedAction<Go> => ({ at, action: { type: "input", node, input: "go" } });
const pause = (at: number, node: string): PlannedAction<Go> => ({ at, action: { type: "pause", node } });
const resume = (at: number, node: string): PlannedAction<Go> => ({ at, action: { type: "resume", node } });
const play = (...plan: PlannedAction<Go>[]) => simulate(pingRun({}, 1, { ...timing, plan }), chooseBySeed, 50);

describe("a paused node", () => {
  it("handles nothing until it resumes, and then what is overdue, with its clock moved on", () => {
    const run = play(go(0, "A"), pause(0, "A"), go(5, "A"), resume(500, "A"));
    const own = run.events.filter(({ node }) => node === "A");
    expect(own.slice(0, 5).map(({ action, clock }) => [action.type, clock])).toEqual([
      ["input", 0],
      ["pause", 0],
      ["resume", 500],
      ["input", 500],
      ["deliver", 500],
    ]);
    const before = run.worlds[own[2]!.index]!;
    expect(before.nodes["A"]).toEqual({ up: true, paused: true, state: { sent: 1, heard: 0, note: "" } });
    expect(before.timers).toHaveLength(1);
    expect(run.model.enabled(before).filter(({ type }) => type !== "input")).toEqual([{ type: "resume", node: "A" }]);
  });

  it("fires an overdue timer when it resumes", () => {
    const run = play(go(0, "A"), pause(0, "A"), pause(0, "B"), pause(0, "C"), resume(500, "A"));
    expect(run.steps.find(({ action }) => action.type === "fire")?.at).toBe(500);
  });

  it("resumes by itself once nothing else can happen", () => {
    const run = play(go(0, "A"), pause(0, "A"));
    expect(run.steps.map(({ action }) => action.type)).toEqual(["input", "pause", "deliver", "resume", "deliver"]);
    expect(run.last.nodes["A"]).toEqual({ up: true, state: { sent: 1, heard: 1, note: "" } });
  });

  it("refuses its timers, messages and requests, and is no longer paused after a crash", () => {
    const run = play(go(0, "A"), pause(0, "A")).fork(3);
    expect(() => run.append({ action: { type: "fire", timer: 0 }, at: 99 })).toThrow("A is paused");
    expect(() => run.append({ action: { type: "deliver", packet: 1 }, at: 99 })).toThrow("A cannot receive");
    expect(() => run.append(go(99, "A"))).toThrow("A is paused");
    run.append({ action: { type: "crash", node: "A" }, at: 99 });
    expect(run.last.nodes["A"]?.paused).toBeUndefined();
    expect(() => run.append(pause(99, "A"))).toThrow("A is not running");
  });
});

// Comparing two runs: their shared time axis, the description of their divergence, and the differences between their
// states.
import { describe, expect, it } from "vitest";
import type { NetAction } from "#simulator/kernel/world";
import type { Recording } from "#simulator/kernel/recording";
import { chooseBySeed } from "#simulator/kernel/step-choosers";
import { actionTime } from "#simulator/kernel/timing";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos } from "#simulations/index";
import { RunComparison, type ComparisonSide } from "#simulator/views/compare/comparison";
import { diffWorlds, summarizeDifferences } from "#simulator/views/compare/differences";
import { describeDivergence, describeAffectedNodes } from "#simulator/views/compare/divergence";
import { RunIndex } from "#simulator/views/run-index";
import { eventX, layOutSpaceTime } from "#simulator/views/space-time/space-time";
import { anyRun } from "#test/simulations/any-run";
import { scenarioOf } from "#test/simulations/scenario-run";

const lab = paxos as Lab;
const run = (seed: number, length: number, off: readonly string[] = []): Recording =>
  anyRun(lab, scenarioOf(lab, "hostile-messengers"), seed, length, { off }).recording;

const b3 = (length: number, off: readonly string[] = []): Recording => {
  const { recording } = anyRun(lab, scenarioOf(lab, "b3-bites"), 1, 0, { off });
  const scenario = scenarioOf(lab, "b3-bites");
  while (recording.length < length) {
    const cue = scenario.script?.[recording.length];
    const action = recording.model.enabled(recording.last).find((candidate) => cue?.matches(candidate, recording.last));
    recording.append(
      action ? { action, at: actionTime(recording.schedule, action) } : (chooseBySeed(recording) as never),
    );
  }
  return recording;
};

/** Forks a run at step `at` with `action`, and continues it from the seed up to `length` steps. */
function forked(of: Recording, at: number, length: number, action: NetAction<unknown>): Recording {
  const fork = of.fork(at);
  fork.append({ action, at: actionTime(fork.schedule, action) });
  goOn(fork, length);
  return fork;
}

function goOn(recording: Recording, length: number): void {
  for (let step = chooseBySeed(recording); step && recording.length < length; step = chooseBySeed(recording))
    recording.append(step);
}

const side = (recording: Recording) => ({ trace: recording, index: new RunIndex(lab.presenter).extend(recording) });
const compare = (here: Recording, there: Recording): RunComparison =>
  new RunComparison(side(here), side(there)).extend();

const drop = (of: Recording, at: number): NetAction<unknown> => {
  const packet = of.worlds[at]?.packets[0]?.id;
  if (packet === undefined) throw new Error(`Nothing is under way at ${at}.`);
  return { type: "drop", packet };
};

const columns = (comparison: RunComparison, of: ComparisonSide): readonly number[] =>
  comparison[of].trace.events.map(({ index }) => comparison.columnOf(of, index));

describe("shared axis of two runs", () => {
  const here = run(3, 80);
  const there = forked(here, 20, 90, drop(here, 20));
  const comparison = compare(here, there);

  it("starts with the common prefix, and ends after the last step of either run", () => {
    expect(comparison.shared).toBe(20);
    for (const each of ["here", "there"] as const)
      expect(columns(comparison, each).slice(0, 20)).toEqual(Array.from({ length: 20 }, (_, at) => at));
    expect(comparison.length).toBe(Math.max(...columns(comparison, "here"), ...columns(comparison, "there")) + 1);
  });

  it("orders columns by time, and aligns simultaneous events of both runs", () => {
    const times = new Map<number, number>();
    for (const each of ["here", "there"] as const) {
      for (const { index, at } of comparison[each].trace.events.slice(20)) {
        const column = comparison.columnOf(each, index);
        expect(times.get(column) ?? at).toBe(at);
        times.set(column, at);
      }
      const own = columns(comparison, each);
      expect(own.every((column, at) => at === 0 || column > (own[at - 1] ?? 0))).toBe(true);
    }
    const first = (of: ComparisonSide, time: number): number =>
      comparison[of].trace.events.findIndex(({ at, index }) => at === time && index >= 20);
    const both = [...times.values()].filter((time) => first("here", time) >= 0 && first("there", time) >= 0);
    expect(both.length).toBeGreaterThan(3);
    for (const time of both)
      expect(comparison.columnOf("here", first("here", time))).toBe(comparison.columnOf("there", first("there", time)));
    const inOrder = [...times].sort(([a], [b]) => a - b).map(([, at]) => at);
    expect(inOrder).toEqual(inOrder.toSorted((a, b) => a - b));
  });

  it("maps each step to the other run's state at the same time", () => {
    for (let state = 21; state <= here.length; state++) {
      const across = comparison.correspondingState("here", state);
      const now = here.events[state - 1]?.at ?? 0;
      expect(there.events[across - 1]?.at ?? 0).toBeLessThanOrEqual(now);
      expect(there.events[across]?.at ?? Infinity).toBeGreaterThanOrEqual(now);
    }
  });

  it("gives the same result incrementally as for the complete runs", () => {
    const one = here.fork(21);
    const other = there.fork(23);
    const ours = side(one);
    const theirs = side(other);
    const growing = new RunComparison(ours, theirs).extend();
    for (let length = 22; length <= 90; length++) {
      if (length % 3 !== 0 && length <= here.length)
        for (const step of here.steps.slice(one.length, length)) one.append(step);
      if (length % 2 === 0) for (const step of there.steps.slice(other.length, length)) other.append(step);
      ours.index.extend(one);
      theirs.index.extend(other);
      growing.extend();
    }
    const whole = compare(here.fork(one.length), there.fork(other.length));
    for (const each of ["here", "there"] as const) {
      expect(columns(growing, each)).toEqual(columns(whole, each));
      for (const node of one.model.nodes)
        expect(growing.firstDistinguishingEvent(each, node)).toBe(whole.firstDistinguishingEvent(each, node));
    }
  });

  it("lays out only the columns within a diagram's window", () => {
    const grid = {
      stepWidth: 10,
      rowHeight: 40,
      top: 20,
      columns: {
        from: 30,
        to: 42,
        length: comparison.length,
        ofEvent: (at: number) => comparison.columnOf("there", at),
        ofState: (at: number) => comparison.stateAt("there", at),
      },
    };
    const { trace, index } = comparison.there;
    const first = comparison.stepsBefore("there", 30);
    const end = comparison.stepsBefore("there", 42);
    const layout = layOutSpaceTime(trace as never, index, first, end, grid);
    expect(layout.width).toBe(120);
    expect(layout.dots.map(({ x }) => x)).toEqual(
      trace.events.slice(first, end).map(({ index: at }) => (comparison.columnOf("there", at) - 30 + 0.5) * 10),
    );
    expect(layout.dots.every(({ x }) => x > 0 && x < 120)).toBe(true);
    expect(eventX(grid, 0, first)).toBe(layout.dots[0]?.x);
  });
});

describe("nodes affected by a divergence", () => {
  const here = run(3, 60);

  it("reports no affected node when a run is compared with itself", () => {
    const comparison = compare(here, here.fork(60));
    expect(describeDivergence(comparison, lab.presenter)).toBe("The two runs are identical, all 60 steps.");
    expect(describeAffectedNodes(comparison, lab.presenter)).toBe("So far, every node behaves the same in both runs.");
  });

  it("reports no node immediately after a drop, and each node's state matches until its first differing event", () => {
    const there = forked(here, 20, 21, drop(here, 20));
    expect(describeAffectedNodes(compare(here.fork(20), there), lab.presenter)).toBe(
      "So far, every node behaves the same in both runs.",
    );
    const comparison = compare(here, forked(here, 20, 60, drop(here, 20)));
    const held = (of: ComparisonSide, event: number, node: string) =>
      comparison[of].trace.worlds[event + 1]?.nodes[node];
    for (const node of here.model.nodes) {
      const ours = comparison.here.index.eventsAt(node);
      const theirs = comparison.there.index.eventsAt(node);
      const until = comparison.firstDistinguishingEvent("here", node);
      const same = until === undefined ? Math.min(ours.length, theirs.length) : ours.indexOf(until);
      for (let at = 0; at < same; at++)
        expect(held("here", ours[at] ?? 0, node)).toEqual(held("there", theirs[at] ?? 0, node));
    }
    expect(here.model.nodes.some((node) => comparison.firstDistinguishingEvent("here", node) !== undefined)).toBe(true);
  });
});

describe("describeDivergence", () => {
  const whole = b3(24);
  // With generic narration, the same delivery reads the same in both runs even if its effects differ.
  const { delivered: _, requested: __, expired: ___, outcome: ____, ...generic } = lab.presenter;

  it("describes a message that is delivered in one run and dropped in the other", () => {
    const at = whole.events.findIndex(({ action, index }) => index > 4 && action.type === "deliver");
    const packet = whole.events[at]?.packet?.id ?? NaN;
    const words = describeDivergence(compare(whole, forked(whole, at, 24, { type: "drop", packet })), lab.presenter);
    expect(words).toContain(`step ${at + 1}.`);
    expect(words).toMatch(/This run:.*B votes.*Other run:.*BeginBallot.*lost/);
  });

  it("says when a reordered message is delivered in the other run", () => {
    const next = whole.events[5]?.packet?.id;
    const packet = whole.worlds[5]?.packets.find(({ id }) => id !== next)?.id ?? NaN;
    const there = forked(whole, 5, 24, { type: "deliver", packet });
    const words = describeDivergence(compare(whole, there), lab.presenter);
    const ended = whole.events.findIndex((event) => event.packet?.id === packet);
    expect(words).toContain(`The message of step 6 there is received here in step ${ended + 1}.`);
    expect(words).toMatch(/The message of step 6 here is received there in step \d+\./);
  });

  it("describes the differing effects of the same step when a rule is off", () => {
    const without = b3(24, ["B3"]);
    const words = describeDivergence(compare(whole, without), generic);
    expect(words).toMatch(/^The runs differ from step \d+\. Both runs: Δ receives LastVote/);
    expect(words).toMatch(/ This run: .*α.* Other run: .*β/);
    expect(words).toContain("but “Adopt the latest earlier vote” is off");
  });

  it("reports a state difference after an otherwise identical step, or at the start", () => {
    const at = 6;
    const node = whole.events[at]?.node ?? "";
    const worlds = whole.worlds.map((world, state) =>
      state <= at ? world : { ...world, nodes: { ...world.nodes, [node]: { ...world.nodes[node], state: "other" } } },
    );
    const there = {
      trace: { model: whole.model, events: whole.events, worlds: worlds as typeof whole.worlds },
      index: side(whole).index,
    };
    const comparison = new RunComparison(side(whole), there).extend();
    expect(describeDivergence(comparison, generic)).toMatch(
      /^The runs differ from step 7\. Both runs: .* But the node is in a different state afterwards\.$/,
    );
    expect(comparison.firstDistinguishingEvent("there", node)).toBe(at);
    const otherwise = worlds.map((world) => ({
      ...world,
      nodes: { ...world.nodes, [node]: { ...world.nodes[node], state: "other" } },
    }));
    const apart = new RunComparison(side(whole), {
      ...there,
      trace: { ...there.trace, worlds: otherwise as typeof whole.worlds },
    }).extend();
    expect(describeDivergence(apart, generic)).toBe("The two runs start in different states.");
  });

  it("describes how the longer run continues when one is a prefix of the other", () => {
    expect(describeDivergence(compare(whole.fork(5), whole), lab.presenter)).toMatch(
      /\b5 steps.*This run ends.*other run continues.*B votes/,
    );
    expect(describeDivergence(compare(whole, whole.fork(1)), lab.presenter)).toMatch(
      /^The first step is identical\. The other run ends here\. This run continues: /,
    );
  });
});

describe("diffWorlds", () => {
  const whole = b3(24);
  const nodes = whole.model.nodes;
  const world = (at: number) => whole.worlds[at] as never;

  it("finds no differences between a state and itself", () => {
    expect(summarizeDifferences(diffWorlds(world(9), world(9), nodes, lab.presenter))).toBe(
      "The two states are identical.",
    );
  });

  it("lists only the state lines and in-flight messages that differ", () => {
    const at = whole.events.findIndex(({ action }) => action.type === "crash");
    const differences = diffWorlds(world(at), world(at + 1), nodes, lab.presenter);
    expect(differences.nodes.map(({ node }) => node)).toEqual(["A"]);
    expect(differences.nodes[0]?.lines[0]).toMatchObject({
      label: "is",
      here: { value: "up" },
      there: { value: "down" },
    });
    expect(summarizeDifferences(differences)).toBe("The two states differ at A.");
    const sending = whole.events.findIndex(({ sent }) => sent.length > 1);
    const { messages } = diffWorlds(world(sending), world(sending + 1), nodes, lab.presenter);
    expect(messages.filter(({ here, there }) => there > here).length).toBeGreaterThan(0);
    expect(messages.every(({ title }) => /^\w.*, \S+ to \S+$/.test(title))).toBe(true);
  });
});

// The cost of rendering a run does not grow with its length.
import { renderToString } from "preact-render-to-string";
import { beforeAll, describe, expect, it } from "vitest";
import { chooseBySeed, simulate } from "#simulator/kernel/step-choosers";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { causalChain, causalCone, causalRelation } from "#simulator/views/causal";
import { Minimap } from "#simulator/views/space-time/minimap";
import { MinimapView } from "#simulator/views/space-time/minimap-view.tsx";
import { RunIndex } from "#simulator/views/run-index";
import { layOutSpaceTime } from "#simulator/views/space-time/space-time";
import type { RunTrace } from "#simulator/views/run-trace";
import { hitTest } from "#simulator/views/space-time/space-time-hit";
import { SpaceTimeView } from "#simulator/views/space-time/space-time-view.tsx";
import { timeTicks } from "#simulator/views/space-time/time-axis.tsx";
import { endlessLab } from "#test/pages/player/endless";

const STEPS = 9_000;
const lab = endlessLab(STEPS);
const grid = { stepWidth: 46, rowHeight: 60, top: 34 };

let trace: RunTrace;
let index: RunIndex;

beforeAll(() => {
  const [scenario] = lab.scenarios;
  if (!scenario) throw new Error("The lab has no scenario.");
  trace = simulate(openScenario(lab, scenario, setupFor(lab, scenario)), chooseBySeed, STEPS);
  index = new RunIndex(lab.presenter).extend(trace);
});

const shorter = (steps: number): RunTrace => ({
  model: trace.model,
  events: trace.events.slice(0, steps),
  worlds: trace.worlds.slice(0, steps + 1),
  schedules: trace.schedules.slice(0, steps + 1),
});
const elements = (html: string): number => html.match(/<\w/g)?.length ?? 0;

describe("run minimap", () => {
  const strip = (steps: number): string => {
    const columns = new Minimap(trace.model.nodes).extend(shorter(steps)).columns(steps, 400);
    return renderToString(<MinimapView columns={columns} width={800} height={24} />);
  };

  it("renders as many elements for 9,000 steps as for 90", () => {
    expect(elements(strip(STEPS))).toBe(elements(strip(90)));
  });

  it("marks each step of a short run only in its own node's row", () => {
    const { rows, faults } = new Minimap(trace.model.nodes).extend(shorter(200)).columns(200, 400);
    trace.events.slice(0, 200).forEach(({ node, action }, at) => {
      expect(rows.map((row) => (row[at] ?? 0) > 0)).toEqual(trace.model.nodes.map((other) => other === node));
      expect(faults[at]).toBe(["crash", "drop"].includes(action.type));
    });
  });

  it("keeps every fault when steps are aggregated into bins", () => {
    const { faults, count } = new Minimap(trace.model.nodes).extend(trace).columns(STEPS, 100);
    const wanted = Array.from({ length: count }, (_, column) =>
      trace.events
        .slice((column * STEPS) / count, ((column + 1) * STEPS) / count)
        .some(({ action }) => ["crash", "drop"].includes(action.type)),
    );
    // A bin may straddle two columns, in which case its fault appears in the first.
    expect(faults.filter((has, at) => has && !wanted[at] && !wanted[at + 1])).toEqual([]);
    expect(wanted.filter((has, at) => has && !faults[at] && !faults[at - 1])).toEqual([]);
  });
});

describe("causalCone", () => {
  it("counts earlier, later and concurrent events as a pairwise comparison does", () => {
    const short = shorter(400);
    const known = new RunIndex(lab.presenter).extend(short);
    for (const selected of [0, 57, 200, 399].map(
      (at) => short.events.slice(at).find(({ node }) => node !== undefined)?.index ?? 0,
    )) {
      const chosen = short.events[selected];
      if (!chosen) continue;
      const asked = short.events.filter(({ node }) => node !== undefined).map((event) => causalRelation(event, chosen));
      const count = (kind: string): number => asked.filter((each) => each === kind).length;
      expect(causalCone(short.events, known, short.model.nodes, selected)).toMatchObject({
        before: count("before"),
        after: count("after"),
        concurrent: count("concurrent"),
      });
    }
  });

  it("reads only a few events per node", () => {
    let read = 0;
    const events = new Proxy([...trace.events], {
      get: (target, key, receiver) => {
        if (typeof key === "string" && /^\d+$/.test(key)) read++;
        return Reflect.get(target, key, receiver);
      },
    });
    const selected = trace.events.findIndex(({ node, index: at }) => at > STEPS / 2 && node !== undefined);
    expect(causalCone(events, index, trace.model.nodes, selected)?.concurrent).toBeGreaterThan(0);
    expect(read).toBeLessThan(20 * trace.model.nodes.length);
  });

  it("finds each node's last event in the causal past and first in the causal future", () => {
    const selected = trace.events.findIndex(({ node, index: at }) => at > 300 && node !== undefined);
    const chosen = trace.events[selected];
    const cone = causalCone(trace.events, index, trace.model.nodes, selected);
    for (const { node, past, future } of cone?.lines ?? []) {
      const line = trace.events.filter((event) => event.node === node);
      expect(past).toBe(
        line.findLast((event) => chosen && ["before", "self"].includes(causalRelation(event, chosen)))?.index,
      );
      expect(future).toBe(line.find((event) => chosen && causalRelation(event, chosen) === "after")?.index);
    }
  });
});

describe("chainOf", () => {
  it("returns a message chain exactly when one event happened before the other, visiting no node twice", () => {
    const short = shorter(400);
    const known = new RunIndex(lab.presenter).extend(short);
    const { nodes } = short.model;
    let longest = 0;
    for (const first of [10, 57, 200].flatMap((at) => short.events[at] ?? [])) {
      for (const second of short.events) {
        const chain = causalChain(short.events, known, nodes, first, second);
        expect(chain !== undefined).toBe(causalRelation(first, second) === "before");
        if (!chain) continue;
        let at = first;
        let passed = new Set([first.node]);
        for (const { sent, received } of chain) {
          const sender = short.events[sent];
          const receiver = short.events[received];
          expect(sender?.sent.map(({ id }) => id)).toContain(receiver?.packet?.id);
          expect(sender?.node).toBe(at.node);
          expect(at.index).toBeLessThanOrEqual(sent);
          expect(passed.has(receiver?.node)).toBe(false);
          passed = passed.add(receiver?.node);
          if (receiver) at = receiver;
        }
        expect([at.node, at.index <= second.index]).toEqual([second.node, true]);
        longest = Math.max(longest, chain.length);
      }
    }
    expect(longest).toBeGreaterThan(1);
  });

  it("reads only a few events per node", () => {
    let read = 0;
    const events = new Proxy([...trace.events], {
      get: (target, key, receiver) => {
        if (typeof key === "string" && /^\d+$/.test(key)) read++;
        return Reflect.get(target, key, receiver);
      },
    });
    const first = trace.events.find(({ node }) => node !== undefined);
    const second = trace.events.findLast(({ node }) => node !== undefined);
    if (!first || !second) throw new Error("Nothing happened.");
    expect(causalChain(events, index, trace.model.nodes, first, second)).toBeDefined();
    expect(read).toBeLessThan(30 * trace.model.nodes.length);
  });
});

describe("space-time diagram window", () => {
  const view = (from: number): string =>
    renderToString(
      <SpaceTimeView
        trace={trace}
        layout={layOutSpaceTime(trace, index, from, from + 24, grid)}
        grid={grid}
        index={index}
        labels={[]}
        cursor={from + 12}
        context={{ presenter: lab.presenter, tints: index.tints }}
        label="Run"
      />,
    );

  it("renders fewer than four elements per step, at either end of a long run", () => {
    expect(elements(view(0))).toBeLessThan(24 * 4);
    expect(elements(view(STEPS - 30))).toBeLessThan(24 * 4);
  });

  it("hit-tests events and messages, and nothing in empty space", () => {
    const layout = layOutSpaceTime(trace, index, 100, 124, grid);
    for (const { event, x, y } of layout.dots) expect(hitTest(layout, x + 2, y - 2)).toEqual({ kind: "event", event });
    const arrow = layout.arrows.find(
      ({ end, x1, x2 }) => end === "delivered" && x1 > 0 && x2 - x1 > 3 * grid.stepWidth,
    );
    if (!arrow) throw new Error("No message is long enough under way.");
    const near = hitTest(layout, (arrow.x1 + arrow.x2) / 2, (arrow.y1 + arrow.y2) / 2);
    expect(near?.kind).toMatch(/packet|event/);
    expect(hitTest(layout, 5, 3)).toBeUndefined();
  });

  it("labels the axis with physical time or vector clocks, and its Lamport times respect causality", () => {
    const layout = layOutSpaceTime(trace, index, 0, 24, { ...grid, stepWidth: 200 });
    const texts = (axis: "physical" | "logical" | "vector"): readonly string[] =>
      timeTicks(layout, trace, { ...grid, stepWidth: 200 }, axis, index, lab.presenter).map(({ text }) => text);
    expect(texts("physical")[0]).toMatch(/ s$/);
    expect(texts("vector")).toEqual(
      trace.events
        .slice(0, 24)
        .filter(({ node }) => node !== undefined)
        .map(({ vector }) => `⟨${vector.join(" ")}⟩`),
    );
    // The Clock Condition: a cause has a smaller timestamp than its effect.
    for (const event of trace.events.slice(0, 300)) {
      for (const cause of event.causes) {
        if (event.node !== undefined)
          expect(index.logicalTime(cause) ?? 0).toBeLessThan(index.logicalTime(event.index) ?? 0);
      }
    }
  });
});

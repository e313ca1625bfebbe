import { describe, expect, it } from "vitest";
import { causalRelations } from "#simulator/views/causal";
import { boxesOverlap } from "#simulator/views/draw/geometry";
import { measureText } from "#simulator/views/draw/text-metrics";
import type { Presenter } from "#simulator/views/presenter";
import { eventX, layOutSpaceTime } from "#simulator/views/space-time/space-time";
import type { RunTrace } from "#simulator/views/run-trace";
import { arrowLabels } from "#simulator/views/space-time/space-time-labels";
import { timeTicks } from "#simulator/views/space-time/time-axis.tsx";
import { deliver, play, presenter, serve } from "./ping-pong";

const grid = { stepWidth: 40, rowHeight: 50, top: 30 };

function laidOut(run: ReturnType<typeof play>, from = 0, to = run.recording.length) {
  return layOutSpaceTime(run.recording as RunTrace, run.index, from, to, grid);
}

describe("the space-time layout", () => {
  it("draws a delivered message from the event that sent it to the event that received it", () => {
    const run = play().go(serve, deliver(0));
    const layout = laidOut(run);
    const rowOf = (node: string) => layout.rows.find((row) => row.node === node)?.y;
    expect(layout.arrows.find(({ packet }) => packet.id === 0)).toMatchObject({
      x1: eventX(grid, 0, 0),
      y1: rowOf("A"),
      x2: eventX(grid, 0, 1),
      y2: rowOf("B"),
      end: "delivered",
    });
  });

  it("starts a message sent before the window at the left edge of the sender's row", () => {
    const run = play().go(serve, deliver(0));
    const layout = layOutSpaceTime(run.recording as RunTrace, run.index, 1, 2, { ...grid, edge: 0 });
    expect(layout.arrows.find(({ packet }) => packet.id === 0)).toMatchObject({
      x1: 0,
      y1: layout.rows[0]?.y,
      x2: eventX(grid, 1, 1),
    });
  });

  it("ends a dropped message between the rows, and an in-flight message at the end of the run", () => {
    const run = play().go(serve, { type: "drop", packet: 0 }, { type: "crash", node: "C" });
    const layout = laidOut(run);
    const a = layout.rows[0]?.y ?? 0;
    const b = layout.rows[1]?.y ?? 0;
    const lost = layout.arrows.find(({ packet }) => packet.id === 0);
    expect(lost).toMatchObject({ end: "lost", x2: eventX(grid, 0, 1) });
    expect(lost?.y2).toBeGreaterThan(a);
    expect(lost?.y2).toBeLessThan(b);
    expect(layout.dots[1]).toMatchObject({ type: "drop", y: lost?.y2 });
    expect(layout.arrows.find(({ packet }) => packet.id === 1)).toMatchObject({
      end: "under way",
      x2: 3 * grid.stepWidth,
    });
  });

  it("draws a duplicate from the event that sent the original", () => {
    const run = play().go(serve, { type: "duplicate", packet: 0 }, deliver(2));
    expect(laidOut(run).arrows.find(({ packet }) => packet.id === 2)).toMatchObject({
      x1: eventX(grid, 0, 0),
      x2: eventX(grid, 0, 2),
    });
  });

  it("shows the interval during which a node was down", () => {
    const run = play().go(serve, { type: "crash", node: "B" }, deliver(1), { type: "restart", node: "B" });
    const down = laidOut(run).spans.filter(({ status }) => status === "down");
    expect(down).toEqual([expect.objectContaining({ node: "B", x1: eventX(grid, 0, 1), x2: eventX(grid, 0, 3) })]);
  });

  it("shows the interval during which a node was paused", () => {
    const run = play().go(serve, { type: "pause", node: "B" }, deliver(1), { type: "resume", node: "B" });
    const paused = laidOut(run).spans.filter(({ status }) => status === "paused");
    expect(paused).toEqual([expect.objectContaining({ node: "B", x1: eventX(grid, 0, 1), x2: eventX(grid, 0, 3) })]);
  });

  it("shows a crash from before the window, and a message that spans the whole window", () => {
    const run = play().go(serve, { type: "crash", node: "C" }, deliver(0), deliver(2), { type: "fire", timer: 0 });
    const layout = laidOut(run, 2, 4);
    expect(layout.spans.filter(({ status }) => status === "down").map(({ node, x1, x2 }) => [node, x1, x2])).toEqual([
      ["C", 0, 80],
    ]);
    expect(layout.arrows.map(({ packet }) => packet.id)).toContain(1);
    expect(layout.dots.map(({ event }) => event)).toEqual([2, 3]);
  });

  it("extends the rows to fill the available width, even for an empty run or a crashed node", () => {
    const wide = { ...grid, reach: 500 };
    const ends = (run: ReturnType<typeof play>, from: number, to: number) => {
      const layout = layOutSpaceTime(run.recording as RunTrace, run.index, from, to, wide);
      return [layout.width, ...new Set(layout.spans.filter(({ x1, x2 }) => x2 !== 20 || x1 !== 0).map(({ x2 }) => x2))];
    };
    expect(ends(play(), 0, 0)).toEqual([500, 500]);
    expect(ends(play().go({ type: "crash", node: "C" }), 0, 1)).toEqual([500, 500]);
    const run = play().go(serve, deliver(0), deliver(1), deliver(2));
    expect(ends(run, 2, 4)).toEqual([500 - 2 * grid.stepWidth, 500 - 2 * grid.stepWidth]);
    expect(ends(run, 0, 2)).toEqual([80, 80]); // the rows continue in the next window
  });

  it("lays out a window of a long run without reading the other events", () => {
    const run = play();
    run.go(serve);
    for (let round = 0; round < 3000; round++) run.go({ type: "delay", packet: 0, by: 1 });
    let read = 0;
    const events = new Proxy(run.recording.events, {
      get: (target, key, receiver) => {
        if (typeof key === "string" && /^\d+$/.test(key)) read++;
        return Reflect.get(target, key, receiver);
      },
    });
    const { model, worlds, schedules } = run.recording;
    layOutSpaceTime({ model, worlds, schedules, events } as unknown as RunTrace, run.index, 2000, 2040, grid);
    expect(read).toBeLessThan(100);
  });
});

describe("labels in the space-time diagram", () => {
  const busy = () => {
    const run = play({ crash: 0, drop: 0, duplicate: 40, cut: 0 }).go(serve);
    for (let copy = 0; copy < 20; copy++) run.go({ type: "duplicate", packet: 0 }, deliver(2 + 2 * copy));
    return run;
  };

  it("avoids overlapping labels in a busy run", () => {
    const run = busy();
    const placed = arrowLabels(laidOut(run), presenter as Presenter, new Set(), run.index);
    const boxes = placed.map(({ text, x, y }) => ({
      x: x - measureText(text, { size: 11 }) / 2,
      y: y - 6,
      width: measureText(text, { size: 11 }),
      height: 12,
    }));
    expect(placed.length).toBeGreaterThan(0);
    expect(boxes.flatMap((one, index) => boxes.slice(index + 1).filter((other) => boxesOverlap(one, other)))).toEqual(
      [],
    );
  });

  it("keeps a gap between labels, and keeps them clear of input markers", () => {
    const run = busy();
    for (let round = 0; round < 8; round++) run.go({ type: "input", node: "B", input: { round } });
    const layout = laidOut(run);
    const placed = arrowLabels(layout, presenter as Presenter, new Set(), run.index);
    const boxes = placed.map(({ text, x, y }) => ({
      x: x - measureText(text, { size: 11 }) / 2,
      y: y - 8,
      width: measureText(text, { size: 11 }),
      height: 16,
    }));
    expect(boxes.flatMap((one, index) => boxes.slice(index + 1).filter((other) => boxesOverlap(one, other)))).toEqual(
      [],
    );
    const signs = layout.dots
      .filter(({ type }) => type === "input")
      .map(({ x, y }) => ({ x: x - 4, y: y - 17, width: 8, height: 9 }));
    expect(signs).toHaveLength(9);
    expect(boxes.filter((box) => signs.some((sign) => boxesOverlap(box, sign)))).toEqual([]);
  });

  it("keeps labels of any length below the axis and inside the diagram", () => {
    const run = play().go(serve, deliver(0));
    for (let round = 0; round < 10; round++) run.go({ type: "input", node: "C", input: { round } });
    const layout = laidOut(run);
    const heights = Array.from({ length: 30 }, (_, letters) => ({
      ...presenter,
      message: () => ({ term: "m".repeat(letters), detail: "" }),
    }))
      .flatMap((wordy) => arrowLabels(layout, wordy as unknown as Presenter, new Set(), { sentBy: (packet) => packet }))
      .map(({ y }) => y);
    expect(Math.min(...heights)).toBeGreaterThanOrEqual(layout.top - 4);
    expect(Math.max(...heights), "nor are they cut off below").toBeLessThanOrEqual(layout.height - 6);
  });

  it("places the hovered message's label first", () => {
    const run = busy();
    const placed = arrowLabels(laidOut(run), presenter as Presenter, new Set([1]), run.index);
    expect(placed[0]?.arrow.packet.id).toBe(1);
  });

  it("omits axis ticks that would overlap", () => {
    const run = busy();
    const ticks = timeTicks(
      laidOut(run),
      run.recording as RunTrace,
      { ...grid, stepWidth: 12 },
      "physical",
      run.index,
      presenter as Presenter,
    );
    const tight = ticks.flatMap(({ x, text }, index) => {
      const next = ticks[index + 1];
      return next && next.x - measureText(next.text, { size: 11 }) / 2 < x + measureText(text, { size: 11 }) / 2
        ? [text]
        : [];
    });
    expect(ticks.length).toBeGreaterThan(2);
    expect(tight).toEqual([]);
  });
});

describe("causal relations", () => {
  it("classifies events as before, after or concurrent", () => {
    const { recording } = play().go(serve, deliver(0), deliver(1), deliver(2));
    expect([...(causalRelations(recording.events as never, 0, 4, 1) ?? [])]).toEqual([
      [0, "before"],
      [1, "self"],
      [2, "concurrent"],
      [3, "after"],
    ]);
  });

  it("returns no relations for an event that has no node", () => {
    const { recording } = play().go(serve, { type: "drop", packet: 0 });
    expect(causalRelations(recording.events as never, 0, 2, 1)).toBeUndefined();
  });
});

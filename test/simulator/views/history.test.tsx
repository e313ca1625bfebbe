// Layout, rendering and text descriptions of a recorded history.
import { renderToString } from "preact-render-to-string";
import { describe, expect, it } from "vitest";
import { checkHistory } from "#simulator/histories/check-model";
import type { History, Operation, JsonValue } from "#simulator/histories/history";
import type { OrderingEdge } from "#simulator/histories/verdict";
import { type Box, boxesOverlap } from "#simulator/views/draw/geometry";
import { measureText } from "#simulator/views/draw/text-metrics";
import {
  placeArrowLabels,
  type OperationBar,
  layOutBar,
  layOutArrows,
  layOutBars,
  type LaneScale,
  timeTicks,
} from "#simulator/views/history/history-bars";
import { HistoryBarsView } from "#simulator/views/history/history-bars-view.tsx";
import { layOutLanes, linearizationPoints } from "#simulator/views/history/history-lanes";
import { HistoryListView } from "#simulator/views/history/history-list-view.tsx";
import { explainEdge, describeOperation, operationLabel, verdictTitle } from "#simulator/views/history/history-text";
import { registerSpecification } from "#simulator/histories/specification";
import { Palette } from "#simulator/views/tint";
import { generate, plant } from "../histories/generate-history";

type Times = readonly [invoked: number, returned?: number];
const operation = (
  kind: Operation["kind"],
  process: string,
  input: JsonValue,
  [invoked, returned]: Times,
  more: Partial<Operation> = {},
): Operation => ({
  process,
  object: "",
  kind,
  input,
  invoked,
  ...(returned === undefined ? {} : { returned }),
  status: "ok",
  ...more,
});
const write = (process: string, value: JsonValue, ...times: Times): Operation =>
  operation("write", process, value, times);
const read = (process: string, value: JsonValue, ...times: Times): Operation =>
  operation("read", process, null, times, { output: value });
const lost = (one: Operation): Operation => ({ ...one, status: "info" });

const scale: LaneScale = { perTime: 10, rowHeight: 40, barHeight: 20, top: 30 };
const everywhere = { left: -100, right: 1e6, up: 0, down: 1e6 };
const small: History = [
  write("A", 1, 0, 10),
  read("B", 1, 12, 14),
  lost(write("A", 2, 16, 20)),
  { ...write("B", 3, 18, 22), status: "fail" },
];

describe("layOutLanes", () => {
  it("gives each client a lane, and extends an indeterminate operation to the end", () => {
    const { lanes, until, to } = layOutLanes(small);
    expect(lanes).toEqual([
      { processes: ["A"], operations: [0, 2] },
      { processes: ["B"], operations: [1, 3] },
    ]);
    expect([...until]).toEqual([10, 14, to, 22]);
    expect(to).toBeGreaterThan(22);
  });

  it("shares a lane among successive clients when there are many", () => {
    const crashing = Array.from({ length: 30 }, (_, at) => lost(write(`${at}`, at, at * 10, at * 10 + 5)));
    const { lanes, laneOf, until } = layOutLanes(crashing);
    expect(lanes).toHaveLength(1);
    expect([...laneOf]).toEqual(crashing.map(() => 0));
    expect(until[3]).toBe(40);
    expect(layOutLanes(crashing.slice(0, 12)).lanes).toHaveLength(12);
  });

  it("includes only the operations that pass the filter", () => {
    const two = [
      { ...write("A", 1, 0, 1), object: "x" },
      { ...write("A", 1, 2, 3), object: "y" },
    ];
    expect([...layOutLanes(two, ({ object }) => object === "y").laneOf]).toEqual([-1, 0]);
  });
});

describe("linearizationPoints", () => {
  it("places each point between invocation and response, in witness order", () => {
    for (let seed = 1; seed <= 20; seed++) {
      const history = generate(
        { clients: 6, operations: 80, objects: 3, kinds: ["read", "write", "cas"], values: 4, lost: 0.1 },
        seed,
      );
      const verdict = checkHistory(history, "linearizable");
      if (verdict.type !== "holds" || verdict.witness.type !== "order")
        throw new Error(`seed ${seed} is ${verdict.type}`);
      const found = linearizationPoints(history, verdict.witness.order);
      let last = -Infinity;
      for (const index of verdict.witness.order) {
        const at = found?.get(index) ?? Number.NaN;
        const one = history[index] as Operation;
        expect([seed, at >= last, at >= one.invoked, one.status !== "ok" || at <= (one.returned ?? 0)]).toEqual([
          seed,
          true,
          true,
          true,
        ]);
        last = at;
      }
    }
  });

  it("returns undefined for an order that violates real time", () =>
    expect(linearizationPoints(small, [1, 0])).toBeUndefined());
});

describe("operation bars", () => {
  it("lays out only the bars in the viewport", () => {
    const history = generate({ clients: 10, operations: 5_000, objects: 1, kinds: ["read", "write"], values: 5 }, 1);
    const lanes = layOutLanes(history);
    const sight = { left: 30_000, right: 31_000, up: 0, down: 500 };
    const { bars, collapsed } = layOutBars(history, lanes, scale, sight, new Set());
    expect(bars.length).toBeGreaterThan(20);
    expect(bars.length + collapsed.length).toBeLessThan(150);
    for (const { x, width } of bars) expect(x <= sight.right && x + width >= sight.left - 5).toBe(true);
    expect(layOutBars(history, lanes, scale, { ...sight, down: 100 }, new Set()).bars.length).toBeLessThan(bars.length);
  });

  it("collapses very narrow bars to at most one mark per pixel", () => {
    const history = generate({ clients: 4, operations: 5_000, objects: 1, kinds: ["read", "write"], values: 5 }, 1);
    const lanes = layOutLanes(history);
    const tiny = { ...scale, perTime: 800 / (lanes.to - lanes.from) };
    const { bars, collapsed } = layOutBars(history, lanes, tiny, { ...everywhere, right: 800 }, new Set([4_000]));
    expect(bars.map(({ index }) => index)).toContain(4_000);
    for (const { xs } of collapsed) expect(xs.length).toBeLessThanOrEqual(801);
  });

  it("shortens each label to fit inside its bar", () => {
    const history = [
      write("A", "a long text that nobody can show", 0, 40),
      write("A", 1, 50, 55),
      write("A", 1, 60, 61),
    ];
    const texts = history.map((_, index) => layOutBar(history, layOutLanes(history), scale, index));
    expect(texts.map(({ text }) => text)).toEqual(['write "a long text th…an show"', "w 1", undefined]);
    for (const { text = "", width } of texts) expect(measureText(text, { size: 12 })).toBeLessThanOrEqual(width);
  });

  it("places time ticks at round values", () => {
    const ticks = timeTicks(layOutLanes(small), { ...scale, perTime: 30 }, everywhere);
    expect(ticks.map(({ text }) => text)).toEqual(["0", "5", "10", "15", "20"]);
    const nanoseconds = small.map((one) => ({
      ...one,
      invoked: one.invoked * 1e9,
      returned: (one.returned ?? 0) * 1e9,
    }));
    expect(timeTicks(layOutLanes(nanoseconds), { ...scale, perTime: 3e-8 }, everywhere)[1]).toEqual({
      x: 150,
      text: "5,000,000,000",
    });
  });
});

describe("anomaly arrows", () => {
  it("places labels so that they overlap neither bars nor each other", () => {
    let placed = 0;
    for (let seed = 1; seed <= 30; seed++) {
      const history = plant(
        generate({ clients: 5, operations: 60, objects: 1, kinds: ["read", "write"], values: Infinity }, seed),
        seed,
        0.3,
      );
      const verdict = checkHistory(history, "linearizable");
      if (verdict.type !== "violated") continue;
      const lanes = layOutLanes(history);
      const arrows = layOutArrows(history, lanes, scale, [...verdict.anomaly.cycle, ...verdict.anomaly.edges]);
      const bars: readonly OperationBar[] = verdict.anomaly.operations.map((index) =>
        layOutBar(history, lanes, scale, index),
      );
      const words = placeArrowLabels(arrows, bars, scale).map(({ what, x, y }): Box => {
        const width = measureText(what, { size: 12 });
        return { x: x - width / 2, y: y - 6, width, height: 12 };
      });
      const boxes = bars.map(({ x, y, width }): Box => ({ x, y: y - 10, width, height: 20 }));
      placed += words.length;
      words.forEach((one, at) =>
        expect([...boxes, ...words.slice(at + 1)].filter((other) => boxesOverlap(one, other))).toEqual([]),
      );
    }
    expect(placed).toBeGreaterThan(30);
  });
});

describe("HistoryBarsView", () => {
  const draw = (history: History, more: Partial<Parameters<typeof HistoryBarsView>[0]> = {}): string =>
    renderToString(
      <HistoryBarsView
        history={history}
        lanes={layOutLanes(history)}
        scale={scale}
        visibleArea={everywhere}
        tints={new Palette()}
        label="A history"
        {...more}
      />,
    );

  it("styles writes, reads, failed and indeterminate operations differently", () => {
    const html = draw(small);
    const looks = ["bar ok sets tint-0", "bar ok finds tint-0", "bar info sets tint-1", "bar fail sets tint-2"];
    for (const names of looks) expect(html).toContain(`class="${names}"`);
    expect(html).toContain('id="failed"');
    expect(html).toContain("<title>2. Client B read 1</title>");
  });

  it("highlights the operations of an anomaly and draws its cycle", () => {
    const history = [write("A", 1, 0, 10), write("A", 2, 12, 14), read("B", 1, 16, 18)];
    const verdict = checkHistory(history, "linearizable");
    const anomaly = verdict.type === "violated" ? verdict.anomaly : undefined;
    const html = draw(history, { anomaly, blockedAt: 18 });
    expect(html.match(/class="bar ok \w+ tint-\d wrong"/g)).toHaveLength(3);
    expect(html.match(/class="round"/g)).toHaveLength(anomaly?.cycle.length ?? 0);
    expect(html).toContain("returned before");
    expect(html).toContain('class="beyond"');
  });

  it("connects the linearization points of a witness order", () => {
    const order = [0, 1];
    const html = draw(small, {
      moments: linearizationPoints(small, order),
      positions: new Map(order.map((index, at) => [index, at])),
    });
    expect(html.match(/class="moment"/g)).toHaveLength(2);
    expect(html).toContain('class="witness"');
  });
});

describe("history descriptions", () => {
  it("labels and describes every kind of operation and outcome", () => {
    const cas = (more: Partial<Operation>): Operation =>
      operation("cas", "A", [1, 2], [0, 1], { object: "x", ...more });
    expect(
      [
        ...small,
        cas({ output: true }),
        cas({ output: false }),
        cas({ status: "info" }),
        operation("append", "A", "z", [0, 1], { object: "x" }),
        lost(read("A", 5, 0, 1)),
        { ...read("A", 5, 0, 1), status: "fail" as const },
      ].map((one) => `${operationLabel(one)} | ${describeOperation(one)}`),
    ).toEqual([
      "write 1 | wrote 1",
      "read → 1 | read 1",
      "write 2 | wrote 2, with an unknown outcome",
      "write 3 | wrote 3, which failed",
      "x: cas 1 → 2 | replaced 1 by 2 at x",
      "x: cas 1 → 2 refused | found another value than 1 at x and did not set 2",
      "x: cas 1 → 2 | replaced 1 by 2 at x, with an unknown outcome",
      'x: append "z" | appended "z" to x',
      "read → ? | asked for the value and got no answer",
      "read → ? | asked for the value, which failed",
    ]);
  });

  it("explains every kind of ordering edge", () => {
    const reasons: readonly OrderingEdge["reason"][] = [
      "real-time",
      "program-order",
      "reads-from",
      "same-value",
      "overwritten-before",
      "read-before",
      "session",
    ];
    expect(reasons.map((reason) => explainEdge(small, { from: 0, to: 1, reason, read: 2 }))).toEqual([
      "had returned before operation 2 (read → 1) was called",
      "was called by the same client before operation 2 (read → 1)",
      "wrote the value that operation 2 (read → 1) read",
      "concerns the same version as operation 2 (read → 1), which is current only once",
      "returned before operation 2 (read → 1) wrote the value that operation 3 (write 2) read",
      "read the value from before operation 2 (read → 1)",
      "had to be visible to operation 3 (write 2), which saw operation 2 (read → 1) instead",
    ]);
  });

  it("states the verdict in a sentence", () => {
    const title = (history: History, model: "linearizable" | "causal"): string =>
      verdictTitle(checkHistory(history, model), registerSpecification);
    expect(title(small, "linearizable")).toBe("This history is linearizable, as a register.");
    expect(title([read("A", 3, 0, 1)], "causal")).toBe("This history is not causally consistent.");
    const twice = [write("A", 1, 0, 1), write("B", 1, 0, 1), read("C", 1, 2, 3)];
    expect(title(twice, "causal")).toBe("Could not determine whether this history is causally consistent.");
  });

  it("renders operations as list options with their position, set size and role in the verdict", () => {
    const nothing = (): void => {};
    const html = renderToString(
      <HistoryListView
        history={small}
        rows={[0, 1, 2, 3]}
        from={1}
        to={3}
        rowHeight={20}
        tints={new Palette()}
        idPrefix="o"
        selected={1}
        hovered={undefined}
        anomalous={new Set([2])}
        positions={new Map([[1, 21]])}
        hover={nothing}
        select={nothing}
      />,
    );
    expect(html.match(/role="option"/g)).toHaveLength(2);
    expect(html).toContain('aria-posinset="2"');
    expect(html).toContain('aria-setsize="4"');
    expect(html).toContain("takes effect 22nd");
    expect(html).toContain("part of the anomaly");
  });
});

import { renderToString } from "preact-render-to-string";
import { describe, expect, it } from "vitest";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { Presenter } from "#simulator/views/presenter";
import { PropertiesView } from "#simulator/views/properties-view.tsx";
import { propertyReports } from "#simulator/views/property-reports";
import { layOutSpaceTime } from "#simulator/views/space-time/space-time";
import type { RunTrace } from "#simulator/views/run-trace";
import { SpaceTimeView } from "#simulator/views/space-time/space-time-view.tsx";
import { fieldChanges, StateView } from "#simulator/views/state-view.tsx";
import { StaticSpaceTime } from "#simulator/views/static-space-time.tsx";
import { highlightsOf } from "#simulator/views/selection";
import { markerShapes, Palette } from "#simulator/views/tint";
import { deliver, nodes, play, presenter as pingPong, serve } from "./ping-pong";

const presenter = pingPong as Presenter;
type Run = ReturnType<typeof play>;
const trackOf = (run: Run): RunTrace => run.recording as RunTrace;
const inkOf = (run: Run, subject?: Parameters<typeof highlightsOf>[0]): RenderContext => ({
  presenter,
  tints: run.index.tints,
  highlights: highlightsOf(subject, trackOf(run).events, run.index),
});

const textOf = (html: string): string =>
  html
    .replaceAll(/<[^>]+>/g, " ")
    .replaceAll(/\s+/g, " ")
    .trim();

describe("Palette", () => {
  it("gives each key a stable tint with a distinct shape and colour", () => {
    const tints = new Palette();
    const first = Array.from({ length: markerShapes.length }, (_, index) => tints.of(`ballot ${index}`));
    expect(new Set(first.map(({ shape }) => shape)).size).toBe(markerShapes.length);
    expect(new Set(first.map(({ className }) => className)).size).toBe(markerShapes.length);
    expect(tints.of("ballot 3")).toEqual(first[3]);
  });
});

describe("StateView", () => {
  it("shows old and new values for a change, and groups fields by disk and memory", () => {
    const run = play().go(serve, deliver(0));
    const html = renderToString(
      <StateView
        nodes={nodes}
        world={run.recording.last as never}
        before={run.recording.worlds[1] as never}
        context={inkOf(run)}
      />,
    );
    expect(html).toMatch(/<del>0<\/del><ins[^>]*>1<\/ins>/);
    expect(html.match(/<del>/g)).toHaveLength(1);
    expect(textOf(html)).toContain("On disk pings");
    expect(textOf(html)).toContain("In memory awake");
  });

  it("keeps a removed line visible for one step", () => {
    const gone = { label: "wish", value: "x", kept: "memory" } as const;
    expect(fieldChanges([], [gone])).toEqual([{ line: gone, old: "x", gone: true }]);
  });
});

describe("PropertiesView", () => {
  const reports = (run: Run, state: number) =>
    propertyReports(run.recording, run.recording.verdicts(), state, inkOf(run).presenter);

  it("reveals a verdict only once the cursor reaches its step", () => {
    const run = play().go(serve, deliver(0), { type: "input", node: "C", input: { round: 1 } }, deliver(4));
    expect(reports(run, 1).map(({ verdict }) => verdict)).toEqual(["holds so far", "not yet reached"]);
    expect(reports(run, 2).map(({ verdict }) => verdict)).toEqual(["holds so far", "reached at step 2"]);
    expect(reports(run, 4).map(({ verdict, here }) => [verdict, here])).toEqual([
      ["violated at step 4", false],
      ["reached at step 2", true],
    ]);
    expect(textOf(renderToString(<PropertiesView reports={reports(run, 4)} context={inkOf(run)} />))).toContain(
      "violated at step 4 false B has 2",
    );
    expect(textOf(renderToString(<PropertiesView reports={reports(run, 3)} context={inkOf(run)} />))).not.toContain(
      "B has",
    );
  });
});

describe("SpaceTimeView and StaticSpaceTime", () => {
  const grid = { stepWidth: 40, rowHeight: 50, top: 30 };

  it("dims events after the playhead, and marks messages in flight at it", () => {
    const run = play().go(serve, deliver(0), deliver(1));
    const layout = layOutSpaceTime(trackOf(run), run.index, 0, 3, grid);
    const html = renderToString(
      <SpaceTimeView
        trace={trackOf(run)}
        layout={layout}
        grid={grid}
        index={run.index}
        context={inkOf(run)}
        labels={[]}
        cursor={1}
        label="Run"
      />,
    );
    expect(html).toMatch(/class="arrow [^"]*waiting"/);
    expect(html.match(/class="dot deliver tint-0 ahead"/g)).toHaveLength(2);
    expect(html).toContain('aria-label="Run"');
  });

  it("highlights the hovered message", () => {
    const run = play().go(serve);
    const context = inkOf(run, { kind: "packet", packet: 1 });
    const layout = layOutSpaceTime(trackOf(run), run.index, 0, 1, grid);
    const diagram = renderToString(
      <SpaceTimeView
        trace={trackOf(run)}
        layout={layout}
        grid={grid}
        index={run.index}
        context={context}
        labels={[]}
        cursor={1}
        label="Run"
      />,
    );
    expect(diagram.match(/class="arrow tint-0 lit waiting"/g)).toHaveLength(1);
  });

  it("keeps the selected event visible in a still of a long run", () => {
    const run = play().go(serve, { type: "crash", node: "C" });
    for (let round = 0; round < 30; round++) run.go({ type: "input", node: "A", input: { round } });
    const html = renderToString(
      <StaticSpaceTime
        trace={trackOf(run)}
        presenter={presenter}
        state={run.recording.length}
        width={400}
        selected={1}
      />,
    );
    expect(html).toContain("2. C crashes.");
    expect(html).toMatch(/class="dot crash[^"]* selected"/);
  });

  it("sizes a still's name column to fit the node names", () => {
    const run = play().go(serve);
    const { model, events, worlds, schedules } = trackOf(run);
    const named = (name: string): RunTrace => ({
      model: { ...model, nodes: ["A", "B", name] },
      events,
      worlds,
      schedules,
    });
    const roomOf = (trace: RunTrace): number =>
      Number(
        /class="row-names" width="(\d+)"/.exec(
          renderToString(<StaticSpaceTime trace={trace} presenter={presenter} state={1} width={600} />),
        )?.[1],
      );
    expect(roomOf(named("Geo-backoff")), "bold letters are about 7 pixels wide").toBeGreaterThan(11 * 7);
    expect(roomOf(named("C"))).toBeLessThan(40);
  });

  it("omits idle nodes from a still with many nodes", () => {
    const run = play().go(serve, { type: "crash", node: "C" });
    const { model, events, worlds, schedules } = trackOf(run);
    const namesIn = (more: readonly string[]): readonly (string | undefined)[] =>
      [
        ...renderToString(
          <StaticSpaceTime
            trace={{ model: { ...model, nodes: [...model.nodes, ...more] }, events, worlds, schedules }}
            presenter={presenter}
            state={2}
            width={600}
          />,
        ).matchAll(/<text[^>]* x="[\d.]+" y="[\d.]+">([A-Z]\d?)<\/text>/g),
      ].map(([, name]) => name);
    expect(namesIn(["D"])).toEqual(["A", "B", "C", "D"]);
    expect(namesIn(["D1", "D2", "D3", "D4", "D5"])).toEqual(["A", "B", "C"]);
  });

  it("keeps a still within the given width", () => {
    const run = play().go(serve, deliver(0), deliver(1));
    for (let round = 0; round < 12; round++) run.go({ type: "input", node: "A", input: { round } });
    for (let width = 300; width < 600; width += 20) {
      const html = renderToString(
        <StaticSpaceTime trace={trackOf(run)} presenter={presenter} state={run.recording.length} width={width} />,
      );
      const widths = [...html.matchAll(/<svg class="(?:row-names|space-time)[^>]*? width="([\d.]+)"/g)].map(
        ([, given]) => Number(given),
      );
      expect(widths).toHaveLength(2);
      expect(
        widths.reduce((sum, one) => sum + one, 0),
        `${width}`,
      ).toBeLessThanOrEqual(width);
    }
  });

  it("narrates a still's steps, and shows no later step or playhead", () => {
    const run = play().go(serve, deliver(0), { type: "crash", node: "C" });
    const html = renderToString(<StaticSpaceTime trace={trackOf(run)} presenter={presenter} state={2} width={600} />);
    expect(html).toContain("2. B receives Ping 1 from A.");
    expect(html).not.toContain("crash");
    expect(html, "nothing can be moved here, and a line at the end of the run says nothing").not.toContain("playhead");
  });
});

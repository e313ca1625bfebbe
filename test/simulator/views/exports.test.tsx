// Exporting a run as a JSON trace, a ShiViz log or an SVG diagram.
import { renderToString } from "preact-render-to-string";
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { clocks as logicalClocks, paxos } from "#simulations/index";
import { setupFor } from "#simulator/lab-kit/settings";
import { traceJson } from "#simulator/views/export/export-json";
import { verdictsOf } from "#simulator/views/verdicts";
import { chooseBySeed } from "#simulator/kernel/step-choosers";
import { RunComparison } from "#simulator/views/compare/comparison";
import { describeDivergence } from "#simulator/views/compare/divergence";
import { ComparisonPicture, type ComparisonProps, comparisonSize } from "#simulator/views/export/export-comparison.tsx";
import { RunIndex } from "#simulator/views/run-index";
import {
  type DiagramExportProps,
  diagramExportSize,
  exportedStepRange,
  DiagramExport,
} from "#simulator/views/export/export-picture.tsx";
import { shivizExpression, shivizLog } from "#simulator/views/export/export-shiviz";
import { legendEntryWidth, legendRows } from "#simulator/views/export/picture-legend.tsx";
import {
  formatExportAltText,
  type ExportMetadata,
  formatExportSubtitle,
} from "#simulator/views/export/export-metadata";
import { anyRun } from "#test/simulations/any-run";
import { scenarioOf } from "#test/simulations/scenario-run";

const lab = paxos as Lab;
const run = anyRun(lab, scenarioOf(lab, "hostile-messengers"), 8, 60).recording;
const space = anyRun(logicalClocks as Lab, scenarioOf(logicalClocks as Lab, "space-time"), 0, 30).recording;

const arrows = (
  (logicalClocks as Lab).layers?.(setupFor(logicalClocks as Lab, scenarioOf(logicalClocks as Lab, "space-time"))) ?? []
).map((layer) => ({ layer, pairs: layer.pairs(space) }));

const numbersIn = (text: string): readonly number[] => text.match(/\b\d+\b/g)?.map(Number) ?? [];

interface Trace {
  readonly run: unknown;
  readonly nodes: readonly string[];
  readonly events: readonly {
    readonly step: number;
    readonly node: string | null;
    readonly causes: readonly number[];
    readonly clock: Readonly<Record<string, number>> | null;
    readonly says: string;
  }[];
}

describe("JSON trace", () => {
  const trace = JSON.parse(traceJson(run, lab.presenter, { lab: "paxos" }, verdictsOf(run))) as Trace;

  it("includes every event with its narration, and the parameters that reproduce the run", () => {
    expect(trace.run).toEqual({ lab: "paxos" });
    expect(trace.events.map(({ step }) => step)).toEqual(run.events.map((_, index) => index + 1));
    expect(trace.events.every(({ says }) => says.length > 5)).toBe(true);
  });

  it("has vector clocks that are consistent with each event's causes", () => {
    for (const { causes, clock } of trace.events) {
      for (const cause of causes) {
        const before = trace.events[cause - 1];
        if (!clock || !before?.clock) continue;
        for (const node of trace.nodes) expect(clock[node]).toBeGreaterThanOrEqual(before.clock[node] ?? NaN);
      }
    }
  });
});

const both = [
  ["the Synod", run, lab.presenter],
  ["clocks", space, (logicalClocks as Lab).presenter],
] as const;
describe.each(both)("ShiViz log of %s", (_, recording, presenter) => {
  // Parse the log as ShiViz does: each match of the regular expression is an event.
  const events = [...shivizLog(recording, presenter).matchAll(new RegExp(shivizExpression, "gm"))].map(
    ({ groups: { event = "", host = "", clock = "" } = {} }) => ({
      event,
      host,
      clock: JSON.parse(clock) as Record<string, number>,
    }),
  );

  it("includes every node event, with its step number and narration", () => {
    expect(events).toHaveLength(recording.events.filter(({ node }) => node !== undefined).length);
    expect(events.every(({ event }) => /^\d+\. \S/.test(event))).toBe(true);
  });

  it("numbers each host's events consecutively from 1 and omits zero entries, as ShiViz requires", () => {
    const seen: Record<string, number> = {};
    for (const { host, clock } of events) {
      seen[host] = (seen[host] ?? 0) + 1;
      expect(clock[host]).toBe(seen[host]);
      expect(Object.values(clock).every((count) => count > 0)).toBe(true);
      for (const [other, count] of Object.entries(clock)) expect(count).toBeLessThanOrEqual(seen[other] ?? 0);
    }
  });
});

describe("exported diagram", () => {
  const facts: ExportMetadata = {
    title: "A & B",
    seed: 7,
    off: [],
    settings: [],
    length: run.length,
    step: 5,
    span: [0, run.length],
    layers: [],
    axis: "physical",
  };
  const picture = (span: readonly [number, number]): DiagramExportProps => ({
    trace: run,
    presenter: lab.presenter,
    metadata: { ...facts, span },
  });

  it("shows every step once, wrapped into bands of limited width", () => {
    const html = renderToString(<DiagramExport {...picture([0, run.length])} />);
    const shown = [...html.matchAll(/<title>(\d+)\. /g)].map((match) => Number(match[1]));
    expect(shown.toSorted((a, b) => a - b)).toEqual(run.events.map((_, index) => index + 1));
    expect(diagramExportSize(picture([0, run.length])).width).toBeLessThan(2000);
    expect(diagramExportSize(picture([0, 60])).height).toBeGreaterThan(diagramExportSize(picture([0, 40])).height);
    expect(html).not.toContain("playhead");
  });

  it("identifies the run and its overlays in the title and description", () => {
    const html = renderToString(<DiagramExport {...picture([0, run.length])} />);
    expect(html).toContain(`<title>A &amp; B</title><desc>${formatExportAltText(facts).replace("&", "&amp;")} 1. `);
    const part: ExportMetadata = {
      ...facts,
      off: ["B3"],
      settings: ["priests: nine"],
      span: [10, 40],
      selected: 11,
      axis: "vector",
      layers: arrows,
    };
    const told = formatExportAltText(part);
    const subtitle = formatExportSubtitle(part);
    for (const fact of ["B3", "priests: nine", "vector"])
      for (const text of [told, subtitle]) expect(text).toContain(fact);
    for (const fact of ["A & B", ...arrows.flatMap(({ layer }) => [layer.title, layer.sign, layer.help])])
      expect(told).toContain(fact);
    // Steps are numbered from 1.
    const range = [11, 40, run.length];
    expect(numbersIn(subtitle)).toEqual([...range, facts.seed]);
    expect(numbersIn(told)).toEqual(expect.arrayContaining([...range, facts.seed, facts.step, 12]));
    expect(numbersIn(formatExportAltText({ ...facts, step: 0 }))).toEqual([facts.seed, run.length]);
  });

  const over: ExportMetadata = {
    ...facts,
    length: space.length,
    span: [0, space.length],
    layers: arrows,
    selected: 4,
    axis: "vector",
  };
  const drawn = renderToString(
    <DiagramExport trace={space} presenter={(logicalClocks as Lab).presenter} metadata={over} />,
  );
  const bare = renderToString(
    <DiagramExport
      trace={space}
      presenter={(logicalClocks as Lab).presenter}
      metadata={{ ...over, layers: [], selected: undefined }}
    />,
  );
  const pathsOf = (html: string, of: string): readonly string[] =>
    [...html.matchAll(new RegExp(`class="${of}"><path class="layer-lines" d="([^"]+)"`, "g"))].map(
      (match) => match[1] ?? "",
    );

  it.each(arrows.map(({ layer }) => [layer.title, layer.line] as const))(
    "draws the layer “%s”, with a legend entry",
    (title, line) => {
      const [sample, ...bands] = pathsOf(drawn, `layer ${line}`);
      expect(sample?.split("M")).toHaveLength(2);
      const pairs = arrows.find(({ layer }) => layer.title === title)?.pairs.length ?? 0;
      // A line that crosses between bands is drawn as one segment in each.
      expect(bands.join("").split("M").length - 1).toBeGreaterThanOrEqual(pairs);
      expect(drawn).toContain(`>${title} (`);
      expect(pathsOf(bare, `layer ${line}`)).toEqual([]);
    },
  );

  it("draws the selected event's causal past and future, and the vector clocks on the axis", () => {
    expect([...drawn.matchAll(/class="cone (past|future)" d="M/g)].map((match) => match[1]).slice(0, 2)).toEqual([
      "past",
      "future",
    ]);
    expect([...drawn.matchAll(/class="cone past" d="M[^"]*Z"/g)].length).toBeGreaterThan(1);
    expect(drawn).toMatch(/>before[^<]* 5</);
    expect(bare).not.toContain("cone");
    expect(drawn).toContain(`>⟨${space.events[0]?.vector.join(" ")}⟩</text>`);
  });

  it("adds height for the legend, and wraps the legend to the available width", () => {
    const size = (given: ExportMetadata): ReturnType<typeof diagramExportSize> =>
      diagramExportSize({ trace: space, presenter: (logicalClocks as Lab).presenter, metadata: given });
    const few: ExportMetadata = { ...over, length: 6, span: [0, 6] };
    expect(size(few).height).toBeGreaterThan(size({ ...few, layers: [], selected: undefined }).height);
    const entries = arrows.map(({ layer }) => ({ sample: layer.line, text: layer.title }));
    for (const row of legendRows(entries, 240))
      expect(row.reduce((sum, entry) => sum + legendEntryWidth(entry), 0)).toBeLessThanOrEqual(240);
    expect(legendRows(entries, 240).flat()).toEqual(entries);
  });

  it("limits a long run to the 600 steps around the cursor", () => {
    expect(exportedStepRange(90, 40)).toEqual([0, 90]);
    expect(exportedStepRange(5000, 10)).toEqual([0, 600]);
    expect(exportedStepRange(5000, 2000)).toEqual([1700, 2300]);
    expect(exportedStepRange(5000, 4990)).toEqual([4400, 5000]);
  });
});

describe("exported comparison diagram", () => {
  const there = run.fork(20);
  for (let step = chooseBySeed(there); step && there.length < 70; step = chooseBySeed(there)) there.append(step);
  const side = (of: typeof run): RunComparison["here"] => ({
    trace: of,
    index: new RunIndex(lab.presenter).extend(of),
  });
  const comparison = new RunComparison(side(run), side(there)).extend();
  const metadata: ExportMetadata = {
    title: "A & B",
    seed: 7,
    off: [],
    settings: [],
    length: run.length,
    step: 5,
    span: [0, run.length],
    layers: [],
    axis: "physical",
    selected: 3,
  };
  const props: ComparisonProps = {
    comparison,
    presenter: lab.presenter,
    metadata,
    here: { trace: run, title: "one", layers: [] },
    there: { trace: there, title: "other", layers: [] },
  };
  const html = renderToString(<ComparisonPicture {...props} />);

  it("shows every step of both runs once, under the right heading and without a playhead", () => {
    const pictures = html.split(/class="picture-side"[^>]*>/).slice(1);
    const shown = (name: string): readonly number[] =>
      pictures
        .filter((part) => part.startsWith(name))
        .flatMap((part) => [...part.matchAll(/<title>(\d+)\. /g)].map((match) => Number(match[1])))
        .toSorted((a, b) => a - b);
    expect(shown("This run: one")).toEqual(run.events.map((_, index) => index + 1));
    expect(shown("Other run: other")).toEqual(there.events.map((_, index) => index + 1));
    expect(html).not.toContain("playhead");
    expect(comparisonSize(props).width).toBeLessThan(2100);
  });

  it("marks the divergence in text and with a line that starts below the axis", () => {
    expect(comparison.shared).toBeGreaterThanOrEqual(20);
    const texts = [...html.matchAll(/>([^<]+)<\/text>/g)].map(([, text = ""]) => numbersIn(text));
    expect(texts).toContainEqual([run.length, there.length, comparison.shared, metadata.seed]);
    expect(html).toContain(describeDivergence(comparison, lab.presenter).slice(0, 20));
    const lines = [...html.matchAll(/class="divergence" d="M(\d+) (\d+)V/g)].map((match) => match.slice(1).map(Number));
    expect(lines).toEqual([lines[0], lines[0]]);
    const [x, top] = lines[0]!;
    const xOf = (step: number): number => Number(new RegExp(`d="M([\\d.]+)[^"]*"><title>${step}\\. `).exec(html)?.[1]);
    expect(x).toBeGreaterThan(xOf(comparison.shared));
    expect(x).toBeLessThan(xOf(comparison.shared + 1));
    expect(top).toBeGreaterThan(Number(/<text x="[\d.]+" y="([\d.]+)">/.exec(html)?.[1]));
  });
});

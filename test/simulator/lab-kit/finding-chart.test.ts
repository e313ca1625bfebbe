import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import type { HeadlineWriter } from "#simulator/lab-kit/charts/chart-reader";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import { defineStudy } from "#simulator/lab-kit/charts/study";
import { findingRequest, sampleCurves } from "#simulator/lab-kit/charts/study-curves";
import { flattenMarks } from "#simulator/views/draw/marks";
import { orange, plainText, rich } from "#simulator/views/draw/rich-text";
import { valueFormat } from "#simulator/views/exhibits/value-format";

type Settings = { readonly hops: number; readonly link: string };
const over = { parameter: "hops", measure: "delay", by: "link", values: [1, 2, 4] } as const;

function open(headline: HeadlineWriter<Settings>, hops = 2) {
  const options = ["fast", "slow"].map((value) => ({ value, title: value }));
  const study = defineStudy<Settings>({
    id: "route",
    title: "Route",
    session: "s1",
    paper: "",
    summary: "",
    simplifications: [],
    guide: [],
    parameters: {
      hops: { kind: "integer", title: "Hops", help: "", min: 1, max: 9, initial: 2 },
      link: { kind: "choice", title: "Link", help: "", initial: "fast", options },
    },
    measures: {
      delay: { title: "Delay", unit: "ms", exact: true, of: (at) => at.hops * (at.link === "fast" ? 10.4 : 31.2) },
    },
    findings: { one: { title: "", claim: "", at: {}, over, headline, holds: () => true } },
  });
  const settings = { hops, link: "fast" };
  const request = findingRequest(study, { at: {}, over }, settings, 1);
  return { request, ...readChart(study, study.findings[0]!, runToEnd(sampleCurves(study, request)), settings) };
}

describe("a finding's chart", () => {
  const slower: HeadlineWriter<Settings> = ({ difference }) =>
    rich`${orange("Fast", { series: "fast" })}: ${difference({}, { hops: 1 })} more.`;

  it("subtracts the values as they are printed, and colours and marks only what the headline names", () => {
    const { headline, exhibit } = open(slower);
    expect(plainText(headline)).toBe("Fast: 11\u00A0ms more.");
    expect(exhibit.kind === "curves" && exhibit.lines.map(({ colour, marked }) => [colour, marked])).toEqual([
      ["orange", [1, 2]],
      [undefined, []],
    ]);
  });

  it("moves its cursor between the points drawn without asking for new samples", () => {
    const moved = open(slower, 4);
    expect(moved.request).toEqual(open(slower).request);
    expect(plainText(moved.headline)).toBe("Fast: 32\u00A0ms more.");
    const slider = flattenMarks(moved.draw({ width: 600, height: 500 })).find((mark) => mark.kind === "slider");
    expect([slider?.value, slider?.stops.map(({ value }) => value)]).toEqual([4, [1, 2, 4]]);
  });

  it("reads off the values if the headline declines, or needs a point that is not drawn", () => {
    for (const { headline } of [open(() => false), open(({ print }) => print({ hops: 3 }))])
      expect(plainText(headline)).toBe("Hops: 2. Delay: from 21\u00A0ms (fast) to 62\u00A0ms (slow).");
  });
});

it("prints a chart's values in one unit, rounded to what is known", () => {
  const print = (unit: string, scale: "linear" | "log", ...values: number[]): string =>
    values
      .map(valueFormat({ title: "", unit, scale }).value)
      .join("; ")
      .replaceAll("\u00A0", " ");
  expect(print("share of all", "linear", 0.175, 0.002, 0.996)).toBe("18 %; 0.2 %; 99.6 %");
  expect(print("probability", "log", 0.18, 8.07e-8)).toBe("1 in 5.6; 1 in 12 million");
  expect(print("messages", "linear", 2.97, 902.4, 12_345)).toBe("3; 902; 12,300");
});

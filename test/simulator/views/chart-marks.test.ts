// Chart drawing primitives: text layout, the check for illegible text, fitting into a space, and SVG files.
import { expect, it } from "vitest";
import { chartToSvg } from "#simulator/views/chart/chart-file";
import { isNarrow } from "#simulator/views/chart/chart-view";
import { fitChart } from "#simulator/views/chart/drawing";
import { group, text } from "#simulator/views/draw/marks";
import { plainText, red, rich } from "#simulator/views/draw/rich-text";
import { measureText, truncateText, wrapText } from "#simulator/views/draw/text-metrics";
import { findTextProblems } from "./text-problems";

it("wraps across spans, keeps their colours, and keeps a number with its unit", () => {
  const lines = wrapText(rich`It takes ${red("only 4 ms")}, or so.`, measureText("It takes only 4 "));
  expect(lines.map(plainText)).toEqual(["It takes only", "4 ms, or so."]);
  expect(lines.map((spans) => spans.find(({ colour }) => colour === "red")?.text)).toEqual(["only", "4 ms"]);
});

it("truncates a text to its width, and leaves one that fits", () => {
  const cut = truncateText("Fifteen regions worldwide", 80);
  expect(plainText(cut)).toBe("Fifteen regi…");
  expect(measureText(cut)).toBeLessThanOrEqual(80);
  expect(plainText(truncateText("Five", 80))).toBe("Five");
});

it("finds texts that are too small, clipped, overlapping or not a value, after their groups have moved them", () => {
  const marks = [
    text({ x: 0, y: 10 }, "fine"),
    group(text({ x: 0, y: 100 }, "shrunk"), { scale: 0.5 }),
    group(text({ x: 0, y: 10 }, "moved"), { x: 590 }),
    text({ x: 30, y: 14 }, "covering", { align: "middle" }),
    text({ x: 0, y: 10 }, "faded", { opacity: 0 }),
    text({ x: 0, y: 200 }, "NaN ms"),
  ];
  expect(findTextProblems(marks, { width: 600, height: 400 })).toEqual([
    "“shrunk” is 6.5 px high",
    "“moved” leaves the picture",
    "“covering” overlaps “fine”",
    "“NaN ms” is not a value",
  ]);
});

it("never lays out a picture in less than its minimum size, nor beyond its space", () => {
  for (let width = 120; width < 2000; width += 53)
    for (let height = 120; height < 1400; height += 47) {
      const { size, scale } = fitChart({ width, height }, true);
      expect(size.width).toBeGreaterThanOrEqual(328);
      expect(size.height).toBeGreaterThanOrEqual(isNarrow(size) ? 480 : 540);
      expect(Math.max(size.width * scale - width, size.height * scale - height)).toBeLessThan(2);
    }
});

it("writes typed text to a file as text", () => {
  const typed = '<b a="1">&\u0001';
  const svg = chartToSvg(
    {
      headline: rich`${red(typed)}`,
      description: typed,
      table: { columns: [], rows: [] },
      draw: () => text({ x: 0, y: 9 }, typed),
    },
    { size: { width: 400, height: 300 }, theme: "dark", title: typed, showsHeadline: true },
  );
  expect(svg.split("&#60;b a=&#34;1&#34;&#62;&#38;<")).toHaveLength(5);
});

// A cue may show only a part of a paper's figure.
import { expect, it } from "vitest";
import { parseSceneOptions } from "#reading/scenes/scene-syntax";

function parse(title: string) {
  const reports: string[] = [];
  return { options: parseSceneOptions(title, (message) => reports.push(message)), reports };
}

it("reads a crop's edges, before the description", () => {
  expect(parse("crop: 0 55 68 92; alt: Two graphs")).toEqual({
    options: { crop: { left: 0, top: 55, right: 68, bottom: 92 }, alt: "Two graphs" },
    reports: [],
  });
});

it.each(["", "0 0 50", "0 0 50 101", "50 0 50 100", "0 60 50 40", "0 0 half 100"])("ignores the crop “%s”", (edges) => {
  expect(parse(`crop: ${edges}`)).toEqual({ options: {}, reports: [expect.stringContaining("left, top, right")] });
});

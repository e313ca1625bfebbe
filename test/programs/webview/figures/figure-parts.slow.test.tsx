// Figures as rendered for an exported file.
import { render } from "preact-render-to-string";
import { describe, expect, it } from "vitest";
import { labs } from "#simulations/index";
import { isSafeSvg, findPictureSvg } from "#reading/render/printable";
import { ExportedFigure } from "#programs/webview/figures/figure-parts.tsx";
import type { FigureTarget } from "#programs/wire/run";

function draw({ view, ...target }: FigureTarget): string {
  const lab = labs.find(({ id }) => id === target.lab);
  if (!lab) throw new Error(`There is no simulation ${target.lab}.`);
  return render(<ExportedFigure lab={lab} target={target} view={view} width={640} />);
}

const target = { lab: "paxos", scenario: "one-president", moment: "promised" };

describe("a figure", () => {
  it("shows the scene, unless it asks for the space-time diagram", () => {
    const scene = draw(target);
    const diagram = draw({ ...target, view: "space-time" });
    expect(scene).toContain('class="scene"');
    expect(scene).not.toContain("Not to scale.");
    expect(diagram).toContain("Not to scale.");
    expect(diagram).not.toContain('class="scene"');
  });

  it("shows the end of the run if it names no step", () => {
    const whole = { lab: "paxos", scenario: "one-president" };
    expect(draw(whole)).toBe(draw({ ...whole, step: 999 }));
    expect(draw(whole)).not.toBe(draw({ ...whole, step: 0 }));
  });

  it("names its step in its text alternative", () => {
    expect(draw({ lab: "paxos", scenario: "one-president", step: 3 })).toMatch(/aria-label="3\. \S/);
  });

  it("is exported separately for each view of the same step", () => {
    const pictures = [
      { reference: target, svg: "scene" },
      { reference: { ...target, view: "space-time" as const }, svg: "diagram" },
    ];
    const paper = { session: "s2", readings: [], notes: [], pictures };
    expect(pictures.map(({ reference }) => findPictureSvg(paper, reference))).toEqual(["scene", "diagram"]);
  });

  it.each(labs.map(({ id }) => id))("of %s passes the export's SVG filter", (lab) => {
    expect(isSafeSvg(draw({ lab }))).toBe(true);
  });
});

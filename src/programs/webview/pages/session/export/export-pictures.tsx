// Renders a session's simulation figures as standalone SVG for export and print. They show the runs as the session
// specifies them, at a fixed width, regardless of what the user has changed on the page.
import { render } from "preact";
import { sum } from "#base/numbers";
import type { GuideScenes } from "#reading/model/scene";
import type { FigureTarget } from "#programs/wire/run";
import { isLabRenderable, loadLab } from "#programs/webview/player/code/lab-code";
import { figureViewOf, labTargetOf } from "#programs/webview/platform/clicks";
import { loadPlayers } from "#programs/webview/figures/load-players";
import { stillOfCue } from "#programs/webview/scenes/draw-stage";

/** In pixels: the width of a figure, and the height of the legend below a diagram. */
const figureWidth = 640;
const keyHeight = 16;
const svgNamespace = "http://www.w3.org/2000/svg";

interface ExportedPicture {
  readonly reference: FigureTarget;
  readonly svg: string;
}

export async function exportPictures(page: Element, story: GuideScenes): Promise<ExportedPicture[]> {
  const figures = [...page.querySelectorAll<HTMLElement>("figure.lab[data-lab]:not(.borrowed *)")].flatMap((figure) => {
    const target = labTargetOf(figure);
    const view = figureViewOf(figure);
    return target && isLabRenderable(target.lab) ? [{ figure, reference: { ...target, ...(view && { view }) } }] : [];
  });
  return Promise.all(
    figures.map(async ({ figure, reference }) => {
      const [lab, { ExportedFigure }] = await Promise.all([loadLab(reference.lab), loadPlayers()]);
      const container = document.createElement("div");
      const plain = <ExportedFigure lab={lab} target={reference} view={reference.view} width={figureWidth} />;
      render((await stillOfCue(figure, story)) ?? plain, container);
      const combined = joinSvgs([...container.querySelectorAll("svg")]);
      const key = container.querySelector(".still-key")?.textContent;
      if (key !== undefined) addKey(combined, key);
      render(null, container);
      return { reference, svg: new XMLSerializer().serializeToString(combined) };
    }),
  );
}

/** Joins the parts of a figure side by side, and concatenates their text alternatives. */
function joinSvgs(parts: readonly SVGSVGElement[]): SVGSVGElement {
  const sizes = (name: "width" | "height"): readonly number[] => parts.map((part) => Number(part.getAttribute(name)));
  const widths = sizes("width");
  const width = sum(widths);
  const height = Math.max(...sizes("height"));
  const combined = document.createElementNS(svgNamespace, "svg");
  const label = parts.flatMap((part) => part.getAttribute("aria-label") ?? []).join(" ");
  for (const [name, value] of Object.entries({
    class: "still",
    role: "img",
    "aria-label": label,
    width,
    height,
    viewBox: `0 0 ${width} ${height}`,
  }))
    combined.setAttribute(name, String(value));
  parts.forEach((part, index) => {
    const copy = part.cloneNode(true) as SVGSVGElement;
    copy.setAttribute("x", String(sum(widths.slice(0, index))));
    copy.removeAttribute("role");
    copy.removeAttribute("aria-label");
    copy.setAttribute("aria-hidden", "true");
    combined.append(copy);
  });
  return combined;
}

/** Draws the legend into the SVG. On the page, it is a separate paragraph below the figure. */
function addKey(picture: SVGSVGElement, key: string): void {
  const width = picture.getAttribute("width");
  const height = Number(picture.getAttribute("height")) + keyHeight;
  picture.setAttribute("height", String(height));
  picture.setAttribute("viewBox", `0 0 ${width} ${height}`);
  const text = document.createElementNS(svgNamespace, "text");
  for (const [name, value] of Object.entries({ class: "still-key", x: 4, y: height - 4 }))
    text.setAttribute(name, String(value));
  text.textContent = key;
  picture.append(text);
}

// A figure's preview, and the dock in which one figure can be pinned. Both the guide and the paper use them.
import { htmlElement, quietButton } from "../../platform/html-element";

/** Made of spans, because the guide inserts its cards into paragraphs. */
const header = (name: string, action: HTMLElement): HTMLElement =>
  htmlElement("span", { className: "figure-header" }, name, action);

export const figurePreview = (name: string, image: HTMLCanvasElement, pin: () => void): HTMLElement =>
  htmlElement("span", { className: "figure-preview" }, header(name, quietButton("Pin", pin)), image);

/** Docks a figure at the edge of the page, replacing any other. The stylesheet makes the page yield that space. */
export function pinFigure(name: string, image: HTMLCanvasElement, unpinned: () => void = () => {}): void {
  unpinFigure();
  const dock = htmlElement("aside", { className: "pinned-figure", tabIndex: 0, ariaLabel: `${name}, pinned` });
  const unpin = (): void => {
    unpinFigure();
    unpinned();
  };
  dock.append(header(name, quietButton("Unpin", unpin)), image);
  document.body.append(dock);
  document.body.classList.add("with-pinned-figure");
}

export function unpinFigure(): void {
  document.querySelector(".pinned-figure")?.remove();
  document.body.classList.remove("with-pinned-figure");
}

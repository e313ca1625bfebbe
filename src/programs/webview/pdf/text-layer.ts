// Adapts pdf.js's layer of invisible, selectable text, whose styling and layout cost more than drawing the page does.
import { AbortException } from "pdfjs-dist/legacy/build/pdf.mjs";
import { htmlElement } from "../platform/html-element";
import type { PageView } from "./page-view";

/** The pixels per PDF unit at which all text is laid out, as in paper.css. `moveLayers` scales the result. */
export const textScale = 2;

const adapted = new WeakSet<object>();
const linked = new WeakSet<object>();

/** Call this before a page's text is rendered. Rendering is then deferred until `untilSharp` resolves. */
export function adaptTextLayer(view: PageView, untilSharp: () => Promise<void>): void {
  const { textLayer, viewport } = view;
  if (!textLayer || adapted.has(textLayer)) return;
  adapted.add(textLayer);
  checkSelectionStyle();
  // At each change of scale, pdf.js would hide the text and lay it all out again.
  const render = textLayer.render.bind(textLayer);
  textLayer.render = async () => {
    await untilSharp();
    if (view.textLayer !== textLayer) throw new AbortException("The page has been discarded.");
    return render({ viewport: viewport.clone({ scale: textScale }) });
  };
  textLayer.hide = () => {};
  // See `linkAnnotationsToText`.
  if (textLayer.accessibilityManager) textLayer.accessibilityManager.enable = () => {};
  // The pages are one tab stop together.
  textLayer.div.removeAttribute("tabindex");
  skipIdleResets(textLayer.div);
}

let hasCheckedSelection = false;

/** Marks the document if words do not inherit their layer's `::selection`, as in Firefox and Safari. */
function checkSelectionStyle(): void {
  if (hasCheckedSelection) return;
  hasCheckedSelection = true;
  const word = htmlElement("span", {});
  const layer = document.body.appendChild(htmlElement("div", { className: "textLayer" }, word));
  const [own, inherited] = [layer, word].map((each) => getComputedStyle(each, "::selection").backgroundColor);
  layer.remove();
  document.documentElement.classList.toggle("no-selection-inheritance", own !== inherited);
}

/**
 * Lets pdf.js place a page's annotations among its words for screen readers. That sorts all words by their positions
 * on screen, so it waits until both layers are in the document, and is skipped on a page without annotations.
 */
export function linkAnnotationsToText({ textLayer, div }: PageView): void {
  const manager = textLayer?.accessibilityManager;
  if (!manager || !textLayer.div.isConnected || linked.has(textLayer) || !div.querySelector(".annotationLayer > *"))
    return;
  linked.add(textLayer);
  (Object.getPrototypeOf(manager) as typeof manager).enable.call(manager);
}

/**
 * Twice for every key, pdf.js resets each text layer: it appends the last child again, which lays out all of the text,
 * and removes a class. This skips both when they would change nothing.
 */
function skipIdleResets(layer: Element): void {
  layer.append = (...nodes) => {
    if (nodes.length !== 1 || nodes[0] !== layer.lastChild) Element.prototype.append.apply(layer, nodes);
  };
  layer.classList.remove = (...names) => names.forEach((name) => layer.classList.toggle(name, false));
}

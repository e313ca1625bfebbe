// The hover card of a simulation link: the name of the linked step and a still image of it. Showing the card loads the
// simulation's code, as a click would.
import { render } from "preact";
import { errorMessage } from "#base/errors";
import { htmlElement } from "../platform/html-element";
import { isLabRenderable, loadLab } from "../player/code/lab-code";
import { labTargetOf } from "../platform/clicks";
import { loadPlayers } from "./load-players";

/** Returns the card's content, or undefined if the link has no drawable simulation. */
export function labHoverCard(link: HTMLElement): Node | undefined {
  const target = labTargetOf(link);
  if (!target || !isLabRenderable(target.lab)) return undefined;
  const caption = htmlElement("span");
  const picture = htmlElement("span");
  const card = htmlElement("span", {}, caption, picture);
  render(<p class="facts">Loading…</p>, caption);
  const fill = async (): Promise<void> => {
    const [lab, { renderLabCaption, renderLabPreview }] = await Promise.all([loadLab(target.lab), loadPlayers()]);
    if (!card.isConnected) return;
    renderLabCaption(caption, lab, target);
    // A study's chart takes seconds to compute, so its card only states the finding.
    if (lab.kind !== "study") renderLabPreview(picture, lab, target);
  };
  fill().catch((error: unknown) => render(<p>{errorMessage(error)}</p>, caption));
  return card;
}

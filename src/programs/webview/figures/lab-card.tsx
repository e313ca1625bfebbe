// The hover card of a simulation link: the name of the linked step and a still image of it. Showing the card loads the
// simulation's code, as a click would.
import { type JSX, render } from "preact";
import { errorMessage } from "#base/errors";
import { describeLab, type LabDescription } from "#simulations/describe-lab";
import type { LabTarget } from "#programs/wire/run";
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
    const lab = await loadLab(target.lab);
    if (!card.isConnected) return;
    render(<Caption description={describeLab(lab)} target={target} />, caption);
    // A study's chart takes seconds to compute, so its card only states the finding.
    if (lab.kind === "study") return;
    const { renderLabPreview } = await loadPlayers();
    if (!card.isConnected) return;
    renderLabPreview(picture, lab, target);
  };
  fill().catch((error: unknown) => render(<p>{errorMessage(error)}</p>, caption));
  return card;
}

function Caption({
  description,
  target,
}: {
  readonly description: LabDescription;
  readonly target: LabTarget;
}): JSX.Element {
  const scenario = description.scenarios.find(({ id }) => id === target.scenario);
  const moment = scenario?.moments.find(({ id }) => id === target.moment);
  const [title = "", ...context] = [moment?.title, scenario?.title, description.title].filter(
    (name) => name !== undefined,
  );
  return (
    <>
      <p class="card-title">{title}</p>
      <p class="facts">{context.flatMap((name) => [<span key={name}>{name}</span>, " "])}</p>
      {description.kind === "study" && scenario && <p>{scenario.watch}</p>}
    </>
  );
}

// A separate bundle, loaded when a simulation is first previewed or drawn in the page.
import { type JSX, render } from "preact";
import { describeLab } from "#simulations/describe-lab";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { Lab } from "#simulator/lab-kit/lab";
import { PhraseView } from "#simulator/views/phrase-view.tsx";
import { StaticDiagram } from "#simulator/views/diagram/shapes-view.tsx";
import type { LabTarget } from "#programs/wire/run";
import { runIndexOf } from "../player/state/selectors";
import { headlineOf } from "../player/story/headline";
import { openFirstView } from "../player/state/opening";
import { recordingOf } from "../player/state/player-state";
import { stillAt } from "../player/story/keyframe-at";

export { ExportedFigure, StaticFigureView } from "./figure-parts";

/** Renders the names of `target` for a hover card. */
export function renderLabCaption(container: Element, lab: Lab | Study, target: LabTarget): void {
  const description = describeLab(lab);
  const scenario = description.scenarios.find(({ id }) => id === target.scenario);
  const moment = scenario?.moments.find(({ id }) => id === target.moment);
  const [title = "", ...context] = [moment?.title, scenario?.title, description.title].filter(
    (name) => name !== undefined,
  );
  render(
    <>
      <p class="card-title">{title}</p>
      <p class="facts">{context.flatMap((name) => [<span key={name}>{name}</span>, " "])}</p>
      {description.kind === "study" && scenario && <p>{scenario.watch}</p>}
    </>,
    container,
  );
}

/** Renders a hover card preview of what the simulation panel would first show for `target`. */
export function renderLabPreview(container: Element, lab: Lab, target: LabTarget): void {
  render(<Moment lab={lab} target={target} />, container);
}

/** A diagram needs more space than a card has, so it is laid out at this size and scaled down. */
const diagramSize = { width: 520, height: 420 };

function Moment({ lab, target }: { readonly lab: Lab; readonly target: LabTarget }): JSX.Element {
  const state = openFirstView(lab, target);
  const { presenter } = lab;
  const recording = recordingOf(state);
  const context = { presenter, tints: runIndexOf(recording, presenter).extend(recording).tints };
  const headline = headlineOf(state, presenter);
  return (
    <>
      <p>
        <PhraseView phrase={headline.phrase} context={context} />
      </p>
      <div class="card-still" inert>
        <StaticDiagram diagram={stillAt(state, { presenter, size: diagramSize })} tints={context.tints} />
      </div>
    </>
  );
}

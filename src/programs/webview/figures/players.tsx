// A separate bundle, loaded when a simulation is first previewed or drawn in the page.
import { type JSX, render } from "preact";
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

// Draws the overlays of the space-time diagram. Those after the playhead (the current step) are fainter.
import type { JSX } from "preact";
import type { RunTrace } from "../run-trace";
import { type ComputedLayer, layerPaths } from "./layers";
import type { DiagramGrid, SpaceTimeLayout } from "./space-time";

interface LayersProps {
  readonly layers: readonly ComputedLayer[];
  readonly trace: RunTrace;
  readonly layout: SpaceTimeLayout;
  readonly grid: DiagramGrid;
  readonly cursor: number;
}

export const LayersView = ({ layers, trace, layout, grid, cursor }: LayersProps): JSX.Element => (
  <>
    {layers.map((computed) => {
      const { done, ahead } = layerPaths(computed, trace, layout, grid, cursor);
      const strokes = ([lines, heads]: typeof done, phase: string): JSX.Element => (
        <g class={`layer ${computed.layer.line}${phase}`}>
          <path class="layer-lines" d={lines} />
          <path class="layer-heads" d={heads} />
        </g>
      );
      return (
        <>
          {strokes(ahead, " ahead")}
          {strokes(done, "")}
        </>
      );
    })}
  </>
);

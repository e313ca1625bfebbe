// Switches for the layers of the space-time diagram. A layer draws a relation between events, and its switch shows its
// line style.
import type { JSX } from "preact";
import type { ComputedLayer } from "#simulator/views/space-time/layers";
import { Button } from "../ui/button";
import type { PlayerState, StateProps } from "./state/player-state";
import { snapshotAtCursor, visibleTrace } from "./state/selectors";

/** Returns the enabled layers with their event pairs, for the visible part of the run. */
export function enabledLayers(state: PlayerState): readonly ComputedLayer[] {
  const on = (state.lab.layers?.(state.setup) ?? []).filter(({ id }) => state.layers.includes(id));
  const trace = visibleTrace(state);
  const run = { events: trace.events.slice(0, state.length), worlds: trace.worlds.slice(0, state.length + 1) };
  return on.map((layer) => ({ layer, pairs: layer.pairs(run) }));
}

export const toggleLayer = (state: PlayerState, id: string): PlayerState => ({
  ...state,
  layers: state.layers.includes(id) ? state.layers.filter((other) => other !== id) : [...state.layers, id],
});

/** Returns the help text of the layer that was enabled last. */
export const layerHelp = ({ lab, setup, layers }: PlayerState): string | undefined =>
  lab.layers?.(setup).find(({ id }) => id === layers.at(-1))?.help;

export function LayerSwitches({ state, setState }: StateProps): JSX.Element | null {
  const { reports } = snapshotAtCursor({ ...state, cursor: state.length }, state.lab.presenter);
  const isViolated = reports.some(({ status }) => status === "violated");
  const layers = (state.lab.layers?.(state.setup) ?? []).filter(({ needsViolation }) => isViolated || !needsViolation);
  if (layers.length === 0) return null;
  return (
    <div class="layer-switches" role="group" aria-label="Additional arrows in the diagram">
      {layers.map(({ id, sign, title, help, line }) => (
        <Button
          key={id}
          class="layer-switch"
          aria-pressed={state.layers.includes(id)}
          aria-label={`${title}, ${sign}`}
          title={help}
          onClick={() => setState((prev) => toggleLayer(prev, id))}
        >
          <svg class="layer-sample" width="24" height="10" viewBox="0 0 24 10" aria-hidden="true">
            <g class={`layer ${line}`}>
              <path class="layer-lines" d={line === "dashed" ? "M1 8Q10 1 17 5" : "M1 5H17"} />
              <path class="layer-heads" d="M24 5l-8 4v-8z" />
            </g>
          </svg>
          {title}
        </Button>
      ))}
    </div>
  );
}

// The layout of a pre-rendered poster. The build renders the player in it, and the live player keeps it until its pane
// is resized, so that nothing moves when the script takes over.
import { createContext } from "preact";
import type { Size } from "#simulator/views/draw/geometry";
import { fitDiagram } from "#simulator/views/diagram/scale";

interface FirstLayout {
  readonly playerWidth: number;
  readonly pane: Size;
  /** The size at which the diagram is laid out. It is scaled to fit the pane, and centred. */
  readonly diagram: Size;
}

export const FirstLayoutContext = createContext<FirstLayout | undefined>(undefined);

/** A pane of an unusual shape gets its own layout after all, rather than text that is much too small or large. */
const RELATIVE_SCALE_MIN = 0.85;
const RELATIVE_SCALE_MAX = 1.25;

/** Like `fitDiagram`, but prefers the first layout. */
export function fitDiagramToPane(pane: Size, first: FirstLayout | undefined): ReturnType<typeof fitDiagram> {
  const own = fitDiagram(pane);
  if (first?.pane.width !== pane.width || first.pane.height !== pane.height) return own;
  const scale = Math.min(pane.width / first.diagram.width, pane.height / first.diagram.height);
  const suits = scale >= RELATIVE_SCALE_MIN * own.scale && scale <= RELATIVE_SCALE_MAX * own.scale;
  return suits ? { size: first.diagram, scale } : own;
}

/** Measures the pre-rendered poster that is on screen, if there is one. */
export function measureFirstLayout(): FirstLayout | undefined {
  const pane = [...document.querySelectorAll("#first-paint .stage-pane")].find(({ clientWidth }) => clientWidth > 0);
  const box = pane?.querySelector("svg")?.viewBox.baseVal;
  return (
    pane &&
    box && {
      playerWidth: document.body.clientWidth,
      pane: { width: pane.clientWidth, height: pane.clientHeight },
      diagram: { width: box.width, height: box.height },
    }
  );
}

/** Returns the style that scales a stage to its pane, and centres it if it keeps the first layout. */
export function stageStyle(pane: Size, { size, scale }: ReturnType<typeof fitDiagram>, first: FirstLayout | undefined) {
  const margin = (side: keyof Size): string => `${(pane[side] - size[side] * scale) / 2}px`;
  return {
    "--scale": scale,
    translate: size === first?.diagram ? `${margin("width")} ${margin("height")}` : undefined,
  };
}

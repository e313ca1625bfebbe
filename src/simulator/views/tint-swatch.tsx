// An inline icon with the colour and shape (the *tint*) assigned to a value.
import type { JSX } from "preact";
import { markerPath, markerShapes, type PaletteEntry } from "./tint";

const paths = new Map(markerShapes.map((shape) => [shape, markerPath(shape, 0, 0, 4)]));

/** Hidden from screen readers, because the adjacent text gives the value. */
export const TintSwatch = ({ tint }: { readonly tint: PaletteEntry }): JSX.Element => (
  <svg class={`mark ${tint.className}`} viewBox="-6 -6 12 12" aria-hidden="true">
    <path d={paths.get(tint.shape)} />
  </svg>
);

// The colours of drawings, by name. A page takes their values from the theme (media/views/colours.css), and an SVG file
// from print-colours.ts.

/** The hues of a palette's tints, in order. */
export const tintHues = ["blue", "orange", "purple", "teal", "pink", "yellow", "slate", "sand"] as const;

export type Hue =
  | (typeof tintHues)[number]
  | "red"
  | "green"
  | "grey" // data of no interest
  | "faint" // guide lines
  | "muted" // secondary text
  | "ink" // ordinary text
  | "bright" // emphasised text
  | "paper"; // the background

/** A colour that is the same in every theme. Only illustrations use it, since a photo does not invert in the dark. */
export type FixedColour = `#${string}`;
export const isFixed = (colour: Colour): colour is FixedColour => typeof colour === "string" && colour.startsWith("#");

/** A hue, an opaque mixture of two, or a fixed colour. */
export type Colour = Hue | FixedColour | { readonly hue: Hue; readonly share: number; readonly base: Hue };

/** Mixes `share` of a hue, from 0 to 1, into `base`. */
export const mix = (hue: Hue, share: number, base: Hue): Colour => ({ hue, share, base });

/** Mixes a hue into the background. `pale("ink", 0.06)` is a card. */
export const pale = (hue: Hue, share: number): Colour => mix(hue, share, "paper");

/** Converts a colour to the value of an SVG attribute. */
export type ColourResolver = (colour: Colour) => string;

export const themeColour: ColourResolver = (colour) =>
  isFixed(colour)
    ? colour
    : typeof colour === "string"
      ? `var(--draw-${colour})`
      : `color-mix(in srgb, var(--draw-${colour.hue}) ${Math.round(colour.share * 100)}%, var(--draw-${colour.base}))`;

// The simulations' posters. The build draws the built-in ones (scripts/build/posters.mjs), and `own-labs.ts` a group's.

/** A standalone SVG document for each theme. */
export interface Poster {
  readonly light: string;
  readonly dark: string;
}

/** In pixels. */
export const posterSize = { width: 660, height: 412 } as const;

/** Returns the path of a poster within the assets. The preview is a PNG for chat apps. */
export const posterPath = (lab: string, variant: keyof Poster | "preview"): string =>
  `posters/${lab}${{ light: ".svg", dark: "-dark.svg", preview: ".png" }[variant]}`;

/** The product's icon, for a site that has no logo. */
export const iconPath = "posters/idsrg-icon.png";

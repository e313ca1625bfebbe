// The name and colour of each kind of page in the training text.
import type { Hue } from "../chart-kit";
import type { PageSource } from "./corpora";
import type { TracedScrap } from "./stitching";

export const pageSources: Readonly<Record<PageSource, { readonly title: string; readonly hue: Hue }>> = {
  notices: { title: "Harbour notices", hue: "blue" },
  clinic: { title: "Clinic letters", hue: "teal" },
  recipes: { title: "Recipes", hue: "orange" },
  letters: { title: "Letters home", hue: "purple" },
  welcome: { title: "Welcome sign", hue: "pink" },
  own: { title: "Your text", hue: "blue" },
};

const pageHues: readonly Hue[] = ["blue", "teal", "orange", "purple", "pink"];

/** A user's text has only one source, so its passages are coloured by page instead. */
export const hueOf = ({ page }: TracedScrap): Hue =>
  (page?.source === "own" ? pageHues[page.number % pageHues.length] : page && pageSources[page.source].hue) ?? "grey";

export const originOf = ({ page }: TracedScrap): string =>
  page ? `${pageSources[page.source].title}, p. ${page.number}` : "On no page";

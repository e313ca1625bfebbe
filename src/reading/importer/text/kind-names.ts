// Reads the cells of a column of types, such as "Blog post".
import type { ReadingKind } from "#reading/model/session";
import { stripMarkup } from "./plain";

const kindNames: readonly (readonly [ReadingKind, RegExp])[] = [
  ["paper", /^(?:(?:research |white ?)?paper|book|(?:book )?chapter)s?$/i],
  ["article", /^(?:(?:web )?article|blog(?: ?post)?|post|essay)s?$/i],
  ["lecture", /^(?:(?:conference )?talk|video|keynote|recorded lecture)s?$/i],
  ["podcast", /^podcasts?$/i],
  ["documentation", /^(?:docs?|documentation)$/i],
];

/** "Lecture" is missing, because in a course it describes the meeting and not its reading. */
export const kindNamed = (type: string): ReadingKind | undefined =>
  kindNames.find(([, names]) => names.test(stripMarkup(type)))?.[0];

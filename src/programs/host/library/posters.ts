// The simulations' posters, which the build draws, as pictures for the cards of "Start here" and the library.
import { guidePosterName } from "#reading/library-topics";
import { composePage, type ReaderRecord } from "#reading/path/compose-page";
import { outlineOf } from "#reading/path/outline";
import type { Poster } from "#programs/site/posters";
import type { SessionEntry } from "./catalogue";

/** By a simulation's id, or by `guidePosterName`. */
export type Posters = Readonly<Record<string, Poster>>;

/** Returns the simulation whose poster represents a session. Prefers that of the paper that the reader chose. */
export function posterLabOf({ session, labs }: SessionEntry, path: ReaderRecord, posters: Posters): string | undefined {
  const chosen = path.chosen && composePage(outlineOf(session), path).picture?.lab;
  return [chosen ?? "", ...labs.map(({ id }) => id)].find((id) => Object.hasOwn(posters, id));
}

/** Prefers a built-in guide's own poster to that of its simulation. */
export function posterNameOf(entry: SessionEntry, path: ReaderRecord, posters: Posters): string | undefined {
  const own = guidePosterName(entry.session.id);
  return entry.origin === "built-in" && Object.hasOwn(posters, own) ? own : posterLabOf(entry, path, posters);
}

/** Returns a poster as URLs, without its background, so that it suits any theme's cards. */
export const posterImages = ({ light, dark }: Poster): Poster => ({
  light: transparentImage(light),
  dark: transparentImage(dark),
});

const transparentImage = (svg: string): string =>
  `data:image/svg+xml,${encodeURIComponent(svg.replace(/^<rect width=[^>]*\/>$/m, ""))}`;

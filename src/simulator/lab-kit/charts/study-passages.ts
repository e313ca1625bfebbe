// A chart's lesson as an article: a passage for each frame that the reader has left, derived from their moves.
import { getOrInsert, memoize } from "#base/maps";
import type { LessonCard } from "#simulator/views/chart/drawing";
import type { Headline } from "#simulator/views/draw/rich-text";
import type { StudySettings } from "./study";
import type { StudyPicture } from "./study-picture";

type Picture = StudyPicture<StudySettings, unknown>;

export interface StudyPassage {
  /** The number of moves before its frame. */
  readonly at: number;
  readonly title: string;
  readonly paragraphs: readonly Headline[];
  /** The name of the move that left the frame. Undefined for a click in the picture that no button offered. */
  readonly label: string | undefined;
  /** The answers that were on offer, if the move was one of them. */
  readonly options?: readonly string[];
  readonly verdict?: LessonCard["verdict"];
}

/** Each passage is computed from the first move on, so a long game tells only this many of its latest moves. */
const PASSAGES_MAX = 40;

const knownPassages = memoize((_: Picture) => new Map<string, StudyPassage>());

export function studyPassagesOf(
  picture: Picture,
  settings: StudySettings,
  seed: number,
  moves: string,
): readonly StudyPassage[] {
  const passageAt = (at: number): StudyPassage => {
    const frameAt = (count: number): unknown => picture.compute(settings, seed, { text: moves.slice(0, count) });
    const data = frameAt(at);
    const { title = "", others = [], options = [], more = [] } = picture.card?.(data) ?? {};
    const offer = [picture.next?.(data), ...others, ...options].find((one) => one?.move === moves[at]);
    const passage = { at, title, paragraphs: [picture.headline(data), ...more], label: offer?.label };
    return offer && options.includes(offer)
      ? { ...passage, options: options.map(({ label }) => label), verdict: picture.card?.(frameAt(at + 1)).verdict }
      : passage;
  };
  return Array.from({ length: moves.length }, (_, at) => at)
    .slice(-PASSAGES_MAX)
    .map((at) =>
      getOrInsert(knownPassages(picture), JSON.stringify([settings, seed, moves.slice(0, at + 1)]), () =>
        passageAt(at),
      ),
    );
}

// Lets a passage move its clip. The slider overrules the text until the reader presses a phrase.
import { useLayoutEffect, useState } from "preact/hooks";
import { createStore, useStore } from "../platform/store";
import type { ReadingPlace } from "../follow/cursor";
import { type ClipPlayback, hasReached } from "../player/clip/clip-playback";
import { litPhrase, stateAt } from "./paced-picture";
import type { Pacing, PointedWord } from "./showing";

/** Stands in for the text beside a stage that has none. */
export const noText: Pacing = {
  place: createStore<ReadingPlace, never>({ phrase: Infinity }, (place) => place),
  word: createStore<PointedWord | undefined, never>(undefined, (word) => word),
  light: () => undefined,
  isAdvancing: createStore<boolean, never>(false, () => false),
  isPaused: false,
  pause: () => undefined,
  play: () => undefined,
  reportEnd: () => undefined,
};

export interface Paced {
  /** Whether the text sets the pace. */
  readonly isReading: boolean;
  /** Whether the reader has asked for the current step. */
  readonly isChosen: boolean;
  readonly isAdvancing: boolean;
  readonly pause: () => void;
  /** The names of the marks to light. */
  readonly lit: readonly string[];
  /** The states that phrases name. */
  readonly marked: readonly number[] | undefined;
}

export function usePacing(playback: ClipPlayback, pacing: Pacing | undefined): Paced {
  const { clip } = playback;
  const text = pacing ?? noText;
  const phrases = pacing && clip.staging.phrases;
  const place = useStore(text.place);
  const word = useStore(text.word);
  const isAdvancing = useStore(text.isAdvancing);
  const status = useStore(playback.status);
  const { state } = status;
  const [overruled, setOverruled] = useState(text.isPaused ? place : undefined);
  const isReading = phrases !== undefined && overruled !== place;
  // A clip without phrases keeps its own time, until the text sends it to its end.
  const isLed = isReading || (!phrases && place.phrase === 0 && overruled !== place);
  useLayoutEffect(() => void (isLed && playback.windTo(stateAt(clip, place))), [place]);
  useLayoutEffect(() => text.reportEnd(hasReached(status, clip.to), state), [status]);
  const current = litPhrase(clip, state, isReading ? place : undefined);
  useLayoutEffect(() => text.light(current), [current]);
  const { presenter } = clip.lab;
  const name = clip.run.model.nodes.find((node) => presenter.word(node) === word?.text);
  const pointed = name ?? (word?.isValue ? word.text : undefined);
  return {
    isReading,
    isChosen: isReading && place.isChosen === true,
    isAdvancing,
    pause: () => {
      text.pause();
      setOverruled(place);
    },
    lit: pointed === undefined ? (phrases?.[current]?.marks ?? []) : [pointed],
    marked: phrases?.flatMap((phrase) => phrase.state ?? []),
  };
}

// Holds a remark at a step of its walkthrough, and its picture at a phrase or at rest. Only the reader moves them.
import type { Remark } from "#reading/remarks/remark";
import type { Watches } from "#simulator/views/diagram/board/contract";
import type { ReadingPlace } from "../../follow/cursor";
import { createStore, type Store } from "../../platform/store";
import type { Pacing, PointedWord } from "../../stage/showing";

/** The place at which a picture shows the state that its remark describes. */
const REST = Infinity;

const storeOf = <State>(initial: State): Store<State, State> => createStore(initial, (_, next: State) => next);

export class RemarkPacing implements Pacing {
  readonly place = storeOf<ReadingPlace>({ phrase: REST });
  readonly word = storeOf<PointedWord | undefined>(undefined);
  readonly isAdvancing = storeOf(false);
  /** The values of the pictured state. */
  readonly watches = storeOf<Watches | undefined>(undefined);
  /** The phrase that the reader has led the picture to, or -1. */
  readonly current = storeOf(-1);
  /** The step of the walkthrough that is shown, from 1. The answer is step 0. */
  readonly walkthroughStep = storeOf(0);
  isPaused = false;
  /** The values of the picture at rest, once it has been shown. */
  restingWatches: Watches | undefined;
  #hasMoved = false;
  readonly #phraseCount: number;
  readonly #walkthrough: Remark["walkthrough"];
  /** The phrase to which the picture returns when the pointer leaves another. */
  #kept = REST;
  #pointed: number | undefined;

  constructor(phraseCount: number, walkthrough: Remark["walkthrough"] = []) {
    this.#phraseCount = phraseCount;
    this.#walkthrough = walkthrough;
  }

  /** Whether the reader is in the walkthrough, or has changed the picture by hand. */
  get isInUse(): boolean {
    return this.isPaused || this.walkthroughStep.state > 0;
  }

  /** Receives the values of the remark's own picture. */
  readonly report = (watches: Watches | undefined): void => {
    if (watches && !this.#hasMoved) this.restingWatches = watches;
    this.watches.dispatch(watches);
  };

  readonly light = (): void => undefined;

  readonly reportEnd = (): void => undefined;

  readonly pause = (): void => {
    this.isPaused = true;
    this.#hasMoved = true;
    this.current.dispatch(-1);
  };

  readonly play = (): void => this.#walkTo(0);

  /** Shows a phrase for as long as the pointer is on it, unless that would undo the reader's own changes. */
  point(phrase: number | undefined): void {
    if (phrase === this.#pointed || this.isPaused) return;
    this.#pointed = phrase;
    this.#show(phrase ?? this.#kept);
  }

  keep(phrase: number): void {
    this.#kept = phrase;
    this.#show(phrase);
  }

  /** Moves through the walkthrough or, without one, the phrases. The picture rests between the last and the first. */
  step(direction: 1 | -1): void {
    const steps = this.#walkthrough.length + 1;
    if (steps > 1) return this.#walkTo((this.walkthroughStep.state + direction + steps) % steps);
    const stops = this.#phraseCount + 1;
    const next = (Math.min(this.#kept, this.#phraseCount) + direction + stops) % stops;
    this.keep(next === this.#phraseCount ? REST : next);
  }

  #walkTo(step: number): void {
    this.walkthroughStep.dispatch(step);
    this.keep(this.#walkthrough[step - 1]?.phrase ?? REST);
  }

  #show(phrase: number): void {
    this.#hasMoved ||= phrase !== REST;
    this.isPaused = false;
    this.current.dispatch(phrase === REST ? -1 : phrase);
    this.place.dispatch({ phrase, isChosen: phrase !== REST });
  }
}

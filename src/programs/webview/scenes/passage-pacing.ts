// Connects a passage's cursor to its picture, and marks its phrases.
import type { Cursor, ReadingPlace } from "../follow/cursor";
import type { FollowEvent } from "../follow/state";
import { createStore } from "../platform/store";
import type { Pacing, PointedWord } from "../stage/showing";
import type { ScenePassage } from "./passages";

export class PassagePacing implements Pacing {
  readonly place = createStore<ReadingPlace, ReadingPlace>({ phrase: -1 }, (_, next) => next);
  readonly word = createStore<PointedWord | undefined, PointedWord | undefined>(undefined, (before, next) =>
    before?.text === next?.text ? before : next,
  );
  readonly isAdvancing = createStore<boolean, boolean>(false, (_, next) => next);
  readonly #at: string;
  readonly #phrases: readonly HTMLElement[];
  readonly #dispatch: (event: FollowEvent) => void;
  /** Undefined while the picture is off the stage. */
  #cursor: Cursor | undefined;

  constructor({ scene, phrases }: ScenePassage, dispatch: (event: FollowEvent) => void) {
    this.#at = scene.id;
    this.#phrases = phrases;
    this.#dispatch = dispatch;
  }

  get isPaused(): boolean {
    return this.#cursor?.mode === "paused";
  }

  get pausedAt(): number | undefined {
    return this.isPaused ? this.#cursor?.frame : undefined;
  }

  /** Without a cursor, the picture has left the stage. */
  draw(cursor: Cursor | undefined): void {
    if (!cursor) this.light(-1);
    this.#cursor = cursor;
    for (const [at, { classList }] of this.#phrases.entries()) {
      classList.toggle("is-staged", cursor !== undefined);
      classList.toggle("is-next", cursor?.isAdvancing === true && at === cursor.reached + 1);
    }
    if (!cursor) return;
    this.place.dispatch(cursor.place);
    this.isAdvancing.dispatch(cursor.isAdvancing);
  }

  readonly light = (index: number): void => {
    if (!this.#cursor) return;
    for (const [at, phrase] of this.#phrases.entries()) phrase.ariaCurrent = at === index ? "step" : null;
  };

  readonly play = (): void => this.#dispatch({ kind: "replayed", at: this.#at });

  readonly pause = (): void => void (this.isPaused || this.#dispatch({ kind: "paused", at: this.#at }));

  readonly reportEnd = (isAtEnd: boolean, frame?: number): void =>
    this.#dispatch({ kind: "reported", at: this.#at, isAtEnd, frame });
}

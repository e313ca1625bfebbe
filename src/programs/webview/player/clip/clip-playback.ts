// Moves through a clip at the pace of the text, the slider or the clip's own captions.
//
// A clip is fixed and cannot be inspected, so it needs none of the player's state. The player's own run may grow, or
// pause for a question, so it advances a beat at a time instead.
import { useLayoutEffect, useMemo } from "preact/hooks";
import { clamp, sum } from "#base/numbers";
import { captionOf, readingMsOf } from "#simulator/lab-kit/story/caption";
import { beatsOf, type Clip, stopAt, stopsOf } from "#simulator/lab-kit/story/clip";
import { lerp } from "#simulator/views/draw/geometry";
import { createStore, useStore } from "../../platform/store";
import { prefersReducedMotion } from "../../platform/reduced-motion";
import { startTicker } from "../../platform/ticker";

export interface PlaybackStatus {
  /** The state that the picture shows, or is moving to. */
  readonly state: number;
  readonly isMoving: boolean;
  readonly isPlaying: boolean;
}

/** However far the text has gone on, the picture catches up in this time. It animates only the last few beats. */
const FORWARD_MS = 850;
const BACK_MS = 300;
const ANIMATED_BEATS_MAX = 2;

/** The player allows time for a reason under each caption, which the stage omits. A long clip is faster still. */
const PACE_MIN = 1.3;
const PACE_MAX = 2.2;
const UNHURRIED_PACE_MAX = 1.4;
const CLIP_MS = 14_000;
/** While playing, a beat moves for this long at normal speed, and then rests until its caption has been read. */
const MOTION_MS = 1900;

/** Returns each beat's duration at normal speed, up to the stop `last`, and the pace at which the clip plays them. */
function timingOf(clip: Clip, last: number, isUnhurried: boolean): { durations: readonly number[]; pace: number } {
  const { presenter } = clip.lab;
  const times = beatsOf(clip).map((beat) => readingMsOf(captionOf(clip, beat, presenter), presenter));
  return {
    durations: times
      .slice(0, last)
      .map((ms, at) => (at + 1 === last && !isUnhurried ? MOTION_MS : Math.max(ms, MOTION_MS))),
    pace: clamp(sum(times) / CLIP_MS, PACE_MIN, isUnhurried ? UNHURRIED_PACE_MAX : PACE_MAX),
  };
}

export function playingSeconds(clip: Clip): number {
  const { durations, pace } = timingOf(clip, beatsOf(clip).length, false);
  return Math.round(sum(durations) / pace / 1000);
}

export class ClipPlayback {
  readonly clip: Clip;
  readonly stops: readonly number[];
  /** The position on the clip's reel, which changes on every frame. */
  readonly position;
  readonly status;
  /** Multiplies the pace of playing, with immediate effect. */
  speed = 1;
  readonly #isUnhurried: boolean;
  #stopTicker: (() => void) | undefined;

  /** An unhurried clip is hardly faster for being long, and does not end until its last caption has been read. */
  constructor(clip: Clip, state: number, { isUnhurried = false } = {}) {
    this.clip = clip;
    this.#isUnhurried = isUnhurried;
    this.stops = stopsOf(clip);
    const stop = stopAt(this.clip, state);
    this.position = createStore<number, number>(stop, (_, next) => next);
    this.status = createStore<PlaybackStatus, PlaybackStatus>(this.#statusAt(stop), (_, next) => next);
  }

  /** Shows a state at once. */
  jumpTo(state: number): void {
    this.cancel();
    this.#rest(stopAt(this.clip, state));
  }

  /** Moves to a state within a second. */
  windTo(state: number): void {
    const goal = stopAt(this.clip, state);
    const from = clamp(this.position.state, goal - ANIMATED_BEATS_MAX, goal + 1);
    if (from === goal || prefersReducedMotion()) return this.jumpTo(state);
    this.status.dispatch({ ...this.#statusAt(goal), isMoving: true });
    const place = (share: number): void => this.position.dispatch(lerp(from, goal, share));
    this.#animate(from < goal ? FORWARD_MS : BACK_MS, place, () => this.#rest(goal));
  }

  /** Plays on to a state, leaving time to read each caption. */
  play(until = this.clip.to): void {
    const { durations, pace } = timingOf(this.clip, stopAt(this.clip, until), this.#isUnhurried);
    const playFrom = (stop: number): void => {
      const ms = durations[stop];
      if (ms === undefined) return this.#rest(stop);
      const isStill = prefersReducedMotion();
      const place = (share: number): void =>
        this.position.dispatch(stop + (isStill ? 1 : Math.min((share * ms) / MOTION_MS, 1)));
      this.status.dispatch({ ...this.#statusAt(stop + 1), isMoving: true, isPlaying: true });
      this.#animate(ms / pace, place, () => playFrom(stop + 1));
    };
    this.cancel();
    playFrom(Math.floor(this.position.state));
  }

  /** Pauses at the end of the current beat, or else plays. At the clip's end, it plays from the start. */
  toggle(): void {
    const { state, isPlaying } = this.status.state;
    if (isPlaying) return this.windTo(state);
    if (state === this.clip.to) this.jumpTo(this.clip.from);
    this.play();
  }

  /** Moves forwards or backwards by one beat. */
  step(direction: 1 | -1): void {
    const { state } = this.status.state;
    this.windTo(this.stops[stopAt(this.clip, state) + direction] ?? state);
  }

  cancel(): void {
    this.#stopTicker?.();
  }

  #statusAt(stop: number): PlaybackStatus {
    return { state: this.stops[stop] ?? this.clip.to, isMoving: false, isPlaying: false };
  }

  #rest(stop: number): void {
    this.position.dispatch(stop);
    this.status.dispatch(this.#statusAt(stop));
  }

  #animate(ms: number, place: (share: number) => void, done: () => void): void {
    this.cancel();
    let elapsed = 0;
    this.#stopTicker = startTicker((frameMs) => {
      elapsed += frameMs * (this.status.state.isPlaying ? this.speed : 1);
      if (elapsed < ms) place(elapsed / ms);
      else done();
      return elapsed < ms;
    });
  }
}

/** Plays up to state `to` for as long as the calling component is mounted. */
export function usePlaying(playback: ClipPlayback, to?: number): PlaybackStatus {
  useLayoutEffect(() => {
    playback.play(to);
    return () => playback.cancel();
  }, [playback]);
  return useStore(playback.status);
}

/** A clip opens in state `from`, and plays until state `to`. With reduced motion, it opens there instead. */
export function useClipPlayback(clip: Clip, from = clip.from, to = clip.to): readonly [ClipPlayback, PlaybackStatus] {
  const playback = useMemo(() => new ClipPlayback(clip, prefersReducedMotion() ? to : from), [clip]);
  return [playback, usePlaying(playback, to)];
}

export const hasReached = ({ state, isMoving }: PlaybackStatus, goal: number): boolean =>
  state > goal || (state === goal && !isMoving);

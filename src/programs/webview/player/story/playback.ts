// Plays a run one beat at a time. A beat is the group of steps that one caption describes. The cursor (the current
// position in the run) moves to the end of a beat as soon as the beat begins, so the caption describes the animation
// while it plays.
import { clamp } from "#base/numbers";
import { explainViolation } from "#simulator/lab-kit/story/explain-violation";
import { readingMsOf } from "#simulator/lab-kit/story/caption";
import { beatAt } from "#simulator/lab-kit/story/story";
import { beatsBefore } from "#simulator/lab-kit/story/clip";
import { BEAT_EVENTS_MAX } from "#simulator/views/diagram/beats";
import { isAtStoryEnd } from "../conclusion";
import { animateMove, animationOf, finishAnimation, play } from "../state/animation";
import { isRunOver, nextSeededStep, seek, stepForward } from "../state/moves";
import { isPlaying, pause } from "../state/playback";
import { isInspecting, type PlayerState, recordingOf, pastPoster, storyIn } from "../state/player-state";
import { headlineOf } from "./headline";
import { beatAtCursor, comingPause, nextPause, showsPoster, skippedTail, storyOf } from "./story";

/** Returns how long the first state is shown before the first beat, which is long enough to read its headline. */
export function openingMs(state: PlayerState): number {
  const { presenter } = state.lab;
  const headline = headlineOf(state, presenter).phrase;
  return readingMsOf({ headline, detail: [], reason: [], keyTitle: undefined }, presenter);
}

/** Plays the run again from its start. */
export const replay = (state: PlayerState): PlayerState =>
  play({ ...seek(state, 0), selected: undefined }, storyIn(state)?.found && state.length);

/** Starts the next beat. Playback stops after it if it ends at a pause, or at its `until` or else at a violation. */
export function playBeat(state: PlayerState): PlayerState {
  const { cursor } = state;
  const stepped = cursor < recordingOf(state).length ? stepForward(state) : withRestOfWave(stepForward(state), cursor);
  if (stepped.cursor === cursor) return pause(stepped);
  const tail = skippedTail(state);
  if (cursor >= tail.from && cursor < tail.to) return pause(seek(state, tail.to));
  const whole = beatAt(storyOf(stepped), cursor);
  const next = seek(stepped, whole?.to ?? stepped.cursor);
  const told = { ...whole, from: cursor, to: next.cursor };
  const animated = { ...pastPoster(next), told, animation: { ...told, isPaced: isPlaying(state) } };
  const until = state.playback.kind === "playing" ? state.playback.until : undefined;
  const stopsAtViolation = until === undefined && storyOf(next).violations.includes(next.cursor);
  const stops =
    next.cursor >= (until ?? Infinity) ||
    comingPause(next) !== undefined ||
    stopsAtViolation ||
    isAtStoryEnd(next) ||
    isRunOver(next);
  return stops ? pause(animated) : animated;
}

/** After step `first` has been appended, also appends the deliveries that are animated together with it (a "wave"). */
function withRestOfWave(state: PlayerState, first: number): PlayerState {
  const run = recordingOf(state);
  const event = run.events[first];
  const packets = run.worlds[first]?.packets ?? [];
  if (event?.action.type !== "deliver" || !event.packet) return state;
  const termOf = (message: unknown): string => state.lab.presenter.message(message).term;
  const term = termOf(event.packet.message);
  const wave = packets.filter(({ message }) => termOf(message) === term).map(({ id }) => id);
  while (run.length < first + BEAT_EVENTS_MAX) {
    const step = nextSeededStep(run);
    if (step?.action.type !== "deliver" || !wave.includes(step.action.packet)) break;
    run.append(step);
  }
  return { ...state, length: run.length };
}

/** Returns whether a question or the conclusion will appear when the current beat is over. */
const isAboutToPause = (state: PlayerState): boolean =>
  animationOf(state) !== undefined && !isPlaying(state) && comingPause(state) !== undefined;

/** Returns whether Next is enabled. It is disabled at the conclusion, so that an extra click cannot dismiss it. */
export function hasNext(state: PlayerState): boolean {
  if (isPlaying(state) || isAboutToPause(state)) return true;
  if (comingPause(state)?.kind === "outcome") return !isRunOver(state);
  const endsFoundRun = storyIn(state)?.found !== undefined && state.cursor === state.length;
  return !(comingPause(state) ?? (endsFoundRun || isAtStoryEnd(state) || isRunOver(state)));
}

/**
 * Plays to the next key step, violation or end of the run. Jumps there if `jumps` is set or the run is already playing.
 */
export function playToNextPause(state: PlayerState, jumps: boolean): PlayerState {
  if (isAboutToPause(state)) return finishAnimation(state);
  if (!hasNext(state)) return state;
  const stop = nextPause(state);
  if (isPlaying(state) || (jumps && stop > state.cursor)) return pause(finishAnimation(seek(state, stop)));
  return play(state, stop > state.cursor ? stop : undefined);
}

/** Advances by one beat or, while the user inspects the run, by one step. */
export function stepOn(state: PlayerState): PlayerState {
  if (showsPoster(state)) return pastPoster(state);
  if (isInspecting(state)) return animateMove(pause(state), stepForward);
  return isAboutToPause(state) ? finishAnimation(state) : playBeat(pause(state));
}

export function stepBack(state: PlayerState): PlayerState {
  const { cursor } = state;
  if (isInspecting(state)) return pause(seek(state, cursor - 1));
  const tail = skippedTail(state);
  const beat = beatAtCursor(state);
  return pause(seek(state, cursor > tail.from && cursor <= tail.to ? tail.from : (beat?.from ?? 0)));
}

/** The least and the most beats of a failing run that are played. */
const LEAD_IN_MIN = 2;
const LEAD_IN_MAX = 6;

/** Returns the state from which to play a run that fails: just before the last step that the missing rule changes. */
export function leadIn(state: PlayerState): number {
  const { lab, setup, length } = state;
  const rule = [...lab.rules, ...lab.proposals].find(({ id }) => setup.off.includes(id));
  const steps = rule && explainViolation(recordingOf(state), rule, lab.presenter)?.steps;
  const decisive = steps?.findLast(({ missed }) => missed)?.step ?? 0;
  const earliest = beatsBefore(storyOf(state), length, LEAD_IN_MAX);
  const latest = beatsBefore(storyOf(state), length, LEAD_IN_MIN);
  return clamp(beatsBefore(storyOf(state), decisive, 1), earliest, latest);
}

/**
 * Rewinds a run that the checker has just found, and plays it to its last step. With `jumps`, stays at that step
 * instead.
 */
export const playFinding = (state: PlayerState, jumps: boolean): PlayerState =>
  !storyIn(state)?.found || jumps ? state : play(seek(state, leadIn(state)), state.length);

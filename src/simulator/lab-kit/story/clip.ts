// A *clip* is a stretch of a narrated run, as a guide's stage plays it. The page, the terminal and the tests all get
// their captions from here.
import { memoize } from "#base/maps";
import type { Phrase } from "#simulator/kernel/phrase";
import type { TraceEvent } from "#simulator/kernel/trace";
import { formatPhrase } from "#simulator/views/presenter";
import type { Beat } from "#simulator/views/diagram/beats";
import { sharePredicate } from "#simulator/views/shared-subject";
import { captionOf } from "./caption";
import { firstDeviation } from "./conclusion";
import { endingOf, sentenceOf } from "./ending";
import { maskOf } from "./staged-keyframe";
import { stepSummaryOf } from "./step-summary";
import { beatAt, beatLeadingTo, lapse, type ScenarioRun, type Staging, type Story, tellRun } from "./story";
import { violationAt } from "./subjects";

export interface Clip extends Story {
  /** The states at which playing starts and ends. */
  readonly from: number;
  readonly to: number;
  readonly staging: Staging;
}

/** More beats than this between two marked steps are fast-forwarded, except for the last few. */
const ROUTINE_BEATS_MAX = 9;
const BEATS_KEPT = 3;

export function clipOf(played: ScenarioRun, from: number, to: number, staging: Staging = {}): Clip {
  const { decision, restsAt = to, phrases = [] } = staging;
  // The titles of key steps describe only the scenario's own steps.
  const ownSteps = firstDeviation(played, played.run.length);
  const tell = (stops: readonly number[]): Clip => {
    const story = tellRun(played, { hasKeySteps: ownSteps >= 0, abridgedUpTo: decision?.at ? 0 : ownSteps, stops });
    return {
      ...story,
      keySteps: new Map([...story.keySteps].filter(([at]) => at <= ownSteps)),
      from,
      to,
      staging: { ...staging, restsAt },
    };
  };
  const required = [
    from,
    to,
    restsAt,
    ...phrases.flatMap(({ state }) => state ?? []),
    ...(decision ? [Math.max(decision.at - 1, 0), decision.at] : []),
  ];
  const plain = tell(required);
  const nodeAt = (state: number): string | undefined => played.run.events[state - 1]?.node;
  const decider = decision && (decision.idle ?? nodeAt(decision.at));
  const isShort = beatsOf(plain).length <= SHORT_BEATS_MAX;
  // However long a pair is, it tells every reply of the node whose decision differs.
  const replies =
    isShort || decider ? untoldReplies(plain).filter((state) => isShort || nodeAt(state) === decider) : [];
  const clip = replies.length > 0 ? tell([...required, ...replies]) : plain;
  const beats = beatsOf(clip);
  const lapses = clip.cuts.flatMap((cut, at) => {
    const between = beats.filter((beat) => beat.from >= cut && beat.to <= (clip.cuts[at + 1] ?? 0));
    const end = between.length > ROUTINE_BEATS_MAX ? between.at(-BEATS_KEPT)?.from : undefined;
    return end === undefined ? [] : [lapse(cut, end)];
  });
  return { ...clip, lapses: [...lapses, ...clip.lapses] };
}

/** A clip with at most this many beats has time to caption each different reply. */
const SHORT_BEATS_MAX = 6;

/** Returns the state after each reply that its beat's caption would pass over, such as a refusal among votes. */
function untoldReplies(clip: Clip): readonly number[] {
  const { run, lab } = clip;
  const summaryOf = (event: TraceEvent): Phrase => stepSummaryOf(clip, event, lab.presenter).phrase;
  return beatsOf(clip).flatMap(({ from, to, summary }) => {
    const replies = summary === undefined ? run.events.slice(from, to).filter(({ sent }) => sent.length > 0) : [];
    return replies.flatMap((event, at) => {
      const next = replies[at + 1];
      return next && !sharePredicate(summaryOf(event), summaryOf(next)) ? [event.index + 1] : [];
    });
  });
}

export const beatsOf = memoize((clip: Clip): readonly Beat[] => {
  const beats: Beat[] = [];
  for (let beat = beatAt(clip, clip.from); beat && beat.from < clip.to; beat = beatAt(clip, beat.to))
    beats.push({ ...beat, from: Math.max(beat.from, clip.from) });
  return beats;
});

/** Returns the states at which a clip can rest: its first, and the one after each beat. */
export const stopsOf = (clip: Clip): readonly number[] => [clip.from, ...beatsOf(clip).map(({ to }) => to)];

/** Returns the number of a clip's beats that have been played in a state. */
export const stopAt = (clip: Clip, state: number): number => beatsOf(clip).filter(({ to }) => to <= state).length;

/** Returns the state that lies `count` beats before another, or the first state. */
export const beatsBefore = (story: Story, state: number, count: number): number =>
  count === 0 ? state : beatsBefore(story, beatLeadingTo(story, state)?.from ?? 0, count - 1);

/** Returns a beat's caption in one line. It is empty if it would tell of something that is hidden. */
export function lineOf(clip: Clip, beat: Beat): string {
  const { presenter } = clip.lab;
  const { headline, cast } = captionOf(clip, beat, presenter);
  const line = formatPhrase(headline, presenter);
  const mask = maskOf(clip);
  return mask && (mask.hidesText(line) || mask.hidesId(cast.lead.node ?? "")) ? "" : line;
}

/** Returns the state that a clip shows while nothing moves it. Only a remark rests before its end. */
export const restOf = ({ staging, to }: Clip): number => staging.restsAt ?? to;

/** Returns the caption of the beat that led to a state. The first state has none, unless a remark rests there early. */
export function captionAt(clip: Clip, state: number): string {
  const isEarlyRest = state === restOf(clip) && state < clip.to;
  const beat = beatsOf(clip).find(({ to }) => to === state) ?? (isEarlyRest ? beatLeadingTo(clip, state) : undefined);
  return beat ? lineOf(clip, beat) : "";
}

/** Names the guarantee that a clip ends by violating, unless a question hides it. */
export function violationLine(clip: Clip): string | undefined {
  const { presenter } = clip.lab;
  const report = clip.staging.hidden ? undefined : violationAt(clip, clip.to, presenter);
  return report && formatPhrase(report.violation, presenter);
}

/** Describes a clip's outcome for its people, or else says which guarantee it violates. */
export function endingLine(clip: Clip): string | undefined {
  const sentences = endingOf(clip).map((one) => `${sentenceOf(one)}.`);
  return sentences.length > 0 ? sentences.join(" ") : violationLine(clip);
}

/**
 * Returns the state at which a run can wait without giving away how it ends at `to`. That is its first key step, unless
 * there is no later one or a violation comes first. Otherwise it is the initial state.
 */
export function setUpOf(played: ScenarioRun, to: number): number {
  const { keySteps, violations } = tellRun(played);
  const [first = 0, second = Infinity] = [...keySteps.keys()].toSorted((one, other) => one - other);
  return second <= to && violations.every((at) => at > first) ? first : 0;
}

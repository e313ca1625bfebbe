// Chooses the diagrams and animations for a narrated run (`story.ts`). A *beat* is a group of steps under one caption,
// and a *keyframe* is the diagram at the end of a beat, with that beat's messages and callout.
import { getOrInsert } from "#base/maps";
import type { Presenter } from "#simulator/views/presenter";
import { type DiagramAnimation, timeLapse } from "#simulator/views/diagram/animation";
import { animateBeat } from "#simulator/views/diagram/beat-animation";
import type { Beat } from "#simulator/views/diagram/beats";
import type { Size } from "#simulator/views/draw/geometry";
import type { Diagram } from "#simulator/views/diagram/diagram";
import { composeKeyframe, type Keyframe } from "#simulator/views/diagram/keyframe";
import type { Focus } from "#simulator/views/diagram/staging";
import { withTimers } from "#simulator/views/diagram/timers";
import { type SceneOptions, diagramOfRun } from "./diagram-of-run";
import { captionOf, readingMsOf } from "./caption";
import { stagedKeyframe } from "./staged-keyframe";
import { beatLeadingTo, plainBeatAt, type Story } from "./story";
import { deadEndFocus, keyStepFocus, violationFocus } from "./subjects";

export interface Framing extends SceneOptions {
  readonly presenter: Presenter;
  readonly size: Size;
  readonly showsLegend: boolean;
  /** Whether every message and timer stays visible, so that the user can act on it. */
  readonly showsAll?: boolean;
  /** Whether to hide a key step's callout, because a question is being shown. */
  readonly hidesFocus?: boolean;
  /** The id of the message whose delivery the unanswered question is about. */
  readonly awaited?: number | undefined;
}

function diagramIn(
  story: Story,
  cursor: number,
  { size, presenter, asking, asked, focus, live = false }: Framing,
): Diagram {
  return diagramOfRun({ ...story, cursor }, size, { presenter, asking: asking === true, asked, focus, live });
}

/** Returns the keyframe at the end of a beat, or that of the initial state if there is no beat. */
export function beatKeyframe(story: Story, beat: Beat | undefined, framing: Framing): Keyframe {
  if (story.staging) return stagedKeyframe(story, beat, framing);
  const { presenter, showsLegend, showsAll = false, awaited } = framing;
  const cursor = beat?.to ?? 0;
  const diagram = diagramIn(story, cursor, framing);
  const caption = beat && captionOf(story, beat, presenter);
  const before = (): Diagram => diagramIn(story, caption?.cast.events[0]?.index ?? 0, framing);
  const focus =
    violationFocus(story, cursor, diagram, presenter) ??
    (caption && !framing.hidesFocus ? keyStepFocus(story, cursor, caption, before, presenter) : undefined);
  const timed = focus?.tone === "violation" ? diagram : withTimers(diagram, story.run, cursor, showsAll);
  const direction = {
    // While a question is shown, the previous beat's messages are no longer highlighted.
    cast: awaited === undefined ? caption?.cast : undefined,
    labelled: awaited === undefined ? [] : [awaited],
    focus,
    showsStrays: showsAll || !focus,
    showsOwnCallout: !framing.hidesFocus,
    showsLegend: showsLegend && cursor > 0,
    // If the diagram has its own callout, hide delivered messages, which would distract from it.
    omits: focus && diagram.hasCallout && !showsAll ? "arrived" : undefined,
  } as const;
  return composeKeyframe(timed, direction, presenter);
}

/** Returns the diagram shown with the scenario's conclusion or, if `deadEnd` is set, with a liveness violation. */
export function closingKeyframe(story: Story, cursor: number, framing: Framing, deadEnd = false): Keyframe {
  const { presenter, showsLegend, showsAll = false } = framing;
  const focus = deadEnd ? deadEndFocus(story, cursor) : undefined;
  return composeKeyframe(diagramIn(story, cursor, framing), { focus, showsStrays: showsAll, showsLegend }, presenter);
}

/** Returns the diagram for a scenario's preview image, after `cursor` steps. */
export function posterKeyframe(story: Story, cursor: number, framing: Framing): Keyframe {
  const diagram = diagramIn(story, cursor, framing);
  const { spotlight } = story.scenario;
  // The picture's own callout might answer the poster's question.
  const bare = { showsStrays: false, showsLegend: false, showsOwnCallout: false };
  if (spotlight) {
    const { on, text } = spotlight;
    const focus: Focus = { tone: "key", shapes: [on], callout: text, nodes: [], actor: undefined, before: diagram };
    const described = { ...diagram, description: `${diagram.description} ${text}` };
    return composeKeyframe(described, { ...bare, focus }, framing.presenter);
  }
  const beat = beatLeadingTo(story, cursor);
  const cast = beat && captionOf(story, beat, framing.presenter).cast;
  return composeKeyframe(diagram, { ...bare, cast, omits: framing.asking ? "arrived" : "all" }, framing.presenter);
}

/** A fast-forwarded stretch shows at most this many of its beats, each for at least this many milliseconds. */
const LAPSE_BEATS_MAX = 4;
const LAPSE_BEAT_MS = 900;

/** Animates a beat between the keyframes at its two ends, by default for as long as its caption takes to read. */
export function beatMotion(
  story: Story,
  beat: Beat,
  [from, to]: readonly [Keyframe, Keyframe],
  framing: Framing,
  readingMs = readingMsOf(captionOf(story, beat, framing.presenter), framing.presenter),
): DiagramAnimation {
  const { events } = story.run;
  if (beat.summary === undefined) return animateBeat(from, to, events.slice(beat.from, beat.to), readingMs);
  const samples = Array.from({ length: LAPSE_BEATS_MAX }, (_, at) =>
    plainBeatAt(story, beat.from + Math.ceil(((at + 1) * (beat.to - beat.from)) / LAPSE_BEATS_MAX) - 1),
  );
  const parts = [...new Set(samples)].filter((part) => part !== undefined);
  const keyframes = new Map([
    [-1, from],
    [parts.length - 1, to],
  ]);
  const keyframeAfter = (index: number): Keyframe =>
    getOrInsert(keyframes, index, () => beatKeyframe(story, parts[index], framing));
  const partAt = (index: number): DiagramAnimation =>
    animateBeat(keyframeAfter(index - 1), keyframeAfter(index), events.slice(parts[index]?.from, parts[index]?.to), 0);
  return timeLapse(parts.length, partAt, Math.max(readingMs, parts.length * LAPSE_BEAT_MS));
}

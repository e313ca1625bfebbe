// Chooses the diagrams and animations for a narrated run (`story.ts`). A *beat* is a group of steps under one caption,
// and a *shot* is the diagram at the end of a beat, with that beat's messages and callout.
import { getOrInsert } from "../../base/maps";
import type { Presenter } from "../../views/presenter";
import { type SceneAnimation, timeLapse } from "../../views/scene/animation";
import { animateBeat } from "../../views/scene/beat-animation";
import type { Beat } from "../../views/scene/beats";
import type { Size } from "../../views/draw/geometry";
import type { Scene } from "../../views/scene/scene";
import { composeShot, type Shot } from "../../views/scene/shot";
import type { Focus } from "../../views/scene/staging";
import { withTimers } from "../../views/scene/timers";
import { type SceneOptions, sceneOfRun } from "../scene-of-run";
import { captionOf, readingMsOf } from "./caption";
import { stagedShot } from "./staged-shot";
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

function sceneIn(
  story: Story,
  cursor: number,
  { size, presenter, asking, asked, focus, live = false }: Framing,
): Scene {
  return sceneOfRun({ ...story, cursor }, size, { presenter, asking: asking === true, asked, focus, live });
}

/** Returns the shot at the end of a beat, or that of the initial state if there is no beat. */
export function beatShot(story: Story, beat: Beat | undefined, framing: Framing): Shot {
  if (story.staging) return stagedShot(story, beat, framing);
  const { presenter, showsLegend, showsAll = false, awaited } = framing;
  const cursor = beat?.to ?? 0;
  const scene = sceneIn(story, cursor, framing);
  const caption = beat && captionOf(story, beat, presenter);
  const before = (): Scene => sceneIn(story, caption?.cast.events[0]?.index ?? 0, framing);
  const focus =
    violationFocus(story, cursor, scene, presenter) ??
    (caption && !framing.hidesFocus ? keyStepFocus(story, cursor, caption, before, presenter) : undefined);
  const timed = focus?.tone === "violation" ? scene : withTimers(scene, story.run, cursor, showsAll);
  const direction = {
    // While a question is shown, the previous beat's messages are no longer highlighted.
    cast: awaited === undefined ? caption?.cast : undefined,
    labelled: awaited === undefined ? [] : [awaited],
    focus,
    showsStrays: showsAll || !focus,
    showsOwnCallout: !framing.hidesFocus,
    showsLegend: showsLegend && cursor > 0,
    // If the diagram has its own callout, hide delivered messages, which would distract from it.
    omits: focus && scene.hasCallout && !showsAll ? "arrived" : undefined,
  } as const;
  return composeShot(timed, direction, presenter);
}

/** Returns the diagram shown with the scenario's conclusion or, if `deadEnd` is set, with a liveness violation. */
export function closingShot(story: Story, cursor: number, framing: Framing, deadEnd = false): Shot {
  const { presenter, showsLegend, showsAll = false } = framing;
  const focus = deadEnd ? deadEndFocus(story, cursor) : undefined;
  return composeShot(sceneIn(story, cursor, framing), { focus, showsStrays: showsAll, showsLegend }, presenter);
}

/** Returns the diagram for a scenario's preview image, after `cursor` steps. */
export function posterShot(story: Story, cursor: number, framing: Framing): Shot {
  const scene = sceneIn(story, cursor, framing);
  const { spotlight } = story.scenario;
  // The picture's own callout might answer the poster's question.
  const bare = { showsStrays: false, showsLegend: false, showsOwnCallout: false };
  if (spotlight) {
    const { on, text } = spotlight;
    const focus: Focus = { tone: "key", shapes: [on], callout: text, nodes: [], actor: undefined, before: scene };
    const described = { ...scene, description: `${scene.description} ${text}` };
    return composeShot(described, { ...bare, focus }, framing.presenter);
  }
  const beat = beatLeadingTo(story, cursor);
  const cast = beat && captionOf(story, beat, framing.presenter).cast;
  return composeShot(scene, { ...bare, cast, omits: framing.asking ? "arrived" : "all" }, framing.presenter);
}

/** A fast-forwarded stretch shows at most this many of its beats, each for at least this many milliseconds. */
const LAPSE_BEATS_MAX = 4;
const LAPSE_BEAT_MS = 900;

/** Animates a beat between the shots at its two ends, for as long as its caption takes to read. */
export function beatMotion(
  story: Story,
  beat: Beat,
  [from, to]: readonly [Shot, Shot],
  framing: Framing,
): SceneAnimation {
  const { presenter } = framing;
  const { events } = story.run;
  const readingMs = readingMsOf(captionOf(story, beat, presenter), presenter);
  if (beat.summary === undefined) return animateBeat(from, to, events.slice(beat.from, beat.to), readingMs);
  const samples = Array.from({ length: LAPSE_BEATS_MAX }, (_, at) =>
    plainBeatAt(story, beat.from + Math.ceil(((at + 1) * (beat.to - beat.from)) / LAPSE_BEATS_MAX) - 1),
  );
  const parts = [...new Set(samples)].filter((part) => part !== undefined);
  const shots = new Map([
    [-1, from],
    [parts.length - 1, to],
  ]);
  const shotAfter = (index: number): Shot => getOrInsert(shots, index, () => beatShot(story, parts[index], framing));
  const partAt = (index: number): SceneAnimation =>
    animateBeat(shotAfter(index - 1), shotAfter(index), events.slice(parts[index]?.from, parts[index]?.to), 0);
  return timeLapse(parts.length, partAt, Math.max(readingMs, parts.length * LAPSE_BEAT_MS));
}

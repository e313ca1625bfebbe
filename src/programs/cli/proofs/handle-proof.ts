// The proof of a scene with handles: its strips, and the picture in each of their zones.
import { type Handled, type Position, startingPosition } from "#simulator/lab-kit/handles/handle";
import { handleMarks, type HandleRow } from "#simulator/lab-kit/handles/handle-marks";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { laneNodesOf, lanesOf } from "#simulator/lab-kit/handles/lanes";
import {
  describeOutcome,
  type Outcome,
  outcomeOf,
  positionForSwitch,
  positionThatFlips,
  stripOf,
  zonesOf,
} from "#simulator/lab-kit/handles/outcomes";
import { positionOfPhrase } from "#simulator/lab-kit/handles/phrase-position";
import { extentOf, restingPicture, settingsInPicture } from "#simulator/lab-kit/handles/resting-picture";
import type { ProtocolRule } from "#simulator/lab-kit/lab";
import type { Scene } from "#reading/model/scene";
import type { Watches } from "#simulator/views/diagram/board/contract";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { shapeMarks } from "#simulator/views/diagram/shape-marks";
import { group, type Marks } from "#simulator/views/draw/marks";
import { applyVocabulary } from "#simulator/views/presenter";
import { RunIndex } from "#simulator/views/run-index";
import { overlapFaults, sameOutcomeFaults } from "#programs/proofs/label-faults";
import { pictureSize } from "#programs/proofs/panels";
import { error, type Fault, type Frames, type Panel, type Proof, warning } from "#programs/proofs/proof";

/** A strip with more zones than this is shown only at this many. */
const ZONES_SHOWN_MAX = 6;
const LANES_HEIGHT = 170;

function pictureMarks(handled: Handled, position: Position, flipped?: string): Marks {
  const played = runAt(handled, position, flipped);
  const { size, scale } = fitDiagram(pictureSize);
  const { tints } = new RunIndex(handled.lab.presenter).extend(played.run);
  return group(shapeMarks(diagramShapes(restingPicture(played, size)), tints), { scale });
}

const picturePanel = (handled: Handled, label: string, position: Position, flipped?: string): Panel => ({
  label,
  marks: pictureMarks(handled, position, flipped),
  lines: [describeOutcome(runAt(handled, position, flipped))],
});

/** A name that covers both a violation and a safe run, or a wait and a success, misdescribes one of them. */
function toneFaults({ lab }: Handled, outcomes: readonly Outcome[]): readonly Fault[] {
  const ambiguous = outcomes.filter((one) => outcomes.some(({ name, tone }) => name === one.name && tone !== one.tone));
  return [...new Set(ambiguous.map(({ name }) => applyVocabulary(name, lab.presenter)))].map((name) =>
    error(`The outcome “${name}” appears in two colours. Give each case a name of its own.`),
  );
}

/** Returns the panel of the strips, a picture for each zone, and a line for each strip. */
function stripsProof(handled: Handled, start: Position, frames: Frames, flipped?: string): Proof {
  const { tracks, lab } = handled;
  const played = runAt(handled, start, flipped);
  const inPicture = settingsInPicture(played);
  const { size, scale } = fitDiagram(pictureSize);
  const grips = restingPicture(played, size).grips.map((grip) => ({ ...grip, x: grip.x * scale }));
  const rows = tracks.map((track, handle): HandleRow => ({
    track,
    value: start[handle] ?? track.start,
    strip: stripOf(handled, start, handle, flipped),
    isInPicture: track.kind === "setting" && inPicture.has(track.setting.id),
    extent: extentOf(track, grips),
  }));
  const zones = rows.map(({ track: { stops }, strip = [] }, handle) =>
    zonesOf(strip).map(({ name, tone, first, last }) => ({
      label: `${applyVocabulary(name, lab.presenter)}${tone === "bad" ? " (violated)" : ""}: ${stops[first]}${first < last ? ` to ${stops[last]}` : ""}`,
      position: start.with(handle, stops[Math.floor((first + last) / 2)] ?? ""),
    })),
  );
  const pictures = zones.flatMap((each) =>
    each.slice(0, ZONES_SHOWN_MAX).map(({ label, position }) => picturePanel(handled, label, position, flipped)),
  );
  const event = tracks.find((track) => track.kind === "event");
  const lanes = event && !event.handle.hidesLanes ? lanesOf(played, event, laneNodesOf(handled, event)) : undefined;
  const { marks } = handleMarks({ played, rows, lanes, caption: "" }, pictureSize.width, LANES_HEIGHT);
  const strips = { label: "The handles, where they rest", marks, lines: [describeOutcome(played)] };
  return {
    panels:
      frames === "none"
        ? []
        : [...(frames === "last" ? [] : pictures), picturePanel(handled, "At rest", start, flipped), strips],
    notes: zones.map((each, at) => `Strip ${at + 1}: ${each.map(({ label }) => label).join("; ")}`),
    faults: [
      ...pictures.flatMap((panel) => overlapFaults(panel.marks)),
      ...toneFaults(
        handled,
        rows.flatMap(({ strip = [] }) => strip),
      ),
    ],
  };
}

export function handleProof(handled: Handled, { phrases = [], switches }: Scene, frames: Frames): Proof {
  const start = startingPosition(handled);
  const proof = stripsProof(handled, start, frames);
  const placed = phrases.map((phrase) => ({
    ...phrase,
    position: positionOfPhrase(handled, phrase.step, (handle) => stripOf(handled, start, handle)),
  }));
  const phraseFaults = placed.flatMap(({ step, marks, position }) => [
    ...(position ? [] : [error(`The handle has no zone or value “${step}”. ${proof.notes.join(" ")}`)]),
    ...marks.map((mark) => error(`A scene with a handle cannot light “${mark}”.`)),
  ]);
  const isShown = frames !== "none" && frames !== "last";
  const panels = placed.flatMap(({ text, position }) =>
    isShown && position ? picturePanel(handled, `“${text}”`, position) : [],
  );
  const captions = handled.tracks.flatMap(({ stops }, handle) =>
    [stops[0], stops.at(-1)].map((stop) => describeOutcome(runAt(handled, start.with(handle, stop ?? "")))),
  );
  const isIdle =
    switches.length === 0 && proof.notes.every((note) => !note.includes(";")) && new Set(captions).size < 2;
  return {
    ...proof,
    panels: [...panels, ...proof.panels],
    faults: [
      ...proof.faults,
      ...phraseFaults,
      ...(isIdle ? [warning("Dragging changes nothing in the outcome.")] : []),
    ],
  };
}

/** Returns the picture's values where the handles rest, and then with each handle at either end. */
export function handleWatches(handled: Handled): readonly (Watches | undefined)[] {
  const start = startingPosition(handled);
  const ends = handled.tracks.flatMap(({ stops }, handle) =>
    [stops[0], stops.at(-1)].map((stop) => start.with(handle, stop ?? "")),
  );
  return [start, ...ends].map((at) => restingPicture(runAt(handled, at), fitDiagram(pictureSize).size).watches);
}

/** The proof of a switch beside a scene with handles, at the position to which flipping it takes them. */
export function flippedHandleProof(handled: Handled, rule: ProtocolRule, frames: Frames): Proof {
  const start = startingPosition(handled);
  const opposite = positionThatFlips(handled, start, rule);
  const position = opposite ?? positionForSwitch(handled, rule.id);
  const before = opposite ? start : position;
  const flipped = opposite ? undefined : rule.id;
  const isSame = outcomeOf(runAt(handled, before)).name === outcomeOf(runAt(handled, position, flipped)).name;
  const faults = isSame
    ? [error(`Switching “${rule.id}” does not change the outcome where the handles rest.`)]
    : sameOutcomeFaults(rule.id, pictureMarks(handled, before), pictureMarks(handled, position, flipped));
  const moves = position.join() === start.join() ? [] : [`The switch moves the handles to ${position.join(", ")}.`];
  if (opposite)
    return { panels: frames === "none" ? [] : [picturePanel(handled, "Flipped", opposite)], notes: moves, faults };
  const proof = stripsProof(handled, position, frames, rule.id);
  return {
    ...proof,
    notes: [...moves, ...proof.notes.map((note) => `Flipped. ${note}`)],
    faults: [...proof.faults, ...faults],
  };
}

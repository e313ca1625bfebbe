// The frames on which the built-in guides' and remarks' switches come to rest.
import { pictureSize } from "#programs/proofs/panels";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { type Handled, startingPosition } from "#simulator/lab-kit/handles/handle";
import type { HandlePanel } from "#simulator/lab-kit/handles/handle-marks";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { positionForSwitch, positionThatFlips, stripOf } from "#simulator/lab-kit/handles/outcomes";
import { restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { clipOfScene, handlesOfScene, pairOfSwitch, startsOff } from "#simulator/lab-kit/scenes/guide-runs";
import { type Clip, stopAt } from "#simulator/lab-kit/story/clip";
import type { EndedRun } from "#simulator/lab-kit/story/ending";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { type GuideScenes, originOfSwitch, type PlacedSwitch } from "#reading/model/scene";
import { ownRemarksOf } from "#reading/remarks/remarks-problems";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { flattenFrame } from "#simulator/views/diagram/frame";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { isVisible } from "#simulator/views/diagram/shape-marks";
import type { Shape } from "#simulator/views/diagram/shapes";
import { switchesOff } from "#programs/webview/stage/handle-state";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

export interface RestingFrame {
  /** "scene" is the passage's own picture, which returns when the reader flips the switch back. */
  readonly place: "scene" | "pair" | "handles";
  readonly hasRule: boolean;
  readonly played: EndedRun;
  readonly shapes: readonly Shape[];
  /** Computes the strips below a scene with handles. */
  readonly panel?: () => HandlePanel;
}

export interface GuideSwitch {
  /** The id of a session, or the path of a file of remarks. */
  readonly guide: string;
  /** "LAB/RULE". */
  readonly name: string;
  frames(): readonly RestingFrame[];
}

const { size } = fitDiagram(pictureSize);

function clipFrame(place: RestingFrame["place"], hasRule: boolean, clip: Clip): RestingFrame {
  const shapes = flattenFrame(reelOf(clip, size).frame(stopAt(clip, clip.to))).filter(isVisible);
  return { place, hasRule, played: clip, shapes };
}

function handleFrames(handled: Handled, rule: ProtocolRule, startsOn: boolean): readonly RestingFrame[] {
  const start = startingPosition(handled);
  const opposite = positionThatFlips(handled, start, rule);
  const position = opposite ? start : positionForSwitch(handled, rule.id);
  const runs = [runAt(handled, position), opposite ? runAt(handled, opposite) : runAt(handled, position, rule.id)];
  return runs.map((played, at) => ({
    place: "handles",
    hasRule: startsOn === (at === 0),
    played,
    shapes: diagramShapes(restingPicture(played, size)).filter(isVisible),
    panel: () => {
      const flipped = at === 1 && !opposite ? rule.id : undefined;
      const place = at === 1 && opposite ? opposite : position;
      const rows = handled.tracks.map((track, handle) => ({
        track,
        value: place[handle]!,
        strip: stripOf(handled, place, handle, flipped),
        former: flipped === undefined ? undefined : { strip: stripOf(handled, place, handle), hadRule: startsOn },
        isInPicture: false,
      }));
      return { played, rows, lanes: undefined, caption: "" };
    },
  }));
}

function framesOf(lab: Lab, scenes: GuideScenes["scenes"], placed: PlacedSwitch): readonly RestingFrame[] {
  const { scene } = placed;
  const rule = lab.rules.find(({ id }) => id === placed.rule.id)!;
  const pair = pairOfSwitch(lab, scenes, placed);
  const sides = pair ? [clipFrame("pair", true, pair.kept), clipFrame("pair", false, pair.broken)] : [];
  const handled = handlesOfScene(lab, scene);
  if (handled) return [...handleFrames(handled, rule, !switchesOff(lab, scene).includes(placed.rule)), ...sides];
  const own = clipOfScene(lab, scenes, scene, false);
  return own ? [clipFrame("scene", !startsOff(lab, scene, placed.rule), own), ...sides] : sides;
}

/** Leaves out a switch that repeats another, and one that changes a chart. A remark borrows no other scene's run. */
function switchesIn(guide: string, text: GuideScenes, isRemarks: boolean): readonly GuideSwitch[] {
  const played = playGuide(text);
  return text.scenes
    .flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })))
    .filter((placed) => placed.rule.settings === undefined && originOfSwitch(text.scenes, placed).rule === placed.rule)
    .map((placed) => ({
      guide,
      name: `${placed.rule.lab}/${placed.rule.id}`,
      frames: () => framesOf(played.lab(placed.rule.lab) as Lab, isRemarks ? [placed.scene] : text.scenes, placed),
    }));
}

export const guideSwitches: readonly GuideSwitch[] = shippedSeasons.flatMap(({ season }) =>
  season.sessions.flatMap((session) => [
    ...switchesIn(session.id, session, false),
    ...ownRemarksOf(season, session, knownLabs).flatMap(({ file, remarks, casts }) =>
      switchesIn(file, { scenes: remarks.map(({ scene }) => scene), casts }, true),
    ),
  ]),
);

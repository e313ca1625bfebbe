// Plays a guide's scenes and switches. A scene plays only what the scenes before it have not shown.
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";
import { deepEqual } from "#simulator/kernel/canonical";
import { type Handle, type Handled, openHandles, type Position, startingPosition } from "../handles/handle";
import { runAt, underOwnPlan } from "../handles/handled-run";
import { positionThatNeeds } from "../handles/outcomes";
import type { Lab } from "../lab";
import type { SavedRun } from "../runs/run";
import { type CueOptions, type CueRun, playCue } from "../story/cue-run";
import { evidenceOfStep } from "../story/evidence";
import { type Pair, pairOf, type PairWords } from "../story/pair";
import { type NamedStep, placePhrases } from "../story/phrases";
import { type Staging, tellRun } from "../story/story";
import { beatsBefore, type Clip, clipOf } from "../story/clip";
import { isUserLab } from "../user-lab";

/** A link to a run. The reading layer has validated `run`, which holds the settings and steps of a shared one. */
type Reference = SavedRun & { readonly run?: object | undefined };

/** The part of a scene (`reading/model/scene.ts`) that concerns its run. */
interface CuedScene extends CueOptions {
  readonly id?: string;
  readonly switches?: readonly RuleSwitch[];
  readonly cue:
    | { readonly kind: "run"; readonly target: Reference }
    | { readonly kind: "turn" | "figure" | "paper" | "image" | "title" };
  readonly hide?: readonly string[] | undefined;
  readonly prediction?: object | undefined;
  readonly phrases?: readonly NamedStep[] | undefined;
  readonly keep?: readonly NamedStep[] | undefined;
  readonly handles?: readonly Handle[] | undefined;
}

/** A scene's handles, or else the reason why they are ignored. */
type Opened = { readonly handled?: Handled; readonly problem?: string };

const openedScenes = new WeakMap<Lab, WeakMap<CuedScene, Opened>>();

function openScene(lab: Lab, scene: CuedScene): Opened {
  const { cue, handles } = scene;
  if (cue.kind !== "run" || cue.target.lab !== lab.id || !handles) return {};
  const known = getOrInsert(openedScenes, lab, () => new WeakMap<CuedScene, Opened>());
  const { run, ...place } = cue.target;
  return getOrInsert(known, scene, () => {
    try {
      return { handled: openHandles(lab, { ...run, ...place }, handles) };
    } catch (error) {
      return { problem: errorMessage(error) };
    }
  });
}

/** Returns undefined unless the scene has valid handles on a run of this simulation. */
export const handlesOfScene = (lab: Lab, scene: CuedScene): Handled | undefined => openScene(lab, scene).handled;

const cueRunAt = (handled: Handled, position: Position): CueRun => ({
  ...underOwnPlan(runAt(handled, position)),
  from: undefined,
  problems: handled.changes,
});

const runs = new WeakMap<Lab, WeakMap<CuedScene, CueRun>>();

/** Returns undefined if the scene shows no run of this simulation. Handles are in their starting position. */
export function runOfScene(lab: Lab, scene: CuedScene): CueRun | undefined {
  const { cue } = scene;
  if (cue.kind !== "run" || cue.target.lab !== lab.id) return undefined;
  const known = getOrInsert(runs, lab, () => new WeakMap<CuedScene, CueRun>());
  const { run, ...place } = cue.target;
  return getOrInsert(known, scene, () => {
    const { handled, problem } = openScene(lab, scene);
    if (handled) return cueRunAt(handled, startingPosition(handled));
    const played = playCue(lab, { ...run, ...place }, scene);
    return problem === undefined ? played : { ...played, problems: [problem, ...played.problems] };
  });
}

const decisions = new WeakMap<CueRun, Map<string, number>>();

/** Returns whether a scene's run lacks a rule, but the scene ends unharmed before that rule would decide anything. */
function endsBeforeRule(lab: Lab, scene: CuedScene, id: string): boolean {
  const played = runOfScene(lab, scene);
  const rule = lab.rules.find((each) => each.id === id);
  if (!played || !rule || scene.handles || played.to >= played.run.length) return false;
  const known = getOrInsert(decisions, played, () => new Map<string, number>());
  return getOrInsert(known, id, () => pairOf(played, rule)?.broken.decidedAt ?? 0) > played.to;
}

/** Returns whether a switch starts off, because the run of its scene lacks its rule. */
export const startsOff = (lab: Lab, scene: CuedScene, rule: { readonly lab: string; readonly id: string }): boolean =>
  rule.lab === lab.id &&
  runOfScene(lab, scene)?.setup.off.includes(rule.id) === true &&
  !endsBeforeRule(lab, scene, rule.id);

/** Returns the number of leading steps that two scenes both show. */
export function stepsInCommon(one: CueRun, other: CueRun): number {
  if (!deepEqual(one.run.worlds[0]?.nodes, other.run.worlds[0]?.nodes)) return 0;
  const stepOf = ({ run }: CueRun, at: number): unknown => [run.events[at]?.action, run.events[at]?.sent];
  let count = 0;
  while (count < Math.min(one.to, other.to) && deepEqual(stepOf(one, count), stepOf(other, count))) count++;
  return count;
}

/** Unless its cue says where to start, a scene plays at most this many beats. */
const BEATS_MAX = 12;

function startOf(played: CueRun, earlier: readonly CueRun[]): number {
  const shown = Math.max(0, ...earlier.map((other) => stepsInCommon(played, other)));
  const previous = earlier.at(-1);
  // A scene that returns to an earlier point plays its run again. One that stays at the last point keeps the picture.
  const stays = previous?.to === played.to && stepsInCommon(played, previous) === played.to;
  const earliest = beatsBefore(tellRun(played, { hasKeySteps: false, stops: [played.to] }), played.to, BEATS_MAX);
  const isWhole = played.scenario.moments.some(({ meanwhile }) => meanwhile !== undefined);
  return stays ? played.to : Math.max(shown < played.to ? shown : 0, isWhole ? 0 : earliest);
}

/**
 * Rests a remark on the step at which its rule decides, or at its start if that is later, because the end of a run
 * seldom shows the mechanism. A cue with “keep:” has chosen its last frame, and so has every built-in remark.
 */
function restAtDecision(lab: Lab, scene: CuedScene, played: CueRun, from: number): Staging {
  const [rule] = scene.switches ?? [];
  const isChosen = !isUserLab(lab) || scene.keep !== undefined || scene.handles !== undefined;
  if (isChosen || !scene.id?.startsWith("remark:") || !rule || played.setup.off.includes(rule.id)) return {};
  const decision = pairOfSwitch(lab, [], { scene, rule })?.kept.staging.decision;
  if (!decision?.at || decision.at > played.to) return {};
  const restsAt = Math.max(decision.at, from);
  return { decision, restsAt, evidence: evidenceOfStep(played, restsAt) };
}

/** `isAsking` is whether the scene's question is open. A scene without a question always hides what its cue names. */
export function clipOfScene(
  lab: Lab,
  scenes: readonly CuedScene[],
  scene: CuedScene,
  isAsking: boolean,
): Clip | undefined {
  const played = runOfScene(lab, scene);
  if (!played) return undefined;
  const { to, waitsAt } = played;
  const kept = scene.keep && placePhrases({ ...played, from: 0 }, scene.keep);
  if (waitsAt !== undefined) {
    if (!isAsking) return clipOf(played, waitsAt, to, { kept });
    const start = Math.min(played.from ?? startOf({ ...played, to: waitsAt }, []), waitsAt);
    return clipOf(played, start, waitsAt, { hidden: scene.hide ?? [] });
  }
  const earlier = (): readonly CueRun[] =>
    scenes
      .slice(0, Math.max(scenes.indexOf(scene), 0))
      // A scene with handles shows only how its run ends.
      .flatMap((other) => (other.handles ? [] : (runOfScene(lab, other) ?? [])));
  const from = Math.min(played.from ?? startOf(played, earlier()), to);
  const hidden = isAsking ? (scene.hide ?? []) : scene.prediction ? undefined : scene.hide;
  const staging = { hidden, kept, askedAt: scene.prediction && to, ...restAtDecision(lab, scene, played, from) };
  const clip = clipOf(played, from, to, staging);
  return scene.phrases && !scene.handles
    ? clipOf(played, from, to, { ...clip.staging, phrases: placePhrases(clip, scene.phrases) })
    : clip;
}

interface GuidePair extends Pair {
  /** Whether the run is that of the switch's own scene. */
  readonly isOwn: boolean;
}

/** Another scene's run is tried only if it is this short, because the page waits for every attempt. */
const BORROWED_STEPS_MAX = 60;

type RuleSwitch = PairWords & { readonly id: string };

const pairs = new WeakMap<Lab, WeakMap<RuleSwitch, { readonly pair: GuidePair | undefined }>>();

/**
 * Replays the run of a switch's scene or, if that goes no worse without the rule, the nearest one that does. The
 * guide's words describe only the scene's own run. Returns undefined if no run of the guide needs the rule.
 */
export function pairOfSwitch(
  lab: Lab,
  scenes: readonly CuedScene[],
  { scene, rule: words }: { readonly scene: CuedScene; readonly rule: RuleSwitch },
): GuidePair | undefined {
  const find = (): GuidePair | undefined => {
    const rule = lab.rules.find(({ id }) => id === words.id);
    const distance = (other: CuedScene): number => Math.abs(scenes.indexOf(other) - scenes.indexOf(scene) + 0.1);
    const tried = new Set<string>();
    for (const other of [scene, ...scenes.toSorted((a, b) => distance(a) - distance(b))]) {
      const played = runOfScene(lab, other);
      const key = JSON.stringify([played?.scenario.id, played?.setup, other.fault]);
      if (!rule || !played || tried.has(key) || (other !== scene && played.run.length > BORROWED_STEPS_MAX)) continue;
      tried.add(key);
      const pair = pairOf(played, rule, other === scene ? words : {});
      if (pair) return { ...pair, isOwn: other === scene };
      // The rule may matter only once the scene's handle has been moved.
      const handled = other === scene ? handlesOfScene(lab, scene) : undefined;
      const position = handled && positionThatNeeds(handled, startingPosition(handled), rule.id);
      const moved = position && pairOf(cueRunAt(handled, position), rule, words);
      if (moved) return { ...moved, isOwn: true };
    }
    return undefined;
  };
  const known = getOrInsert(pairs, lab, () => new WeakMap<RuleSwitch, { readonly pair: GuidePair | undefined }>());
  return getOrInsert(known, words, () => ({ pair: find() })).pair;
}

// Plays each scenario once in the player, and checks its narration, its pictures and its space-time diagram.
import { describe, expect, it } from "vitest";
import { ScriptRunner } from "#simulator/lab-kit/runs/script-runner";
import { openingScenario } from "#simulator/lab-kit/settings";
import { posterSvg } from "#simulator/lab-kit/story/poster-svg";
import { formatPhrase } from "#simulator/views/presenter";
import { timerShare } from "#simulator/views/diagram/nodes";
import { type Diagram, diagramShapes } from "#simulator/views/diagram/diagram";
import type { Shape } from "#simulator/views/diagram/shapes";
import { openAtStart } from "#programs/webview/player/state/opening";
import { type PlayerState, withStory } from "#programs/webview/player/state/player-state";
import { describePosition, headlineOf } from "#programs/webview/player/story/headline";
import { type FilmFrame, filmOf, secondsOf } from "#test/pages/player/film";
import { lacksFailureMark } from "#test/pages/player/marks";
import { isExhaustive, oneIn } from "#test/support/sample";
import { defectsOf, drawerOf } from "#test/simulator/views/diagram-defects";
import { missingMarks } from "../drawn-board";
import { sampleOf, testedLabs } from "../selection";
import { diagramDefects } from "./diagram-defects";
import { asWritten, type Case, variedCases } from "./drawn-cases";
import { inexactReplays } from "./inexact-replays";

/** The low panel is the picture beside a paper in a window of 1000×700. */
const NARROW = { width: 336, height: 480 } as const;
const WIDE = { width: 900, height: 560 } as const;
const LOW = { width: 452, height: 331 } as const;

/** Other scenarios than the opening are followed for this many frames. */
const FRAMES_MAX = isExhaustive ? 40 : 12;
/** The number of steps whose headlines are read, whether or not the player stops at them. */
const HEADLINE_STEPS = 50;

const isPlate = ({ kind, key }: Shape): boolean =>
  kind === "box" && key.startsWith("callout") && !key.includes(" pointer");

function frameDefects({ state, headline, keyframe, motion }: FilmFrame): readonly string[] {
  const { presenter } = state.lab;
  const words = formatPhrase(headline.phrase, presenter);
  const plates = diagramShapes(keyframe).filter(isPlate);
  const { travellers } = keyframe.wave;
  const isNamed = travellers.some((dot) => dot.hasCard || dot.shapes("", { share: 0.5 }).names.length > 0);
  const expired = keyframe.nodes.filter(({ up, timer }) => up && timer && timerShare(timer, keyframe.now) === 0);
  const checks = {
    "has no caption": words.trim() === "" || /undefined|NaN|\[object/.test(words),
    "is not told to screen readers": !describePosition(state, presenter).includes(words),
    "has an unnamed wave": travellers.length > 0 && !isNamed,
    "shows a timer that has run out without firing": expired.length > 0,
    "has two callouts": plates.length > 1,
    "does not mark its violation": headline.kind === "violation" && lacksFailureMark(keyframe),
    "draws nothing in motion": motion?.frame(motion.duration / 3).length === 0,
  };
  return Object.entries(checks).flatMap(([defect, isFound]) => (isFound ? [`step ${state.cursor} ${defect}`] : []));
}

function headlineDefects(start: PlayerState): readonly string[] {
  const { presenter } = start.lab;
  const unasked = { ...withStory(start, { asking: false }), view: { kind: "tool", id: "properties" } as const };
  return Array.from({ length: Math.min(start.length, HEADLINE_STEPS) + 1 }).flatMap((_, cursor) => {
    const { kind, phrase, reason } = headlineOf({ ...unasked, cursor }, presenter);
    const words = formatPhrase(phrase, presenter);
    const why = formatPhrase(reason, presenter);
    const checks = {
      "is too long": words.length > (kind === "beat" || kind === "key" ? 110 : 170),
      "has a gap": /undefined|\(\)| {2}/.test(words),
      "begins a sentence without a capital": /[.?!] (?!f4|gRPC)[a-z]/.test(why),
    };
    return Object.entries(checks).flatMap(([defect, isFound]) =>
      isFound ? [`step ${cursor} ${defect}: ${words} ${why}`] : [],
    );
  });
}

/**
 * Reports each defect once, at its first occurrence. The sizes take turns, and the wide pictures that `film` has drawn
 * are not drawn again.
 */
function pictureDefects({ scenario, title, cursors, ...position }: Case, film: readonly FilmFrame[] = []) {
  const found = new Map<string, string>();
  const note = (place: string, defects: readonly string[]): void => {
    for (const defect of defects) if (!found.has(defect)) found.set(defect, `${title}, step ${place}: ${defect}`);
  };
  const steps = new Set(cursors);
  const beats = film.filter(({ headline: { kind } }) => kind === "beat" || kind === "key");
  const filmed = new Map<number, Diagram>(beats.map(({ state, keyframe }) => [state.cursor, keyframe]));
  for (const cursor of steps) note(`${cursor}`, missingMarks({ ...position, cursor }));
  const sizes = position.lab.featured?.includes(title) ? [NARROW, WIDE, LOW] : [NARROW, WIDE];
  for (const [turn, size] of sizes.entries()) {
    const drawAt = drawerOf(position, scenario, size);
    const start = drawAt(0);
    for (const cursor of oneIn(sizes.length, [...steps], turn)) {
      const diagram = cursor === 0 ? start : ((size === WIDE ? filmed.get(cursor) : undefined) ?? drawAt(cursor));
      note(`${cursor}, ${size.width} px`, defectsOf(diagram, start));
    }
  }
  return [...found.values()];
}

describe.each(testedLabs)("the scenarios of $id:", (lab) => {
  const opening = openingScenario(lab);
  const prominent = lab.scenarios.filter((each) => each === opening || lab.featured?.includes(each.id));
  const others = lab.scenarios.filter((each) => !prominent.includes(each));
  const sample = [...prominent, ...sampleOf(lab.id, 3, others, 1)];

  it.each(lab.scenarios)("$id replays exactly with no rule changed", (scenario) => {
    expect(inexactReplays(asWritten(lab, scenario))).toEqual([]);
  });

  it.for(lab.scenarios)("$id is narrated, and legible in every panel", (scenario, { skip }) => {
    skip(!sample.includes(scenario));
    const start = openAtStart(lab, scenario, {});
    const film = filmOf(start, WIDE, scenario === opening ? undefined : FRAMES_MAX);
    const written = asWritten(lab, scenario);
    expect.soft(film.flatMap(frameDefects), "frames").toEqual([]);
    expect.soft(headlineDefects(start), "headlines").toEqual([]);
    expect.soft(pictureDefects(written, film), "pictures").toEqual([]);
    // The pictures cover only the start of a long run, but the diagram covers all of it.
    new ScriptRunner(scenario).prepare(written.run);
    expect.soft(diagramDefects(lab, written.run), "space-time diagram").toEqual([]);
    if (scenario !== opening) return;
    const first = film[0]?.headline;
    const last = film.at(-1)?.headline;
    expect([first?.kind, formatPhrase(first?.phrase ?? [], lab.presenter).at(-1)]).toEqual(["poster", "?"]);
    expect(["conclusion", "violation"]).toContain(last?.kind);
    expect(secondsOf(film), "seconds to the opening's conclusion").toBeLessThanOrEqual(60);
  });

  it("are legible with faults, extreme settings and rules off", () => {
    expect(sampleOf(lab.id, 2, variedCases(lab), lab.id.length + 1).flatMap((each) => pictureDefects(each))).toEqual(
      [],
    );
  });

  it("have a poster", () => {
    const svg = posterSvg(lab, { size: { width: 480, height: 320 }, theme: "dark" });
    expect([/width="480" height="320"/.test(svg), /NaN|undefined/.test(svg)]).toEqual([true, false]);
  });
});

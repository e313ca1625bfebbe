// Works every picture in the guides and discussions of Summer 2021, and compares it with the words around it.
import { describe, expect, it } from "vitest";
import { playGuide } from "#programs/cli/proofs/proof-of";
import type { Study } from "#simulator/lab-kit/charts/study";
import { pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import { playScript } from "#simulator/lab-kit/charts/study-picture";
import { startingPosition } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { outcomeOf, stripOf } from "#simulator/lab-kit/handles/outcomes";
import { clipOfScene, handlesOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { beatsOf, lineOf } from "#simulator/lab-kit/story/clip";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { labOf, type Scene, sceneOfRun } from "#reading/model/scene";
import type { LabReference } from "#reading/model/session";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { plainText } from "#simulator/views/draw/rich-text";
import {
  changeSetting,
  hasScript,
  openStudy,
  type StudyState,
  withMove,
  withMoves,
} from "#programs/webview/chart/study-state";
import { restingMovesOf } from "#programs/webview/stage/paced-picture";
import { type ChartCase, chartTitle, handleTitle, runTitle } from "#programs/webview/stage/scene-words";
import { noText } from "#programs/webview/stage/use-pacing";
import { summer } from "#test/reading/session/shipped-sessions";
import { changesOf } from "../charts/control-changes";
import { isTested } from "../selection";

/** The reader has touched each picture, so that even a cover gives up its title. */
const pictures = summer.season.sessions.flatMap((session) => {
  const guide = playGuide(session);
  const points = session.points.flatMap(({ id, run }) => (run ? [sceneOfRun(run, id)] : []));
  return [...session.scenes, ...points].flatMap((scene) => {
    const lab = guide.lab(labOf(scene.cue));
    if (!lab || !isTested(lab.id) || scene.cue.kind !== "run") return [];
    const isPoint = points.includes(scene);
    const pacing = isPoint ? undefined : { ...noText, isPaused: true };
    const showing = { scene, pacing, plays: false, isAsking: false };
    const name = `${session.id}: ${scene.headline}`;
    return [{ name, lab, scene, target: scene.cue.target, scenes: isPoint ? [] : session.scenes, showing }];
  });
});

const isClaim = ({ headline }: Scene): boolean => !headline.endsWith("?") && !/^(Your turn|Try|Drag) ?/.test(headline);

const idle = { isStale: false, share: undefined, latest: undefined, draft: undefined, failed: undefined };

function drawingOf({ finding: { picture }, settings, seed, input }: StudyState) {
  const text = input?.text ?? picture?.field?.initial ?? "";
  return picture && pictureDrawing(picture, picture.compute(settings, seed, { text }));
}

/** Returns the state after each use of a slider or a button within the picture. */
function touchesOf(state: StudyState): readonly StudyState[] {
  const marks = placeMarks(drawingOf(state)?.draw({ width: 600, height: 560, progress: 1 }));
  return marks.flatMap((mark) => {
    if (mark.kind === "slider")
      return mark.stops.flatMap(({ move, value }) =>
        move !== undefined ? withMove(state, move) : mark.parameter ? changeSetting(state, mark.parameter, value) : [],
      );
    if (mark.kind !== "target") return [];
    if (mark.move !== undefined) return withMove(state, mark.move);
    return mark.sets ? { ...state, settings: { ...state.settings, ...mark.sets } } : [];
  });
}

function openChart(study: Study, target: LabReference, restingMoves: number) {
  const described = openStudy(study, target);
  const { finding, settings, seed } = described;
  const frames = finding.picture && hasScript(described) ? [...playScript(finding.picture, settings, seed)] : undefined;
  const script = frames?.map(({ text }) => text);
  const resting = script
    ? withMoves(described, script.find(({ length }) => length >= restingMoves) ?? script.at(-1)!)
    : described;
  return { described, script, resting };
}

const charts = pictures.flatMap(({ lab, ...picture }) => (lab.kind === "study" ? [{ ...picture, study: lab }] : []));

describe.each(charts)("the chart in $name", ({ study, target, scene, scenes, showing }) => {
  it("keeps a claim as its title only while it shows what the claim describes, and otherwise asks a question", () => {
    const restingMoves = restingMovesOf(showing, target);
    const { described, script, resting } = openChart(study, target, restingMoves);
    const standIn = (state: StudyState, more?: Partial<ChartCase>): string | undefined => {
      const shown = { drawing: script && drawingOf(state), run: idle };
      const chart = { described, restingMoves, state, script, shown, isPending: false, isRewound: false, ...more };
      return chartTitle(scenes, showing, chart).interim;
    };
    expect(standIn(resting), "at rest").toBeUndefined();

    const field = resting.finding.picture?.field ? [withMoves(resting, "pills")] : [];
    const steps = (script ?? []).map((text) => withMoves(resting, text));
    const controls = resting.finding.picture?.next ? [] : changesOf(resting);
    const tried = [...controls, ...field, ...steps, ...touchesOf(resting), ...(script ? touchesOf(described) : [])];
    const standIns = tried.map((state) => standIn(state));
    if (!isClaim(scene)) return expect(standIns.filter(Boolean)).toEqual([]);

    const shows = (state: StudyState) => [state.settings, plainText(drawingOf(state)?.headline ?? "")];
    for (const state of tried.filter((_, at) => standIns[at] === undefined))
      expect(shows(state)).toEqual(shows(resting));
    expect(standIns.filter((title) => title?.endsWith("?") === false)).toEqual([]);
    expect(standIn(resting, { isRewound: true }), "rewound").toBeDefined();
    const unfinished = { drawing: drawingOf(resting), run: idle, isProvisional: true };
    expect(standIn(resting, { shown: unfinished }), "unfinished").toBeDefined();
  });
});

const runs = pictures.flatMap(({ lab, ...picture }) => (lab.kind === "study" ? [] : [{ ...picture, lab }]));

describe.each(runs)("the run in $name", ({ lab, scene, scenes, showing }) => {
  it("has its claim as its title only at the outcome that the claim describes", () => {
    const handled = handlesOfScene(lab, scene);
    if (!handled) {
      const clip = clipOfScene(lab, scenes, scene, false)!;
      const isWithheld = (isOver: boolean) => runTitle(scenes, showing, clip, isOver).interim !== undefined;
      return expect([isWithheld(false), isWithheld(true)]).toEqual([isClaim(scene), false]);
    }
    const position = startingPosition(handled);
    const start = outcomeOf(runAt(handled, position));
    const outcomes = handled.tracks.flatMap((_, handle) => stripOf(handled, position, handle));
    const titled = outcomes.filter((now) => !handleTitle(scene, start, now, lab.presenter).isWithdrawn);
    expect(new Set(titled.map(({ name }) => name))).toEqual(
      new Set((isClaim(scene) ? [start] : outcomes).map(({ name }) => name)),
    );
  });

  it("has captions that name only the nodes that are drawn", () => {
    const clip = clipOfScene(lab, scenes, scene, false)!;
    const reel = reelOf(clip, { width: 560, height: 450 });
    const ghosts = beatsOf(clip).flatMap((beat, at) => {
      const caption = lineOf(clip, beat);
      const keys = [at, at + 1].flatMap((stop) => reel.frame(stop).map(({ key }) => key));
      const isGhost = (node: string): boolean => {
        const name = lab.presenter.word(node);
        return /^\p{Lu}/u.test(name) && caption.includes(name) && !keys.some((key) => key.includes(node));
      };
      return clip.run.model.nodes.some(isGhost) ? [caption] : [];
    });
    expect(ghosts).toEqual([]);
  });
});

it("withdraws a title when a handle changes the outcome", () => {
  const scene = sceneOfRun({ target: { lab: "paxos" } }, "Tea is chosen");
  const { presenter } = playGuide({ scenes: [], casts: {} }).lab("paxos") as (typeof runs)[number]["lab"];
  const title = handleTitle(scene, { name: "tea", tone: "good" }, { name: "coffee", tone: "good" }, presenter);
  expect(title).toEqual({ interim: "Another case: coffee", isWithdrawn: true });
});

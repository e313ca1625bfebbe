// A scene's resting frame as plain SVG, for the stage's drawings and wherever nothing can play.
import type { JSX } from "preact";
import type { Lab } from "#simulator/lab-kit/lab";
import { clipOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { restOf } from "#simulator/lab-kit/story/clip";
import { stagedKeyframe } from "#simulator/lab-kit/story/staged-keyframe";
import { beatLeadingTo } from "#simulator/lab-kit/story/story";
import { figureWidth } from "#simulations/figures/figure";
import type { Casts, Scene } from "#reading/model/scene";
import type { Size } from "#simulator/views/draw/geometry";
import { MarksView } from "#simulator/views/draw/marks-view.tsx";
import { RunIndex } from "#simulator/views/run-index";
import { fitDiagram } from "#simulator/views/diagram/scale";
import { StaticDiagram } from "#simulator/views/diagram/shapes-view.tsx";
import { guideLab } from "../player/code/cast-lab";
import { useLoaded } from "../ui/use-loaded";
import { loadDrawings, loadedDrawings } from "./load-drawings";

export function DrawingView({ name }: { readonly name: string }): JSX.Element | null {
  const { value = loadedDrawings(), error } = useLoaded(loadDrawings);
  const figure = value?.findFigure(name);
  if (!figure) return error === undefined ? null : <p class="stage-detail">{error}</p>;
  return (
    <MarksView marks={figure.draw()} size={{ width: figureWidth, height: figure.height }} label={figure.altText} />
  );
}

interface StillProps extends Size {
  readonly lab: Lab;
  readonly scene: Scene;
  readonly casts: Casts;
}

/** Draws a protocol's run. A scene's question counts as open. */
export function SceneStill({ lab, scene, casts, width, height }: StillProps): JSX.Element | null {
  const clip = clipOfScene(guideLab(lab, casts), [], scene, scene.prediction !== undefined);
  if (!clip) return null;
  const { presenter } = clip.lab;
  const keyframe = stagedKeyframe(clip, beatLeadingTo(clip, restOf(clip)), {
    presenter,
    size: fitDiagram({ width, height }).size,
  });
  return <StaticDiagram diagram={keyframe} tints={new RunIndex(presenter).extend(clip.run).tints} />;
}

// Draws a poster for each guide of the library from one of its own scenes, with its own names. The first season's
// guides are each about one simulation, whose poster serves.
import { withCast } from "#simulator/lab-kit/story/cast";
import { runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { restingPicture } from "#simulator/lab-kit/handles/resting-picture";
import { labs } from "#simulations/index";
import { figureWidth } from "#simulations/figures/figure";
import { findFigure } from "#simulations/figures/index";
import { guidePosterName } from "#reading/library-topics";
import { labOf, type Scene, standsAlone } from "#reading/model/scene";
import type { Session } from "#reading/model/session";
import { type Poster, posterSize } from "#programs/site/posters";
import { diagramToSvg } from "#simulator/views/diagram/diagram-file";
import { group } from "#simulator/views/draw/marks";
import { type FileOptions, marksToFile, svgMargin } from "#simulator/views/draw/svg-file";
import { RunIndex } from "#simulator/views/run-index";
import { guidesBySeason } from "./built-in-guides";

type Painter = (options: FileOptions) => string;

function runPainter({ casts }: Session, scene: Scene): Painter | undefined {
  const lab = labs.find(({ id }) => id === labOf(scene.cue));
  const played = lab && runOfScene(withCast(lab, casts), scene);
  if (!played) return undefined;
  const { tints } = new RunIndex(played.lab.presenter).extend(played.run);
  return (options) => diagramToSvg((size) => restingPicture(played, size), { ...options, tints });
}

function figurePainter({ cue }: Scene): Painter | undefined {
  const figure = cue.kind === "figure" ? findFigure(cue.name) : undefined;
  if (!figure) return undefined;
  const { width, height } = posterSize;
  const scale = Math.min((width - 2 * svgMargin) / figureWidth, (height - 2 * svgMargin) / figure.height);
  const place = { x: (width - figureWidth * scale) / 2, y: (height - figure.height * scale) / 2, scale };
  return (options) => marksToFile(group(figure.draw(), place), figure.altText, options);
}

/** A guide may open on an almost empty stage, so its poster is the fullest of this many first pictures. */
const CANDIDATES = 4;

function drawPoster(guide: Session): Poster {
  const posters = guide.scenes
    .filter(standsAlone)
    .slice(0, CANDIDATES)
    .flatMap((scene) => {
      const paint = runPainter(guide, scene) ?? figurePainter(scene);
      const options = { size: posterSize, title: scene.headline };
      return paint ? { light: paint({ ...options, theme: "light" }), dark: paint({ ...options, theme: "dark" }) } : [];
    });
  const [fullest] = posters.toSorted((a, b) => b.light.length - a.light.length);
  if (!fullest) throw new Error(`“${guide.title}” has no scene for a poster.`);
  return fullest;
}

export const guidePosters = (): Readonly<Record<string, Poster>> =>
  Object.fromEntries(
    guidesBySeason.slice(1).flatMap((guides) => guides.map((guide) => [guidePosterName(guide.id), drawPoster(guide)])),
  );

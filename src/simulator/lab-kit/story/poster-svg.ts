// Writes a scenario's preview image (its *poster*) as a standalone SVG document, for the terminal and the website.
import { RunIndex } from "#simulator/views/run-index";
import type { Size } from "#simulator/views/draw/geometry";
import type { PrintTheme } from "#simulator/views/draw/print-colours";
import { diagramToSvg } from "#simulator/views/diagram/diagram-file";
import type { Lab } from "../lab";
import { replayRun } from "../runs/replay";
import { openingScenario } from "../settings";
import { posterOf, scenarioQuestion } from "./poster";
import { type Story, tellRun } from "./story";

export interface PosterOptions {
  /** In pixels. */
  readonly size: Size;
  readonly theme: PrintTheme;
  /** Whether the question is written below the picture. It is the document's title in any case. */
  readonly showsQuestion?: boolean;
}

/** Draws the poster of the scenario that a simulation opens on. */
export function posterSvg(lab: Lab, options: PosterOptions): string {
  const { scenario, setup, recording } = replayRun(lab, { lab: lab.id, scenario: openingScenario(lab)?.id });
  return posterSvgOfRun(tellRun({ lab, scenario, setup, run: recording }), options);
}

/** Like `posterSvg`, for a run that has already been played and narrated. */
export function posterSvgOfRun(story: Story, { size, theme, showsQuestion }: PosterOptions): string {
  const { presenter } = story.lab;
  const { tints } = new RunIndex(presenter).extend(story.run);
  const title = scenarioQuestion(story.scenario);
  const options = { size, theme, tints, title, headline: showsQuestion ? title : undefined };
  return diagramToSvg((room) => posterOf(story, { presenter, size: room, showsLegend: false }), options);
}

// Everything that a scene or a switch shows, as text to match against.
import { chartLines, labelsOf, type PlayedStory } from "../../../src/cli/papers/scene-text";
import { pairOfSwitch, clipOfScene } from "../../../src/lab-kit/story/guide-runs";
import type { Clip } from "../../../src/lab-kit/story/clip";
import { findFigure } from "../../../src/reading/figures/index";
import { labOf, type Scene } from "../../../src/reading/scenes/scene";
import { joinNarration, narrate } from "../../../src/views/narration";
import { formatPhrase } from "../../../src/views/presenter";

/** Returns one line for each step, with its reason, then the violated invariants and the last picture's words. */
function takeText(clip: Clip, from = clip.from): string {
  const { lab, setup, run, to } = clip;
  const { events, worlds } = run;
  const steps = events.slice(from, to).map((event) => {
    const summary = lab.summarizeStep?.(event, worlds[event.index + 1]!, worlds[event.index]!, setup);
    const phrases = summary
      ? [summary.phrase, summary.reason ?? []]
      : [joinNarration(narrate(event, worlds, lab.presenter))];
    return phrases.map((phrase) => formatPhrase(phrase, lab.presenter)).join(" ");
  });
  const violated = run.violations().flatMap(({ property, step }) => (step <= to ? [`Violated: ${property}`] : []));
  return [...steps, ...violated, `Last picture: ${labelsOf(clip).join(" ")}`].join("\n");
}

export function sceneTranscript(story: PlayedStory, scene: Scene): string {
  const { cue } = scene;
  if (cue.kind === "figure") return findFigure(cue.name)?.altText ?? "";
  const lab = story.lab(labOf(cue));
  if (!lab || cue.kind === "turn") return "";
  if (lab.kind === "study") return chartLines(lab, cue.target).join("\n");
  return takeText(clipOfScene(lab, story.scenes, scene, false)!);
}

/** Tells the whole run without the rule of a scene's first switch. */
export function switchTranscript(story: PlayedStory, scene: Scene): string {
  const rule = scene.switches[0]!;
  const lab = story.lab(rule.lab);
  const pair = lab && lab.kind !== "study" ? pairOfSwitch(lab, story.scenes, { scene, rule }) : undefined;
  return pair ? takeText(pair.broken, 0) : "";
}

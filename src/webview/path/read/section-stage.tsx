// The picture in the margin of a paper: the guide's stage, at rest until the reader plays it.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { labOf } from "../../../reading/scenes/scene";
import { hasSwitchedRule } from "../../pdf/rules/rule-actions";
import { loadLab } from "../../player/code/lab-code";
import { useLoaded } from "../../ui/use-loaded";
import { PathScene } from "../path-scene";
import type { PaperProps } from "../step-props";
import { titleOf, withScenario } from "./section-run";
import type { SectionScene } from "./section-scene";

export function SectionStage({
  path,
  paper,
  host,
  scene,
  rule,
}: Pick<PaperProps, "path" | "paper" | "host"> & SectionScene): JSX.Element {
  const { cue } = scene;
  const id = labOf(cue);
  const { value: lab } = useLoaded(async () => (id === undefined ? undefined : loadLab(id)), id);
  const target = cue.kind === "run" ? cue.target : undefined;
  const headline = scene.headline || (target ? titleOf(lab, withScenario(lab, target)) : "");
  const detail = rule && !hasSwitchedRule.get() ? "Switch off the blue sentence, and watch again." : "";
  const shown = useMemo(() => ({ ...scene, headline, detail }), [scene, headline, detail]);
  // The player opens at the start of the run, so that there is something to watch.
  const takeControls = (): void =>
    target && paper.actions.play({ ...target.run, lab: target.lab, scenario: target.scenario });
  return (
    <section class="read-picture" aria-label="Picture">
      <PathScene path={path} host={{ ...host, openLab: takeControls }} scene={shown} isStill />
    </section>
  );
}

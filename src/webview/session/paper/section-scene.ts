// Chooses the picture beside a section of the paper, and follows the page within that section.
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { PathReading, ReadStep } from "../../../reading/path/path";
import { labOf, type Scene, sceneOfRun, standsAlone } from "../../../reading/scenes/scene";
import type { LabReference } from "../../../reading/session/session";
import type { PaperController } from "../../pdf/paper-controller";
import type { LocatedRule } from "../../pdf/rules/located-rules";
import { openingSceneOf } from "../path-scene";
import type { PaperProps } from "../step-props";
import { hasSwitchedRule } from "../../pdf/rules/rule-actions";
import { loadLab } from "../../player/code/lab-code";
import { useLoaded } from "../../ui/use-loaded";
import { titleOf, withScenario } from "./section-run";

interface SectionScene {
  readonly scene: Scene;
  /** Set if the scene is the one that this rule's switch replays. */
  readonly rule?: LocatedRule;
}

/** Returns the scene in which the guide introduces a rule. */
const sceneOfRule = (
  scenes: readonly Scene[],
  { lab, id }: { readonly lab: string; readonly id: string },
): Scene | undefined =>
  scenes.find(
    ({ cue, switches }) =>
      cue.kind === "run" && switches.some((each) => each.lab === lab && each.id === id && each.decisions),
  );

/** A guide's scene of the same run has a headline that states its point. Otherwise the headline is left empty. */
function sceneOfTarget(scenes: readonly Scene[], target: LabReference): Scene {
  const isSame = ({ cue, prediction, fault }: Scene): boolean =>
    cue.kind === "run" &&
    !prediction &&
    !fault &&
    cue.target.lab === target.lab &&
    cue.target.scenario === target.scenario;
  return (target.moment === undefined ? scenes.findLast(isSame) : undefined) ?? sceneOfRun({ target });
}

/** Returns the first picture in the part of the guide that cites the section. */
function sceneOfPassage(scenes: readonly Scene[], { passages = [] }: ReadStep): Scene | undefined {
  const heading = passages[0] && document.getElementById(passages[0].anchor);
  for (
    let block: Element | null | undefined = heading;
    block && (block === heading || !block.matches("h2"));
    block = block.nextElementSibling
  ) {
    const id = block.getAttribute("data-scene");
    const scene = scenes.find((each) => each.id === id && standsAlone(each));
    if (scene) return scene;
  }
  return undefined;
}

/** `related` is the id of the simulation to show for a section that names none. */
export function sceneOfStep(
  scenes: readonly Scene[],
  reading: PathReading,
  step: ReadStep,
  related?: string | null,
): Scene | undefined {
  if (step.hasNoPicture) return undefined;
  const target = step.lab ?? (related ? { lab: related } : undefined);
  const own = target ? sceneOfTarget(scenes, target) : sceneOfPassage(scenes, step);
  const isFirst = step.html !== "" && step.id === reading.steps[0]?.id;
  return own ?? (isFirst ? openingSceneOf(scenes, reading.id) : undefined);
}

/** Returns the first rule whose sentence is on screen and which the guide has a scene for. */
function useVisibleRule(paper: PaperController, scenes: readonly Scene[]): LocatedRule | undefined {
  const { rules, content, extent } = paper.state;
  const [visible, setVisible] = useState<LocatedRule>();
  useLayoutEffect(() => {
    const staged = rules.filter((rule) => rule.fit !== "opposite" && sceneOfRule(scenes, rule));
    if (staged.length === 0) return setVisible(undefined);
    const follow = (): void => {
      const lines = new Set(paper.navigation.visibleLines().map((at) => content?.passages.paper.lines[at]));
      setVisible(staged.find(({ firstLine }) => lines.has(firstLine)));
    };
    follow();
    const { scroller } = paper.elements;
    scroller.addEventListener("scroll", follow, { passive: true });
    return () => scroller.removeEventListener("scroll", follow);
  }, [rules, extent]);
  return visible;
}

function useChosenScene({ paper, path: { scenes }, step, reading }: PaperProps): SectionScene | undefined {
  const rule = useVisibleRule(paper, scenes);
  const related = reading.steps.some(({ html }) => html !== "")
    ? undefined
    : (paper.state.guide?.lab ?? paper.state.lab);
  return useMemo(() => {
    const ofRule = rule && sceneOfRule(scenes, rule);
    if (ofRule) return { scene: ofRule, rule };
    const scene = sceneOfStep(scenes, reading, step, related);
    return scene && { scene };
  }, [rule, step.id, related]);
}

export function useSectionScene(props: PaperProps): Scene | undefined {
  const { scene, rule } = useChosenScene(props) ?? {};
  return useTitledScene(scene, rule && !hasSwitchedRule.get() ? "Switch off the blue sentence, and watch again." : "");
}

/** A scene without a headline gets its scenario's title. */
export function useTitledScene(scene: Scene | undefined, detail = ""): Scene | undefined {
  const id = scene && labOf(scene.cue);
  const { value: lab } = useLoaded(async () => (id === undefined ? undefined : loadLab(id)), id);
  const target = scene?.cue.kind === "run" ? scene.cue.target : undefined;
  const headline = scene?.headline || (target ? titleOf(lab, withScenario(lab, target)) : "");
  return useMemo(() => scene && { ...scene, headline, detail }, [scene, headline, detail]);
}

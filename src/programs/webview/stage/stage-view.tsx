// The stage beside a guide's text. It is a separate bundle.
import { type JSX, render } from "preact";
import { useEffect, useErrorBoundary } from "preact/hooks";
import { errorMessage } from "#base/errors";
import { scenarioQuestionAt } from "#simulator/lab-kit/story/cue-run";
import { handlesOfScene, runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { type Casts, isStill, labOf, originOfSwitch, type Scene } from "#reading/model/scene";
import { computeAhead } from "../chart/first-results";
import { whenIdle } from "../platform/idle";
import { ignoring } from "#programs/wire/failures";
import { openChart } from "./chart-scene";
import { Frame } from "./frame";
import { HandleScene } from "./handle-scene";
import { switchesOff } from "./handle-state";
import { loadGuideLab, useGuideLab } from "../player/guide-lab";
import { loadDrawings } from "./load-drawings";
import { SceneView } from "./scene-view";
import type { StageProps } from "./showing";
import { SwitchScene } from "./switch-scene";
import { TurnScene } from "./turn-scene";
import { HandoverContext } from "./handover";

export { playOpening } from "./opening";
export { SceneStill } from "./scene-still";

export const renderStage = (stage: Element, props: StageProps): void => {
  stage.toggleAttribute("data-private", props.showing.scene.isPrivate === true);
  render(
    <HandoverContext.Provider value={props.pane}>
      <Stage key={props.showing.id} {...props} />
    </HandoverContext.Provider>,
    stage,
  );
};

/** Returns the question that a scene's scenario asks, for a prediction that has no answers of its own. */
export async function ownQuestion(scene: Scene, casts: Casts) {
  const lab = await loadGuideLab(labOf(scene.cue) ?? "", casts);
  const played = lab.kind === "study" ? undefined : runOfScene(lab, scene);
  return played && scenarioQuestionAt(played);
}

/** The number of scenes ahead that are prepared, and how long that waits for an idle moment. */
const PREPARED_SCENES = 2;
const PREPARE_WITHIN_MS = 1000;

/** Loads a scene's image, drawing or simulation, and computes its chart. */
async function load(scene: Scene, { casts, stills }: StageProps): Promise<void> {
  const { cue } = scene;
  if (isStill(cue)) await stills.load(scene);
  if (cue.kind === "figure") await loadDrawings();
  const id = labOf(cue);
  const lab = id === undefined ? undefined : await loadGuideLab(id, casts);
  if (lab?.kind === "study" && cue.kind === "run") await computeAhead(openChart(lab, cue.target, scene));
}

/** Resolves once a scene can be drawn. A failure is reported when the scene is shown. */
export const prepareScene = (scene: Scene, props: StageProps): Promise<void> =>
  load(scene, props).catch(ignoring("it is reported when the scene is shown"));

async function reportSwitches(scene: Scene, { casts, startOff }: StageProps): Promise<void> {
  if (scene.cue.kind !== "run" || scene.switches.length === 0) return;
  const lab = await loadGuideLab(scene.cue.target.lab, casts);
  if (lab.kind !== "study") startOff(scene, switchesOff(lab, scene));
}

/** A failure is reported when its scene is shown. */
function prepareNext(props: StageProps): void {
  const { scenes, showing } = props;
  const next = scenes.indexOf(showing.scene) + 1;
  for (const each of scenes.slice(next, next + PREPARED_SCENES))
    Promise.all([load(each, props), reportSwitches(each, props)]).catch(
      ignoring("it is reported when the scene is shown"),
    );
}

function Stage(props: StageProps): JSX.Element {
  const { scene, crossedOut } = props.showing;
  const [error] = useErrorBoundary((cause) => reportError(cause)) as [unknown, unknown];
  useEffect(() => {
    reportSwitches(scene, props).catch(ignoring("it is reported when the scene is shown"));
    return whenIdle(() => prepareNext(props), PREPARE_WITHIN_MS);
  }, []);
  if (error !== undefined) return <Frame kind="waiting" headline={scene.headline} detail={errorMessage(error)} />;
  if (crossedOut) return <Interactive {...props} id={crossedOut.rule.lab} />;
  return scene.cue.kind === "turn" ? <Interactive {...props} id={scene.cue.lab} /> : <SceneView {...props} />;
}

/** A switch or a turn. */
function Interactive({ id, ...props }: StageProps & { readonly id: string }): JSX.Element {
  const { scene, crossedOut } = props.showing;
  const { lab, error } = useGuideLab(id, props.casts);
  const protocol = lab?.kind === "study" ? undefined : lab;
  const origin = crossedOut && originOfSwitch(props.scenes, crossedOut);
  const handled = protocol && origin && handlesOfScene(protocol, origin.scene);
  // A switch that repeats another plays a pair, because flipping it back returns to a different scene.
  if (handled && origin.scene === scene) return <HandleScene {...props} {...origin} handled={handled} />;
  if (protocol && crossedOut)
    return <SwitchScene {...props} lab={protocol} placed={crossedOut} replaced={crossedOut.scene} />;
  if (protocol && scene.cue.kind === "turn")
    return <TurnScene {...props} lab={protocol} challenge={scene.cue.challenge} />;
  return <Frame kind="waiting" headline={error ? scene.headline : ""} detail={error} />;
}

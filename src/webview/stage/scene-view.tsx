// Shows one scene that needs nothing from its page: a drawing, a chart or a run.
import type { JSX } from "preact";
import type { Casts } from "../../reading/scenes/scene";
import { useGuideLab } from "../player/guide-lab";
import { ChartScene } from "./chart-scene";
import { Frame } from "./frame";
import { RunScene, type SceneProps as RunProps } from "./run-scene";
import { DrawingView } from "./scene-still";
import type { LabReference } from "../../reading/session/session";

type SceneProps = RunProps & { readonly casts: Casts };

export function SceneView(props: SceneProps): JSX.Element {
  const { scene, isRequested } = props.showing;
  if (scene.cue.kind === "run") return <Simulation {...props} target={scene.cue.target} />;
  return (
    <Frame kind="drawing" headline={scene.headline} detail={scene.detail} isLive={isRequested}>
      <div class="stage-picture">{scene.cue.kind === "figure" && <DrawingView name={scene.cue.name} />}</div>
    </Frame>
  );
}

function Simulation({ target, ...props }: SceneProps & { readonly target: LabReference }): JSX.Element {
  const { lab, error } = useGuideLab(target.lab, props.casts);
  if (!lab) return <Frame kind="waiting" headline={error ? props.showing.scene.headline : ""} detail={error} />;
  return lab.kind === "study" ? (
    <ChartScene {...props} study={lab} target={target} />
  ) : (
    <RunScene {...props} lab={lab} />
  );
}

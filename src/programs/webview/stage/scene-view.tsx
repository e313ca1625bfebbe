// Shows one scene that the reader only watches: a drawing, an image, a chart or a run.
import type { JSX } from "preact";
import { handlesOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { type Casts, isStill } from "#reading/model/scene";
import { useGuideLab } from "../player/guide-lab";
import { ChartScene } from "./chart-scene";
import { Frame } from "./frame";
import { HandleScene } from "./handle-scene";
import { RunScene, type SceneProps as RunProps } from "./run-scene";
import { DrawingView } from "./scene-still";
import type { Stills } from "./showing";
import { StillView } from "./still-scene";
import type { LabReference } from "#reading/model/session";

type SceneProps = RunProps & { readonly casts: Casts; readonly stills?: Stills | undefined };

export function SceneView(props: SceneProps): JSX.Element {
  const { scene, isRequested } = props.showing;
  if (scene.cue.kind === "run") return <Simulation {...props} target={scene.cue.target} />;
  if (scene.cue.kind === "title") return <Frame kind="waiting" headline={scene.headline} />;
  return (
    <Frame kind="drawing" headline={scene.headline} detail={scene.detail} isLive={isRequested}>
      <div class="stage-picture">
        {scene.cue.kind === "figure" && <DrawingView name={scene.cue.name} />}
        {isStill(scene.cue) && props.stills && <StillView scene={scene} stills={props.stills} />}
      </div>
    </Frame>
  );
}

function Simulation({ target, ...props }: SceneProps & { readonly target: LabReference }): JSX.Element {
  const { lab, error } = useGuideLab(target.lab, props.casts);
  if (!lab) return <Frame kind="waiting" headline={error ? props.showing.scene.headline : ""} detail={error} />;
  if (lab.kind === "study") return <ChartScene {...props} study={lab} target={target} />;
  const { scene, isAsking } = props.showing;
  const handled = isAsking ? undefined : handlesOfScene(lab, scene);
  return handled ? <HandleScene key={handled} {...props} {...{ handled, scene }} /> : <RunScene {...props} lab={lab} />;
}

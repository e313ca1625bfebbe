// The picture at the top of "Start here": a run that follows the page's switch, or the reader's last scene.
import { type JSX, render } from "preact";
import { useState } from "preact/hooks";
import type { Pair } from "../../lab-kit/story/pair";
import type { StagedScene } from "../../reading/page/opening";
import { labOf } from "../../reading/scenes/scene";
import { loadGuideLab } from "../player/guide-lab";
import { captionAt, ClipPicture, isResting, startClip } from "./clip-view";
import { Caption, Frame } from "./frame";
import { guidePair } from "./guide-pair";
import { SceneView } from "./scene-view";

export async function playOpening(stage: HTMLElement): Promise<void> {
  const { scene, casts } = JSON.parse(stage.dataset["staged"] ?? "") as StagedScene;
  const toggle = stage.parentElement?.querySelector<HTMLInputElement>("[role=switch]");
  const id = labOf(scene.cue);
  const lab = id === undefined ? undefined : await loadGuideLab(id, casts);
  const [rule] = scene.switches;
  const pair = toggle && rule && lab && lab.kind !== "study" ? guidePair(lab, [scene], { scene, rule }) : undefined;
  stage.replaceChildren();
  if (!toggle || !pair) {
    const showing = { id: 0, scene, plays: false, isAsking: false };
    return render(<SceneView scenes={[]} {...{ casts, showing }} />, stage);
  }
  const show = (): void =>
    render(<Side key={toggle.checked} pair={pair} isOn={toggle.checked} headline={scene.headline} />, stage);
  toggle.addEventListener("change", show);
  show();
}

interface SideProps {
  readonly pair: Pair;
  readonly isOn: boolean;
  readonly headline: string;
}

/** Plays only from just before the decision, so that the result follows the click within seconds. */
function Side({ pair, isOn, headline }: SideProps): JSX.Element {
  const clip = isOn ? pair.kept : pair.broken;
  const [state, setState] = useState(() => startClip(clip, true, Math.max(clip.from, clip.decidedAt - 1)));
  const hasFailed = !isOn && state.cursor === clip.to && isResting(state);
  return (
    <Frame
      kind="run"
      headline={hasFailed ? pair.harm.headline : headline}
      tone={hasFailed ? "failure" : undefined}
      isLive
    >
      <ClipPicture {...{ clip, state, setState }} />
      <Caption>{(hasFailed && pair.harm.cause) || captionAt(clip, state.cursor)}</Caption>
    </Frame>
  );
}

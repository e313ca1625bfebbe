// The picture at the top of "Start here": a run that follows the page's switch, or the reader's last scene.
import { type JSX, render } from "preact";
import { useMemo } from "preact/hooks";
import { withFullStop } from "#base/text";
import { captionAt, type Clip, clipOf } from "#simulator/lab-kit/story/clip";
import type { Pair } from "#simulator/lab-kit/story/pair";
import type { StagedScene } from "#reading/page/opening";
import { labOf } from "#reading/model/scene";
import { loadGuideLab } from "../player/guide-lab";
import { useNarration } from "../ui/narrate";
import { hasReached, useClipPlayback } from "../player/clip/clip-playback";
import { ClipPicture } from "../player/clip/clip-picture";
import { Caption, Frame } from "./frame";
import { guidePair } from "./guide-pair";
import { SceneView } from "./scene-view";
import { sideTitle } from "./scene-words";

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
  const show = (isFlipped: boolean): void =>
    render(
      <Side key={toggle.checked} {...{ pair, isFlipped }} isOn={toggle.checked} headline={scene.headline} />,
      stage,
    );
  toggle.addEventListener("change", () => show(true));
  show(false);
}

interface SideProps {
  readonly pair: Pair;
  readonly isOn: boolean;
  /** Whether the reader has just used the switch. */
  readonly isFlipped: boolean;
  readonly headline: string;
}

/** Cuts a side down to its decision and any harm, so that the picture answers the click within seconds. */
function shortClip({ kept, broken }: Pair, isOn: boolean): Clip {
  const side = isOn ? kept : broken;
  const to = isOn ? kept.decidedAt : broken.to;
  const staging = isOn ? {} : { harm: { at: to, isStuck: false } };
  return clipOf(
    { ...side, run: side.run.fork(to) },
    isOn ? side.from : Math.max(side.from, side.decidedAt - 1),
    to,
    staging,
  );
}

const verdictOn = ({ kept, broken, harm }: Pair, isOn: boolean): string =>
  isOn ? `With the rule: ${kept.line}` : `Without the rule: ${withFullStop(broken.line)} ${harm.headline}`;

function Side({ pair, isOn, isFlipped, headline }: SideProps): JSX.Element {
  const clip = useMemo(() => shortClip(pair, isOn), []);
  const [playback, status] = useClipPlayback(clip);
  const isOver = hasReached(status, clip.to);
  const hasFailed = !isOn && isOver;
  useNarration(isFlipped ? verdictOn(pair, isOn) : "");
  return (
    <Frame
      kind="run"
      headline={hasFailed ? pair.harm.headline : isOn && (isOver || !isFlipped) ? headline : sideTitle(isOn)}
      tone={hasFailed ? "failure" : undefined}
      isLive
    >
      <ClipPicture playback={playback} />
      <Caption>{(hasFailed && pair.harm.cause) || captionAt(clip, status.state)}</Caption>
    </Frame>
  );
}

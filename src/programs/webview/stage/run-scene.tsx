// A scene that shows a protocol's run. The passage's phrases move it; without any, it plays by itself.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import { beatsOf, captionAt, type Clip, endingLine, lineOf, violationLine } from "#simulator/lab-kit/story/clip";
import { clipOfScene, runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { rulesOffLine } from "#simulator/lab-kit/story/setup-changes";
import { hasIntroduced } from "#reading/model/scene";
import { useNarration } from "../ui/narrate";
import { hasReached, useClipPlayback } from "../player/clip/clip-playback";
import { ClipView } from "./clip-view";
import { Frame } from "./frame";
import { runTitle } from "./scene-words";
import type { StageProps } from "./showing";
import { useCaption } from "./use-caption";
import { openingState } from "./paced-picture";
import { usePacing } from "./use-pacing";

export type SceneProps = Pick<StageProps, "scenes" | "showing">;

export function RunScene({ lab, ...props }: SceneProps & { readonly lab: Lab }): JSX.Element {
  const { scenes, showing } = props;
  const { scene, isAsking } = showing;
  const clip = useMemo(() => clipOfScene(lab, scenes, scene, isAsking), []);
  const [problem] = runOfScene(lab, scene)?.problems ?? [];
  return clip ? <Run {...props} {...{ clip, problem }} /> : <Frame kind="waiting" headline={scene.headline} />;
}

interface RunProps extends SceneProps {
  readonly clip: Clip;
  readonly problem: string | undefined;
}

function Run({ clip, problem, scenes, showing }: RunProps): JSX.Element {
  const { scene, isAsking, isRequested } = showing;
  const [playback, status] = useClipPlayback(clip, ...openingState(clip, showing));
  const paced = usePacing(playback, showing.pacing);
  const { isReading, isChosen } = paced;
  const isOver = hasReached(status, clip.to);
  // Outside a guide, the headline of an open question only sets the scene.
  const { interim } = runTitle(scenes, showing, clip, isOver || (isAsking && scenes.length === 0));
  const stepCaption = useCaption(playback);
  // A remark may show the failure that a later rule cures, while that rule's switch on the page is on.
  const isKnown = (id: string): boolean =>
    (scenes.length === 0 && !showing.pacing) || hasIntroduced(scenes, showing.holder ?? scene, clip.lab.id, id);
  // The name of a missing rule might answer an open question.
  const rulesOff = isAsking ? undefined : rulesOffLine(clip, isKnown);
  const unknown = clip.staging.phrases?.find(({ state }) => state === undefined);
  // A remark that rests on its rule's decision keeps that step's caption.
  const isRestingRemark = scenes.length === 0 && showing.pacing !== undefined && !isChosen && !clip.staging.decision;
  // The headline of a passage states the point of the last frame, and its last event seldom does.
  const conclusion = (scenes.includes(scene) || isRestingRemark) && isOver ? (violationLine(clip) ?? "") : undefined;
  const ending = showing.tellsEnding && isOver ? endingLine(clip) : undefined;
  // A guide's phrase is its own caption, but a paper's author was not describing this run.
  const caption = isReading && interim === undefined && scenes.length > 0 ? "" : (conclusion ?? ending ?? stepCaption);
  const narration = (): string =>
    beatsOf(clip)
      .map((beat) => lineOf(clip, beat))
      .join(" ");
  const whole = useMemo(() => (isRequested && showing.plays && !isReading ? narration() : ""), []);
  useNarration(isChosen ? captionAt(clip, status.state) || "The start of the run." : whole);
  return (
    <ClipView
      {...{ playback, paced, isAsking }}
      headline={scene.headline}
      detail={[scene.detail, rulesOff].filter(Boolean).join(" ")}
      interim={interim}
      isLive={isRequested}
      caption={problem ?? (unknown ? `This scene has no step “${unknown.step}”.` : caption)}
    />
  );
}

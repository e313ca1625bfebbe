// The picture for something that the reader has pressed in the paper: a rule's switch, a figure, an idea or a link.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Lab } from "../../../lab-kit/lab";
import { clipOf, violationLine } from "../../../lab-kit/story/clip";
import { sceneOfRun } from "../../../reading/scenes/scene";
import type { Pressed } from "../../pdf/paper-state";
import { hasReached, useClipPlayback } from "../../player/clip/clip-playback";
import { useGuideLab } from "../../player/guide-lab";
import { recordingOf } from "../../player/state/player-state";
import { presenterWithVocabulary } from "../../player/state/selectors";
import { RulesListener } from "../../stage/clip-handover";
import { ClipView } from "../../stage/clip-view";
import { Frame } from "../../stage/frame";
import { openIdeaRun } from "../ideas/idea-run";
import { PathScene } from "../path-scene";
import { RulePicture } from "../rule-picture";
import type { PaperProps } from "../step-props";
import { titleOf, withScenario } from "./section-run";

export function PressedPicture({ pressed, ...props }: PaperProps & { readonly pressed: Pressed }): JSX.Element {
  const { state, actions } = props.paper;
  return (
    <RulesListener.Provider value={(picturedRules) => actions.set({ picturedRules })}>
      {pressed.kind === "rule" ? (
        <RulePicture {...props} rule={pressed} vocabulary={state.stated?.vocabulary} restore={actions.release} />
      ) : (
        <PressedRun key={pressed} {...props} pressed={pressed} />
      )}
    </RulesListener.Provider>
  );
}

type RunProps = PaperProps & { readonly pressed: Extract<Pressed, { kind: "run" }> };

function PressedRun(props: RunProps): JSX.Element {
  const { target } = props.pressed;
  const { lab, error = "" } = useGuideLab(target.lab, props.path.casts);
  if (!lab) return <Frame kind="waiting" headline={error} />;
  if (lab.kind !== "study") return <ProtocolClip {...props} lab={lab} />;
  return <PathScene {...props} scene={sceneOfRun({ target: { lab: lab.id, run: target } }, titleOf(lab, target))} />;
}

/** Plays on from the moment that the target names. */
function ProtocolClip({ lab, paper, pressed: { target, idea } }: RunProps & { readonly lab: Lab }): JSX.Element {
  const clip = useMemo(() => {
    const worded = { ...lab, presenter: presenterWithVocabulary(lab, paper.state.stated?.vocabulary) };
    const { run, end } = openIdeaRun(worded, idea?.clip ?? { target: withScenario(lab, target) });
    const from = run.cursor < end ? run.cursor : 0;
    return clipOf({ ...run, run: recordingOf(run) }, from, Math.max(end, run.cursor));
  }, []);
  const [playback, status] = useClipPlayback(clip);
  return (
    <Frame kind="run" headline={clip.scenario.title} isLive>
      <ClipView playback={playback} caption={hasReached(status, clip.to) ? violationLine(clip) : undefined} />
    </Frame>
  );
}

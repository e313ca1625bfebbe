// The picture for something that the reader has pressed in the paper: a rule's switch, a figure, an idea or a link.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import { violationLine } from "#simulator/lab-kit/story/clip";
import { linkedClip } from "#simulator/lab-kit/scenes/linked-clip";
import { sceneOfRun } from "#reading/model/scene";
import type { Pressed } from "../../pdf/paper-state";
import { caveatOf } from "../../pdf/rules/caveat";
import { hasReached, useClipPlayback } from "../../player/clip/clip-playback";
import { useGuideLab } from "../../player/guide-lab";
import { presenterWithVocabulary } from "../../player/state/selectors";
import { RulesListener } from "../../stage/clip-handover";
import { ClipView } from "../../stage/clip-view";
import { Frame } from "../../stage/frame";
import { PathScene } from "../path-scene";
import { RulePicture, type ShownScene } from "../rule-picture";
import type { PaperProps } from "../step-props";
import { titleOf } from "./section-run";

interface Props extends PaperProps {
  readonly pressed: Pressed;
  /** The scene that the picture replaces. A switch replays it, if it goes worse without the rule. */
  readonly remark?: ShownScene | undefined;
}

export function PressedPicture({ pressed, remark, ...props }: Props): JSX.Element {
  const { actions } = props.paper;
  return (
    <RulesListener.Provider value={(picturedRules) => actions.set({ picturedRules })}>
      {pressed.kind === "rule" ? (
        <PressedRule {...props} {...{ pressed, remark }} />
      ) : (
        <PressedRun key={pressed} {...props} pressed={pressed} />
      )}
    </RulesListener.Provider>
  );
}

function PressedRule({ pressed, remark, ...props }: Props & { readonly pressed: { kind: "rule" } }): JSX.Element {
  const { state, actions } = props.paper;
  const rule = [...state.rules, ...state.missingRules].find(({ lab, id }) => lab === pressed.lab && id === pressed.id);
  const caveat = rule && caveatOf(rule);
  const vocabulary = state.stated?.vocabulary;
  return <RulePicture {...props} {...{ vocabulary, caveat }} rule={pressed} shown={remark} restore={actions.release} />;
}

type RunProps = PaperProps & { readonly pressed: Extract<Pressed, { kind: "run" }> };

function PressedRun(props: RunProps): JSX.Element {
  const { target } = props.pressed;
  const { lab, error = "" } = useGuideLab(target.lab, props.path.casts);
  if (!lab) return <Frame kind="waiting" headline={error} />;
  if (lab.kind !== "study") return <ProtocolClip {...props} lab={lab} />;
  return <PathScene {...props} scene={sceneOfRun({ target: { lab: lab.id, run: target } }, titleOf(lab, target))} />;
}

function ProtocolClip({ lab, paper, pressed: { target, idea } }: RunProps & { readonly lab: Lab }): JSX.Element {
  const clip = useMemo(() => {
    const worded = { ...lab, presenter: presenterWithVocabulary(lab, paper.state.stated?.vocabulary) };
    return linkedClip(worded, target, idea?.clip?.until);
  }, []);
  const [playback, status] = useClipPlayback(clip);
  const caption = hasReached(status, clip.to) ? violationLine(clip) : undefined;
  return <ClipView {...{ playback, caption }} headline={clip.scenario.title} isLive />;
}

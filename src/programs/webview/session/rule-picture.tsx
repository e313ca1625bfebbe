// A rule that is crossed out away from the guide. It replays the run on screen if that needs the rule, and otherwise
// the pair of runs that the guide's own switch would.
import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import type { PathStep } from "#reading/path/path";
import { type Casts, type PlacedSwitch, type Scene, sceneOfRun } from "#reading/model/scene";
import { useGuideLab } from "../player/guide-lab";
import { nextProposal, proposalTitle } from "../player/proposals/guesses";
import { presenterWithVocabulary } from "../player/state/selectors";
import { Frame } from "../stage/frame";
import { switchInGuide, switchOnScene } from "../stage/guide-pair";
import type { SeenFailure, StageProps } from "../stage/showing";
import { SwitchScene } from "../stage/switch-scene";
import { Button } from "../ui/button";
import { withBrokenRule } from "./notes/broken-rules";
import { guessStore } from "./discussion/guesses";
import type { StepProps } from "./step-props";

export interface CrossedOutRule {
  readonly lab: string;
  readonly id: string;
  /** What the reader saw when they first crossed it out, which is shown again without a search. */
  readonly seen?: SeenFailure | undefined;
}

/** The scene that was on screen when a rule was crossed out, and the casts that it was drawn with. */
export interface ShownScene {
  readonly scene: Scene;
  readonly casts: Casts;
}

interface Props extends Pick<StepProps<PathStep>, "path" | "progress" | "update" | "host"> {
  /** Each new object plays afresh. */
  readonly rule: CrossedOutRule;
  /** The id of the vocabulary for a rule that the guide has no words for. */
  readonly vocabulary: string | undefined;
  /** How the simulation departs from the paper's sentence. It stands above the picture. */
  readonly caveat: string | undefined;
  readonly shown?: ShownScene | undefined;
  readonly restore?: (() => void) | undefined;
  /** Replaces the offer of a proposal. */
  readonly children?: ComponentChildren;
}

export const RulePicture = (props: Props): JSX.Element => (
  <div class="rule-picture">
    {props.caveat && <p class="path-meta">{props.caveat}</p>}
    <RuleRuns {...props} />
  </div>
);

function RuleRuns(props: Props): JSX.Element {
  const { lab, error = "" } = useGuideLab(props.rule.lab, props.path.casts);
  const { lab: shownLab } = useGuideLab(props.rule.lab, props.shown?.casts ?? props.path.casts);
  if (!lab || lab.kind === "study" || !shownLab || shownLab.kind === "study")
    return <Frame kind="waiting" headline={error} />;
  return <LoadedRule key={props.rule} {...props} {...{ lab, shownLab }} />;
}

/** Without a run to replay, the checker finds the shortest one that fails. */
const switchOutsideGuide = ({ lab, id, seen }: CrossedOutRule): PlacedSwitch => ({
  scene: seen
    ? sceneOfRun({ target: { lab, run: seen.run } })
    : { id: "", cue: { kind: "title" }, headline: "", switches: [] },
  rule: { lab, id, sentence: "" },
});

type LoadedProps = Props & { readonly lab: Lab; readonly shownLab: Lab };

function LoadedRule({ lab, shownLab, rule, vocabulary, restore, ...props }: LoadedProps): JSX.Element {
  const { path, progress, update, host } = props;
  const example = useMemo(() => props.shown, []);
  const replaced = example?.scene;
  const shown = useMemo(() => {
    const own = example && switchOnScene(example.scene, shownLab, rule.id);
    if (own) return { lab: shownLab, placed: own, scenes: [own.scene] };
    const placed = switchInGuide(path.scenes, lab, rule.id, rule.seen);
    if (placed) return { lab, placed, scenes: path.scenes };
    return {
      lab: { ...lab, presenter: presenterWithVocabulary(lab, vocabulary) },
      placed: switchOutsideGuide(rule),
      scenes: [],
    };
  }, []);
  const showing = { id: 0, scene: shown.placed.scene, plays: true, isAsking: false };
  // The reader did not cross out the guide's sentence.
  const failed: StageProps["failed"] = ({ seen: { harm, run } }) =>
    update((before) =>
      withBrokenRule({ ...before, vocabulary: vocabulary ?? before.vocabulary }, { ...rule, seen: { harm, run } }),
    );
  const proposal = nextProposal(lab, rule.id, guessStore(progress, update));
  return (
    <SwitchScene {...shown} {...{ showing, failed, replaced }} {...(restore && { restore })} startsWithout>
      {props.children}
      {proposal && !props.children && (
        <Button variant="link" class="proposal-offer" onClick={() => host.pane.openLink({ lab: lab.id }, proposal.id)}>
          {proposalTitle}
        </Button>
      )}
    </SwitchScene>
  );
}

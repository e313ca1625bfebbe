// The stage beside a proposal: its cluster, then the run that backs the verdict, or the reader's own trial.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { ProposalResult } from "#simulator/lab-kit/check-results";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import { type Clip, lineOf, violationLine } from "#simulator/lab-kit/story/clip";
import { beatLeadingTo } from "#simulator/lab-kit/story/story";
import { proposalClip, trialRun } from "../../player/proposals/proposal-runs";
import { TrialPlayer } from "../../player/trial-player";
import { hasReached, useClipPlayback } from "../../player/clip/clip-playback";
import { ClipView } from "../../stage/clip-view";
import { Frame } from "../../stage/frame";

interface Subject {
  readonly lab: Lab;
  readonly proposal: LabProposal;
}

const endings: Readonly<Record<ProposalResult["verdict"], string>> = {
  works: "In this run, no harm is done",
  breaks: "The new rule breaks a guarantee",
  stuck: "The new rule leaves it stuck",
  undecided: "With the new rule",
};

/** `result` is undefined until the reader has guessed. */
export function ProposalRun({
  lab,
  proposal,
  result,
}: Subject & { readonly result: ProposalResult | undefined }): JSX.Element {
  const clip = useMemo(() => proposalClip(lab, proposal, result), []);
  const [playback, status] = useClipPlayback(clip);
  if (!result || clip.from === clip.to) {
    const caption = result ? "" : storyLine(clip) || "The run waits for your answer.";
    return <ClipView {...{ playback, caption }} headline="With the new rule" isAsking />;
  }
  const isOver = hasReached(status, clip.to);
  const tone = isOver && result.run ? "failure" : undefined;
  const headline = isOver ? endings[result.verdict] : "What happens next?";
  return <ClipView {...{ playback, headline, tone }} caption={isOver ? violationLine(clip) : undefined} />;
}

/** Returns the caption of the step that led to a clip's last state. */
function storyLine(clip: Clip): string {
  const beat = beatLeadingTo(clip, clip.to);
  return beat ? lineOf(clip, beat) : "";
}

export function ProposalTrial({ lab, proposal }: Subject): JSX.Element {
  return (
    <Frame kind="turn" headline="Can you break the new rule?">
      <TrialPlayer open={() => trialRun(lab, proposal)} />
    </Frame>
  );
}

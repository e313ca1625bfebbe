// "Would this work?" on the shared screen: the group votes on a proposal, may try it, and then sees the answer.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import { verdictHeadings } from "#simulator/lab-kit/proposal-result";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import { useGuideLab } from "../player/guide-lab";
import { guesses } from "../player/proposals/guesses";
import { ProposalAnswer, ProposalTerms, quoted } from "../player/proposals/proposal-text";
import { trialRun } from "../player/proposals/proposal-runs";
import { TrialPlayer } from "../player/trial-player";
import { useVerdict } from "../player/proposals/use-verdict";
import { Button } from "../ui/button";
import { describeHands, isInMinutes, withShowOfHands } from "./hands-minutes";
import { Heading } from "./heading";
import { PlayedStage } from "./run-stage";
import type { Meeting } from "./use-meeting";

interface Props {
  readonly meeting: Meeting;
  /** Takes the stage's place. */
  readonly detour: ComponentChildren;
}

type HandsProps = Props & { readonly lab: string; readonly seen: readonly string[] };

export function ShowOfHands({ lab: id, seen, ...props }: HandsProps): JSX.Element {
  const { meeting } = props;
  const { lab, error } = useGuideLab(id, {});
  const [minutes] = useState(meeting.minutes.entry(meeting.stop.id).text);
  const [skipped, setSkipped] = useState(0);
  // Proposals that the guide has not shown come first, because their answers are still unknown.
  const rank = ({ id: own, text }: LabProposal): number =>
    2 * Number(isInMinutes(minutes, text)) + Number(seen.includes(own));
  const proposals = lab && lab.kind !== "study" ? lab.proposals.toSorted((one, other) => rank(one) - rank(other)) : [];
  const proposal = proposals[skipped % proposals.length];
  const another = (): void => {
    setSkipped(skipped + 1);
    meeting.set({ step: 0, hands: [] });
  };
  if (!proposal || !lab || lab.kind === "study")
    return <Heading meeting={meeting}>{error ?? meeting.stop.heading}</Heading>;
  return (
    <Vote key={proposal.id} {...props} {...{ lab, proposal }} another={proposals.length > 1 ? another : undefined} />
  );
}

interface VoteProps extends Props {
  readonly lab: Lab;
  readonly proposal: LabProposal;
  readonly another: (() => void) | undefined;
}

function Vote({ meeting, detour, lab, proposal, another }: VoteProps): JSX.Element {
  const { stop } = meeting;
  const { isRevealed } = meeting.view;
  const { hands = [] } = meeting.progress;
  const [isTrying, setTrying] = useState(false);
  const verdict = useVerdict(lab, isRevealed ? proposal : undefined);
  const { result } = verdict;
  const played = useMemo(() => result && proposalClips(lab, proposal, result)?.answered, [result?.run]);
  useEffect(() => {
    // Without a count, somebody is only looking through the meeting.
    if (!result || !hands.some((count) => count > 0)) return;
    const answer = `${verdictHeadings[result.verdict]} ${result.verdict === proposal.verdict ? proposal.reason : ""}`;
    meeting.edit(stop, {
      text: withShowOfHands(meeting.minutes.entry(stop.id).text, proposal.text, hands, answer.trim()),
    });
  }, [result === undefined]);
  const raise = (at: number): void =>
    meeting.set({ hands: guesses.map((_, each) => (hands[each] ?? 0) + Number(each === at)) });
  return (
    <>
      <Heading meeting={meeting} isSmall={isRevealed} length={proposal.text.length + 20}>
        Would this work? {quoted(proposal)}
      </Heading>
      <div class="meeting-stage">
        {detour ?? (
          <>
            {played ? (
              <PlayedStage clip={played} />
            ) : isTrying || isRevealed ? (
              <div class="meeting-run">
                <TrialPlayer open={() => trialRun(lab, proposal)} />
              </div>
            ) : (
              <div class="meeting-hands">
                {guesses.map(({ title, meaning }, at) => (
                  <button key={title} type="button" class="card" title="Count a hand" onClick={() => raise(at)}>
                    <b>{hands[at] ?? 0}</b> <span>{title}</span> <small>{meaning}</small>
                  </button>
                ))}
              </div>
            )}
            <div class="meeting-answer long" aria-live="polite">
              {isRevealed ? (
                <ProposalAnswer {...verdict} lab={lab} proposal={proposal} />
              ) : (
                <ProposalTerms proposal={proposal} />
              )}
              <p class={isRevealed ? undefined : "visually-hidden"}>{describeHands(hands)}</p>
              <p class="flex-row">
                {!isRevealed && (
                  <Button onClick={() => setTrying(!isTrying)}>
                    {isTrying ? "Back to the count" : "Try to break it together"}
                  </Button>
                )}
                {another && <Button onClick={another}>Another one</Button>}
              </p>
            </div>
          </>
        )}
      </div>
    </>
  );
}

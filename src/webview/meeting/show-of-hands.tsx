// "Would this work?" on the shared screen: the group votes on a proposal, may try it, and then sees the answer.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Lab, LabProposal } from "../../lab-kit/lab";
import { verdictHeadings } from "../../lab-kit/proposal-result";
import type { AgendaQuestion } from "../../reading/meeting/agenda";
import { loadLab } from "../player/code/lab-code";
import { GuidedPlayer } from "../player/guided-player";
import { guesses } from "../player/proposals/guesses";
import { verdictRun, trialRun } from "../player/proposals/proposal-runs";
import { ProposalAnswer, ProposalTerms, quoted } from "../player/proposals/proposal-text";
import { useVerdict } from "../player/proposals/use-verdict";
import { isTyping } from "../platform/shortcuts";
import { Button } from "../ui/button";
import { useLoaded } from "../ui/use-loaded";
import { describeHands, type Hands, isInMinutes, withShowOfHands } from "./hands-minutes";
import type { Meeting } from "./meeting-model";

interface Props {
  readonly meeting: Meeting;
  readonly question: AgendaQuestion & Required<Pick<AgendaQuestion, "hands">>;
  /** Whether a form covers the stage. */
  readonly isCovered: boolean;
  /** Arranges the question and the stage on the screen. */
  readonly layout: (question: ComponentChildren, stage: ComponentChildren) => JSX.Element;
}

export function ShowOfHands(props: Props): JSX.Element {
  const { meeting, question, layout } = props;
  const { value: lab, error } = useLoaded(() => loadLab(question.hands.lab));
  const [minutes] = useState(meeting.minutes.entry(question.id).text);
  const [chosen, choose] = useState<LabProposal>();
  if (lab && lab.kind !== "study") {
    // Those that nobody has met in the guide come first, because nobody knows their answers.
    const isSeen = ({ id }: LabProposal): number => Number(question.hands.seen.includes(id));
    const proposals = lab.proposals.toSorted((one, other) => isSeen(one) - isSeen(other));
    const proposal = chosen ?? proposals.find(({ text }) => !isInMinutes(minutes, text)) ?? proposals[0];
    if (proposal) return <Vote key={proposal.id} {...props} {...{ lab, proposals, proposal, choose }} />;
  }
  return layout(
    <section class="meeting-question">
      <h1 tabIndex={-1}>{question.text}</h1>
      {(lab ?? error) && <p role="alert">{error ?? "This simulation has no proposals."}</p>}
    </section>,
    undefined,
  );
}

interface VoteProps extends Props {
  readonly lab: Lab;
  readonly proposals: readonly LabProposal[];
  readonly proposal: LabProposal;
  readonly choose: (proposal: LabProposal | undefined) => void;
}

function Vote({ meeting, question, isCovered, layout, lab, proposals, proposal, choose }: VoteProps): JSX.Element {
  const [phase, setPhase] = useState<"counting" | "trying" | "asked">("counting");
  const [hands, setHands] = useState<Hands>({});
  const verdict = useVerdict(lab, phase === "asked" ? proposal : undefined);
  const { result } = verdict;
  const run = useMemo(() => (result && verdictRun(lab, proposal, result)) ?? trialRun(lab, proposal), [result?.run]);
  useEffect(() => {
    if (!result) return;
    const answer = `${verdictHeadings[result.verdict]} ${result.verdict === proposal.verdict ? proposal.reason : ""}`;
    const text = withShowOfHands(meeting.minutes.entry(question.id).text, proposal.text, hands, answer.trim());
    meeting.edit(question, { text, answered: true });
  }, [result === undefined]);
  const at = proposals.indexOf(proposal);
  return layout(
    <section class="meeting-question">
      <p class="eyebrow">{question.text}</p>
      <h1 tabIndex={-1} aria-live="polite" class={phase === "asked" ? "longest" : "long"}>
        {quoted(proposal)}
      </h1>
      {phase === "asked" ? (
        <div class="hands-verdict" aria-live="polite">
          <ProposalAnswer {...verdict} lab={lab} proposal={proposal} />
          <p class="meeting-soft">{describeHands(hands)}</p>
        </div>
      ) : (
        <ProposalTerms proposal={proposal} />
      )}
    </section>,
    <section class="card meeting-stage meeting-hands" aria-label="Show of hands">
      {phase === "counting" ? (
        <Count hands={hands} setHands={setHands} hasKeys={!isCovered} />
      ) : (
        <div class="meeting-player">
          <GuidedPlayer run={run} isSealed />
        </div>
      )}
      <div class="meeting-row">
        <span class="meeting-soft">{`${at + 1} of ${proposals.length}`}</span>
        {proposals.length > 1 && (
          <Button
            variant={phase === "asked" ? "primary" : "secondary"}
            onClick={() => choose(proposals[(at + 1) % proposals.length])}
          >
            Another one
          </Button>
        )}
        {phase !== "asked" && (
          <>
            <Button onClick={() => setPhase(phase === "trying" ? "counting" : "trying")}>
              {phase === "trying" ? "Back to the count" : "Try to break it together"}
            </Button>
            <Button variant="primary" onClick={() => setPhase("asked")}>
              Show the answer
            </Button>
          </>
        )}
      </div>
    </section>,
  );
}

interface CountProps {
  readonly hands: Hands;
  readonly setHands: (change: (hands: Hands) => Hands) => void;
  /** Whether the keys 1 to 3 count a hand. */
  readonly hasKeys: boolean;
}

function Count({ hands, setHands, hasKeys }: CountProps): JSX.Element {
  const raise = (verdict: keyof Hands): void =>
    setHands((before) => ({ ...before, [verdict]: (before[verdict] ?? 0) + 1 }));
  useLayoutEffect(() => {
    const onKey = ({ key, target, repeat, ctrlKey, metaKey, altKey }: KeyboardEvent): void => {
      const guess = guesses[Number(key) - 1];
      const isTaken = isTyping(target) || target instanceof HTMLSelectElement;
      if (guess && hasKeys && !(isTaken || repeat || ctrlKey || metaKey || altKey)) raise(guess.verdict);
    };
    document.addEventListener("keydown", onKey);
    return () => document.removeEventListener("keydown", onKey);
  }, [hasKeys]);
  return (
    <div class="hands-count">
      {guesses.map(({ verdict, title, meaning }, at) => (
        <button key={verdict} type="button" aria-keyshortcuts={String(at + 1)} onClick={() => raise(verdict)}>
          <b>{hands[verdict] ?? 0}</b> <span>{title}</span> <span class="meeting-soft">{meaning}</span>
          <kbd aria-hidden="true">{at + 1}</kbd>
        </button>
      ))}
      <p class="meeting-soft">
        Click once for each hand, if you want to count. The count and the answer go into the minutes.{" "}
        <Button variant="link" onClick={() => setHands(() => ({}))}>
          Reset the count
        </Button>
      </p>
      <p class="visually-hidden" role="status">
        {describeHands(hands)}
      </p>
    </div>
  );
}

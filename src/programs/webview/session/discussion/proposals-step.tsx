// "Would this work?" in "Check yourself": the reader judges a few changes to the protocol, one at a time.
import type { JSX } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import type { CheckStep } from "#reading/path/path";
import { withStepDone } from "#reading/path/progress";
import type { Casts } from "#reading/model/scene";
import type { ProposalReference } from "#reading/model/session";
import { loadGuideLab } from "../../player/guide-lab";
import { type Guess, guesses, proposalTitle } from "../../player/proposals/guesses";
import { ProposalAnswer, quoted } from "../../player/proposals/proposal-text";
import { useVerdict } from "../../player/proposals/use-verdict";
import { Alert } from "../../ui/alert";
import { MenuButton } from "../../ui/menu";
import { Beside } from "../../pane/beside";
import { useLoaded } from "../../ui/use-loaded";
import { type StepProps, useForward } from "../step-props";
import { TextAction } from "../text-action";
import { Flag } from "./answer-card";
import { passageOf, skipping } from "./question-steps";
import { useAnswer } from "../use-answer";
import { guessOn, proposalKey, withGuess } from "./guesses";
import { ProposalRun, ProposalTrial } from "./proposal-stage";
import { ScrollingContext } from "./use-followed-rows";

interface Offer {
  readonly reference: ProposalReference;
  readonly lab: Lab;
  readonly proposal: LabProposal;
}

async function loadOffer(reference: ProposalReference, casts: Casts): Promise<Offer> {
  const lab = await loadGuideLab(reference.lab, casts);
  const proposal = lab.kind === "study" ? undefined : lab.proposals.find(({ id }) => id === reference.id);
  if (!proposal || lab.kind === "study") throw new Error(`${lab.title} has no proposal “${reference.id}”.`);
  return { reference, lab, proposal };
}

type Props = StepProps<CheckStep> & { readonly proposals: readonly ProposalReference[] };

export function ProposalsStep(props: Props): JSX.Element {
  const { proposals, progress } = props;
  const { value: offers, error } = useLoaded(() =>
    Promise.all(proposals.map((each) => loadOffer(each, props.path.casts))),
  );
  const [at, open] = useState(() =>
    Math.max(
      proposals.findIndex((each) => !guessOn(progress, each)),
      0,
    ),
  );
  const offer = offers?.[at];
  if (offers && offer) return <OpenProposal key={at} {...props} {...{ offers, offer, open }} />;
  return <Unloaded {...props} error={error} />;
}

/** If loading fails, the forward button skips the step. */
function Unloaded({ setForward, error, host, step }: Props & { readonly error: string | undefined }): JSX.Element {
  useForward(setForward, error === undefined ? { label: "Loading…" } : undefined);
  return (
    <>
      <Alert kind="banner" text={error} />
      <Beside pane={host.pane} passage={passageOf(step)} />
    </>
  );
}

interface OpenProps extends Props {
  readonly offers: readonly Offer[];
  readonly offer: Offer;
  readonly open: (index: number) => void;
}

function OpenProposal(props: OpenProps): JSX.Element {
  const { offers, offer, open, step, progress, update, setForward } = props;
  const { reference, lab, proposal } = offer;
  const guess = guessOn(progress, reference);
  const verdict = useVerdict(lab, guess && proposal);
  const [isTrying, setTrying] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const isScrolling = useContext(ScrollingContext);
  // The row grows when its proposal has loaded, and again with the verdict.
  useLayoutEffect(
    () => void (isScrolling.current || root.current?.scrollIntoView({ block: "nearest" })),
    [verdict.result?.verdict],
  );
  const note = useAnswer(props, `${proposalTitle} ${quoted(proposal)}`, { step: proposalKey(reference) });
  const next = offers.findIndex((other) => other !== offer && !guessOn(progress, other.reference));
  const choose = (answer: Guess): void => {
    if (guess) return;
    setTrying(false);
    props.host.pane.close();
    update((before) => withGuess(next < 0 ? withStepDone(before, step.id) : before, reference, answer));
  };
  const onward = next < 0 ? undefined : { label: "Another one", scrolls: true, act: () => open(next) };
  useForward(setForward, guess ? onward : skipping(props));
  const others = offers.map((other, index) => ({
    title: other.proposal.text,
    small: guessOn(progress, other.reference) && "Answered",
    choose: () => open(index),
  }));
  const markOf = (answer: Guess): string => {
    const { verdict: found = "undecided" } = verdict.result ?? {};
    if (answer === found) return "right";
    return answer === guess && found !== "undecided" ? "wrong" : "";
  };
  const stage = isTrying ? (
    <ProposalTrial {...{ lab, proposal }} />
  ) : (
    <ProposalRun key={verdict.result?.verdict} {...{ lab, proposal }} result={verdict.result} />
  );
  const trialLabel = guess ? "Try it yourself" : "Try it first";
  return (
    <>
      <div class="discussion-own" ref={root}>
        {offers.length > 1 && (
          <p class="path-meta">
            <MenuButton
              class="link"
              label={`Proposal ${offers.indexOf(offer) + 1} of ${offers.length}`}
              items={others}
            />
          </p>
        )}
        <p>{proposal.text}</p>
        {proposal.instead && (
          <p class="discussion-rule">
            {!guess && (
              <del>
                <span class="visually-hidden">The paper’s rule: </span>
                {proposal.statement || proposal.title}
              </del>
            )}
            <ins>
              <span class="visually-hidden">The new rule: </span>
              {proposal.instead}
            </ins>
          </p>
        )}
        <div class="answer-choices" role="group" aria-label="Your answer">
          {guesses.map(({ verdict: answer, title, meaning }) => (
            <button
              type="button"
              key={answer}
              class={`answer-choice ${markOf(answer)}`}
              title={meaning}
              aria-pressed={answer === guess}
              aria-disabled={guess !== undefined}
              onClick={() => choose(answer)}
            >
              {title}
            </button>
          ))}
        </div>
        <div class="discussion-verdict" aria-live="polite">
          {guess && <ProposalAnswer {...verdict} {...{ lab, proposal, guess }} />}
        </div>
        <p class="discussion-actions">
          {guess && <Flag state={note} />}
          <TextAction onClick={() => setTrying(!isTrying)}>{isTrying ? "Stop trying" : trialLabel}</TextAction>
        </p>
        <Alert kind="banner" text={note.error} />
      </div>
      <Beside pane={props.host.pane} passage={passageOf(step)}>
        {stage}
      </Beside>
    </>
  );
}

// A reply's words. A claim becomes a link to the sentence of the PDF, or the step of the run, that it cites.
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { type Claim, claimsIn } from "#reading/ask/claims";
import type { Evidence } from "#reading/ask/evidence";
import { type Reply, silenceLabel } from "#reading/ask/reply";
import { wordsOf } from "#reading/ask/reply-inlines";
import { withoutPaper } from "#reading/ask/request";
import { type CitedSteps, citedSteps, stepsCitedIn, stepsText } from "#reading/ask/step-citations";
import type { AnswerSource } from "./answer-source";
import { EvidenceCard } from "./evidence-views";
import type { EvidenceVisit } from "./evidence-visit";
import { InlineView, ReplyBlocks } from "./reply-views";

export interface PaperLinks {
  /** Undefined while the paper is being read. */
  readonly source: AnswerSource | undefined;
  readonly visit: EvidenceVisit;
}

interface Props {
  readonly paper: PaperLinks | undefined;
  /** Unset while there is no run to show them in. */
  readonly showSteps: ((steps: CitedSteps) => void) | undefined;
}

interface TextProps extends Props {
  readonly reply: Reply;
  /** Set if the model was not given the whole paper. */
  readonly basis: string | undefined;
  readonly isWriting: boolean;
  readonly isUnfinished: boolean;
}

export function AnswerText({ reply, basis, isWriting, isUnfinished, ...props }: TextProps): JSX.Element {
  const { blocks, isPaperSilent } = reply;
  return (
    <div class="answer-text">
      {isPaperSilent && (
        <p class="answer-label">{basis === undefined ? silenceLabel : "Not in the text that was sent."}</p>
      )}
      <ReplyBlocks
        blocks={blocks}
        line={(inlines) => claimsIn(inlines).map((claim) => <ClaimView {...props} claim={claim} />)}
      />
      {isWriting ? (
        <p class="answer-waiting">Writing</p>
      ) : (
        <p class="answer-note">
          {isUnfinished && <b>This answer is unfinished. </b>}
          {whatWasChecked(reply, basis, props.paper?.source)}
        </p>
      )}
    </div>
  );
}

function whatWasChecked(reply: Reply, basis: string | undefined, source: AnswerSource | undefined): string {
  const { blocks } = reply;
  const scope =
    basis === undefined || basis === withoutPaper ? "" : `The model answered ${basis}, because no more would fit. `;
  if (stepsCitedIn(reply).length > 0)
    return `${scope}Our simulator computed the run. Underlined claims link to what the model cites. Its words are unchecked.`;
  if (basis === withoutPaper) return "The model did not have the PDF, so none of this was checked against the paper.";
  if (!source) return "Looking for the evidence in the PDF…";
  if (!source.pdf) return "The PDF is not here, so the evidence cannot be shown.";
  const hasEvidence = blocks.some(({ inlines }) =>
    inlines.some(({ kind, text }) => kind === "evidence" && source.find(text)),
  );
  return hasEvidence
    ? `${scope}Underlined claims link to the sentences that the model cites. Its reasoning is unchecked.`
    : `${scope}This answer cites no sentence of the paper, and is unchecked.`;
}

function ClaimView({ claim: { inlines, evidence }, paper, showSteps }: Props & { readonly claim: Claim }): JSX.Element {
  const source = paper?.source;
  const words = inlines.map((inline) => <InlineView {...inline} />);
  const quotations = evidence.filter((each) => citedSteps(each).length === 0);
  const found = quotations.map((quoted) => source?.find(quoted));
  const stepLinks = evidence
    .flatMap(citedSteps)
    .map((steps) => (children?: ComponentChildren) => (
      <StepLink
        {...{ steps, showSteps, children }}
        isNamed={children !== undefined && wordsOf(inlines).toLowerCase().endsWith(stepsText(steps))}
      />
    ));
  const sentenceLinks = found.flatMap((each) =>
    each && paper
      ? (children?: ComponentChildren) => <EvidenceLink {...paper} {...{ children }} evidence={each} />
      : [],
  );
  const [first, ...others] = [...stepLinks, ...sentenceLinks];
  // Evidence that was already missing when the answer was saved is empty, and is reported even without the PDF.
  const isMissing = source?.pdf ? found.includes(undefined) : quotations.includes("");
  return (
    <>
      {first ? first(words) : words}
      {others.map((link) => link())}
      {isMissing && <span class="evidence-missing">not found in the paper</span>}
    </>
  );
}

interface StepLinkProps extends Pick<Props, "showSteps"> {
  readonly steps: CitedSteps;
  /** Whether the claim ends with the step's name. */
  readonly isNamed: boolean;
  readonly children: ComponentChildren;
}

function StepLink({ steps, showSteps, isNamed, children }: StepLinkProps): JSX.Element {
  if (!showSteps) return <>{children}</>;
  return (
    <span
      role="link"
      tabIndex={0}
      class="evidence"
      aria-description="Shows this step in the run"
      onClick={() => showSteps(steps)}
      onKeyDown={({ key }) => key === "Enter" && showSteps(steps)}
    >
      <span>{children}</span>
      {!isNamed && [" ", <small>{stepsText(steps)}</small>]}
    </span>
  );
}

interface LinkProps extends PaperLinks {
  readonly evidence: Evidence;
  readonly children?: ComponentChildren;
}

/** It is a span, because a button could not wrap with its sentence. */
function EvidenceLink({ evidence, source, visit, children }: LinkProps): JSX.Element {
  const [anchor, setAnchor] = useState<Element>();
  const page = `p. ${source?.pdf?.labels.labelOf(evidence.page)}`;
  const follow = (): void => {
    setAnchor(undefined);
    if (source?.viewer) visit.show(source.viewer, evidence);
  };
  return (
    <>
      <span
        role="link"
        tabIndex={0}
        class="evidence"
        aria-description={`The paper says: ${evidence.sentence}`}
        onClick={follow}
        onKeyDown={({ key }) => key === "Enter" && follow()}
        onPointerEnter={({ currentTarget, pointerType }) => pointerType === "mouse" && setAnchor(currentTarget)}
        onPointerLeave={() => setAnchor(undefined)}
        onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && setAnchor(currentTarget)}
        onBlur={() => setAnchor(undefined)}
      >
        <span>{children}</span> <small>{page}</small>
      </span>
      {anchor && (
        <EvidenceCard {...{ anchor, page }} sentence={evidence.sentence} dismiss={() => setAnchor(undefined)} />
      )}
    </>
  );
}

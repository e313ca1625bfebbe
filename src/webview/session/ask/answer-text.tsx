// A reply's words. A claim whose evidence is in the PDF becomes a link to that sentence.
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { type Claim, claimsIn } from "../../../reading/ask/claims";
import type { Evidence } from "../../../reading/ask/evidence";
import { type Reply, silenceLabel } from "../../../reading/ask/reply";
import { withoutPaper } from "../../../reading/ask/request";
import type { AnswerSource } from "./answer-source";
import { EvidenceCard } from "./evidence-views";
import type { EvidenceVisit } from "./evidence-visit";
import { InlineView, ReplyBlocks } from "./reply-views";

interface Props {
  /** Undefined while the paper is being read. */
  readonly source: AnswerSource | undefined;
  readonly visit: EvidenceVisit;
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
          {whatWasChecked(reply, basis, props.source)}
        </p>
      )}
    </div>
  );
}

function whatWasChecked({ blocks }: Reply, basis: string | undefined, source: AnswerSource | undefined): string {
  if (basis === withoutPaper) return "The model did not have the PDF, so none of this was checked against the paper.";
  if (!source) return "Looking for the evidence in the PDF…";
  if (!source.pdf) return "The PDF is not here, so the evidence cannot be shown.";
  const hasEvidence = blocks.some(({ inlines }) =>
    inlines.some(({ kind, text }) => kind === "evidence" && source.find(text)),
  );
  const scope = basis === undefined ? "" : `The model answered ${basis}, because no more would fit. `;
  return hasEvidence
    ? `${scope}Underlined claims link to the sentences that the model cites. Its reasoning is unchecked.`
    : `${scope}This answer cites no sentence of the paper, and is unchecked.`;
}

function ClaimView({ claim: { inlines, evidence }, ...props }: Props & { readonly claim: Claim }): JSX.Element {
  const { source } = props;
  const words = inlines.map((inline) => <InlineView {...inline} />);
  const found = evidence.map((quoted) => source?.find(quoted));
  const [first, ...others] = found.filter((each) => each !== undefined);
  // Evidence that was already missing when the answer was saved is empty, and is reported even without the PDF.
  const isMissing = source?.pdf ? found.includes(undefined) : evidence.includes("");
  return (
    <>
      {first ? (
        <EvidenceLink {...props} evidence={first}>
          {words}
        </EvidenceLink>
      ) : (
        words
      )}
      {others.map((each) => (
        <EvidenceLink {...props} evidence={each} />
      ))}
      {isMissing && <span class="evidence-missing">not found in the paper</span>}
    </>
  );
}

interface LinkProps extends Props {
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

// The parts of a proposal's text: what it changes, and the verdict.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { upperFirst } from "#base/text";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import { describeSearches } from "#simulator/lab-kit/proposal-result";
import { Button } from "../../ui/button";
import { Popover } from "../../ui/popover";
import { SearchScopeView } from "../search/scope-view";
import { SearchControl } from "../search/search-control";
import type { Guess } from "./guesses";
import type { VerdictSearch } from "./use-verdict";

export const quoted = ({ text }: LabProposal): string => `“${text}”`;

export const ProposalTerms = ({ proposal }: { readonly proposal: LabProposal }): JSX.Element => (
  <dl class="proposal-terms">
    <dt>The rule</dt>
    <dd>
      {proposal.statement || proposal.title} <span class="place">{proposal.section}</span>
    </dd>
    {proposal.instead && (
      <>
        <dt>Instead</dt>
        <dd>{proposal.instead}</dd>
      </>
    )}
  </dl>
);

const outcomes = {
  works: "it works, in every run that was searched.",
  breaks: "it breaks.",
  stuck: "it gets stuck.",
  undecided: "the search could not decide.",
} as const;

interface AnswerProps extends VerdictSearch {
  readonly lab: Lab;
  readonly proposal: LabProposal;
  /** Undefined after a show of hands. */
  readonly guess?: Guess;
}

/** Says first whether the guess was right. The figures of the search are one click away. */
export function ProposalAnswer({ lab, proposal, guess, result, seconds, search, repeat }: AnswerProps): JSX.Element {
  const [opener, setOpener] = useState<HTMLElement>();
  const control = (
    <SearchControl id={proposal.id} search={search}>
      <Button variant="link" onClick={repeat}>
        Search again
      </Button>
    </SearchControl>
  );
  if (!result) return control;
  const outcome = outcomes[result.verdict];
  const isRight = guess === result.verdict;
  return (
    <>
      {guess && result.verdict !== "undecided" ? (
        <h2>
          <span class={isRight ? "is-right" : "is-wrong"}>{isRight ? "Right:" : "Not quite:"}</span> {outcome}
        </h2>
      ) : (
        <h2>{upperFirst(outcome)}</h2>
      )}
      <p class="caption-detail">
        {/* An author's reason explains only the verdict that they expected. */}
        {result.verdict === proposal.verdict && proposal.reason}{" "}
        <Button
          variant="link"
          aria-expanded={opener !== undefined}
          onClick={({ currentTarget }) => setOpener(opener ? undefined : currentTarget)}
        >
          What was searched
        </Button>
      </p>
      {opener && (
        <Popover class="searched" anchor={opener} placement="top" onDismiss={() => setOpener(undefined)}>
          <p role="status">
            {describeSearches(result)}
            {seconds !== undefined && ` Searched on this machine in ${seconds.toFixed(1)} s.`}
          </p>
          {result.searches.map(({ scope }, at) => (
            <SearchScopeView key={at} lab={lab} scope={scope} />
          ))}
          {control}
        </Popover>
      )}
    </>
  );
}

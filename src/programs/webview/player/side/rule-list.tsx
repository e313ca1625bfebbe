// The rules of the design on screen. Each has its switch, its failure, its code and its proposals.
import type { JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import type { ProtocolRule } from "#simulator/lab-kit/lab";
import { applyVocabulary } from "#simulator/views/presenter";
import { Button } from "../../ui/button";
import { nextProposal, proposalTitle } from "../proposals/guesses";
import { RuleCode } from "../rule-code";
import { searchForRuleViolation } from "../search/break-rule";
import { SearchControl } from "../search/search-control";
import { recordingOf, withProposal, proposalIn } from "../state/player-state";
import { snapshotAtCursor } from "../state/selectors";
import { isToBlame, listedRules, ruleStatus, withRuleSwitched } from "./rule-status";
import type { SideProps } from "./side-props";
import { fullStatement } from "#simulator/lab-kit/rule-statement";

interface RuleListProps extends SideProps {
  /** Called when the user unfolds a rule, whose text needs room. */
  readonly onUnfold: () => void;
}

export function RuleList(props: RuleListProps): JSX.Element {
  const rules = listedRules(props.state);
  return (
    <>
      <h2>Rules</h2>
      {rules.length === 0 ? (
        <p class="side-hint">This design has no rule to switch off.</p>
      ) : (
        <ul class="rule-list" aria-label="Rules">
          {rules.map((rule) => (
            <RuleItem key={rule.id} {...props} rule={rule} />
          ))}
        </ul>
      )}
      <p class="side-hint">
        <ProposalLink {...props} rule={undefined} />
      </p>
    </>
  );
}

/** Without `rule`, offers the proposals that belong to none of the listed rules. */
function ProposalLink({ state, setState, guesses, rule }: SideProps & { readonly rule: string | undefined }) {
  const proposal = nextProposal(state.lab, rule, guesses);
  return proposal ? (
    <Button variant="link" onClick={() => setState((prev) => withProposal(prev, proposal))}>
      {proposalTitle}
    </Button>
  ) : null;
}

function RuleItem({ rule, onUnfold, ...props }: RuleListProps & { readonly rule: ProtocolRule }): JSX.Element {
  const { state, setState, search, presenter } = props;
  const { selected } = state;
  const standing = ruleStatus(state, rule);
  // Only the settings that break such a rule can restore it.
  const isUnmet = standing === "unmet";
  const isOff = standing !== "on";
  const isCrossedOut = isOff && standing !== "unused";
  const source = rule.section === "" ? "" : ` (${rule.section})`;
  const text = fullStatement(rule).replace(/\.?$/, `${source}.`);
  // The list may stand in the place of the card, which would say so.
  const broken =
    standing === "off" &&
    snapshotAtCursor(state, presenter).reports.find(({ id, status }) => id === rule.protects && status === "violated");
  const isBlamed = useMemo(() => Boolean(broken) && isToBlame(state, rule), [recordingOf(state), Boolean(broken)]);
  const [showsCode, setShowsCode] = useState(false);
  const details = useRef<HTMLDetailsElement>(null);
  const toggle = (): void => {
    setState((prev) => withRuleSwitched(prev, rule.id));
    // Most runs go well even without the rule, so offer the one that does not.
    details.current?.toggleAttribute("open", !isOff);
    details.current?.scrollIntoView({ block: "nearest" });
  };
  return (
    <li class={isCrossedOut ? "is-off" : ""} data-rule={rule.id}>
      <input
        type="checkbox"
        role="switch"
        aria-label={presenter.rule(rule.id)}
        checked={!isOff}
        disabled={isUnmet}
        onChange={toggle}
      />
      <details name="rule" open={selected?.kind === "rule" && selected.rule === rule.id} ref={details}>
        <summary onClick={() => details.current?.open || onUnfold()}>
          <span>{presenter.rule(rule.id)}</span>
        </summary>
        <p>
          {broken && isBlamed && <b class="harm">This run has broken “{broken.title}”. </b>}
          {isUnmet && "Your settings break this rule. "}
          {applyVocabulary(text, presenter)}
        </p>
        <div class="rule-actions">
          <SearchControl id={rule.id} search={search}>
            <Button variant="link" onClick={() => searchForRuleViolation(props, rule)}>
              Watch it fail
            </Button>
          </SearchControl>
          {rule.source && (
            <Button variant="link" aria-expanded={showsCode} onClick={() => setShowsCode(!showsCode)}>
              In code
            </Button>
          )}
          <ProposalLink {...props} rule={rule.id} />
        </div>
        {showsCode && !proposalIn(state) && <RuleCode rule={rule} />}
      </details>
      <p class="rule-gist">{applyVocabulary(rule.statement, presenter)}</p>
    </li>
  );
}

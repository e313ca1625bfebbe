// The links below a caption: what to do about a violation, and what to try after the conclusion.
import type { JSX } from "preact";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { compareWithRulesOn } from "../compare/comparing";
import { suggestionOf } from "../conclusion";
import { explanationAtCursor } from "../explanation";
import type { CaptionKind } from "./caption";
import { type PlayerAccess, searchForRuleViolation } from "../search/break-rule";
import { SearchControl } from "../search/search-control";
import { switchScenario } from "../state/opening";
import { type PlayerState, storyIn } from "../state/player-state";
import { replay } from "./playback";
import { pauseAtCursor } from "./story";
import { Button } from "../../ui/button";

type ActionsProps = PlayerAccess & { readonly presenter: Presenter };

export function CaptionActions({ kind, ...props }: ActionsProps & { readonly kind: CaptionKind }): JSX.Element {
  const { state, setState, presenter } = props;
  const pause = pauseAtCursor(state);
  const action = (label: string, change: (prev: PlayerState) => PlayerState): JSX.Element => (
    <Button variant="link" onClick={() => setState(change)}>
      {label}
    </Button>
  );
  const isFailure = kind === "violation";
  const previous = isFailure ? storyIn(state)?.found?.undo : undefined;
  return (
    <>
      {pause?.kind === "conclusion" && <TryNext {...props} />}
      {(isFailure || kind === "conclusion") && action("Replay", replay)}
      {isFailure && explanationAtCursor(state, presenter) && action("Same run with the rule on", compareWithRulesOn)}
      {previous && action("Back to the previous run", () => previous)}
    </>
  );
}

/** Offers the scenario's follow-up. Renders nothing if it has none. */
function TryNext(props: ActionsProps): JSX.Element | null {
  const { state, setState, search, presenter } = props;
  const suggestion = suggestionOf(state);
  if (!suggestion) return null;
  const rule = state.lab.rules.find(({ id }) => "breakRule" in suggestion && id === suggestion.breakRule);
  const follow = (): void => {
    if (rule) searchForRuleViolation(props, rule);
    else if ("scenario" in suggestion) setState((prev) => switchScenario(prev, suggestion.scenario));
  };
  return (
    <div class="try-next">
      <SearchControl id={rule?.id ?? ""} search={search}>
        <Button variant="link" onClick={follow}>
          {`Try next: ${applyVocabulary(suggestion.text, presenter)}`}
        </Button>
      </SearchControl>
    </div>
  );
}

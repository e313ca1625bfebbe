// The steps that led to a violation caused by a rule that is off.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { type RenderContext, PhraseView } from "#simulator/views/phrase-view.tsx";
import { StatusIcon } from "#simulator/views/properties-view.tsx";
import type { RuleExplanation } from "../explanation";
import { seek } from "../state/moves";
import { pause } from "../state/playback";
import type { SetState } from "../state/player-state";
import { Button } from "../../ui/button";

interface ExplanationProps {
  readonly explanation: RuleExplanation;
  readonly setState: SetState;
  readonly context: RenderContext;
}

/** Lists the steps that led to a violation, each with a link to that step. */
export function ViolationSteps({ explanation: { steps }, setState, context }: ExplanationProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  // Scroll to the end, because the last steps are the decisive ones.
  useLayoutEffect(() => list.current?.scrollTo({ top: list.current.scrollHeight }), []);
  return (
    <ol class="explained-steps" ref={list}>
      {steps.map(({ step, phrase, missed }) => (
        <li key={step} class={missed || step === steps.length ? "missed" : ""}>
          <Button
            variant="link"
            aria-label={`Go to step ${step}`}
            onClick={() => setState((prev) => pause(seek(prev, step)))}
          >
            {step}
          </Button>{" "}
          {step === steps.length && <StatusIcon status="violated" />} <PhraseView phrase={phrase} context={context} />
        </li>
      ))}
    </ol>
  );
}

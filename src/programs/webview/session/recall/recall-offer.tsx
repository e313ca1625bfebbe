// Offers a reader who is starting a session some questions from their last one. It is a second row of the bar, so
// the text stays put.
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { hasWorked } from "#reading/path/progress";
import { type Recall, wasOffered, withOfferMade } from "#reading/path/recall";
import { Button } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import type * as Discussion from "../later-screens";
import { importWithRetry } from "../../platform/import-with-retry";
import { focusForward, type StepProps } from "../step-props";

interface Props extends Pick<StepProps<never>, "progress" | "update" | "host"> {
  /** Whether the guide is on screen, and the reader has come to read it. */
  readonly isInGuide: boolean;
}

/** Whether the reader has scrolled half a window into the guide. */
const hasReadOn = (): boolean =>
  (document.getElementById("guide")?.getBoundingClientRect().top ?? -scrollY) < -innerHeight / 2;

export function RecallOffer({ progress, update, host, isInGuide }: Props): JSX.Element | null {
  const [isDue, setDue] = useState(() => !hasWorked(progress) && !wasOffered(progress));
  const [taken, setTaken] = useState<{ readonly recall: Recall; readonly bundle: typeof Discussion }>();
  const isWanted = isDue && isInGuide;
  // The session does not depend on the offer, so a failure to find one is not reported.
  const recall = useLoaded(async () => (isWanted ? host.call("recall", {}) : undefined), String(isWanted)).value
    ?.recall;
  useLayoutEffect(() => {
    if (!recall) return undefined;
    const withdraw = (): void => void (hasReadOn() && setDue(false));
    withdraw();
    addEventListener("scroll", withdraw, { passive: true });
    return () => removeEventListener("scroll", withdraw);
  }, [recall]);
  const finish = (): void => {
    setDue(false);
    setTaken(undefined);
    update(withOfferMade);
    focusForward();
  };
  if (taken && isInGuide) return <taken.bundle.RecallDialog recall={taken.recall} host={host} onClose={finish} />;
  if (!recall) return null;
  const take = (): void =>
    announceFailure(importWithRetry(() => import("../later-screens")).then((bundle) => setTaken({ recall, bundle })));
  const isOne = recall.questions.length === 1;
  return (
    <aside class="recall-offer" aria-label="Before you begin">
      <p>
        {isOne ? "One question" : "Two questions"} from <b>{withCurlyQuotes(recall.title)}</b> before you begin?
      </p>
      <Button onClick={take}>{isOne ? "Try it" : "Try them"}</Button>
      <Button variant="quiet" onClick={finish}>
        Skip
      </Button>
    </aside>
  );
}

// A chart's derived lesson, in the text beside it. The text has the headline, and the pane keeps the settings.
import type { JSX } from "preact";
import { plainText } from "#simulator/views/draw/rich-text";
import { Card, ReadOn } from "../player/card";
import { Button } from "../ui/button";
import { Lead } from "../ui/prose";
import { claimOf, headlineOf, TintedText } from "./study-frame";
import { hasSteps, matchesFinding } from "./study-state";
import type { TransportProps } from "./study-transport";
import { conclusionOf, newsIn, walkthroughStop } from "./walkthrough";

const Conclusion = ({ claims }: { readonly claims: readonly string[] }): JSX.Element => (
  <>
    {claims.map((claim, nth) => (
      <p>
        {nth === 0 && <Lead title="To sum up" />}
        {claim}
      </p>
    ))}
  </>
);

export function WalkthroughView({ playback: { present }, dispatch, shown, isMoving }: TransportProps): JSX.Element {
  const { article = [] } = present;
  const headline = shown ? headlineOf(shown, isMoving) : { text: claimOf(present), isBusy: false, isPending: false };
  // Until the next drawing arrives, the headline and the suggested move are those of the previous one.
  const isLate = shown !== undefined && (shown.run.isStale || !shown.drawing);
  const isComputing = isLate || headline.isBusy;
  const stop = walkthroughStop(present, shown?.drawing?.next, !isComputing && !isMoving);
  const hasFailed = shown?.run.failed !== undefined;
  // A passage is stored for good, and no claim can stand in for the result of changed settings.
  const isWaiting = (isLate && hasSteps(present)) || (!matchesFinding(present) && !hasFailed && isComputing);
  const goOn = (): void => {
    // A headline might quote what the reader has typed, which must not be stored.
    const { field } = present.finding.picture ?? {};
    const isTyped = field && present.input && present.input.text !== (field.initial ?? "");
    const read = isLate || isTyped || hasFailed ? "" : plainText(shown?.drawing?.headline ?? "");
    // The claim outlasts numbers that are still being averaged, unless it would give later moves away.
    const words = read === "" || (headline.isBusy && !hasSteps(present)) ? claimOf(present) : read;
    if (stop && !isWaiting) dispatch({ kind: "change", change: () => stop.take(words) });
  };
  const news =
    headline.isPending || (isLate && article.at(-1)?.finding === present.finding.id)
      ? ""
      : newsIn(present, plainText(headline.text));
  // The button makes a picture's first move, but does not replace an instruction to drag or to choose.
  const keepsInstruction = article.length === 0 ? !hasSteps(present) : article[0]?.kind !== "move";
  return (
    <Card>
      {article.map(({ title, text, after, label }, nth) => (
        <section key={nth} class="lesson-passage is-still">
          <p>
            {title && <Lead title={title} />}
            {text}
          </p>
          {after && <p>{after}</p>}
          <div class="lesson-move">
            <span>You: {label}</span>
          </div>
        </section>
      ))}
      <div
        key="card"
        class={`lesson-passage is-latest${article.length === 0 ? " is-opening" : ""}${keepsInstruction ? " keeps-instruction" : ""}`}
        aria-current="step"
      >
        <div class="tray outcome">
          <div aria-live="polite" aria-busy={headline.isBusy} tabIndex={-1}>
            {stop ? (
              <>
                <p class="walkthrough-reading">
                  {stop.title && <Lead title={stop.title} />}
                  {stop.before} {news ?? <TintedText text={headline.text} />}
                </p>
                {stop.after && <p>{stop.after}</p>}
              </>
            ) : (
              <Conclusion claims={conclusionOf(present)} />
            )}
          </div>
          <div class="outcome-offers">
            {stop ? (
              <Button variant="primary" class="turn-suggestion" aria-disabled={isWaiting} onClick={goOn}>
                {stop.label}
              </Button>
            ) : (
              <ReadOn />
            )}
          </div>
        </div>
      </div>
    </Card>
  );
}

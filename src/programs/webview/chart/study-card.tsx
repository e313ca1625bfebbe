// A study's card: a lesson's narration, or a finding's claim and settings, and the ways to go on. Beside a guide, a
// lesson and its goal are written into the text.
import type { ComponentChildren, JSX } from "preact";
import { useContext, useState } from "preact/hooks";
import { wholeVerdict } from "#simulator/lab-kit/prediction";
import { splitSentences } from "#simulator/lab-kit/story/poster";
import { Icon } from "#simulator/views/icon.tsx";
import { Card, FittedCard, ReadOn } from "../player/card";
import { LessonProgress } from "../player/frame/parts";
import { TextColumn } from "../player/frame/text-column";
import { Lead } from "../ui/prose";
import { StudyPassages } from "./study-passages";
import { Button } from "../ui/button";
import { TintedText } from "./study-frame";
import { type StudyOffer, studyOffers } from "./study-offers";
import { hasSteps, headingOf, matchesFinding, type StudyState } from "./study-state";
import type { TransportProps } from "./study-transport";

interface CardProps extends TransportProps {
  readonly hasFinishedLesson: boolean;
  /** The finding's controls. */
  readonly children: ComponentChildren;
}

const skip: StudyOffer = { label: "Skip", event: { kind: "skip" } };

export function StudyCard(props: CardProps): JSX.Element {
  const { playback, dispatch, shown, isMoving, hasFinishedLesson, children } = props;
  const { present: state } = playback;
  const isInText = useContext(TextColumn) !== undefined && state.finding.picture?.card !== undefined;
  const isLesson = state.finding.id !== state.host.acts?.goal;
  const drawing = shown?.drawing;
  const { picture } = state.finding;
  const interim = isMoving ? drawing?.interim : undefined;
  const card = interim === undefined ? drawing?.card : undefined;
  const progress = drawing?.card?.progress;
  const [hintedState, setHintedState] = useState<StudyState>();
  const hint = hintedState === state ? card?.hint : undefined;
  const {
    main,
    others,
    options = [],
  } = interim === undefined ? studyOffers(state, drawing, hasFinishedLesson) : { main: skip, others: [] };
  // Until the next drawing arrives, the moves on offer are still those of the previous one.
  const take = ({ event }: StudyOffer): void => void ((event.kind === "move" && shown?.run.isStale) || dispatch(event));
  const hasMovesLeft = picture?.isUnscripted ? !state.input?.text : drawing?.next !== undefined;
  const isUnfinished =
    interim !== undefined || shown?.isProvisional === true || (picture !== undefined && (!drawing || hasMovesLeft));
  // The row stays for as long as the finding does, so that the chart keeps its size.
  const hasOffers = hasSteps(state) || picture?.interim !== undefined || others.length > 0;
  const tone = { open: "plain", won: "won", lost: "foiled" }[card?.status ?? "open"];
  const title = interim ?? card?.title ?? state.finding.title;
  const isArticle = isInText && isLesson;
  const verdict = wholeVerdict(card?.verdict);
  const links = others.map((offer) => (
    <Button variant="link" onClick={() => take(offer)}>
      {offer.label}
    </Button>
  ));
  const tray = (
    <div class={`tray outcome is-${tone}${progress ? " is-guided" : ""}`}>
      {picture?.card ? (
        <div aria-live="polite" tabIndex={-1}>
          {!isArticle && (
            <h2 key={title}>
              {tone === "won" && <Icon name="tick" />}
              {title}
            </h2>
          )}
          {(isArticle || card) && (
            <p>
              {/* In the text, the passage shows the verdict, and this live region only announces it. */}
              {verdict && <span class={isArticle ? "visually-hidden" : ""}>{verdict} </span>}
              {isArticle && drawing && <Lead title={title} />}
              {card && drawing && (hint ?? <TintedText text={drawing.headline} />)}
            </p>
          )}
          {card?.more?.map((text) => (
            <p>
              <TintedText text={text} />
            </p>
          ))}
        </div>
      ) : (
        <Introduction hasChart={shown !== undefined} {...{ state, isUnfinished }} />
      )}
      {children}
      {hasOffers && (
        <div class="outcome-offers">
          {progress && <LessonProgress {...progress} />}
          {card?.hint !== undefined && (
            <Button variant="link" onClick={() => setHintedState(hint === undefined ? state : undefined)}>
              {hint === undefined ? "Hint" : "Hide"}
            </Button>
          )}
          {!isInText && links}
          {main && (
            <Button
              key="main"
              variant={main === skip ? "secondary" : "primary"}
              class="turn-suggestion"
              onClick={() => take(main)}
            >
              {main.label}
            </Button>
          )}
          {options.map((offer) => (
            <Button key={offer.label} variant="secondary" class="turn-suggestion" onClick={() => take(offer)}>
              {offer.label}
            </Button>
          ))}
          {isInText && links}
          {isArticle && tone === "won" && <ReadOn />}
        </div>
      )}
    </div>
  );
  if (!isInText) return <FittedCard>{tray}</FittedCard>;
  if (!isLesson) return <Card heading="Break it">{tray}</Card>;
  return (
    <Card>
      <StudyPassages {...props} />
      <div class="lesson-passage is-latest" aria-current="step">
        {tray}
      </div>
    </Card>
  );
}

interface IntroductionProps {
  readonly state: StudyState;
  readonly hasChart: boolean;
  /** Whether the picture has moves, motion or runs left, whose result the claim would give away. */
  readonly isUnfinished: boolean;
}

/**
 * The first finding introduces the study. Each later one states its claim, which holds only for its own settings and
 * may have to wait for the picture. The card then has the finding's premise, or else the study's summary.
 */
function Introduction({ state, hasChart, isUnfinished }: IntroductionProps): JSX.Element {
  const { study, finding } = state;
  const heading = headingOf(state);
  const summary = splitSentences(study.summary)
    .filter((sentence) => sentence !== heading)
    .join(" ");
  // Without a chart, the claim is the headline.
  const hasClaim = hasChart && finding !== study.findings[0];
  const showsClaim = hasClaim && matchesFinding(state) && !isUnfinished;
  return (
    <div>
      <h2>{heading}</h2>
      <div class="study-summary">
        {hasClaim && <p class={showsClaim ? "" : "is-withheld"}>{finding.claim}</p>}
        <p class={showsClaim ? "is-withheld" : ""}>{finding.premise ?? summary}</p>
      </div>
    </div>
  );
}

// Shows how the user's attempt stands, and looks for the rule that foils it after each move.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import { findBlockingRule } from "#simulator/lab-kit/play/blocking-rule";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { isInLesson, openingPrompt, verdictOnPrediction } from "#simulator/lab-kit/play/first-moves";
import { planAhead } from "#simulator/lab-kit/play/lesson-plan";
import { challengeOf, isAtRest, isReplaying, latestMove, type Turn } from "#simulator/lab-kit/play/turn";
import { wholeVerdict } from "#simulator/lab-kit/prediction";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { Icon } from "#simulator/views/icon.tsx";
import { applyVocabulary } from "#simulator/views/presenter";
import { Button } from "../../ui/button";
import { Lead, paragraphsOf, Prose } from "../../ui/prose";
import { ReadOn } from "../card";
import { EndingView } from "../ending-view";
import { LessonProgress } from "../frame/parts";
import type { PlayerAccess } from "../search/break-rule";
import { SearchControl } from "../search/search-control";
import { goalSearchId } from "../search/searches";
import { solveGoal } from "../search/solve-goal";
import { isHeld, isPlaying } from "../state/playback";
import { beginInventing } from "../state/player-state";
import { beginFreePlay } from "./entering";
import { type Offer, type Outcome, outcomeOf } from "./outcome";
import { GestureLine } from "./gesture-line";
import { gesturesOf } from "./touch";
import { useAccount } from "./turn-account";
import { voiceOf } from "./voice";
import { GoalList } from "./goal-list";
import type { Dispatch } from "./state";
import type { TurnControls } from "./use-turn";
import { endsLesson, type Records } from "./records";

export interface OutcomeProps extends TurnControls, Omit<PlayerAccess, "state"> {
  /** Whether the player has a page of its own, with acts and a primary button. */
  readonly isPage: boolean;
  readonly records: Records;
  readonly hasFinishedLesson: boolean;
  /** Whether the card is in a guide's text, while the pane narrates. */
  readonly isInText: boolean;
  /** Follows the prompt's words. */
  readonly slider?: JSX.Element | undefined;
}

/** The search starts once the move's own animation is over, and takes at most one short slice of each frame. */
const DELAY_MS = 400;
const PAUSE_MS = 16;
/** The goal's own rules are tried first and decide nearly every attempt, so the later slices are shorter. */
const FIRST_SLICES = 45;
const FIRST_SLICE_MS = 1.5;
const LATER_SLICE_MS = 0.7;

function useBlockingRuleSearch(turn: Turn, dispatch: Dispatch): void {
  const after =
    turn.wonAt === undefined && turn.showing === undefined && !isReplaying(turn) ? latestMove(turn) : undefined;
  useEffect(() => {
    if (!after) return undefined;
    const search = findBlockingRule(turn);
    let slices = 0;
    let timer = setTimeout(function slice() {
      const until = performance.now() + (slices++ < FIRST_SLICES ? FIRST_SLICE_MS : LATER_SLICE_MS);
      let next = search.next();
      while (!next.done && performance.now() < until) next = search.next();
      if (!next.done) timer = setTimeout(slice, PAUSE_MS);
      else if (next.value) dispatch({ kind: "foiled", after, blockedBy: next.value });
    }, DELAY_MS);
    return () => clearTimeout(timer);
  }, [after]);
}

/** Plans the rest of a lesson while its reader pauses, or the page would stall at the end of the first part. */
function useLessonPlanning(turn: Turn, isPaused: boolean): void {
  const isDue = isPaused && latestMove(turn) !== undefined && isInLesson(turn);
  useEffect(() => {
    if (!isDue) return undefined;
    let timer = setTimeout(function slice() {
      if (!planAhead(turn.lab)) timer = setTimeout(slice, PAUSE_MS);
    }, DELAY_MS);
    return () => clearTimeout(timer);
  }, [isDue, turn.lab]);
}

/**
 * In the text, a prompt has no heading. A lesson that opens with several paragraphs is written to do without its
 * titles. In any other, a text continues its title, which therefore becomes its first sentence.
 */
export const PromptLead = ({ lab, title }: { readonly lab: Lab; readonly title: string }): JSX.Element | null =>
  lab.play.firstMoves && paragraphsOf(openingPrompt(lab)?.text ?? "").length > 1 ? null : (
    <Lead title={withCurlyQuotes(title)} />
  );

function Voice({
  state,
  source,
  context,
  outcome,
  isInText,
}: OutcomeProps & { readonly outcome: Outcome }): JSX.Element {
  const { turn } = state.mode;
  const account = useAccount(state, context.presenter);
  const gestures = useMemo(() => gesturesOf(turn, source), [turn.setup, turn.challenge]);
  const { fault, said, isHarm, more, isOpening } = voiceOf(
    state,
    context.presenter,
    outcome,
    isInText ? { ...account, lines: [] } : account,
    gestures.length > 0,
  );
  // In the text, the passage shows the verdict on a prediction, and this live region only announces it.
  const verdict = applyVocabulary(isInText ? wholeVerdict(verdictOnPrediction(turn)) : "", context.presenter);
  const hasLead = isInText && turn.challenge === undefined && outcome.text !== "" && outcome.title !== turn.lab.title;
  const before = (
    <>
      {verdict && <span class="visually-hidden">{withCurlyQuotes(verdict)} </span>}
      {hasLead && <PromptLead lab={turn.lab} title={applyVocabulary(outcome.title, context.presenter)} />}
      {outcome.isCorrection && !isInText && <Icon name="close" />}
      {fault && `${fault} `}
      {isHarm && <b class="harm">{said}</b>}
    </>
  );
  const after = (
    <>
      {` ${more} `}
      {isOpening && <GestureLine gestures={gestures} />}
    </>
  );
  const text = isInText ? withCurlyQuotes(said.replace(verdict, "")) : said;
  return <Prose text={isHarm ? "" : text} {...{ before, after }} />;
}

/** The switch of the one rule that the goal is about. A text may be saving a missing rule for its solution. */
function GoalRule({ state, dispatch, isPage, context: { presenter } }: OutcomeProps): JSX.Element | null {
  const { turn } = state.mode;
  const goal = challengeOf(turn);
  const { off } = turn.setup;
  const rule =
    goal?.guards?.find((id) => off.includes(id)) ??
    goal?.guards?.[0] ??
    goal?.off?.find((id) => isPage && !turn.scenario.off.includes(id));
  if (rule === undefined || goal?.route) return null;
  const isOff = off.includes(rule);
  const toggle = (): void =>
    dispatch({ kind: "replay", off: isOff ? off.filter((id) => id !== rule) : [...off, rule] });
  return (
    <label
      class="goal-rule"
      title={applyVocabulary(turn.lab.rules.find(({ id }) => id === rule)?.statement ?? "", presenter)}
    >
      <input type="checkbox" role="switch" checked={!isOff} onChange={toggle} />
      <span>Rule: {isOff ? <s>{presenter.rule(rule)}</s> : presenter.rule(rule)}</span>
    </label>
  );
}

export function OutcomeView(props: OutcomeProps): JSX.Element {
  const { state, setState, dispatch, isPage, isInText, search, records } = props;
  const { presenter } = props.context;
  const { turn } = state.mode;
  useBlockingRuleSearch(turn, dispatch);
  useLessonPlanning(turn, !isPlaying(state));
  const outcome = outcomeOf(state, presenter, isPage, records, props.hasFinishedLesson);
  const { tone, title, text, offers, told = [], listsGoals, isCorrection, progress } = outcome;
  const isVerdict = tone === "won" || tone === "foiled" || tone === "protected";
  // A list in the card's place would hide why the run has stopped. It stays while the user steps through its lines.
  const card = useRef<HTMLElement>(null);
  const isPrompt = progress !== undefined && text !== "" && latestMove(turn) !== undefined;
  const callsForUser = (isVerdict || isPrompt) && !(isHeld(state) && state.side === "journal");
  useEffect(() => {
    // In the text, a drawer covers it instead.
    if (callsForUser && state.side && (isInText || !card.current?.offsetParent))
      setState((prev) => ({ ...prev, side: undefined }));
  }, [isVerdict, isPrompt]);
  const isArticle = isInText && turn.challenge === undefined;
  const isUnderWay = isArticle && text === "" && isPlaying(state) && !isAtRest(turn) && progress !== undefined;
  // The focus has waited on the words while the move played. A question's answers are left for the reader to reach.
  useLayoutEffect(() => {
    if (isArticle && card.current?.querySelector("[aria-live]:focus"))
      card.current.querySelector<HTMLElement>("button.primary")?.focus({ preventScroll: true });
  }, [isArticle, title, isUnderWay]);
  const [showsGoals, setShowsGoals] = useState(false);
  useEffect(() => setShowsGoals(false), [tone, turn.challenge]);
  const goalsButton = useRef<HTMLButtonElement>(null);
  const closeGoals = (event?: Event): void => {
    event?.preventDefault();
    setShowsGoals(false);
    goalsButton.current?.focus();
  };
  const goals = listedChallenges(turn.lab);
  const hasGoals = listsGoals || (isPage && tone === "won" && goals.some(({ id }) => id === turn.challenge));
  const premise = isInText && listsGoals && challengeOf(turn)?.premise;
  const offersGoals = hasGoals && !isInText;
  const accept = (event: Offer["event"]): void => {
    if (event.kind === "solve") solveGoal(props);
    else if (event.kind === "invent") setState(beginInventing);
    else if (event.kind === "lesson") setState(beginFreePlay);
    else dispatch(event);
  };
  const button = ({ label, event, isMain, isOption }: Offer): JSX.Element => (
    <Button
      key={label}
      variant={isMain ? (isPage && !isOption ? "primary" : "secondary") : "link"}
      class={isMain ? "turn-suggestion" : ""}
      onClick={() => accept(event)}
    >
      {applyVocabulary(label, presenter)}
    </Button>
  );
  return (
    <section
      class={`tray outcome is-${tone}${progress ? " is-guided" : ""}${isCorrection ? " is-correction" : ""}${isUnderWay ? " is-under-way" : ""}`}
      ref={card}
      aria-label="Your attempt"
      style={{ "--goals": goals.length }}
      onKeyDown={(event) => showsGoals && event.key === "Escape" && closeGoals(event)}
    >
      {offersGoals && (
        <button
          type="button"
          class="goals-toggle"
          ref={goalsButton}
          aria-label={`Goals: ${goals.filter(({ id }) => records.has(id)).length} of ${goals.length} done`}
          aria-expanded={showsGoals}
          onClick={() => setShowsGoals(!showsGoals)}
        >
          <span>Goals</span>
          {goals.map(({ id }) => (
            <i key={id} class={records.has(id) ? "is-won" : id === turn.challenge ? "is-current" : ""} />
          ))}
          <Icon name={showsGoals ? "up" : "down"} />
        </button>
      )}
      {offersGoals && showsGoals ? (
        <GoalList {...props} close={closeGoals} />
      ) : (
        <>
          <div aria-live="polite" tabIndex={-1}>
            {!isArticle && (
              <h2 key={title}>
                {tone === "won" && !isCorrection && <Icon name="tick" />}
                {applyVocabulary(title, presenter)}
              </h2>
            )}
            {premise && <Prose text={withCurlyQuotes(applyVocabulary(premise, presenter))} />}
            {!isUnderWay && <Voice {...props} outcome={outcome} />}
          </div>
          {!isUnderWay && props.slider}
          <div class="outcome-offers">
            {told.length > 0 ? <EndingView ending={told} /> : !isVerdict && <GoalRule {...props} />}
            {progress && <LessonProgress {...progress} />}
            {offers
              .toSorted((a, b) => (Number(a.isMain ?? false) - Number(b.isMain ?? false)) * (isInText ? -1 : 1))
              .map((offer) =>
                offer.event.kind === "solve" ? (
                  <SearchControl key="solve" id={goalSearchId} search={search}>
                    {button(offer)}
                  </SearchControl>
                ) : (
                  button(offer)
                ),
              )}
            {isArticle && endsLesson(turn) && offers.length > 0 && <ReadOn />}
          </div>
        </>
      )}
    </section>
  );
}

// What a turn says about the user's attempt, and what it offers next. Every verdict here is computed from the run.
import { joinList } from "#base/text";
import { deepEqual } from "#simulator/kernel/canonical";
import { isGuarded, removedRules } from "#simulator/lab-kit/play/blocking-rule";
import { listedChallenges } from "#simulator/lab-kit/play/challenges";
import { isDeadEnd } from "#simulator/lab-kit/play/choices";
import {
  followedPrompt,
  isOutsideLesson,
  isRepeatedPrompt,
  promptAt,
  ruleChoice,
  type ShownOption,
  verdictOnPrediction,
} from "#simulator/lab-kit/play/first-moves";
import { flightsAt } from "#simulator/lab-kit/moves/flights";
import type { LabChallenge } from "#simulator/lab-kit/lab-play";
import { asPictured, moveLabel } from "#simulator/lab-kit/moves/moves";
import { nodeMoves } from "#simulator/lab-kit/moves/offers";
import { lessonProgress, nextPartOf } from "#simulator/lab-kit/play/next-part";
import { isWaitingForUser } from "#simulator/lab-kit/play/opening";
import { priceOf } from "#simulator/lab-kit/play/price";
import { suggestedMove } from "#simulator/lab-kit/play/suggestion";
import {
  type BlockingRule,
  challengeOf,
  hasLeftRoute,
  hasSettled,
  hasWon,
  hintOf,
  isAtRest,
  isCutShort,
  isManual,
  latestMove,
  movesOf,
  outlookOf,
  rewind,
  type Turn,
} from "#simulator/lab-kit/play/turn";
import { showsWin, unnamedRules, verdictOf, type Win, winOf } from "#simulator/lab-kit/play/win";
import { wholeVerdict } from "#simulator/lab-kit/prediction";
import type { Move, Observation } from "#simulator/lab-kit/contract/contract";
import { settingsLabel } from "#simulator/lab-kit/story/stall";
import type { Presenter } from "#simulator/views/presenter";
import { isPlaying } from "../state/playback";
import type { TurnState } from "../state/player-state";
import { asLabel } from "../story/story";
import { nextGoal, type Records } from "./records";
import { hintKeyOf, type TurnEvent } from "./state";
import { isLull } from "./turn-account";

export interface Offer {
  readonly label: string;
  /** "solve" asks the checker for a solution, "lesson" opens the first act, and "invent" the third. */
  readonly event: TurnEvent | { readonly kind: "solve" } | { readonly kind: "lesson" } | { readonly kind: "invent" };
  readonly isMain?: boolean;
  /** It is one of several answers to the card's question, so it must not stand out from the others. */
  readonly isOption?: boolean;
}

export interface Outcome {
  readonly tone: "plain" | "banner" | "won" | "foiled" | "protected";
  readonly title: string;
  /** If it is empty, the run speaks for itself. */
  readonly text: string;
  /** Follows the situation's headline, in place of its detail. */
  readonly aside?: string;
  readonly offers: readonly Offer[];
  /** What a win leaves people holding. */
  readonly told?: readonly Observation[];
  /** Whether the title is one of the listed goals. */
  readonly listsGoals?: boolean;
  /** Whether the text begins by correcting the user's prediction. */
  readonly isCorrection?: boolean;
  readonly progress?: { readonly made: number; readonly count: number };
}

interface Context {
  readonly state: TurnState;
  readonly turn: Turn;
  readonly presenter: Presenter;
  /** Within a text, the turn leads to no other goal, and its Play button is right below the outcome. */
  readonly isPage: boolean;
  readonly records: Records;
  readonly hasFinishedLesson: boolean;
}

/** After this many moves, a goal that the rules make impossible says so. */
const PATIENCE = 8;

const tryAgain: Offer = { label: "Try again", event: { kind: "start over" } };
const startLesson: Offer = { label: "Start the lesson", event: { kind: "lesson" } };
const named = (rules: readonly string[], presenter: Presenter): string =>
  joinList(rules.map((id) => `“${presenter.rule(id)}”`));
const moveOffer = (move: Move, { turn, presenter }: Context): Offer => ({
  label: moveLabel(turn, move, presenter),
  event: { kind: "move", move },
});

const statementOf = (id: string, { lab }: Turn): string => lab.rules.find((rule) => rule.id === id)?.statement ?? "";

/** Returns whether the turn is free play with the paper's rules, or without one that the lesson has switched off. */
export const isFirstAct = (turn: Turn): boolean =>
  turn.challenge === undefined &&
  (removedRules(turn).length === 0 || ruleChoice(turn) !== undefined || turn.earlier !== undefined);

/** Returns whether the user has won a challenge to cause the failure that a missing rule allows. */
export function hasMadeItFail(turn: Turn): boolean {
  const { route, guards } = challengeOf(turn) ?? {};
  return hasWon(turn) && (route !== undefined || (guards !== undefined && removedRules(turn).length > 0));
}

const winTitle = ({ title }: LabChallenge, { wasShown }: Turn): string =>
  `${wasShown ? "Shown" : "Done"}: ${asLabel(title)}`;

/** Leads from a goal that the user has won to the next one, and from the last to the third act. */
function onwardOffers({ turn, isPage, records }: Context): readonly Offer[] {
  if (!isPage || turn.wasShown || challengeOf(turn)?.route) return [];
  const next = nextGoal(turn.lab, records, turn.won);
  if (next) return [{ label: "Next goal", event: { kind: "challenge", id: next.id }, isMain: true }];
  return turn.lab.invention ? [{ label: "Now invent it", event: { kind: "invent" }, isMain: true }] : [];
}

function won(goal: LabChallenge, win: Win, context: Context): Outcome {
  const { turn, presenter } = context;
  // A text explains what the win took, so its card says only what happened.
  const verdict = verdictOf(win, presenter);
  const text = context.isPage ? `${verdict} ${priceOf(win.at, unnamedRules(win, presenter), presenter)}` : verdict;
  if (goal.route) return { tone: "won", title: "You made it fail", text, told: win.told, offers: [] };
  const restore = (rule: string): Offer => ({
    label: "Replay with the rule",
    event: { kind: "replay", off: turn.setup.off.filter((id) => id !== rule) },
  });
  const offers: readonly Offer[] = [
    ...onwardOffers(context),
    ...(turn.wasShown ? [{ label: "Try it yourself", event: tryAgain.event, isMain: true }] : []),
    ...win.needed.slice(0, 1).map(restore),
  ];
  return {
    tone: "won",
    title: winTitle(goal, turn),
    text,
    told: win.told,
    offers: offers.length > 0 ? offers : [tryAgain],
  };
}

/** Says what is being played in the user's place, if anything is. */
function playback({ turn, presenter }: Context): Outcome | undefined {
  const { replay, cursor } = turn;
  const removed = removedRules(turn);
  const without = removed.length > 0 ? `Without ${named(removed, presenter)}.` : "";
  if (turn.showing !== undefined) {
    const stop: Offer = { label: "Stop", event: { kind: "stop showing" } };
    return { tone: "plain", title: "One way to do it", text: without, offers: [stop] };
  }
  if (!replay || cursor >= replay.to) return undefined;
  const text = replay.restored === undefined ? without : `With ${named([replay.restored], presenter)} on.`;
  return { tone: "plain", title: "Replaying your moves", text, offers: [] };
}

/** Names the message whose arrival let a rule foil the attempt, and offers to return to just before that. */
function decidingMessage({ at, decidedAt = at }: BlockingRule, { turn, presenter }: Context) {
  const { action, packet } = turn.run.events[decidedAt - 1] ?? {};
  if (action?.type !== "deliver" || !packet || decidedAt <= turn.from || decidedAt > turn.length) return undefined;
  const { term } = asPictured(presenter).message(packet.message);
  const offer: Offer = { label: "Go back to that message", event: { kind: "retry from", cursor: decidedAt - 1 } };
  return { text: `${presenter.word(packet.from)}'s ${term} reached ${presenter.word(packet.to)}.`, offer };
}

/** Names the rule that has foiled the attempt, or says why an apparent win is none. */
function foiled(context: Context): Outcome | undefined {
  const { turn, presenter } = context;
  const { replay, blockedBy, cursor, setup } = turn;
  const allowed = !hasWon(turn) && challengeOf(turn)?.allowed?.(turn);
  if (allowed)
    return {
      tone: "foiled",
      title: "Close, but that is allowed",
      text: allowed,
      offers: [{ ...tryAgain, isMain: true }],
    };
  if (replay?.restored !== undefined && !hasWon(turn)) {
    const onward = onwardOffers(context);
    return {
      tone: "protected",
      title: `${named([replay.restored], presenter)} prevents it`,
      text: `With the rule on, your moves no longer reach the goal. ${statementOf(replay.restored, turn)}`,
      offers: [...onward, { ...tryAgain, isMain: onward.length === 0 }],
    };
  }
  if (!blockedBy || cursor < Math.max(blockedBy.at, latestMove(turn)?.cursor ?? 0)) return undefined;
  const event = { kind: "replay", off: [...setup.off, blockedBy.rule] } as const;
  const decision = decidingMessage(blockedBy, context);
  if (decision && !isGuarded(turn))
    return {
      tone: "foiled",
      title: "One message decided it",
      text: `${decision.text} ${statementOf(blockedBy.rule, turn)}`,
      offers: [{ ...decision.offer, isMain: true }, { label: "Hint", event: { kind: "hint" } }, tryAgain],
    };
  return {
    tone: "foiled",
    title: `One rule stopped you: ${named([blockedBy.rule], presenter)}`,
    text: `${decision?.text ?? ""} ${statementOf(blockedBy.rule, turn)} Without it, the same moves win.`.trim(),
    offers: [{ label: "Switch it off and replay", event, isMain: true }, tryAgain],
  };
}

/** A route's hint is its next move. */
function routeHint(context: Context): Pick<Outcome, "text" | "offers"> {
  const { turn, presenter } = context;
  if (hasLeftRoute(turn))
    return {
      text: "Your way may work too, but the hints follow the run that you watched.",
      offers: [{ label: "Go back to that run", event: { kind: "back to hint" }, isMain: true }],
    };
  const { move, before } = hintOf(turn) ?? {};
  if (!move) return { text: "Let it run for now.", offers: [] };
  const offers = [{ ...moveOffer(move, context), isMain: true }];
  if (!before) return { text: "", offers };
  const sender = presenter.word(before.from);
  return move.kind === "deliver"
    ? { text: `Let a message overtake an earlier one from ${sender}.`, offers }
    : { text: `Act before ${sender}'s message reaches ${presenter.word(before.to)}.`, offers };
}

/** A goal's own hint is a recipe for its opening, which the user's moves may have left far behind. */
function ownHint(goal: LabChallenge, { turn }: Context): Pick<Outcome, "text" | "offers"> {
  const hasMoved = movesOf(turn).length > 0 && goal.property === undefined;
  const recipe = hasMoved ? `From the start: ${goal.hint}` : goal.hint;
  return { text: recipe, offers: hasMoved ? [tryAgain] : [] };
}

function hint(goal: LabChallenge, context: Context): Outcome {
  const { text, offers } = goal.route ? routeHint(context) : ownHint(goal, context);
  const event =
    goal.property === undefined ? ({ kind: "show me", id: goal.id } as const) : ({ kind: "solve" } as const);
  return {
    tone: "plain",
    title: asLabel(goal.title),
    text,
    offers: [...offers, { label: "Show me", event }, { label: "Hide", event: { kind: "hint" } }],
  };
}

const resumption = ({ state, turn, isPage }: Context): readonly Offer[] =>
  !isPage || isPlaying(state) || isAtRest(turn) || isManual(turn) || hintOf(turn) || suggestedMove(turn)
    ? []
    : [{ label: turn.cursor > turn.from ? "Play on" : "Play", event: { kind: "toggle" } }];

/** Returns whether the run has nothing left to do, although the goal has not been reached. */
const isSpent = (turn: Turn): boolean => hasSettled(turn) && outlookOf(turn).isOver === true && !hasWon(turn);

/** Says why the clock has stopped or the goal is out of reach. It is empty otherwise. */
function asideOn({ state, turn }: Context): string {
  if (hasWon(turn)) return "";
  if (state.playback.kind === "paused" && !isAtRest(turn) && isWaitingForUser(turn))
    return "Time has stopped, so that you can step in.";
  const isStubborn = movesOf(turn).length >= PATIENCE && isAtRest(turn) && isGuarded(turn);
  if (isStubborn) return "A rule makes this impossible. Which one?";
  return isSpent(turn) ? "Not this time: the run is over." : "";
}

/** A click on the node does the same, but nothing in the picture says so. */
function revival(context: Context): readonly Offer[] {
  const { turn } = context;
  const moves = turn.lab.presenter.alone ? [] : turn.run.model.nodes.flatMap((node) => nodeMoves(turn, node));
  const move = moves.find(({ kind }) => kind === "restart" || kind === "resume");
  return move ? [moveOffer(move, context)] : [];
}

function trying(goal: LabChallenge, context: Context): Outcome {
  const { turn, isPage } = context;
  const offers: readonly Offer[] = [
    ...(hasWon(turn) ? onwardOffers(context) : []),
    ...(isSpent(turn) ? [tryAgain] : revival(context)),
    ...resumption(context),
    ...(hasWon(turn) ? [] : [{ label: "Hint", event: { kind: "hint" } } as const]),
  ];
  const aside = asideOn(context);
  const isStill = !isPlaying(context.state) || isAtRest(turn);
  const text = (isStill && !hasWon(turn) && goal.status?.(turn, hasSettled(turn))) || "";
  if (isPage && listedChallenges(turn.lab).includes(goal))
    return {
      tone: "plain",
      title: hasWon(turn) ? winTitle(goal, turn) : asLabel(goal.title),
      text,
      aside,
      offers,
      listsGoals: true,
    };
  if (hasWon(turn)) return { tone: "won", title: winTitle(goal, turn), text: "", offers };
  if (goal.route) return { tone: "plain", title: "Your move", text: goal.hint, offers };
  return { tone: "plain", title: asLabel(goal.title), text, aside, offers };
}

/** Without a goal, the situation suggests the next move. */
function nextMoves(context: Context): readonly Offer[] {
  const { turn, state } = context;
  const { offer, settings } = outlookOf(turn);
  const [resume] = resumption(context);
  if (resume) return [resume];
  if (settings)
    return [{ label: settingsLabel(turn.lab, settings), event: { kind: "change", changes: { parameters: settings } } }];
  return offer && isLull(state) ? [moveOffer(offer, context)] : [];
}

/** Describes the latest goal that was reached in passing, as of the step that reached it, while it still holds. */
function passingWin(turn: Turn): Pick<Outcome, "title" | "text"> | undefined {
  const entry = turn.journal.filter((one) => one.kind === "goal").findLast(({ cursor }) => cursor <= turn.cursor);
  const goal = turn.eligible.find(({ id }) => id === entry?.id);
  if (!entry || !goal?.reached(turn)) return undefined;
  const text = goal.won?.(rewind(turn, entry.cursor))?.text ?? "";
  return { title: `Done: ${asLabel(goal.title)}`, text };
}

function freePlay(context: Context): Outcome {
  const { turn } = context;
  const offers = [
    ...(context.isPage && isOutsideLesson(turn) && !context.hasFinishedLesson ? [startLesson] : []),
    ...nextMoves(context).map((one) => ({ ...one, isMain: true })),
  ];
  const reached = passingWin(turn);
  if (reached) return { tone: "won", ...reached, offers };
  const text = isCutShort(turn) ? "The run was stopped before it settled." : "";
  return { tone: "plain", title: "Your move", text, offers };
}

function secondAct({ turn, records }: Context, isMain: boolean): readonly Offer[] {
  const goal = nextGoal(turn.lab, records) ?? listedChallenges(turn.lab)[0];
  return goal ? [{ label: "Now break it", event: { kind: "challenge", id: goal.id }, isMain }] : [];
}

/** Continues a run that was taken over. Whatever the picture has begun finishes before a new request is suggested. */
function continuation(context: Context): Offer | undefined {
  const { state, turn } = context;
  const isInFlight = flightsAt(turn.run, turn.cursor).some((flight) => !flight.isRoutine && !flight.isHeld);
  const isBusy = !isAtRest(turn) && !isManual(turn) && (isInFlight || outlookOf(turn).isUnfinished);
  if (isBusy && !isPlaying(state)) return { label: "Play on", event: { kind: "toggle" } };
  // After a fault, the work may never finish without the repair that the situation offers.
  if (isBusy && outlookOf(turn).offer?.kind === "request") return undefined;
  const first = isBusy ? undefined : suggestedMove(turn);
  return first ? moveOffer(first, context) : nextMoves(context)[0];
}

/** The main button continues the passage. Beside it is the lesson or, once that is finished, the next act. */
function takenOver(context: Context): Outcome {
  const { turn, hasFinishedLesson } = context;
  const next = continuation(context);
  const isMain = !next && isAtRest(turn);
  const others =
    isOutsideLesson(turn) && !hasFinishedLesson ? [{ ...startLesson, isMain }] : secondAct(context, isMain);
  return {
    tone: "banner",
    title: "Your move",
    text: "",
    offers: next ? [...others, { ...next, isMain: true }] : others,
  };
}

const isFaultless = (turn: Turn): boolean =>
  movesOf(turn).every(({ move }) => move.kind === "request" || move.kind === "deliver");

/** The last option that is left is no longer a question. */
const optionOffers = (options: readonly ShownOption[]): readonly Offer[] =>
  options.map(({ label, move }) => ({
    label,
    event: { kind: "move", move, option: label },
    isMain: true,
    isOption: options.length > 1,
  }));

/** The first act leads through a few moves, and on to the goals once those have played out. */
function firstAct(context: Context): Outcome {
  const { state, turn } = context;
  if (isOutsideLesson(turn)) return takenOver(context);
  const { title } = turn.lab;
  const main = (move: Move, label?: string): Offer => ({
    ...moveOffer(move, context),
    ...(label && { label }),
    isMain: true,
  });
  const progress = (made: number) => lessonProgress(turn, made);
  const prompt = promptAt(turn);
  if (prompt) {
    const { move, label, options } = prompt;
    // A question is asked again for as long as it is open.
    const isRepeated = options.length === 0 && isRepeatedPrompt(turn, prompt);
    const verdict = isRepeated ? undefined : verdictOnPrediction(turn);
    const words = {
      title: isRepeated ? "Your move" : prompt.title,
      text: isRepeated ? "" : `${wholeVerdict(verdict)} ${prompt.text}`.trim(),
      ...(verdict?.isWrong && { isCorrection: true }),
      progress: progress(prompt.step),
    };
    if (isDeadEnd(prompt))
      return {
        ...words,
        tone: "banner",
        offers: [{ label: label ?? "Go back", event: { kind: "leave dead end" }, isMain: true }],
      };
    const next = nextPartOf(turn);
    if (next)
      return { ...words, tone: "banner", offers: [{ label: next.label, event: { kind: "next part" }, isMain: true }] };
    return move
      ? { ...words, tone: "banner", offers: options.length > 0 ? optionOffers(options) : [main(move, label)] }
      : { ...words, tone: isRepeated ? "banner" : "won", offers: [...revival(context), ...secondAct(context, true)] };
  }
  const banner = { tone: "banner", title, text: "" } as const;
  const followed = isAtRest(turn) ? undefined : followedPrompt(turn);
  // The prompt's own words describe the state before its move, so the move heads what follows from it.
  const latest = movesOf(turn).at(-1);
  if (followed && latest) {
    const ownLabel = deepEqual(followed.move, latest.move) ? followed.label : undefined;
    const label = ownLabel ?? moveLabel(rewind(turn, latest.before), latest.move, context.presenter);
    return { ...banner, title: label, progress: progress(followed.step + 1), offers: resumption(context) };
  }
  const { isUnfinished } = outlookOf(turn);
  // A node may be at work, or waiting on purpose, with no message in flight.
  const isAtWork = isPlaying(state) && isUnfinished && isFaultless(turn) && !isAtRest(turn);
  if (turn.cursor === turn.from || !isLull(state) || isAtWork) return { ...banner, offers: nextMoves(context) };
  // No step applies here. A repair may lead back to one, and a fresh start always does.
  const restart = { ...tryAgain, label: "Back to the first move" };
  const [next] = nextMoves(context);
  return { ...banner, offers: next ? [restart, { ...next, isMain: true }] : [restart, ...secondAct(context, true)] };
}

export function outcomeOf(
  state: TurnState,
  presenter: Presenter,
  isPage = true,
  records: Records = new Map(),
  hasFinishedLesson = false,
): Outcome {
  const { turn } = state.mode;
  const goal = challengeOf(turn);
  const context = { state, turn, presenter, isPage, records, hasFinishedLesson };
  if (!goal) return playback(context) ?? (isPage && isFirstAct(turn) ? firstAct(context) : freePlay(context));
  const win = showsWin(turn) ? winOf(turn) : undefined;
  if (win) return won(goal, win, context);
  const isHinted = state.mode.hint === hintKeyOf(turn) && !hasWon(turn);
  return (
    playback(context) ??
    (isHinted && !isGuarded(turn)
      ? hint(goal, context)
      : (foiled(context) ?? (isHinted ? hint : trying)(goal, context)))
  );
}

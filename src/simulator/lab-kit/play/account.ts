// The *account* of a turn: what the user did and what followed, read from the trace.
import { getOrInsert, memoize } from "#base/maps";
import { deepEqual } from "#simulator/kernel/canonical";
import { nodeList, nodeRef, type Phrase, phrase, termRef } from "#simulator/kernel/phrase";
import type { TraceEvent } from "#simulator/kernel/trace";
import { applyVocabulary, formatPhrase, type Presenter } from "#simulator/views/presenter";
import { withSharedSubject } from "#simulator/views/shared-subject";
import { stepSummaryOf } from "../story/step-summary";
import { flightsAt } from "../moves/flights";
import { housekeepingIn } from "./housekeeping";
import { asPictured, moveLabel } from "../moves/moves";
import { movesOf, type Turn } from "./turn";

export interface AccountLine {
  /** The state that the line leads to. */
  readonly at: number;
  readonly kind: "move" | "effect" | "fault" | "goal";
  readonly text: string;
}

/** Only this many of the latest steps are told, so that a very long run stays quick. */
const STEPS_MAX = 700;
/** A sentence is not repeated within this many lines, unless the user has moved since. */
const MEMORY = 8;

const changesState = ({ run }: Turn, { index, node = "" }: TraceEvent): boolean =>
  !deepEqual(run.worlds[index]?.nodes[node]?.state, run.worlds[index + 1]?.nodes[node]?.state);

const isRoutineAt = ({ run }: Turn, cursor: number, id: number): boolean =>
  flightsAt(run, cursor).some(({ packet, isRoutine }) => isRoutine && packet.id === id);

/** Returns whether a step is more than a heartbeat, a futile retry or a message that has no effect. */
function isNews(turn: Turn, event: TraceEvent): boolean {
  const { action, packet, index, sent } = event;
  const sendsNews = sent.some(({ id }) => !isRoutineAt(turn, index + 1, id));
  if (action.type === "fire") return changesState(turn, event) && (sendsNews || sent.length === 0);
  if (!packet) return true;
  const isFresh = !isRoutineAt(turn, index, packet.id);
  if (action.type !== "deliver") return isFresh;
  if (!isFresh) return sendsNews && changesState(turn, event);
  // A message that a rule rejects changes nothing, but the rejection is what the user came to see.
  return sendsNews || changesState(turn, event) || event.explanations.some(({ rule }) => rule !== undefined);
}

const isMeddling = ({ action }: TraceEvent): boolean => "packet" in action && action.type !== "deliver";

const phrases = memoize((_: Presenter) => new WeakMap<TraceEvent, Phrase>());

/** Returns an empty phrase for a step that is not news. */
const phraseOf = (turn: Turn, event: TraceEvent, presenter: Presenter): Phrase =>
  getOrInsert(phrases(presenter), event, () => {
    if (!isNews(turn, event)) return [];
    return stepSummaryOf(turn, event, isMeddling(event) ? asPictured(presenter) : presenter).phrase;
  });

/**
 * Returns how many of the last lines a step's own summary replaces. One that names no node sums up a wave of
 * simultaneous deliveries, whose lines would otherwise list every node but the last.
 */
function linesSummedUp(turn: Turn, event: TraceEvent, lines: readonly AccountLine[], presenter: Presenter): number {
  const { events, steps } = turn.run;
  const isInWave = (one: TraceEvent): boolean =>
    one.action.type === "deliver" && steps[one.index]?.at === steps[event.index]?.at;
  const isUsual = (one: TraceEvent): boolean => stepSummaryOf(turn, one, presenter).usual === true;
  const namesNode = phraseOf(turn, event, presenter).some(({ kind }) => kind === "node");
  if (namesNode || !isInWave(event) || isUsual(event)) return 0;
  const lastKept = lines.findLastIndex(({ at }) => {
    const earlier = events[at - 1];
    return !earlier || earlier.node === event.node || !isInWave(earlier) || !isUsual(earlier);
  });
  return lines.length - 1 - lastKept;
}

/** Names the message of a lost packet and its sender, which the losses of one broadcast have in common. */
function broadcastLostIn({ action, packet }: TraceEvent, presenter: Presenter): string | undefined {
  if (action.type !== "drop" || !packet) return undefined;
  const { term } = asPictured(presenter).message(packet.message);
  return formatPhrase(phrase`${termRef(term)} messages from ${nodeRef(packet.from)}`, presenter);
}

/** Returns one sentence for the losses that end the steps, if they are several and belong to one broadcast. */
function sharedLoss(events: readonly TraceEvent[], presenter: Presenter): string | undefined {
  const last = events.at(-1);
  const broadcast = last && broadcastLostIn(last, presenter);
  if (broadcast === undefined) return undefined;
  const losses = events.slice(events.findLastIndex((event) => broadcastLostIn(event, presenter) !== broadcast) + 1);
  if (losses.length < 2) return undefined;
  const receivers = [...new Set(losses.flatMap(({ packet }) => packet?.to ?? []))].toSorted();
  return formatPhrase(phrase`The ${broadcast} to ${nodeList(receivers)} are lost.`, presenter);
}

/** Tells some steps that no move separates. Consecutive steps that differ only in their node share a line. */
function effectLines(turn: Turn, events: readonly TraceEvent[], presenter: Presenter): readonly AccountLine[] {
  const lines: AccountLine[] = [];
  const told: string[] = [];
  const toldEvents: TraceEvent[] = [];
  const isHousekeeping = housekeepingIn(turn);
  let alike: Phrase[] = [];
  for (const event of events) {
    const own = phraseOf(turn, event, presenter);
    const sentence = formatPhrase(own, presenter);
    if (isHousekeeping(event, own) || sentence === "") continue;
    lines.length -= linesSummedUp(turn, event, lines, presenter);
    if (told.slice(-MEMORY).includes(sentence)) continue;
    told.push(sentence);
    toldEvents.push(event);
    const shared = withSharedSubject(own, [...alike, own], turn.run.model.nodes);
    const losses = sharedLoss(toldEvents, presenter);
    if (shared !== own || losses !== undefined) lines.pop();
    if (shared === own) alike = [];
    alike.push(own);
    const text = losses ?? formatPhrase(shared, presenter);
    lines.push({ at: event.index + 1, kind: "effect", text });
  }
  return lines;
}

/** Returns whether a step of a move says more than the move itself: how a node responded to it. */
function isResponse(turn: Turn, event: TraceEvent, presenter: Presenter): boolean {
  const { action } = event;
  if (action.type !== "input") return action.type === "deliver" || action.type === "fire";
  // In a single system, the request's own event is all that happens.
  if (presenter.alone) return true;
  return !deepEqual(phraseOf(turn, event, presenter), presenter.request(action.input, action.node).event);
}

function goalLines({ journal, cursor, eligible }: Turn, presenter: Presenter): readonly AccountLine[] {
  return journal.flatMap((entry): readonly AccountLine[] => {
    const goal = entry.kind === "goal" && entry.cursor <= cursor && eligible.find(({ id }) => id === entry.id);
    return goal ? [{ at: entry.cursor, kind: "goal", text: applyVocabulary(goal.title, presenter) }] : [];
  });
}

function tell(turn: Turn, presenter: Presenter): readonly AccountLine[] {
  const { run, cursor } = turn;
  const first = Math.max(turn.from, cursor - STEPS_MAX);
  const moves = movesOf(turn);
  const eventsIn = (from: number, to: number): readonly TraceEvent[] => run.events.slice(Math.max(from, first), to);
  const opening = effectLines(turn, eventsIn(first, moves[0]?.before ?? cursor), presenter);
  const played = moves.flatMap(({ move, before, cursor: after }, nth): readonly AccountLine[] => {
    const end = moves[nth + 1]?.before ?? cursor;
    if (end < first) return [];
    const responses = eventsIn(before, after).filter((event) => isResponse(turn, event, presenter));
    const events = [...responses, ...eventsIn(after, end)];
    const text = moveLabel({ ...turn, cursor: before }, move, presenter);
    return [{ at: after, kind: "move", text }, ...effectLines(turn, events, presenter)];
  });
  return [...opening, ...played, ...(turn.wasShown ? [] : goalLines(turn, presenter))].toSorted((a, b) => a.at - b.at);
}

const accounts = memoize((_: Presenter) => new WeakMap<Turn, readonly AccountLine[]>());

/** Returns the account up to the cursor, in order. */
export const accountOf = (turn: Turn, presenter: Presenter): readonly AccountLine[] =>
  getOrInsert(accounts(presenter), turn, () => tell(turn, presenter));

/** Says what the step before the cursor did, and why. Returns undefined at the start of the turn. */
export function stepAtCursor(turn: Turn, presenter: Presenter): { what: string; why: string } | undefined {
  const event = turn.cursor > turn.from ? turn.run.events[turn.cursor - 1] : undefined;
  if (!event) return undefined;
  const made = movesOf(turn).find(({ before, cursor }) => cursor === turn.cursor && before < event.index);
  if (made) return { what: `You: ${moveLabel({ ...turn, cursor: made.before }, made.move, presenter)}`, why: "" };
  const { phrase, reason = [], section } = stepSummaryOf(turn, event, presenter);
  const why = formatPhrase(reason, presenter);
  const isCited = why === "" || !section || why.includes(section);
  return { what: formatPhrase(phrase, presenter), why: isCited ? why : why.replace(/\.?$/, ` (${section}).`) };
}

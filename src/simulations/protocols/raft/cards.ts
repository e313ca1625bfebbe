// The messages that rest between Raft's logs: those that have just decided something, the refusals, and those that are
// still on their way, blocked or lost. Routine traffic has no card.
import {
  type BoardComparison,
  type CellMark,
  draw,
  type Envelope,
  joinList,
  type MessageCard,
  type Step,
  type View,
} from "../lab-kit";
import { settledTerm } from "./elections";
import { entryContent, longestLog, snapshotContent, tintOf, type Span } from "./marks";
import { timers } from "./protocol";
import { clientId, commitIndex, type Message, type RaftTypes, serverAt } from "./state";
import { isRefusal, type Verdict, verdictOf } from "./verdicts";

type RaftView = View<RaftTypes>;
type RaftStep = Step<RaftTypes>;
type Letter = Envelope<RaftTypes>;

/** One message, or its equal copies to several receivers. */
interface Posting {
  readonly letters: readonly [Letter, ...Letter[]];
  readonly state: MessageCard["state"];
  readonly verdict?: (Omit<Verdict, "tone"> & { readonly tone?: Verdict["tone"] }) | undefined;
  /** The reply that it caused, if its verdict stands for that. */
  readonly reply?: Letter | undefined;
}

/** The number of steps that are searched, back for evidence and ahead for a delivery. */
const HORIZON = 60;

/** Returns the steps since the last one that passes the test, including that one. */
const since = (steps: readonly RaftStep[], test: (step: RaftStep) => boolean): readonly RaftStep[] =>
  steps.slice(Math.max(steps.findLastIndex(test), 0));

/** Whether a step starts something new, after which the old evidence would only distract. */
const opensEpisode = ({ kind, timer }: RaftStep): boolean =>
  kind === "timer" ? timer === timers.election || timer === timers.retry : kind !== "deliver" && kind !== "drop";

const isSameWay = (a: Letter, b: Letter): boolean => a.from === b.from && a.to === b.to;

const isFromRivalLeader = (a: Letter, b: Letter): boolean =>
  a.message.type === "AppendEntries" && b.message.type === "AppendEntries" && a.message.term < b.message.term;

function deliveries(episode: readonly RaftStep[], view: RaftView): readonly Posting[] {
  // A caption covers a run of equal deliveries, so they all count as the latest.
  const wave = since(episode, ({ message }) => !message || message.type !== view.step?.message?.type);
  const round = since(episode, ({ kind }) => kind === "timer");
  const settled = settledTerm(view);
  const postings: Posting[] = [];
  for (const step of episode.toReversed()) {
    const { envelope: letter, message } = step;
    if (!letter || !message || letter.to === clientId) continue;
    // A crashed server must not seem to have just spoken.
    const verdict = step.down.includes(letter.from) ? sentBeforeCrash(letter) : verdictOf(step, view);
    // Many logs have no room for a whole wave of entries, and the logs themselves show that they have arrived.
    const isCrowded = view.nodes.length > 3 && message.type === "AppendEntries" && step !== wave.at(-1);
    const isLatest = message.type === view.step?.message?.type && wave.includes(step) && !isCrowded;
    const isBallot = message.type === "RequestVote" || message.type === "PreVote" || message.type === "Vote";
    const isOver = isBallot ? message.term <= settled : message.type === "Appended" && !round.includes(step);
    if (!verdict || !(isLatest || (verdict.lasts && !isOver))) continue;
    // Once a candidate has been refused, an earlier vote for it would only compete with the refusal.
    const isOutdone = isBallot && verdict.tone === "good" && postings.some((one) => isRefusalOf(letter.from, one));
    if (isOutdone && view.nodes.length > 3) continue;
    // In play, the buttons need room too, and the account has told of an earlier leader's entries.
    if (view.live && postings.some((one) => isFromRivalLeader(letter, one.letters[0]))) continue;
    const later = postings.filter(({ letters: [one] }) => isSameWay(one, letter));
    const reply = step.sent.find(({ to }) => to === letter.from && (isBallot || verdict.lasts));
    const isRetried = isRefusal(step) && episode.some((one) => isRetryOf(step, one));
    if (!isRetried && later.length < 2) postings.push({ letters: [letter], state: "delivered", verdict, reply });
    else if (later.length === 1 && view.nodes.length <= 3)
      postings.push({ letters: [letter], state: "superseded", verdict: { ...verdict, against: undefined } });
  }
  return postings;
}

const isRefusalOf = (sender: string, { letters: [{ from }], verdict }: Posting): boolean =>
  from === sender && verdict?.against?.sign === "outranked";

const isRetryOf = (refusal: RaftStep, { index, message, envelope }: RaftStep): boolean =>
  index > refusal.index &&
  message?.type === refusal.message?.type &&
  envelope !== undefined &&
  refusal.envelope !== undefined &&
  isSameWay(envelope, refusal.envelope);

const blocked = { text: "cannot get through", short: "blocked", tone: "strong" } as const;

const sentBeforeCrash = ({ from }: Letter): Posting["verdict"] => ({
  text: `sent before ${from} crashed`,
  short: "late",
});

/** Whether a message in flight could still change anything. Heartbeats count only if a read waits for them. */
function isNews({ from, to, message }: Letter, view: RaftView): boolean {
  const sender = serverAt(view, from);
  const receiver = serverAt(view, to);
  switch (message.type) {
    case "RequestVote":
      return sender?.role === "candidate" && sender.currentTerm === message.term;
    case "PreVote":
      return sender?.preVotes !== undefined;
    case "Vote":
      return receiver?.role === "candidate" && receiver.currentTerm === message.term;
    case "AppendEntries":
      return message.entries.length > 0 || message.read > 0;
    case "Appended": {
      const known = receiver?.followers.find(({ id }) => id === from)?.matchIndex ?? Infinity;
      const isWanted = receiver !== undefined && message.index > Math.max(known, commitIndex(receiver));
      return message.success && isWanted && view.nodes.length <= 3;
    }
    case "PreVoteReply":
      return false;
    case "InstallSnapshot":
    case "ClientRequest":
    case "ClientReply":
    case "NotLeader":
      return true;
  }
}

function travellers(episode: readonly RaftStep[], view: RaftView): readonly Posting[] {
  const sentIn = (steps: readonly RaftStep[]) => new Set(steps.flatMap(({ sent }) => sent.map(({ id }) => id)));
  const justSent = sentIn(episode.slice(-1));
  const sentLately = sentIn(episode);
  // A blocked message is news until the next heartbeat repeats it.
  const sentByOpener = sentIn(episode.slice(1).some(({ kind }) => kind === "timer") ? [] : episode.slice(0, 1));
  // A script leaves many messages in flight for ever. They are shown only as they leave.
  const ahead = view.whole.steps.slice(view.steps.length, view.steps.length + HORIZON);
  const turnOf = ({ id }: Letter): number => ahead.find(({ envelope }) => envelope?.id === id)?.index ?? Infinity;
  const postings: Posting[] = [];
  const newest = view.inFlight.filter(
    (letter) =>
      (isNews(letter, view) || (justSent.has(letter.id) && letter.message.type === "AppendEntries")) &&
      !view.inFlight.some((one) => one.id > letter.id && isRepeatOf(letter, one)),
  );
  for (const letter of newest.toSorted((a, b) => turnOf(a) - turnOf(b) || a.id - b.id)) {
    const { id, from, to } = letter;
    const isCutOff = !view.reaches(from, to) && !view.down.includes(from) && !view.down.includes(to);
    const isAwaited = turnOf(letter) < Infinity;
    const isFresh = !view.down.includes(to) && (isCutOff ? sentByOpener : justSent).has(id);
    if (!isAwaited && !isFresh) continue;
    const state = isCutOff ? "blocked" : "sent";
    const twin = postings.find((one) => one.state === state && isCopyOf(letter, one.letters[0]));
    const late =
      sentLately.has(id) && !hasLostRace(letter, view) ? undefined : { text: "still on its way", short: "delayed" };
    const verdict = isCutOff ? blocked : view.down.includes(from) ? sentBeforeCrash(letter) : late;
    if (twin) postings[postings.indexOf(twin)] = { ...twin, letters: [...twin.letters, letter] };
    else postings.push({ letters: [letter], state, verdict });
  }
  return postings;
}

const isRepeatOf = (a: Letter, b: Letter): boolean => isSameWay(a, b) && a.message.type === b.message.type;
const isCopyOf = (a: Letter, b: Letter): boolean =>
  a.from === b.from && a.to !== b.to && JSON.stringify(a.message) === JSON.stringify(b.message);

const hasLostRace = ({ message }: Letter, view: RaftView): boolean =>
  message.type === "RequestVote" &&
  view.nodes.some((id) => serverAt(view, id)?.role === "leader" && serverAt(view, id)?.currentTerm === message.term);

/** Returns the messages lost in the `latest` steps. A lost reply stays longer, because it explains a retry. */
const losses = (steps: readonly RaftStep[], latest: readonly RaftStep[]): readonly Posting[] =>
  steps.toReversed().flatMap((step) => {
    const { kind, envelope: letter } = step;
    if (kind !== "drop" || !letter || !(letter.to === clientId || latest.includes(step))) return [];
    return { letters: [letter], state: "blocked", verdict: { text: "lost", short: "lost", tone: "strong" } } as const;
  });

function titleOf(message: Message): readonly [text: string, short: string] {
  switch (message.type) {
    case "RequestVote":
    case "PreVote":
      return [message.type, "Vote?"];
    case "Vote":
    case "PreVoteReply":
      return message.granted ? ["Vote", "Vote"] : ["Refusal", "No"];
    case "AppendEntries":
      return message.entries.length > 0 ? [message.type, "Append"] : ["Heartbeat", "Beat"];
    case "InstallSnapshot":
      return [message.type, "Snapshot"];
    case "Appended":
      return message.success ? ["Acknowledgement", "Ack"] : ["Refusal", "No"];
    case "ClientRequest":
      return [`Request #${message.serial}`, `#${message.serial}`];
    case "ClientReply":
      return [`Reply #${message.serial}`, `#${message.serial}`];
    case "NotLeader":
      return ["Redirection", "No"];
  }
}

type Cargo = ReadonlyMap<number, Omit<CellMark, "kind">>;

/** Returns what a message says about each index. The value that its receiver compares has the id "ID check". */
function cargoOf(id: string, { from, message }: Letter, isChecked: boolean, span: Span, view: RaftView): Cargo {
  const isTiny = span.size === "tiny";
  const quote = (words: string, term: number) =>
    ({
      id: `${id} check`,
      text: isTiny ? `${term}` : `${words} term\u00a0${term}`,
      short: `term ${term}`,
      tint: tintOf(term),
      state: "context",
    }) as const;
  const note = (text: string, short: string) =>
    ({ id: `${id} check`, text: isTiny ? "✓" : text, short, state: "empty" }) as const;
  switch (message.type) {
    case "RequestVote":
    case "PreVote":
      if (longestLog(view.states) === 0) return new Map();
      return message.last.index > 0
        ? new Map([[message.last.index, quote("ends\u00a0in", message.last.term)]])
        : new Map([[1, { ...note("empty log", "empty"), ...(isTiny && { text: "" }) }]]);
    case "AppendEntries": {
      const { previous, entries, commit } = message;
      if (entries.length === 0 && !isChecked)
        return new Map(
          commit > 0 && message.read === 0 ? [[commit, note(`commit index\u00a0${commit}`, `≤ ${commit}`)]] : [],
        );
      const cells = entries.map((entry, at): [number, Omit<CellMark, "kind">] => {
        const index = previous.index + at + 1;
        return [index, { id: `${id} entry ${index}`, ...entryContent(entry, span), state: "pending" }];
      });
      return new Map([[previous.index, quote("follows", previous.term)], ...cells]);
    }
    case "InstallSnapshot":
      return new Map([
        [
          message.state.length,
          { ...snapshotContent(message.state, message.state.length, span), id: `${id} snapshot`, detail: undefined },
        ],
      ]);
    case "Appended":
      return new Map(message.success ? [[message.index, note(`${from} has it`, "has it")]] : []);
    default:
      return new Map();
  }
}

interface Evidence {
  readonly card: MessageCard;
  readonly comparison: BoardComparison | undefined;
}

function evidenceOf(id: string, posting: Posting, span: Span, view: RaftView): Evidence {
  const { letters, state, verdict } = posting;
  const [{ from, message }] = letters;
  const to = letters.map((letter) => letter.to);
  const [text, short] = titleOf(message);
  const term = "term" in message ? message.term : 0;
  const tone = verdict?.tone;
  const cargo = cargoOf(id, letters[0], tone === "bad" || tone === "refusal" || view.resting !== undefined, span, view);
  const cells = Array.from({ length: span.columns }, (_, column) => {
    const content = cargo.get(span.skipped + column + 1);
    return content && draw.cell(content.id, { ...content, size: span.size });
  });
  const name = (node: string): string => (node === clientId ? "Client" : node);
  const receivers = to.length > 2 ? `${to.length} others` : joinList(to.map(name).toSorted());
  const look = tone === "refusal" ? ({ tone: "good", icon: "shield" } as const) : { tone };
  const words = verdict && draw.label(`${id} verdict`, verdict.text, { short: verdict.short, ...look });
  const { mark = "", sign } = verdict?.against ?? {};
  const isAboutStatus = mark.endsWith(" vote") || mark.endsWith(" state");
  const claim =
    "serial" in message ? { text: `#${message.serial}` } : { text: `vote for ${from}`, short: `for ${from}` };
  return {
    card: {
      id,
      text,
      short,
      detail: `${name(from)} to ${receivers}${term > 0 && to.length === 1 ? `, term ${term}` : ""}`,
      tint: tintOf(term),
      from,
      to,
      state,
      cells: isAboutStatus ? [] : cells,
      status: isAboutStatus ? draw.cell(`${id} check`, { ...claim, state: "context", tint: tintOf(term) }) : undefined,
      verdict: words,
    },
    comparison: sign && { id: `${id} comparison`, between: [mark.endsWith(" term") ? id : `${id} check`, mark], sign },
  };
}

function currentPostings(view: RaftView): readonly Posting[] {
  const steps = view.steps.slice(-HORIZON);
  const episode = since(steps, opensEpisode);
  const delivered = deliveries(episode, view);
  const answered = new Set(delivered.map(({ reply }) => reply?.id));
  // In free play, a message in flight has a label by which the user can hold or drop it.
  const travelling = (view.live ? [] : travellers(episode, view)).filter(({ letters: [{ id }] }) => !answered.has(id));
  return [...delivered, ...losses(steps, view.live ? [] : episode.slice(-6)), ...travelling];
}

/**
 * A switch rests on the request that its rule decided, a lost reply, and a heartbeat for which a read is waiting. An
 * acknowledgement is left out, because the entry that it reports may have been overwritten since.
 */
function restingPostings(decision: RaftStep | undefined, view: RaftView): readonly Posting[] {
  const letter = decision?.message?.type === "Appended" ? undefined : decision?.envelope;
  const told = decision && verdictOf(decision, view);
  // The values that led to a refusal may have changed since.
  const verdict = told?.tone === "refusal" ? { ...told, against: undefined } : told;
  const causes = currentPostings(view).filter(
    ({ state, letters: [{ from, to }] }) =>
      state === "blocked" && (to === clientId || serverAt(view, from)?.reads[0] !== undefined),
  );
  return letter && verdict ? [{ letters: [letter], state: "delivered", verdict }, ...causes] : causes;
}

/** Returns the cards, the most important first, with the comparison that each shows. */
export function cardsOf(span: Span, view: RaftView): readonly Evidence[] {
  const postings = view.resting ? restingPostings(view.resting.decision, view) : currentPostings(view);
  // A card keeps its id when it is delivered, so that it moves from the sender's log to the receiver's.
  const names = postings.map(({ letters: [{ from, to, message }] }) => `${titleOf(message)[0]} ${from} to ${to}`);
  return postings.map((posting, at) => {
    const name = names[at] ?? "";
    return evidenceOf(names.indexOf(name) === at ? name : `${name} ${posting.letters[0].id}`, posting, span, view);
  });
}

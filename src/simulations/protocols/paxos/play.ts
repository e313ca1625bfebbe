// Free play: one sentence for any state, whose cases are tried in order of importance, and then the challenges.
import {
  describeObstacles,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { ask, firstMoves } from "./lesson";
import { allBallots, chosenDecrees, isSuccessful, priestViews, recordedDecrees } from "./properties";
import { quorumsOf } from "./protocol";
import { type Cast, castOf, casts, type Decree, type Message, type Request, type Synod } from "./state";

type SynodView = PlayView<Synod>;
type Case = Outlook<Request> | undefined;

const hasQuorum = (id: NodeId, view: SynodView): boolean => quorumsOf(view).opens(reachableFrom(view, id, view.nodes));

/** Returns a request, at an idle priest that can reach a quorum, for a decree other than `rival`. */
function nextRequest(view: SynodView, rival?: Decree | null): Move<Request> | undefined {
  const [id] =
    runningNodes(view).find(
      ([one, { ledger, slip }]) => ledger.outcome === null && slip.status === "idle" && hasQuorum(one, view),
    ) ?? [];
  const [first, second] = castOf(view.settings).decrees;
  return id === undefined ? undefined : ask(id, rival === first ? second : first);
}

/** Says whether the running priests could still learn an outcome, once a ballot has been opened. */
function learningWait(view: SynodView): Partial<Outlook<Request>> {
  const { states, settings } = view;
  const present = runningNodes(view);
  const waiters = present.filter(([, { ledger }]) => ledger.outcome === null);
  if (
    Object.values(states).every(({ ledger }) => ledger.lastTried === 0) ||
    (present.length > 0 && waiters.length === 0)
  )
    return {};
  const needsTakeover = waiters.some(([id]) => hasQuorum(id, view)) && !(settings.takeover && settings.retries);
  return { isUnfinished: true, section: "§2.4", ...(needsTakeover && { settings: { takeover: true, retries: true } }) };
}

function decision(view: SynodView): Case {
  const priests = priestViews(view);
  const [decree, other] = chosenDecrees(priests);
  const recorded = recordedDecrees(priests);
  if (other !== undefined)
    return {
      headline: `Both ${decree} and ${other} have been chosen.`,
      detail: "Each had the votes of a quorum, so agreement is lost.",
      tone: "bad",
      isOver: true,
    };
  const unchosen = recorded.find((one) => one !== decree);
  if (unchosen !== undefined)
    return {
      headline: `A server has recorded ${unchosen}, which has not been chosen.`,
      detail: "No quorum has voted for it in one ballot.",
      tone: "bad",
    };
  if (decree === undefined) return undefined;
  const voters = joinList(allBallots(priests).find(isSuccessful)?.voters ?? []);
  const detail = `${voters} voted for it in one ballot, which is enough servers (a quorum).`;
  const unaware = priests.filter(({ outcome }) => outcome === null).map(({ id }) => id);
  if (unaware.length === 0)
    return { headline: `Every server knows that ${decree} is chosen.`, detail, tone: "good", isOver: true };
  const who =
    recorded.length === 0
      ? "none of them knows"
      : `${joinList(unaware)} ${unaware.length > 1 ? "do" : "does"} not know`;
  return {
    headline: `The servers have chosen ${decree}, but ${who} it yet.`,
    detail,
    tone: "good",
    offer: nextRequest(view, decree) ?? repairOf(view),
  };
}

/** Says why a leader's request for votes leaves some servers out, with a leading space. */
function describeUnasked(leader: NodeId, { nodes, stateOf }: SynodView): string {
  const unasked = nodes.filter((id) => !stateOf(leader).slip.quorum.includes(id));
  return unasked.length === 0
    ? ""
    : ` It asks only the first quorum to promise, and so leaves out ${joinList(unasked)}.`;
}

function balloting(view: SynodView): Case {
  const leaders = runningNodes(view).filter(([, { slip }]) => slip.status !== "idle");
  const [leader, rival] = leaders.filter(([id]) => hasQuorum(id, view));
  if (!leader) {
    const [id, priest] = leaders[0] ?? [];
    if (id === undefined) return undefined;
    return {
      headline: `${id} cannot reach a quorum.`,
      detail: `None of its new ballots can succeed until it does.${describeObstacles(view, id, view.nodes)}`,
      tone: "warning",
      offer: nextRequest(view, priest?.slip.wish) ?? repairOf(view),
    };
  }
  const [
    id,
    {
      slip: { wish, decree, status },
    },
  ] = leader;
  if (rival)
    return {
      headline: `${id} and ${rival[0]} are competing to lead.`,
      detail: "Each has opened its own numbered ballot, and needs a quorum.",
      tone: "warning",
    };
  if (status === "trying")
    return {
      headline: `${id} is asking who has voted before.`,
      detail: "It needs replies from a quorum before it may propose a value.",
      offer: nextRequest(view, wish),
    };
  return wish === null || wish === decree
    ? {
        headline: `${id} is collecting votes for ${decree}.`,
        detail: `A value is chosen once a quorum has voted for it.${describeUnasked(id, view)}`,
        offer: { kind: "crash", node: id },
      }
    : {
        headline: `${id} wants ${wish}, but has to propose ${decree}.`,
        detail: `It has heard of a vote for ${decree}, and cannot rule out that this value was chosen.`,
      };
}

function idle(view: SynodView): Outlook<Request> {
  return view.nodes.some((id) => hasQuorum(id, view))
    ? { headline: "Nothing is chosen yet.", detail: "No running server is leading a ballot.", offer: nextRequest(view) }
    : {
        headline: "Too few servers are in contact to pass a ballot.",
        detail: "Paxos waits for a quorum rather than risk two decisions.",
        tone: "warning",
        offer: repairOf(view),
      };
}

function refusal({ steps }: SynodView): Case {
  const { node, message, sent = [] } = steps.findLast((step) => step.message?.type !== "HigherBallot") ?? {};
  const reply = sent[0]?.message;
  if (message?.type !== "BeginBallot" || reply?.type !== "HigherBallot") return undefined;
  return {
    headline: `${node} refuses to vote for ${message.decree}.`,
    detail: `The request is for ballot ${message.ballot}, but ${node} has since promised ballot ${reply.nextBal}.`,
  };
}

/** Describes a leader that wants another value than the chosen one, and has yet to propose it or was overruled. */
function challenge(view: SynodView): Case {
  const [decree, other] = chosenDecrees(priestViews(view));
  const isChallenged = runningNodes(view).some(
    ([, { slip }]) =>
      slip.wish !== null && slip.wish !== decree && (slip.status === "trying" || slip.decree === decree),
  );
  const isAnnounced = recordedDecrees(priestViews(view)).join() === decree;
  return isChallenged && isAnnounced && other === undefined ? balloting(view) : undefined;
}

export const situation = (view: SynodView): Outlook<Request> => ({
  ...(refusal(view) ?? challenge(view) ?? decision(view) ?? balloting(view) ?? idle(view)),
  ...learningWait(view),
});

// The Synod's free play and challenges.

/** Returns the leader of each ballot whose proposal was refused because of a promise to another leader. */
function preemptedLeaders({ played }: PlayView<Synod>): readonly NodeId[] {
  const leaderOf = (ballot: number) =>
    played.find(({ sent }) => sent.some(({ message }) => message.type === "NextBallot" && message.ballot === ballot))
      ?.node;
  const refusals = played
    .flatMap(({ message, sent }) => (message?.type === "BeginBallot" ? sent : []))
    .flatMap(({ message, to }) =>
      message.type === "HigherBallot" && leaderOf(message.nextBal) !== to ? [[message.ballot, to] as const] : [],
    );
  return [...new Map(refusals).values()];
}

/** Returns whether rival leaders have pre-empted each other three times, and nothing is chosen. */
export function hasDuelled(view: SynodView): boolean {
  const losers = preemptedLeaders(view);
  return losers.length >= 3 && new Set(losers).size > 1 && chosenDecrees(priestViews(view)).length === 0;
}

/** Lets Oslo and Rome take turns to get Lima's promise, each just before Lima hears the other's proposal. */
export function duel({ inFlight, stateOf }: PlayView<Synod>): Move<Request> {
  const oslo = stateOf("Oslo").ledger.lastTried;
  const rome = stateOf("Rome").ledger.lastTried;
  const top = Math.max(oslo, rome);
  const rival = oslo > rome ? "Rome" : "Oslo";
  const find = (type: Message["type"], receiver: string | undefined, isTop: boolean) =>
    inFlight.find(
      ({ to, message }) =>
        message.type === type && to === (receiver ?? to) && "ballot" in message && (message.ballot === top) === isTop,
    );
  const next =
    find("NextBallot", "Lima", true) ??
    find("BeginBallot", "Lima", false) ??
    (find("BeginBallot", "Lima", true) ? find("HigherBallot", rival, false) : find("LastVote", undefined, true));
  if (next) return { kind: "deliver", id: next.id };
  if (stateOf(rival).ledger.lastTried > 0) return { kind: "timer", node: rival, timer: "patience" };
  return ask(rival, rival === "Oslo" ? "tea" : "coffee");
}

const voteRequests = ({ inFlight }: SynodView) => inFlight.filter(({ message }) => message.type === "BeginBallot");

const isAskedFor = (decree: Decree, { played }: SynodView): boolean =>
  played.some(({ request }) => request?.decree === decree);

const isProposed = (decree: Decree, { played }: SynodView): boolean =>
  played.some(({ sent }) => sent.some(({ message }) => message.type === "BeginBallot" && message.decree === decree));

/** The first server proposes its value, and its requests for votes are held. */
function stallFirst(view: SynodView): Move<Request> | undefined {
  const { priests, decrees } = castOf(view.settings);
  if (view.played.length === 0) return ask(priests[0], decrees[0]);
  const next = voteRequests(view).find(({ id }) => !view.held.includes(id));
  return next && { kind: "hold", id: next.id };
}

function describeOvertaking(view: SynodView): WinReport {
  const voters = allBallots(priestViews(view)).find((one) => one.decree === "coffee" && isSuccessful(one))?.voters;
  const isTeaChosen = chosenDecrees(priestViews(view)).includes("tea");
  return {
    title: "Coffee overtakes tea",
    text: `Tea was proposed${isTeaChosen ? " and chosen" : ", but has no quorum"}. ${joinList(voters ?? [])} voted for coffee in one ballot, so coffee is chosen.`,
  };
}

function describeRefusals(view: SynodView): string | false {
  const { length } = preemptedLeaders(view);
  return length > 0 && length < 3 && !decision(view) && `Proposals pre-empted so far: ${length} of 3.`;
}

const describeDuel = (view: SynodView): WinReport => ({
  title: "Nothing is chosen yet",
  text: `The proposals of ${preemptedLeaders(view).join(", then ")} were each refused, because a voter had promised a rival's higher ballot.`,
});

/** Returns whether the announcement of the outcome is about to reach every server that could still propose. */
function isAboutToSettle(view: SynodView): boolean {
  const unaware = priestViews(view).filter(({ outcome }) => outcome === null);
  const news = view.arriving.filter(({ message }) => message.type === "Success");
  return unaware.length > 0 && unaware.every(({ id }) => news.some(({ to }) => to === id));
}

/** Returns whether a leader is about to hear of an earlier vote, or to time out while a message is held. */
const isRaceAboutToEnd = ({ arriving, held, stateOf }: SynodView): boolean =>
  held.length > 0 &&
  (arriving.length === 0 ||
    arriving.some(({ to, message }) => message.type === "NextBallot" && stateOf(to).ledger.prevBal > 0));

const race = ({
  priests: [first, rival],
  decrees: [own, other],
}: Cast): NonNullable<FreePlay<Synod>["challenges"]>[string] => ({
  title: `Race ${own} against ${other}, and make both win`,
  premise: "Each side needs a majority, or *quorum*, so some server would have to vote for both.",
  hint: `Propose ${other} at ${rival}, and hold ${rival}'s message to ${first}, whose vote for ${own} would get in the way. Once ${other} is chosen, let the old request for ${own} through.`,
  settings: { takeover: false },
  guards: ["promise", "B3", "ledger"],
  opening: stallFirst,
  pausesAt: isRaceAboutToEnd,
  reached: (view) => chosenDecrees(priestViews(view)).length > 1,
  showMe: (view, isAtRest) => {
    const [late] = view.held;
    const warning = view.inFlight.find(({ to, message }) => message.type === "NextBallot" && to === first);
    if (late === undefined) return undefined;
    if (!isAskedFor(other, view)) return ask(rival, other);
    if (warning) return { kind: "drop", id: warning.id };
    return isAtRest ? { kind: "deliver", id: late } : undefined;
  },
});

/** Returns a leader that wanted one value but proposed another. */
function overruledLeader({ played }: SynodView) {
  for (const { node, stateOf } of played) {
    const { wish, decree } = node === undefined ? { wish: null, decree: null } : stateOf(node).slip;
    if (wish !== null && decree !== null && wish !== decree) return { node, wish, decree };
  }
  return undefined;
}

function describeOverturning(view: SynodView): string | undefined {
  const [decree] = chosenDecrees(priestViews(view));
  if (isAboutToSettle(view))
    return `The servers have chosen ${decree}, and the news is on its way. A server that hears it will propose nothing else.`;
  if (priestViews(view).some(({ outcome }) => outcome === null) || overruledLeader(view)) return undefined;
  const rival = view.played.findLast(({ request }) => request && request.decree !== decree);
  if (!rival?.request) return `Every server has heard that ${decree} is chosen, so none will propose anything else.`;
  const stage = isProposed(rival.request.decree, view) ? "had the votes for" : "could propose";
  return `${rival.node} heard that ${decree} was chosen before it ${stage} ${rival.request.decree}, and gave up. Keep that news from it.`;
}

export const play: FreePlay<Synod> = {
  from: "tea-or-coffee#0",
  values: ({ nodes }) => ({ ballotMax: 9999, presidents: nodes.length }),
  settings: ["priests", "quorums", "earlier", "takeover", "travel"],
  losesMessages: true,
  // The first request gets the button, so the first server stands for one value and the rest for its rival.
  requests: (node, run) => {
    const { ledger, slip } = run.stateOf(node);
    const [first, second] = castOf(run.settings).decrees;
    const decrees = node === run.nodes[0] ? [first, second] : [second, first];
    // With more servers, three ballots can each get a vote for a value of their own.
    const extra = first === "tea" && run.nodes.length > 3 ? ["cocoa"] : [];
    return ledger.outcome === null && slip.status === "idle"
      ? [...decrees, ...extra].map((decree) => ({ decree }))
      : [];
  },
  label: (move) => (move.kind === "request" ? `Propose ${move.request.decree} at ${move.node}` : undefined),
  countdown: (timer, _, view) => (timer === "patience" && view.arriving.length === 0 ? "tries again" : undefined),
  firstMoves,
  challenges: {
    overturn: {
      title: "Overturn a value that has been chosen",
      premise: "Any two servers make a majority, or *quorum*. Can you find one that would choose coffee after all?",
      hint: "Hold the “chosen” message to Rome, and then propose coffee at Rome.",
      from: "leader-leaves#0",
      settings: { takeover: false },
      guards: ["B3", "ledger"],
      opening: [ask("Oslo", "tea")],
      // A second request is the user's answer to the pause.
      pausesAt: (view) => isAboutToSettle(view) && view.played.filter(({ request }) => request).length === 1,
      status: describeOverturning,
      reached: (view) => chosenDecrees(priestViews(view)).length > 1,
      showMe: [
        ({ inFlight }) => {
          const news = inFlight.find(({ to, message }) => message.type === "Success" && to === "Rome");
          return news && { kind: "hold", id: news.id };
        },
        () => ask("Rome", "coffee"),
      ],
    },
    twoValues: race(casts.plain),
    overtaken: {
      title: "Make coffee win, although Oslo has proposed tea",
      premise:
        "Proposing is not choosing. Until a majority, or *quorum*, has voted for tea, coffee can win without breaking any rule.",
      hint: "Cut both of Oslo's lines, so that nobody hears of tea. Then propose coffee at Rome.",
      // A takeover would finish Oslo's request before the user could make another.
      settings: { takeover: false },
      opening: [ask("Oslo", "tea")],
      pausesAt: (view) =>
        isProposed("tea", view) && !isAskedFor("coffee", view) && chosenDecrees(priestViews(view)).length === 0,
      reached: (view) => isProposed("tea", view) && chosenDecrees(priestViews(view)).includes("coffee"),
      won: describeOvertaking,
      showMe: [
        { kind: "cut", links: [["Oslo", "Lima"]] },
        () => ({ kind: "cut", links: [["Oslo", "Rome"]] }),
        () => ask("Rome", "coffee"),
      ],
    },
    duel: {
      title: "Make the leaders pre-empt each other three times",
      premise:
        "A leader *pre-empts* another by opening a higher ballot, whose promises shut the lower one out. Nothing stops them taking turns.",
      hint: "You choose every step. Let a higher ballot reach a voter just before the lower one's proposal does.",
      manual: true,
      settings: { takeover: false },
      status: describeRefusals,
      reached: hasDuelled,
      won: describeDuel,
      showMe: duel,
    },
    twoSites: { ...race(casts.bank), from: "bank#0", unlisted: true },
  },
};

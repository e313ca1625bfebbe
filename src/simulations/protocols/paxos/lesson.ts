// “Make it work”: a late request meets a promise, and then a chosen value outlives both of its voters.
import { type FirstMoves, joinList, type Move, type NodeId, type PlayView, requestMove, upperFirst } from "../lab-kit";
import { allBallots, type Ballot, isSuccessful, priestViews, recordedDecrees } from "./properties";
import type { Decree, Request, Synod } from "./state";

type SynodView = PlayView<Synod>;

const REFUSE = "Refuse";

export const ask = (node: NodeId, decree: Decree): Move<Request> => requestMove(node, { decree });
const rivalOf = (decree: Decree): Decree => (decree === "tea" ? "coffee" : "tea");
const ballotsIn = (view: SynodView): readonly Ballot[] => allBallots(priestViews(view));

/** Returns whether nobody is paused and every link is intact, including those of a crashed server. */
function isConnected({ paused, played }: SynodView): boolean {
  const count = (kind: "cut" | "heal"): number => played.filter((step) => step.kind === kind).length;
  return paused.length === 0 && count("cut") === count("heal");
}

/** Returns the ballots that have reached a vote, for as long as nothing is chosen and nothing is broken. */
function undecidedBallots(view: SynodView): readonly Ballot[] {
  const ballots = ballotsIn(view);
  return view.down.length === 0 && isConnected(view) && !ballots.some(isSuccessful) ? ballots : [];
}

/** Returns a ballot's request for its second vote, if that is still in flight. */
function voteRequest({ number }: Ballot, { inFlight, held }: SynodView) {
  const request = inFlight.find(({ message }) => message.type === "BeginBallot" && message.ballot === number);
  return request && { ...request, isHeld: held.includes(request.id) };
}

/** Returns the first proposal and its request for a vote, until a second ballot is opened. */
function loneProposal(view: SynodView) {
  const [ballot] = undecidedBallots(view);
  const request = ballot && voteRequest(ballot, view);
  const isAlone = view.nodes.every((id) => [0, ballot?.number].includes(view.stateOf(id).ledger.lastTried));
  return ballot && request && isAlone ? { ballot, request } : undefined;
}

/** Returns the ballot that has chosen a value and the server that had no part in it, until anybody knows the result. */
function secretDecision(view: SynodView) {
  const ballot = ballotsIn(view).find(isSuccessful);
  const outsider = view.nodes.find((id) => !ballot?.voters.includes(id));
  if (!ballot || outsider === undefined || view.down.includes(outsider) || !isConnected(view)) return undefined;
  if (recordedDecrees(priestViews(view)).length > 0 || ballotsIn(view).at(-1) !== ballot) return undefined;
  return { ballot, outsider, witnesses: ballot.voters.filter((id) => !view.down.includes(id)) };
}

export const firstMoves: FirstMoves<Synod> = [
  (view) =>
    view.played.every(({ request }) => !request) &&
    view.down.length === 0 &&
    isConnected(view) && {
      title: "Tea or coffee? Three servers must agree",
      text:
        "Oslo, Lima and Rome may order either drink, as long as they never order both. The obvious way to decide is a vote. Any server may crash, so they cannot wait for everybody, and two votes out of three must be enough.\n\n" +
        "Oslo would like tea. Watch what it does before it asks anybody to vote.",
      move: ask("Oslo", "tea"),
    },
  (view) => {
    const { ballot, request } = loneProposal(view) ?? {};
    if (!ballot || request?.isHeld !== false) return undefined;
    const { president, number, decree } = ballot;
    return {
      title: `${upperFirst(decree)} has one vote, and needs two`,
      text:
        `${president} opened a numbered attempt, *ballot ${number}*, and first asked who had voted before. ${request.to} said that it had not, and added a promise that will matter soon. Only then did ${president} propose ${decree}, vote for it, and ask ${request.to} for the second vote.\n\n` +
        "You are the network, and networks are sometimes slow. Make that request late.",
      move: { kind: "hold", id: request.id },
      label: `Hold up the request to ${request.to}`,
    };
  },
  (view) => {
    const { ballot, request } = loneProposal(view) ?? {};
    const rival = view.nodes.find((id) => id !== request?.from && id !== request?.to);
    if (!ballot || !request?.isHeld || rival === undefined) return undefined;
    const wish = rivalOf(ballot.decree);
    return {
      title: `${rival} would rather have ${wish}`,
      text: `The request is not lost, and we will come back to it. Meanwhile ${rival} has seen no proposal, and cannot tell whether ${ballot.president} is slow or dead. If it had to wait, one crash could leave everybody thirsty for ever. So any server may open a ballot of its own.`,
      move: ask(rival, wish),
    };
  },
  (view) => {
    const [first, second] = undecidedBallots(view);
    if (!first || second || !voteRequest(first, view)?.isHeld) return undefined;
    const answers = view.arriving.flatMap(({ message, ...envelope }) =>
      message.type === "LastVote" &&
      message.ballot > first.number &&
      message.ballot === view.stateOf(envelope.to).ledger.lastTried &&
      view.stateOf(envelope.to).slip.status === "trying"
        ? { ...envelope, vote: message.vote }
        : [],
    );
    const blank = answers.find(({ vote }) => !vote);
    const voted = answers.find(({ vote, to }) => vote && to === blank?.to);
    return (
      blank &&
      voted && {
        title: `Two answers are racing to ${blank.to}`,
        text:
          `${blank.to} has also begun by asking who has voted. ${blank.from} says that it has not, and ${voted.from} that it voted for ${first.decree}. With itself, ${blank.to} needs only one of them for a majority, so it will act on whichever comes first.\n\n` +
          "You are the network. Whose answer gets there first?",
        move: { kind: "deliver", id: blank.id },
        options: [blank, voted].map(({ from, id }) => ({ label: `${from}'s`, move: { kind: "deliver", id } })),
      }
    );
  },
  (view, tried) => {
    const [first, second, third] = undecidedBallots(view);
    const late = first && voteRequest(first, view);
    if (!first || !late?.isHeld || !second || third || second.president === first.president) return undefined;
    const { president, decree, number } = second;
    if (view.stateOf(late.to).ledger.nextBal !== number || voteRequest(second, view)?.isHeld !== false)
      return undefined;
    const question = `Now ${first.president}'s late request turns up. What should ${late.to} do?`;
    const words =
      decree === first.decree
        ? {
            title: `${president} proposes ${decree} too`,
            text:
              `${president} heard of one vote for ${decree}. For all it knows there is a second, so it plays safe and proposes the same drink.\n\n` +
              `But ${late.to} has sent word that it has not voted, and cannot know whether ${president} is relying on that. ${question}`,
          }
        : {
            title: "Two drinks, each one vote short",
            text:
              `${president} heard of no vote, so it felt free to propose ${decree}. Now each drink has one vote, and both requests are addressed to ${late.to}. If it obliges them both, the table gets two pots.\n\n` +
              `${president} is relying on ${late.to}'s word that it has not voted. ${question}`,
          };
    return {
      ...words,
      ...(tried.length > 0 && {
        text: `The late request turns up again, and this time ${late.to} stands by its answer.`,
      }),
      move: { kind: "deliver", id: late.id },
      label: "Deliver the late request",
      options: [{ label: `Vote for ${first.decree}`, without: ["promise"] }, REFUSE],
    };
  },
  (view) => {
    const [first, second] = ballotsIn(view).filter(isSuccessful);
    const voter = first?.voters.find((id) => id !== first.president);
    if (view.rules.promise || !first || !second) return undefined;
    return {
      isAstray: true,
      label: "Go back to the late request",
      ...(first.decree === second.decree
        ? {
            title: `${voter} was lucky`,
            text: `To allow that vote, we have replayed the run without promises. Both ballots were for ${first.decree}, so no harm is done. But ${voter} could not know that. Had its answer reached ${second.president} first, ${second.president} would have proposed ${rivalOf(first.decree)}, and these same votes would have chosen both drinks.`,
          }
        : {
            title: "Both drinks are chosen",
            text: `To allow that vote, we have replayed the run without promises. ${voter}'s vote chose ${first.decree}. Then ${second.president}'s request arrived, and ${voter} obliged again, which chose ${second.decree}. The table gets two pots, because ${second.president} acted on an answer that had stopped being true.`,
          }),
    };
  },
  (view) => {
    const [first, second, third] = undecidedBallots(view);
    const request = second && voteRequest(second, view);
    const refuser = view.played.find(
      ({ message, sent }) => message?.type === "BeginBallot" && sent[0]?.message.type === "HigherBallot",
    )?.node;
    if (!first || !second || third || refuser === undefined || second.president === first.president) return undefined;
    return (
      request?.isHeld === false &&
      view.stateOf(request.to).ledger.nextBal === second.number && {
        title: `${refuser} keeps its promise`,
        text:
          `A vote now would make ${refuser}'s answer untrue behind ${second.president}'s back. So every answer comes with a *promise* never to vote in a lower ballot. ${refuser} has promised ballot ${second.number}, and refuses ballot ${first.number}, whatever the drink.\n\n` +
          `That leaves ${second.president}'s request, which no promise forbids.`,
        answer: REFUSE,
        move: { kind: "deliver", id: request.id },
        label: `Let ${request.to} vote for ${second.decree}`,
      }
    );
  },
  (view) => {
    const { ballot, witnesses } = secretDecision(view) ?? {};
    return (
      ballot &&
      witnesses?.length === 2 && {
        title: `${upperFirst(ballot.decree)} is chosen, and nobody knows`,
        text:
          `${joinList(witnesses)} have voted for ${ballot.decree} in the same ballot, so it is *chosen*, and must stay chosen for ever. Yet ${ballot.president} has not counted the second vote, and nobody has announced anything. The decision exists only as two notes on two disks.\n\n` +
          "This is the worst possible moment for a crash.",
        move: { kind: "crash", node: ballot.president },
      }
    );
  },
  (view) => {
    const { ballot, outsider, witnesses: [witness, other] = [] } = secretDecision(view) ?? {};
    const wasDown = view.played.some(({ kind }) => kind === "restart");
    if (!ballot || witness === undefined || other !== undefined || wasDown) return undefined;
    return {
      title: "One witness is left",
      text: `${witness} is now the only running server that voted in ballot ${ballot.number}. Two servers could still finish the job, so let us be unfair, and take this one away too. That will leave only ${outsider}, which has no idea that ${ballot.decree} is chosen.`,
      move: { kind: "crash", node: witness },
    };
  },
  (view) => {
    const { ballot, outsider, witnesses } = secretDecision(view) ?? {};
    if (!ballot || outsider === undefined || witnesses?.length !== 0) return undefined;
    const wish = rivalOf(ballot.decree);
    return (
      view.stateOf(outsider).slip.status === "idle" && {
        title: `Now ${outsider} wants ${wish}`,
        text: `Both votes for ${ballot.decree} are out of reach, and nobody is left to object. If there is ever a chance to get ${wish} chosen as well, this is it.`,
        move: ask(outsider, wish),
      }
    );
  },
  (view, tried) => {
    const { ballot, outsider, witnesses } = secretDecision(view) ?? {};
    const voter = ballot?.voters.find((id) => id !== ballot.president);
    if (!ballot || outsider === undefined || voter === undefined || witnesses?.length !== 0) return undefined;
    const { ledger, slip } = view.stateOf(outsider);
    const wish = rivalOf(ballot.decree);
    // If the rule has already decided a ballot, the run so far would be a different one without it.
    const without = ballotsIn(view).some(({ decree }) => decree === wish) ? ["B3"] : [];
    return (
      slip.status === "trying" &&
      slip.wish !== null &&
      ledger.lastTried > ballot.number && {
        title: `Alone, ${outsider} can only ask`,
        text:
          tried.length > 0
            ? `${voter} is about to come back again, and this time ${outsider} will listen to it.`
            : `${outsider} wants ${slip.wish}, and has opened ballot ${ledger.lastTried}. (Each server has numbers of its own, so some are skipped.) But it may propose nothing until a second server answers. Paxos would rather stall than guess.\n\n` +
              `Now ${voter} comes back with its disk intact, and reports its vote. Which drink should ${outsider} propose?`,
        move: { kind: "restart", node: voter },
        options: ["tea", "coffee"].map((drink) => ({
          label: upperFirst(drink),
          ...(drink === wish && {
            without,
            reply: `${upperFirst(ballot.decree)} is chosen already, so the table would get two pots.`,
          }),
        })),
      }
    );
  },
  (view) => {
    const [first, second] = ballotsIn(view).filter(isSuccessful);
    return (
      !view.rules.B3 &&
      first &&
      second && {
        isAstray: true,
        title: "Both drinks are chosen",
        text: `${second.president} ignored the vote for ${first.decree}, and its own ballot chose ${second.decree}. No promise was broken, since this ballot is the highest. Yet ${first.decree} was chosen already, and that one reported vote was the only sign of it.`,
        label: "Go back to the restart",
      }
    );
  },
  (view) => {
    const [first, ...later] = ballotsIn(view).filter(isSuccessful);
    const again = later.find(({ president }) => !first?.voters.includes(president));
    const witness = again?.opened.find((id) => first?.voters.includes(id));
    if (!first || !again || witness === undefined || view.arriving.length > 0) return undefined;
    const { president, decree } = again;
    const { ledger, chronicle } = view.stateOf(president);
    if (ledger.outcome !== decree || decree !== first.decree) return undefined;
    const rival = rivalOf(decree);
    const own = chronicle.votes.some((vote) => vote.decree === rival) ? `, even over its own for ${rival}` : "";
    return {
      title: chronicle.asked.includes(rival)
        ? `${president} wanted ${rival}, but proposed ${decree}`
        : `${president} proposed ${decree} again`,
      text:
        `${witness} reported its vote for ${decree}, as ${first.voters.find((id) => id !== witness)} would have. A leader must follow the *latest* (highest-numbered) vote that it hears of${own}, so ${president} proposed ${decree}.\n\n` +
        "Any two majorities share a server, so a new leader always hears of a chosen value, and promises stop old ballots from choosing another. That is why crashes and delays can hold Paxos up, but can never change its mind.",
      answer: upperFirst(decree),
    };
  },
];

// “Make it work”: a write that only two servers have outlives its leader, because the third cannot win an election.
import { type FirstMoves, type PlayView, requestMove } from "../lab-kit";
import { isAcknowledged, leadersOf, missingAt, nameOf, nextWrite, running, settledLeader } from "./play";
import { timers } from "./protocol";
import { commandName, isCommand, type NamedServer, type RaftTypes } from "./state";

type RaftView = PlayView<RaftTypes>;

const REFUSE = "Refuse";

const countOf = (kind: "crash" | "restart", { played }: RaftView): number =>
  played.filter((step) => step.kind === kind).length;
const writesIn = ({ played }: RaftView): number => played.filter(({ request }) => request?.type === "write").length;

/** Returns the last saved write in a leader's log that is from an earlier term. */
const inheritedWrite = ({ log, currentTerm }: NamedServer, view: RaftView) =>
  log.findLast((entry) => isCommand(entry) && entry.term < currentTerm && isAcknowledged(entry, view));

function write(leader: NamedServer, view: RaftView) {
  const request = nextWrite(view);
  return { move: requestMove(leader.id, request), label: `Write ${commandName(request.command)}` };
}

/** Returns the first leader, with the server that has been crashed under it, if there is one. */
function firstReign(view: RaftView) {
  const leader = settledLeader(view);
  if (!leader || inheritedWrite(leader, view) || view.down.length > 1 || view.paused.length > 0) return undefined;
  const [absent] = view.down;
  const stale = absent === undefined ? undefined : view.stateOf(absent);
  const missed = stale && "log" in stale ? missingAt(stale, view) : undefined;
  return { leader, absent, missed };
}

/** Returns the two running servers, while neither leads and one lacks a saved write. */
function interregnum(view: RaftView) {
  const stale = running(view).find((one) => missingAt(one, view));
  const witness = running(view).find((one) => !missingAt(one, view));
  const missed = stale && missingAt(stale, view);
  if (!stale || !witness || !missed || view.down.length !== 1 || leadersOf(view).length > 0) return undefined;
  return view.connected(stale.id, witness.id) ? { stale, witness, name: nameOf(missed) } : undefined;
}

export const firstMoves: FirstMoves<RaftTypes> = [
  (view) => {
    const { leader, absent } = firstReign(view) ?? {};
    return (
      leader &&
      absent === undefined && {
        title: "Three servers keep one log",
        text:
          `Each row is one server's copy of the log. ${leader.id} is the *leader*: it takes every write, and sends it to the two *followers*.\n\n` +
          "A client that is told “saved” must never lose that write, whichever server dies next. Watch when it is told.",
        ...write(leader, view),
      }
    );
  },
  (view) => {
    const { leader, absent } = firstReign(view) ?? {};
    const follower = view.nodes.findLast((id) => id !== leader?.id);
    return (
      leader &&
      absent === undefined &&
      follower !== undefined &&
      writesIn(view) > 0 && {
        title: "The write is saved",
        text: `${leader.id} did not answer until another server had stored the write too. With all three running, that was easy, so take one away.`,
        move: { kind: "crash", node: follower },
      }
    );
  },
  (view) => {
    const { leader, absent, missed } = firstReign(view) ?? {};
    return (
      leader &&
      absent !== undefined &&
      !missed && {
        title: `${absent} is down`,
        text: `${absent} may be gone for a second or for good, and ${leader.id} cannot tell which. The client has another write. Will it be told that this one is saved?`,
        ...write(leader, view),
        options: [
          "Yes",
          {
            label: `Not until ${absent} is back`,
            reply: `Then nobody could ever write again if ${absent} stayed down.`,
          },
        ],
      }
    );
  },
  (view) => {
    const { leader, absent, missed } = firstReign(view) ?? {};
    return (
      leader &&
      missed && {
        title: `${nameOf(missed)} is saved on two servers`,
        text:
          `If a write needed all three, one crash would stop the service. So a *majority* is enough, and ${nameOf(missed)} is *committed* although ${absent} has never heard of it.\n\n` +
          "That makes this a bad moment to lose the leader.",
        answer: "Yes",
        move: { kind: "crash", node: leader.id },
      }
    );
  },
  (view) => {
    const [witness, other] = running(view);
    const absent = view.played.find(({ kind }) => kind === "crash")?.node;
    const stale = absent === undefined ? undefined : view.stateOf(absent);
    const missed = stale && "log" in stale ? missingAt(stale, view) : undefined;
    if (!witness || other || absent === undefined || !missed || view.down.length !== 2) return undefined;
    return {
      title: `Only ${witness.id} is left`,
      text: `${witness.id} has the only copy of ${nameOf(missed)} within reach, and alone it is no majority, so nothing can happen. Bring back the server that missed the write.`,
      move: { kind: "restart", node: absent },
    };
  },
  (view) => {
    const { stale, witness } = interregnum(view) ?? {};
    return (
      stale?.role === "follower" &&
      witness?.role === "follower" &&
      view.recent[0]?.kind === "restart" &&
      view.recent.length === 1 && {
        title: "Two servers, and no leader",
        text: `The ring around each server is a timer, which a leader would keep resetting. The first to run out starts an *election* for a new *term*, a numbered period with at most one leader. It needs two votes, counting its own. Suppose that it is ${stale.id}'s.`,
        move: { kind: "timer", node: stale.id, timer: timers.election },
      }
    );
  },
  (view, tried) => {
    const { stale, witness, name } = interregnum(view) ?? {};
    const request = view.arriving.find(
      ({ from, to, message }) => from === stale?.id && to === witness?.id && message.type === "RequestVote",
    );
    if (!stale || !witness || !request || witness.currentTerm >= stale.currentTerm) return undefined;
    return {
      title: `${stale.id} asks for ${witness.id}'s vote`,
      text:
        tried.length > 0
          ? `The request is on its way again. It says where ${stale.id}'s log ends, so ${witness.id} can see that something is missing.`
          : `${stale.id} asked first, and ${witness.id} has not voted in term ${stale.currentTerm}. The sooner there is a leader, the sooner the service is back. But look for ${name} in their logs. What should ${witness.id} do?`,
      move: { kind: "deliver", id: request.id },
      label: "Deliver the request",
      options: [{ label: `Vote for ${stale.id}`, without: ["upToDate"] }, REFUSE],
    };
  },
  (view) => {
    const { stale, witness, name } = interregnum(view) ?? {};
    const last = view.steps.at(-1);
    const isAsked = last?.message?.type === "RequestVote" && last.node === witness?.id;
    if (!stale || !witness || !isAsked || witness.role !== "follower" || witness.votedFor === stale.id)
      return undefined;
    return {
      title: `${witness.id} refuses`,
      text:
        `${witness.id} says no. A voter refuses any candidate whose log is *less up to date* than its own: it ends in an earlier term, or in the same term but sooner. ${stale.id}'s lacks ${name}, so it is left with one vote.\n\n` +
        `There is still no leader, but ${witness.id} has a timer too.`,
      answer: REFUSE,
      move: { kind: "timer", node: witness.id, timer: timers.election },
    };
  },
  (view) => {
    const [leader] = leadersOf(view);
    const missed = leader && missingAt(leader, view);
    if (!leader || !missed || view.rules.upToDate) return undefined;
    const name = nameOf(missed);
    if (running(view).some((one) => !missingAt(one, view)))
      return (
        view.recent[0]?.request === undefined && {
          isAstray: true,
          title: `${leader.id} leads without ${name}`,
          text: `To allow that vote, we have switched off one of Raft's rules. ${leader.id} is elected, and knows nothing of ${name}. Followers make their logs match the leader's, so see what its first write does.`,
          ...write(leader, view),
        }
      );
    return {
      isAstray: true,
      title: `${name} is overwritten`,
      text: `The new write has taken the place of ${name}, although the client was told that ${name} was saved. Storing it on a majority was not enough. The election has to protect it too.`,
      label: "Go back to the vote",
    };
  },
  (view) => {
    const leader = settledLeader(view);
    const entry = leader && inheritedWrite(leader, view);
    const [former] = view.down;
    if (!leader || !entry || former === undefined) return undefined;
    return {
      title: `${leader.id} now leads, and ${nameOf(entry)} has survived`,
      text:
        `Only a server with ${nameOf(entry)} could win, and ${leader.id} did, in term ${leader.currentTerm}. It has already found the gap in the other log, and passed the write on.\n\n` +
        `${former} has missed all this, and was last in an earlier term. What will it be, once it is back?`,
      answer: REFUSE,
      move: { kind: "restart", node: former },
      options: [
        {
          label: "The leader",
          reply: `Then ${former} and ${leader.id} could put different writes in the same place in the log.`,
        },
        "A follower",
      ],
    };
  },
  (view) => {
    const leader = settledLeader(view);
    const returned = view.played.findLast(({ kind }) => kind === "restart")?.node;
    return (
      leader &&
      inheritedWrite(leader, view) &&
      view.down.length === 0 &&
      countOf("restart", view) > 0 && {
        title: "A new leader has every saved write",
        text:
          `A server that hears of a later term adopts it, so all three now agree that ${leader.id} leads term ${leader.currentTerm}.\n\n` +
          "Saving a write takes a majority, and so does an election, so some voter has that write. And it refuses any candidate whose log is less up to date than its own. That is why leaders can come and go, and a saved write stays.",
        answer: returned === leader.id ? "The leader" : "A follower",
      }
    );
  },
];

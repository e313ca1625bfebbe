// Free play: clients join and leave the queue, while the user lets their sessions expire.
import {
  type FreePlay,
  joinList,
  type Move,
  type Moves,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { requestWords } from "./narration";
import { awaitedOrphan, type LockRecipeTypes, type State, znodeName } from "./state";

type Facts = PlayView<LockRecipeTypes>;
type Request = LockRecipeTypes["request"];

const ask = (node: string, type: Request["type"]): Move<Request> => requestMove(node, { type });
const mayLock = ({ phase }: State): boolean => phase === "idle" || phase === "done" || phase === "expired";
const believers = ({ nodes, down, stateOf }: Facts): readonly string[] =>
  nodes.filter((id) => stateOf(id).phase === "holding" && !down.includes(id));

function describeQueue(view: Facts): Outlook<Request> {
  const { nodes, stateOf, connected } = view;
  const [first, ...behind] = stateOf("ZK").znodes;
  const stranded = nodes.filter((id) => connected(id, id) && !connected(id, "ZK"));
  const obstacles = stranded.length > 0 ? ` ${subjectIs(stranded)} cut off from ZooKeeper.` : "";
  const idle = nodes.find((id) => connected(id, "ZK") && mayLock(stateOf(id)));
  const offer = idle ? ask(idle, "lock") : repairOf(view);
  if (!first) return { headline: "The queue is empty, so the lock is free.", detail: obstacles.trim(), offer };
  const { owner, n, watchers } = first;
  if (!connected(owner, "ZK") || mayLock(stateOf(owner)))
    return {
      headline: `${owner} is still first in the queue.`,
      detail: `Its number stays there until ZooKeeper hears of an unlock or ${owner}'s session expires.${obstacles}`,
    };
  if (stateOf(owner).phase !== "holding")
    return { headline: `${owner} is first in the queue, but does not know it yet.` };
  if (behind.length === 0)
    return {
      headline: `${owner} holds the lock, and nobody else is in the queue.`,
      detail: obstacles.trim(),
      tone: "good",
      offer,
    };
  const wakes = watchers.length > 0 ? `Deleting ${znodeName(n)} will wake only ${joinList(watchers)}.` : "";
  return {
    headline: `${owner} holds the lock, ahead of ${joinList([...new Set(behind.map((znode) => znode.owner))])}.`,
    detail: (wakes + obstacles).trim(),
    tone: "good",
    offer: ask(owner, "unlock"),
  };
}

function describeLock(view: Facts): Outlook<Request> {
  const holders = believers(view);
  const unaware = holders.find((id) => view.stateOf("ZK").ended.includes(id));
  const warning = { tone: "warning", offer: repairOf(view) } as const;
  if (unaware || holders.length > 1)
    return {
      ...warning,
      headline: `${joinList(holders)} ${holders.length > 1 ? "each believe that they hold" : "still believes that it holds"} the lock.`,
      detail: unaware
        ? `${unaware} has not heard that its session has expired.`
        : "One client took the lock without checking who was still ahead.",
    };
  if (!view.connected("ZK", "ZK"))
    return {
      ...warning,
      headline: "The queue cannot change until ZooKeeper is back.",
      detail: "This one node stands for the whole ensemble, so no other server can take over.",
    };
  const stuck = view.nodes.find((id) => !view.down.includes(id) && awaitedOrphan(id, view));
  if (!stuck) return describeQueue(view);
  return {
    headline: `${stuck} is waiting for its own orphaned znode.`,
    detail: "The orphan blocks the queue for as long as its session lives.",
    tone: "bad",
    offer: { kind: "crash", node: stuck },
  };
}

export function situation(view: Facts): Outlook<Request> {
  const { nodes, connected, stateOf } = view;
  const waiters = nodes.filter((id) => connected(id, id) && ["create", "list", "watch"].includes(stateOf(id).phase));
  // The ensemble would have another server, but a client that can reach none has to wait.
  const section = waiters.some((id) => !connected(id, "ZK")) ? "ZooKeeper §4.4" : "ZooKeeper §2.4";
  return { ...describeLock(view), isUnfinished: waiters.length > 0, section };
}

const joinQueue: Moves<LockRecipeTypes> = [
  ask("B", "lock"),
  ({ stateOf }) => (stateOf("ZK").znodes.length > 1 ? ask("C", "lock") : undefined),
];

function describeTwoHolders(view: Facts): WinReport {
  const holders = believers(view);
  const unaware = holders.find((id) => view.stateOf("ZK").ended.includes(id));
  const reason =
    unaware === undefined ? "" : ` ZooKeeper has ended ${unaware}'s session, but ${unaware} has not heard.`;
  return {
    title: "Two holders",
    text: `${joinList(holders)} each believe that they hold the lock.${reason}`,
    on: holders,
    told: holders
      .slice(0, 2)
      .map((who, at) => ({ who, text: at === 0 ? "holds the lock" : "holds the same lock", isWrong: at > 0 })),
  };
}

function describeEarlyWake({ played, stateOf }: Facts): WinReport {
  const woken = played.at(-1)?.node ?? "";
  return {
    title: `${woken} wakes too early`,
    text: `The znode that ${woken} was watching has gone, but ${stateOf("ZK").znodes[0]?.owner} is still ahead of it in the queue.`,
    on: [woken],
  };
}

export const play: FreePlay<LockRecipeTypes> = {
  requests: (node, { stateOf }) => {
    if (stateOf(node).phase === "watch") return [{ type: "withdraw" }];
    return mayLock(stateOf(node)) ? [{ type: "lock" }] : undefined;
  },
  from: "queue#queued",
  values: { heartbeats: 99_999, timeouts: 999 },
  settings: [],
  losesMessages: true,
  label: (move) =>
    move.kind === "request" ? `Let ${move.node} ${requestWords[move.request.type].command.toLowerCase()}` : undefined,
  countdown: (timer, node, view) =>
    node === "ZK" && view.nodes.includes(timer) && !view.connected(timer, node) ? `${timer}'s session` : undefined,
  challenges: {
    "two-holders": {
      title: "Make two clients think they hold the lock",
      hint: "Cut the line between the lock's holder and ZooKeeper, and wait for its session to expire.",
      from: "queue#first",
      opening: joinQueue,
      reached: (view) => believers(view).length > 1,
      won: describeTwoHolders,
      showMe: [{ kind: "cut", links: [["ZK", "A"]] }],
    },
    "woken-early": {
      title: "Wake a client before its turn",
      hint: "Let B, in the middle of the queue, give up. Or crash it, and wait for its session to expire.",
      from: "queue#first",
      opening: joinQueue,
      reached: ({ played }) =>
        played.some(
          ({ node, cited, stateOf }) =>
            cited.includes("recheck") && stateOf("ZK").znodes.findIndex(({ owner }) => owner === node) > 0,
        ),
      won: describeEarlyWake,
      showMe: [{ kind: "crash", node: "B" }],
    },
  },
};

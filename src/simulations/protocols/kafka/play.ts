// Free play: a producer keeps sending messages, while the user decides which brokers can keep up.
import {
  describeObstacles,
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type Moves,
  type Outlook,
  type PlayView,
  repairAmong,
  repairOf,
  requestMove,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { brokersOf, controller, designCitation, hasPrefix, isBelowMinIsr, type KafkaTypes, messageName } from "./state";

type KafkaView = PlayView<KafkaTypes>;
type Request = KafkaTypes["request"];

const section = designCitation;

const produce = (node: string): Move<Request> => requestMove(node, { type: "produce" });

function describeLog(leader: string, view: KafkaView): Outlook<Request> {
  const state = view.stateOf(leader);
  const { log, hw, fetched, proposed, partition } = state;
  const obstacles = describeObstacles(view, leader, view.nodes);
  if (hw < log.length) {
    const counted = new Set([...partition.isr, ...(proposed ?? [])]);
    const awaited = [...counted].filter((broker) => broker !== leader && (fetched[broker] ?? 0) <= hw);
    return {
      headline: `${leader} cannot commit “${messageName(hw, log[hw])}” yet.`,
      detail: `It is waiting for ${joinList(awaited)} to fetch it or be dropped from the in-sync replicas.${obstacles}`,
      offer: repairOf(view),
      isUnfinished: true,
      section,
    };
  }
  const members = `${subjectIs(partition.isr)} in sync`;
  if (isBelowMinIsr(state, view.settings))
    return {
      headline: `${leader} refuses new messages, because only ${members}.`,
      detail: `The minimum (min.insync.replicas) is ${view.settings.minIsr}.${obstacles}`,
      tone: "warning",
      offer: repairOf(view),
      isUnfinished: true,
      section,
    };
  const isAlone = partition.isr.length === 1;
  const absent = partition.isr.filter((broker) => !view.connected(leader, broker));
  const membership =
    absent.length > 0 ? `${leader} still counts ${joinList(absent)} among the in-sync replicas` : members;
  const progress = hw > 0 ? `committed up to “${messageName(hw - 1, log[hw - 1])}”` : "empty";
  return {
    headline: `${leader} leads, and its log is ${progress}.`,
    detail: `${isAlone ? `Only ${members}, so a commit needs just one copy` : membership}.${obstacles}`,
    tone: isAlone || obstacles ? "warning" : "good",
    offer: produce(leader),
  };
}

const hasLeader = ({ nodes, down, paused, stateOf }: Pick<KafkaView, "nodes" | "down" | "paused" | "stateOf">) =>
  nodes.some((id) => stateOf(id).role === "leader" && ![...down, ...paused].includes(id));

export function situation(view: KafkaView): Outlook<Request> {
  const outlook = leadership(view);
  const [move] = view.recent;
  const isRefused = move?.request !== undefined && move.stateOf(move.node ?? "").role !== "leader";
  return isRefused && !hasLeader(view)
    ? {
        ...outlook,
        headline: `${move.node} refused the message, because it does not lead.`,
        detail: `${outlook.headline} ${outlook.detail ?? ""}`.trim(),
      }
    : outlook;
}

function leadership(view: KafkaView): Outlook<Request> {
  const { stateOf, connected, nodes, down, rules } = view;
  const { leader, isr, epoch } = stateOf(controller).partition;
  const warn = (headline: string, reason: string): Outlook<Request> => ({
    headline,
    detail: reason + describeObstacles(view, controller, nodes),
    tone: "warning",
    offer: repairAmong(view, [controller, ...(leader === null ? isr : [leader])]) ?? repairOf(view),
    isUnfinished: true,
    section,
  });
  if (leader === null)
    return warn(
      "The partition has no leader.",
      rules.clean
        ? `It is waiting for ${joinList(isr, "or")}, because only an in-sync replica may lead.`
        : "The controller will elect the first broker that it hears from.",
    );
  if (!connected(leader, leader) || (connected(controller, controller) && !connected(leader, controller)))
    return warn(
      `The leader, ${leader}, has ${down.includes(leader) ? "crashed" : "gone silent"}.`,
      connected(controller, controller)
        ? "The controller can replace it only once its session has expired."
        : "Only the controller can replace it.",
    );
  if (stateOf(leader).role !== "leader" || stateOf(leader).partition.epoch !== epoch)
    return warn(`The controller has chosen ${leader} to lead epoch ${epoch}.`, `${leader} is waiting to be told.`);
  const outlook = describeLog(leader, view);
  const deposed = brokersOf(nodes).find((id) => id !== leader && stateOf(id).role === "leader" && !down.includes(id));
  if (!deposed) return outlook;
  return {
    ...warn(`${deposed} still thinks it leads, but ${leader} has taken over.`, outlook.headline),
    isUnfinished: outlook.isUnfinished,
  };
}

/** Counts the copies at the moment of the commit, since brokers can lose theirs later. */
const hasCommittedAlone = ({ nodes, played }: KafkaView): boolean =>
  played.some(({ node, previous, stateOf }) => {
    if (node === undefined) return false;
    const { role, log, hw } = stateOf(node);
    const holders = nodes.filter((id) => hasPrefix(stateOf(id).log, log.slice(0, hw)));
    return role === "leader" && hw > previous.stateOf(node).hw && holders.length === 1;
  });

/** One message is committed, and a second has just reached the leader. */
const sendTwo: Moves<KafkaTypes> = [
  produce("A"),
  ({ stateOf, inFlight }) => (stateOf("A").hw > 0 && inFlight.length === 0 ? produce("A") : undefined),
];

/** Holds the second message on its way to B, which is next in line to lead, and crashes A. */
const failOverEarly: Moves<KafkaTypes> = [
  ({ inFlight }) => {
    const copy = inFlight.find(
      ({ to, message }) => to === "B" && message.type === "FetchResponse" && message.log.length > 0,
    );
    return copy && { kind: "hold", id: copy.id };
  },
  () => ({ kind: "crash", node: "A" }),
];

function describeSoleCopy({ played }: KafkaView): WinReport | undefined {
  const step = played.at(-1);
  if (step?.node === undefined) return undefined;
  const { log, hw, partition } = step.stateOf(step.node);
  const name = `“${messageName(hw - 1, log[hw - 1])}”`;
  return {
    title: `One copy of ${name}`,
    text: `${step.node} has committed ${name}, which no other broker has. It counts ${formatCount(partition.isr.length, "in-sync replica")}, itself included.`,
  };
}

/** Returns whether a running leader has a message, after its first, that an in-sync follower lacks. */
function isReplicating({ stateOf, down }: KafkaView): boolean {
  const { leader, isr } = stateOf(controller).partition;
  if (leader === null || down.includes(leader)) return false;
  const { length } = stateOf(leader).log;
  return length > 1 && isr.some((id) => !down.includes(id) && stateOf(id).log.length < length);
}

/** Returns the controller's leader, if it is at work, with its in-sync followers and the name of its first message. */
function activeLeader({ stateOf, connected }: KafkaView) {
  const id = stateOf(controller).partition.leader;
  if (id === null || !connected(id, id) || stateOf(id).role !== "leader") return undefined;
  const { log, hw, partition } = stateOf(id);
  const followers = partition.isr.filter((one) => one !== id);
  const isInTouch = followers.every((one) => connected(id, one));
  return { id, log, hw, followers, isInTouch, message: `“${messageName(0, log[0] ?? partition.epoch)}”` };
}

const firstMoves: FirstMoves<KafkaTypes> = [
  (view) => {
    const leader = activeLeader(view);
    return (
      leader?.log.length === 0 && {
        title: "One log, on three brokers",
        text: "The leader appends each message, and the followers fetch it. The consumer may read it only when it is committed, which takes a copy at every in-sync replica.",
        move: repairOf(view) ?? produce(leader.id),
      }
    );
  },
  (view) => {
    const leader = activeLeader(view);
    const [node, other] = leader?.followers ?? [];
    if (!leader || leader.log.length === 0 || !leader.isInTouch || !node || !other) return undefined;
    const { id, hw, message } = leader;
    return {
      title: hw > 0 ? `${id} has committed ${message}` : `${id} has ${message}, but cannot commit it yet`,
      text: "A commit waits for all the in-sync replicas, not just a majority. Will one dead follower block the log for ever?",
      move: repairOf(view) ?? { kind: "crash", node },
    };
  },
  (view) => {
    const leader = activeLeader(view);
    if (!leader || leader.hw === 0 || !leader.isInTouch || leader.followers.length !== 1) return undefined;
    const { id, followers, message } = leader;
    return {
      title: `${message} is committed, on two brokers`,
      text: `A follower that falls silent is dropped from the in-sync replicas, which leaves ${joinList([id, ...followers])}. What if the leader dies too?`,
      move: repairAmong(view, [controller]) ?? { kind: "crash", node: id },
    };
  },
  (view) => {
    const leader = activeLeader(view);
    if (!leader) return undefined;
    const others = brokersOf(view.nodes).filter((id) => id !== leader.id);
    const commits = others.flatMap((id) => view.stateOf(id).commits).filter(({ log }) => log.length > 0);
    return (
      view.connected(leader.id, controller) &&
      others.every((id) => !view.connected(leader.id, id)) &&
      commits.length > 0 &&
      commits.every(({ log }) => hasPrefix(leader.log, log)) && {
        title: `One broker is left, and ${leader.message} is safe`,
        text: `Every in-sync replica has every committed message, so ${leader.id} could take over without a vote. To survive two failures, majority voting would need five brokers.`,
      }
    );
  },
];

export const play: FreePlay<KafkaTypes> = {
  from: "replicate#0",
  // Without a leader, the producer may try any broker, and is refused.
  requests: (node, run) =>
    run.stateOf(node).role === "leader" || (node !== controller && !hasLeader(run)) ? [{ type: "produce" }] : [],
  values: { heartbeats: 99_999 },
  settings: ["acks", "minIsr", "pageCache"],
  losesMessages: true,
  countdown: (timer, node, view) =>
    node === controller && view.nodes.includes(timer) && !view.connected(timer, node)
      ? `${timer}'s session`
      : undefined,
  firstMoves,
  challenges: {
    "lost-commit": {
      title: "Lose a committed message",
      hint: "Hold the new message on its way to B, and crash A, so that B is elected without it.",
      guards: ["allInSync", "clean", "recorded", "epochs"],
      opening: sendTwo,
      pausesAt: isReplicating,
      reached: ({ violated }) => violated.includes("durable"),
      showMe: failOverEarly,
    },
    "one-copy": {
      title: "Commit a message that only one broker has",
      hint: "Crash B and C, and send a message. The leader waits only until they are dropped from the in-sync replicas.",
      opening: [produce("A")],
      reached: hasCommittedAlone,
      won: describeSoleCopy,
      showMe: [{ kind: "crash", node: "B" }, () => ({ kind: "crash", node: "C" }), () => produce("A")],
    },
    "lost-ack": {
      title: "Lose a message acknowledged with acks=1",
      hint: "Hold the new message on its way to B, and crash A, which has already acknowledged it.",
      settings: { acks: "leader" },
      opening: sendTwo,
      pausesAt: isReplicating,
      reached: ({ violated }) => violated.includes("acknowledged"),
      showMe: failOverEarly,
    },
  },
};

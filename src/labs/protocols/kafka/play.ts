// Free play: a producer keeps sending messages, while the user decides which brokers can keep up.
import {
  describeObstacles,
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

// Free play: a producer keeps sending messages, while the user decides which brokers can keep up.
import {
  describeObstacles,
  formatCount,
  type FreePlay,
  joinList,
  type Move,
  type Moves,
  type Nudge,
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

function nudgeToLoss({ steps, stateOf, down, nodes, connected }: KafkaView): Nudge<Request> | undefined {
  const { leader, epoch } = stateOf(controller).partition;
  if (leader === null || down.includes(leader))
    return connected(controller, controller)
      ? { text: "The controller has to find a new leader. Will that broker have every message?" }
      : { text: "Only a running controller can elect a leader. Whom would it choose?" };
  const { log } = stateOf(leader);
  const name = `“${messageName(log.length - 1, log.at(-1))}”`;
  const lacking = brokersOf(nodes).filter((id) => !down.includes(id) && stateOf(id).log.length < log.length);
  const kind = steps.at(-1)?.kind ?? "";
  if (epoch > 0 && log.length < stateOf("A").log.length && stateOf("A").hw <= log.length)
    return { text: "A's last message is gone, but it was never committed. What was the commit waiting for?" };
  if (epoch === 0 && log.length < 2)
    return { text: "The leader copies each message to its followers, and then declares it committed." };
  if (log.length === 0) return undefined;
  if (lacking.length > 0 && ["delay", "drop", "cut"].includes(kind))
    return {
      text: `${name} has not reached ${joinList(lacking, "or")}. What would put a broker without it in charge?`,
      waits: true,
    };
  if (lacking.length > 0)
    return {
      text: `${leader} is copying ${name} to its followers. Could the next leader end up without it?`,
      waits: kind === "request",
    };
  return {
    text: `${epoch > 0 ? "The new leader has" : "Every running broker has"} ${name}. When is a message on too few brokers to be safe?`,
    move: produce(leader),
  };
}

function nudgeToOneCopy({ stateOf, steps }: KafkaView): Nudge<Request> {
  const waits = stateOf("A").hw === 1 && steps.at(-1)?.previous.stateOf("A").hw === 0;
  const { isr } = stateOf(controller).partition;
  return isr.length > 1
    ? { text: `A commit waits for every in-sync replica, now ${joinList(isr)}. Can you shorten that list?`, waits }
    : { text: `Only ${subjectIs(isr)} in sync. How many copies will the next commit need?` };
}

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

export const play: FreePlay<KafkaTypes> = {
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
      from: "replicate#0",
      guards: ["allInSync", "clean", "recorded", "epochs"],
      opening: sendTwo,
      nudge: nudgeToLoss,
      reached: ({ violated }) => violated.includes("durable"),
      showMe: failOverEarly,
    },
    "one-copy": {
      title: "Commit a message that only one broker has",
      hint: "Crash B and C, and send a message. The leader waits only until they are dropped from the in-sync replicas.",
      from: "replicate#0",
      opening: [produce("A")],
      nudge: nudgeToOneCopy,
      reached: hasCommittedAlone,
      won: describeSoleCopy,
      showMe: [{ kind: "crash", node: "B" }, () => ({ kind: "crash", node: "C" }), () => produce("A")],
    },
    "lost-ack": {
      title: "Lose a message acknowledged with acks=1",
      hint: "Hold the new message on its way to B, and crash A, which has already acknowledged it.",
      from: "replicate#0",
      settings: { acks: "leader" },
      opening: sendTwo,
      nudge: nudgeToLoss,
      reached: ({ violated }) => violated.includes("acknowledged"),
      showMe: failOverEarly,
    },
  },
};

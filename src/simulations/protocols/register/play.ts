// Free play: clients read and write through any replica, while the user crashes replicas and cuts links.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  joinList,
  majority,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { quorumSize } from "./protocol";
import { clientOf, displayValue, newerVersion, type Operation, type RegisterTypes } from "./state";

type Request = RegisterTypes["request"];
type Facts = PlayView<RegisterTypes>;

const read = (node: NodeId): Move<Request> => requestMove(node, { type: "read" });
const write = (node: NodeId, { stateOf }: Facts): Move<Request> =>
  requestMove(node, { type: "write", value: `${node}.${stateOf(node).nth + 1}` });
const quoted = (value: unknown): string =>
  typeof value === "string" ? `“${displayValue(value)}”` : "an empty register";

const newestVersion = ({ nodes, stateOf }: Facts) => nodes.map((node) => stateOf(node).stored).reduce(newerVersion);

function describeOperation(id: NodeId, { kind, phase, version, heard }: Operation, view: Facts): Outlook<Request> {
  const needed = quorumSize(view);
  const client = clientOf(id);
  // Replicas with a request or reply of this phase still in flight.
  const expected = view.inFlight.flatMap(({ from, to, message: { type, nth } }) => {
    const isQuery = phase === 1;
    const request = isQuery ? "Ask" : "Store";
    const reply = isQuery ? "Version" : "Stored";
    if (nth !== view.stateOf(id).nth) return [];
    return type === request && from === id ? [to] : type === reply && to === id ? [from] : [];
  });
  const reachable = reachableFrom(view, id, view.nodes);
  if (new Set([...heard, ...reachable.filter((other) => expected.includes(other))]).size < needed) {
    const loss = reachable.length < needed ? "" : " The rest were lost. A real replica would ask again.";
    return {
      headline: `${id} is short of a quorum, so ${client}'s ${kind} has to wait.`,
      detail: `${id} has ${heard.length} of the ${needed} replies that it needs.${loss}${describeObstacles(view, id, view.nodes)}`,
      tone: "warning",
      offer: repairOf(view),
      isUnfinished: true,
    };
  }
  if (phase === 1)
    return { headline: `${id} asks a quorum for the newest ${kind === "read" ? "value" : "timestamp"}.` };
  return kind === "read"
    ? { headline: `${id} has found ${quoted(version.value)}, and writes it back before answering ${client}.` }
    : {
        headline: `${id} is storing ${quoted(version.value)} on a quorum.`,
        detail: "Until the write completes, a read may or may not see it.",
      };
}

export function situation(view: Facts): Outlook<Request> {
  const { nodes, stateOf, rules, paused } = view;
  const running = runningNodes(view).filter(([id]) => !paused.includes(id));
  const [id, state] =
    running.find(([, { operation }]) => operation) ??
    running.findLast(([node]) => reachableFrom(view, node, nodes).length >= quorumSize(view)) ??
    running[0] ??
    [];
  if (id === undefined) return { headline: "No replica is running.", tone: "warning", offer: repairOf(view) };
  const answer = view.recent.flatMap(({ recorded }) => recorded).findLast((event) => event.type === "answer");
  const result = answer?.output ? `${clientOf(answer.client)} read ${quoted(answer.output)}. ` : "";
  if (state?.operation) {
    const outlook = describeOperation(id, state.operation, view);
    return { ...outlook, headline: result + outlook.headline };
  }
  const { value } = newestVersion(view);
  if (value === null)
    return {
      headline: "Nothing has been written yet.",
      detail: "Each server keeps a copy of one value, with a version.",
      offer: write(id, view),
    };
  const holders = nodes.filter((node) => stateOf(node).stored.value === value);
  const detail = `${result}The newest value is on ${joinList(holders)}.${describeObstacles(view, id, nodes)}`;
  const offer = result ? write(id, view) : read(id);
  if (holders.length < majority(nodes))
    return { headline: `No majority has ${quoted(value)} yet.`, detail, tone: "warning", offer };
  const consequence = rules.majority ? ", so no new read can return an older value" : "";
  return { headline: `A majority has ${quoted(value)}${consequence}.`, detail, tone: "good", offer };
}

/** Whether a read has found a version that its own replica lacked, and returned it, all with the writer down. */
const hasReadMissedValue = ({ played }: Facts): boolean =>
  played.some(({ node, previous, stateOf, down }, at) => {
    if (node === undefined) return false;
    const before = previous.stateOf(node);
    const { operation, nth } = stateOf(node);
    if (operation?.kind !== "read" || operation.phase !== 2 || before.operation?.phase !== 1) return false;
    const { version } = operation;
    if (!down.includes(version.writer) || newerVersion(before.stored, version) === before.stored) return false;
    const end = played
      .slice(at)
      .find((step) => step.node === node && step.recorded.some(({ type }) => type === "answer"));
    return end?.stateOf(node).nth === nth && end.down.includes(version.writer);
  });

const restoreR2R3: Move<Request> = { kind: "heal", links: [["R2", "R3"]] };

function hold(
  { inFlight, held }: Facts,
  type: "Ask" | "Store",
  sender: NodeId,
  receiver: NodeId,
): Move<Request> | undefined {
  const next = inFlight.find(
    ({ id, from, to, message }) => message.type === type && from === sender && to === receiver && !held.includes(id),
  );
  return next && { kind: "hold", id: next.id };
}

function describeFoundWrite({ played }: Facts): WinReport | undefined {
  const step = played.at(-1);
  if (step?.node === undefined) return undefined;
  const { value, writer } = step.stateOf(step.node).stored;
  return {
    title: `${step.node} finds ${quoted(value)}`,
    text: `${step.node} had missed a write, and its writer, ${writer}, is down. The read's quorum included a replica that had it.`,
    on: [step.node],
  };
}

/** Returns whether a read has just asked every other replica, so that the first reply is still open. */
const isReadOpen = ({ arriving, stateOf, nodes }: Facts): boolean =>
  nodes.some(
    (id) =>
      stateOf(id).operation?.kind === "read" &&
      arriving.filter(({ from, message }) => from === id && message.type === "Ask").length === nodes.length - 1,
  );

const isIdle = (view: Facts): boolean =>
  view.arriving.length === 0 && runningNodes(view).every(([, { operation }]) => !operation);

const firstMoves: FirstMoves<RegisterTypes> = [
  (view) =>
    isIdle(view) &&
    newestVersion(view).value === null &&
    !repairOf(view) && {
      title: "One variable, three replicas and no leader",
      text: "A write takes two round trips. It asks a majority for the newest timestamp, and then stores its value under a later one.",
      move: write("R3", view),
    },
  (view) => {
    const { value, writer } = newestVersion(view);
    return (
      isIdle(view) &&
      value !== null &&
      !repairOf(view) && {
        title: `${quoted(value)} is stored`,
        text: `${writer} waited for only a majority before it replied. What if ${writer} now disappears?`,
        move: { kind: "crash", node: writer },
      }
    );
  },
  (view) => {
    const { value, writer } = newestVersion(view);
    const reader = view.nodes.find((id) => reachableFrom(view, id, view.nodes).length >= quorumSize(view));
    return (
      isIdle(view) &&
      value !== null &&
      view.down.includes(writer) &&
      reader !== undefined && {
        title: "The writer is gone",
        text: "Nobody has to be elected in its place. Any replica that can reach a majority can serve a read.",
        move: read(reader),
      }
    );
  },
  (view) => {
    const { value, writer } = newestVersion(view);
    const answer = view.recent.flatMap(({ recorded }) => recorded).findLast((event) => event.type === "answer");
    return (
      value !== null &&
      view.down.includes(writer) &&
      answer?.type === "answer" &&
      answer.output === value && {
        title: "Any two majorities share a replica",
        text: `So the read found ${quoted(value)} without its writer. It also wrote the value back to a majority before answering, so that no later read can return an older one.`,
      }
    );
  },
];

export const play: FreePlay<RegisterTypes> = {
  from: "write-then-read#0",
  values: { clients: 5, operations: 99 },
  settings: ["nodes"],
  remark: (run) => `a quorum is any ${quorumSize(run)}`,
  // The paper's channels are reliable, and nothing is retransmitted.
  faults: ["crash", "isolate", "cut", "pause", "delay"],
  label: (move) =>
    move.kind === "request" ? `${move.request.type === "read" ? "Read" : "Write"} at ${move.node}` : undefined,
  firstMoves,
  challenges: {
    "back-in-time": {
      title: "Read a new value, and then the old one",
      hint: "Read at R1, and hold its question to R2. Then read at R2, and hold its question to R3.",
      from: "write-then-read#written",
      // The opening and the hint name these three replicas.
      settings: { nodes: 3 },
      guards: ["writeBack"],
      opening: [
        (view) => write("R3", view),
        (view) => hold(view, "Store", "R3", "R1"),
        (view) => hold(view, "Store", "R3", "R2"),
      ],
      pausesAt: isReadOpen,
      reached: ({ violated }) => violated.includes("linearizable"),
      showMe: [
        read("R1"),
        (view) => hold(view, "Ask", "R1", "R2"),
        read("R2"),
        (view) => hold(view, "Ask", "R2", "R3"),
      ],
    },
    "writer-gone": {
      title: "Find a missed write after its writer crashes",
      hint: "Cut both of R3's lines, and write at R1. Then crash R1, restore only the line between R2 and R3, and read at R3.",
      settings: { nodes: 3 },
      reached: hasReadMissedValue,
      won: describeFoundWrite,
      showMe: [
        { kind: "isolate", node: "R3" },
        (view) => write("R1", view),
        { kind: "crash", node: "R1" },
        restoreR2R3,
        read("R3"),
      ],
    },
  },
};

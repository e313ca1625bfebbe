// Free play with snapshots. The algorithm assumes that nothing fails, so messages can only be delayed.
import {
  describeObstacles,
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  type NodeId,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  upperFirst,
  type WinReport,
} from "../lab-kit";
import { reachabilityOf, recordedTotal } from "./properties";
import { requestsOf } from "./protocol";
import { isConserved, isSnapshotComplete, latestRound, type Request, type SnapshotTypes } from "./state";

type SnapshotView = PlayView<SnapshotTypes>;

const sendAtOnce = (node: NodeId, to: NodeId, content: string) => () =>
  requestMove(node, { type: "send", to, content });
const isComplete = ({ states }: SnapshotView): boolean => isSnapshotComplete(Object.values(states));
const recordedMessages = ({ nodes, stateOf }: SnapshotView) =>
  nodes.flatMap((to) => stateOf(to).underWay.map((one) => ({ ...one, to })));

/** Returns whether the system has ever been in the recorded global state. */
function hasOccurred(view: SnapshotView): boolean {
  const recorded = recordedMessages(view)
    .map(({ from, to, content }) => from + to + content)
    .sort()
    .join();
  return [view.initial, ...view.steps].some(
    ({ stateOf, inFlight }) =>
      view.nodes.every((id) => stateOf(id).state === view.stateOf(id).recorded) &&
      inFlight
        .flatMap(({ from, to, message }) => (message.type === "Message" ? from + to + message.content : []))
        .sort()
        .join() === recorded,
  );
}

function result(view: SnapshotView): Outlook<Request> {
  const processes = Object.values(view.states);
  const { system } = view.settings;
  if (system === "letters") {
    const isPossible = reachabilityOf(processes, view) !== "unreachable";
    if (hasOccurred(view))
      return isPossible
        ? { headline: "The snapshot shows a state that the system really was in.", tone: "good" }
        : { headline: "The system had left the recorded state before the snapshot began.", tone: "bad" };
    return isPossible
      ? { headline: "The system was never in the recorded state, but it could have been.", tone: "good" }
      : { headline: "No order of these events passes through the recorded state.", tone: "bad" };
  }
  const total = recordedTotal(processes);
  if (total !== 1)
    return {
      headline: `The snapshot has ${total === 0 ? `no ${system}` : formatCount(total, system)}, but the system always has one.`,
      tone: "bad",
    };
  const [caught] = recordedMessages(view);
  const holder = view.nodes.find((id) => isConserved(view.stateOf(id).recorded ?? ""));
  return {
    headline: `The snapshot has exactly one ${system}, ${caught ? `in flight from ${caught.from} to ${caught.to}` : `at ${holder}`}.`,
    tone: "good",
  };
}

function locateToken(view: SnapshotView): string | undefined {
  if (view.settings.system !== "token") return undefined;
  const holder = holderOf(view);
  const token = tokenInFlight(view);
  return holder ? `${holder} has the token.` : token && `the token is on its way to ${token.to}.`;
}

export function situation(view: SnapshotView): Outlook<Request> {
  const whereabouts = locateToken(view);
  if (isComplete(view))
    return {
      ...result(view),
      ...(whereabouts && { detail: `Right now, ${whereabouts}` }),
      offer: requestMove("Q", { type: "record" }),
    };
  const { nodes, stateOf, rules } = view;
  for (const id of nodes) {
    const [to] = stateOf(id).owed;
    if (to !== undefined)
      return {
        headline: `${id} has recorded its state, but still owes ${to} a marker.`,
        tone: "warning",
        isUnfinished: true,
        section: "§3.2",
        offer: requestMove(id, { type: "mark", to }),
      };
  }
  const waiter = nodes.find((id) => stateOf(id).open.length > 0);
  const invitation = "A snapshot can start at any moment, without stopping anyone.";
  if (waiter === undefined)
    return {
      ...(whereabouts ? { headline: upperFirst(whereabouts), detail: invitation } : { headline: invitation }),
      offer: requestMove("Q", { type: "record" }),
    };
  const obstacles = describeObstacles(view, waiter, nodes).trim();
  const meanwhile = rules.underWay
    ? "It also records whatever arrives ahead of a marker."
    : "Messages that arrive meanwhile are left out.";
  return {
    headline: `${waiter} has recorded its state, and waits for a marker from ${joinList(stateOf(waiter).open)}.`,
    detail: obstacles
      ? `${obstacles} A marker must cross every channel, and the paper assumes that nothing fails.`
      : meanwhile,
    isUnfinished: true,
    section: "§3.3",
    offer: repairOf(view),
  };
}

const holderOf = ({ nodes, stateOf }: SnapshotView): NodeId | undefined =>
  nodes.find((id) => stateOf(id).state === "token");
const tokenInFlight = ({ inFlight }: SnapshotView) => inFlight.find(({ message }) => message.type === "Message");

const passToken = requestMove("P", { type: "send", to: "Q", content: "token" });

function describeHiddenToken(view: SnapshotView): WinReport {
  const [caught] = recordedMessages(view);
  const fate = caught
    ? `The record of the channel from ${caught.from} to ${caught.to} has it.`
    : "No channel's record has it either.";
  return { title: "No process recorded the token", text: `${joinList(view.nodes)} each recorded “no token”. ${fate}` };
}

function describeUnrealState(view: SnapshotView): WinReport {
  const states = view.nodes.map((id) => `${id} in state ${view.stateOf(id).recorded}`);
  const messages = recordedMessages(view).map(({ content }) => content);
  return {
    title: "This moment never happened",
    text: `The snapshot shows ${joinList(states)}, with ${joinList(messages) || "nothing"} in flight. At no step of the run was all of that true at once.`,
  };
}

/** Returns the processes that a marker is about to make record their state. */
const aboutToRecord = ({ arriving, stateOf }: SnapshotView): readonly NodeId[] =>
  arriving.flatMap(({ to, message }) => (message.type === "Marker" && stateOf(to).recorded === null ? to : []));

const isTokenTravellingAlone = ({ arriving }: SnapshotView): boolean =>
  arriving.length > 0 && arriving.every(({ message }) => message.type === "Message");

const firstMoves: FirstMoves<SnapshotTypes> = [
  (view) =>
    holderOf(view) === "P" &&
    view.inFlight.length === 0 && {
      title: "Photograph a system that never stops",
      text: "P and Q share one token, and have no common clock. Each can record only its own state, yet together they must count exactly one token.",
      move: requestMove("Q", { type: "record" }),
    },
  (view) =>
    holderOf(view) === "P" &&
    view.stateOf("Q").open.includes("P") &&
    view.arriving.some(({ to, message }) => to === "P" && message.type === "Marker") && {
      title: "Q has recorded “no token”",
      text: "Its marker will tell P to record too. What if the token leaves P before the marker gets there?",
      move: passToken,
      label: "Send the token to Q",
    },
  (view) => {
    const [caught] = recordedMessages(view);
    return (
      isComplete(view) &&
      caught && {
        title: "Neither had the token, but the snapshot does",
        text: `${caught.to} also recorded whatever arrived ahead of ${caught.from}'s marker, and so caught the token in flight. Markers divide every channel into before and after, without stopping anyone.`,
      }
    );
  },
];

export const play: FreePlay<SnapshotTypes> = {
  requests: (node, run) => {
    const process = run.stateOf(node);
    const all = Object.values(run.states);
    const mayStartNext = isSnapshotComplete(all) || (process.round ?? 0) < latestRound(all);
    return mayStartNext ? [...requestsOf(process, node, run), { type: "record" }] : undefined;
  },
  from: "one-token#0",
  values: { starters: 3, sends: 99 },
  faults: ["delay"],
  settings: ["nodes", "system"],
  label: (move) => {
    if (move.kind !== "request") return undefined;
    const { node, request } = move;
    if (request.type === "send") return `Send to ${request.to} from ${node}`;
    return request.type === "record" ? `Start snapshot at ${node}` : undefined;
  },
  firstMoves,
  challenges: {
    hidden: {
      title: "Hide the token from both processes",
      hint: "Start a snapshot at Q, and send the token before the marker reaches P.",
      pausesAt: (view) => isTokenTravellingAlone(view) || aboutToRecord(view).some((id) => id === holderOf(view)),
      reached: (view) => isComplete(view) && view.nodes.every((id) => view.stateOf(id).recorded === "no token"),
      won: describeHiddenToken,
      showMe: [requestMove("Q", { type: "record" }), sendAtOnce("P", "Q", "token")],
    },
    lost: {
      title: "Make the snapshot lose the token",
      hint: "Send the token from P, and click it to hold it. Then start a snapshot at P, so that its marker follows the token.",
      guards: ["order", "underWay"],
      pausesAt: isTokenTravellingAlone,
      reached: (view) =>
        view.settings.system === "token" &&
        view.violated.includes("total") &&
        recordedTotal(Object.values(view.states)) === 0,
      showMe: [
        passToken,
        (view) => {
          const token = tokenInFlight(view);
          return token && { kind: "hold", id: token.id };
        },
        () => requestMove("P", { type: "record" }),
      ],
    },
    unreal: {
      title: "Record a moment that never happened",
      hint: "Start a snapshot at P, and send from P and then Q while the marker is in flight.",
      settings: { system: "letters" },
      pausesAt: (view) =>
        aboutToRecord(view).length > 0 && view.inFlight.filter(({ message }) => message.type === "Message").length < 2,
      reached: (view) => isComplete(view) && !hasOccurred(view),
      won: describeUnrealState,
      showMe: [requestMove("P", { type: "record" }), sendAtOnce("P", "Q", "M"), sendAtOnce("Q", "P", "M′")],
    },
  },
};

// Free play: one sentence for any state, and the challenges.
import {
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  subjectIs,
  type WinReport,
} from "../lab-kit";
import { errorOf, isGross, skewOf } from "./measures";
import { formatSpan, hour, maxAcceptedSkew, type PhysicalTypes, type Request } from "./state";

type ClocksView = PlayView<PhysicalTypes>;
type Case = Outlook<Request> | undefined;

const setAhead = (node: NodeId): Move<Request> => ({ kind: "clock", node, by: hour });
const telephone = (node: NodeId, to: NodeId): Move<Request> => requestMove(node, { type: "call", to });

function latestCall({ recent, stateOf, nodes, inFlight }: ClocksView): Case {
  const caller =
    nodes.find((id) => stateOf(id).calling) ?? inFlight.find(({ message }) => message.type === "call")?.from;
  if (caller !== undefined)
    return {
      headline: `${caller}'s call has not arrived yet.`,
      detail: "It travels outside the system, so it adjusts no clock.",
    };
  const arrival = recent.findLast(({ message }) => message?.type === "call");
  if (!arrival?.envelope) return undefined;
  const { from, to, message } = arrival.envelope;
  const gap = (arrival.stateOf(to).stamp ?? 0) - message.stamp;
  return {
    headline: `By the clocks, ${to} answered ${formatSpan(Math.abs(gap))} ${gap < 0 ? "before" : "after"} ${from} called.`,
    detail:
      gap < 0
        ? `${from}'s clock was ahead by more than the call took.`
        : "The timestamps of cause and effect are in the right order.",
    tone: gap < 0 ? "bad" : "good",
  };
}

/** A call that is neither on its way nor answered has been lost. */
function lostCall(view: ClocksView): Case {
  const caller = view.recent.findLast(({ request }) => request?.type === "call")?.node;
  if (caller === undefined) return undefined;
  return {
    headline: `${caller}'s call did not get through.`,
    detail: "In this simulation, a call uses the same links as the messages, and can be lost like them.",
    tone: "warning",
    offer: repairOf(view),
  };
}

function wrongClocks(view: ClocksView): Case {
  const { nodes, rules, settings, states, clocks } = view;
  const front = Math.max(...nodes.map((id) => errorOf(id, view)));
  const skew = skewOf(states, clocks);
  if (front < 0 || !isGross(front)) return undefined;
  const ahead = nodes.filter((id) => !isGross(front - errorOf(id, view)));
  if (ahead.length === nodes.length)
    return {
      headline: "Every clock is far ahead of true time.",
      detail: `They are about ${formatSpan(front)} ahead, and comparing them with each other cannot reveal that.`,
      tone: "warning",
      offer: repairOf(view) ?? telephone("P0", "P1"),
    };
  const areOthersWrong = nodes.some((id) => !ahead.includes(id) && isGross(errorOf(id, view)));
  const consequence =
    !rules.forward || settings.messages === 0
      ? "Here, no message sets a clock forward."
      : settings.refuse && skew > maxAcceptedSkew
        ? "A clock ignores any time that is more than five minutes ahead."
        : "Any clock that hears of a later time adopts it.";
  return {
    headline: `${subjectIs(ahead)} ${areOthersWrong ? "furthest" : "far"} ahead of true time.`,
    detail: `The error is ${formatSpan(front)}. ${consequence}`,
    tone: "warning",
    offer: repairOf(view),
  };
}

function drifting(view: ClocksView): Outlook<Request> {
  const { nodes, rules, settings, states, clocks, timers } = view;
  const gap = `The clocks are ${formatSpan(skewOf(states, clocks))} apart`;
  const sorted = nodes.toSorted((a, b) => errorOf(b, view) - errorOf(a, view));
  if (!rules.forward || !timers.some(({ timer }) => timer === "send"))
    return {
      headline: "Nothing keeps these clocks together.",
      detail: `${gap}, with ${sorted[0]} in front.`,
      tone: "warning",
      offer: telephone(sorted[0] ?? "", sorted.at(-1) ?? ""),
    };
  const loner = nodes.findLast((id) => reachableFrom(view, id, nodes).length < 2);
  if (loner !== undefined)
    return {
      headline: `${loner} hears from nobody, so its clock drifts freely.`,
      detail: `${gap}.`,
      tone: "warning",
      offer: repairOf(view),
    };
  return {
    headline: rules["never-back"]
      ? "The clocks drift, and messages pull the slow ones forward."
      : "Each clock copies the last time that it heard, even backwards.",
    detail: `${gap}, and each sends its time every ${formatSpan(settings.every)}.`,
    offer: repairOf(view) ?? setAhead("P0"),
  };
}

export const situation = (view: ClocksView): Outlook<Request> =>
  latestCall(view) ?? lostCall(view) ?? wrongClocks(view) ?? drifting(view);

function describeContagion(view: ClocksView): WinReport {
  const source = view.played.find(({ kind }) => kind === "clock")?.node ?? "";
  const others = view.nodes.filter((id) => id !== source);
  return {
    title: "Every clock is wrong",
    text: `You changed only ${source}'s clock. ${joinList(others)} have adopted its time, and are about ${formatSpan(Math.abs(errorOf(source, view)))} out.`,
  };
}

/** Returns the calls that have been answered in this turn, each with the time between its two timestamps. */
const answeredCalls = ({ played }: ClocksView) =>
  played.flatMap(({ kind, envelope, stateOf }) =>
    kind === "deliver" && envelope?.message.type === "call"
      ? { from: envelope.from, to: envelope.to, gap: (stateOf(envelope.to).stamp ?? 0) - envelope.message.stamp }
      : [],
  );

/** Returns whether nothing is broken, no clock has been set by hand, and no call is in flight. */
const isUndisturbed = (view: ClocksView): boolean =>
  !repairOf(view) &&
  view.played.every(({ kind }) => kind !== "clock") &&
  view.nodes.every((id) => !view.stateOf(id).calling) &&
  view.inFlight.every(({ message }) => message.type !== "call");

const firstMoves: FirstMoves<PhysicalTypes> = [
  (view) => {
    const sorted = view.nodes.toSorted((a, b) => errorOf(a, view) - errorOf(b, view));
    return (
      isUndisturbed(view) && {
        title: "Can drifting clocks order a telephone call?",
        text: "Messages pull the slow clocks forward, but a call adjusts none. Start with the easy direction, from the clock that is furthest behind.",
        move: telephone(sorted[0] ?? "", sorted.at(-1) ?? ""),
      }
    );
  },
  (view) => {
    const call = answeredCalls(view).at(-1);
    return (
      isUndisturbed(view) &&
      call &&
      call.gap > 0 && {
        title: "In order. What about the other way?",
        text: `By the clocks, ${call.to} answered ${formatSpan(call.gap)} after ${call.from} called. If ${call.to}'s clock is too far ahead, a call back will seem to be answered before it is made.`,
        move: telephone(call.to, call.from),
      }
    );
  },
  (view) => {
    const calls = answeredCalls(view);
    const isMutual = calls.some((one) => calls.some(({ from, to }) => from === one.to && to === one.from));
    return (
      isUndisturbed(view) &&
      isMutual &&
      calls.every(({ gap }) => gap > 0) && {
        title: "Close enough is enough",
        text: "Both calls were stamped in order. If messages keep the clocks closer together than the time that any news takes to travel, even a cause outside the system gets the earlier timestamp.",
      }
    );
  },
];

export const play: FreePlay<PhysicalTypes> = {
  from: "together#again",
  values: ({ settings }) => ({ calls: 999, messages: settings.messages > 0 ? 1000 : 0 }),
  settings: ["drift", "every", "apart", "refuse"],
  faults: ["isolate", "cut", "drop", "delay"],
  losesMessages: true,
  moves: ({ nodes }) => nodes.map(setAhead),
  label: (move) => {
    if (move.kind === "request" && move.request.type === "call") return `Let ${move.node} call ${move.request.to}`;
    return move.kind === "clock" && move.by === hour ? `Set ${move.node}'s clock an hour ahead` : undefined;
  },
  firstMoves,
  challenges: {
    anomaly: {
      title: "Have a call answered before it is made",
      hint: "Let P0, whose clock is furthest ahead, call P2.",
      from: "telephone#0",
      opening: [telephone("P2", "P1"), telephone("P1", "P0")],
      reached: ({ violated }) => violated.includes("no-anomaly"),
      showMe: [telephone("P0", "P2")],
    },
    contagion: {
      title: "Make every clock wrong by touching one",
      hint: "Set any clock an hour ahead, and wait for it to send its time.",
      settings: { calls: 0 },
      reached: (view) =>
        view.played.filter(({ kind }) => kind === "clock").length === 1 &&
        view.nodes.every((id) => isGross(errorOf(id, view))),
      won: describeContagion,
      showMe: [setAhead("P1")],
    },
  },
};

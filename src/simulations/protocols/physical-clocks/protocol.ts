// Physical clocks synchronised by messages: Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System"
// (CACM 1978), § Physical Clocks. A clock is a free-running crystal plus an offset. Times are in milliseconds.
import type { Handlers, NodeId, Run } from "../lab-kit";
import { why } from "./reasons";
import {
  type Here,
  isRefused,
  maxDriftRate,
  type Message,
  type PhysicalTypes,
  type Process,
  type Request,
  skewBound,
} from "./state";

/** IR1′: between messages a clock just runs, and an event takes its reading. */
const stampEvent = (process: Process, { now }: Here): Process => ({ ...process, stamp: now + process.ahead });

const neighbours = ({ self, nodes, peers, settings }: Here): readonly NodeId[] =>
  settings.links === "line" ? peers.filter((peer) => Math.abs(nodes.indexOf(peer) - nodes.indexOf(self)) === 1) : peers;

/** IR2′(a): every τ, a process sends its clock reading to its neighbours. */
function sendTime(before: Process, here: Here): Process {
  const process = stampEvent(before, here);
  const left = { ...process.left, messages: process.left.messages - 1 };
  for (const to of neighbours(here)) here.send(to, { type: "time", stamp: here.now + process.ahead });
  if (left.messages > 0) here.setTimer("send", here.settings.every);
  return { ...process, left };
}

/** IR2′(b): advances the clock to the message's timestamp plus the minimum delay, if it is behind that. */
function synchronise(process: Process, message: Message, from: NodeId, here: Here): Process {
  const localTime = here.now + process.ahead;
  const earliestArrival = message.stamp + here.settings.least;
  const set = (to: number): Process => stampEvent({ ...process, ahead: to - here.now }, here);
  if (isRefused(message, localTime, here.settings)) {
    why.refuses(from, earliestArrival - localTime, here);
    return process;
  }
  const isBehind = earliestArrival > localTime;
  if (!here.rules.forward) why.staysBehind(from, earliestArrival, localTime, here);
  else if (isBehind) why.setsForward(message, earliestArrival, localTime, here);
  else if (here.rules["never-back"]) why.keepsClock(here);
  else why.setsBack(from, earliestArrival, here);
  const leaveAlone = (): Process => stampEvent(process, here);
  // [forward] A clock that is behind the earliest time at which the message can have arrived is set forward to that
  // time. Without the rule, messages never change a clock.
  if (!here.rules.forward) return leaveAlone();
  if (isBehind) return set(earliestArrival);
  // [never-back] This clock is not behind the message's time, and a clock is never set back. Without the rule, it
  // adopts that time anyway.
  return here.rules["never-back"] ? leaveAlone() : set(earliestArrival);
}

/** Returns the shortest safe duration of a call, ε / (1 − κ), as measured by a crystal that may run fast. */
const safeCallDuration = ({ settings, nodes }: Run<PhysicalTypes>): number =>
  (Math.max(settings.apart, skewBound(settings, nodes.length)) * (1 + maxDriftRate(settings))) /
  (1 - maxDriftRate(settings));

function onRequest(before: Process, request: Request, here: Here): Process {
  const process = stampEvent(before, here);
  const { left } = process;
  if (request.type === "act") return { ...process, left: { ...left, events: left.events - 1 } };
  const stamp = here.now + process.ahead;
  const calls = { ...left, calls: left.calls - 1 };
  const calling = { to: request.to, since: here.now, stamp };
  // A call takes at least as long as the maximum skew between two clocks, ε / (1 − κ). Without the rule, it goes at
  // once.
  if (!here.rules.strong) {
    here.send(request.to, { type: "call", stamp });
    why.callsAtOnce(stamp, here);
    return { ...process, left: calls };
  }
  here.setTimer("call", safeCallDuration(here));
  why.delaysCall(safeCallDuration(here), here);
  return { ...process, left: calls, calling };
}

function onTimer(process: Process, timer: string, here: Here): Process {
  if (timer === "send") return sendTime(process, here);
  const { calling } = process;
  if (!calling) return process;
  const left = calling.since + safeCallDuration(here) - here.now;
  // The checker may fire a timer early, so trust the clock instead.
  if (left > 0) {
    here.setTimer("call", left);
    return process;
  }
  here.send(calling.to, { type: "call", stamp: calling.stamp });
  return { ...process, calling: null };
}

/** Receives a call, which causes an event but adjusts no clock. */
function receiveCall(process: Process, message: Message, from: NodeId, here: Here): Process {
  const after = stampEvent(process, here);
  why.answersCall(after, message, from, here);
  return after;
}

/** A crash clears the timers, so a restart also resumes a call that was waiting. */
function onStart({ left, calling }: Process, here: Here): void {
  if (left.messages > 0) here.setTimer("send", here.settings.every);
  if (calling) here.setTimer("call", 0);
}

/** Returns a clock's initial offset. The offsets are evenly spaced, with the first process furthest ahead. */
const initialOffset = (self: NodeId, { nodes, settings }: Run<PhysicalTypes>): number =>
  (settings.apart * (nodes.length - 1 - nodes.indexOf(self))) / (nodes.length - 1);

const initialProcess = (self: NodeId, config: Run<PhysicalTypes>): Process => {
  const { messages, events, calls } = config.settings;
  return {
    ahead: initialOffset(self, config),
    stamp: null,
    calling: null,
    left: { messages, events, calls },
    timeline: { latest: null, call: null, hasUnderstated: false, wasSetForward: false, violations: [] },
  };
};

const enabledRequests = (
  { left, calling }: Process,
  self: NodeId,
  { nodes }: Run<PhysicalTypes>,
): readonly Request[] => [
  ...(left.events > 0 ? [{ type: "act" } as const] : []),
  ...(left.calls > 0 && !calling ? nodes.filter((to) => to !== self).map((to) => ({ type: "call", to }) as const) : []),
];

export const handlers: Handlers<PhysicalTypes> = {
  init: initialProcess,
  onStart,
  requests: enabledRequests,
  onRequest,
  onTimer,
  onMessage: { time: synchronise, call: receiveCall },
};

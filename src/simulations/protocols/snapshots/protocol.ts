// Chandy and Lamport, “Distributed Snapshots” (ACM TOCS, 1985): the marker-sending and marker-receiving rules of §3.2,
// layered over the underlying computation.
import type { Handlers, NodeId } from "../lab-kit";
import { why } from "./reasons";
import {
  behaviourOf,
  type Config,
  type Here,
  inRound,
  type Message,
  type Process,
  type Request,
  type SnapshotTypes,
  stateAfterReceiving,
} from "./state";

const markerOf = ({ round }: Process): Message => ({ type: "Marker", ...(round !== undefined && { round }) });

/** Marker-sending rule: records the process's state. `done` lists the senders whose markers have already arrived. */
function record(process: Process, done: readonly NodeId[], here: Here): Process {
  why.records(done, here);
  const recorded: Process = {
    ...process,
    recorded: process.state,
    open: here.peers.filter((id) => !done.includes(id)),
  };
  if (!here.rules.markAtOnce) return { ...recorded, owed: here.peers };
  const outgoing = here.rules.markSender ? here.peers : recorded.open;
  // Having recorded its state, a process sends a marker on each outgoing channel, ahead of any further message. Without
  // the rule, it owes the markers, and may send them later.
  if (!here.rules.first) return { ...recorded, owed: here.peers };
  for (const to of outgoing) here.send(to, markerOf(process));
  return recorded;
}

/** Marker-receiving rule: the first marker makes a process record its state, and each closes its channel. */
function receiveMarker(process: Process, from: NodeId, here: Here): Process {
  if (process.recorded === null) return record(process, [from], here);
  // Under the proposal, one marker ends the recording of every channel.
  if (!here.rules.closeEach) {
    why.closesAll(process, from, here);
    return { ...process, open: [] };
  }
  why.closes(from, here);
  return { ...process, open: process.open.filter((id) => id !== from) };
}

/** Continues the underlying computation, recording the message if its channel is still open. */
function receiveMessage(process: Process, content: string, from: NodeId, here: Here): Process {
  const behaviour = behaviourOf(here.settings.system, here.self);
  const next = { ...process, state: stateAfterReceiving(behaviour, process.state, content) };
  if (!process.open.includes(from)) return next;
  why.catches(from, here);
  // The process has recorded its state, but this channel's marker has not arrived. The message was therefore in flight,
  // and is recorded as part of the channel's state.
  const underWay = [...process.underWay, { from, content }];
  return here.rules.underWay ? { ...next, underWay } : next;
}

export function requestsOf(
  { state, sent, recorded, owed }: Process,
  self: NodeId,
  { nodes, settings }: Config,
): readonly Request[] {
  const { sends, finishes } = behaviourOf(settings.system, self);
  const possible = sent < settings.sends ? sends.filter(({ from }) => from === state) : [];
  return [
    ...possible.flatMap(({ message }) =>
      nodes.filter((id) => id !== self).map((to) => ({ type: "send", to, content: message }) as const),
    ),
    ...(finishes?.from === state ? [{ type: "finish" } as const] : []),
    ...(recorded === null && nodes.indexOf(self) < settings.starters ? [{ type: "record" } as const] : []),
    ...owed.map((to) => ({ type: "mark", to }) as const),
  ];
}

export const handlers: Handlers<SnapshotTypes> = {
  // §2: a channel delivers messages in the order sent (first in, first out), instead of in any order.
  channels: ({ rules }) => (rules.order ? "fifo" : "any"),
  init: (self, { settings }) => ({
    state: behaviourOf(settings.system, self).initial,
    sent: 0,
    recorded: null,
    underWay: [],
    open: [],
    owed: [],
    traffic: [],
    startedAfter: null,
    recordedAfter: 0,
  }),
  requests: requestsOf,
  onRequest: (process, request, here) => {
    const { sends, finishes } = behaviourOf(here.settings.system, here.self);
    switch (request.type) {
      case "record":
        return record(process.recorded === null ? process : inRound(process, (process.round ?? 0) + 1), [], here);
      case "mark":
        here.send(request.to, markerOf(process));
        return { ...process, owed: process.owed.filter((id) => id !== request.to) };
      case "finish":
        return { ...process, state: finishes?.to ?? process.state };
      case "send": {
        const move = sends.find((one) => one.from === process.state && one.message === request.content);
        // A marker that is owed goes ahead of the next message on its channel.
        const isMarkerDue = here.rules.first && process.owed.includes(request.to);
        if (isMarkerDue) {
          here.send(request.to, markerOf(process));
          why.sendsOwedMarker(here);
        }
        here.send(request.to, { type: "Message", content: request.content });
        const owed = process.owed.filter((id) => !isMarkerDue || id !== request.to);
        return { ...process, owed, state: move?.to ?? process.state, sent: process.sent + 1 };
      }
    }
  },
  onMessage: {
    Marker: (process, { round = 0 }, from, here) => receiveMarker(inRound(process, round), from, here),
    Message: (process, { content }, from, here) => receiveMessage(process, content, from, here),
  },
};

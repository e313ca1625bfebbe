// Computes what the lanes above a dragged event show: the messages between nodes, and each node's phases.
// Every place is in the units of the event's track.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Recording } from "#simulator/kernel/recording";
import type { Packet } from "#simulator/kernel/world";
import { messageLabel } from "#simulator/views/diagram/message-label";
import { applyVocabulary } from "#simulator/views/presenter";
import { diagramSourceOf } from "../story/diagram-of-run";
import { flightsAt } from "../moves/flights";
import { type EventTrack, type Handled, packetOf, startingPosition } from "./handle";
import { type HandledRun, runAt } from "./handled-run";
import type { Outcome } from "./outcomes";

export interface LaneMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
  readonly sentAt: number;
  /** The place at which it arrives, or would have arrived. */
  readonly dueAt: number;
  /** The fraction of its path that it travels before being lost. Undefined if it arrives. */
  readonly lostAfter: number | undefined;
  readonly isDragged: boolean;
}

/** A phase lasts until the next one begins. Unnamed phases are not drawn. */
export interface LanePhase {
  readonly at: number;
  readonly name: string | undefined;
  readonly tone: Outcome["tone"] | "down";
}

export interface Lanes {
  readonly rows: readonly { readonly node: NodeId; readonly name: string; readonly phases: readonly LanePhase[] }[];
  readonly messages: readonly LaneMessage[];
}

const LANES_MAX = 5;
/** How far a lost message travels on a scripted track, which has no time for the loss. */
const LOST_AFTER = 0.6;

function removedBy({ worlds }: Recording, step: number): readonly number[] {
  const remaining = new Set(worlds[step + 1]?.packets.map(({ id }) => id));
  return (worlds[step]?.packets ?? []).map(({ id }) => id).filter((id) => !remaining.has(id));
}

/** Returns the messages that arrive or are lost, excluding heartbeats and retries. */
function messagesOf(played: HandledRun, track: EventTrack): readonly LaneMessage[] {
  const { lab, run, places } = played;
  const dragged = packetOf(track.event, run);
  const { picture } = diagramSourceOf({ ...played, cursor: played.to });
  const isQuiet = ({ message, from, to, id }: Packet<unknown>): boolean =>
    typeof picture === "object" && picture.message?.(message, from, to, id)?.quiet === true;
  // A message may also vanish as a side effect of another step, such as its sender's crash.
  const ends = new Map(run.events.flatMap((event) => removedBy(run, event.index).map((id) => [id, event] as const)));
  return run.events.flatMap(({ sent, index }) =>
    (sent.length > 0 ? flightsAt(run, index + 1) : []).flatMap(({ packet, due, isRoutine }): LaneMessage | [] => {
      const isDragged = packet.id === dragged?.id;
      const isNew = sent.some(({ id }) => id === packet.id) && packet.from !== packet.to;
      if (!isNew || (!isDragged && (isRoutine || isQuiet(packet)))) return [];
      const end = ends.get(packet.id);
      const sentAt = places[index] ?? 0;
      const endsAt = places[end?.index ?? index] ?? sentAt;
      const text = applyVocabulary(messageLabel(packet, lab.presenter), lab.presenter);
      const message = { from: packet.from, to: packet.to, text, sentAt, isDragged };
      const isReceiverUp = (end ? run.worlds[end.index] : run.last)?.nodes[packet.to]?.up === true;
      if (end?.action.type === "deliver" && end.action.packet === packet.id)
        return { ...message, dueAt: endsAt, lostAfter: isReceiverUp ? undefined : 1 };
      if (!end && isReceiverUp) return [];
      if (track.line !== undefined) return { ...message, dueAt: endsAt + 1, lostAfter: end ? LOST_AFTER : 1 };
      return { ...message, dueAt: due, lostAfter: end && endsAt < due ? (endsAt - sentAt) / (due - sentAt) : 1 };
    }),
  );
}

function phasesOf({ run, lab, places }: HandledRun, node: NodeId): readonly LanePhase[] {
  const phases = run.events.flatMap(({ index, node: actor }): LanePhase | [] => {
    const { up, paused, state } = run.worlds[index + 1]?.nodes[node] ?? {};
    const at = places[index] ?? 0;
    if (actor !== node && index > 0) return [];
    if (!up || paused) return { at, name: up ? "paused" : "down", tone: "down" };
    const phase = lab.ending?.phase(state, node);
    return { at, name: phase && applyVocabulary(phase.name, lab.presenter), tone: phase?.tone ?? "good" };
  });
  return phases.filter(({ name }, nth) => name !== phases[nth - 1]?.name);
}

/**
 * Chooses which nodes get a lane. Every position uses the same nodes: the busiest when the event is at its last
 * stop. The event's own node goes in the middle.
 */
export function laneNodesOf(handled: Handled, track: EventTrack): readonly NodeId[] {
  const latest = startingPosition(handled).with(handled.tracks.indexOf(track), track.stops.at(-1) ?? track.start);
  const played = runAt(handled, latest);
  const messages = messagesOf(played, track).filter(({ sentAt }) => sentAt <= Number(track.stops.at(-1)));
  const traffic = (node: NodeId): number => messages.filter(({ from, to }) => from === node || to === node).length;
  const candidates = played.run.model.nodes.filter((node) => node !== track.event.node && traffic(node) > 0);
  const busiest = candidates.toSorted((a, b) => traffic(b) - traffic(a)).slice(0, LANES_MAX - 1);
  const others = candidates.filter((node) => busiest.includes(node));
  return others.toSpliced(Math.ceil(others.length / 2), 0, track.event.node);
}

export const lanesOf = (played: HandledRun, track: EventTrack, nodes: readonly NodeId[]): Lanes => ({
  rows: nodes.map((node) => ({ node, name: played.lab.presenter.word(node), phases: phasesOf(played, node) })),
  messages: messagesOf(played, track).filter(({ from, to }) => nodes.includes(from) && nodes.includes(to)),
});

// Reduces a recording to what a referee may see.
import { mapValues } from "#base/maps";
import { emptyHistory, historyEvents } from "#simulator/kernel/client-history";
import { perfectClock, readClock } from "#simulator/kernel/clocks";
import type { Recording } from "#simulator/kernel/recording";
import type { AnyRun } from "./referee";

type AnyStep = AnyRun["steps"][number];

function momentsOf({ worlds, schedules, model }: Recording): AnyRun["moments"] {
  return worlds.map(({ nodes, packets, timers }, index) => {
    const { now, clocks } = schedules[index]!;
    return {
      at: now,
      clock: (node) => readClock(clocks[node] ?? perfectClock, now),
      states: mapValues(nodes, ({ state }) => state),
      up: model.nodes.filter((node) => nodes[node]!.up),
      inFlight: packets,
      timers,
    };
  });
}

function stepsOf({ events, worlds }: Recording): readonly AnyStep[] {
  const origins = new Map<number, AnyStep | undefined>();
  return events.flatMap(({ index, action, node, clock = 0, packet, sent, recorded = [] }) => {
    const origin = packet && origins.get(packet.id);
    const step: AnyStep | undefined =
      node === undefined
        ? undefined
        : {
            index,
            kind: action.type,
            node,
            clock,
            before: worlds[index]!.nodes[node]!.state,
            after: worlds[index + 1]!.nodes[node]!.state,
            request: action.type === "input" ? action.input : undefined,
            received: packet?.message,
            from: packet?.from,
            origin,
            sent,
            clientEvents: recorded,
          };
    // A duplicate has the origin of its original.
    for (const { id } of sent) origins.set(id, step ?? origin);
    return step ?? [];
  });
}

/** Returns a function that gives the run up to any number of steps. */
export function observe(recording: Recording): (length: number) => AnyRun {
  const moments = momentsOf(recording);
  const allSteps = stepsOf(recording);
  const { nodes } = recording.model;
  const initial = moments[0]!.states;
  return (length) => {
    const steps = allSteps.filter(({ index }) => index < length);
    const changes = steps.filter(({ before, after }) => after !== before);
    return {
      nodes,
      initial,
      moments: moments.slice(0, length + 1),
      steps,
      everHeld: [
        ...nodes.map((node) => ({ node, state: initial[node] })),
        ...changes.map(({ node, after }) => ({ node, state: after })),
      ],
      clientEvents: historyEvents(recording.worlds[length]!.history ?? emptyHistory),
    };
  };
}

// Ready-made metrics for any message-passing protocol. They are documented in `contract-measure.ts`.
import type { Measure, MeasureOptions, NodeId, Run, Types, World } from "../contract/contract";

export const timeUntil = <T extends Types>(
  title: string,
  holds: (world: World<T>, run: Run<T>) => boolean,
  options: MeasureOptions<T> = {},
): Measure<T> => ({
  title,
  unit: "ms",
  ...options,
  track: (run) => {
    let since: number | undefined;
    return (world, step) => (since ??= holds(world, run) ? (step?.at ?? 0) : undefined);
  },
});

export const messagesSent = <T extends Types>(title: string, options: MeasureOptions<T> = {}): Measure<T> => ({
  title,
  unit: "messages",
  ...options,
  track: () => {
    let sent = 0;
    return (_, step) => (sent += step?.sent.length ?? 0);
  },
});

export const messageDelays = <T extends Types>(
  title: string,
  isDone: (state: T["state"]) => boolean,
  options: MeasureOptions<T> = {},
): Measure<T> => ({
  title,
  unit: "delays",
  ...options,
  track: () => {
    /** The length of the longest causal chain of messages that leads to each node, and to each message. */
    const nodeDepths = new Map<NodeId, number>();
    const messageDepths = new Map<number, number>();
    const doneAt = new Map<NodeId, number>();
    return ({ states, down, stateOf }, step) => {
      if (step) {
        const { node, envelope, sent } = step;
        const carried = envelope === undefined ? 0 : (messageDepths.get(envelope.id) ?? 0);
        // A duplicate, which no node sends, inherits the depth of its original.
        const depth = node === undefined ? carried : Math.max(nodeDepths.get(node) ?? 0, envelope ? carried + 1 : 0);
        for (const { id } of sent) messageDepths.set(id, depth);
        if (node !== undefined) nodeDepths.set(node, depth);
        if (node !== undefined && !doneAt.has(node) && isDone(stateOf(node))) doneAt.set(node, depth);
      }
      const isFinished = Object.entries(states).every(([node, state]) => down.includes(node) || isDone(state));
      return isFinished && doneAt.size > 0 ? Math.max(...doneAt.values()) : undefined;
    };
  },
});

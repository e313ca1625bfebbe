// The cost of a command, in latency and messages.
import { type Measure, messagesSent, sum } from "../lab-kit";
import { type EPaxos, fastQuorum, type Replica } from "./state";

const isOwn = (name: string, node: string): boolean => name.startsWith(node);
const mean = (all: readonly number[]): number | undefined => (all.length === 0 ? undefined : sum(all) / all.length);

/** Measures the mean time from a request until `soFar` lists the command at its leader. */
const meanLatency = (
  metadata: Omit<Measure<EPaxos>, "unit" | "track">,
  soFar: (replica: Replica) => readonly string[],
): Measure<EPaxos> => ({
  ...metadata,
  unit: "ms",
  track: () => {
    /** Each command's request time, or undefined once it has been counted. */
    const requestedAt = new Map<string, number | undefined>();
    const latencies: number[] = [];
    return (_, step) => {
      const { node, at } = step ?? {};
      const state = step?.states[node ?? ""];
      if (node !== undefined && at !== undefined && state) {
        for (const { name } of state.log) if (isOwn(name, node) && !requestedAt.has(name)) requestedAt.set(name, at);
        for (const name of soFar(state)) {
          const since = isOwn(name, node) ? requestedAt.get(name) : undefined;
          if (since === undefined) continue;
          latencies.push(at - since);
          requestedAt.set(name, undefined);
        }
      }
      return mean(latencies);
    };
  },
});

export const measures: Readonly<Record<string, Measure<EPaxos>>> = {
  latency: meanLatency(
    {
      title: "Mean time from request to commit",
      paper: {
        figure: "85, 85 and 90 ms with three replicas: a round trip to the nearest",
        source: "§7.2, Figure 4",
        value: ({ nodes }) => (nodes.length === 3 ? (85 + 85 + 90) / 3 : undefined),
        differs: "The paper's 2013 latencies were higher than the 2018 measurements used here.",
      },
    },
    ({ log }) => log.flatMap(({ name, status }) => (status === "committed" ? [name] : [])),
  ),
  executed: meanLatency({ title: "Mean time from request to execution" }, ({ done }) => done),
  fast: {
    title: "Commands committed after one round trip",
    unit: "%",
    track: () => {
      const committed = new Set<string>();
      const voted = new Set<string>();
      return (_, step) => {
        const { node, sent = [] } = step ?? {};
        for (const {
          message: { type, name },
        } of sent) {
          if (type === "Accept") voted.add(name);
          if (type === "Commit" && isOwn(name, node ?? "")) committed.add(name);
        }
        return mean([...committed].map((name) => (voted.has(name) ? 0 : 100)));
      };
    },
  },
  messages: messagesSent("Messages sent", {
    paper: {
      figure: "for one command 2(q − 1) + N − 1, with a fast quorum of q among N replicas",
      source: "§4.3.1",
      value: ({ nodes, settings: { commands, leaders, quorum } }) =>
        commands === 1 && leaders === 1 ? 2 * (fastQuorum(nodes.length, quorum) - 1) + nodes.length - 1 : undefined,
    },
  }),
};

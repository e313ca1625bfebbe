// Chandy and Lamport, §3 and §4.
import type { SnapshotTypes } from "#simulations/protocols/snapshots/state";
import type { Referees, RunOf } from "../../referees/referee";
import { combinations, same, sentOfType } from "../../referees/relations";

type Fields = "state" | "recorded" | "underWay" | "open" | "round";
type Run = RunOf<SnapshotTypes, Fields>;

const isToken = (item: string | null): boolean => item === "token" || item === "task" || item === "finished";

/** Returns each complete snapshot, as the step that finished each process's part and the index of the last. */
function completeSnapshots({ nodes, steps }: Run) {
  const finished = steps.filter(({ after }) => after.recorded !== null && after.open.length === 0);
  return [...new Set(finished.map(({ after }) => after.round))].flatMap((round) => {
    const parts = nodes.flatMap(
      (node) => finished.find((step) => step.node === node && step.after.round === round) ?? [],
    );
    return parts.length < nodes.length ? [] : [{ parts, end: Math.max(...parts.map(({ index }) => index)) }];
  });
}

/**
 * Returns what a process had sent and received each time that it was in `state`, before the step `end`, and the step
 * that ended each such stay.
 */
function prefixesEndingIn({ steps, initial }: Run, node: string, state: string | null, end: number) {
  let prefix = { node, until: end, state: initial[node]!.state, sent: [] as string[], received: [] as string[] };
  const prefixes = [prefix];

  for (const step of steps.filter((one) => one.node === node && one.index < end)) {
    const sent = sentOfType([step], "Message").map(({ to, message }) => `${node} ${to} ${message.content}`);
    const received = step.received?.type === "Message" ? [`${step.from} ${node} ${step.received.content}`] : [];
    if (sent.length + received.length === 0 && step.after.state === prefix.state) continue;
    prefix.until = step.index;
    prefix = {
      node,
      until: end,
      state: step.after.state,
      sent: [...prefix.sent, ...sent],
      received: [...prefix.received, ...received],
    };
    prefixes.push(prefix);
  }
  return prefixes.filter((one) => one.state === state);
}

export const snapshots: Referees<SnapshotTypes, Fields> = {
  // A task is a token that a process can also finish.
  total: (run) =>
    Object.values(run.initial).some(({ state }) => isToken(state)) &&
    completeSnapshots(run).some(({ parts }) => {
      const items = parts.flatMap(({ after }) => [after.recorded, ...after.underWay.map(({ content }) => content)]);
      return items.filter(isToken).length !== 1;
    }),
  // Theorem 1: the snapshot is a global state of some reordering of the run's own events, after the snapshot began.
  consistent: (run) =>
    completeSnapshots(run).some(({ parts, end }) => {
      const channels = parts.flatMap(({ node, after }) =>
        after.underWay.map(({ from, content }) => `${from} ${node} ${content}`),
      );
      const start = run.steps.find(
        ({ request, after }) => request?.type === "record" && after.round === parts[0]!.after.round,
      )!;
      return !combinations(parts.map(({ node, after }) => prefixesEndingIn(run, node, after.recorded, end))).some(
        (cut) =>
          cut.every(({ until }) => until > start.index) &&
          same(
            cut.flatMap(({ sent }) => sent).sort(),
            [...cut.flatMap(({ received }) => received), ...channels].sort(),
          ),
      );
    }),
};

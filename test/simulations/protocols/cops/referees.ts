// COPS, §3. Causality comes from what clients read and wrote, not from the dependencies that they attach.
import type { CopsTypes, Dependency } from "#simulations/protocols/cops/state";
import type { Referees, RunOf } from "../../referees/referee";
import { same, somePair } from "../../referees/relations";

type Fields = "entries" | "operation" | "results";
type Run = RunOf<CopsTypes, Fields>;

/** Maps each version to the versions that causally precede it. */
function causalPasts({ steps }: Run): ReadonlyMap<number, readonly Dependency[]> {
  const pasts = new Map<number, readonly Dependency[]>();
  const contexts = new Map<string, readonly Dependency[]>();
  for (const { node, from, received, before, after, sent } of steps) {
    const created = received?.type === "Put" && after.entries.length > before.entries.length;
    for (const { message } of created ? sent : [])
      if (message.type === "Stored") pasts.set(message.entry.version, contexts.get(from!) ?? []);
    if (!before.operation || after.operation) continue;
    const seen = received?.type === "Stored" ? [received.entry] : after.results;
    const learnt = seen.flatMap((one) => [one, ...(pasts.get(one.version) ?? [])]);
    contexts.set(node, [...new Set([...(contexts.get(node) ?? []), ...learnt])]);
  }
  return pasts;
}

/** Returns the version of each key that a datacentre shows. */
const shown = (states: Run["initial"], datacentre: "W" | "E"): ReadonlyMap<string, number> =>
  new Map(
    [1, 2].flatMap((n) => states[`${datacentre}${n}`]!.entries.map(({ key, version }) => [key, version] as const)),
  );

export const cops: Referees<CopsTypes, Fields> = {
  // A client reads a key's initial value, although it has read a write that depends on a later one.
  observed: (run) => {
    const pasts = causalPasts(run);
    const gets = run.steps.filter(({ before, after }) => before.operation?.type === "get" && !after.operation);
    return somePair(
      gets,
      (first, later) =>
        first.node === later.node &&
        first.index < later.index &&
        first.after.results
          .flatMap(({ version }) => pasts.get(version) ?? [])
          .some(
            (cause) =>
              cause.version > 0 && later.after.results.some(({ key, version }) => key === cause.key && version === 0),
          ),
    );
  },
  causal: (run) => {
    const pasts = causalPasts(run);
    return run.moments.some(({ states }) =>
      [shown(states, "W"), shown(states, "E")].some((versions) =>
        [...versions.values()].some((one) =>
          pasts.get(one)?.some(({ key, version }) => (versions.get(key) ?? 0) < version),
        ),
      ),
    );
  },
  convergent: ({ moments }) =>
    moments.some(({ states }) => {
      const stored = (nodes: readonly string[]) =>
        nodes.flatMap((node) => states[node]!.entries.map(({ version }) => version)).sort();
      return (
        same(stored(["W1", "W2"]), stored(["E1", "E2"])) &&
        !same([...shown(states, "W")].sort(), [...shown(states, "E")].sort())
      );
    }),
  snapshot: (run) => {
    const pasts = causalPasts(run);
    const gets = run.steps.filter(({ before, after }) => before.operation?.type === "get" && !after.operation);
    return gets.some(({ after }) =>
      somePair(after.results, (a, b) =>
        (pasts.get(a.version) ?? []).some(({ key, version }) => key === b.key && version > b.version),
      ),
    );
  },
};

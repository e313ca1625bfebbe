// Detects when a search bound, such as the highest term, changes what a protocol does. Every handler also runs with the
// bound lifted; if the two results differ, the node is marked for the rest of the run.
import { deepEqual } from "#simulator/kernel/canonical";
import type { Choose } from "#simulator/kernel/model";
import { nodeViewProperty, type NetworkModel } from "#simulator/kernel/network";
import type { NodeId, Protocol, HandlerResult } from "#simulator/kernel/protocol";

const boundKey = "$bound";
type Marked = { readonly [boundKey]?: string };

/** The id of the `always` property that is false once this bound has been reached. */
export const boundPropertyId = (bound: string): string => `${boundKey} ${bound}`;

/**
 * Adds a `boundPropertyId` for each bound. `lifted` maps the id of a bound to the same model with that bound lifted.
 */
export function trackBounds<S, M, I>(
  model: NetworkModel<S, M, I>,
  lifted: ReadonlyMap<string, NetworkModel<S, M, I>>,
): NetworkModel<S, M, I> {
  if (lifted.size === 0) return model;
  const { protocol, init } = model;
  const firstBound = (differs: (other: NetworkModel<S, M, I>) => boolean): string | undefined =>
    [...lifted].find(([, other]) => differs(other))?.[0];
  const on: Protocol<S, M, I>["on"] = (state, event, env) => {
    const [pick, replay] = recordChoices(env.pick);
    const reaction = protocol.on(state, event, { ...env, pick });
    const bound =
      (state as Marked)[boundKey] ??
      firstBound((other) => !sameReaction(reaction, other.protocol.on(state, event, { ...env, pick: replay() })));
    const [after, ...effects] = reaction;
    return [withBoundMark(after, bound), ...effects];
  };
  const boundAt = (state: S, node: NodeId, up: boolean): string | undefined =>
    (state as Marked)[boundKey] ??
    firstBound((other) => up && !deepEqual(protocol.inputs(state, node), other.protocol.inputs(state, node)));
  const view = (state: S, node: NodeId, up: boolean): string => boundAt(state, node, up) ?? "";
  const properties = [...lifted.keys()].map((bound) =>
    nodeViewProperty<S, M, string>(view, {
      id: boundPropertyId(bound),
      title: bound,
      kind: "always",
      holds: (reached) => !reached.includes(bound),
    }),
  );
  const atStart = firstBound((other) => !deepEqual(init, other.init));
  const nodes = Object.entries(init.nodes).map(([id, node]) => [
    id,
    { ...node, state: withBoundMark(node.state, atStart) },
  ]);
  return {
    ...model,
    init: { ...init, nodes: Object.fromEntries(nodes) },
    protocol: { ...protocol, on },
    properties: [...model.properties, ...properties],
  };
}

const withBoundMark = <S>(state: S, bound: string | undefined): S =>
  bound === undefined ? state : { ...state, [boundKey]: bound };

export function sameReaction<S, M>(one: HandlerResult<S, M>, other: HandlerResult<S, M>): boolean {
  const observable = ([state, ...effects]: HandlerResult<S, M>) => [
    state,
    effects.filter(({ type }) => type !== "explain" && type !== "cite"),
  ];
  return deepEqual(observable(one), observable(other));
}

/** Returns a chooser that records its choices, and a factory for choosers that repeat them. */
export function recordChoices(pick: Choose): readonly [Choose, () => Choose] {
  const indices: number[] = [];
  const record: Choose = (from, weights) => {
    const chosen = pick(from, weights);
    indices.push(from.indexOf(chosen));
    return chosen;
  };
  const replay = (): Choose => {
    let next = 0;
    return (from) => from[Math.min(indices[next++] ?? 0, from.length - 1)] as never;
  };
  return [record, replay];
}

// A naive explorer that stores whole worlds as JSON, used as an oracle for the optimised one.
import { canonicalJson } from "#simulator/kernel/canonical";
import { enumerateChoices } from "#simulator/checker/encoding/enumerate-choices";
import { historyEvents, emptyHistory } from "#simulator/kernel/client-history";
import type { NetworkModel } from "#simulator/kernel/network";
import type { World } from "#simulator/kernel/world";

/**
 * Canonicalises a history as each client's events, each with the number of preceding events of the other type
 * (responses before a call, calls before a response). This preserves the real-time order of operations.
 */
const historyKey = ({ history = emptyHistory }: Pick<World<unknown, unknown>, "history">): unknown => {
  const events = historyEvents(history);
  const placed = events.map(
    (event, at) => [event, events.slice(0, at).filter(({ type }) => type !== event.type).length] as const,
  );
  return placed.sort(([one], [other]) => (one.client < other.client ? -1 : one.client > other.client ? 1 : 0));
};

/**
 * Returns a world's canonical key. It ignores packet and timer ids, the order of cuts and, unless channels are FIFO,
 * the order of messages.
 */
export const key = <S, M>(
  { nodes, packets, timers, cuts, budget, history = emptyHistory }: World<S, M>,
  fifo: boolean,
): string =>
  canonicalJson([
    nodes,
    fifo
      ? Object.keys(nodes).flatMap((from) =>
          Object.keys(nodes).map((to) => [
            from,
            to,
            packets.filter((packet) => packet.from === from && packet.to === to).map(({ message }) => message),
          ]),
        )
      : packets.map(({ from, to, message }) => canonicalJson([from, to, message])).sort(),
    timers.map(({ node, timer, after }) => canonicalJson([node, timer, after])).sort(),
    cuts.map(({ link, oneWayFrom }) => [...link, oneWayFrom].join()).sort(),
    budget,
    historyKey({ history }),
  ]);

export function exploreSlowly<S, M, I>(model: NetworkModel<S, M, I>) {
  const fifo = model.channels === "fifo";
  const seen = new Set([key(model.init, fifo)]);
  const first = new Map<string, number>();
  const judge = (world: World<S, M>, distance: number): void => {
    for (const { id, kind, holds } of model.properties) {
      if (!first.has(id) && holds(world) === (kind === "reachable")) first.set(id, distance);
    }
  };
  judge(model.init, 0);
  let level: readonly World<S, M>[] = [model.init];
  let depth: number = 1;
  for (;;) {
    const next: World<S, M>[] = [];
    for (const world of level)
      for (const action of model.enabled(world)) {
        for (const { result } of enumerateChoices((pick) => model.next(world, action, pick, 0))) {
          if (seen.size === seen.add(key(result, fifo)).size) continue;
          judge(result, depth);
          next.push(result);
        }
      }
    if (next.length === 0) return { states: seen.size, depth, first };
    level = next;
    depth = depth + 1;
  }
}

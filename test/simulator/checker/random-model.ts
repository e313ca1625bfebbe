// Generates small table-driven protocols that together cover every kind of event, effect, fault and choice.
import type { ClientEvent } from "#simulator/kernel/client-history";
import { keyedRandom, randomPurpose } from "#simulator/kernel/random";
import { nodeViewProperty, clientHistoryProperty, networkModel, type NetworkModel } from "#simulator/kernel/network";
import type { FaultBudget } from "#simulator/kernel/world";
import type { Effect, Protocol } from "#simulator/kernel/protocol";

type Counter = number;
type Word = string;

export function randomModel(seed: number): NetworkModel<Counter, Word, Word> {
  let drawn = 0;
  const below = (size: number): number => Math.floor(keyedRandom(seed, randomPurpose.pick, 0, drawn++) * size);
  const nodes = ["A", "B", "C"].slice(0, 2 + below(2));
  const top = 2 + below(2);
  const words = ["x", "y"].slice(0, 1 + below(2));
  const table = new Map<
    string,
    readonly [Counter, readonly (readonly [kind: number, word: string, to: number])[], boolean]
  >();
  const entry = (state: Counter, event: string) => {
    const key = `${state} ${event}`;
    let known = table.get(key);
    if (!known) {
      // Counters never decrease and effects occur only when a counter grows, so every model is finite.
      const grows = below(3) > 0 && state < top;
      const effects = grows
        ? Array.from({ length: below(3) }, () => [below(4), words[below(words.length)] ?? "x", below(3)] as const)
        : [];
      table.set(key, (known = [grows ? state + 1 : state, effects, below(4) === 0]));
    }
    return known;
  };
  const protocol: Protocol<Counter, Word, Word> = {
    init: () => 0,
    inputs: (state) => (state < 1 ? ["go"] : []),
    on: (state, event, { peers, pick }) => {
      if (event.type === "start") return [state];
      const [next, effects, chooses] = entry(state, event.type === "message" ? event.message : event.type);
      const out = effects.map(([kind, word, to]): Effect<Word> => {
        if (kind === 2) return { type: "setTimer", timer: word, after: [1, 2] };
        if (kind === 3) return { type: "clearTimer", timer: word };
        return { type: "send", to: (chooses ? pick(peers) : peers[to % peers.length]) ?? "A", message: word };
      });
      return [next, ...out];
    },
    ...(below(2) === 0 && { recover: (before: Counter) => Math.max(0, before - 1) }),
    ...(seed % 3 === 0 && { detected: (self) => (self === "A" ? [] : [{ type: "send", to: "A", message: "x" }]) }),
  };
  const budget: Partial<FaultBudget> = {
    crash: below(2),
    drop: below(2),
    duplicate: below(2),
    cut: below(5) === 0 ? 1 : 0,
  };
  const limit = 1 + below(top * nodes.length);
  const sum = (views: readonly number[]): number => views.reduce((total, view) => total + view, 0);
  const claim = nodeViewProperty<Counter, Word, number>((state) => state, {
    id: "low",
    title: "low",
    kind: "always",
    holds: (views) => sum(views) < limit,
  });
  return networkModel({
    protocol,
    nodes,
    budget,
    channels: below(3) === 0 ? "fifo" : "any",
    properties: [
      claim,
      {
        id: "busy",
        title: "busy",
        kind: "reachable",
        holds: ({ packets, timers }) => packets.length + timers.length >= 3,
      },
    ],
  });
}

/**
 * Like `randomModel`, but records a client history: an input is a call, and any other event that raises the node's
 * counter is the response.
 */
export function recordingModel(seed: number): NetworkModel<Counter, Word, Word> {
  const {
    protocol,
    nodes,
    channels,
    init: { budget },
    properties,
  } = randomModel(seed);
  const called = (client: string): ClientEvent => ({ type: "call", client, object: "", kind: "read", input: null });
  const on: typeof protocol.on = (state, event, env) => {
    const [next, ...effects] = protocol.on(state, event, env);
    const answered: ClientEvent = { type: "answer", client: env.self, output: next };
    const told = event.type === "input" ? called(env.self) : next > state ? answered : undefined;
    return [next, ...effects, ...(told ? [{ type: "record", event: told } as const] : [])];
  };
  /** True if no client calls after another client has received a response. */
  const isApart = (events: readonly ClientEvent[]): boolean =>
    !events.some(
      ({ type, client }, at) =>
        type === "call" && events.slice(0, at).some((before) => before.type === "answer" && before.client !== client),
    );
  return networkModel({
    protocol: { ...protocol, on },
    nodes,
    channels,
    budget,
    properties: [...properties, clientHistoryProperty({ id: "apart", title: "apart", kind: "always" }, isApart)],
  });
}

// A sharded store at rest: every key has exactly one home, and that is where the router sends its requests.
import { ownerOf } from "#simulations/protocols/shards/hashing";
import { allKeys, type ShardTypes } from "#simulations/protocols/shards/state";
import type { Referees } from "../../referees/referee";
import { same } from "../../referees/relations";

export const shards: Referees<ShardTypes, "keys" | "count" | "isLoaded" | "lookup"> = {
  found: ({ steps }) =>
    steps.some(
      ({ received, before, after }) =>
        received?.type === "Get" && after.lookup?.isFound !== before.keys.includes(received.key),
    ),
  placed: ({ nodes, moments, steps }) =>
    moments.some(({ states, inFlight }) => {
      const { count, isLoaded } = states["Router"]!;
      if (inFlight.length > 0 || !isLoaded) return false;
      const isOnlyAt = (key: string, server: string): boolean =>
        same(
          nodes.filter((node) => states[node]!.keys.includes(key)),
          [server],
        );
      const lookups = steps.flatMap(({ node, after, sent }) =>
        node === "Router" && after.count === count ? sent : [],
      );
      // A run does not reveal the partitioning scheme, so either may explain it.
      return (
        lookups.some(({ to, message }) => message.type === "Get" && !isOnlyAt(message.key, to)) ||
        (["modulo", "ring"] as const).every((mode) => allKeys.some((key) => !isOnlyAt(key, ownerOf(key, count, mode))))
      );
    }),
};

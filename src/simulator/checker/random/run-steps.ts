// The steps of random runs, and how a step is matched in another run whose messages differ, for example in their
// ballots.
import type { NodeId } from "#simulator/kernel/protocol";
import type { NetAction, World } from "#simulator/kernel/world";
import type { LocalAction, SearchAction } from "../encoding/node-states";

/** A step of a run. "wait" advances to the next of the model's times. */
export type RandomAction<I> = NetAction<I> | { readonly type: "wait"; readonly until: number };

/** A request that a node would accept now. */
export interface EnabledRequest<I> {
  readonly node: NodeId;
  readonly input: I;
  readonly type: string;
}

/** The steps of a run, with messages and timers identified by content. */
export type SearchPath<M, I> = readonly SearchAction<M, I>[];

/**
 * Adapts a delivery, drop or duplication to this world by applying it to the newest message of the same type on the
 * same channel (older ones are often stale). Returns undefined if there is no such message, or if the action involves
 * none.
 */
export function similarMessageAction<S, M, I>(
  { packets }: World<S, M>,
  action: LocalAction<M, I>,
): NetAction<I> | undefined {
  if (!("envelope" in action)) return undefined;
  const { from, to, message } = action.envelope;
  const packet = packets.findLast(
    (other) => other.from === from && other.to === to && payloadType(other.message) === payloadType(message),
  );
  return packet && { type: action.type, packet: packet.id };
}

/** Returns the `type` of a message or request, or "" if it has none. */
export const payloadType = (content: unknown): string =>
  typeof content === "object" && content !== null && "type" in content ? String(content.type) : "";

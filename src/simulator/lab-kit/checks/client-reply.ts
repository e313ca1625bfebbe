// The shortest counterexample often ends before any client has had a reply, although it is the reply that makes the
// failure matter: an acknowledged write is lost. This adds the few deliveries that acknowledge a request on the way.
import type { SearchAction } from "#simulator/checker/encoding/node-states";
import { replayPath, resolveSearchAction } from "#simulator/checker/search/replay-path";
import { deepEqual } from "#simulator/kernel/canonical";
import { historyEvents } from "#simulator/kernel/client-history";
import type { Recording } from "#simulator/kernel/recording";
import { isDeliverable, type Packet } from "#simulator/kernel/world";

type Path = readonly SearchAction<unknown, unknown>[];

/** Enough for a request to a replica, its acknowledgement and the reply to the client. */
const DELIVERIES_MAX = 3;

const hasReply = ({ history }: Recording): boolean => historyEvents(history).some(({ type }) => type === "answer");

const deliveryOf = ({ from, to, message }: Packet<unknown>): Path[number] => ({
  action: { type: "deliver", envelope: { from, to, message }, nth: 0 },
  picks: [],
});

/** Yields each chain of deliveries, starting with a message that the last step sent, that ends in a reply. */
function* replyChains(run: Recording, deliveriesMax: number): Generator<Path> {
  if (deliveriesMax === 0) return;
  for (const packet of run.events.at(-1)?.sent ?? []) {
    if (!isDeliverable(run.last, packet, run.model.channels)) continue;
    const delivery = deliveryOf(packet);
    const next = replayPath(run.fork(run.length), [delivery]);
    if (hasReply(next)) yield [delivery];
    else for (const rest of replyChains(next, deliveriesMax - 1)) yield [delivery, ...rest];
  }
}

/** Returns whether the path can be replayed, and first violates the property with its last step. */
function endsInViolation(run: Recording, path: Path, property: string): boolean {
  for (const step of path) {
    if (step.action.type === "wait" || !resolveSearchAction(run.last, step.action)) return false;
    replayPath(run, [step]);
  }
  return run.violations().some((one) => one.property === property && one.step === run.length);
}

/** Returns the counterexample with a client's reply in it, or unchanged if it has one or none fits. */
export function withClientReply(run: Recording, path: Path, property: string): Path {
  // With search times, an added step would need a time of its own.
  if (run.model.times || run.history.length === 0 || hasReply(run)) return path;
  for (let length = 1; length < path.length; length++)
    for (const chain of replyChains(run.fork(length), DELIVERIES_MAX)) {
      // Some of these deliveries may only have been brought forward.
      const later = path.slice(length).filter(({ action }) => !chain.some((one) => deepEqual(one.action, action)));
      const rest = [...chain, ...later];
      if (endsInViolation(run.fork(length), rest, property)) return [...path.slice(0, length), ...rest];
    }
  return path;
}

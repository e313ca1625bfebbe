// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { World } from "#simulator/kernel/world";
import { groupOf, holdsLease, type Message, type SpannerReplica } from "#simulations/protocols/spanner/state";
import { liveStates, recovery } from "../../recovery/recovery";

/** Whether no live replica has work in progress, and the leaders agree on every transaction that spans both groups. */
export function isSettled(world: World<SpannerReplica, Message>): boolean {
  const leaders = Object.entries(world.nodes).filter(([id, { up, state }]) => up && holdsLease(state, id));
  const shared = leaders.map(([id, { state }]) =>
    state.log.entries
      .filter(({ coordinator, participant }) => participant !== null || groupOf(coordinator) !== groupOf(id))
      .map((entry) => `${entry.id} at ${entry.at}`)
      .join(),
  );
  return (
    liveStates(world).every(
      ({ task, holder, queue, open, reading }) => !task && !holder && !open && !reading && queue.length === 0,
    ) &&
    leaders.every(([, { state }]) => state.log.entries.every(({ applied }) => applied)) &&
    new Set(shared).size <= 1
  );
}

export const spanner = recovery<SpannerReplica, Message>({
  scenarios: [
    "one-write",
    { scenario: "one-write", parameters: { machines: 2 } },
    "two-groups",
    { scenario: "a-read-waits", parameters: { machines: 3 } },
    "follower-read",
    "older-wins",
  ],
  finished: isSettled,
  blocks: [
    {
      reason: "§2.1: a Paxos group needs a majority, which a group of one or two loses with any crash.",
      when: (fault, _, { machines }) => fault.kind === "crash" && Number(machines) < 3,
    },
  ],
});

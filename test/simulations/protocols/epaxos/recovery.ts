// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import type { World } from "#simulator/kernel/world";
import type { Message, Replica } from "#simulations/protocols/epaxos/state";
import { liveStates, recovery } from "../../recovery/recovery";

/** Whether every running replica has executed its own commands and all those that it knows to be committed. */
const isNobodyWaiting = ({ nodes }: World<Replica, Message>): boolean =>
  Object.entries(nodes).every(
    ([
      id,
      {
        up,
        state: { log, done },
      },
    ]) =>
      !up || log.every(({ name, status }) => done.includes(name) || (status !== "committed" && !name.startsWith(id))),
  );

export const epaxos = recovery<Replica, Message>({
  scenarios: [
    "no-leader",
    "same-thing",
    "site-lost",
    { scenario: "second-round", parameters: { quorum: "large", replicas: 4 } },
    "second-round",
  ],
  finished: (world) => isNobodyWaiting(world) && new Set(liveStates(world).map(({ done }) => done.length)).size === 1,
  blocks: [
    {
      reason: "§4.2: EPaxos needs a majority, and the scenario has already crashed a replica.",
      when: (_, last) => liveStates(last).length < 2,
    },
    {
      reason: "§4.7: a replica that misses a Commit recovers the command only once another command depends on it.",
      when: (fault, last) => fault.kind === "drop" && fault.packet.message.type === "Commit" && isNobodyWaiting(last),
    },
    {
      reason: "Recovering another replica's command with the optimised fast quorum of §4.4 is not implemented.",
      when: (fault, _, { replicas, quorum }) =>
        replicas === 5 &&
        quorum === "small" &&
        (fault.kind === "drop" ? fault.packet.message.type === "Commit" : fault.kind === "crash"),
    },
  ],
});

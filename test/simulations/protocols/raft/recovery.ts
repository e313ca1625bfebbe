// The workloads that this protocol must finish despite one injected fault. `recovery.ts` describes the fields.
import { isServer, type Message, type RaftNode, type Server } from "#simulations/protocols/raft/state";
import { liveStates, recovery } from "../../recovery/recovery";

const newestLeader = (nodes: readonly RaftNode[]): Server | undefined =>
  nodes
    .filter(isServer)
    .filter(({ role }) => role === "leader")
    .toSorted((a, b) => b.currentTerm - a.currentTerm)[0];

export const raft = recovery<RaftNode, Message>({
  scenarios: [
    "one-command",
    "retry",
    { scenario: "snapshot", parameters: { noop: true, preVote: true, sticky: true } },
  ],
  // There is a leader, every running server has applied its whole log, and the client has had its reply.
  finished: (world) => {
    const nodes = liveStates(world);
    const length = newestLeader(nodes)?.log.length;
    return nodes.every((node) => (isServer(node) ? node.executed.length === length : !node.waiting));
  },
  blocks: [
    {
      reason: "Raft is available only while a majority is running (§2), and the scenario has already crashed a server.",
      when: (_, last) => liveStates(last).filter(isServer).length < 2,
    },
    {
      reason: "§5.4.2: a new leader appends no no-op, so entries from earlier terms wait for the next request.",
      when: (_, last) => {
        const leader = newestLeader(liveStates(last));
        return (
          leader !== undefined &&
          leader.log.length > leader.executed.length &&
          leader.log.every(({ term, command }) => term < leader.currentTerm && command !== "")
        );
      },
    },
  ],
});

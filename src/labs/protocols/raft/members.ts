// Cluster membership (§6). A server uses the latest configuration in its log, whether or not it is committed.
import type { NodeId } from "../lab-kit";
import type { Config, Configuration, Entry, Replica, Server } from "./state";

type HasLog = Pick<Server, "log">;

export const configurationOf = ({ log }: HasLog, { nodes, settings }: Config): Configuration =>
  log.findLast(({ members }) => members !== undefined)?.members ?? [nodes.slice(0, settings.members)];

/** Pairs each entry of a log with the configuration whose majority commits it. */
export const replicasIn = (log: readonly Entry[], config: Config): readonly Replica[] =>
  log.map((entry, at) => ({
    index: at + 1,
    entry,
    configuration: configurationOf({ log: log.slice(0, at + 1) }, config),
  }));

export const isMember = (id: NodeId, server: HasLog, config: Config): boolean =>
  configurationOf(server, config).some((members) => members.includes(id));

/** During joint consensus, a quorum needs a majority of both the old and the new members. */
export const isQuorumOf = (ids: readonly NodeId[], configuration: Configuration): boolean =>
  configuration.every((members) => 2 * members.filter((id) => ids.includes(id)).length > members.length);

export const isQuorum = (ids: readonly NodeId[], server: HasLog, config: Config): boolean =>
  isQuorumOf(ids, configurationOf(server, config));

export const hasUncommittedConfiguration = ({ log, executed }: Server): boolean =>
  log.findLastIndex(({ members }) => members !== undefined) >= executed.length;

/** Returns the members, or undefined while a membership change is in progress. */
export function stableMembers(server: Server, config: Config): readonly NodeId[] | undefined {
  const [members, joint] = configurationOf(server, config);
  return joint || hasUncommittedConfiguration(server) ? undefined : members;
}

/** Returns the entry that starts a change: the joint configuration or, without that rule, the new one directly. */
export const membershipChangeEntry = (
  members: readonly NodeId[],
  server: Pick<Server, "term" | "log">,
  config: Config,
): Entry =>
  config.rules.joint
    ? { term: server.term, command: "joint", members: [...configurationOf(server, config), members] }
    : { term: server.term, command: "new", members: [members] };

/** Returns the entry that completes a change, once the joint configuration has been committed. */
export function finalConfiguration(server: Server, config: Config): Entry | undefined {
  const [, members] = configurationOf(server, config);
  return members && !hasUncommittedConfiguration(server)
    ? { term: server.term, command: "new", members: [members] }
    : undefined;
}

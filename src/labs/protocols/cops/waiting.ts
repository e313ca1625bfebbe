// Explains why a client's operation, or the replication of a write, cannot finish.
import type { Situation, Snapshot, Wait } from "../lab-kit";
import { clients, type CopsTypes, formatVersion, isInWestDatacentre, primaryFor, servers } from "./store";

const section = "§5.2";

/** Lists every call that is unanswered, with the node that has to answer it. */
function openCalls({ stateOf }: Snapshot<CopsTypes>) {
  return [...clients, ...servers].flatMap((from) => {
    const [{ operation, reads, pending, queue }, west] = [stateOf(from), isInWestDatacentre(from)];
    const keys = operation?.type === "put" ? [operation.key] : reads.map(({ key }) => key);
    const needs = pending.flatMap((one) => one.needs);
    return [
      ...keys.map((key) => ({ from, to: primaryFor(key, west), what: `answer for the ${key}` })),
      ...queue.map((one) => ({ from, to: primaryFor(one.key, !west), what: `acknowledge ${formatVersion(one)}` })),
      ...needs.map((one) => ({ from, to: primaryFor(one.key, west), what: `confirm ${formatVersion(one)}` })),
    ];
  });
}

export function waiting(_: unknown, situation: Situation<CopsTypes>): Wait | undefined {
  const { connected, down, settings } = situation;
  const calls = openCalls(situation).filter(({ from }) => !down.includes(from) || servers.includes(from));
  const call = calls.find(({ from, to }) => !connected(from, to)) ?? calls[0];
  if (!call) return undefined;
  const { from, to, what } = call;
  const who = down.includes(from) ? `${to} is waiting for ${from} to return.` : `${from} still needs ${to} to ${what}.`;
  if (down.includes(from) || down.includes(to))
    return {
      who,
      blocks: false,
      reason: "Each node stands for a chain of replicas, in which another would take over. Here it has to restart.",
      section,
    };
  if (connected(from, to))
    return {
      who,
      blocks: false,
      reason: "The call would be repeated.",
      ...(!settings.retries && { settings: { retries: true } }),
    };
  const reason =
    isInWestDatacentre(from) === isInWestDatacentre(to)
      ? "COPS assumes that there are no partitions within a datacentre."
      : "Replication waits until the partition heals, while each datacentre goes on serving its own clients.";
  return { who, blocks: true, reason, section };
}

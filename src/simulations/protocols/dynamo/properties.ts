// Reads see completed writes, and the replicas converge.
import type { ClientEvent } from "../lab-kit";
import { type Config, hasClient, holdSameCarts, type Projection, removalPrefix, replicasOf } from "./state";

/**
 * Returns the first item that a read wrongly omitted. A read must include every item whose addition completed before
 * the read began. A removal lifts that obligation for its own item, and only for additions that began before it.
 */
export function findOmittedItem(events: readonly ClientEvent[]): string | undefined {
  /** The items that no client has tried to remove since they were added, keyed by the client that added them. */
  const additions = new Map<string, string>();
  const completed: string[] = [];
  /** By reader, the writers that had completed when the read began. */
  const owed = new Map<string, readonly string[]>();
  for (const event of events) {
    const { client } = event;
    if (event.type === "answer") {
      const cart = String(event.output ?? "").split(", ");
      const items = owed.get(client)?.flatMap((writer) => additions.get(writer) ?? []);
      const omitted = items?.find((item) => !cart.includes(item));
      if (omitted !== undefined) return omitted;
      completed.push(client);
    } else if (event.kind === "read") owed.set(client, [...completed]);
    else if (typeof event.input === "string") recordWrite(additions, client, event.input);
  }
  return undefined;
}

function recordWrite(additions: Map<string, string>, client: string, input: string): void {
  if (!input.startsWith(removalPrefix)) additions.set(client, input);
  else for (const [writer, item] of additions) if (input === `${removalPrefix}${item}`) additions.delete(writer);
}

/** Convergence counts only once the writes have stopped; otherwise the empty initial state would satisfy it. */
export function haveConverged(nodes: readonly Projection[], config: Config): boolean {
  const replicas = nodes.filter(({ id }) => replicasOf(config).includes(id));
  return replicas.every(
    ({ id, writes, versions }) =>
      (writes >= config.settings.writes || !hasClient(id, config)) &&
      replicas.every((other) => holdSameCarts(versions, other.versions)),
  );
}

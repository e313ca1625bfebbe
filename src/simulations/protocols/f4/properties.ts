// What f4 guarantees: the history and the view of each node that it is judged on, and the evidence against each claim.
import type { Assumption, HistoryVariables, NodeId } from "../lab-kit";
import { stripes } from "./protocol";
import {
  blobLength,
  blobNames,
  canDecode,
  type Config,
  type F4Node,
  type F4Types,
  failureCount,
  nodeIds,
  type NodeView,
  readableBlocks,
  routerIn,
  type Volume,
  volumesOf,
} from "./state";

export const historyVariables: HistoryVariables<F4Types> = {
  // The router takes one request at a time, so any read that ends after a deletion was requested also began after it.
  deletions: (past, { kind, request, before, after }) => {
    if (request?.type === "delete") return { ...past, requested: [...past.requested, request.blob].sort() };
    if (after.role !== "router" || kind === "crash" || !before.memory || after.memory) return past;
    const { blob = "", text = null } = after.disk.last ?? {};
    return text !== null && past.requested.includes(blob) ? { ...past, read: blob } : past;
  },
  excess: (past, { self, sent }) => {
    const lengths = sent.flatMap(({ message }) => (message.type === "Read" ? message.range.length : []));
    return self === nodeIds.rebuilder ? past : Math.max(past, ...lengths.filter((length) => length > blobLength));
  },
  wiped: (past, { request, before }) =>
    request?.type === "lose" && before.role === "keys" ? Object.keys(before.disk.keys) : past,
};

export function projectNode(state: F4Node, self: NodeId): NodeView {
  switch (state.role) {
    case "cell":
      return {
        role: "cell",
        self,
        failures: failureCount(state),
        there: Object.fromEntries(volumesOf(state).map((volume) => [volume, readableBlocks(state, volume)])),
        xor: state.disk.volumes["A⊕B"] ?? [],
      };
    case "router": {
      const { last } = state.disk;
      const isRead = last !== null && last.text !== null;
      return {
        role: "router",
        deletions: state.deletions,
        right: !isRead || last.text === last.blob,
        around: isRead && last.text === last.blob && last.blocks > 1,
        isMigrated: state.disk.home !== nodeIds.haystack,
      };
    }
    case "keys":
      return { role: "keys", wiped: state.wiped, has: Object.keys(state.disk.keys) };
    case "worker":
      return { role: "worker", self, excess: state.excess };
    case "haystack":
    case "geo":
      return { role: "other" };
  }
}

export const viewsOf = (states: Readonly<Record<NodeId, F4Node>>): readonly NodeView[] =>
  Object.entries(states).map(([id, state]) => projectNode(state, id));

type ViewWithRole<R extends NodeView["role"]> = Extract<NodeView, { readonly role: R }>;
export const withRole = <R extends NodeView["role"]>(views: readonly NodeView[], role: R): readonly ViewWithRole<R>[] =>
  views.filter((one): one is ViewWithRole<R> => one.role === role);

/** Whether a cell can decode a volume, or has an excuse: more failures than a stripe is meant to survive. */
function keepsItsPromise({ there, failures }: ViewWithRole<"cell">, volume: string, config: Config): boolean {
  const blocks = there[volume as Volume];
  return blocks !== undefined && (failures > config.settings.parity || canDecode(blocks, config));
}

export const findUndecodableCell = (views: readonly NodeView[], config: Config) =>
  withRole(views, "cell").find((cell) => Object.keys(cell.there).some((one) => !keepsItsPromise(cell, one, config)));

/** Whether reads of volume A have moved from Haystack to f4. */
export const isMigrated = (views: readonly NodeView[]): boolean =>
  withRole(views, "router").some((router) => router.isMigrated);

/** Finds a volume that would be lost if one of the datacentres that are down were the only one. */
export function findLostVolume(views: readonly NodeView[], config: Config, down: readonly NodeId[]) {
  const cells = withRole(views, "cell");
  const xorEquals = (volume: Volume): boolean =>
    cells.every(({ xor }) => xor.every((bytes, block) => bytes === null || bytes === stripes(config)[volume][block]));
  for (const lost of cells.filter(({ self }) => down.includes(self))) {
    const survives = (volume: Volume) => cells.some((cell) => cell !== lost && keepsItsPromise(cell, volume, config));
    const isRestorable = (volume: Volume, buddy: Volume): boolean =>
      // Until volume A has been merged into it, the XOR stripe is a plain copy of B.
      survives("A⊕B") && (xorEquals(volume) || (xorEquals("A⊕B") && survives(buddy)));
    const isLost = (volume: Volume, buddy: Volume): boolean => !survives(volume) && !isRestorable(volume, buddy);
    const volume = isMigrated(views) && isLost("A", "B") ? "A" : isLost("B", "A") ? "B" : undefined;
    if (volume) return { cell: lost.self, volume, hasVolume: volume in lost.there, hasXor: "A⊕B" in lost.there };
  }
  return undefined;
}

/** Returns the undeleted BLOBs whose keys are gone although at most one replica of them was lost. */
export function blobsWithoutKeys(views: readonly NodeView[]): readonly string[] {
  const copies = withRole(views, "keys");
  const deleted = withRole(views, "router").flatMap(({ deletions }) => deletions.requested);
  return blobNames.filter(
    (blob) =>
      !deleted.includes(blob) &&
      !copies.some(({ has }) => has.includes(blob)) &&
      copies.filter(({ wiped }) => wiped.includes(blob)).length <= 1,
  );
}

export const findExcessRead = (views: readonly NodeView[]) =>
  withRole(views, "worker").find(({ excess }) => excess > 0);

const migrationMessages: readonly string[] = ["Write", "Volume", "Mirror", "Kept", "Moved"];

export const assumptions: Readonly<Record<string, Assumption<F4Types>>> = {
  once: {
    that: "no message of a volume's migration is duplicated",
    excludes: ["duplicate"],
    when: ({ envelope }) => migrationMessages.includes(envelope?.message.type ?? ""),
  },
  migration: {
    that: "nothing fails until the volume has moved to f4",
    excludes: ["crash", "drop", "cut"],
    when: (step) => routerIn(step)?.disk.home === nodeIds.haystack,
    invariants: [],
  },
};

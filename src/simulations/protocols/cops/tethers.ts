// Which versions the picture shows at each node, and the tethers that tie them to their dependencies.
import type { BoardArrow, View } from "../lab-kit";
import {
  type CopsTypes,
  type Dependency,
  type Entry,
  formatVersion,
  includesVersion,
  isInWestDatacentre,
  keysOf,
  primaryFor,
  servers,
  slot,
} from "./state";

type Facts = View<CopsTypes>;

/** Lists the keys in the order in which Alice writes them. */
export const keysInOrder = ({ settings: { workload } }: Facts): readonly string[] =>
  workload === "chain" ? ["photo", "album", "post"] : keysOf[workload];

export const rivalSlot = (node: string, key: string): string => `${slot(node, key)} rival`;

interface Versions {
  readonly main: Entry | undefined;
  /** A concurrent write, which is drawn next to the main one so that their numbers compare. */
  readonly rival?: Entry | undefined;
  readonly hasRoomForRival: boolean;
}

export function versionsAt(node: string, key: string, { stateOf, live, settings }: Facts): Versions {
  const committed = stateOf(node).entries.filter((entry) => entry.key === key);
  const held = stateOf(node).pending.findLast(({ entry }) => entry.key === key)?.entry;
  const visible = committed.at(-1);
  const hasRoomForRival = !live && (key === "event" || (settings.workload === "chain" && node === "E2"));
  if (!hasRoomForRival)
    return { main: held && held.version > (visible?.version ?? 0) ? held : visible, hasRoomForRival };
  return { main: held ?? visible, rival: held ? visible : committed.at(-2), hasRoomForRival };
}

/** Returns the mark of a version in the same datacentre as `near`, or of the place where it is awaited. */
export function markOf({ key, version }: Dependency, near: string, view: Facts): string {
  const node = primaryFor(key, isInWestDatacentre(near));
  return versionsAt(node, key, view).rival?.version === version ? rivalSlot(node, key) : slot(node, key);
}

function tethersOf(entry: Entry, node: string, view: Facts): BoardArrow[] {
  const pending = view.stateOf(node).pending.find((one) => one.entry.version === entry.version);
  return entry.deps.flatMap((dependency): BoardArrow | readonly [] => {
    const isAwaited = includesVersion(pending?.needs ?? [], dependency.version);
    if (dependency.key === entry.key || (view.live && !isAwaited)) return [];
    const from = markOf(entry, node, view);
    const ends = { id: `${from} after ${dependency.version}`, from, to: markOf(dependency, node, view) };
    if (includesVersion(entry.nearest, dependency.version))
      return {
        ...ends,
        route: "straight",
        tint: entry.call,
        text: `${isAwaited ? "awaits" : "after"} ${formatVersion(dependency)}`,
      };
    return pending ? { ...ends, state: "context", text: "implied" } : { ...ends, tint: entry.call };
  });
}

export const tethers = (view: Facts): BoardArrow[] =>
  servers.flatMap((node) =>
    keysInOrder(view).flatMap((key) => {
      const { main, rival } = versionsAt(node, key, view);
      return [main, rival].flatMap((entry) => (entry ? tethersOf(entry, node, view) : []));
    }),
  );

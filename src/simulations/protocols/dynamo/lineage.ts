// How the versions of the cart descend from each other, and what has become of each.
import type { NodeId, Trace } from "../lab-kit";
import {
  clockLabel,
  descends,
  type DynamoTypes,
  latestGenerations,
  type NamedVersion,
  type Request,
  type Version,
  versionsWrittenIn,
} from "./state";

/** A version is "superseded" or "discarded" only once no node holds it. "outdated" is held, but has a successor. */
export type Fate = "current" | "conflicting" | "outdated" | "superseded" | "discarded";

export interface Descendant extends NamedVersion {
  readonly writer: NodeId;
  readonly request: Request | undefined;
  readonly fate: Fate;
  readonly holders: readonly NodeId[];
  /** The counters on which it is ahead of a concurrent version. */
  readonly aheadOn: readonly NodeId[];
  /** The items that it or an ancestor removed. */
  readonly removed: readonly string[];
}

const GENERATIONS = 4;

export const includesVersion = (versions: readonly Version[], version: Version): boolean =>
  versions.some((one) => clockLabel(one) === clockLabel(version));

/** Returns the latest generations, oldest first, with at most two versions in each. */
export function lineageOf({ steps, states }: Trace<DynamoTypes>): readonly (readonly Descendant[])[] {
  const written = versionsWrittenIn(steps);
  const describe = (version: NamedVersion): Descendant => {
    const { node: writer = "", request } = steps[version.step] ?? {};
    const holders = Object.keys(states).filter((id) => includesVersion(states[id]?.versions ?? [], version));
    const siblings = holders.flatMap((id) => states[id]?.versions ?? []);
    const aheadOn = Object.keys(version.clock).filter((id) =>
      siblings.some(({ clock }) => (clock[id] ?? 0) < (version.clock[id] ?? 0)),
    );
    const removed = written.flatMap((other) => {
      const earlier = steps[other.step]?.request;
      return earlier?.type === "remove" && descends(version, other) ? [earlier.item] : [];
    });
    const hasSuccessor = written.some((other) => other.step > version.step && descends(other, version));
    const fateOf = (): Fate => {
      if (hasSuccessor) return holders.length > 0 ? "outdated" : "superseded";
      if (holders.length === 0) return "discarded";
      return aheadOn.length > 0 ? "conflicting" : "current";
    };
    return { ...version, writer, request, fate: fateOf(), holders, aheadOn, removed };
  };
  return latestGenerations(written, GENERATIONS).map((versions) => versions.slice(-2).map(describe));
}

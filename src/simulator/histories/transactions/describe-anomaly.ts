// Names the anomalies of transactions and explains them in prose.
import type { JsonValue } from "../history";
import type { Anomaly, OrderingEdge } from "../verdict";
import type { InvalidRead } from "./dependencies";
import { asList, type KeyAccesses } from "./keys";

const toJson = (value: JsonValue): string => JSON.stringify(value);

export function invalidReadAnomaly(
  keys: readonly KeyAccesses[],
  { type, read, other, key, value }: InvalidRead,
): Anomaly {
  const name = keys[key]?.name ?? "";
  if (type === "lost-update" && other !== undefined) {
    const cycle = [
      { from: read, to: other },
      { from: other, to: read },
    ].map((edge): OrderingEdge => ({ ...edge, reason: "read-before", key: name }));
    return cycleAnomaly(cycle);
  }
  const reader = `operation ${read + 1}`;
  const writer = `operation ${(other ?? 0) + 1}`;
  const [earlier, later] = asList(value).slice(0, 2).map(toJson);
  const says = {
    "lost-update": "",
    unwritten: `Operation ${read + 1} read ${toJson(value)} at ${name}, which nobody wrote.`,
    repeated: `Operation ${read + 1} found ${toJson(value)} twice in the list ${name}, to which it was appended once.`,
    torn: `Torn transaction: ${writer} appended ${earlier} and then ${later} to ${name}, but ${reader} read ${later} without ${earlier} before it.`,
    future: `Future read: operation ${read + 1} read ${toJson(value)} at ${name}, which depends on a write that it only makes later.`,
    aborted: `Aborted read (G1a): ${reader} read ${toJson(value)} at ${name}, which ${writer} wrote before failing.`,
    intermediate: `Intermediate read (G1b): ${reader} read ${toJson(value)} at ${name}, which ${writer} wrote and then wrote over or added to.`,
    "other-order": `Operations ${read + 1} and ${(other ?? 0) + 1} read the list ${name} in two orders: ${toJson(value)} is not a prefix of the longer one.`,
  }[type];
  const operations = other === undefined || other === read ? [read] : [read, other].sort((a, b) => a - b);
  const isSource = other !== undefined && other !== read && type !== "other-order";
  return {
    type: "wrong-content",
    operations,
    cycle: [],
    edges: isSource ? [{ from: other, to: read, reason: "reads-from", key: name }] : [],
    says,
  };
}

export function cycleAnomaly(unrotated: readonly OrderingEdge[]): Anomaly {
  const first = unrotated.findIndex(({ from }) => unrotated.every((other) => from <= other.from));
  const cycle = [...unrotated.slice(first), ...unrotated.slice(0, first)];
  const operations = [
    ...new Set(cycle.flatMap(({ from, write }) => (write === undefined ? [from] : [from, write]))),
  ].sort((a, b) => a - b);
  return {
    type: "cycle",
    operations,
    cycle,
    edges: [],
    says: `${classifyCycle(cycle)}: ${cycle.map(describeEdge).join("; ")}.`,
  };
}

/** Names a cycle after its edges (Adya 1999; Berenson et al., "A critique of ANSI SQL isolation levels", 1995). */
export function classifyCycle(cycle: readonly OrderingEdge[]): string {
  const count = (reason: OrderingEdge["reason"]): number => cycle.filter((edge) => edge.reason === reason).length;
  const antiDependencies = count("read-before");
  if (count("real-time") > 0 || cycle.some(({ write }) => write !== undefined)) return "Against real time";
  const isOneKey = new Set(cycle.map(({ key }) => key)).size === 1;
  if (antiDependencies > 0 && cycle.length === 2 && isOneKey && count("reads-from") === 0) return "Lost update";
  if (antiDependencies === 1) return "Read skew (G-single)";
  const hasAdjacentPair = cycle.some(
    ({ reason }, at) => reason === "read-before" && cycle.at(at - 1)?.reason === "read-before",
  );
  if (antiDependencies > 1) return hasAdjacentPair ? "Write skew (G2)" : "Long fork (G-nonadjacent)";
  return count("reads-from") > 0 ? "Circular information flow (G1c)" : "Dirty write (G0)";
}

function describeEdge({ from, to, reason, key, write }: OrderingEdge): string {
  const one = `operation ${from + 1}`;
  const other = `operation ${to + 1}`;
  switch (reason) {
    case "overwrites":
      return `${other} wrote ${key} after ${one}`;
    case "reads-from":
      return `${other} read at ${key} what ${one} wrote`;
    case "read-before":
      return write === undefined
        ? `${one} read ${key} as it was before ${other} wrote it`
        : `${one} read ${key} from operation ${write + 1}, which had returned before ${other} was called and overwrote it`;
    default:
      return `${one} had returned before ${other} was called`;
  }
}

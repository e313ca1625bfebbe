// Assigns a history's operations to lanes, and computes linearization points for display.
import { bisect } from "#base/binary-search";
import { invocationOrder, responseTime, type History, type Operation } from "#simulator/histories/history";

interface Lane {
  /** The lane's client, or several whose lifetimes do not overlap. */
  readonly processes: readonly string[];
  /** History indices, in invocation order. */
  readonly operations: readonly number[];
}

/** Labels a lane with up to two clients, or with its first and last. */
export const laneTitle = ({ processes }: Lane): string =>
  processes.length > 2 ? `${processes[0]} … ${processes.at(-1)}` : processes.join(" · ");

export interface LaneLayout {
  readonly lanes: readonly Lane[];
  /** Each operation's lane, or -1 if it is hidden. */
  readonly laneOf: Int32Array;
  /** The time at which each bar ends. An indeterminate one extends to the lane's next operation, or to the end. */
  readonly until: Float64Array;
  readonly from: number;
  readonly to: number;
}

/** With more clients than this, a new client reuses the lane of one that has finished. */
const maxClientLanes = 12;

/** `isShown` filters the operations. */
export function layOutLanes(history: History, isShown: (operation: Operation) => boolean = () => true): LaneLayout {
  const order = invocationOrder(history).filter((index) => isShown(history[index] as Operation));
  const clients = new Set(order.map((index) => (history[index] as Operation).process));
  const last = new Map(order.map((index) => [(history[index] as Operation).process, index]));
  const hasLanePerClient = clients.size <= maxClientLanes;
  const lanes: { processes: string[]; operations: number[] }[] = [];
  const laneByClient = new Map<string, number>();
  for (const index of order) {
    const { process, invoked } = history[index] as Operation;
    let clientLane = laneByClient.get(process);
    if (clientLane === undefined) {
      const free = hasLanePerClient
        ? -1
        : lanes.findIndex(({ operations }) => hasClientFinished(history, operations.at(-1) as number, last, invoked));
      clientLane = free >= 0 ? free : lanes.push({ processes: [], operations: [] }) - 1;
      lanes[clientLane]?.processes.push(process);
      laneByClient.set(process, clientLane);
    }
    lanes[clientLane]?.operations.push(index);
  }
  lanes.sort((a, b) => (a.processes[0] ?? "").localeCompare(b.processes[0] ?? "", "en", { numeric: true }));
  const laneOf = new Int32Array(history.length).fill(-1);
  lanes.forEach(({ operations }, lane) => {
    for (const index of operations) laneOf[index] = lane;
  });
  const times = order.flatMap((index) => {
    const { invoked, returned } = history[index] as Operation;
    return [invoked, returned ?? invoked];
  });
  const from = times.reduce((min, time) => Math.min(min, time), times[0] ?? 0);
  const latest = times.reduce((max, time) => Math.max(max, time), from);
  // Leave room for indeterminate operations to extend past the last event.
  const to = latest + Math.max((latest - from) * 0.01, (latest - from) / Math.max(times.length, 4));
  return { lanes, laneOf, until: endTimes(history, lanes, to), from, to };
}

/** Whether this is its client's last operation, and ended before `before`. */
function hasClientFinished(
  history: History,
  index: number,
  last: ReadonlyMap<string, number>,
  before: number,
): boolean {
  const { process, returned } = history[index] as Operation;
  return last.get(process) === index && returned !== undefined && returned < before;
}

function endTimes(history: History, lanes: readonly Lane[], to: number): Float64Array {
  const until = new Float64Array(history.length);
  for (const { operations } of lanes) {
    operations.forEach((index, at) => {
      const operation = history[index] as Operation;
      const next = operations[at + 1];
      const free = next === undefined ? to : (history[next] as Operation).invoked;
      until[index] = operation.status === "info" ? Math.max(free, operation.invoked) : (operation.returned ?? to);
    });
  }
  return until;
}

/** Returns a lane's operations that overlap the time range. */
export function operationsBetween(
  history: History,
  { operations }: Lane,
  until: Float64Array,
  from: number,
  to: number,
): readonly number[] {
  const first = bisect(0, operations.length, (at) => (until[operations[at] as number] as number) >= from);
  const found: number[] = [];
  for (let at = first; at < operations.length; at++) {
    const index = operations[at] as number;
    if ((history[index] as Operation).invoked > to) break;
    found.push(index);
  }
  return found;
}

/**
 * Chooses increasing linearization points, each within its operation's interval. Returns undefined if the order does
 * not respect real time, as under a weaker model.
 */
export function linearizationPoints(
  history: History,
  order: readonly number[],
): ReadonlyMap<number, number> | undefined {
  const earliest: number[] = [];
  for (const index of order)
    earliest.push(Math.max(earliest.at(-1) ?? -Infinity, (history[index] as Operation).invoked));
  const latest: number[] = order.map(() => Infinity);
  for (let at = order.length - 1; at >= 0; at--) {
    latest[at] = Math.min(latest[at + 1] ?? Infinity, responseTime(history[order[at] as number] as Operation));
    if ((latest[at] as number) < (earliest[at] as number)) return undefined;
  }
  const found = new Map<number, number>();
  for (let at = 0; at < order.length;) {
    let next = at;
    while (next < order.length && earliest[next] === earliest[at]) next++;
    const low = earliest[at] as number;
    const high = Math.min(latest[at] as number, earliest[next] ?? Infinity);
    const room = high === Infinity ? 1 : high - low;
    for (let one = at; one < next; one++)
      found.set(order[one] as number, low + (room * (one - at + 1)) / (next - at + 1));
    at = next;
  }
  return found;
}

// Reads off a run which nodes counted towards its latest write and its latest read, and what each node then held.
import { type NodeId, reachableFrom, runningNodes, type Step, type Trace, type View } from "../lab-kit";
import { quorumSize } from "./protocol";
import {
  type Config,
  type DynamoTypes,
  isStillTrying,
  mergedCartItems,
  type Operation,
  removalPrefix,
  replicasOf,
  subsumesAll,
} from "./state";

export interface Quorum {
  readonly kind: Operation["kind"];
  readonly coordinator: NodeId;
  /** The nodes that had replied when the client was answered, or that have so far. The coordinator is the first. */
  readonly members: readonly NodeId[];
  /** The coordinator, and the nodes that it asked last. */
  readonly asked: readonly NodeId[];
  readonly start: Step<DynamoTypes>;
  readonly answer: Step<DynamoTypes> | undefined;
  /** Whether an answer may still come. */
  readonly isOpen: boolean;
  /** The cart that was written, or returned. */
  readonly items: readonly string[];
  /** For a read: the items that were saved before it began and never removed, but that it did not return. */
  readonly missed: readonly string[];
}

function missedItems({ operations }: Trace<DynamoTypes>, items: readonly string[]): readonly string[] {
  const { invoked = 0 } = operations.findLast(({ kind }) => kind === "read") ?? {};
  const inputs = operations.map(({ input }) => input);
  const saved = operations.flatMap(({ input, returned = Infinity }) =>
    typeof input === "string" && !input.startsWith(removalPrefix) && returned < invoked ? [input] : [],
  );
  return saved.filter((item) => !items.includes(item) && !inputs.includes(`${removalPrefix}${item}`));
}

export function latestQuorum(trace: Trace<DynamoTypes>, kind: Quorum["kind"]): Quorum | undefined {
  const isRead = kind === "read";
  const start = trace.steps.findLast(({ request }) => request !== undefined && (request.type === "read") === isRead);
  const coordinator = start?.node;
  if (!start || coordinator === undefined) return undefined;
  const { nth } = start.stateOf(coordinator);
  const own = trace.steps
    .slice(start.index)
    .filter(({ node, stateOf }) => node === coordinator && stateOf(coordinator).nth === nth);
  const answer = own.find(({ recorded }) => recorded.some(({ type }) => type === "answer"));
  const replies = own.flatMap(({ message, envelope, before }) => {
    const isReply = (message?.type === "Stored" || message?.type === "Versions") && message.nth === nth;
    return isReply && envelope && before[coordinator]?.operation?.done === false ? [envelope.from] : [];
  });
  const asked = own.map(({ stateOf }) => stateOf(coordinator).operation?.asked).findLast(Boolean) ?? [];
  const items = mergedCartItems((isRead ? answer : start)?.stateOf(coordinator).seen ?? []);
  const now = trace.stateOf(coordinator);
  return {
    kind,
    coordinator,
    members: [...new Set([coordinator, ...replies])],
    asked: [coordinator, ...asked],
    start,
    answer,
    isOpen: now.nth === nth && now.operation?.done === false && isStillTrying(coordinator, trace),
    items,
    missed: isRead && answer ? missedItems(trace, items) : [],
  };
}

/** Returns "write: A, B" once the client has its answer, and "write: 1 of 2" until then. */
export function countText(quorum: Quorum, config: Config): string {
  const { kind, answer, members } = quorum;
  return `${kind}: ${answer ? members.toSorted().join(", ") : `${members.length} of ${quorumSize(quorum, config)}`}`;
}

export interface Holding {
  readonly role: "replica" | "stand-in" | undefined;
  /** The items of each version and each hinted replica. */
  readonly carts: readonly (readonly string[])[];
  /** The items of the latest write that have not reached this replica. */
  readonly lacks: readonly string[];
  readonly note: string;
}

/** A coordinator repairs itself in the step in which it answers a read, so it is then described as it was before. */
export function holdingOf(node: NodeId, view: View<DynamoTypes>, write?: Quorum, read?: Quorum): Holding {
  const isAnswering = read?.answer !== undefined && read.answer.index === view.steps.length - 1;
  const { versions, hints } = (isAnswering ? read.answer.before[node] : undefined) ?? view.stateOf(node);
  const carts = [...versions, ...hints.slice(-1).map(({ version }) => version)].map(({ items }) => items);
  const isCutOff =
    view.connected(node, node) && runningNodes(view).length > 1 && reachableFrom(view, node, view.nodes).length === 1;
  const held = (role: Holding["role"], note: string, lacks: readonly string[] = []): Holding => ({
    role,
    carts,
    lacks,
    note: isCutOff ? "cut off" : note,
  });
  const hint = hints.at(-1);
  if (hint) return held("stand-in", `hint: for ${hint.owner}`);
  if (!replicasOf(view).includes(node)) return held(undefined, "");
  const written = write?.start.stateOf(write.coordinator).seen ?? [];
  const survives = view.nodes.some((other) => subsumesAll(view.stateOf(other).versions, written));
  if (!write || !survives) return held("replica", "");
  if (subsumesAll(versions, written)) {
    const last = view.steps.at(-1);
    const isRepaired = last?.node === node && last.message?.type === "Repair";
    return held("replica", isRepaired ? "was stale" : "");
  }
  const copy = write.start.sent.find(({ to }) => to === node);
  const lacks = write.items.filter((item) => !mergedCartItems(versions).includes(item));
  if (view.inFlight.some(({ id }) => id === copy?.id)) return held("replica", "not here yet", lacks);
  const isLost = view.steps.some(({ kind, envelope }) => kind === "drop" && envelope?.id === copy?.id);
  return held("replica", isLost ? "missed write" : "behind", lacks);
}

export function describeHolding(node: NodeId, { role, carts, note }: Holding): string {
  const contents = carts.map((items) => items.join(", ") || "an empty cart").join(" / ") || "no cart";
  return `${node}${role ? `, a ${role},` : ""} has ${contents}${note && ` (${note})`}.`;
}

// What the picture reads from a run: how far the latest read has got, and which blocks and keys are left.
import type { NodeId, Trace, View } from "../lab-kit";
import { blockBytes, canSupplyPhoto, type Cell, type Config, type F4Node, type F4Types, failureCount } from "./state";
import { type FailureDomain, nodeIds, readableBlocks, routerIn, type Volume, volumesOf } from "./state";

export type F4View = View<F4Types>;
type States = Readonly<Record<NodeId, F4Node>>;

/** A backoff node's or the rebuilder's work on one missing block. */
export interface DecodeJob {
  readonly volume: Volume;
  /** The blocks that it has read, in order of their numbers. */
  readonly blocks: readonly number[];
  /** How many bytes it reads from each. */
  readonly length: number;
  readonly outcome: "pending" | "decoded" | "failed";
}

export interface ReadActivity {
  readonly decodes: ReadonlyMap<NodeId, DecodeJob>;
  /**
   * The sender of each XOR operand that the geo-backoff node received and, under "A", of the BLOB's bytes that the
   * router received.
   */
  readonly sources: ReadonlyMap<Volume, NodeId>;
  /** Whether the geo-backoff node has XORed its two operands. */
  readonly isCombined: boolean;
}

/** More steps than one read takes with the largest stripe. */
const LOOKBACK = 200;

export function currentReadActivity({ steps }: Trace<F4Types>): ReadActivity {
  const recent = steps.slice(-LOOKBACK);
  // A failure after a read has finished clears that read from the picture.
  const start = recent.findLastIndex(
    ({ kind, node, states }) =>
      (kind === "request" || kind === "crash") && (node === nodeIds.router || !states[nodeIds.router]?.memory),
  );
  const decodes = new Map<NodeId, DecodeJob>();
  const sources = new Map<Volume, NodeId>();
  let isCombined = false;
  for (const { kind, node = "", message, envelope, sent, states, before } of recent.slice(Math.max(start, 0))) {
    const result = sent.map((each) => each.message).find((each) => each.type === "Decoded");
    const data =
      (message?.type === "Bytes" || message?.type === "Decoded") && message.bytes !== null ? message : undefined;
    if (data && envelope && node === nodeIds.router) sources.set("A", envelope.from);
    if (data && envelope && node === nodeIds.geo) sources.set(data.volume, envelope.from);
    if (result && node === nodeIds.geo) isCombined = result.bytes !== null;
    if (kind === "crash") decodes.delete(node);
    const was = before[node];
    const is = states[node];
    const job = is?.role === "worker" && was?.role === "worker" && (is.memory ?? (result && was.memory));
    if (!job) continue;
    const blocks = [...job.got.map(([block]) => block), ...(result && data ? [data.block] : [])];
    const outcome = !result ? "pending" : result.bytes === null ? "failed" : "decoded";
    decodes.set(node, {
      volume: job.volume,
      blocks: blocks.toSorted((a, b) => a - b),
      length: job.range.length,
      outcome,
    });
  }
  return { decodes, sources, isCombined };
}

/** Returns the largest failed component that makes a block unreadable. */
export const failureOf = (state: Cell, block: number): FailureDomain | undefined =>
  state.disk.away.findLast(({ blocks }) => blocks.includes(block))?.what ??
  (volumesOf(state).some((volume) => blockBytes(state, volume, block) === null) ? "disk" : undefined);

interface NumberedFailure {
  readonly number: number;
  readonly node: NodeId;
  readonly what: FailureDomain | "datacentre";
  readonly block?: number;
}

/** Numbers the failures so far, as §5.5 does. Returns none unless the paper's telling has several kinds. */
export function numberedFailures({ telling, live, steps, whole }: F4View): readonly NumberedFailure[] {
  if (telling !== "paper" || live) return [];
  const failuresIn = (all: F4View["steps"]) =>
    all.flatMap(({ kind, node = "", request }): readonly Omit<NumberedFailure, "number">[] => {
      if (kind === "crash" && [nodeIds.a, nodeIds.x, nodeIds.b].some((id) => id === node))
        return [{ node, what: "datacentre" }];
      return request?.type === "fail" ? [{ node, what: request.what, block: request.block }] : [];
    });
  const kinds = new Set(failuresIn(whole.steps).map(({ what }) => what));
  return kinds.size > 1 ? failuresIn(steps).map((failure, at) => ({ ...failure, number: at + 1 })) : [];
}

/** Names what can no longer be decrypted, because no store has its key. */
export function noiseIn({ nodes, stateOf }: F4View): "this photo" | "every photo" | undefined {
  const keys = nodes.map(stateOf).flatMap((store) => (store.role === "keys" ? Object.keys(store.disk.keys) : []));
  return keys.length === 0 ? "every photo" : keys.includes("moon") ? undefined : "this photo";
}

export const needsOtherCells = (states: States): number =>
  Number(
    Object.entries(states).some(([id, state]) =>
      state.role === "cell"
        ? !state.memory || (id !== nodeIds.a && failureCount(state) > 0)
        : state.role === "router" && state.memory?.around,
    ),
  );
export const losesKeys = (states: States): number =>
  Number(Object.values(states).some((state) => state.role === "keys" && !("moon" in state.disk.keys)));

/** Returns the blocks that are left in the photo's cell, if they are too few to decode. */
export function survivorsOf(world: Pick<F4View, "stateOf">, { settings }: Config): readonly number[] | undefined {
  const state = world.stateOf(nodeIds.a);
  const left = state.role === "cell" && "A" in state.disk.volumes ? readableBlocks(state, "A") : undefined;
  return left && left.length < settings.data ? left : undefined;
}

/** Returns whether a read is waiting for a photo that its cell cannot supply, with nowhere else to turn. */
export function isHopeless(view: F4View): boolean {
  const state = view.stateOf(nodeIds.a);
  if (view.live || view.settings.fallback || !routerIn(view)?.memory || state.role !== "cell") return false;
  return "A" in state.disk.volumes && !canSupplyPhoto(readableBlocks(state, "A"), view);
}

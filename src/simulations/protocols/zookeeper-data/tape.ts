// The one order of writes as a tape of frames, with each server's playhead on the last write that it has applied.
import type { NodeId, View } from "../lab-kit";
import { type DataTypes, leader, type Txn } from "./state";

/** Frame 0 stands for everything before the writes that are shown. */
export const WRITES_SHOWN = 4;

export interface Frame {
  readonly zxid: number;
  readonly txn: Txn;
  readonly isCommitted: boolean;
  /** The number of servers that have logged it. */
  readonly copies: number;
}

export interface Tape {
  /** The number of writes that have scrolled off the tape's start. */
  readonly skipped: number;
  readonly frames: readonly Frame[];
  /** Each server's frame, counted from 0. */
  readonly playheads: Readonly<Record<NodeId, number>>;
}

export function tapeOf({ nodes, stateOf }: Pick<View<DataTypes>, "nodes" | "stateOf">): Tape {
  const { log, zxid: committed } = stateOf(leader);
  const skipped = Math.max(log.length - WRITES_SHOWN, 0);
  const frames = log.slice(skipped).map((txn, at) => {
    const zxid = skipped + at + 1;
    const copies = nodes.filter((node) => stateOf(node).log.length >= zxid).length;
    return { zxid, txn, isCommitted: zxid <= committed, copies };
  });
  const playheads = Object.fromEntries(nodes.map((node) => [node, Math.max(stateOf(node).zxid - skipped, 0)]));
  return { skipped, frames, playheads };
}

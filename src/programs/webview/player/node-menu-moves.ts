// Collects the moves that a node's menu offers.
import type { NodeId } from "#simulator/kernel/protocol";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { healingMoves, linksAt, partitionMoves } from "#simulator/lab-kit/moves/offers";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { type MoveSource, movesFor } from "./clicks";
import { drawsWires } from "./turn/live-diagram";

type NodeMenuMoves = Readonly<Record<"own" | "cuts" | "partitions" | "healing", readonly Move[]>>;

/** Returns the moves in a node's menu, or undefined if there are none, in which case no menu opens. */
export function nodeMenuMoves(at: MoveSource, node: NodeId): NodeMenuMoves | undefined {
  // A large network's links are not drawn, so they cannot be clicked.
  const links = drawsWires(at) ? [] : linksAt(at).filter((link) => link.includes(node));
  // If only this node is cut off, “Reconnect” restores every link already.
  const isAlone = worldAt(at).cuts.every(({ link }) => link.includes(node));
  const moves: NodeMenuMoves = {
    own: movesFor(at, { kind: "node", node }),
    cuts: links.flatMap((link) => movesFor(at, { kind: "link", link })),
    partitions: at.accepts ? [] : partitionMoves(at, node),
    healing: at.accepts || isAlone ? [] : healingMoves(at),
  };
  return Object.values(moves).some(({ length }) => length > 0) ? moves : undefined;
}

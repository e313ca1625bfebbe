// The picture of a simulation that defines none: its nodes in a circle, each with its status.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Board, NodeMark } from "./board/contract";
import { draw } from "./board/draw";
import type { DiagramSource } from "./diagram";

/** Returns a node as a disc, labelled with its status or else with the first field of its state. */
function statusDisc(node: NodeId, { world, presenter, asked }: DiagramSource): NodeMark {
  const { state, up = true, paused = false } = world.nodes[node] ?? {};
  if (!up) return draw.disc(node, { role: "down", timer: true });
  const { status, quiet, lines, tint, damaged } = presenter.node(state, node);
  const [first] = lines;
  const summary = status === "" && !quiet && first ? `${presenter.word(first.label)}: ${first.value}` : status;
  const role = node === asked ? "?" : summary;
  return draw.disc(node, { role: paused ? "paused" : role, tint, icon: damaged ? "cross" : undefined, timer: true });
}

export function defaultBoard(source: DiagramSource): Board {
  const discs = source.nodes.map((node) => statusDisc(node, source));
  return draw.board(draw.ring("circle of nodes", discs, { height: 230 + 14 * discs.length }), { description: "" });
}

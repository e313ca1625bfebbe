// The switch on a node's corner, which shows that the node can be crashed and restarted.
import { nodeMoves } from "#simulator/lab-kit/moves/offers";
import type { Move } from "#simulator/lab-kit/contract/contract";
import type { Diagram } from "#simulator/views/diagram/diagram";
import { findSwitchBerth } from "#simulator/views/diagram/live/berths";
import { shapesIn } from "#simulator/views/diagram/live/free-space";
import type { Rect } from "#simulator/views/draw/geometry";
import type { MoveSource } from "../clicks";

export interface PowerSwitch {
  readonly node: string;
  readonly move: Move;
  readonly rect: Rect;
  readonly isOnSign: boolean;
}

/** Among more nodes than this, the switches would hide the picture. Pointing at a node still offers its crash. */
const NODES_MAX = 10;

/** A crashed node's switch lies on the sign of its crash, if the picture draws one. */
function crashSignOf(node: string, diagram: Diagram): Rect | undefined {
  const sign = shapesIn(diagram).find(({ key }) => key === `${node} down`);
  return sign?.kind === "box" ? sign : undefined;
}

export function placeSwitches(source: MoveSource, diagram: Diagram): readonly PowerSwitch[] {
  if (diagram.nodes.length > NODES_MAX) return [];
  const switches: PowerSwitch[] = [];
  for (const drawn of diagram.nodes.filter(({ paused }) => !paused)) {
    const move = nodeMoves(source, drawn.node).find(({ kind }) => kind === "crash" || kind === "restart");
    const others = switches.map(({ rect }) => rect);
    const sign = drawn.up ? undefined : crashSignOf(drawn.node, diagram);
    const rect = move && (sign ?? findSwitchBerth(drawn, diagram, others));
    if (move && rect) switches.push({ node: drawn.node, move, rect, isOnSign: sign !== undefined });
  }
  return switches;
}

// Each scenario names its drawing in a setting, so a turn keeps it: the tree for rival writers, the row for a read that
// should meet a write, and otherwise the ring, on which copies go to stand-ins and come back.
import { type Board, draw, type View } from "../lab-kit";
import { quorumSize } from "./protocol";
import { quorumPicture } from "./quorum-picture";
import { ringPicture } from "./ring-picture";
import type { DynamoTypes, Message } from "./state";
import { treePicture } from "./tree-picture";

const drawings = { ring: ringPicture, row: quorumPicture, replicas: quorumPicture, tree: treePicture };

export function picture(_: unknown, view: View<DynamoTypes>): Board<Message> {
  const board = drawings[view.settings.shows](view);
  return view.live ? withSizes(board, view) : board;
}

/** A player has no text beside it that states N, R and W, and a rule may have changed them. */
function withSizes(board: Board<Message>, view: View<DynamoTypes>): Board<Message> {
  const R = quorumSize({ kind: "read" }, view);
  const W = quorumSize({ kind: "write" }, view);
  const sizes = draw.label("sizes", `N = ${view.settings.replicas}, R = ${R}, W = ${W}`);
  const { root } = board;
  // These two have a free corner, which saves them a row.
  if (["ring", "tree"].includes(view.settings.shows) && root.kind === "plot")
    return {
      ...board,
      root: { ...root, items: [...root.items, draw.box(0, (root.height ?? 0) - 24, 170, 24, sizes)] },
    };
  return { ...board, root: draw.column([sizes, board.root], { gap: "tight" }) };
}

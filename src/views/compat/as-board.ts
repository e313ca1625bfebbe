// Converts a `Picture`, which lists ready-made parts, to a board.
import type { NodeId } from "../../kernel/protocol";
import { applyVocabulary } from "../presenter";
import type { NodeMark } from "../diagram/board/contract";
import { draw } from "../diagram/board/draw";
import { statusDisc } from "../diagram/default-board";
import type { Part, Picture } from "./picture";
import type { ConvertedPicture, DiagramSource, Underlay } from "../diagram/diagram";
import { drawShapes } from "./drawing";
import { drawPart } from "./parts";

/** Returns whether a part determines the positions of the nodes. */
export const placesNodes = (part: Part): boolean =>
  part.kind === "drawing" ? part.nodes !== undefined : part.kind !== "logs";

function markOf(node: NodeId, { nodes: looks }: Picture, source: DiagramSource): NodeMark {
  const disc = statusDisc(node, source);
  const look = looks?.[node];
  if (!look) return disc;
  const { up = true, paused = false } = source.world.nodes[node] ?? {};
  if (!up) return { ...disc, name: look.text };
  return {
    ...disc,
    name: look.text,
    role: paused || look.note === undefined ? disc.role : applyVocabulary(look.note, source.presenter),
    tint: look.tint,
    leads: look.leads,
    faint: look.outside,
    votes: look.count,
  };
}

export function pictureAsBoard(picture: Picture, source: DiagramSource): ConvertedPicture {
  const { nodes, asking = false } = source;
  const parts = picture.parts.some(placesNodes) ? picture.parts : [{ kind: "cluster" } as const, ...picture.parts];
  const cast = {
    nodes,
    markOf: (node: NodeId) => markOf(node, picture, source),
    explain: (text = "") => (asking ? "" : text),
  };
  const drawn = parts.map((part, at) => drawPart(part, `part ${at}`, cast));
  const marks = drawn.map(({ mark, footer }, at) => {
    if (footer === undefined) return mark;
    const words = draw.pin([0, 1], 0.5, draw.label(`part ${at} footer`, footer));
    return draw.column([mark, draw.plot(`part ${at} foot`, [words], { height: 34 })], { gap: "tight" });
  });
  const line = parts.find((part) => part.kind === "pipes")?.line ?? [];
  const board = draw.board(marks.length === 1 && marks[0] ? marks[0] : draw.column(marks), {
    description: drawn
      .map(({ description }) => description)
      .filter(Boolean)
      .join(" "),
    arrows: drawn.flatMap(({ arrows = [] }) => arrows),
    capsules: drawn.flatMap(({ capsules = [] }) => capsules),
    message: (_, from, to) => {
      const a = line.indexOf(from);
      const b = line.indexOf(to);
      return a >= 0 && b >= 0 && Math.abs(a - b) > 1 ? { route: "arch" } : undefined;
    },
  });
  const underlays = parts.flatMap((part, at): readonly Underlay[] =>
    part.kind === "drawing" ? [(canvas) => drawShapes(part, `part ${at}`, asking, canvas)] : [],
  );
  return { board, underlays };
}

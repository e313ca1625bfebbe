// Marks the last frame of a win: a number where each move was made, and a ghost of each value that was lost.
import { deepEqual } from "../../../kernel/canonical";
import { worldAt } from "../../../lab-kit/play/lab-play";
import type { LostValue } from "../../../lab-kit/play/lost-values";
import { rewind, type Turn } from "../../../lab-kit/play/turn";
import type { Win } from "../../../lab-kit/play/win";
import type { Move } from "../../../lab-kit/public/contract";
import type { Rect } from "../../../views/draw/geometry";
import { measureText } from "../../../views/draw/text-metrics";
import { applyVocabulary } from "../../../views/presenter";
import { pointOnRoute } from "../../../views/diagram/board/router";
import { bottom, left, right, top } from "../../../views/diagram/board/rects";
import type { Diagram } from "../../../views/diagram/diagram";
import { isFree, nearestFree, shapesIn, type Space } from "../../../views/diagram/live/free-space";
import { box, disc, type Shape, strikeThrough, text, textBounds } from "../../../views/diagram/shapes";
import type { LiveButton } from "./live-buttons";
import { diagramAt, type LiveOptions, rectOfMove } from "./live-diagram";

/** A number's disc, with the rim that sets it off from the picture. */
const BADGE = { width: 23, height: 23 };
const RIM = 1.5;
const GHOST_HEIGHT = 26;
const GHOST_TEXT = 16;
/** A target up to this size has neighbours so close that its number has to overlap it. */
const SMALL_TARGET = 110;

/** What has been placed so far. `labels` gives the bounds of each message that is still in the picture, by id. */
interface Placed {
  readonly diagram: Diagram;
  readonly buttons: readonly LiveButton[];
  readonly labels: ReadonlyMap<number, Rect>;
}

/** Returns the part of the picture on which a move was made, or undefined if it is not drawn. */
function siteOf(before: Turn, move: Move, { diagram, buttons, labels }: Placed): Rect | undefined {
  if (!("id" in move))
    return buttons.find((one) => deepEqual(one.move, move))?.rect ?? rectOfMove(before, move, diagram);
  const packet = worldAt(before).packets.find(({ id }) => id === move.id);
  const route = packet && diagram.dotOf(packet)?.route;
  return labels.get(move.id) ?? (route && { ...pointOnRoute(route, 0.6), width: 0, height: 0 });
}

/** `legible` holds the bounds of what no number may cover: the picture's words and the earlier numbers. */
function badgeRect(site: Rect, space: Space, legible: readonly Rect[]): Rect | undefined {
  // The numbers of several moves read from left to right, along the top edge or else the bottom one.
  const edges = [Math.max(top(site) - 4, top(space.bounds) + BADGE.height / 2), bottom(site) + 4];
  const corners = edges.flatMap((y) =>
    [0, 1, 2, 3].map((nth) => ({ ...BADGE, x: left(site) + nth * (BADGE.width + 1), y })),
  );
  const isSmall = site.width > 0 && Math.max(site.width, site.height) <= SMALL_TARGET;
  // On a small target, a number that went past the edge would seem to belong to a neighbour.
  const isUsable = (rect: Rect): boolean =>
    isSmall
      ? rect.x <= right(site) + RIM && isFree(rect, { ...space, taken: [...legible] }, false)
      : isFree(rect, space, false);
  return corners.find(isUsable) ?? nearestFree(BADGE, { x: left(site), y: top(site) }, space);
}

function numberShapes({ at, moves }: Win, placed: Placed, ghosts: readonly Shape[], space: Space): readonly Shape[] {
  const legible = [...shapesIn(placed.diagram), ...ghosts].flatMap((shape) =>
    shape.kind === "text" && shape.text !== "" && shape.opacity !== 0 ? textBounds(shape) : [],
  );
  return moves.flatMap(({ move, before }, index) => {
    const site = siteOf(rewind(at, before), move, placed);
    const rect = site && badgeRect(site, space, legible);
    if (!rect) return [];
    legible.push(rect);
    space.taken.push(rect);
    const key = `move ${index + 1}`;
    return [
      disc(`${key} rim`, rect, BADGE.width / 2, { paint: "paper" }),
      disc(key, rect, BADGE.width / 2 - RIM, { paint: "bright" }),
      text(`${key} number`, rect, `${index + 1}`, { ink: "inverse", size: 12, bold: true }),
    ];
  });
}

const cellRect = (id: string, { bodies }: Diagram): Rect | undefined =>
  bodies.flatMap((shape) => (shape.kind === "box" && shape.key === `${id} box` ? shape : []))[0];

/** Draws a lost value, struck out, in its old cell if that is blank and otherwise next to it. */
function ghostShapes(lost: LostValue, cell: Rect, words: string, space: Space): readonly Shape[] {
  const { tint } = lost;
  const size = { width: Math.ceil(measureText(words, { size: GHOST_TEXT, bold: true })) + 22, height: GHOST_HEIGHT };
  const rect = nearestFree(size, cell, space);
  if (!rect) return [];
  space.taken.push(rect);
  const key = `ghost ${lost.cell}`;
  const label = text(`${key} text`, rect, words, { ink: "tinted", tint, size: GHOST_TEXT, bold: true });
  return [
    box(`${key} ground`, rect, 5, { paint: "paper" }),
    box(key, rect, 5, { paint: "dashed", tint, weight: 1.5 }),
    label,
    { ...strikeThrough(`${key} strike`, textBounds(label)), tint, weight: 1 },
  ];
}

/** Returns the marks of a win, and reserves their room. */
export function winShapes(win: Win, placed: Placed, space: Space, options: LiveOptions): readonly Shape[] {
  const ghosts = win.lost.flatMap((lost) => {
    const cell = cellRect(lost.cell, placed.diagram) ?? cellRect(lost.cell, diagramAt(win.at, lost.cursor, options));
    return cell ? ghostShapes(lost, cell, applyVocabulary(lost.text, options.presenter), space) : [];
  });
  return [...ghosts, ...numberShapes(win, placed, ghosts, space)];
}

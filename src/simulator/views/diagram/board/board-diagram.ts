// Lays out a *board* (a tree of diagram elements, called *marks*) as a *diagram* of positioned shapes, which the
// player, figures and exports draw. A *keyframe* (`../keyframe.ts`) later adds the messages and the callout for a
// particular step.
import { blockedDirection, cutOn, isCut, type Link } from "#simulator/kernel/world";
import { applyVocabulary } from "../../presenter";
import { linkKey } from "../../selection";
import { type Curve, distance, inflateRect, lerpPoint, type Rect, type Size, straightCurve } from "../../draw/geometry";
import { inboxShapes, layOutInboxes } from "../inbox";
import type { HitTarget } from "../layout";
import type { DiagramNode } from "../nodes";
import type { Diagram, DiagramLink, DiagramSource } from "../diagram";
import type { ShownFocus } from "./shown-focus";
import type { Cues, Staging } from "../staging";
import { arrowShapes, drawArrowLabels, drawArrows, routeShape } from "./arrows";
import { blankCanvas, type Canvas, failureBadge, routeKey } from "./canvas";
import { drawComparison } from "./comparisons";
import type { Board, Mark, Watches } from "./contract";
import { present } from "./draw";
import { chooseFocus, drawDivider, focusShapes } from "./focus";
import { layOutBoard } from "./layout";
import { allPlaced } from "./placed";
import { drawMark } from "./marks";
import { stagePastMessages } from "./past-messages";
import { describeProp } from "./props/describe-prop";
import { drawCapsule } from "./quorums";
import { pointOnRoute, type Route, segmentsOf } from "./router";
import {
  crossShare,
  freshDot,
  inFlightOnBoard,
  linkRoute,
  linksOf,
  occupyRoutes,
  stageTraffic,
  type Traffic,
} from "./traffic";
import { allMarks, isNode, isProp } from "./tree";
import { breakLines } from "./line-gaps";
import { lettersIn } from "../shapes";

interface DrawnBoard {
  readonly traffic: Traffic;
  /** The callout that the board declares, and the room reserved for a callout. */
  readonly focus: ShownFocus | undefined;
  readonly room: Rect | undefined;
}

/** Draws everything but the messages and the callout, which are placed for each keyframe. */
function drawBoard(board: Board, source: DiagramSource, size: Size): DrawnBoard {
  const { world, presenter } = source;
  const { root, metrics } = layOutBoard(board.root, size, source);
  const callout = allPlaced(root).find(({ mark }) => mark.kind === "callout");
  const own = (callout?.mark.kind === "callout" ? callout.mark.focus : undefined) ?? board.focus;
  const focus: ShownFocus | undefined = source.violation ?? (source.asking || source.hidesCallout ? undefined : own);
  const canvas: Canvas = {
    ...blankCanvas(metrics, size),
    faulty: focus?.violation ? focus.on : [],
    isDown: (id) => world.nodes[id]?.up === false,
    isPaused: (id) => world.nodes[id]?.paused === true,
    say: (words = "") => applyVocabulary(words, presenter),
  };
  // Each layer avoids the areas that earlier layers occupy.
  drawMark(root, canvas);
  for (const drawWords of canvas.deferred) drawWords();
  for (const rect of source.controls ?? []) canvas.occupied.push({ rect: inflateRect(rect, 2), cost: 0.95 });
  if (callout) canvas.obstacles.push({ rect: callout.rect, cost: 4 });
  const traffic = { board, source, canvas, fixtures: [...canvas.obstacles] };
  for (const capsule of present(board.capsules)) drawCapsule(capsule, canvas);
  for (const divider of present(board.dividers)) drawDivider(divider, canvas);
  const arrows = drawArrows(present(board.arrows), canvas);
  drawCutLinks(traffic);
  if (callout && focus) canvas.occupied.push({ rect: callout.rect, cost: 0.9 });
  drawArrowLabels(arrows, canvas, source.live);
  for (const comparison of present(board.comparisons)) drawComparison(comparison, canvas);
  return { traffic, focus, room: callout?.rect };
}

export function layOutBoardDiagram(board: Board, source: DiagramSource, size: Size): Diagram {
  const { traffic, focus, room } = drawBoard(board, source, size);
  const { canvas } = traffic;
  const stage = (cues: Cues): Staging => {
    // Each keyframe places its messages and callout on a canvas of its own.
    const staged = { ...traffic, canvas: { ...canvas, occupied: [...canvas.occupied], crosses: [...canvas.crosses] } };
    occupyRoutes(cues, staged);
    // In free play every node can be clicked, so the callout also keeps off their blank parts.
    if (source.live) staged.canvas.occupied.push(...[...cards.values()].map((rect) => ({ rect, cost: 0.1 })));
    const shown = chooseFocus(cues.showsOwnCallout ? focus : undefined, cues.focus, canvas);
    const callout = shown ? focusShapes(shown, room, staged.canvas, source.live || !room) : [];
    const { wave, strays } = stageTraffic(cues, staged);
    const inFlight = [...wave.travellers, ...strays].map(({ route }) => route);
    return { wave, strays, callout, past: stagePastMessages(cues.past ?? [], inFlight, staged) };
  };
  const dots = inFlightOnBoard(traffic);

  const marks = allMarks(board.root);
  const nodeRects = (boundsOf: (id: string) => Rect | undefined): ReadonlyMap<string, Rect> =>
    new Map(
      source.nodes.flatMap((node) => {
        const rect = boundsOf(node);
        return rect ? [[node, rect] as const] : [];
      }),
    );
  const cards = nodeRects((id) => boundsOfMark(id, canvas));
  const nodes = [...cards].map(([node, bounds]): DiagramNode => {
    const paused = canvas.isPaused(node);
    const mark = marks.filter(isNode).find(({ id }) => id === node);
    const look = {
      node,
      note: paused ? "paused" : canvas.say(mark?.role),
      up: !canvas.isDown(node),
      paused,
    };
    const subject = canvas.subjects.get(node);
    // The head of a log wears a crown instead of a heavy rim.
    if (mark?.kind === "disc")
      return { ...look, anchor: bounds, leads: mark.leads && !subject?.gutter, timerName: mark.timer };
    // Shrink the anchor, because a node's click target extends beyond it to cover rims, which a card does not have.
    const margin = Math.min(6, bounds.width / 3, bounds.height / 3);
    return {
      ...look,
      anchor: inflateRect(bounds, -margin),
      corner: canvas.m.corner,
      figure: subject?.outline && subject.icon,
    };
  });
  const targets = marks.flatMap((mark) => targetsOf(mark, canvas));
  const inboxes = layOutInboxes(
    dots,
    nodeRects((id) => canvas.subjects.get(id)?.inbox ?? cards.get(id)),
  );
  const roles = nodes.map(({ node, note }) => note && `${canvas.say(node)}: ${note}.`);
  const props = marks.filter(isProp).map((prop) => canvas.say(describeProp(prop)));
  const callout = focus ? [`${canvas.say(focus.title)}.`, canvas.say(focus.text)] : [];
  const letters = lettersIn([...canvas.ground, ...canvas.bodies]);
  let links: readonly DiagramLink[] | undefined;
  return {
    size,
    now: source.schedule.now,
    icons: nodeRects((id) => canvas.subjects.get(id)?.icon),
    nodes,
    subjects: canvas.subjects,
    links: (isWanted) =>
      isWanted ? clickableLinks(traffic, isWanted) : (links ??= clickableLinks(traffic, () => true)),
    dots,
    inboxes,
    targets,
    ground: breakLines(canvas.ground, letters),
    bodies: [...breakLines(canvas.bodies, letters), ...inboxes.flatMap(inboxShapes)],
    dotOf: (packet) => freshDot(packet, traffic),
    stage,
    watches: board.watches && watchesInVocabulary(board.watches, canvas),
    hasCallout: focus !== undefined,
    description: [...roles, canvas.say(board.description), ...props, ...callout].filter(Boolean).join(" "),
  };
}

const watchesInVocabulary = (watches: Watches, { say }: Canvas): Watches =>
  Object.fromEntries(
    Object.entries(watches).map(([name, watch]) => [name, watch && { ...watch, text: say(watch.text) }]),
  );

function targetsOf(mark: Mark, canvas: Canvas): readonly HitTarget[] {
  if (!("click" in mark) || !mark.click) return [];
  const { id = mark.click.label, click } = mark;
  const { label, node: receivers, requests, prompt, selects } = click;
  const isPhone = mark.kind === "phone";
  const rect =
    prompt === undefined ? boundsOfMark(id, canvas) : canvas.subjects.get(isPhone ? `${id} status` : id)?.rect;
  const actions = [receivers]
    .flat()
    .flatMap((node) => requests.map((input) => ({ type: "input", node, input }) as const));
  const isSlot = mark.kind === "cell" && mark.state === "unused";
  const button = prompt && {
    prompt: canvas.say(prompt),
    ...(isPhone && { inPlace: { tint: mark.tint } }),
    ...(isSlot && { inPlace: "plain" as const }),
  };
  return rect
    ? [
        {
          key: id,
          label: canvas.say(label),
          actions,
          rect: inflateRect(rect, 3),
          ...button,
          ...(selects && { selects }),
        },
      ]
    : [];
}

/** Returns the bounds of a cell or a container, or those of the whole node for any other mark. */
function boundsOfMark(id: string, { subjects }: Canvas): Rect | undefined {
  const subject = subjects.get(id);
  return subject?.isValue || subject?.isOpen ? subject.rect : subject?.node;
}

/** A cross on each of this many links would hide the picture, so an isolated node is fenced off instead. */
const FENCED_LINKS_MIN = 5;

/** Draws a fence around the node if it is isolated and has many links. Returns whether it did. */
function drawFence(node: string, { source, canvas }: Traffic): boolean {
  const links = linksOf(source).filter((link) => link.includes(node));
  const isIsolated = links.every(([a, b]) => isCut(source.world, a, b) && isCut(source.world, b, a));
  const subject = canvas.subjects.get(node);
  if (!subject || !isIsolated || links.length < FENCED_LINKS_MIN) return false;
  const { x, y, width, height } = inflateRect(subject.rect, 4);
  const corner = (right: number, down: number) => ({ x: x + (right * width) / 2, y: y + (down * height) / 2 });
  const fence = [corner(1, -1), corner(1, 1), corner(-1, 1), corner(-1, -1), corner(1, -1)];
  canvas.bodies.push(routeShape(`link ${node}`, fence, { paint: "broken", weight: canvas.m.stroke * 1.4 }));
  canvas.bodies.push(...failureBadge(`link ${node} cut`, { x: x + width / 2 + canvas.m.pill / 4, y }, canvas.m));
  return true;
}

function drawCutLinks(traffic: Traffic): void {
  const { source, canvas } = traffic;
  const fenced = source.nodes.filter((node) => drawFence(node, traffic));
  // A node that is down explains its silence, so its cut links matter only to a user who can heal them.
  const isSilent = (node: string): boolean =>
    fenced.includes(node) || (!source.live && source.world.nodes[node]?.up === false);
  for (const link of linksOf(source).filter((one) => !one.some(isSilent))) {
    const cut = cutOn(source.world, link);
    const route = cut && linkRoute(...link, traffic);
    if (!cut || !route) continue;
    const key = `link ${linkKey(link)}`;
    const at = pointOnRoute(route, crossShare(...link, route, traffic));
    const stroke = { paint: "broken", weight: canvas.m.stroke * 1.4 } as const;
    // A one-way cut is an arrow in the direction that is blocked.
    const direction = blockedDirection(cut);
    const directed = direction && linkRoute(...direction, traffic);
    canvas.ground.push(...(directed ? arrowShapes(key, directed, stroke) : [routeShape(key, route, stroke)]));
    canvas.bodies.push(...failureBadge(`${key} cut`, at, canvas.m));
    canvas.crosses.push(at);
    canvas.occupied.push({ rect: { ...at, width: canvas.m.pill, height: canvas.m.pill }, cost: 3 });
  }
}

/** A route with more points than this is a sampled curve. */
const CORNERS_MAX = 6;

/** Returns the clickable part of a link: its curve, or its longest straight segment if it has corners. */
function clickableStretch(route: Route): Curve | undefined {
  const [from, middle, to] = [0, 0.5, 1].map((share) => pointOnRoute(route, share));
  if (route.length > CORNERS_MAX && from && middle && to)
    return { from, bend: lerpPoint(lerpPoint(from, to, 0.5), middle, 2), to };
  const [longest] = segmentsOf(route).toSorted((a, b) => distance(...b) - distance(...a));
  return longest && straightCurve(...longest);
}

const clickableLinks = (
  traffic: Traffic,
  isWanted: (link: Link, hasArrow: boolean) => boolean,
): readonly DiagramLink[] =>
  linksOf(traffic.source).flatMap((link) => {
    const [a, b] = link;
    const drawn = [routeKey(a, b), routeKey(b, a)].map((key) => traffic.canvas.arrowRoutes.get(key));
    const arrows = drawn.filter((arrow) => arrow !== undefined);
    const path = isWanted(link, arrows.length > 0) ? linkRoute(a, b, traffic) : undefined;
    const route = path && clickableStretch(path);
    return route ? [{ link, route, path, arrows, cut: cutOn(traffic.source.world, link) !== undefined }] : [];
  });

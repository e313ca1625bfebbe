// Lays out a state of a turn, with its links but without its messages, which `live-layout.ts` places.
import { deepEqual } from "#simulator/kernel/canonical";
import { cutOn, type Link, sameLink } from "#simulator/kernel/world";
import { withFreshCallouts } from "#simulator/lab-kit/play/fresh-callouts";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { actionsOf } from "#simulator/lab-kit/moves/moves";
import { isCuttable, linksAt, type OfferPosition } from "#simulator/lab-kit/moves/offers";
import { sidesOf } from "#simulator/lab-kit/moves/partition";
import { movesOf, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import { withRingsOnly } from "#simulator/lab-kit/story/staged-keyframe";
import { violationCallout } from "#simulator/lab-kit/story/violations";
import { pointOnCurve, type Rect, type Size } from "#simulator/views/draw/geometry";
import type { Presenter } from "#simulator/views/presenter";
import { routeShape } from "#simulator/views/diagram/board/arrows";
import { withBriefCallout } from "#simulator/views/diagram/board/masking";
import { defaultBoard } from "#simulator/views/diagram/default-board";
import { withDivide } from "#simulator/views/diagram/divide";
import { layOutDiagram } from "#simulator/views/diagram/lay-out-diagram";
import type { Diagram, DiagramSource } from "#simulator/views/diagram/diagram";
import { composeKeyframe } from "#simulator/views/diagram/keyframe";
import type { Focus } from "#simulator/views/diagram/staging";
import { withTimers } from "#simulator/views/diagram/timers";
import { linkKey } from "#simulator/views/selection";
import { isDecisive } from "./state";
import { winOf } from "#simulator/lab-kit/play/win";
import { lettersIn } from "#simulator/views/diagram/shapes";
import { breakLines } from "#simulator/views/diagram/board/line-gaps";

/** More links than this would be a tangle. They are then cut from a node's menu, or where the picture has an arrow. */
const WIRES_MAX = 10;

export const cuttableLinks = (at: OfferPosition): readonly Link[] => linksAt(at).filter((link) => isCuttable(at, link));

export const drawsWires = (at: OfferPosition): boolean => cuttableLinks(at).length <= WIRES_MAX;

export interface LiveOptions {
  readonly size: Size;
  readonly presenter: Presenter;
  readonly showsLegend: boolean;
  /** Beside a text, the picture has rings but no callouts. */
  readonly isInline?: boolean;
  /** The mark that the user has selected. */
  readonly focus?: string | undefined;
  readonly controls?: DiagramSource["controls"];
}

/** The sentence under the picture explains, so a callout keeps only its title, and gives up its room. */
const withTitlesOnly = (source: DiagramSource): DiagramSource => ({
  ...source,
  picture: withBriefCallout(source.picture ?? defaultBoard(source)),
  violation: source.violation && { ...source.violation, text: undefined },
});

export function diagramAt(
  turn: Turn,
  cursor: number,
  { size, presenter, isInline, controls, focus }: LiveOptions,
): Diagram {
  const at = { ...turn, cursor };
  const source = { ...withFreshCallouts(diagramSourceOf(at, { presenter, focus, live: true }), at), controls };
  return layOutDiagram((isInline ? withRingsOnly : withTitlesOnly)(source), size);
}

/** Points at whatever the deciding step changed, and names the win or the rule that foiled the attempt. */
function decisiveFocus(turn: Turn, options: LiveOptions): Focus | undefined {
  if (!isDecisive(turn)) return undefined;
  const actor = turn.run.events[turn.cursor - 1]?.node;
  const before = diagramAt(turn, turn.cursor - 1, options);
  const focus = { tone: "key", nodes: [], actor, callout: "", before } as const;
  const report = winOf(turn)?.report;
  if (report) return { ...focus, callout: report.title, ...(report.on && { shapes: report.on }) };
  const rule = turn.wonAt === undefined && !options.isInline ? turn.blockedBy?.rule : undefined;
  return rule === undefined ? focus : { ...focus, callout: options.presenter.rule(rule) };
}

export function liveDiagram(turn: Turn, source: OfferPosition, options: LiveOptions): Diagram {
  const { presenter, showsLegend } = options;
  const world = worldAt(turn);
  const drawn = withTimers(diagramAt(turn, turn.cursor, options), turn.run, turn.cursor, true);
  const severed = world.cuts.flatMap(({ link, oneWayFrom }) => (oneWayFrom === undefined ? [link] : []));
  const sides = sidesOf(turn.run.model.nodes, severed);
  const diagram = sides ? withDivide(drawn, sides) : drawn;
  const hasWires = drawsWires(source);
  const links = diagram.links(
    (link, hasArrow) => cutOn(world, link) !== undefined || ((hasWires || hasArrow) && isCuttable(source, link)),
  );
  const wires = links
    .filter(({ cut, arrows }) => !cut && arrows.length === 0)
    .map(({ link, path }) => routeShape(`wire ${linkKey(link)}`, path, { paint: "faint", weight: 2.5 }));
  const focus = decisiveFocus(turn, options);
  // Until the user moves, a callout would be left over from the scenario's story.
  const isOwnRun = (turn.challenge === undefined && turn.cursor > turn.from) || movesOf(turn).length > 0;
  const showsOwnCallout = (isOwnRun && !focus?.callout) || violationCallout(turn) !== undefined;
  const keyframe = composeKeyframe(
    { ...diagram, dots: [] },
    { showsStrays: true, showsLegend, showsOwnCallout, focus },
    presenter,
  );
  return {
    ...keyframe,
    ground: [...breakLines(wires, lettersIn(keyframe.bodies)), ...keyframe.ground],
    links: () => links,
  };
}

/** Returns the target, node or link that the user would click to make a move, if the picture has one. */
export function rectOfMove(turn: Turn, move: Move, diagram: Diagram): Rect | undefined {
  const [action] = actionsOf(turn, move);
  const target = diagram.targets.find(({ actions }) => actions.some((one) => deepEqual(one, action)));
  if (target) return target.rect;
  if ("node" in move) return diagram.nodes.find(({ node }) => node === move.node)?.anchor;
  const wire = "links" in move && diagram.links().find(({ link }) => move.links.some((one) => sameLink(one, link)));
  return wire ? { ...pointOnCurve(wire.route, 0.5), width: 0, height: 0 } : undefined;
}

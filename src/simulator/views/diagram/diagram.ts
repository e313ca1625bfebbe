// A *diagram* is the picture of one state, laid out as shapes for one size. A *keyframe* (keyframe.ts) is a diagram
// that also highlights a step: its messages (the *wave*) and a callout.
//
// Charts and figures go straight to marks. Only boards need a diagram, because they are animated between two states.
import type { NodeId } from "#simulator/kernel/protocol";
import type { ScheduleState } from "#simulator/kernel/timing";
import type { Link, Packet, World } from "#simulator/kernel/world";
import type { Presenter } from "../presenter";
import type { Subject } from "./board/canvas";
import type { Board, Watches } from "./board/contract";
import type { ShownFocus } from "./board/shown-focus";
import type { Route } from "./board/router";
import type { Curve, Rect, Size } from "../draw/geometry";
import type { Inbox } from "./inbox";
import type { HitTarget } from "./layout";
import { type DiagramNode, timerShapes } from "./nodes";
import { joinWaveShapes, type MessageDot, strayShapes } from "./pose";
import { lettersIn, type Shape } from "./shapes";
import type { Cues, Staging } from "./staging";
import { breakLines } from "./board/line-gaps";

export interface DiagramSource {
  /** See `Metrics.favoursMessages`. */
  readonly favoursMessages?: boolean;
  readonly nodes: readonly NodeId[];
  readonly world: World;
  readonly schedule: ScheduleState<unknown>;
  /** The simulation's description of the diagram. Undefined for the default circle of nodes. */
  readonly picture: Board | undefined;
  readonly presenter: Presenter;
  /** The existing links, if the network is not fully connected. */
  readonly connected?: readonly Link[] | undefined;
  /** The callout of a violated invariant, which replaces the picture's own. */
  readonly violation?: ShownFocus | undefined;
  /** Whether the diagram is drawn for free play. */
  readonly live?: boolean;
  /** The places of the buttons that free play has put on the picture. Labels and the callout keep off them. */
  readonly controls?: readonly Rect[] | undefined;
  /** Whether to leave out the picture's own callout. */
  readonly hidesCallout?: boolean;
  /** Whether the scenario has an unanswered question. */
  readonly asking?: boolean;
  /** The node that the unanswered question is about. Its status is hidden, since it might reveal the answer. */
  readonly asked?: NodeId | undefined;
}

export interface DiagramLink {
  readonly link: Link;
  readonly route: Curve;
  readonly cut: boolean;
  /** The whole link, of which `route` is the longest stretch. */
  readonly path: Route;
  /** The picture's own arrows between the two nodes. */
  readonly arrows: readonly Route[];
}

export interface Diagram {
  readonly size: Size;
  readonly now: number;
  /** The part of each node that ripples when it acts: its icon, not its whole card. */
  readonly icons: ReadonlyMap<NodeId, Rect>;
  readonly nodes: readonly DiagramNode[];
  /** The position of each mark, by its id. */
  readonly subjects: ReadonlyMap<string, Subject>;
  /** Routes the links on demand, because that is a quarter of the layout's time and only the player needs them. */
  readonly links: (isWanted?: (link: Link, hasArrow: boolean) => boolean) => readonly DiagramLink[];
  readonly dots: readonly MessageDot[];
  readonly inboxes: readonly Inbox[];
  readonly targets: readonly HitTarget[];
  /** What lies beneath the messages' paths, such as enclosures and cut links. */
  readonly ground: readonly Shape[];
  /** The nodes, cells and inboxes. */
  readonly bodies: readonly Shape[];
  /** The arrows of a keyframe's wave, which lie beneath the nodes. */
  readonly trail?: readonly Shape[];
  /** The messages of a keyframe's wave and its callout, which lie above everything else. */
  readonly label?: readonly Shape[];
  /** Returns the drawable form of a message that has just been sent, or undefined if the simulation hides it. */
  readonly dotOf: (packet: Packet<unknown>) => MessageDot | undefined;
  /** Places a keyframe's messages and callout. */
  readonly stage: (cues: Cues) => Staging;
  readonly description: string;
  readonly watches: Watches | undefined;
  /** Whether the picture declares a callout of its own. */
  readonly hasCallout: boolean;
}

/** Returns every shape of a still diagram, in painting order. */
export function diagramShapes(diagram: Diagram): readonly Shape[] {
  const { paths, bodies, names } = joinWaveShapes(diagram.dots.map(strayShapes));
  return [
    ...diagram.ground,
    ...(diagram.trail ?? []),
    ...(paths.length > 0 ? breakLines(paths, lettersIn(diagram.bodies)) : []),
    ...diagram.nodes.flatMap((node) => timerShapes(node, diagram.now)),
    ...diagram.bodies,
    ...bodies,
    ...names,
    ...(diagram.label ?? []),
  ];
}

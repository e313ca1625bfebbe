// The hovered or selected item that linked views share, and everything that is highlighted with it.
import type { Link, NetAction } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { RunIndex } from "./run-index";

/** Something in a diagram, other than a node, a message or a link, that offers actions: a disk or a rack, say. */
export interface PictureTarget {
  /** Unique within the picture, and the same at every step. */
  readonly key: string;
  /** The accessible name, including the state: "Rack 3 of Cell A, failed". */
  readonly label: string;
  /** Whether a click selects the target instead of acting. */
  readonly selects?: boolean;
  /** Actions of nodes. Only those that the model allows at the current step are offered. */
  readonly actions: readonly Extract<NetAction<unknown>, { readonly node: NodeId }>[];
}

export type SelectionTarget =
  | { readonly kind: "event"; readonly event: number }
  | { readonly kind: "node"; readonly node: NodeId }
  | { readonly kind: "packet"; readonly packet: number }
  | { readonly kind: "link"; readonly link: Link }
  | { readonly kind: "target"; readonly target: PictureTarget }
  | { readonly kind: "tint"; readonly tint: string }
  | { readonly kind: "rule"; readonly rule: string };

/** The callbacks of an interactive view. A static picture has none. */
export interface InteractionHandlers {
  readonly hover?: (subject: SelectionTarget | undefined) => void;
  readonly select?: (subject: SelectionTarget) => void;
  /** Opens the subject's action menu. `anchor` positions the menu and gets the focus back afterwards. */
  readonly act?: (subject: SelectionTarget, anchor: MenuAnchor) => void;
}

/** An element, or anything else with a box on the screen. */
export interface MenuAnchor {
  getBoundingClientRect(): Readonly<Record<"left" | "top" | "width" | "height", number>>;
}

/** The items to highlight. */
export interface Highlights {
  readonly events: ReadonlySet<number>;
  readonly packets: ReadonlySet<number>;
  readonly nodes: ReadonlySet<NodeId>;
  readonly tint: string | undefined;
  readonly rule: string | undefined;
  readonly link: string | undefined;
}

const noHighlights: Highlights = {
  events: new Set(),
  packets: new Set(),
  nodes: new Set(),
  tint: undefined,
  rule: undefined,
  link: undefined,
};

export const linkKey = ([a, b]: Link): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

export const sameSelection = (a: SelectionTarget | undefined, b: SelectionTarget | undefined): boolean =>
  a === b || (a !== undefined && b !== undefined && JSON.stringify(a) === JSON.stringify(b));

export function highlightsOf(
  subject: SelectionTarget | undefined,
  events: readonly TraceEvent[],
  index: RunIndex,
): Highlights {
  if (!subject) return noHighlights;
  switch (subject.kind) {
    case "event": {
      const event = events[subject.event];
      if (!event) return noHighlights;
      const packets = [...(event.packet ? [event.packet.id] : []), ...event.sent.map(({ id }) => id)];
      const nodes = event.node === undefined ? [] : [event.node];
      return { ...noHighlights, events: new Set([subject.event]), packets: new Set(packets), nodes: new Set(nodes) };
    }
    case "packet": {
      const ends = [index.sentBy(subject.packet), index.endedBy(subject.packet)].filter((end) => end !== undefined);
      return { ...noHighlights, events: new Set(ends), packets: new Set([subject.packet]) };
    }
    case "node":
      return { ...noHighlights, nodes: new Set([subject.node]) };
    case "link":
      return { ...noHighlights, link: linkKey(subject.link) };
    case "target":
      return noHighlights;
    case "tint":
      return { ...noHighlights, tint: subject.tint };
    case "rule":
      return { ...noHighlights, rule: subject.rule };
  }
}

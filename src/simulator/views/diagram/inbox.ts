// Collapses the messages that wait at a node into one envelope with a count, so that they do not crowd the diagram.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Rect } from "../draw/geometry";
import { measureText } from "../draw/text-metrics";
import type { MessageDot } from "./pose";
import { box, line, pill, type Shape, text } from "./shapes";

export interface Inbox {
  readonly node: NodeId;
  readonly count: number;
  readonly rect: Rect;
}

const ENVELOPE = { width: 12, height: 9 };
export const INBOX_HEIGHT = 15;
const PADDING = 3;

const labelOf = (count: number): string => (count > 1 ? String(count) : "");

/** Places each inbox on the top-left corner of its node, opposite the cross that marks a crash. */
export function layOutInboxes(dots: readonly MessageDot[], anchors: ReadonlyMap<NodeId, Rect>): readonly Inbox[] {
  return [...anchors].flatMap(([node, anchor]): readonly Inbox[] => {
    const count = dots.filter((dot) => dot.inInbox && dot.packet.to === node).length;
    if (count === 0) return [];
    const width = ENVELOPE.width + 2 * PADDING + (count > 1 ? measureText(labelOf(count), { size: 12 }) + PADDING : 0);
    const x = Math.max(anchor.x - anchor.width / 2 + 2, width / 2);
    // On a small disc, the corner is too close to the name.
    const y = Math.max(anchor.y - Math.max(anchor.height / 2, INBOX_HEIGHT), INBOX_HEIGHT / 2);
    return [{ node, count, rect: { x, y, width, height: INBOX_HEIGHT } }];
  });
}

export function inboxShapes({ node, count, rect }: Inbox): readonly Shape[] {
  const key = `${node} inbox`;
  const left = rect.x - rect.width / 2 + PADDING;
  const right = left + ENVELOPE.width;
  const top = rect.y - ENVELOPE.height / 2;
  const fold = { x: (left + right) / 2, y: rect.y + 1 };
  const label = labelOf(count);
  return [
    pill(key, rect, { paint: "paper" }),
    box(`${key} envelope`, { x: fold.x, y: rect.y, ...ENVELOPE }, 1.5, { paint: "hollow" }),
    ...[left, right].map((x, side) => line(`${key} flap ${side}`, { x, y: top }, fold, { paint: "line" })),
    ...(label === ""
      ? []
      : [text(`${key} count`, { x: right + PADDING, y: rect.y }, label, { ink: "muted", size: 12, align: "start" })]),
  ];
}

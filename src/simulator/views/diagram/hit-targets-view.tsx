// The interactive layer of a diagram: transparent buttons (*hit targets*) over messages, nodes, links and other
// clickable parts, each of which is a *subject*. The buttons do not follow animations, so that nothing moves under the
// pointer.
import type { JSX } from "preact";
import type { NodeId } from "#simulator/kernel/protocol";
import type { RenderContext } from "../phrase-view";
import { linkKey, sameSelection, type SelectionTarget } from "../selection";
import {
  inflateRect,
  type Curve,
  distance,
  pointOnCurve,
  type Point,
  type Rect,
  rectContains,
  type Size,
} from "../draw/geometry";
import { routeShape } from "./board/arrows";
import { areLevel } from "../draw/rects";
import { nodeRimWidth } from "./nodes";
import type { Diagram } from "./diagram";

/** The actions available at the pictured step. */
export interface AvailableActions {
  hasActions(subject: SelectionTarget): boolean;
  /** Returns the action that a click takes immediately, or undefined if a click opens a menu. */
  direct(subject: SelectionTarget): { readonly text: string } | undefined;
  /** Whether clicking the node answers the prediction question being shown. */
  isAnswer(node: NodeId): boolean;
}

interface HitTarget {
  /** The subject's kind and name, by which the keyboard navigates. Rendered as `data-thing`. */
  readonly thing: string;
  readonly subject: SelectionTarget;
  readonly rect: Rect;
  readonly corner?: number | undefined;
  /** Whether the subject is drawn within a node, whose button must then not cover it. */
  readonly isNested?: boolean;
  readonly name: string;
  readonly mark?: "lit" | "answer" | false;
}

interface HitTargetsProps {
  readonly diagram: Diagram;
  readonly context: RenderContext;
  readonly actions: AvailableActions;
  readonly selected: SelectionTarget | undefined;
  /** The button that is the tab stop. Defaults to the first. */
  readonly stop: string | undefined;
  /** Opens the menu of something whose click makes a move: on a right click or Shift+Enter. */
  readonly more?: (subject: SelectionTarget, opener: Element) => void;
}

const areaOf = ({ width, height }: Size): number => width * height;

const squareAround = (point: Point, radius: number): Rect => inflateRect({ ...point, width: 0, height: 0 }, radius);

const inReadingOrder = (a: Rect, b: Rect): number => (areLevel(a, b) ? a.x - b.x : a.y - b.y);

function hitTargetsOf({ diagram, context: { presenter, highlights }, actions }: HitTargetsProps): readonly HitTarget[] {
  return [
    ...diagram.dots.map((dot): HitTarget => {
      const { id, from, to, message } = dot.packet;
      const { term, detail, tint } = presenter.message(message);
      const title = `${presenter.word(term)} ${detail}`.trim();
      const route = `${presenter.word(from)} to ${presenter.word(to)}`;
      // The messages of one inbox share its rectangle. A click selects the newest, and the keyboard reaches all of
      // them.
      const inbox = dot.inInbox ? diagram.inboxes.find(({ node }) => node === to) : undefined;
      return {
        thing: `packet ${id}`,
        subject: { kind: "packet", packet: id },
        rect: inbox?.rect ?? dot.rect,
        name: `Message ${title}, ${route}, ${dot.held ? "held up" : "in transit"}`,
        mark: (highlights?.packets.has(id) === true || (tint !== undefined && highlights?.tint === tint)) && "lit",
      };
    }),
    ...diagram.nodes
      .toSorted((a, b) => inReadingOrder(a.anchor, b.anchor))
      .map(({ node, anchor, up, note, corner }): HitTarget => ({
        thing: `node ${node}`,
        subject: { kind: "node", node },
        rect: inflateRect(anchor, nodeRimWidth + 2),
        corner,
        name: [`Node ${presenter.word(node)}`, up ? "up" : "down", up && note].filter(Boolean).join(", "),
        mark: actions.isAnswer(node) ? "answer" : highlights?.nodes.has(node) === true && "lit",
      })),
    ...diagram.targets.flatMap(({ rect, ...target }): readonly HitTarget[] => {
      const subject = { kind: "target", target } as const;
      const isInert = !actions.hasActions(subject);
      const isNested = diagram.nodes.some(({ anchor }) => rectContains(anchor, rect) && areaOf(rect) < areaOf(anchor));
      return isInert ? [] : [{ thing: `target ${target.key}`, subject, rect, isNested, name: target.label }];
    }),
    ...diagram.links().map(({ link, route, cut }): HitTarget => ({
      thing: `link ${linkKey(link)}`,
      subject: { kind: "link", link },
      rect: squareAround(pointOnCurve(route, 0.5), 10),
      name: `Link ${link.map((node) => presenter.word(node)).join("–")}${cut ? ", cut" : ""}`,
    })),
  ];
}

const spanOf = ({ from, to }: Curve): number => distance(from, to);

export function HitTargetsView(props: HitTargetsProps): JSX.Element {
  const { diagram, actions, selected, stop } = props;
  const { gestures, highlights } = props.context;
  const hitTargets = hitTargetsOf(props);
  const tabStop = hitTargets.some(({ thing }) => thing === stop) ? stop : hitTargets[0]?.thing;
  // Where two lines run close together the shorter is on top, since the longer can also be reached further along.
  const longestFirst = diagram.links().toSorted((a, b) => spanOf(b.route) - spanOf(a.route));
  const pointerHandlers = (subject: SelectionTarget) => ({
    onMouseEnter: () => gestures?.hover?.(subject),
    onMouseLeave: () => gestures?.hover?.(undefined),
    onClick: ({ currentTarget, shiftKey }: { readonly currentTarget: Element; readonly shiftKey: boolean }) =>
      ((shiftKey && props.more) || gestures?.act)?.(subject, currentTarget),
    onContextMenu: (event: { readonly currentTarget: Element; preventDefault(): void }) => {
      if (props.more) event.preventDefault();
      props.more?.(subject, event.currentTarget);
    },
  });
  return (
    <>
      <svg class="link-reaches" {...diagram.size} aria-hidden="true">
        {longestFirst.map(({ link, path, arrows }) => (
          <path
            key={linkKey(link)}
            class={highlights?.link === linkKey(link) ? "lit" : ""}
            d={[path, ...arrows].map((route) => routeShape("", route, { paint: "faint", weight: 0 }).d).join("")}
            {...pointerHandlers({ kind: "link", link })}
          />
        ))}
      </svg>
      {hitTargets.map(({ thing, subject, rect: { x, y, width, height }, corner, isNested, name, mark }) => {
        const direct = actions.direct(subject);
        return (
          <button
            type="button"
            key={thing}
            class={["hit", `for-${subject.kind}`, isNested && "nested", sameSelection(selected, subject) ? "lit" : mark]
              .filter(Boolean)
              .join(" ")}
            style={{
              left: `${x - width / 2}px`,
              top: `${y - height / 2}px`,
              width: `${width}px`,
              height: `${height}px`,
              ...(corner !== undefined && { borderRadius: `${corner}px` }),
            }}
            data-thing={thing}
            tabIndex={thing === tabStop ? 0 : -1}
            aria-label={name}
            {...(direct ? { "aria-description": direct.text } : { "aria-haspopup": "menu" })}
            onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && gestures?.hover?.(subject)}
            onBlur={() => gestures?.hover?.(undefined)}
            {...pointerHandlers(subject)}
          />
        );
      })}
    </>
  );
}

// One numbered row of the discussion: a point of the group's, or a question of ours.
import type { ComponentChildren, JSX } from "preact";
import { useContext, useLayoutEffect, useRef } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import { Icon } from "#simulator/views/icon.tsx";
import { removeGuideControls } from "../guide-excerpt";
import { rendered } from "../step-props";
import { ScrollingContext } from "./use-followed-rows";
import { useGuideText } from "./use-guide-text";

interface RowProps {
  readonly kind: "point" | "question";
  readonly number: number;
  readonly html: string;
  /** The id of the point in the session's text, whose own words then replace `html`. */
  readonly point?: string | undefined;
  readonly isPrivate: boolean | undefined;
  readonly isCurrent: boolean;
  readonly isDone?: boolean;
  readonly select: () => void;
  readonly children?: ComponentChildren;
}

/** Returns the id of the element that holds a row's text. */
export const rowTextId = (kind: RowProps["kind"], number: number): string => `think-${kind}-${number}`;

/** The text may have links, and can be selected, so only the number is a button. A click anywhere selects the row. */
export function Row(props: RowProps): JSX.Element {
  const { kind, number, html, point, isPrivate, isCurrent, isDone, select, children } = props;
  const text = useRef<HTMLParagraphElement>(null);
  useGuideText(text, point && `#${CSS.escape(point)} > .claim`, removeGuideControls);
  const row = useRef<HTMLLIElement>(null);
  const isScrolling = useContext(ScrollingContext);
  const wasClicked = useRef(false);
  useLayoutEffect(() => {
    if (isCurrent && row.current && !wasClicked.current && !isScrolling.current) bringIntoView(row.current);
    wasClicked.current = false;
  }, [isCurrent]);
  const onClick = ({ target }: MouseEvent): void => {
    if (target instanceof Element && target.closest("a")) return;
    wasClicked.current = kind === "point" && !isCurrent;
    select();
  };
  return (
    <li class={`think-row think-${kind}`} ref={row} aria-current={isCurrent || undefined}>
      <div class="think-claim" onClick={onClick}>
        <button
          type="button"
          aria-label={`${kind} ${number}${isDone ? ", done" : ""}`}
          aria-describedby={rowTextId(kind, number)}
          aria-expanded={isCurrent}
        >
          {isDone ? <Icon name="tick" /> : number}
        </button>
        <p id={rowTextId(kind, number)} ref={text} data-text-of={point} {...shadingIf(isPrivate)} {...rendered(html)} />
      </div>
      {children}
    </li>
  );
}

/** Leaves the focus in the bar or in a field, so that the reader can press on or keep typing. */
function bringIntoView(row: HTMLElement): void {
  // The notes above the row, and the pane beside it, are in place by the next frame.
  requestAnimationFrame(() => row.scrollIntoView({ block: "nearest" }));
  if (document.hasFocus() && !document.activeElement?.closest(".path-bar, textarea, input"))
    row.querySelector("button")?.focus({ preventScroll: true });
}

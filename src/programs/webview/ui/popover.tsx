// Floating surfaces. The browser's top layer keeps them above the page and unclipped, and Floating UI places them.
import {
  autoUpdate,
  computePosition,
  flip,
  offset,
  type Placement,
  type ReferenceElement,
  shift,
  size,
} from "@floating-ui/dom";
import type { ComponentProps, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

const gap = 6;
const padding = 8;

export interface PopoverOptions {
  readonly anchor: ReferenceElement;
  readonly placement?: Placement;
  /** Where there is too little room, covers the anchor instead of shrinking and scrolling. */
  readonly mayCover?: boolean;
  /** The control that opened the popover. Pressing it does not count as a press outside. */
  readonly opener?: Element | undefined;
  /** Called on Escape or a press outside. The caller closes the popover. */
  readonly onDismiss?: () => void;
}

/** Shows an element of the document next to its anchor, and keeps it there. Returns the function that hides it. */
export function showPopover(element: HTMLElement, options: PopoverOptions): () => void {
  // An "auto" popover would close on the release of the right click that opened it, and let Escape reach the page too.
  element.popover = "manual";
  element.classList.add("popover");
  element.showPopover();
  void place(element, options);
  let frame = 0;
  // Placing may resize the element, which is not allowed while resize observers are being notified.
  const placeSoon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => void place(element, options));
  };
  const stopPlacing = autoUpdate(options.anchor, element, placeSoon, { layoutShift: false });
  const listeners = new AbortController();
  listenForDismissal(element, options, listeners.signal);
  return () => {
    stopPlacing();
    cancelAnimationFrame(frame);
    listeners.abort();
    if (element.matches(":popover-open")) element.hidePopover();
  };
}

async function place(
  element: HTMLElement,
  { anchor, placement = "bottom-start", mayCover = false }: PopoverOptions,
): Promise<void> {
  const { style } = element;
  // The side is chosen by the natural height.
  style.maxBlockSize = "";
  const shrink = size({
    padding,
    apply: ({ availableHeight }) => style.setProperty("max-block-size", `${availableHeight}px`),
  });
  const { x, y } = await computePosition(anchor, element, {
    strategy: "fixed",
    placement,
    middleware: [
      offset(gap),
      flip({ padding, crossAxis: false, flipAlignment: false }),
      shift({ padding, crossAxis: mayCover }),
      !mayCover && shrink,
    ],
  });
  style.left = `${Math.round(x)}px`;
  style.top = `${Math.round(y)}px`;
}

function listenForDismissal(element: HTMLElement, { opener, onDismiss }: PopoverOptions, signal: AbortSignal): void {
  if (!onDismiss) return;
  const onKeyDown = (event: KeyboardEvent): void => {
    // Escape closes only the innermost of nested popovers.
    if (event.key !== "Escape" || element.querySelector(":popover-open")) return;
    // A popover that has gone with its surroundings must not swallow the key.
    if (element.checkVisibility({ visibilityProperty: true })) {
      event.preventDefault();
      event.stopPropagation();
    }
    if (element.contains(document.activeElement) && opener instanceof HTMLElement) opener.focus();
    onDismiss();
  };
  const onPointerDown = ({ target }: PointerEvent): void => {
    if (target instanceof Node && !element.contains(target) && !opener?.contains(target)) onDismiss();
  };
  document.addEventListener("keydown", onKeyDown, { capture: true, signal });
  document.addEventListener("pointerdown", onPointerDown, { capture: true, signal });
}

/** Returns an anchor that stays at a rectangle of the viewport. */
export const anchorAt = (rect: DOMRect): ReferenceElement => ({ getBoundingClientRect: () => rect });

/** Returns the box of the last line of text that may wrap. */
export const lastLineOf = (text: Element | Range): DOMRect =>
  [...text.getClientRects()].at(-1) ?? text.getBoundingClientRect();

interface PopoverProps extends PopoverOptions, Pick<ComponentProps<"div">, "children" | "onKeyDown"> {
  readonly class: string;
  readonly onDismiss: () => void;
}

/** A popover that is open for as long as it is rendered. By default, an element that anchors it is also its opener. */
export function Popover({ class: extra, children, onKeyDown, onDismiss, ...options }: PopoverProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const dismiss = useRef(onDismiss);
  dismiss.current = onDismiss;
  const opener = options.anchor instanceof Element ? options.anchor : undefined;
  useLayoutEffect(
    () =>
      element.current
        ? showPopover(element.current, { opener, ...options, onDismiss: () => dismiss.current() })
        : undefined,
    [options.anchor],
  );
  return (
    <div class={`popover ${extra}`} ref={element} onKeyDown={onKeyDown}>
      {children}
    </div>
  );
}

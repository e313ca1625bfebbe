// Follows the pointer, the focus and a finger over a turn's picture, and turns a press into a move or a menu.
import type { TargetedPointerEvent } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { distance, type Point, type Rect } from "#simulator/views/draw/geometry";
import { type MenuAnchor, sameSelection, type SelectionTarget } from "#simulator/views/selection";
import { clickVerb, type Verb, verbsOf } from "./touch";
import type { TurnControls } from "./use-turn";

/** What the user is pointing at or has focused. `rect` is set for a message. */
interface Aim {
  readonly subject: SelectionTarget;
  readonly rect: Rect | undefined;
}

export interface Touch {
  readonly aimed: Aim | undefined;
  readonly verbsOf: (subject: SelectionTarget) => readonly Verb[];
  readonly aim: (subject: SelectionTarget | undefined, rect?: Rect) => void;
  readonly move: (move: Move) => void;
  /** Makes the subject's usual move or, if it has none, opens its menu. */
  readonly press: (subject: SelectionTarget, opener: MenuAnchor) => void;
  /** Opens the subject's menu. */
  readonly more: (subject: SelectionTarget, opener: MenuAnchor) => void;
  /** Returns whether the pointer has just moved over the picture. */
  readonly isReaching: (time: number) => boolean;
}

/** The time that the pointer has to get from a thing to its verbs, and that it counts as moving. */
const LEAVING_MS = 220;
const REACHING_MS = 350;
const LONG_PRESS_MS = 500;
/** After a press, the pointer aims at nothing until it has moved this many pixels. */
const JITTER = 8;

type Timer = ReturnType<typeof setTimeout> | undefined;

/** Returns the touch, and the event handlers for the element around the picture. */
export function useTouch({ state, source, context, take }: TurnControls) {
  const [aimed, setAimed] = useState<Aim>();
  const pointer = useMemo(
    () => ({
      movedAt: -Infinity,
      isFinger: false,
      isLong: false,
      pressedAt: undefined as Point | undefined,
      /** What has come to lie under the pointer since the press. */
      under: undefined as Aim | undefined,
      leaving: undefined as Timer,
      pressing: undefined as Timer,
    }),
    [],
  );
  const touch: Touch = {
    aimed,
    verbsOf: (subject) => verbsOf(state.mode.turn, source, subject, context.presenter),
    aim: (subject, rect) => {
      clearTimeout(pointer.leaving);
      pointer.under = subject && { subject, rect };
      if (!subject) pointer.leaving = setTimeout(() => setAimed(undefined), LEAVING_MS);
      else if (!pointer.isFinger && !pointer.pressedAt)
        setAimed((prev) => (sameSelection(prev?.subject, subject) ? prev : { subject, rect }));
    },
    move: (move) => {
      pointer.under = undefined;
      setAimed(undefined);
      take(move);
    },
    press: (subject, opener) => {
      const verb = clickVerb(touch.verbsOf(subject), subject);
      if (verb) touch.move(verb.move);
      else touch.more(subject, opener);
    },
    more: (subject, opener) => {
      setAimed(undefined);
      context.gestures?.act?.(subject, opener);
    },
    isReaching: (time) => time - pointer.movedAt < REACHING_MS,
  };
  const endPress = (): void => clearTimeout(pointer.pressing);
  const resumeAiming = (): void => {
    const { pressedAt, under } = pointer;
    pointer.pressedAt = undefined;
    if (pressedAt && under) touch.aim(under.subject, under.rect);
  };
  const handlers = {
    onPointerMove: ({ pointerType, clientX: x, clientY: y }: TargetedPointerEvent<HTMLElement>): void => {
      pointer.movedAt = performance.now();
      pointer.isFinger = pointerType === "touch";
      if (pointer.pressedAt && distance(pointer.pressedAt, { x, y }) > JITTER) resumeAiming();
    },
    onKeyUp: resumeAiming,
    // Safari on iOS sends no "contextmenu" for a long press.
    onPointerDown: ({ pointerType, target, clientX: x, clientY: y }: TargetedPointerEvent<HTMLElement>): void => {
      pointer.pressedAt = { x, y };
      pointer.isFinger = pointerType === "touch";
      pointer.isLong = false;
      if (!pointer.isFinger) return;
      pointer.pressing = setTimeout(() => {
        pointer.isLong = true;
        target?.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true }));
      }, LONG_PRESS_MS);
    },
    onPointerUp: endPress,
    onPointerCancel: endPress,
    onClickCapture: (event: Event): void => {
      if (pointer.isLong) event.stopPropagation();
      pointer.isLong = false;
    },
  };
  return { touch, handlers };
}

// The top edge of the sheet that opens in the card's place. Pulling it up shrinks the picture, but never hides it.
import type { JSX, TargetedPointerEvent } from "preact";
import { useRef } from "preact/hooks";
import { IconButton } from "../../ui/button";

interface GripProps {
  /** The height by which the sheet exceeds the card, in pixels. The style sheet limits it. */
  readonly lift: number;
  readonly setLift: (lift: number) => void;
}

/** More than any pane allows. */
export const FULL_LIFT = 1000;
/** A press that moves by fewer pixels than this is a click. */
const DRAG_MIN = 4;

export function SheetGrip({ lift, setLift }: GripProps): JSX.Element {
  const press = useRef({ y: 0, lift: 0, isDrag: false });
  const toggle = (): void => setLift(lift > 0 ? 0 : FULL_LIFT);
  const grab = ({ currentTarget: grip, pointerId, clientY: y }: TargetedPointerEvent<HTMLElement>): void => {
    const { height, minHeight } = getComputedStyle(grip.parentElement ?? grip);
    grip.setPointerCapture(pointerId);
    press.current = { y, lift: parseFloat(height) - parseFloat(minHeight), isDrag: false };
  };
  const drag = ({ currentTarget: grip, pointerId, clientY }: TargetedPointerEvent<HTMLElement>): void => {
    if (!grip.hasPointerCapture(pointerId)) return;
    const rise = press.current.y - clientY;
    press.current.isDrag ||= Math.abs(rise) >= DRAG_MIN;
    if (press.current.isDrag) setLift(Math.max(press.current.lift + rise, 0));
  };
  return (
    <>
      <span
        class="sheet-grip"
        onPointerDown={grab}
        onPointerMove={drag}
        onClick={() => press.current.isDrag || toggle()}
      />
      <IconButton name={lift > 0 ? "Show less" : "Show more"} icon={lift > 0 ? "down" : "up"} press={toggle} />
    </>
  );
}

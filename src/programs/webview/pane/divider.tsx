// The line between the text and the pane. The columns change only on release, because a PDF is slow to redraw.
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import { applyShare, storedShare } from "./pane-width";

const shares = { min: 20, usual: 50, max: 75 };
const keySteps: Readonly<Record<string, number>> = { ArrowLeft: 5, ArrowRight: -5 };

export function Divider(): JSX.Element {
  const [share, setShare] = useState(() => storedShare.get() ?? null);
  const [draggedTo, setDraggedTo] = useState<number>();
  useLayoutEffect(() => applyShare(share), [share]);
  const choose = (next: number | null): void => {
    const limited = next === null ? null : clamp(Math.round(next), shares.min, shares.max);
    setShare(limited);
    storedShare.set(limited);
  };
  return (
    <div
      class="pane-divider"
      role="separator"
      tabIndex={0}
      aria-label="Width of the pane"
      aria-orientation="vertical"
      aria-valuemin={shares.min}
      aria-valuemax={shares.max}
      aria-valuenow={share ?? shares.usual}
      style={{ left: draggedTo === undefined ? "" : `${draggedTo}px` }}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={({ currentTarget, pointerId, clientX }) =>
        currentTarget.hasPointerCapture(pointerId) && setDraggedTo(clientX)
      }
      onPointerUp={({ clientX }) => draggedTo !== undefined && choose(100 * (1 - clientX / innerWidth))}
      onLostPointerCapture={() => setDraggedTo(undefined)}
      onDblClick={() => choose(null)}
      onKeyDown={({ key }) => keySteps[key] && choose((share ?? shares.usual) + keySteps[key])}
    />
  );
}

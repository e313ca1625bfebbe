// The part of a verdict that shows how the goal was won: the numbered moves, and what people are left holding.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { rewind } from "../../../lab-kit/play/turn";
import { moveLabel } from "../../../lab-kit/play/moves";
import type { Win } from "../../../lab-kit/play/win";
import type { Presenter } from "../../../views/presenter";
import { EndingView } from "../ending-view";

interface WinProps {
  readonly win: Win;
  readonly presenter: Presenter;
}

export function WinView({ win, presenter }: WinProps): JSX.Element {
  const { at, moves, told } = win;
  const labels = useMemo(
    () => moves.map(({ move, before }) => moveLabel(rewind(at, before), move, presenter)),
    [win, presenter],
  );
  return (
    <>
      {told.length > 0 && <EndingView ending={told} />}
      <ol class="win-moves" aria-label="Your moves">
        {labels.map((label) => (
          <li>{label}</li>
        ))}
      </ol>
    </>
  );
}

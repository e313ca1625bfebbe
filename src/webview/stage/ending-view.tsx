// Shows how one side of a pair has turned out.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { Side } from "../../lab-kit/story/pair";
import { describeEnding, drawEnding } from "../../views/diagram/board/props/ending";
import { MarksView } from "../../views/draw/marks-view";
import { useSize } from "../ui/use-size";

export function EndingView({ ending }: Pick<Side, "ending">): JSX.Element {
  const [ref, { width }] = useSize<HTMLSpanElement>({ width: 0, height: 0 });
  const drawn = useMemo(() => (width > 0 ? drawEnding(ending, width) : undefined), [ending, width]);
  return (
    <span class="stage-ending" ref={ref}>
      {drawn && <MarksView marks={drawn.marks} size={drawn.size} label={describeEnding(ending)} />}
    </span>
  );
}

// Keyboard navigation in the timeline: along a lane, or to the operation in an adjacent lane that is closest in time.
import type { History, Operation } from "#simulator/histories/history";
import type { LaneLayout } from "#simulator/views/history/history-lanes";

export function adjacentOperation(
  history: History,
  { lanes, laneOf }: LaneLayout,
  selected: number | undefined,
  key: string,
): number | undefined {
  const first = lanes.find(({ operations }) => operations.length > 0)?.operations[0];
  const isArrow = key.startsWith("Arrow") || key === "Home" || key === "End";
  if (!isArrow) return undefined;
  if (selected === undefined) return first;
  const lane = laneOf[selected] as number;
  const laneOperations = lanes[lane]?.operations ?? [];
  const at = laneOperations.indexOf(selected);
  switch (key) {
    case "ArrowLeft":
      return laneOperations[Math.max(at - 1, 0)];
    case "ArrowRight":
      return laneOperations[Math.min(at + 1, laneOperations.length - 1)];
    case "Home":
      return laneOperations[0];
    case "End":
      return laneOperations.at(-1);
    case "ArrowUp":
      return nearest(history, lanes[lane - 1]?.operations, selected);
    case "ArrowDown":
      return nearest(history, lanes[lane + 1]?.operations, selected);
    default:
      return undefined;
  }
}

function nearest(history: History, operations: readonly number[] | undefined, selected: number): number {
  const time = (history[selected] as Operation).invoked;
  const distance = (index: number): number => Math.abs((history[index] as Operation).invoked - time);
  return (operations ?? []).reduce(
    (best, index) => (best === selected || distance(index) < distance(best) ? index : best),
    selected,
  );
}

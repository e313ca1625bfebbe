// How the presenter moves and drops stops in the overview.
import { withStopDropped, withStopMoved } from "../../reading/meeting/arrangement";
import type { Stop } from "../../reading/meeting/running-order";
import { announce } from "../ui/status";
import type { Meeting } from "./use-meeting";

export function moveStop({ arrange, arrangement, stops }: Meeting, { id, label }: Stop, by: -1 | 1): void {
  const moved = withStopMoved(arrangement, stops, id, by);
  arrange(moved);
  if (moved !== arrangement) announce(`“${label}” is now stop ${moved.order.indexOf(id) + 1}.`);
}

/** The stop that takes the place of the current one is selected. */
export function dropStop({ arrange, arrangement, stops, stop: current, at, select }: Meeting, stop: Stop): void {
  arrange(withStopDropped(arrangement, stop.id));
  announce(`“${stop.label}” is now a spare, after the recap.`);
  if (stop === current) select(stops[at + 1]);
}

/** Returns what a key does to the selected stop, if anything. */
export function stopEditFor(meeting: Meeting, key: string, hasShift: boolean): (() => void) | undefined {
  const { stop } = meeting;
  if (stop.kind === "recap") return undefined;
  if (key === "Delete") return () => dropStop(meeting, stop);
  const by = ({ ArrowLeft: -1, ArrowRight: 1 } as const)[key];
  if (!hasShift || by === undefined) return undefined;
  return () => {
    meeting.select(stop);
    moveStop(meeting, stop, by);
  };
}

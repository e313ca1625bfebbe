// How the presenter moves and drops stops in the overview.
import { withStopAdded, withStopMoved, withStopsDropped } from "#reading/meeting/arrangement";
import type { Stop } from "#reading/meeting/running-order";
import { announce } from "../ui/status";
import type { Meeting } from "./use-meeting";

/** `to` is an index into the running order. */
export function moveStop({ changeTalk, talk, stops }: Meeting, stop: Stop, to: number): void {
  if (withStopMoved(talk, stops, stop, to) === talk) return;
  changeTalk((before) => withStopMoved(before, stops, stop, to));
  announce(`“${stop.label}” is now stop ${to + 1}.`);
}

/** The stop that takes the place of the current one is selected. */
export function dropStop({ changeTalk, stops, stop: current, at, select }: Meeting, stop: Stop): void {
  changeTalk((before) => withStopsDropped(before, [stop.id]));
  // The overview does not list what is personal among its spares.
  const undo = { name: "Undo", act: () => changeTalk((before) => withStopAdded(before, stop.id)) };
  if (stop.isPersonal) announce(`“${stop.label}” was removed from your talk.`, undo);
  else announce(`“${stop.label}” is now a spare, after the recap.`);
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
    moveStop(meeting, stop, meeting.at + by);
  };
}

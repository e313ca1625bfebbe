// An agenda is rendered ahead of time, so the page corrects its dates when the meeting is led.
import { hasMet } from "../schedule/meeting-day";
import type { Agenda } from "./agenda";

/** A recap that is copied within this time of a meeting's date is taken to be that meeting's. */
const recapDelayMaxMs = 6 * 86_400_000;

/** Returns the agenda for a meeting that is led at `now`, which may be long after its season. */
export function agendaAt(agenda: Agenda, now: number): Agenda {
  const { day, next } = agenda;
  const today = new Intl.DateTimeFormat(undefined, { day: "numeric", month: "long" }).format(now);
  return {
    ...agenda,
    day: Date.parse(agenda.meeting ?? "") + recapDelayMaxMs < now ? today : day,
    next: next && !hasMet(next, now) ? next : undefined,
  };
}

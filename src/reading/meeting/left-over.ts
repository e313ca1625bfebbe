// What a meeting's minutes leave to do, for its page and for the start of the next meeting.
import type { Public } from "../publishing/privacy";
import { recapOf } from "./public-recap";
import type { Session } from "../model/session";
import { agendaQuestions } from "./agenda";
import { floorQuestions } from "./floor-questions";
import { minutedQuestions, noMinutes, readMinutes } from "../minutes/minutes";
import { carriedOver, type LeftOver } from "./recap";

/** Without minutes, as on a site that withholds them, nothing says which questions were answered. */
export function leftOverFrom(session: Public<Session>): LeftOver | undefined {
  const minuted = minutedQuestions(session.body);
  const questions = [...agendaQuestions(session), ...floorQuestions(minuted)];
  const minutes = readMinutes(session.body, [...questions, ...minuted]);
  if (Object.keys(minutes).length === 0) return undefined;
  const stops = questions.map((question) => ({ ...question, question }));
  const recap = recapOf(stops, minuted, (id) => minutes[id] ?? noMinutes);
  const { actions } = recap;
  const open = carriedOver(recap);
  return actions.length + open.length > 0 ? { actions, open } : undefined;
}

// Keeps a session's own prose, and whatever the gate doubts, out of the requests that a page sends to a model.
import { lettersAndDigits } from "#base/text";
import { shownWords } from "../markdown/inline-model";
import type { Note } from "../model/note";
import type { Session } from "../model/session";
import { searchedLettersOf, shownTextOf, withheldTest } from "../publishing/withheld-passages";
import { isPublicRequest, partsNamed } from "./public-request";

/** A reading's title and remarks are about the paper, and may be sent. */
const ownProseOf = (session: Session): string => shownTextOf({ ...session, title: "", readings: [] });

const guidesOf = ({ borrowed = [] }: Session): string => borrowed.map(({ session }) => shownTextOf(session)).join("\n");

/** Whether a note is on the session's own text or on one of its own questions, rather than on a paper or a guide. */
export function isOnOwnProse({ target, citation }: Pick<Note, "target" | "citation">, session: Session): boolean {
  if (citation) return false;
  const isOnOwnPoint = session.points.some(({ id }) => id === target.point);
  return (
    isOnOwnPoint ||
    (target.quote !== undefined && withheldTest(ownProseOf(session), guidesOf(session))(target.quote.exact))
  );
}

/** A shorter sentence may occur in a guide or a question by chance. */
const sentenceLengthMin = 40;

/** Returns whether a request may be sent. `session` is undefined if it is a guide, or has no prose. */
export function mayBeSent(request: string, session: Session | undefined): boolean {
  if (!isPublicRequest({ messages: [{ text: request }] })) return false;
  if (!session) return true;
  const sent = lettersAndDigits(request);
  // The session may itself quote the paper, a guide, its remarks or a simulation.
  const paper = request.match(partsNamed("paper|title|simulations?|simulator|run"))?.join("") ?? "";
  const allowed = lettersAndDigits(paper) + searchedLettersOf(guidesOf(session) + JSON.stringify(session.readings));
  return shownWords(ownProseOf(session))
    .split(/\n|(?<=[.?!])\s/)
    .map(lettersAndDigits)
    .every((sentence) => sentence.length < sentenceLengthMin || !sent.includes(sentence) || allowed.includes(sentence));
}

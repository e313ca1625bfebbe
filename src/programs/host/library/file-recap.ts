// Files a recap from the chat as a session's questions and minutes.
import * as vscode from "vscode";
import { minutesOfRecap, type PastedRecap, questionsOfRecap, refuseMarkedRecap } from "#reading/chat/pasted-recap";
import { agendaQuestions } from "#reading/meeting/agenda";
import { floorQuestions } from "#reading/meeting/floor-questions";
import { type MinutedQuestion, minutedQuestions, noMinutes, readMinutes } from "#reading/minutes/minutes";
import { mainReadings } from "#reading/path/steps";
import { publicSession } from "#reading/publishing/privacy";
import type { SessionEntry } from "./catalogue";
import type { SessionLibrary } from "./library";
import { changeMinutes } from "./minutes-file";
import { addQuestionsTo } from "./session-file";

export async function requireSession(library: SessionLibrary, uri: string): Promise<SessionEntry> {
  const entry = await library.session(uri);
  if (!entry) throw new Error(vscode.l10n.t("This session no longer exists at {0}.", uri));
  return entry;
}

/** `shared` are the questions that members shared as notes. Filing the same recap again changes nothing. */
export async function fileRecap(
  library: SessionLibrary,
  uri: string,
  recap: Pick<PastedRecap, "topics">,
  shared: readonly MinutedQuestion[],
): Promise<void> {
  refuseMarkedRecap(recap);
  const before = await requireSession(library, uri);
  await addQuestionsTo(library, before, questionsOfRecap(recap, agendaQuestions(before.session)));
  const entry = await requireSession(library, uri);
  const session = publicSession(entry.session);
  const reading = session.paper ?? mainReadings(session)[0]?.id ?? "";
  await changeMinutes(library, entry, (source) => {
    const minuted = minutedQuestions(source);
    const topics = [...agendaQuestions(session), ...shared, ...floorQuestions(minuted), ...minuted];
    const minutes = readMinutes(source, topics);
    const entryOf = (id: string) => minutes[id] ?? noMinutes;
    return minutesOfRecap(recap, { topics, reading, entryOf });
  });
  await library.refresh();
}

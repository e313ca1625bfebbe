// Finds the questions with which a session opens in the editor.
import { outlineOf } from "#reading/path/outline";
import { questionsToRecall, type Recall } from "#reading/path/recall";
import { publicSession } from "#reading/publishing/privacy";
import { allSessions, type Catalogue, type SessionEntry } from "./catalogue";
import type { PaperProgress } from "./paper-progress";
import { builtInLabs } from "./simulations/known-labs";

const isBuiltIn = (lab: string): boolean => builtInLabs.some(({ id }) => id === lab);

/** Private text is left out, because it could not be shaded away from its own page. */
export function recallBefore(entry: SessionEntry, catalogue: Catalogue, progress: PaperProgress): Recall | undefined {
  const last = progress.lastGuideBefore(entry, allSessions(catalogue));
  if (!last) return undefined;
  const outline = outlineOf(publicSession(last.session));
  const questions = questionsToRecall(outline, progress.pathIn(last), isBuiltIn);
  return questions.length > 0 ? { session: last.uri, title: outline.title, questions } : undefined;
}

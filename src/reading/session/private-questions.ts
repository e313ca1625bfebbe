// Finds the private questions among a session's question files. A file that is faulty, and so left out, counts too,
// because the session's own file may still hold its minutes.
import { questionFilesOf, questionsFolder, questionText } from "../meeting/question-files";
import { privatePoints, publicSession } from "../publishing/privacy";
import { withoutPrivateParts } from "../publishing/private-fields";
import { parseBody } from "./parse-body";
import { Problems } from "./problem";
import { withPublicVersion } from "./public-version";
import type { DiscussionPoint, LabRegistry, Session } from "./session";
import type { SessionFile } from "./session-file";

type Question = Pick<DiscussionPoint, "id" | "text" | "under"> & { readonly group?: string };

/** A file without a point is known by its name and its first line of text. */
export function questionsIn(file: SessionFile, registry: LabRegistry): readonly Question[] {
  const body = questionText(file);
  const { points } = parseBody({ body, bodyLine: 0, groups: undefined, paper: undefined }, registry, new Problems());
  if (points.length > 0) return points;
  const text = body.split("\n").find((line) => /[\p{L}\p{N}]/u.test(line) && !line.startsWith(":::"));
  return text === undefined ? [] : [{ id: file.fileName.slice(questionsFolder.length + 1, -".md".length), text }];
}

function taggedQuestionsIn(file: SessionFile, registry: LabRegistry): readonly Question[] {
  const source = withoutPrivateParts(file.source);
  if (source === file.source) return [];
  const shown = questionsIn({ ...file, source }, registry);
  return questionsIn(file, registry).filter(({ id }) => !shown.some((each) => each.id === id));
}

/** Withholds what a session's own file says about its private question files. It adds no question to the session. */
export function withPrivateQuestions(session: Session, files: readonly SessionFile[], registry: LabRegistry): Session {
  const own = questionFilesOf(session, files);
  if (own.length === 0 || session.isPrivate) return session;
  const found = new Set(own.flatMap((file) => taggedQuestionsIn(file, registry)));
  if (found.size === 0 && !session.publicVersion) return session;
  const shown = publicSession(session);
  const filed = own.flatMap((file) => questionsIn(file, registry));
  const privateGroups = session.groups.filter(({ id }) => !shown.groups.some((each) => each.id === id));
  for (const question of filed) if (privateGroups.some(({ id }) => id === question.group)) found.add(question);
  // The loop also visits the ids that it adds, so it reaches the follow-ups of follow-ups.
  const ids = new Set([...privatePoints(session), ...found].map(({ id }) => id));
  for (const id of ids) {
    for (const followUp of [...session.points, ...filed].filter(({ under }) => under === id)) {
      found.add(followUp);
      ids.add(followUp.id);
    }
  }
  if (found.size === 0) return session;
  const privateQuestions = [...found].map(({ id, text }) => ({ id, text }));
  return withPublicVersion({ ...session, privateQuestions }, shown, registry);
}

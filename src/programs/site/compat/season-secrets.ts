// Finds what is private across a season's files, and withholds what a session says about it: the minutes on a private
// question, and the words in a link to private text. A faulty file counts too, although it is left out.
import { uniqueBy } from "#base/maps";
import { isQuestionFile, questionFilesOf, questionsFolder, questionText } from "#reading/meeting/question-files";
import { privateLinkKeys } from "./private-links";
import { publicSession } from "#reading/publishing/privacy";
import { isPrivateFile } from "./private-files";
import { withoutPrivateParts } from "./private-fields";
import { parseBody } from "#reading/session/parse-body";
import { parseSession } from "#reading/session/parse-session";
import { Problems } from "#reading/model/problem";
import type { DiscussionPoint, LabRegistry, Session } from "#reading/model/session";
import type { SessionFile } from "#reading/session/session-file";

export interface SeasonSecrets {
  /** The private questions, even those in faulty files. */
  readonly points: readonly Pick<DiscussionPoint, "id" | "text">[];
  /** The keys of the private headings and passages that links name. */
  readonly headings: readonly string[];
}

type Question = Pick<DiscussionPoint, "id" | "text" | "under"> & { readonly group?: string };

/** A file without a point is known by its name and its first line of text. */
function questionsIn(file: SessionFile, registry: LabRegistry): readonly Question[] {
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

/** Returns the questions in files of their own that are private because their session or their group is. */
function coveredQuestionsOf(
  session: Session,
  files: readonly SessionFile[],
  registry: LabRegistry,
): readonly Question[] {
  const shown = publicSession(session);
  const groups = session.groups.filter(({ id }) => !shown.groups.some((each) => each.id === id));
  if (groups.length === 0 && !session.isPrivate) return [];
  return questionFilesOf(session, files)
    .flatMap((file) => questionsIn(file, registry))
    .filter(({ group }) => session.isPrivate === true || groups.some(({ id }) => id === group));
}

function privateQuestions(
  sessions: readonly Session[],
  files: readonly SessionFile[],
  registry: LabRegistry,
): SeasonSecrets["points"] {
  const found: Question[] = [
    ...sessions.flatMap((session) => [...privatePoints(session), ...coveredQuestionsOf(session, files, registry)]),
    ...files.flatMap((file) => taggedQuestionsIn(file, registry)),
  ];
  if (found.length === 0) return [];
  const all = [...sessions.flatMap(({ points }) => points), ...files.flatMap((file) => questionsIn(file, registry))];
  // The loop also visits the ids that it adds, so it reaches the follow-ups of follow-ups.
  const ids = new Set(found.map(({ id }) => id));
  for (const id of ids) {
    for (const followUp of all.filter(({ under }) => under === id)) {
      found.push(followUp);
      ids.add(followUp.id);
    }
  }
  return uniqueBy(found, ({ id, text }) => `${id} ${text}`).map(({ id, text }) => ({ id, text }));
}

/** `files` are those of the sessions and the questions. `others` are the texts of any further files of the season. */
export function seasonSecretsOf(
  sessions: readonly Session[],
  files: readonly SessionFile[],
  others: readonly string[],
  registry: LabRegistry,
): SeasonSecrets {
  const points = privateQuestions(sessions, files.filter(isQuestionFile), registry);
  return { points, headings: privateLinkKeys([...files.map(({ source }) => source), ...others], points) };
}

/** Returns the points that a session's public version lacks, or whose group it lacks. */
function privatePoints(session: Session): readonly Question[] {
  const { points, groups } = publicSession(session);
  const isHidden = (id: string): boolean =>
    [session.groups, groups].map((all) => all.some((group) => group.id === id)).join() === "true,false";
  return session.points.filter(({ id, group }) => isHidden(group) || !points.some((point) => point.id === id));
}

/** Parses a session, with what the filter leaves of it as its public version. */
export function withOldPublicVersion({ fileName, source }: SessionFile, registry: LabRegistry): Session {
  const { session } = parseSession(source, fileName, registry);
  const shown = withoutPrivateParts(source);
  if (shown === source || session.isPrivate) return session;
  const { session: publicVersion } = parseSession(shown, fileName, registry);
  return { ...session, publicVersion, ...(isPrivateFile(source) && { isPrivate: true }) };
}

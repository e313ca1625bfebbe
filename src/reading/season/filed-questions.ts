// Adds the questions that have files of their own to a parsed session. They follow its text, so every line of the
// session's own file keeps its number.
import { questionFilesOf, questionText } from "../meeting/question-files";
import { membersGroup } from "../meeting/question-id";
import { parseBody, withBody } from "../session/parse-body";
import { type Problem, Problems } from "../model/problem";
import type { SessionFile } from "../session/session-file";
import { currentSections } from "../session/sections";
import type { DiscussionPoint, LabRegistry, ParsedSession, Session } from "../model/session";

/** Returns the heading that separates the questions from the session's last section, unless that is the discussion. */
function headingFor(session: Session): readonly string[] {
  const anchors = currentSections(session).flatMap(({ level, folded, anchor }) =>
    level <= 2 && !folded ? anchor : [],
  );
  const at = anchors.indexOf("section-discussion");
  return at < 0 ? ["## Discussion"] : at < anchors.length - 1 ? ["## More questions"] : [];
}

function pointIn(file: SessionFile, registry: LabRegistry): DiscussionPoint | undefined {
  const text = { body: questionText(file), bodyLine: 0, groups: undefined, paper: undefined };
  return parseBody(text, registry, new Problems()).points[0];
}

/** Puts each follow-up below its parent. Those whose parent is in the session's own file come first, nearest to it. */
function inThreads(files: readonly SessionFile[], registry: LabRegistry): readonly SessionFile[] {
  if (!files.some(({ source }) => source.includes("under="))) return files;
  const questions = files.map((file) => {
    const { id, under } = pointIn(file, registry) ?? {};
    return { file, id, under };
  });
  const ordered = new Set<SessionFile>();
  const add = ({ file, id }: (typeof questions)[number]): void => {
    if (ordered.has(file)) return;
    ordered.add(file);
    for (const each of questions) if (id !== undefined && each.under === id) add(each);
  };
  const ofSession = questions.filter(({ under }) => under !== undefined && !questions.some(({ id }) => id === under));
  for (const each of [...ofSession, ...questions.filter(({ under }) => under === undefined), ...questions]) add(each);
  return [...ordered];
}

/** A faulty question is left out with a warning, so that one member's file cannot hold up the season. */
export function withFiledQuestions(
  parsed: ParsedSession,
  files: readonly SessionFile[],
  registry: LabRegistry,
): ParsedSession {
  const { session } = parsed;
  const own = questionFilesOf(session, files);
  if (own.length === 0) return parsed;
  const { paper } = session;
  const isDeclared = session.groups.some(({ id }) => id === membersGroup.id);
  const groups = isDeclared ? session.groups : [...session.groups, { ...membersGroup, ours: false, line: 0 }];
  const taken = new Set([...session.points, ...session.retired].map(({ id }) => id));
  const accepted = new Map<string, SessionFile>();
  const warnings = new Array<Problem>();
  const earlier = [...session.points];
  for (const file of inThreads(own, registry)) {
    const problems = new Problems();
    const [point] = parseBody(
      { body: questionText(file), bodyLine: 0, groups, paper, earlier },
      registry,
      problems,
    ).points;
    const error = problems.all().find(({ severity }) => severity === "error");
    if (point && !error) {
      if (taken.has(point.id)) continue;
      accepted.set(point.id, file);
      earlier.push(point);
    } else if (questionText(file) !== "") {
      const skipped = new Problems();
      skipped.warn({ line: 0 }, `${file.fileName} is left out. ${error?.message ?? "It holds no discussion point."}`);
      warnings.push(...skipped.all());
    }
  }
  const problems = [...parsed.problems, ...warnings];
  if (accepted.size === 0) return { session, problems };
  const body = `${[session.body, ...headingFor(session), ...[...accepted.values()].map(questionText)].join("\n\n")}\n`;
  const extended = withBody({ ...session, groups }, body, registry);
  const points = extended.points.map((point) => {
    const file = accepted.get(point.id)?.fileName;
    return file === undefined ? point : { ...point, file };
  });
  return { session: { ...extended, points }, problems };
}

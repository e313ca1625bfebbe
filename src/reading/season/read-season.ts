// Reads a season's file and its sessions, sorts them by number, and checks the links between them.
import { closestMatch } from "../closest-match";
import { splitIntoLines } from "../markdown/block-model";
import { type Problem, Problems, replacementFixes } from "../model/problem";
import type { LabRegistry, ParsedSession, Season, Session } from "../model/session";
import { isMembersOnly, movedTextFileOf } from "../publishing/audience";
import { publicComment } from "../publishing/gate";
import { isGuideFolder } from "../session/guide-folder";
import { sessionFileLinkPattern } from "../session/parse-links";
import { asPrivateSession } from "../session/parse-session";
import type { PreparsedLookup } from "../session/preparsed";
import { linkTargetIds, sessionIdLookup, type SessionIdLookup } from "../session/season-ids";
import { isSessionFile, type SessionFile } from "../session/session-file";
import { wholeFileNames, withStoredCalls } from "./members-only";
import type { OwnSeason } from "./parse-season";
import { findSeasonCopies, type SeasonCopy } from "./season-copies";
import { SeasonVersions } from "./season-versions";

export interface ParsedSeason {
  readonly season: Season;
  /** The problems in season.md. */
  readonly problems: readonly Problem[];
  /** In the order of `season.sessions`. */
  readonly sessions: readonly ParsedSession[];
  /** The conflict copies, which are no part of the season. */
  readonly copies: readonly SeasonCopy[];
}

/**
 * `found` are the session files, the members' questions, the remarks, and any files of the members-only folder.
 * `source` is season.md, or undefined if there is none. A file that `preparsed` finds is not parsed again.
 *
 * Each session is returned as its owner sees it, with the text that has been moved out of it. If that is not what may
 * go out, it has a `publicVersion`. The problems are those of the files as they are stored.
 */
export function readSeason(
  source: string | undefined,
  folderName: string,
  found: readonly SessionFile[],
  registry: LabRegistry,
  preparsed?: PreparsedLookup,
  hasPassedGate = false,
): ParsedSeason {
  const wholeNames = wholeFileNames(new Map(found.map((file) => [file.fileName, file.source])));
  const listed = [
    ...(source === undefined ? [] : [{ fileName: "season.md", source }]),
    ...found.flatMap((file) => {
      const fileName = wholeNames.get(file.fileName);
      if (fileName === undefined) return isMembersOnly(file.fileName) ? [] : file;
      return fileName.includes("/") || isSessionFile(fileName, file.source, true) ? { ...file, fileName } : [];
    }),
  ];
  const copies = findSeasonCopies(source === undefined ? [{ fileName: "season.md", source: "" }, ...listed] : listed);
  const ignored = found.filter(({ fileName }) => isMembersOnly(fileName) && !wholeNames.has(fileName));
  const versions = new SeasonVersions({ folderName, listed, copies, ignored, registry, preparsed, hasPassedGate });
  const { stored, whole, shown } = versions;
  const all = [...stored.sessions]
    .map(([fileName, { session: asStored, problems }]) => {
      const { isPrivate: _, ...session } = whole.sessions.get(fileName)?.session ?? asStored;
      const publicVersion = shown.sessions.get(fileName)?.session;
      const place = wholeNames.has(movedTextFileOf(fileName)) && { storedAs: movedTextFileOf(fileName) };
      if (!publicVersion || asStored.isPrivate)
        return { session: { ...asPrivateSession(session, registry), ...place }, problems };
      return { session: { ...session, ...versions.privacyOf(fileName, publicVersion) }, problems };
    })
    .toSorted((a, b) => rankOf(a.session) - rankOf(b.session) || (a.session.fileName < b.session.fileName ? -1 : 1));
  const seasonFields = { ...fieldsOf(whole.own), ...versions.privacyOf("season.md", fieldsOf(shown.own)) };
  const parsed = all.filter(({ session }) => !session.deleted);
  const deleted = all.flatMap(({ session }) => (session.deleted ? { id: session.id, fileName: session.fileName } : []));
  const season = {
    ...seasonFields,
    ...(source === undefined &&
      isGuideFolder({ sessions: parsed.map(({ session }) => session) }) && { title: `Guide: ${folderName}` }),
    sessions: parsed.map(({ session }) => session),
    ...(deleted.length > 0 && { deleted }),
  };
  const asStored = (session: Session): Session => stored.sessions.get(session.fileName)?.session ?? session;
  const findSessionId = sessionIdLookup({ ...season, sessions: season.sessions.map(asStored) });
  const sessions = parsed.map(({ session, problems: before }) => {
    const linkProblems = new Problems();
    checkLinks(asStored(session), season, findSessionId, linkProblems);
    checkSeasonMembership(session, season, linkProblems);
    return { session, problems: [...before, ...linkProblems.all()].toSorted((a, b) => a.line - b.line) };
  });
  const problems = [...stored.own.problems, ...versions.warnings()];
  return withStoredCalls({ season, problems, sessions, copies }, versions.details ?? {});
}

const fieldsOf = ({ problems: _, ...fields }: OwnSeason): Omit<Season, "sessions"> => fields;

function checkLinks(session: Session, season: Season, findSessionId: SessionIdLookup, problems: Problems): void {
  for (const { kind, id, ...range } of session.seasonLinks) {
    if (findSessionId(kind, id) !== undefined) continue;
    if (kind === "session" && sessionFileLinkPattern.test(id)) {
      const targetSession = season.sessions.find(({ fileName }) => fileName === id);
      if (targetSession)
        problems.error(
          range,
          "Link to another session by its id, not its file name.",
          replacementFixes(range, `session:${targetSession.id}`),
        );
      continue;
    }
    const suggestion = closestMatch(id, linkTargetIds(kind, season));
    // A link that was answered as public may lead to a private session, which a clone lacks.
    const isAnswered = splitIntoLines(session.body)[range.line - session.bodyLine]?.includes(publicComment);
    problems[isAnswered ? "warn" : "error"](
      range,
      kind === "session" && id.includes("/")
        ? `There is no built-in guide "${id}".`
        : `There is no ${kind} "${id}" in this season.`,
      replacementFixes(range, suggestion === undefined ? undefined : `${kind}:${suggestion}`),
    );
  }
}

/** Returns the error of a session whose id an earlier one has. */
export function duplicateIdProblems(session: Session, { sessions }: Season): readonly Problem[] {
  const first = sessions.find(({ id }) => id === session.id);
  if (!first || first === session) return [];
  const message = `The id "${session.id}" is already used by ${first.fileName}. Choose another one.`;
  return [{ line: 0, message, severity: "error" }];
}

function checkSeasonMembership(session: Session, season: Season, problems: Problems): void {
  const others = season.sessions.slice(0, season.sessions.indexOf(session));
  for (const { line, message } of duplicateIdProblems(session, season)) problems.error({ line }, message);
  const sameNumber = others.find(
    ({ number, isPrivate }) => number === session.number && !session.closing && !isPrivate,
  );
  if (sameNumber)
    problems.error(
      { line: 0 },
      `The number ${session.number} is already used by ${sameNumber.fileName}. Choose another one.`,
    );
}

const rankOf = ({ number, closing }: Session): number => (closing ? Number.MAX_SAFE_INTEGER : number);

// Reads a season's file and its sessions, sorts them by number, and checks the links between them.
import { addToGroup } from "../../base/maps";
import { parseMarkdown } from "../render/markdown";
import type { MarkdownContext } from "../render/markdown-context";
import { isQuestionFile } from "../meeting/question-files";
import { withoutPrivateParts } from "../publishing/private-fields";
import { withoutTaggedSeasonText } from "../publishing/private-files";
import { withRemarks } from "../remarks/attach-remarks";
import { isRemarksFile } from "../session/remarks-file";
import { YamlFields } from "../markdown/yaml/fields";
import { withFiledQuestions } from "./filed-questions";
import { isGuideFolder } from "../session/guide-folder";
import { normalisedSource, parseYaml, splitFrontMatter } from "../markdown/yaml/front-matter";
import { parseDay, parseInstant, isTimeZone } from "../dates/instant";
import { asPrivateSession, parseSession, parseMinutes } from "../session/parse-session";
import type { PreparsedLookup } from "../session/preparsed";
import { closestMatch } from "../closest-match";
import { replacementFixes, type Problem, Problems } from "../model/problem";
import { sessionFileLinkPattern } from "../session/parse-links";
import { parseSiteSettings } from "../session/site-settings";
import type { SessionFile } from "../session/session-file";
import { linkTargetIds, sessionIdLookup, type SessionIdLookup } from "../session/season-ids";
import { seasonSecretsOf, withSeasonSecrets } from "./season-secrets";
import type { LabRegistry, ParsedSession, Season, Session, NamedTimeZone } from "../model/session";
import { parseBook, withBook } from "../session/season-book";
import { findSeasonCopies, isMorePrivate, type SeasonCopy } from "./season-copies";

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
 * `found` are the session files, the members' questions and the remarks. `source` is season.md, or undefined if there
 * is none. A file that `preparsed` finds is not parsed again.
 * A file is withheld whole while another version of it is more private.
 */
export function readSeason(
  source: string | undefined,
  folderName: string,
  found: readonly SessionFile[],
  registry: LabRegistry,
  preparsed?: PreparsedLookup,
): ParsedSeason {
  const seasonFile = { fileName: "season.md", source: source ?? "" };
  const copies = findSeasonCopies([seasonFile, ...found]);
  const files = found.filter((file) => !copies.some(({ copy }) => copy === file));
  const written = files
    .filter((file) => !isQuestionFile(file) && !isRemarksFile(file))
    .map((file) => ({ file, ...(preparsed?.(file) ?? parseSession(file.source, file.fileName, registry)) }));
  const withheld = new Set(
    [...copies, ...pairsWithOneId(written)].flatMap(({ copy, original }) =>
      isMorePrivate(copy, original) ? original : [],
    ),
  );
  const own = written.map((each) =>
    withheld.has(each.file) ? { ...each, session: asPrivateSession(each.session, registry) } : each,
  );
  const secrets = seasonSecretsOf(
    own.map(({ session }) => session),
    found,
    [seasonFile.source],
    registry,
  );
  const redacted = withheld.has(seasonFile)
    ? undefined
    : source && withoutPrivateParts(withoutTaggedSeasonText(source), secrets);
  const { problems, ...seasonFields } = {
    ...parseSeason(source, folderName),
    ...(redacted !== source && publicFieldsOf(redacted, folderName)),
  };
  const all = own
    .map(({ file, session, problems }) => ({
      session: withSeasonSecrets(session, file.source, secrets, registry),
      problems,
    }))
    .map((parsed) => withFiledQuestions(parsed, files, secrets, registry, withheld))
    .map((parsed) => ({
      ...parsed,
      session: withRemarks(parsed.session, files.filter(isRemarksFile), secrets, withheld),
    }))
    .map((parsed) => ({ ...parsed, session: withBook(parsed.session, seasonFields) }))
    .toSorted((a, b) => rankOf(a.session) - rankOf(b.session) || (a.session.fileName < b.session.fileName ? -1 : 1));
  const parsed = all.filter(({ session }) => !session.deleted);
  const deleted = all.flatMap(({ session }) => (session.deleted ? { id: session.id, fileName: session.fileName } : []));
  const season = {
    ...seasonFields,
    ...(source === undefined &&
      isGuideFolder({ sessions: parsed.map(({ session }) => session) }) && { title: `Guide: ${folderName}` }),
    sessions: parsed.map(({ session }) => session),
    ...(deleted.length > 0 && { deleted }),
  };
  const findSessionId = sessionIdLookup(season);
  const sessions = parsed.map(({ session, problems: before }) => {
    const linkProblems = new Problems();
    checkLinks(session, season, findSessionId, linkProblems);
    checkSeasonMembership(session, season, linkProblems);
    return { session, problems: [...before, ...linkProblems.all()].toSorted((a, b) => a.line - b.line) };
  });
  return { season, problems, sessions, copies };
}

/** Pairs the sessions that claim one id both ways, since either may be the original. */
function pairsWithOneId(sessions: readonly (ParsedSession & { readonly file: SessionFile })[]): readonly SeasonCopy[] {
  const byId = new Map<string, SessionFile[]>();
  for (const { file, session } of sessions) if (!session.deleted) addToGroup(byId, session.id, file);
  return [...byId.values()].flatMap((files) =>
    files.flatMap((original) => files.flatMap((copy) => (copy === original ? [] : { copy, original }))),
  );
}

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
    problems.error(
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

const withoutSessions: MarkdownContext = {
  groups: [],
  registry: { lab: () => undefined, ids: [] },
  home: () => undefined,
};

type OwnSeason = Omit<Season, "sessions"> & { readonly problems: readonly Problem[] };

function publicFieldsOf(redacted: string | undefined, folderName: string): Pick<Season, "publicVersion"> {
  const { problems: _, ...publicVersion } = parseSeason(redacted, folderName);
  return { publicVersion };
}

function parseSeason(source: string | undefined, folderName: string): OwnSeason {
  const problems = new Problems();
  const { yaml, yamlLine, body } =
    source === undefined
      ? { yaml: undefined, yamlLine: 0, body: "" }
      : splitFrontMatter(normalisedSource(source, problems), problems);
  const parsedYaml = parseYaml(yaml ?? "", yamlLine, problems);
  const readable = yaml !== undefined && parsedYaml.isComplete;
  const fields = new YamlFields(parsedYaml.root, "This season", parsedYaml, readable ? problems : new Problems());
  const need = yaml === undefined ? "optional" : "required";
  const published = fields.text("published") ?? "";
  if (published !== "" && parseInstant(published) === undefined) {
    fields.error(
      "published",
      `"${published}" is not an instant. Write it with its zone, as in "2021-06-16T21:52:01-04:00".`,
    );
  }
  const minutes = parseMinutes(fields);
  const where = fields.text("where");
  const call = fields.text("call");
  const question = fields.text("question");
  return {
    id: fields.text("id", need) ?? folderName,
    title: fields.text("title", need) ?? folderName,
    group: fields.text("group") ?? "",
    short: fields.text("short") ?? "",
    description: fields.text("description") ?? "",
    ...(question === undefined ? {} : { question }),
    from: fields.text("from") ?? "",
    to: fields.text("to") ?? "",
    published,
    ...(minutes === undefined ? {} : { minutes }),
    ...(where === undefined ? {} : { where }),
    ...(call === undefined ? {} : { call }),
    uid: fields.text("uid") ?? "",
    zones: fields.maps("zones", "Zone").flatMap((zone) => parseZoneField(zone)),
    ...parseDaysOff(fields),
    ...parseBook(fields),
    ...parseSiteSettings(fields),
    body,
    glossary: body.includes("<!-- key -->") ? parseMarkdown(body, withoutSessions).key : [],
    problems: problems.all(),
  };
}

function parseDaysOff(fields: YamlFields): Pick<Season, "daysOff"> {
  const listed = fields.texts("daysOff");
  const days = listed.filter((day) => parseDay(day) !== undefined);
  if (days.length < listed.length) fields.warn("daysOff", 'Each entry of "daysOff" must be a day, such as 2027-01-19.');
  return days.length === 0 ? {} : { daysOff: [...new Set(days)].toSorted() };
}

function parseZoneField(fields: YamlFields): readonly NamedTimeZone[] {
  const zone = fields.text("zone", "required");
  if (zone === undefined) return [];
  if (isTimeZone(zone)) return [{ zone, name: fields.text("name") ?? zone }];
  fields.error("zone", `"${zone}" is not a time zone. Use a name such as "Asia/Hong_Kong".`);
  return [];
}

const rankOf = ({ number, closing }: Session): number => (closing ? Number.MAX_SAFE_INTEGER : number);

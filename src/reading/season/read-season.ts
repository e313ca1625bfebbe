// Reads a season's file and its sessions, sorts them by number, and checks the links between them.
import { addToGroup, getOrInsert } from "../../base/maps";
import { parseMarkdown } from "../render/markdown";
import type { MarkdownContext } from "../render/markdown-context";
import { isQuestionFile, questionFilesOf } from "../meeting/question-files";
import { endingInBlankLine } from "../lossless";
import { detailsFile, isMembersOnly, mayPublish, minutesFileOf, movedTextFileOf } from "../publishing/audience";
import { callTest } from "../publishing/calls";
import { isPrivateFile } from "../publishing/private-files";
import { doubtsIn, factsOf } from "./gated-files";
import { damagedDetails, detailsSection, parseDetails, withStoredCalls } from "./members-only";
import { withMovedText } from "./moved-text";
import { remarksFileOf, withRemarks } from "../remarks/attach-remarks";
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

/** One version of a season's files, parsed. The sessions are keyed by file name. */
interface Version {
  readonly own: OwnSeason;
  readonly sessions: ReadonlyMap<string, ParsedSession>;
}

const isSession = (file: SessionFile): boolean =>
  file.fileName !== "season.md" && !isQuestionFile(file) && !isRemarksFile(file);

const errorCount = ({ own, sessions }: Version): number =>
  [own, ...sessions.values()].flatMap(({ problems }) => problems).filter(({ severity }) => severity === "error").length;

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
  const ignored = (name: string): string | undefined => found.find(({ fileName }) => fileName === name)?.source;
  const listed = [
    ...(source === undefined ? [] : [{ fileName: "season.md", source }]),
    ...found.filter(({ fileName }) => !isMembersOnly(fileName)),
  ];
  const copies = findSeasonCopies(source === undefined ? [{ fileName: "season.md", source: "" }, ...listed] : listed);
  const files = listed.filter((file) => !copies.some(({ copy }) => copy === file));
  const details = parseDetails(ignored(detailsFile));
  const parses = new Map<string, ParsedSession>();
  const parseFile = (file: SessionFile): ParsedSession =>
    getOrInsert(
      parses,
      `${file.fileName}\n${file.source}`,
      () => preparsed?.(file) ?? parseSession(file.source, file.fileName, registry),
    );
  /** `textOf` returns a file's text in this version, or undefined to omit the file. */
  const parseVersion = (textOf: (file: SessionFile) => string | undefined): Version => {
    const texts = files.flatMap((file) => {
      const shown = textOf(file);
      return shown === undefined ? [] : shown === file.source ? file : { ...file, source: shown };
    });
    const own = parseSeason(texts.find(({ fileName }) => fileName === "season.md")?.source, folderName);
    const sessions = texts.filter(isSession).map((file) => {
      const { session, problems } = withFiledQuestions(parseFile(file), texts, registry);
      const flag = minutesOf(file).length > 0 && { hasMinutesFile: true as const };
      return [
        file.fileName,
        { session: { ...withBook(withRemarks(session, texts), own), ...flag }, problems },
      ] as const;
    });
    return { own, sessions: new Map(sessions) };
  };
  const minutesOf = ({ fileName }: Pick<SessionFile, "fileName">): readonly SessionFile[] =>
    found.filter((file) => file.fileName === minutesFileOf(fileName) && file.source.trim() !== "");
  const joined = (text: string, minutes: readonly SessionFile[]): string =>
    minutes.reduce((all, file) => endingInBlankLine(all) + file.source, text);
  const stored = parseVersion((file) => joined(file.source, minutesOf(file)));

  const movedFrom = ({ fileName }: Pick<SessionFile, "fileName">): string => ignored(movedTextFileOf(fileName)) ?? "";
  const detailsOf = ({ fileName }: SessionFile): string => detailsSection(details?.[fileName]);
  const hasMovedText = (file: SessionFile): boolean => movedFrom(file) + detailsOf(file) !== "";
  const withDetails = (text: string, file: SessionFile): string =>
    detailsOf(file) === "" ? text : endingInBlankLine(text) + detailsOf(file);
  const restored = (placesFields: boolean): Version =>
    parseVersion((file) =>
      joined(
        withDetails(withMovedText(file.source, movedFrom(file), placesFields), file),
        minutesOf(file).map((each) => ({ ...each, source: withMovedText(each.source, movedFrom(each)) })),
      ),
    );
  const inPlace = [...files, ...files.flatMap(minutesOf)].some(hasMovedText) ? restored(true) : stored;
  // A field may no longer fit, as when the list that held it has been rewritten.
  const whole = errorCount(inPlace) > errorCount(stored) ? restored(false) : inPlace;

  // A file is withheld whole while another version of it is more private.
  const written = files.filter(isSession).flatMap((file) => {
    const parsed = stored.sessions.get(file.fileName);
    return parsed ? { ...parsed, file } : [];
  });
  const withheld = new Set([
    ...[...copies, ...pairsWithOneId(written)].flatMap(({ copy, original }) =>
      isMorePrivate(copy, original) ? original : [],
    ),
    ...files.filter((file) => (isQuestionFile(file) || isRemarksFile(file)) && isPrivateFile(file.source)),
  ]);
  const rules = { hasCall: mayPublish(stored.own, "call-links") ? () => false : callTest([], [], stored.own.ask) };
  const gated = hasPassedGate ? [] : files.filter((file) => !withheld.has(file));
  const doubts = gated.flatMap((file) => [file, ...minutesOf(file)]).flatMap((file) => doubtsIn(file, rules));
  const doubtsAbout = (some: readonly SessionFile[]) =>
    doubts.filter(({ file }) => some.some(({ fileName }) => fileName === file));
  const filesOf = ({ fileName }: SessionFile): readonly SessionFile[] => {
    const { session } = stored.sessions.get(fileName) ?? {};
    return [
      ...files.filter((file) => file.fileName === fileName),
      ...minutesOf({ fileName }),
      ...(session ? questionFilesOf(session, files) : []),
      ...(session?.readings.flatMap((reading) => remarksFileOf(reading, files) ?? []) ?? []),
    ];
  };
  const publicText = (file: SessionFile): string | undefined => {
    if (withheld.has(file)) return isRemarksFile(file) ? "" : undefined;
    const own = doubtsAbout(filesOf(file));
    const minutes = minutesOf(file).filter((each) => doubtsAbout([each]).length === 0);
    if (own.length === 0) return joined(file.source, minutes);
    return isQuestionFile(file) || isRemarksFile(file) ? "" : joined(factsOf(file, own), minutes);
  };
  const shown = doubts.length + withheld.size === 0 ? stored : parseVersion(publicText);
  const privacyOf = <Part>(parts: readonly SessionFile[], publicVersion: Part) => {
    const own = doubtsAbout(parts);
    const differs = own.length > 0 || parts.some((file) => withheld.has(file) || hasMovedText(file));
    return { ...(differs && { publicVersion }), ...(own.length > 0 && { doubts: own }) };
  };

  const seasonFiles = files.filter(({ fileName }) => fileName === "season.md");
  const [ownFields, publicFields] = [withoutProblems(whole.own), withoutProblems(shown.own)];
  const seasonFields = { ...ownFields, ...privacyOf(seasonFiles, publicFields) };
  const damage = { line: 0, message: damagedDetails, severity: "warning" } as const;
  const problems = [...stored.own.problems, ...(details ? [] : [damage])];
  const all = written
    .map(({ file, session: asStored, problems: own }) => {
      const { session = asStored } = whole.sessions.get(file.fileName) ?? {};
      const { session: publicVersion } = shown.sessions.get(file.fileName) ?? {};
      if (!publicVersion || asStored.isPrivate) return { session: asPrivateSession(session, registry), problems: own };
      const parts = [...filesOf(file), ...(stored.own.book ? seasonFiles : [])];
      const { isPrivate: _, ...rest } = session;
      return { session: { ...rest, ...privacyOf(parts, publicVersion) }, problems: own };
    })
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
  const asStored = (session: Session): Session => stored.sessions.get(session.fileName)?.session ?? session;
  const findSessionId = sessionIdLookup({ ...season, sessions: season.sessions.map(asStored) });
  const sessions = parsed.map(({ session, problems: before }) => {
    const linkProblems = new Problems();
    checkLinks(asStored(session), season, findSessionId, linkProblems);
    checkSeasonMembership(session, season, linkProblems);
    return { session, problems: [...before, ...linkProblems.all()].toSorted((a, b) => a.line - b.line) };
  });
  return withStoredCalls({ season, problems, sessions, copies }, details ?? {});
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

const withoutProblems = ({ problems: _, ...fields }: OwnSeason): Omit<Season, "sessions"> => fields;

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

// Puts a season's Markdown through the gate, with the rules of its website.
import { lettersAndDigits } from "#base/text";
import { withLineFeeds } from "#reading/lossless";
import { propertyIn } from "#reading/markdown/front-matter";
import { type Inline, isLink, readInlines } from "#reading/markdown/inline-model";
import { wikiLinkAsLink } from "#reading/markdown/wiki-links";
import { isQuestionFile, questionFilesOf } from "#reading/meeting/question-files";
import { withdrawnQuestions } from "#reading/minutes/withdrawn-minutes";
import { safeDecodeUri } from "#reading/model/anchor";
import { parseDestination } from "#reading/model/destination";
import { findNamedFile } from "#reading/model/file-names";
import type { Note } from "#reading/model/note";
import type { Season, Session } from "#reading/model/session";
import { mayPublish, minutesFileOf, movedTextFileOf } from "#reading/publishing/audience";
import { callTest } from "#reading/publishing/calls";
import { doubtReasons, type GateRules, publicComment, taggedLinesIn } from "#reading/publishing/gate";
import { saysMinutes, saysPrivate } from "#reading/publishing/labels";
import { hasCopiedLabel } from "#reading/publishing/note-link-labels";
import { hasPrivateTag, privatePoints, publicSession, withoutPrivateTags } from "#reading/publishing/privacy";
import { isPrivateFile } from "#reading/publishing/private-files";
import { hasBegun } from "#reading/minutes/public-minutes";
import { remarksFileOf } from "#reading/remarks/attach-remarks";
import { wholeFileNames } from "#reading/season/members-only";
import { extractKeptLines } from "#reading/session/kept-lines";
import type { SessionFile } from "#reading/session/session-file";
import {
  type Doubt,
  fileDoubts,
  leftoverDoubt,
  lineDoubt,
  nameDoubts,
  publicCopyDoubt,
  roomDoubts,
  type StoredFile,
} from "./doubts";
import { importedLineTest } from "./imported-lines";
import { hiddenPointsIn, leftoverLines, linesOnPrivateSteps, privateAnchorTest } from "./leftovers";
import { privateOriginalOf } from "./public-copies";
import type { SeasonFolder } from "../read/read-season-folder";

export const publishesMinutesOf = (season: Season, session: Session, now: number): boolean =>
  mayPublish(season, "minutes") && hasBegun(session, now);

/** Also applies to a session's file. */
export const isPrivatePage = (name: string, text: string, { audience }: Season): boolean =>
  isPrivateFile(text) ||
  hasPrivateTag(name) ||
  (audience !== "internal" && propertyIn(text, "audience") === "internal");

export interface SeasonGate {
  /** The rules for any text of the season. */
  readonly rules: GateRules;
  /** Those of season.md, the sessions, and their questions, remarks and minutes. */
  readonly doubts: readonly Doubt[];
  /** A page is published only if a link leads to it, which `followFileLinks` finds out. */
  readonly pageDoubts: (name: string) => readonly Doubt[];
  /** Those of the pages that a text mentions, and of the text that only a meeting or an export would show. */
  readonly otherDoubts: () => readonly Doubt[];
}

const wordsOfName = (path: string): string =>
  safeDecodeUri(path)
    .replace(/^.*\/|\.\w+$/g, "")
    .replace(/[_-](?=\p{L})/gu, " ");

const headingsIn = (texts: readonly string[]): readonly string[] =>
  texts
    .flatMap((text) => text.match(/(?<=^#{1,6} ).*/gm) ?? [])
    .map((title) => lettersAndDigits(withoutPrivateTags(title).replace(/\{#.*\}/, "")));

/** `season` has the website's audience. `notes` are those in the group's folder. */
export function seasonGate(stored: SeasonFolder, season: Season, notes: readonly Note[], now: number): SeasonGate {
  const { folder, source = "", files, pages, ignored } = stored;
  const all = [
    { fileName: "season.md", source },
    ...files,
    ...Object.entries(pages).map(([fileName, text]) => ({ fileName, source: text })),
  ];
  const privateFiles = all.filter(
    (file) => file.fileName !== "season.md" && isPrivatePage(file.fileName, file.source, season),
  );
  const textsIn = (some: readonly SessionFile[]): readonly string[] => some.map((file) => file.source);
  const hasKnownCall = callTest(stored.callLocations, textsIn([...all, ...ignored]), season.ask);
  const hasCall = (text: string): boolean =>
    !mayPublish(season, "call-links") && (hasKnownCall(text) || stored.hasRecordedCall(text));
  // A session with a doubt has no public points yet.
  const hiddenPoints = season.sessions.flatMap((session) => (session.doubts ? [] : privatePoints(session)));
  // Another session's minutes name a question by its words or by its id.
  const privateQuestions = season.sessions
    .flatMap(({ isPrivate, points }) => (isPrivate ? points : []))
    .flatMap(({ id, text }) => [text, `point ${id}`].map(lettersAndDigits))
    .filter(Boolean);
  const rules: GateRules = {
    hasCall,
    contacts: season.audience === "internal" ? undefined : [season.ask ?? ""],
    withholdsMinutes: !mayPublish(season, "minutes"),
    checksImportedLines: true,
    taggedLines: new Set([
      ...taggedLinesIn([...textsIn([...all, ...ignored]), ...hiddenPoints.map(({ text }) => `${text} #private`)]),
      ...privateQuestions,
    ]),
  };
  const movedFrom = (name: string): string =>
    withLineFeeds(ignored.find(({ fileName }) => fileName === movedTextFileOf(name))?.source ?? "");
  const shownText = withLineFeeds(textsIn(all.filter((file) => !privateFiles.includes(file))).join("\n"));
  const movedText = withLineFeeds(
    textsIn(ignored.filter(({ fileName }) => !fileName.startsWith(minutesFileOf("")))).join("\n"),
  );
  const shownHeadings = new Set(headingsIn([shownText]));
  const hiddenHeadings = headingsIn([movedText]).filter((key) => !shownHeadings.has(key));
  // A question's file is named after its id, and need not have a header.
  const movedQuestions = files
    .filter((file) => isQuestionFile(file) && file.source.trim() === "")
    .map(
      ({ fileName }) =>
        `::: point ${fileName.replace(/^.*\/|\.md$/g, "")}\n${movedFrom(fileName).replace(/^<!-- moved .*/gm, "")}`,
    );
  const movedPoints = hiddenPointsIn([movedText, ...movedQuestions].join("\n"));
  const hasPrivateAnchor = privateAnchorTest(movedText, shownText);
  const names = all.map(({ fileName }) => fileName);
  const movedNames = [
    ...wholeFileNames(new Map([...all, ...ignored].map((file) => [file.fileName, file.source]))).values(),
  ];

  /** A link's label and its anchor are published, and may well say what it leads to. */
  const leadsToPrivate = (link: Inline, text: string): boolean => {
    if (link.kind !== "wiki" && !isLink(link)) return false;
    const { href, file: linked } = link.kind === "wiki" ? wikiLinkAsLink(link) : { href: link.href, file: "" };
    const written = text.slice(link.from, link.to);
    const anchor = safeDecodeUri(/#(?!\^|%5E|page=)(.+)$/.exec(href)?.[1] ?? "").replace(/^section-|--\d+$/g, "");
    const namesVaultHeading = anchor !== "" && linked !== "" && findNamedFile(linked, names) === undefined;
    if (namesVaultHeading || hasCopiedLabel(written)) return true;
    const quoted = [anchor, /^\[(.*?)\]/.exec(written)?.[1] ?? ""].map(lettersAndDigits);
    if (anchor !== "" && !/^https?:/.test(href) && quoted.some((each) => hiddenHeadings.includes(each))) return true;
    const to = parseDestination(href);
    // A page's name raises a doubt about the page itself.
    if (to.kind === "file" && !/\.md$/i.test(to.path)) return saysPrivate(wordsOfName(to.path));
    if (to.kind === "file" && findNamedFile(to.path, movedNames) !== undefined) return true;
    if (to.kind === "file") return privateFiles.some(({ fileName }) => fileName === findNamedFile(to.path, names));
    const hidden = season.sessions.filter(({ isPrivate }) => isPrivate);
    if (to.kind === "session") return hidden.some(({ id }) => id === to.id);
    return (
      (to.kind === "point" || to.kind === "reading") &&
      hidden.some((session) =>
        (to.kind === "point" ? session.points : session.readings).some(({ id }) => id === to.id),
      ) &&
      !season.sessions.some((session) => !session.isPrivate && session.readings.some(({ id }) => id === to.id))
    );
  };

  const isImportedLinePublic = importedLineTest(stored);
  const doubtsOf = (found: SessionFile, own: GateRules = rules): readonly Doubt[] => {
    const isSession = season.sessions.some(({ fileName }) => fileName === found.fileName);
    const file: StoredFile = { ...found, folder, isSession };
    const owner = isQuestionFile(file) && season.sessions.find((each) => questionFilesOf(each, [file]).length > 0);
    const moved = movedFrom(owner ? owner.fileName : file.fileName);
    const text = withLineFeeds(file.source);
    const omitted = extractKeptLines(text).filter((line) => !isImportedLinePublic(line, file.fileName));
    const lines = text.split("\n").map((line) => (omitted.includes(line) ? "" : line));
    const shown = lines.join("\n");
    const linking = (shown.includes("[") ? readInlines(shown) : [])
      .filter((link) => leadsToPrivate(link, shown))
      .map(({ from }) => shown.slice(0, from).split("\n").length - 1)
      .concat(lines.flatMap((line, at) => (hasPrivateAnchor(line) ? at : [])))
      .filter((line) => !lines[line]?.includes(publicComment));
    const original = privateOriginalOf(found, ignored);
    return [
      ...(original ? [publicCopyDoubt(file, original.fileName)] : []),
      ...fileDoubts(file, own, shown),
      ...(mayPublish(season, "call-links") ? [] : roomDoubts(file)),
      ...[...new Set(linking)].map((line) =>
        lineDoubt(file, line, "repeat", "This links to something that may be private."),
      ),
      ...leftoverLines(shown, moved, movedPoints).map((line) =>
        !/^[\s>-]*(?:<!--|:::|\[|reading:)/.test(lines[line] ?? "")
          ? lineDoubt(file, line, "repeat")
          : leftoverDoubt(file, line, "This belongs to text that is private."),
      ),
    ];
  };

  const sessionDoubts = (session: Session): readonly Doubt[] => {
    const withholdsMinutes = !publishesMinutesOf(season, session, now);
    const own = [
      ...files.filter(({ fileName }) => fileName === session.fileName),
      ...ignored.filter(({ fileName }) => !withholdsMinutes && fileName === minutesFileOf(session.fileName)),
    ];
    const others = [
      ...questionFilesOf(session, files),
      ...session.readings.flatMap((reading) => remarksFileOf(reading, files) ?? []),
    ];
    const withdrawn = withholdsMinutes ? [] : withdrawnQuestions(session, notes).map(({ id }) => `<!-- point: ${id} `);
    const withdrawals = own.flatMap((file) =>
      withLineFeeds(file.source)
        .split("\n")
        .flatMap((text, line) =>
          withdrawn.some((start) => text.startsWith(start))
            ? leftoverDoubt({ ...file, folder }, line, "These are the minutes of a question that is no longer shared.")
            : [],
        ),
    );
    const onPrivateSteps = publicSession(session).readings.flatMap((shown) => {
      const file = remarksFileOf(shown, files);
      const { plan = [] } = session.readings.find(({ id }) => id === shown.id) ?? {};
      if (!file || privateFiles.includes(file)) return [];
      return linesOnPrivateSteps(withLineFeeds(file.source), plan, shown.plan ?? []).map((line) =>
        leftoverDoubt({ ...file, folder }, line, "This belongs to a step that is private."),
      );
    });
    return [
      ...onPrivateSteps,
      ...own.flatMap((file) => doubtsOf(file, { ...rules, withholdsMinutes })),
      ...withdrawals,
      ...others
        .filter((file) => !privateFiles.includes(file))
        .flatMap((file) => doubtsOf(file, { ...rules, withholdsMinutes: false })),
    ];
  };

  const pageDoubts = (fileName: string): readonly Doubt[] => {
    const file = { folder, fileName, source: pages[fileName] ?? "" };
    const name = wordsOfName(fileName);
    const isMinutes = rules.withholdsMinutes && [name, propertyIn(file.source, "title")].some(saysMinutes);
    const reason = isMinutes
      ? doubtReasons.minutes
      : saysPrivate(name) && "This file's name suggests that it is private.";
    return [...(reason ? nameDoubts(file, reason) : []), ...doubtsOf(file)];
  };

  const sessions = season.sessions.filter(
    ({ isPrivate, fileName }) => !isPrivate && !privateFiles.some((file) => file.fileName === fileName),
  );
  const otherDoubts = (): readonly Doubt[] => {
    const mentioned = `about ${shownText}`.toLowerCase();
    const unpublished = sessions.flatMap((each) =>
      publishesMinutesOf(season, each, now) ? [] : minutesFileOf(each.fileName),
    );
    return [
      ...all
        .filter((file) => Object.hasOwn(pages, file.fileName) && !privateFiles.includes(file))
        .flatMap(({ fileName }) => {
          const stem = fileName.slice(0, -".md".length).toLowerCase();
          const isMentioned = [stem, encodeURI(stem)].some((each) => mentioned.includes(each));
          return pageDoubts(fileName).filter(({ ignoresPublicMark }) => isMentioned || ignoresPublicMark);
        }),
      // The website omits most imported lines, but a meeting shows them.
      ...all
        .filter((file) => !privateFiles.includes(file) && extractKeptLines(file.source).length > 0)
        .flatMap((file) => fileDoubts({ ...file, folder }, { hasCall })),
      ...ignored
        .filter(({ fileName }) => unpublished.includes(fileName))
        .flatMap((file) => doubtsOf(file, { ...rules, contacts: undefined, withholdsMinutes: false })),
    ];
  };

  const doubts = [...doubtsOf({ fileName: "season.md", source }), ...sessions.flatMap(sessionDoubts)];
  return { rules, doubts, pageDoubts, otherDoubts };
}

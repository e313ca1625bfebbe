// Parses a season's files in three versions: as they are stored, as their owner sees them, and as they may go out.
import { addToGroup, getOrInsert } from "#base/maps";
import { endingInBlankLine } from "../lossless";
import { splitIntoLines } from "../markdown/block-model";
import { isQuestionFile, questionFilesOf } from "../meeting/question-files";
import type { FileDoubt } from "../model/doubt";
import type { Problem } from "../model/problem";
import type { LabRegistry, ParsedSession, Session } from "../model/session";
import { detailsFile, mayPublish, minutesFileOf, movedTextFileOf } from "../publishing/audience";
import { callTest, locationsOf } from "../publishing/calls";
import { isPrivateFile } from "../publishing/private-files";
import { remarksFileOf, withRemarks } from "../remarks/attach-remarks";
import { parseSession } from "../session/parse-session";
import type { PreparsedLookup } from "../session/preparsed";
import { isRemarksFile } from "../session/remarks-file";
import { withBook } from "../session/season-book";
import { datedName, type SessionFile } from "../session/session-file";
import { withFiledQuestions } from "./filed-questions";
import { doubtsIn, factsOf } from "./gated-files";
import { damagedDetails, type Details, detailsSection, parseDetails } from "./members-only";
import { withMovedText } from "./moved-text";
import { type OwnSeason, parseSeason } from "./parse-season";
import { isMorePrivate, type SeasonCopy } from "./season-copies";

interface Sources {
  readonly folderName: string;
  /** season.md, the sessions, the questions and the remarks, with any conflict copies. */
  readonly listed: readonly SessionFile[];
  readonly copies: readonly SeasonCopy[];
  /** The files of the members-only folder. */
  readonly ignored: readonly SessionFile[];
  readonly registry: LabRegistry;
  readonly preparsed: PreparsedLookup | undefined;
  readonly hasPassedGate: boolean;
}

interface Version {
  readonly own: OwnSeason;
  /** By file name. */
  readonly sessions: ReadonlyMap<string, ParsedSession>;
}

const belongsToSession = (file: SessionFile): boolean => isQuestionFile(file) || isRemarksFile(file);

const errorCount = ({ own, sessions }: Version): number =>
  [own, ...sessions.values()].flatMap(({ problems }) => problems).filter(({ severity }) => severity === "error").length;

const joined = (text: string, ...parts: readonly string[]): string =>
  parts.reduce((all, part) => (part === "" ? all : endingInBlankLine(all) + part), text);

/** Returns no lines unless `text` ends in `ending`. */
function linesOfEnding(text: string, ending: string): NonNullable<Session["minutesFile"]> {
  const end = splitIntoLines(text).length;
  return { start: text.endsWith(ending) ? end - splitIntoLines(ending).length : end, end };
}

/** Numbers the sessions whose files are named by date, in that order, after all that have a number. */
function withDatedNamesNumbered(sessions: Version["sessions"]): Version["sessions"] {
  const last = Math.max(0, ...[...sessions.values()].map(({ session }) => session.number));
  const dated = [...sessions]
    .filter(
      ([name, { session }]) => datedName.test(name) && session.number === 0 && !session.closing && !session.isPrivate,
    )
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, each], at) => [name, { ...each, session: { ...each.session, number: last + at + 1 } }] as const);
  return new Map([...sessions, ...dated]);
}

export class SeasonVersions {
  readonly stored: Version;
  readonly whole: Version;
  readonly shown: Version;
  /** Undefined if their file is damaged. */
  readonly details: Details | undefined;
  readonly #sources: Sources;
  readonly #files: readonly SessionFile[];
  readonly #ignored: ReadonlyMap<string, string>;
  readonly #parses = new Map<string, ParsedSession>();
  readonly #doubts = new Map<string, FileDoubt[]>();
  /** The names of the files that are left out whole. */
  readonly #withheld: ReadonlySet<string>;

  constructor(sources: Sources) {
    const { listed, copies, ignored, hasPassedGate } = sources;
    this.#sources = sources;
    this.#files = listed.filter((file) => !copies.some(({ copy }) => copy === file));
    this.#ignored = new Map(ignored.map(({ fileName, source }) => [fileName, source]));
    this.details = parseDetails(this.#ignored.get(detailsFile));
    this.stored = this.#parse(({ fileName, source }) => joined(source, this.#minutesOf(fileName)));

    const inPlace = ignored.length > 0 ? this.#parse((file) => this.#wholeText(file, true)) : this.stored;
    // A field may no longer fit, as when the list that held it has been rewritten.
    const fits = errorCount(inPlace) <= errorCount(this.stored);
    this.whole = fits ? inPlace : this.#parse((file) => this.#wholeText(file, false));

    // A file is withheld whole while another version of it is more private.
    const outdone = [...copies, ...this.#pairsWithOneId()].filter(({ copy, original }) =>
      isMorePrivate(copy, original),
    );
    const marked = this.#files.filter((file) => belongsToSession(file) && isPrivateFile(file.source));
    this.#withheld = new Set([...outdone.map(({ original }) => original), ...marked].map(({ fileName }) => fileName));
    if (!hasPassedGate) this.#findDoubts();
    const isClear = this.#doubts.size + this.#withheld.size === 0;
    this.shown = isClear ? this.stored : this.#parse((file) => this.#publicText(file));
  }

  /** Returns the fields that tell a session or the season apart from its public version. */
  privacyOf<Part>(fileName: string, publicVersion: Part): { publicVersion?: Part; doubts?: readonly FileDoubt[] } {
    if (this.whole === this.shown) return {};
    // A chapter takes its book from season.md.
    const names = [...new Set([...this.#partsOf(fileName), ...(this.stored.own.book ? ["season.md"] : [])])];
    const doubts = names.flatMap((name) => this.#doubts.get(name) ?? []);
    const differs = (name: string): boolean =>
      this.#withheld.has(name) || this.#movedFrom(name) + detailsSection(this.details?.[name]) !== "";
    if (doubts.length > 0) return { publicVersion, doubts };
    return names.some(differs) ? { publicVersion } : {};
  }

  /** Reports the files in members-only whose text no page shows. */
  warnings(): readonly Problem[] {
    const owners = this.#files.flatMap(({ fileName }) => [fileName, minutesFileOf(fileName)]);
    const owned = new Set([...owners, ...owners.map(movedTextFileOf)]);
    const strays = [...this.#ignored].filter(
      ([name, text]) => !owned.has(name) && /\/\d[^/]*\.md$/.test(name) && text !== "",
    );
    return [
      ...(this.details ? [] : [damagedDetails]),
      ...strays.map(
        ([name]) =>
          `${name} belongs to no session. Name it after its session's file or, if it is a whole session, give it “private: true”.`,
      ),
    ].map((message) => ({ line: 0, message, severity: "warning" }));
  }

  #movedFrom(fileName: string): string {
    return this.#ignored.get(movedTextFileOf(fileName)) ?? "";
  }

  #minutesOf(fileName: string): string {
    const text = this.#ignored.get(minutesFileOf(fileName)) ?? "";
    return text.trim() === "" ? "" : text;
  }

  /** Returns the names of a file and, for a session, of its minutes, its questions and its remarks. */
  #partsOf(fileName: string): readonly string[] {
    const session = this.stored.sessions.get(fileName)?.session;
    const remarks = session?.readings.flatMap((reading) => remarksFileOf(reading, this.#files) ?? []) ?? [];
    const others = session ? [...questionFilesOf(session, this.#files), ...remarks] : [];
    return [fileName, minutesFileOf(fileName), ...others.map((file) => file.fileName)];
  }

  #wholeText({ fileName, source }: SessionFile, placesFields: boolean): string {
    return joined(
      withMovedText(source, this.#movedFrom(fileName), placesFields),
      detailsSection(this.details?.[fileName]),
      withMovedText(this.#minutesOf(fileName), this.#movedFrom(minutesFileOf(fileName))),
    );
  }

  #publicText(file: SessionFile): string | undefined {
    const { fileName, source } = file;
    if (this.#withheld.has(fileName)) return isRemarksFile(file) ? "" : undefined;
    const doubts = this.#partsOf(fileName).flatMap((name) => this.#doubts.get(name) ?? []);
    const minutes = this.#doubts.has(minutesFileOf(fileName)) ? "" : this.#minutesOf(fileName);
    if (doubts.length === 0) return joined(source, minutes);
    return belongsToSession(file) ? "" : joined(factsOf(file, doubts), minutes);
  }

  #findDoubts(): void {
    const { own } = this.stored;
    const sessions = [...this.stored.sessions.values()].map(({ session }) => session);
    const locations = locationsOf({ ...own, sessions: [...sessions, ...Object.values(this.details ?? {})] });
    const rules = { hasCall: mayPublish(own, "call-links") ? () => false : callTest(locations, [], own.ask) };
    for (const file of this.#files.filter(({ fileName }) => !this.#withheld.has(fileName))) {
      const minutes = { fileName: minutesFileOf(file.fileName), source: this.#minutesOf(file.fileName) };
      for (const doubt of [...doubtsIn(file, rules), ...doubtsIn(minutes, rules)])
        addToGroup(this.#doubts, doubt.file, doubt);
    }
  }

  /** Pairs the sessions that claim one id both ways, since either may be the original. */
  #pairsWithOneId(): readonly SeasonCopy[] {
    const byId = new Map<string, SessionFile[]>();
    for (const file of this.#files) {
      const session = this.stored.sessions.get(file.fileName)?.session;
      if (session && !session.deleted) addToGroup(byId, session.id, file);
    }
    return [...byId.values()].flatMap((files) =>
      files.flatMap((original) => files.flatMap((copy) => (copy === original ? [] : { copy, original }))),
    );
  }

  /** `textOf` returns a file's text in this version, or undefined to omit the file. */
  #parse(textOf: (file: SessionFile) => string | undefined): Version {
    const { folderName, registry, preparsed } = this.#sources;
    const texts = this.#files.flatMap((file) => {
      const source = textOf(file);
      return source === undefined ? [] : source === file.source ? file : { ...file, source };
    });
    const own = parseSeason(texts.find(({ fileName }) => fileName === "season.md")?.source, folderName);
    const sessions = new Map<string, ParsedSession>();
    for (const file of texts.filter((each) => each.fileName !== "season.md" && !belongsToSession(each))) {
      const { fileName, source } = file;
      const parse = (): ParsedSession => preparsed?.(file) ?? parseSession(source, fileName, registry);
      const { session, problems } = withFiledQuestions(
        getOrInsert(this.#parses, `${fileName}\n${source}`, parse),
        texts,
        registry,
      );
      const minutes = this.#minutesOf(fileName);
      const flag = minutes !== "" && { minutesFile: linesOfEnding(source, minutes) };
      sessions.set(fileName, { session: { ...withBook(withRemarks(session, texts), own), ...flag }, problems });
    }
    return { own, sessions: withDatedNamesNumbered(sessions) };
  }
}

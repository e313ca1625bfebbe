// Parses the version of a season that a website shows: the files that have passed the gate, without the fields that
// the season does not publish. Nothing from the members-only folder is in it, except minutes that are published.
import { join } from "node:path";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { hashedAnchor, slugOf } from "#reading/model/anchor";
import type { Note } from "#reading/model/note";
import { guideAuthor } from "#reading/model/point-header";
import type { Audience, LabRegistry, Season } from "#reading/model/session";
import { type NoteFileContents, readNotes } from "#reading/notes/notes";
import { mayPublish, minutesFileOf } from "#reading/publishing/audience";
import { type CallTest, callTest } from "#reading/publishing/calls";
import { type GateRules, withoutPublicMarks } from "#reading/publishing/gate";
import { splitLocation } from "#reading/publishing/location";
import { publicSeason, type PublicSeason } from "#reading/publishing/privacy";
import { isPrivateFile } from "#reading/publishing/private-files";
import { withoutNames } from "#reading/publishing/names";
import { nothingWithheld, withheldTest, type WithheldTest } from "#reading/publishing/withheld-passages";
import { dayOffWithoutReason } from "#reading/schedule/days-off";
import { extractKeptLines, filterKeptLines } from "#reading/session/kept-lines";
import { borrowGuides, readSeason } from "#reading/typesetting";
import { numberedSessions, publishingHint } from "./disclosure";
import { asPrivateFile, type Doubt } from "./doubts";
import { describeUnplaced, importedLineTest } from "./imported-lines";
import { folderName, type SeasonFolder } from "../read/read-season-folder";
import { isPrivatePage, publishesMinutesOf, seasonGate } from "./season-doubts";

/** It has no sources, so nothing that is derived from it can get around the gate. */
export interface RedactedFolder extends Pick<SeasonFolder, "folder" | "pages" | "warnings"> {
  readonly season: PublicSeason;
  /** For finding the notes files alone. */
  readonly names: Season;
  /** Nothing may be rendered while there are any. */
  readonly doubts: readonly Doubt[];
  readonly pageDoubts: (name: string) => readonly Doubt[];
  /** For the season's notes and attached files. */
  readonly rules: GateRules;
  /** The season's text without the days off, which the schedule shows. */
  readonly about: string;
  /** Recognises no call if the season publishes its calls. */
  readonly hasCall: CallTest;
  /** Whether the season has a call, published or not. */
  readonly mentionsCall: boolean;
  readonly withheld: readonly string[];
  /** The names of the sessions whose minutes come from members-only. */
  readonly minuted: readonly string[];
  readonly isWithheld: WithheldTest;
  /** Returns the ids of a file's notes that are on a session's private questions, readings or passages. */
  readonly notesOnPrivateParts: (
    session: string,
    texts: NoteFileContents,
    guides: readonly Season[],
  ) => readonly string[];
}

/** The built-in seasons hold nothing private. */
export const unredacted = (source: SeasonFolder): RedactedFolder => ({
  ...source,
  season: publicSeason(source.season),
  names: source.season,
  doubts: [],
  pageDoubts: () => [],
  rules: {},
  about: source.season.body,
  hasCall: () => false,
  mentionsCall: false,
  withheld: [],
  minuted: [],
  isWithheld: nothingWithheld,
  notesOnPrivateParts: () => [],
});

/** A heading's former titles may have been changed for a reason. A page finds their anchors by the same hash. */
const withHashedFormerTitles = (text: string): string =>
  text.replace(/(?<=^[ \t]*<!--[ \t]*(?:formerly|renamed from):).*?(?=[ \t]*-->)/gm, (titles) =>
    titles.replace(/[^;]+/g, (title) => hashedAnchor(`section-${slugOf(title)}`).replace("section-", " ")),
  );

/** `notes` are those in the group's folder. Throws if season.md is private. */
export function redactSeason(
  stored: SeasonFolder,
  audience: Audience,
  registry: LabRegistry,
  now: number,
  notes: readonly Note[] = [],
): RedactedFolder {
  const { folder, warnings, ignored } = stored;
  const { source = "" } = stored;
  if (isPrivateFile(source.slice(0, findFrontMatter(source)?.bodyOffset ?? 0)))
    throw new Error(
      `${join(folder, "season.md")} is marked as private or as a draft. To publish this season, remove the mark.`,
    );
  const written = { ...stored.season, audience };
  const { doubts, pageDoubts, rules } = seasonGate(stored, written, notes, now);
  const isImportedLinePublic = importedLineTest(stored);
  const publish = (fileName: string, original: string): string => {
    const text = withoutPublicMarks(original);
    const isKept = (line: string): boolean => isImportedLinePublic(line, fileName);
    const signed = extractKeptLines(text).every(isKept) ? text : filterKeptLines(text, isKept);
    return withHashedFormerTitles(mayPublish(written, "names") ? signed : withoutNames(signed));
  };
  const minuted = written.sessions.filter(({ minutesFile, isPrivate }) => minutesFile && !isPrivate);
  const unminuted = minuted.filter((session) => !publishesMinutesOf(written, session, now));
  const minutes = ignored.filter(({ fileName }) =>
    minuted.some((session) => !unminuted.includes(session) && minutesFileOf(session.fileName) === fileName),
  );
  const files = [...stored.files, ...minutes].map((file) => {
    const isLeftOut = isPrivatePage(file.fileName, file.source, written) && !isPrivateFile(file.source);
    const text = isLeftOut ? asPrivateFile(file.source) : publish(file.fileName, file.source);
    return text === file.source ? file : { ...file, source: text };
  });
  const settings = stored.source && publish("season.md", stored.source);
  const season = publicSeason(readSeason(settings, folderName(folder), files, registry, stored.parsed, true).season);
  const pages = Object.entries(stored.pages).filter(([name, text]) => !isPrivatePage(name, text, written));
  const daysOff = extractKeptLines(stored.source ?? "").flatMap((line) => dayOffWithoutReason(line) ?? []);
  const withoutCall = <Part extends { readonly call?: string | undefined }>(part: Part): Part =>
    mayPublish(written, "call-links") ? part : { ...part, call: undefined };
  const hasNames = written.sessions.some(({ points }) => points.some(({ by = guideAuthor }) => by !== guideAuthor));
  const moved = ignored.filter(
    (file) => file.source !== "" && !minuted.some(({ fileName }) => minutesFileOf(fileName) === file.fileName),
  );
  const privateFiles = [
    ...files.filter((file) => isPrivateFile(file.source)),
    ...written.sessions.filter(({ isPrivate }) => isPrivate),
  ].map(({ fileName }) => fileName);
  const privatePages = Object.keys(stored.pages).filter((name) => !pages.some(([shown]) => shown === name));
  const reason = mayPublish(written, "minutes")
    ? ", because the meeting has not begun"
    : `. ${publishingHint("minutes")}`;
  const publicText = files.map((file) => file.source).join("\n");
  return {
    folder,
    warnings,
    names: stored.season,
    doubts,
    pageDoubts,
    rules,
    season: {
      ...withoutCall(season),
      sessions: season.sessions.map(withoutCall),
      audience,
      body: [season.body, ...daysOff].join("\n\n"),
    },
    pages: Object.fromEntries(pages.map(([name, text]) => [name, publish(name, text)])),
    about: season.body,
    hasCall: rules.hasCall ?? callTest([], []),
    mentionsCall: stored.callLocations.some((each) => splitLocation(each).call !== undefined),
    withheld: [
      ...(unminuted.length === 0 ? [] : [`The minutes of ${numberedSessions(unminuted)}${reason}`]),
      ...(hasNames && !mayPublish(written, "names") ? [`The names on questions. ${publishingHint("names")}`] : []),
      ...[...new Set([...privateFiles, ...privatePages])].map((name) => `All of ${name}, which is marked as private`),
      ...moved.map(({ fileName }) => `The text in ${fileName}`),
      ...describeUnplaced(stored),
    ],
    minuted: minuted.filter((session) => !unminuted.includes(session)).map(({ fileName }) => fileName),
    isWithheld: withheldTest(
      [publicText, ...ignored.map((file) => file.source)].join("\n"),
      files.flatMap((file) => (privateFiles.includes(file.fileName) ? [] : file.source)).join("\n"),
    ),
    notesOnPrivateParts: (id, { markdown, anchors }, guides) => {
      const session = written.sessions.find((each) => each.id === id && each.publicVersion && !each.isPrivate);
      const inFile = session ? readNotes(markdown, anchors, borrowGuides(session, guides)).notes : [];
      return inFile.flatMap((note) => (note.coveredBy === "passage" ? note.id : []));
    },
  };
}

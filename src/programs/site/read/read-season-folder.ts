// Reads a season from its folder.
import { readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { encodingWarning } from "#reading/decode-text";
import { minutesLines } from "#reading/minutes/minutes-section";
import { findMergeConflicts } from "#reading/markdown/conflict";
import { getOrInsert } from "#base/maps";
import { correctionsFileName, pageFileName } from "#reading/importer/session-files";
import { isQuestionFile, questionFilesOf, questionsFolder } from "#reading/meeting/question-files";
import { isRemarksFile, remarksFolder } from "#reading/session/remarks-file";
import type { PreparsedLookup } from "#reading/session/preparsed";
import type { FileProblem, Problem } from "#reading/model/problem";
import type { LabRegistry, ParsedSession, Season } from "#reading/model/session";
import { isSessionFile, type SessionFile } from "#reading/session/session-file";
import {
  duplicateIdProblems,
  findSeasonCopies,
  isMorePrivate,
  parseSession,
  publishedRemarksProblems,
  readSeason,
} from "#reading/typesetting";
import { locationsOf, plain } from "#reading/publishing/calls";
import { listFolder, readText, readTexts } from "../files";
import { finishInterruptedChange } from "../write/write-files";
import { isInSessions } from "./season-layout";
import { detailsFile, ignoredFolders } from "#reading/publishing/audience";
import { damagedDetails, parseDetails } from "#reading/season/members-only";
import { callEntries, parseRecord, recordFile } from "#reading/season/private-record";
import type { SeasonCopy } from "#reading/season/season-copies";
import { extendsStem, isConflictCopy } from "#reading/conflict-copies";

export interface SeasonFolder {
  readonly folder: string;
  readonly season: Season;
  /** The text of season.md, and the files of the sessions, their questions and their remarks. */
  readonly source: string | undefined;
  readonly files: readonly SessionFile[];
  /** The Markdown in the members-only folder: moved text, and minutes. */
  readonly ignored: readonly SessionFile[];
  /** Parses a session's file. Each text is parsed only once. */
  readonly parsed: (file: SessionFile) => ParsedSession;
  /** The records of the last import, if there was one. */
  readonly imported: Readonly<Record<"page" | "corrections", string | undefined>>;
  /** The Markdown files that are neither sessions nor the season's own, by name. */
  readonly pages: Readonly<Record<string, string>>;
  /** Says where the group's calls are: its `where` fields, and the links that were moved out of its files. */
  readonly callLocations: readonly string[];
  /** Whether a text has a link that resembles a call which any computer keeps in members-only. */
  readonly hasRecordedCall: (text: string) => boolean;
  /** Whether a file names a simulation that the registry lacks. */
  readonly lacksLab: boolean;
  /** Each has the form "FILE:LINE: message". */
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

/** Seasons live in `sessions/NAME` of a project, beside its `labs` and `notes`. */
export const projectRootOf = (folder: string): string => (isInSessions(folder) ? join(folder, "../..") : folder);

/** Returns where a season's own simulations may be, in order of precedence. */
export const labFoldersOf = (folder: string): readonly string[] =>
  isInSessions(folder)
    ? [join(projectRootOf(folder), "labs"), join(folder, "labs")]
    : [join(folder, "labs"), join(folder, "../labs")];

/** An ignored file in the project's folder, whose lines that start with “Call link: ” name calls. */
export const callLinksFile = "call-links.txt";

/** Returns the places and call links that were moved out of a season's files. */
export async function readMovedCalls(folder: string): Promise<readonly string[]> {
  const details = parseDetails(await readText(join(folder, detailsFile)));
  if (details === undefined) throw new Error(`${folder}: ${damagedDetails}`);
  const listed = (await readText(join(projectRootOf(folder), callLinksFile)))?.match(/(?<=^Call link: ).*/gm) ?? [];
  return [...listed, ...Object.values(details).flatMap(({ where, call }) => call ?? where ?? [])];
}

export const folderName = (folder: string): string => basename(resolve(folder));

export async function readMarkdownFiles(folder: string, prefix = ""): Promise<readonly SessionFile[]> {
  const names = (await listFolder(join(folder, prefix))).filter((name) => /\.md$/i.test(name));
  const texts = await readTexts(names.map((name) => join(folder, prefix, name)));
  return [...texts].map(([path, source]) => ({ fileName: prefix + basename(path), source }));
}

/** Finds the files in folders such as "questions 2" that are more private than their namesakes among `files`. */
async function privateCopiesInFolders(folder: string, files: readonly SessionFile[]): Promise<readonly SeasonCopy[]> {
  const copies: SeasonCopy[] = [];
  for (const name of await listFolder(folder))
    for (const inner of [questionsFolder, remarksFolder].filter((each) => extendsStem(name, each)))
      for (const copy of await readMarkdownFiles(folder, `${name}/`)) {
        const original = files.find(({ fileName }) => fileName === inner + copy.fileName.slice(name.length));
        if (original && isMorePrivate(copy, original)) copies.push({ copy, original });
      }
  return copies;
}

export async function readSeasonFolder(
  folder: string,
  labs: LabRegistry,
  preparsed?: PreparsedLookup,
): Promise<SeasonFolder> {
  finishInterruptedChange(folder);
  let lacksLab = false;
  const registry: LabRegistry = {
    ...labs,
    lab(id) {
      const lab = labs.lab(id);
      lacksLab ||= !lab;
      return lab;
    },
  };
  const source = await readText(join(folder, "season.md"));
  const found = (
    await Promise.all(["", `${questionsFolder}/`, `${remarksFolder}/`].map((inner) => readMarkdownFiles(folder, inner)))
  ).flat();
  const copies = [...findSeasonCopies(found), ...(await privateCopiesInFolders(folder, found))];
  const originals = found.filter((file) => !copies.some(({ copy }) => copy === file));
  const texts = originals.filter((file) => !isQuestionFile(file) && !isRemarksFile(file));
  const files = texts.filter((file) => isSessionFile(file.fileName, file.source, source !== undefined));
  if (files.length === 0)
    throw new Error(
      `${folder} contains no sessions. Name a season's folder, such as sessions/spring-2027.\n` +
        "To create one, run “idsrg schedule FILE --out sessions/NAME”, or “Schedule…” in the editor.\n" +
        "You can also write its sessions by hand (docs/reference/write-a-session.md).",
    );
  const all = [...files, ...originals.filter((file) => !texts.includes(file))];
  const parses = new Map<string, ParsedSession>();
  const keyOf = (file: SessionFile): string => `${file.fileName}\n${file.source}`;
  const parsed: SeasonFolder["parsed"] = (file) =>
    getOrInsert(parses, keyOf(file), () => preparsed?.(file) ?? parseSession(file.source, file.fileName, registry));
  const ignored = (await Promise.all(ignoredFolders.map((inner) => readMarkdownFiles(folder, inner)))).flat();
  const isBuiltIn = files.every((file) => {
    const known = preparsed?.(file);
    return known && parses.set(keyOf(file), known);
  });
  const { season, problems, sessions } = readSeason(
    source,
    folderName(folder),
    [...all, ...ignored],
    registry,
    parsed,
    isBuiltIn,
  );
  // Nothing of a private file is published, so its problems hold nothing up, unless another file claims to be it.
  const published = sessions.map((each) =>
    each.session.isPrivate
      ? { ...each, problems: duplicateIdProblems(each.session, season) }
      : {
          ...each,
          problems: [...withLenientMinutes(each).problems, ...publishedRemarksProblems(season, each.session, registry)],
        },
  );
  // A copy of a member's question or of a page holds up the website only if it withholds more.
  const blocking = copies.filter(
    ({ copy, original }) =>
      original.fileName === "season.md" || files.includes(original) || isMorePrivate(copy, original),
  );
  const describeCopy = ({ copy, original }: SeasonCopy): string =>
    `${join(folder, copy.fileName)}:1: This file is a conflict copy of ${original.fileName}. Merge the two, keeping whatever either marks as private, and remove the copy.`;
  // The original may have been removed in order to withdraw it.
  const loneCopies = all
    .filter(({ fileName }) => isConflictCopy(fileName))
    .map(
      ({ fileName }) =>
        `${join(folder, fileName)}:1: This is a conflict copy of a file that is gone. Remove it, or rename it to publish it.`,
    );
  const located = (severity: Problem["severity"]): readonly string[] =>
    [{ session: { fileName: "season.md" }, problems }, ...published].flatMap((file) =>
      file.problems
        .filter((problem) => problem.severity === severity)
        .map(
          ({ file: path = file.session.fileName, line, message }: FileProblem) =>
            `${join(folder, path)}:${line + 1}: ${message}`,
        ),
    );
  const others = texts.filter((file) => !files.includes(file) && !/^(?:season|group-page)\.md$/i.test(file.fileName));
  const pages = Object.fromEntries(others.map((file) => [file.fileName, file.source]));
  // One side of a conflict may have a tag that the other lacks.
  const conflicts = [{ fileName: "season.md", source: source ?? "" }, ...others].flatMap((file) =>
    findMergeConflicts(file.source).map(
      ({ first }) =>
        `${join(folder, file.fileName)}:${first + 1}: Unresolved Git conflict. Keep the lines you want and delete the conflict markers.`,
    ),
  );
  const [page, corrections] = await Promise.all(
    [pageFileName, correctionsFileName].map((name) => readText(join(folder, name))),
  );
  const record = parseRecord(await readText(join(folder, recordFile)));
  return {
    folder,
    season,
    source,
    files: all,
    ignored,
    parsed,
    imported: { page, corrections },
    pages,
    callLocations: [...locationsOf(season), ...(await readMovedCalls(folder))],
    hasRecordedCall: (text) => record.size > 0 && callEntries(plain(text, season.ask)).some((each) => record.has(each)),
    lacksLab,
    errors: [...blocking.map(describeCopy), ...loneCopies, ...conflicts, ...located("error")],
    warnings: [
      ...copies.filter((each) => !blocking.includes(each)).map(describeCopy),
      ...located("warning"),
      ...(await encodingWarnings(folder, [{ fileName: "season.md", source: source ?? "" }, ...found])),
      ...strayQuestionWarnings(folder, season, all),
    ],
  };
}

/** An encoding other than UTF-8 is only a guess, which matters if the text has any character beyond ASCII. */
async function encodingWarnings(folder: string, files: readonly SessionFile[]): Promise<readonly string[]> {
  const warnings: string[] = [];
  for (const { fileName } of files.filter(({ source }) => /\P{ASCII}/u.test(source))) {
    const warning = encodingWarning(await readFile(join(folder, fileName)));
    if (warning !== undefined) warnings.push(`${join(folder, fileName)}:1: ${warning}`);
  }
  return warnings;
}

function strayQuestionWarnings(folder: string, season: Season, files: readonly SessionFile[]): readonly string[] {
  const filed = new Set(season.sessions.flatMap((session) => questionFilesOf(session, files)));
  return files
    .filter((file) => isQuestionFile(file) && !filed.has(file))
    .map(
      ({ fileName }) =>
        `${join(folder, fileName)}:1: This file is ignored, because its name fits no session. Name it after its question's id.`,
    );
}

/** Turns errors in the minutes into warnings, so that nothing typed during a meeting holds up the website. */
function withLenientMinutes({ session, problems }: ParsedSession): ParsedSession {
  const [start = 0, end = 0] = minutesLines(session)?.map((line) => line + session.bodyLine) ?? [];
  return {
    session,
    problems: problems.map((each) => (start <= each.line && each.line < end ? { ...each, severity: "warning" } : each)),
  };
}

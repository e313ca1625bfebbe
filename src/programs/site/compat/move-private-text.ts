// Moves everything that 0.13 withheld from a season's files into its members-only folder, and can undo that.
import { rmSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { parseJson } from "#base/json";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "#reading/lossless";
import { ideasFileName } from "#reading/ideas/idea";
import { propertyIn } from "#reading/markdown/front-matter";
import { isQuestionFile } from "#reading/meeting/question-files";
import { findMinutes } from "#reading/minutes/minutes";
import { withMinutesSection } from "#reading/minutes/write-minutes";
import { withdrawnQuestions } from "#reading/minutes/withdrawn-minutes";
import {
  audienceOf,
  mayPublish,
  membersOnlyFolder,
  minutesFileOf,
  movedTextFileOf,
} from "#reading/publishing/audience";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { isPrivateFile } from "#reading/publishing/private-files";
import { remarksFileOf } from "#reading/remarks/attach-remarks";
import { linesLackingIn, movedTextBetween, withMovedText } from "#reading/season/moved-text";
import { isGuideFolder } from "#reading/session/guide-folder";
import { ignoring } from "#programs/wire/failures";
import { extractKeptLines } from "#reading/session/kept-lines";
import { isRemarksFile } from "#reading/session/remarks-file";
import type { SessionFile } from "#reading/session/session-file";
import { asPrivateFile, withCallApart } from "../check/doubts";
import { extentOf } from "../check/extent";
import { listFilesUnder, listFolder, readTextSync } from "../files";
import { attachedGuideFolders } from "../read/guide-folders";
import { importedLineTest } from "../check/imported-lines";
import { notesBehindMinutes } from "../read/published-note-files";
import { createLabRegistry, shippedLabs } from "../read/read-labs";
import { readSeasonFolder, type SeasonFolder } from "../read/read-season-folder";
import { publishesMinutesOf } from "../check/season-doubts";
import { isInSessions } from "../read/season-layout";
import { editFiles, explainingFailure, finishInterruptedChange } from "../write/write-files";
import { callTest } from "./calls";
import { isMinutesTitle } from "#reading/publishing/minutes-title";
import { oldPublicText, type OldRules, withoutOldMinutes } from "./old-filter";
import { withoutPrivateFields } from "./private-fields";
import { isPrivateFile as wasPrivateFile } from "./private-files";
import { hiddenStepsOf } from "./private-remarks";
import { seasonSecretsOf, withOldPublicVersion } from "./season-secrets";

/** `name` is a path from the season's folder. A text is undefined if there is no such file. */
interface Change {
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string;
}

export interface MovedText {
  /** The file that the text has left. */
  readonly path: string;
  readonly lines: readonly string[];
}

/** Holds the changes of the last move, so that it can be undone. */
const recordFile = `${membersOnlyFolder}/last-move.json`;

/** Collects a season's new texts. Those in the ignored folder are written first, so that no text is ever in no file. */
class Move {
  readonly moved: MovedText[] = [];
  readonly #texts = new Map<string, string>();
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  read = (name: string): string => this.#texts.get(name) ?? readTextSync(join(this.#folder, name)) ?? "";

  /** Replaces a file's text, in which nothing is lost. */
  set(name: string, text: string, description: readonly string[] = []): void {
    if (withLineFeeds(this.read(name)) === withLineFeeds(text)) return;
    this.#texts.set(
      name,
      keepingLineEndings(this.read(name), () => withLineFeeds(text)),
    );
    if (description.length > 0) this.moved.push({ path: join(this.#folder, name), lines: description });
  }

  /** Reduces a file to `shown`, and stores the rest in `store`. */
  reduce(name: string, shown: string, store = movedTextFileOf(name)): void {
    const text = withLineFeeds(this.read(name));
    const lacking = linesLackingIn(shown, text);
    const lines = text.split("\n").filter((line, at) => lacking.has(at) && line.trim() !== "");
    if (lines.length === 0) return;
    this.#texts.set(store, movedTextBetween(withMovedText(text, this.read(store)), shown));
    this.set(name, shown, lines);
  }

  changes(): readonly Change[] {
    const isIgnored = ({ name }: Change): number =>
      Number(name.includes(`${membersOnlyFolder}/`)) + Number(name.endsWith(".gitignore"));
    return [...this.#texts]
      .map(([name, after]) => ({ name, before: readTextSync(join(this.#folder, name)), after }))
      .toSorted((one, other) => isIgnored(other) - isIgnored(one));
  }
}

/** Such a section is part of the minutes above it, and would no longer look like it once they have moved. */
const continuesMinutes =
  /^#{1,2} \W*(?:decisions?|action(?:s| items| points)|next steps|attend\w+|present|apologies|outcomes?|to.?dos?|AOB|.*other business)\W*$/i;

function splitMinutes(text: string): readonly [rest: string, minutes: string] {
  const lines = text.split("\n");
  const section = findMinutes(lines);
  const start = section?.start ?? 0;
  let end = section?.end ?? 0;
  while (section && continuesMinutes.test(lines[end] ?? "")) end = extentOf(text, end).end;
  const rest = lines.toSpliced(start, end - start).join("\n");
  return end === 0
    ? [text, ""]
    : [end < lines.length ? rest : `${rest.trimEnd()}\n`, `${lines.slice(start, end).join("\n").trimEnd()}\n`];
}

/** Gives a session's minutes a file of their own, in which their private parts stay apart. */
function moveMinutes(move: Move, fileName: string, shown: string): string {
  const [rest, minutes] = splitMinutes(shown);
  if (minutes === "") return shown;
  const [wholeRest, wholeMinutes] = splitMinutes(withLineFeeds(move.read(fileName)));
  const target = minutesFileOf(fileName);
  const later = withLineFeeds(move.read(target));
  const joined = (text: string): string =>
    splitMinutes(later)[0].trim() === "" ? withMinutesSection(text, later) : endingInBlankLine(text) + later;
  move.set(target, joined(wholeMinutes));
  move.reduce(target, joined(minutes));
  move.set(fileName, wholeRest, minutes.split("\n").filter(Boolean));
  return rest;
}

const isMinutesPage = ({ fileName, source }: SessionFile): boolean =>
  [fileName.replace(/\.md$/i, "").replace(/[_-](?=\p{L})/gu, " "), propertyIn(source, "title")].some(isMinutesTitle);

async function moveFromMarkdown(move: Move, stored: SeasonFolder, now: number): Promise<void> {
  const { season, files, source } = stored;
  const registry = createLabRegistry(shippedLabs);
  const pages = Object.entries(stored.pages).map(([fileName, text]) => ({ fileName, source: text }));
  const minutesFiles = stored.ignored.filter(({ fileName }) =>
    season.sessions.some((each) => minutesFileOf(each.fileName) === fileName),
  );
  const others = [...(source === undefined ? [] : [{ fileName: "season.md", source }]), ...pages];
  const all = [...others, ...files, ...minutesFiles];
  const sessions = files.flatMap((file) =>
    isQuestionFile(file) || isRemarksFile(file) ? [] : withOldPublicVersion(file, registry),
  );
  const secrets = seasonSecretsOf(
    sessions,
    files,
    others.map((file) => file.source),
    registry,
  );
  const notes = await notesBehindMinutes(stored);
  const withdrawn = mayPublish(season, "minutes")
    ? season.sessions.flatMap((session) => withdrawnQuestions(session, notes))
    : [];
  const isPublic = importedLineTest(stored);
  const publishesCalls = mayPublish(season, "call-links");
  const names = all.map(({ fileName }) => fileName);
  const rules = {
    ...secrets,
    points: [...secrets.points, ...withdrawn],
    hasCall: publishesCalls
      ? () => false
      : callTest(
          stored.callLocations,
          all.map((file) => file.source),
          season.ask,
        ),
    names,
  };
  for (const file of all) {
    const { fileName } = file;
    const isWhole =
      !isQuestionFile(file) && !isRemarksFile(file) && !minutesFiles.includes(file) && fileName !== "season.md";
    if (isWhole && (isPrivateFile(file.source) || hasPrivateTag(fileName))) continue;
    const isPage = pages.includes(file);
    if (isWhole && (wasPrivateFile(file.source) || (isPage && !mayPublish(season, "minutes") && isMinutesPage(file)))) {
      move.set(fileName, asPrivateFile(file.source), ["All of it stays in the file, which now says “private: true”."]);
      continue;
    }
    const omitted = extractKeptLines(file.source).filter((line) => !isPublic(line, fileName));
    const owner = sessions.find(({ readings }) => readings.some((each) => remarksFileOf(each, [file])));
    const reading = (owner?.publicVersion ?? owner)?.readings.find((each) => remarksFileOf(each, [file]));
    const own: OldRules = {
      ...rules,
      isOmitted: (line) => omitted.includes(line),
      isHiddenStep: owner && reading && hiddenStepsOf(reading, owner),
    };
    const room = /^where:.*/m.exec(file.source)?.[0] ?? "";
    // A room that is private stays in its field, and moves with it.
    if (!publishesCalls && !isPage && oldPublicText(file, own).includes(room))
      move.set(fileName, withCallApart(file.source), [`${room} (the call is now in the field “call”)`]);
    const shown = oldPublicText({ fileName, source: move.read(fileName) }, own);
    if (shown === "" && fileName === "season.md") continue;
    const session = season.sessions.find((each) => each.fileName === fileName);
    const withholdsMinutes = session ? !publishesMinutesOf(season, session, now) : !mayPublish(season, "minutes");
    if (!withholdsMinutes || minutesFiles.includes(file)) move.reduce(fileName, shown);
    else move.reduce(fileName, withoutOldMinutes(session ? moveMinutes(move, fileName, shown) : shown, own));
  }
}

/** The comments in attached text files, and the private parts of the group's ideas. */
async function moveFromOtherFiles(move: Move, { folder, source = "", files, pages }: SeasonFolder): Promise<void> {
  const mentions = JSON.stringify([source, files, pages]).toLowerCase();
  for (const path of await listFilesUnder(folder)) {
    const name = relative(folder, path).split(sep).join("/");
    const isAttached = [basename(path), encodeURI(basename(path))].some((each) =>
      mentions.includes(each.toLowerCase()),
    );
    if (!/\.(?:txt|csv|tsv)$/i.test(name) || name.startsWith(`${membersOnlyFolder}/`) || !isAttached) continue;
    const text = withLineFeeds(move.read(name));
    // A file with a tag or a range is left out as a whole, or stops publishing, so its marks must stay.
    if (!/private/i.test(text)) move.reduce(name, text.replace(/<!--[^]*?(?:-->|$)|%%[^]*?%%/g, ""));
  }
  const ideas = `../${ideasFileName}`;
  if (!isInSessions(folder)) return;
  move.reduce(ideas, withoutPrivateFields(withLineFeeds(move.read(ideas))), `../${movedTextFileOf(ideasFileName)}`);
}

/** A guide folder must not name the calls of the seasons beside it, whatever it says that it publishes. */
async function withCallsOfSeasons(guide: SeasonFolder): Promise<SeasonFolder> {
  if (!isGuideFolder(guide.season) || !isInSessions(guide.folder)) return guide;
  const parent = join(guide.folder, "..");
  const beside = await Promise.all(
    (await listFolder(parent)).map((name) =>
      readSeasonFolder(join(parent, name), createLabRegistry([])).catch(ignoring("it holds no season")),
    ),
  );
  const callLocations = beside.flatMap((each) => each?.callLocations ?? []);
  return { ...guide, season: { ...guide.season, publish: [] }, callLocations };
}

const apply = (folder: string, changes: readonly Change[]): void =>
  editFiles(changes.map(({ name, before, after }) => ({ path: join(folder, name), before, after })));

/** `site` lists the seasons that are published together. An internal one is public beside a public one. */
export async function movePrivateText(
  folder: string,
  now = Date.now(),
  site: readonly string[] = [],
): Promise<readonly MovedText[]> {
  const read = (each: string): Promise<SeasonFolder> => readSeasonFolder(each, createLabRegistry(shippedLabs));
  const own = await withCallsOfSeasons(await read(folder));
  const others = await Promise.all((site.includes(folder) ? site : []).filter((each) => each !== folder).map(read));
  const audience = audienceOf([own, ...others].map(({ season }) => season));
  const stored = { ...own, season: { ...own.season, audience } };
  const move = new Move(folder);
  await moveFromMarkdown(move, stored, now);
  await moveFromOtherFiles(move, stored);
  const changes = move.changes();
  if (changes.length === 0) return move.moved;
  const added = [[recordFile, JSON.stringify(changes)]] as const;
  apply(folder, [
    ...added.map(([name, after]) => ({ name, before: readTextSync(join(folder, name)), after })),
    ...changes,
  ]);
  return move.moved;
}

/** Returns some seasons' folders, with those of the guides that their website would publish. */
export async function withBorrowedGuides(folders: readonly string[]): Promise<readonly string[]> {
  const registry = createLabRegistry(shippedLabs);
  const seasons = await Promise.all(folders.map((folder) => readSeasonFolder(folder, registry)));
  return [...folders, ...(await attachedGuideFolders(folders, seasons, registry)).map(({ folder }) => folder)];
}

/** Throws, and changes nothing, if any of the files has been edited since the move. */
export function undoMove(folder: string): void {
  finishInterruptedChange(folder);
  const changes = parseJson(readTextSync(join(folder, recordFile)) ?? "") as readonly Change[] | undefined;
  if (!Array.isArray(changes)) throw new Error(`${folder} has no move to undo.`);
  const isOurs = ({ name }: Change): boolean =>
    !name
      .replace(/^\.\.\/(?=ideas\.yaml$|members-only\/)/, "")
      .split(/[/\\]/)
      .includes("..");
  if (!changes.every(isOurs)) throw new Error(`${join(folder, recordFile)} is damaged.`);
  apply(
    folder,
    changes.toReversed().map(({ name, before = "", after }: Change) => ({ name, before: after, after: before })),
  );
  for (const name of [...changes.flatMap((each: Change) => (each.before === undefined ? each.name : [])), recordFile])
    explainingFailure(name, () => rmSync(join(folder, name)));
}

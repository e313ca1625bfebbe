// Decides which of a season's material is published.
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { minutesLines } from "../reading/minutes/minutes-section";
import { collapseWhitespace, ellipsise, formatCount, joinList } from "../base/text";
import { mayPublish } from "../reading/publishing/audience";
import { type Public, publicSeason } from "../reading/publishing/privacy";
import { pictureFolder } from "../reading/notes/citation-block";
import { publicNotes } from "../reading/publishing/public-notes";
import {
  goneFrom,
  type KnownText,
  publishedIn,
  withheldTest,
  type WithheldTest,
} from "../reading/publishing/withheld-passages";
import { isArticle } from "../reading/model/reading-kind";
import type { LabRegistry, Reading, ReadingKind, Season, Session } from "../reading/model/session";
import { withSuggestedSimulation } from "../reading/ideas/suggest-simulation";
import { borrowGuides, createNoteRenderer } from "../reading/typesetting";
import type { Note } from "../wire/reader";
import { seasonPath, sessionPath } from "../wire/site-links";
import { callFilter, type CallFilter, noCallFilter } from "./call-links";
import type { SiteSeason } from "./content";
import { describeSessions, type Disclosure, joinDisclosures, publishingHint } from "./disclosure";
import { contentHash, isInsideFolder } from "./files";
import { membersOnlyReason, type MembersOnlyTest, membersOnlyTest } from "./members-only";
import { NotePictures } from "./note-pictures";
import type { RedactedFolder } from "./private-text";
import { readSharedNotes } from "./published-note-files";
import { folderName, projectRootOf, readMovedCalls, type SeasonFolder } from "./read-season-folder";
import { linesOf, type PublishedText, textsOf } from "./review";
import { SeasonFiles } from "./season-files";

/** Call the functions after rendering, which decides what is copied. */
interface PublishableSeason {
  readonly content: SiteSeason;
  readonly folder: string;
  /** The Markdown that goes out: the filtered files, except the pages that nothing links to, and the notes. */
  markdown(): readonly string[];
  copies(): readonly (readonly [path: string, bytes: Uint8Array])[];
  disclosure(): Disclosure;
  texts(): readonly PublishedText[];
  warnings(): readonly string[];
}

export async function publishableSeason(
  source: RedactedFolder,
  registry: LabRegistry,
  builtIn: readonly Season[],
  ownGuides: readonly Season[] = [],
  copies: readonly ReadingCopy[] = [],
  path = seasonPath(folderName(source.folder)),
): Promise<PublishableSeason> {
  const { folder } = source;
  const written = { ...source.season, pages: source.pages, about: source.about };
  const filter = callFilter(written, [...source.callUrls, ...(await readMovedCalls(folder))]);
  const redacted = filter.withoutCalls(written);
  const { revealsCall, withoutCalls } = mayPublish(written, "call-links") ? noCallFilter : filter;
  const { pages, about: ownText, ...own } = mayPublish(written, "call-links") ? written : redacted;
  const guides = [...builtIn, ...ownGuides];
  const ownCopies = copies.filter(
    (each) => each.folder === folder && (!each.isMembersOnly || written.audience === "internal"),
  );
  const isShipped = builtIn.includes(source.season);
  const season = publicSeason(
    isShipped
      ? own
      : {
          ...own,
          sessions: own.sessions.map((each) =>
            withSuggestedSimulation(borrowGuides(withKindsOfCopies(each, ownCopies), guides)),
          ),
        },
  );
  const calls: Disclosure = mayPublish(written, "call-links")
    ? { published: ["Call links and their passcodes"], withheld: [] }
    : { published: [], withheld: [`Call links. ${publishingHint("call-links")}`] };
  const isForMembers = await membersOnlyTest(projectRootOf(folder), season);
  const papers = await readPdfs(folder, season, ownCopies, isForMembers);
  let callTest: WithheldTest | undefined;
  const repeatsCall: WithheldTest = (passage) =>
    (callTest ??= withheldTest(JSON.stringify(written.sessions), JSON.stringify(own.sessions)))(passage);
  const isWithheld: WithheldTest = (passage) =>
    source.isWithheld(passage) || (redacted !== written && repeatsCall(passage));
  const isPublished = publishedIn([season, ...guides].flatMap(({ sessions }) => sessions));
  const notes = await readSeasonNotes(source, season, guides, registry, { isWithheld, isPublished }, filter);
  const files = new SeasonFiles({ folder, path, season, pages, revealsCall, isForMembers });
  const about = `${ownText}\n\n${files.about()}`.trim();
  const material = (): Disclosure =>
    joinDisclosures([
      notes,
      ...(redacted === written && !notes.hadCalls ? [] : [calls]),
      { published: files.descriptions, withheld: [] },
      papers,
    ]);
  return {
    content: {
      season,
      sessions: season.sessions,
      path,
      isListed: true,
      isShipped,
      about,
      files,
      pdfs: papers.pdfs,
      notes: notes.bySession,
    },
    folder,
    markdown: () => {
      const linked = ["about.md", ...[...files.pages.values()].map(({ name }) => name)];
      const unlinked = Object.keys(pages).flatMap((name) => (linked.includes(name) ? [] : join(folder, name)));
      return [
        ...source.filtered.flatMap((text) => (unlinked.includes(text.source) ? [] : withoutCalls(text.published))),
        ...[...notes.bySession.values()].flat().map(({ body }) => body),
      ];
    },
    copies: () => [
      ...papers.copies,
      ...files.copies,
      ...[...notes.pictures].map(([url, bytes]) => [path + url, bytes] as const),
    ],
    disclosure: () => joinDisclosures([{ published: describeSessions(season), withheld: source.withheld }, material()]),
    texts: () => [
      ...(isShipped ? [] : textsOf(season, about)),
      ...[...files.pages.values()].map(({ name, markdown }) => ({ place: name, lines: linesOf(markdown) })),
      { place: "Notes", lines: [...notes.bySession.values()].flat().flatMap(({ body }) => linesOf(body)) },
      { place: "Attached", lines: isShipped ? [] : material().published },
    ],
    warnings: () => [...files.warnings, ...notes.warnings],
  };
}

/** Publishes one of the group's guide folders among the guides, so that it has no schedule and no meetings. */
export async function publishableGuide(
  source: RedactedFolder,
  registry: LabRegistry,
  builtIn: readonly Season[],
): Promise<PublishableSeason> {
  const season = publicSeason(withoutMeetings(source.season));
  const path = seasonPath(folderName(source.folder), "guides");
  const guide = await publishableSeason({ ...source, season }, registry, builtIn, [], [], path);
  const disclosure = (): Disclosure => {
    const { published, withheld } = guide.disclosure();
    return { published: published.with(0, `The guide in ${source.folder}`), withheld };
  };
  const texts = (): readonly PublishedText[] => guide.texts().map((text) => ({ ...text, place: source.folder }));
  return { ...guide, content: { ...guide.content, isListed: false }, disclosure, texts };
}

/** The fields of a shipped session that make it a guide. A new field stays out of guides until it is listed here. */
const guideFields = new Set<string>([
  "fileName",
  "id",
  "title",
  "short",
  "standfirst",
  "drafted",
  "readings",
  "paper",
  "paperMentions",
  "labs",
  "route",
  "picture",
  "check",
  "recap",
  "next",
  "terms",
  "groups",
  "open",
  "points",
  "retired",
  "sections",
  "scenes",
  "casts",
  "embeds",
  "labLinks",
  "entries",
  "ruleLabs",
  "articleWords",
  "seasonLinks",
  "key",
  "body",
  "bodyLine",
] satisfies readonly (keyof Session)[]);

/** Removes every detail of a shipped season's meetings, which members would mistake for their own group's. */
export function withoutMeetings({ where: _where, minutes: _minutes, ...season }: Season): Season {
  const sessions = season.sessions.map((session) => {
    const guide = Object.fromEntries(
      Object.entries(session).filter(([name]) => guideFields.has(name)),
    ) as Partial<Session>;
    const points = session.points.map(({ by: _by, ...point }) => point);
    // Pages show no number below one.
    return withBlankMinutes({ ...(guide as Session), points, number: 0 });
  });
  return { ...season, title: "Guide", sessions };
}

function withBlankMinutes(session: Session): Session {
  const [start, end] = minutesLines(session) ?? [0, 0];
  const isKept = (line: number): boolean => line < start || line >= end;
  return {
    ...session,
    body: session.body
      .split(/\r\n?|\n/)
      .map((text, line) => (isKept(line) ? text : ""))
      .join("\n"),
    sections: session.sections.filter(({ line }) => isKept(line - session.bodyLine)),
  };
}

/** `isWanted` receives each guide's name, "SEASON/SESSION", and the path of its page. */
export function asGuides(source: SeasonFolder, isWanted: (name: string, page: string) => boolean): SiteSeason {
  const season = publicSeason(withoutMeetings(publicSeason(source.season)));
  const path = seasonPath(folderName(source.folder), "guides");
  const files = new SeasonFiles({ folder: source.folder, path, season, pages: {} });
  const sessions = season.sessions.filter(({ id }) => isWanted(`${season.id}/${id}`, sessionPath(path, id)));
  return {
    season,
    sessions,
    path,
    isListed: false,
    isShipped: true,
    about: "",
    files,
    pdfs: new Map(),
    notes: new Map(),
  };
}

interface Papers extends Disclosure, Pick<SiteSeason, "pdfs"> {
  readonly copies: ReadonlyMap<string, Uint8Array>;
}

/** A copy of a reading that the organiser has chosen to publish. It joins the group's folder only with the site. */
export interface ReadingCopy {
  readonly folder: string;
  readonly session: string;
  readonly reading: string;
  readonly name: string;
  readonly bytes: Uint8Array;
  /** What the reading has turned out to be. */
  readonly kind: ReadingKind;
  readonly isMembersOnly: boolean;
}

function withKindsOfCopies(session: Session, copies: readonly ReadingCopy[]): Session {
  const kinds = new Map(
    copies.filter((each) => each.session === session.id).map(({ reading, kind }) => [reading, kind]),
  );
  const readings = session.readings.map((each) => ({ ...each, kind: kinds.get(each.id) ?? each.kind }));
  return kinds.size === 0 ? session : { ...session, readings };
}

async function readPdfs(
  folder: string,
  season: Season,
  chosen: readonly ReadingCopy[],
  isForMembers: MembersOnlyTest,
): Promise<Papers> {
  const pdfs = new Map<Reading, string>();
  const copies = new Map<string, Uint8Array>();
  const published = new Array<string>();
  const withheld = new Array<string>();
  const add = (reading: Reading, name: string, bytes: Uint8Array): void => {
    const copy = `papers/${contentHash([bytes])}/${encodeURIComponent(name)}`;
    // The wording must not change when a chosen copy joins the group's folder, or an update would list it as new.
    if (!copies.has(copy)) published.push(`The PDF ${name}`);
    pdfs.set(reading, copy);
    copies.set(copy, bytes);
  };
  for (const copy of mayPublish(season, "pdfs") ? chosen : []) {
    const session = season.sessions.find(({ id }) => id === copy.session);
    const reading = session?.readings.find(({ id }) => id === copy.reading);
    if (reading) add(reading, copy.name, copy.bytes);
  }
  const attached = season.sessions.flatMap(({ readings }) => readings).filter(({ file }) => file !== undefined);
  if (attached.length > 0 && !mayPublish(season, "pdfs"))
    withheld.push(`${formatCount(attached.length, "attached PDF")}. ${publishingHint("pdfs")}`);
  const linked = season.sessions
    .flatMap(({ readings }) => readings)
    .filter((reading) => !pdfs.has(reading))
    .filter(({ kind, role, file }) => isArticle(kind) && role !== "related" && file === undefined);
  if (linked.length > 0 && (season.audience === "internal" || mayPublish(season, "pdfs"))) {
    const optIn = mayPublish(season, "pdfs") ? "" : `${publishingHint("pdfs")} `;
    withheld.push(
      `The text of ${formatCount(linked.length, "web article")}. ${optIn}Get each article in the editor, and Publish Website offers to include your copy.`,
    );
  }
  for (const reading of mayPublish(season, "pdfs") ? attached : []) {
    const path = join(folder, reading.file ?? "");
    // A session can name any path, and may come from a pull request.
    if (!/\.pdf$/i.test(path) || !(await isInsideFolder(projectRootOf(folder), path))) {
      withheld.push(`${path}, which is not a PDF in this project`);
      continue;
    }
    if (isForMembers(path)) withheld.push(`The PDF ${basename(path)}, because ${membersOnlyReason}`);
    else add(reading, basename(path), await readFile(path));
  }
  return { pdfs, copies, published, withheld };
}

const EXCERPT_LENGTH = 60;

function describeNote({ author, body, target }: Note, { number, closing }: Session): string {
  const text = collapseWhitespace(body.trim() === "" ? (target.quote?.exact ?? "") : body);
  const excerpt = ellipsise(text, EXCERPT_LENGTH + 1);
  return `A note on ${closing ? "the closing article" : `session ${number}`} (${author}): “${excerpt}”`;
}

function describeCommented(notes: readonly Note[], { number }: Session): string {
  const authors = joinList([...new Set(notes.flatMap(({ author }) => author ?? []))]);
  return `Of those, ${formatCount(notes.length, "note")} on session ${number} (${authors}), because a “%%” or “<!--” in their quotation, or higher up in the file, opens a comment`;
}

interface SeasonNotes extends Disclosure {
  readonly bySession: SiteSeason["notes"];
  readonly pictures: NotePictures["copies"];
  /** Whether a call has been removed from any note. */
  readonly hadCalls: boolean;
  readonly warnings: readonly string[];
}

async function readSeasonNotes(
  { folder, names, notesOnPrivateParts }: RedactedFolder,
  season: Season,
  guides: readonly Season[],
  registry: LabRegistry,
  known: KnownText,
  { withoutCalls }: CallFilter,
): Promise<SeasonNotes> {
  const notesFolder = join(projectRootOf(folder), "notes", folderName(folder));
  const shared = await readSharedNotes(folder, names, season, (id, texts) => notesOnPrivateParts(id, texts, guides));
  const bySession = new Map<string, readonly Public<Note>[]>();
  const pictures = new NotePictures(join(notesFolder, pictureFolder));
  let hadCalls = false;
  const published = new Array<string>();
  const commented = new Array<string>();
  let withheldCount = 0;
  for (const session of season.sessions) {
    const all = shared.bySession.get(session.id) ?? [];
    const chosen = mayPublish(season, "notes") ? publicNotes(all, { ...known, isGone: goneFrom(session) }) : [];
    const redacted = withoutCalls(chosen);
    hadCalls ||= redacted !== chosen;
    const shown = mayPublish(season, "call-links") ? chosen : redacted;
    withheldCount += all.length - shown.length;
    const inComments = all.filter(({ coveredBy }) => coveredBy === "comment");
    if (mayPublish(season, "notes") && inComments.length > 0) commented.push(describeCommented(inComments, session));
    if (shown.length === 0) continue;
    const render = createNoteRenderer(season, session, registry);
    const htmlOf = (note: Note): string => render(note, { pictureUrl: (path) => pictures.publish(path, note.author) });
    bySession.set(
      session.id,
      shown.map((note) => ({
        ...note,
        ...(note.kind === "question" && mayPublish(season, "names") && { askedBy: note.author }),
        ...(note.body.trim() !== "" && { html: htmlOf(note) }),
      })),
    );
    published.push(...shown.map((note) => describeNote(note, session)));
  }
  const withheld =
    formatCount(withheldCount, "note") +
    (mayPublish(season, "notes") ? ", marked as private or on text that is private or has changed" : "");
  return {
    bySession,
    pictures: pictures.copies,
    hadCalls,
    published: [...published, ...pictures.descriptions],
    withheld: [...(withheldCount === 0 ? [] : [withheld, ...commented]), ...shared.skipped],
    warnings: mayPublish(season, "notes") ? [...shared.doubts, ...pictures.warnings] : [],
  };
}

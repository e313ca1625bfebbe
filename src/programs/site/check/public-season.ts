// Decides which of a season's material is published.
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { minutesLines } from "#reading/minutes/minutes-section";
import { uniqueBy } from "#base/maps";
import { collapseWhitespace, ellipsise, formatCount, joinList } from "#base/text";
import { mayPublish } from "#reading/publishing/audience";
import { type Public, publicSeason } from "#reading/publishing/privacy";
import { pictureFolder } from "#reading/notes/citation-block";
import { omissions, omittedNotes, publicNotes } from "#reading/publishing/public-notes";
import { goneFrom, type KnownText, publishedIn } from "#reading/publishing/withheld-passages";
import { isArticle } from "#reading/model/reading-kind";
import type { LabRegistry, Reading, ReadingKind, Season, Session } from "#reading/model/session";
import { withSuggestedSimulation } from "#reading/ideas/suggest-simulation";
import { borrowGuides, createNoteRenderer } from "#reading/typesetting";
import type { Note } from "#programs/wire/reader";
import { seasonPath, sessionPath } from "#programs/wire/site-links";
import { type AttachedText, doubtsInAttachment, markedPage, textOfPdf } from "../attachments/attached-text";
import type { Doubt } from "./doubts";
import { passesGate } from "#reading/publishing/gate";
import type { SiteSeason } from "../content";
import { describeSessions, type Disclosure, joinDisclosures, publishingHint } from "./disclosure";
import { contentHash, isInsideFolder } from "../files";
import { type FolderRefusal, folderRefusal, isNoteOn } from "./members-only";
import { NotePictures } from "../attachments/note-pictures";
import type { RedactedFolder } from "./private-text";
import type { PdfCleaner } from "../attachments/published-pdf";
import { readSharedNotes } from "../read/published-note-files";
import { readingIdDoubts } from "./reading-ids";
import { folderName, projectRootOf, type SeasonFolder } from "../read/read-season-folder";
import { linesOf, type PublishedText, textsOf } from "./review";
import { describeVersion, readFolderContents, SeasonFiles } from "../attachments/season-files";

/** Call the functions after `followFileLinks`, which decides what is copied. */
interface PublishableSeason {
  readonly content: SiteSeason;
  readonly folder: string;
  doubts(): readonly Doubt[];
  copies(): readonly (readonly [path: string, bytes: Uint8Array])[];
  disclosure(): Disclosure;
  texts(): readonly PublishedText[];
  warnings(): readonly string[];
}

/** What all the seasons of a site share. */
export interface PaperRules {
  readonly cleanPdf: PdfCleaner;
  /** From `closedPapers`. */
  readonly closed: readonly Reading[];
}

export async function publishableSeason(
  source: RedactedFolder,
  registry: LabRegistry,
  builtIn: readonly Season[],
  { cleanPdf, closed }: PaperRules,
  ownGuides: readonly Season[] = [],
  copies: readonly ReadingCopy[] = [],
  path = seasonPath(folderName(source.folder)),
): Promise<PublishableSeason> {
  const { folder, season: own, pages, about: ownText, hasCall, isWithheld } = source;
  const guides = [...builtIn, ...ownGuides];
  const ownCopies = copies.filter(
    (each) => each.folder === folder && (!each.isMembersOnly || own.audience === "internal"),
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
  const calls: Disclosure = mayPublish(own, "call-links")
    ? { published: ["Call links and their passcodes"], withheld: [] }
    : { published: [], withheld: [`Call links. ${publishingHint("call-links")}`] };
  const refusal = await folderRefusal(folder, season.audience);
  const papers = await readPdfs(folder, season, ownCopies, refusal, cleanPdf);
  const isPublished = publishedIn([season, ...guides].flatMap(({ sessions }) => sessions));
  // Only its author could answer a doubt about a note, so such a note is withheld instead.
  const isFit = (note: Note): boolean =>
    ![
      note.body,
      note.target.quote?.exact,
      note.target.quote?.prefix,
      note.target.quote?.suffix,
      note.citation?.quotation,
    ].some((text = "") => hasCall(text)) && passesGate(note.body, source.rules);
  const notes = await readSeasonNotes(source, season, guides, registry, { isWithheld, isPublished }, isFit, closed);
  // Reading a paper takes time, which is wasted if the season withholds its PDFs.
  const wanted = JSON.stringify([own, pages], (key, value: unknown) =>
    key === "file" && !mayPublish(own, "pdfs") ? "" : value,
  );
  const contents = await readFolderContents(folder, isShipped ? "" : wanted, cleanPdf);
  const files = new SeasonFiles({ folder, path, season, pages, folderRefusal: refusal, contents });
  const about = `${ownText}\n\n${files.about()}`.trim();
  const material = (): Disclosure =>
    joinDisclosures([
      notes,
      ...(source.mentionsCall || mayPublish(own, "call-links") ? [calls] : []),
      { published: files.descriptions, withheld: [] },
      papers,
    ]);
  const attached = (): readonly string[] => [
    ...material().published.filter((line) => !/^The (?:file|PDF) /.test(line)),
    ...files.versions,
    ...papers.versions,
  ];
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
    doubts: () => [
      ...[
        ...(Object.hasOwn(pages, "about.md") ? ["about.md"] : []),
        ...[...files.pages.values()].map(({ name }) => name),
      ].flatMap(source.pageDoubts),
      ...uniqueBy([...papers.attached, ...files.attached], (text) => text.path).flatMap((text) =>
        doubtsInAttachment(text, source),
      ),
      ...(isShipped ? [] : readingIdDoubts(source)),
    ],
    copies: () => [
      ...papers.copies,
      ...files.copies,
      ...[...notes.pictures].map(([url, bytes]) => [path + url, bytes] as const),
    ],
    disclosure: () => joinDisclosures([{ published: describeSessions(season), withheld: source.withheld }, material()]),
    texts: () => [
      ...(isShipped ? [] : textsOf(season, about, path)),
      ...[...files.pages].map(([page, { name, markdown }]) => ({ place: name, page, lines: linesOf(markdown) })),
      { place: "Notes", lines: [...notes.bySession.values()].flat().flatMap(({ body }) => linesOf(body)) },
      ...(isShipped ? [] : [{ place: "Attached", lines: attached() }, ...files.texts]),
    ],
    warnings: () => [...new Set([...papers.warnings, ...files.warnings, ...notes.warnings])],
  };
}

/** Publishes one of the group's guide folders among the guides, so that it has no schedule and no meetings. */
export async function publishableGuide(
  source: RedactedFolder,
  registry: LabRegistry,
  builtIn: readonly Season[],
  papers: PaperRules,
): Promise<PublishableSeason> {
  const season = publicSeason(withoutMeetings(source.season));
  const path = seasonPath(folderName(source.folder), "guides");
  const guide = await publishableSeason({ ...source, season }, registry, builtIn, papers, [], [], path);
  const disclosure = (): Disclosure => {
    const { published, withheld } = guide.disclosure();
    return { published: published.with(0, `The guide in ${source.folder}`), withheld };
  };
  // The site's manifest names the place, so it must not be a path on this computer.
  const place = `guides/${folderName(source.folder)}`;
  const texts = (): readonly PublishedText[] => guide.texts().map((text) => ({ ...text, place }));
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
  "exercises",
  "picture",
  "check",
  "objections",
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
export function withoutMeetings({ where: _where, call: _call, minutes: _minutes, ...season }: Season): Season {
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
  readonly versions: readonly string[];
  readonly attached: readonly AttachedText[];
  readonly warnings: readonly string[];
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
  refusal: FolderRefusal,
  cleanPdf: PdfCleaner,
): Promise<Papers> {
  const pdfs = new Map<Reading, string>();
  const copies = new Map<string, Uint8Array>();
  const published = new Array<string>();
  const withheld = new Array<string>();
  const versions = new Set<string>();
  const texts = new Array<AttachedText>();
  const warnings = new Array<string>();
  const add = async (reading: Reading, path: string, original: Uint8Array): Promise<void> => {
    const name = basename(path);
    const pdf = await cleanPdf(original);
    if (typeof pdf === "string") return void warnings.push(`${path} is left out: ${pdf}`);
    if (markedPage(pdf) > 0)
      return void warnings.push(`${path} is left out: page ${markedPage(pdf)} is marked as private.`);
    const { bytes } = pdf;
    texts.push(textOfPdf(path, "paper", pdf));
    versions.add(describeVersion(name, bytes));
    const copy = `papers/${contentHash([bytes])}/${encodeURIComponent(name)}`;
    // The wording must not change when a chosen copy joins the group's folder, or an update would list it as new.
    if (!copies.has(copy)) published.push(`The PDF ${name}`);
    pdfs.set(reading, copy);
    copies.set(copy, bytes);
  };
  for (const copy of mayPublish(season, "pdfs") ? chosen : []) {
    const session = season.sessions.find(({ id }) => id === copy.session);
    const reading = session?.readings.find(({ id }) => id === copy.reading);
    if (reading) await add(reading, copy.name, copy.bytes);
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
    const reason = refusal(path);
    if (reason === undefined) await add(reading, path, await readFile(path));
    else withheld.push(`The PDF ${basename(path)}, because ${reason}`);
  }
  return { pdfs, copies, versions: [...versions], attached: texts, warnings, published, withheld };
}

const EXCERPT_LENGTH = 60;

function describeNote({ author, body, target }: Note, { number, closing }: Session): string {
  const text = collapseWhitespace(body.trim() === "" ? (target.quote?.exact ?? "") : body);
  const excerpt = ellipsise(text, EXCERPT_LENGTH + 1);
  return `A note on ${closing ? "the closing article" : `session ${number}`} (${author}): “${excerpt}”`;
}

function describeSome(notes: readonly Note[], { number }: Session, reason: string): string {
  const authors = joinList([...new Set(notes.flatMap(({ author }) => author ?? []))]);
  return `Of those, ${formatCount(notes.length, "note")} on session ${number} (${authors}), ${reason}`;
}

interface SeasonNotes extends Disclosure {
  readonly bySession: SiteSeason["notes"];
  readonly pictures: NotePictures["copies"];
  readonly warnings: readonly string[];
}

async function readSeasonNotes(
  { folder, names, notesOnPrivateParts }: RedactedFolder,
  season: Season,
  guides: readonly Season[],
  registry: LabRegistry,
  known: KnownText,
  isFit: (note: Note) => boolean,
  closed: readonly Reading[],
): Promise<SeasonNotes> {
  const notesFolder = join(projectRootOf(folder), "notes", folderName(folder));
  const shared = await readSharedNotes(folder, names, season, (id, texts) => notesOnPrivateParts(id, texts, guides));
  const bySession = new Map<string, readonly Public<Note>[]>();
  const pictures = new NotePictures(join(notesFolder, pictureFolder));
  const published = new Array<string>();
  const commented = new Array<string>();
  let withheldCount = 0;
  for (const session of season.sessions) {
    const all = shared.bySession.get(session.id) ?? [];
    // `isFit` knows whether the season publishes its calls.
    const around = { ...known, isGone: goneFrom(session), rules: { hasCall: () => false } };
    const chosen = mayPublish(season, "notes") ? publicNotes(all, around) : [];
    const derived = chosen.filter((note) => isNoteOn(closed, note, session));
    if (derived.length > 0) commented.push(describeSome(derived, session, "because they are on a members-only paper"));
    const fit = chosen.filter((note) => !derived.includes(note) && isFit(note));
    // A link's label may copy one of the notes that have just been left out.
    const shown = publicNotes(fit, around);
    const unfit = chosen.filter((note) => !derived.includes(note) && !shown.some(({ id }) => id === note.id));
    if (unfit.length > 0)
      commented.push(describeSome(unfit, session, "because they look private, or have a call's or a person's details"));
    withheldCount += all.length - shown.length;
    if (mayPublish(season, "notes"))
      for (const { omission, notes } of omittedNotes(all, around))
        if (omission !== "private") commented.push(describeSome(notes, session, omissions[omission]));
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
    published: [...published, ...pictures.descriptions],
    withheld: [...(withheldCount === 0 ? [] : [withheld, ...commented]), ...shared.skipped],
    warnings: [...pictures.warnings],
  };
}

// Decides what "Start here" offers to this reader.
import { formatCount, upperFirst } from "#base/text";
import { isUnresolved, type Note } from "#reading/model/note";
import { isClosing } from "#reading/markdown/text-sections";
import { htmlAttributes } from "#reading/markdown/escape";
import { renderCover } from "#reading/page/covers";
import { firstSwitchScene, type Shelf, type ShelfCard, shelfTitle, type StagedScene } from "#reading/page/opening";
import type { Featured, Shortcut, StartHere, WorkCard } from "#reading/page/start-here";
import { type KnownPdfs, trackOf } from "#reading/path/track";
import { composePage } from "#reading/path/compose-page";
import { outlineOf } from "#reading/path/outline";
import type { Path, PathStep } from "#reading/path/path";
import { isStarted, resumeStep } from "#reading/path/progress";
import { castsFor, labOf, sceneOfRun } from "#reading/model/scene";
import { isMeeting } from "#reading/schedule/calendar";
import { formatDaysUntil, formatMeetingDay } from "#reading/schedule/meeting-day";
import { isFromMember } from "#reading/model/point-header";
import type { CommandName } from "../platform/commands";
import { commandLink } from "../platform/webview-html";
import { allSessions, type Catalogue, type SessionEntry } from "./catalogue";
import {
  homeSeason,
  isFinished,
  seriesOf,
  startedSessions,
  unfinishedSessions,
  upcomingMeetings,
} from "./featured-session";
import type { PaperProgress } from "./paper-progress";
import { posterImages, posterNameOf, type Posters } from "./posters";
import type { ReadingProgress } from "./progress";
import { furthestScene, sessionProgress } from "./reading-state";
import { builtInLabs } from "./simulations/known-labs";
import { authorAndYear, tabTitle } from "./session-names";
import { topicTitleOf } from "./topics";

/** The only commands that the page's links may run. */
export const startPageCommands = [
  "open",
  "startRoute",
  "discuss",
  "getReadings",
  "openLibrary",
  "openGroup",
  "readPdf",
  "newSession",
  "moveSeason",
  "addQuestions",
  "updateSite",
] as const satisfies readonly CommandName[];

interface StartContext {
  readonly catalogue: Catalogue;
  readonly progress: PaperProgress;
  /** The reader's place in each guide. */
  readonly places: Pick<ReadingProgress, "placeIn">;
  readonly posters: Posters;
  /** Which PDFs the reader has, for each session that they have started. */
  readonly pdfs: ReadonlyMap<SessionEntry, KnownPdfs>;
  /** How many of the home season's readings are not on this computer. */
  readonly missingCount: number;
  /** The number of the reader's notes on the featured session. */
  readonly noteCount: number;
  /** The sessions and papers with notes, the most recently annotated first. */
  readonly annotated: readonly { readonly entry: SessionEntry; readonly notes: readonly Note[] }[];
  readonly now: number;
  readonly zone: string;
  readonly locale: string;
}

const linkTo = (name: (typeof startPageCommands)[number], subject: object = {}): string =>
  commandLink(`idsrg.${name}`, [subject]);

export function startPage(entry: SessionEntry, context: StartContext): StartHere {
  const { catalogue, progress } = context;
  const path = progress.pathIn(entry);
  const started = startedSessions(catalogue, progress);
  const unfinished = unfinishedSessions(catalogue, progress).filter((each) => each !== entry);
  const annotated = annotatedCards(context, isStarted(path) ? [entry, ...unfinished] : unfinished);
  const isNewcomer = annotated.length === 0 && started.length === 0 && entry.origin === "built-in";
  return {
    isNewcomer,
    featured: featuredOf(entry, isNewcomer, context),
    inProgress: unfinished.map((each) => progressCard(each, context)),
    annotated,
    shelf: groupShelf([entry, ...unfinished], context) ?? seasonShelf(context),
    missing: { count: context.missingCount, href: linkTo("getReadings") },
    shortcuts: shortcuts(context),
  };
}

function featuredOf(entry: SessionEntry, isNewcomer: boolean, context: StartContext): Featured {
  const { session, uri } = entry;
  const { noteCount } = context;
  const path = trackIn(entry, context);
  const asked = session.points.filter(isFromMember).length;
  const remarks = [
    describeMeeting(entry, context),
    asked > 0 && `${formatCount(asked, "question")} from members`,
    noteCount > 0 && `${formatCount(noteCount, "note")} so far`,
  ];
  return {
    title: tabTitle(entry),
    name: session.short ?? session.title,
    href: linkTo("startRoute", { session: uri }),
    summary: path.summary ?? "",
    place: placeIn(entry, context),
    remarks: remarks.filter((remark) => typeof remark === "string"),
    ...(entry === upcomingMeetings(context.catalogue, context.now)[0] && {
      meeting: {
        leadHref: linkTo("discuss", { session: uri }),
        questions: session.points.filter(isFromMember).map(({ text }) => text),
      },
    }),
    staged: isNewcomer ? firstSwitchScene(path) : sceneAtPlace(entry, context),
  };
}

/** A reader without the PDF has not seen the sections of the paper. */
function trackIn(entry: SessionEntry, { progress, pdfs }: StartContext): Path {
  const path = progress.pathIn(entry);
  return trackOf(composePage(outlineOf(entry.session), path), pdfs.get(entry) ?? {}, path);
}

function stepIn(entry: SessionEntry, context: StartContext): PathStep | undefined {
  const progress = context.progress.pathIn(entry);
  return isStarted(progress) ? resumeStep(trackIn(entry, context).steps, progress) : undefined;
}

/** Names the step at which the reader stopped or, in a guide, its section. */
function placeIn(entry: SessionEntry, context: StartContext): string | undefined {
  const step = stepIn(entry, context);
  const heading = step?.part === "guide" ? context.places.placeIn(entry.uri)?.heading : undefined;
  // One of the closing sections is headed “Discussion”, which would be taken for the part of that name.
  return heading !== undefined && isClosing({ title: heading }) ? "the end of the guide" : (heading ?? step?.name);
}

/** Returns the picture that the reader saw last, or else the guide's first. The page runs only built-in code. */
function sceneAtPlace(entry: SessionEntry, context: StartContext): StagedScene | undefined {
  const track = trackIn(entry, context);
  const { scenes, picture, title } = track;
  const step = stepIn(entry, context);
  const last = step?.part === "guide" ? context.places.placeIn(entry.uri)?.scene : undefined;
  const reached = scenes.slice(0, scenes.findIndex(({ id }) => id === last) + 1);
  const ofSection = step?.part === "read" && !step.covers ? step.lab : undefined;
  const candidates = [
    ...(ofSection ? [sceneOfRun({ target: ofSection }, step?.part === "read" ? step.title : title)] : []),
    ...reached.toReversed(),
    ...scenes,
    ...(picture ? [sceneOfRun({ target: picture }, title)] : []),
  ];
  // A scene with a prediction is left out, because this page cannot ask its question.
  const scene = candidates.find(({ cue, prediction }) => {
    const isBuiltIn = cue.kind === "figure" || (cue.kind === "run" && builtInLabs.some(({ id }) => id === labOf(cue)));
    return isBuiltIn && !prediction;
  });
  return scene && { scene, casts: castsFor(track, scene.reading ?? step?.reading) };
}

const followingMax = 6;

/** Returns the group's meetings to come, or else its unread sessions. `shown` are on the page already. */
function groupShelf(shown: readonly SessionEntry[], context: StartContext): Shelf | undefined {
  const { catalogue, progress, now } = context;
  const meetings = upcomingMeetings(catalogue, now);
  const series = shown[0]?.origin === "workspace" ? seriesOf(shown[0], catalogue) : [];
  const later = series.slice(series.findIndex((each) => each === shown[0]) + 1);
  const following = (meetings.length > 0 ? meetings : later).filter(
    (each) => !shown.includes(each) && isMeeting(each.session) && !isFinished(each, progress.pathIn(each)),
  );
  if (following.length === 0) return undefined;
  return { title: "After that", cards: following.slice(0, followingMax).map((each) => cardOf(each, context)) };
}

function seasonShelf(context: StartContext): Shelf {
  const { season, sessions = [] } = context.catalogue.find(({ origin }) => origin === "built-in") ?? {};
  const closing = sessions.find(({ session }) => session.closing);
  const answer = closing && { title: closing.session.title, href: linkTo("open", { session: closing.uri }) };
  const cards = sessions
    .filter((each) => each !== closing)
    .map((each) => ({ ...cardOf(each, context), title: each.session.short ?? each.session.title }));
  return { title: shelfTitle(season?.title ?? "", cards.length), question: season?.question, answer, cards };
}

const seriesTitle = (entry: SessionEntry): string => topicTitleOf(entry) ?? entry.season.title;

/** Leaves out other members' notes. */
function workCard(entry: SessionEntry, detail: string, { annotated }: StartContext): WorkCard {
  const notes = annotated.find((each) => each.entry === entry)?.notes ?? [];
  const own = notes.filter(({ author }) => author === undefined);
  const open = own.filter(isUnresolved);
  return {
    title: tabTitle(entry),
    href: linkTo("open", { session: entry.uri }),
    detail,
    noteCount: own.length,
    openQuestions: open.filter(({ kind }) => kind === "question").length,
    openTodos: open.filter(({ kind }) => kind === "todo").length,
  };
}

function progressCard(entry: SessionEntry, context: StartContext): WorkCard {
  return {
    ...workCard(entry, upperFirst(placeIn(entry, context) ?? ""), context),
    href: linkTo("startRoute", { session: entry.uri }),
  };
}

const annotatedMax = 6;

/** Leaves out the sessions that the page already offers to resume. */
function annotatedCards(context: StartContext, resumed: readonly SessionEntry[]): readonly WorkCard[] {
  return context.annotated
    .filter(({ entry, notes }) => !resumed.includes(entry) && notes.some(({ author }) => author === undefined))
    .slice(0, annotatedMax)
    .map(({ entry }) => {
      const byline = entry.origin === "pdf" ? authorAndYear(entry.session) : seriesTitle(entry);
      return workCard(entry, byline, context);
    });
}

function describeMeeting({ season, session }: SessionEntry, { now, zone, locale }: StartContext): string | undefined {
  const days = formatDaysUntil(session.meeting ?? "", now, zone);
  const group = season.short || season.group || "Your group";
  return days && `${group} meets ${days} · ${formatMeetingDay(season, session, locale, "long")}`;
}

function pictureOf(entry: SessionEntry, { posters, progress }: StartContext): string {
  const cover = renderCover(entry.labs.map(({ id }) => id));
  const poster = posters[posterNameOf(entry, progress.pathIn(entry), posters) ?? ""];
  if (cover !== undefined || !poster) return cover ?? "";
  const images = Object.entries(posterImages(poster)).map(
    ([theme, src]) => `<img alt=""${htmlAttributes({ class: theme, src })}>`,
  );
  return `<div class="poster">${images.join("")}</div>`;
}

function cardOf(entry: SessionEntry, context: StartContext): ShelfCard {
  const { session, season, origin, uri } = entry;
  const date = origin === "workspace" ? formatMeetingDay(season, session, context.locale, "long") : undefined;
  return {
    title: tabTitle(entry),
    href: linkTo("open", { session: uri }),
    picture: pictureOf(entry, context),
    line: date ?? outlineOf(session).summary ?? "",
    status: sessionProgress(session, context.progress.pathIn(entry), furthestScene(context.places.placeIn(uri))).status,
  };
}

function shortcuts({ catalogue, now }: StartContext): readonly Shortcut[] {
  const guides = allSessions(catalogue).filter(({ origin }) => origin === "built-in");
  const home = homeSeason(catalogue, now);
  const subject = { season: home?.folder };
  const shortcut = (icon: Shortcut["icon"], title: string, text: string, href: string) => ({ icon, title, text, href });
  return [
    shortcut("book", "Browse the library", `${guides.length} guides, by topic.`, linkTo("openLibrary")),
    shortcut("paper", "Open a PDF", "Read and annotate any paper.", linkTo("readPdf")),
    ...(home?.origin === "workspace"
      ? [
          shortcut("calendar", "Schedule", "Add a paper or skip a week.", linkTo("moveSeason", subject)),
          shortcut("group", "Paste questions or a recap", "From the group’s chat.", linkTo("addQuestions")),
          shortcut("globe", "Publish the website", "Members need only a browser.", linkTo("updateSite", subject)),
        ]
      : [
          shortcut("group", "Start a group", "Choose papers and a day.", linkTo("newSession")),
          shortcut("folder", "Open my group’s folder", "If you have joined a group.", linkTo("openGroup")),
        ]),
  ];
}

// Decides what "Start here" offers to this reader.
import { uniqueBy } from "../../base/maps";
import { upperFirst } from "../../base/text";
import { isUnresolved, type Note } from "../../reading/notes/note";
import type { SessionCard, Shortcut, StartHere, WorkCard } from "../../reading/page/start-here";
import { progressScope } from "../../reading/papers/session-papers";
import { type KnownPdfs, trackOf } from "../../reading/path/track";
import { composePage } from "../../reading/path/compose-page";
import { outlineOf } from "../../reading/path/outline";
import type { StepOutline } from "../../reading/path/path";
import { isStarted, resumeStep } from "../../reading/path/progress";
import { isMeeting } from "../../reading/schedule/calendar";
import { formatDaysUntil, formatMeetingDay } from "../../reading/schedule/meeting-day";
import type { CommandName } from "../platform/commands";
import { allSessions, type Catalogue, type SessionEntry } from "./catalogue";
import { homeSeason, isFinished, seriesOf, startedSessions, upcomingMeetings } from "./featured-session";
import type { PaperProgress } from "./paper-progress";
import { posterImages, posterLabOf, type Posters } from "./posters";
import { authorAndYear, tabTitle } from "./session-names";
import { topicTitleOf } from "./topics";

/** The only commands that the page's links may run. */
export const startPageCommands = [
  "open",
  "startRoute",
  "openLibrary",
  "openGroup",
  "readPdf",
  "newSession",
  "moveSeason",
  "publishSeason",
] as const satisfies readonly CommandName[];

interface StartContext {
  readonly catalogue: Catalogue;
  readonly progress: PaperProgress;
  readonly posters: Posters;
  /** Which PDFs the reader has, for each session that they have started. */
  readonly pdfs: ReadonlyMap<SessionEntry, KnownPdfs>;
  /** The number of the reader's notes on the featured session. */
  readonly noteCount: number;
  /** The sessions and papers with notes, the most recently annotated first. */
  readonly annotated: readonly { readonly entry: SessionEntry; readonly notes: readonly Note[] }[];
  readonly now: number;
  readonly zone: string;
  readonly locale: string;
}

/** VS Code decodes the query twice, and a session's URI has escapes of its own. */
const commandLink = (name: (typeof startPageCommands)[number], subject: object = {}): string =>
  `command:idsrg.${name}?${encodeURIComponent(JSON.stringify([subject]).replaceAll("%", "\\u0025"))}`;

export function startPage(entry: SessionEntry, context: StartContext): StartHere {
  const { catalogue, progress, posters, noteCount, now } = context;
  const path = progress.pathIn(entry);
  const started = startedSessions(catalogue, progress);
  // A group's session and the guide to the same paper share their progress, and count once.
  const unfinished = uniqueBy([entry, ...started], papersKeyOf).filter(
    (each) => each !== entry && !isFinished(each, progress.pathIn(each)),
  );
  const annotated = annotatedCards(context, isStarted(path) ? [entry, ...unfinished] : unfinished);
  const isNewcomer = annotated.length === 0 && started.length === 0 && entry.origin === "built-in";
  const meetings = upcomingMeetings(catalogue, now);
  const series = seriesOf(entry, catalogue);
  const at = series.indexOf(entry);
  // Built-in sessions can be read in any order, so those that were skipped stay on offer.
  const rest = [...series.slice(at + 1), ...(entry.origin === "built-in" ? series.slice(0, at) : [])];
  const following = (meetings.length > 0 ? meetings : rest).filter(
    (each) =>
      each !== entry &&
      !unfinished.includes(each) &&
      (isMeeting(each.session) || each.session.closing) &&
      !isFinished(each, progress.pathIn(each)),
  );
  const season = isNewcomer ? homeSeason(catalogue, now) : undefined;
  const next = isNewcomer ? "New to the field? Begin here" : `Next in ${seriesTitle(entry)}`;
  const poster = posters[posterLabOf(entry, path, posters) ?? ""];
  return {
    inProgress: unfinished.map((each) => progressCard(each, context)),
    annotated,
    season: season?.season,
    featured: cardOf(entry, context),
    picture: poster && posterImages(poster),
    reason: describeMeeting(entry, context) ?? (isStarted(path) ? "Where you left off" : next),
    progress: path,
    steps: stepsOf(entry, context),
    noteCount,
    following: (season?.sessions ?? following).map((each) => cardOf(each, context)),
    shortcuts: shortcuts(context),
    forwardHref: commandLink("startRoute", { session: entry.uri }),
  };
}

/** A reader without the PDF has not seen the sections of the paper. */
function stepsOf(entry: SessionEntry, { progress, pdfs }: StartContext): readonly StepOutline[] {
  const path = progress.pathIn(entry);
  return trackOf(composePage(outlineOf(entry.session), path), pdfs.get(entry) ?? {}, path).steps;
}

const papersKeyOf = ({ uri, session }: SessionEntry): string =>
  progressScope(uri, session)
    .papers.map(({ id }) => id)
    .join();

const seriesTitle = (entry: SessionEntry): string => topicTitleOf(entry) ?? entry.season.title;

/** Leaves out other members' notes. */
function workCard(entry: SessionEntry, detail: string, { annotated }: StartContext): WorkCard {
  const notes = annotated.find((each) => each.entry === entry)?.notes ?? [];
  const own = notes.filter(({ author }) => author === undefined);
  const open = own.filter(isUnresolved);
  return {
    title: tabTitle(entry),
    href: commandLink("open", { session: entry.uri }),
    detail,
    noteCount: own.length,
    openQuestions: open.filter(({ kind }) => kind === "question").length,
    openTodos: open.filter(({ kind }) => kind === "todo").length,
  };
}

function progressCard(entry: SessionEntry, context: StartContext): WorkCard {
  const path = context.progress.pathIn(entry);
  const step = resumeStep(stepsOf(entry, context), path);
  return {
    ...workCard(entry, upperFirst(step?.name ?? ""), context),
    href: commandLink("startRoute", { session: entry.uri }),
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

function cardOf(entry: SessionEntry, { locale }: StartContext): SessionCard {
  const { session, season, origin, uri } = entry;
  return {
    session,
    title: tabTitle(entry),
    href: commandLink("open", { session: uri }),
    date: origin === "workspace" ? formatMeetingDay(season, session, locale, "long") : undefined,
  };
}

function shortcuts({ catalogue, now }: StartContext): readonly Shortcut[] {
  const guides = allSessions(catalogue).filter(({ origin }) => origin === "built-in");
  const home = homeSeason(catalogue, now);
  const subject = { season: home?.folder };
  const shortcut = (icon: Shortcut["icon"], title: string, text: string, href: string) => ({ icon, title, text, href });
  return [
    shortcut("book", "Browse the library", `${guides.length} guides, by topic.`, commandLink("openLibrary")),
    shortcut("paper", "Open a PDF", "Read and annotate any paper.", commandLink("readPdf")),
    ...(home?.origin === "workspace"
      ? [
          shortcut("calendar", "Schedule", "Add a paper or skip a week.", commandLink("moveSeason", subject)),
          shortcut(
            "globe",
            "Publish the website",
            "Members need only a browser.",
            commandLink("publishSeason", subject),
          ),
        ]
      : [
          shortcut("group", "Start a group", "Choose papers and a day.", commandLink("newSession")),
          shortcut("folder", "Open my group’s folder", "If you have joined a group.", commandLink("openGroup")),
        ]),
  ];
}

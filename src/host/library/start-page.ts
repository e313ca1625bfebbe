// Decides what "Start here" offers to this reader.
import { isUnresolved, type Note } from "../../reading/notes/note";
import type { AnnotatedCard, SessionCard, Shortcut, StartHere } from "../../reading/page/start-here";
import { composePage } from "../../reading/path/compose-page";
import { outlineOf } from "../../reading/path/outline";
import { isStarted, type PathProgress } from "../../reading/path/progress";
import { isMeeting } from "../../reading/schedule/calendar";
import { formatDaysUntil, formatMeetingDay } from "../../reading/schedule/meeting-day";
import type { Poster } from "../../site/posters";
import type { CommandName } from "../platform/commands";
import { allSessions, type Catalogue, findSession, type SessionEntry } from "./catalogue";
import { homeSeason, isFinished, upcomingMeetings } from "./featured-session";
import type { PaperProgress } from "./paper-progress";
import { authorAndYear, tabTitle } from "./session-names";

/** The only commands that the page's links may run. */
export const startPageCommands = [
  "open",
  "startRoute",
  "readPdf",
  "newSession",
  "moveSeason",
  "publishSeason",
] as const satisfies readonly CommandName[];

interface StartContext {
  readonly catalogue: Catalogue;
  readonly progress: PaperProgress;
  readonly posters: Readonly<Record<string, Poster>>;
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

/** A session with a choice of papers begins at its overview, which asks for that choice. */
export const forwardCommand = ({ session }: SessionEntry, path: PathProgress): "open" | "startRoute" =>
  !isStarted(path) && outlineOf(session).readings.some(({ isOption }) => isOption) ? "open" : "startRoute";

export function startPage(entry: SessionEntry, context: StartContext): StartHere {
  const { catalogue, progress, noteCount, now } = context;
  const sessions = allSessions(catalogue);
  const annotated = annotatedCards(context, isStarted(progress.pathIn(entry)) ? entry : undefined);
  const isNewcomer = annotated.length === 0 && sessions.every((each) => !isStarted(progress.pathIn(each)));
  const path = progress.pathIn(entry);
  const meetings = upcomingMeetings(catalogue, now);
  const later = sessions.slice(sessions.indexOf(entry) + 1).filter(({ folder }) => folder === entry.folder);
  const following = (meetings.length > 0 ? meetings : later).filter(
    (each) => each !== entry && isMeeting(each.session) && !isFinished(each, progress.pathIn(each)),
  );
  return {
    annotated,
    season: isNewcomer && entry.origin === "built-in" ? entry.season : undefined,
    featured: cardOf(entry, context),
    reason:
      describeMeeting(entry, context) ?? (isStarted(path) ? "Where you left off" : `Next in ${entry.season.title}`),
    progress: path,
    noteCount,
    following: following.map((each) => cardOf(each, context)),
    shortcuts: [
      {
        icon: "paper",
        title: "Open a PDF",
        text: "Any paper gets a first look and a plan.",
        href: commandLink("readPdf"),
      },
      ...otherShortcuts(context),
    ],
    forwardHref: commandLink(forwardCommand(entry, path), { session: entry.uri }),
  };
}

const annotatedMax = 6;

/** Leaves out other members' notes, and the session that the page already offers to resume. */
function annotatedCards({ annotated }: StartContext, resumed: SessionEntry | undefined): readonly AnnotatedCard[] {
  return annotated
    .filter(({ entry, notes }) => entry !== resumed && notes.some(({ author }) => author === undefined))
    .slice(0, annotatedMax)
    .map(({ entry, notes }) => {
      const own = notes.filter(({ author }) => author === undefined);
      const open = own.filter(isUnresolved);
      return {
        title: tabTitle(entry),
        href: commandLink("open", { session: entry.uri }),
        byline: entry.origin === "pdf" ? authorAndYear(entry.session) : entry.season.title,
        noteCount: own.length,
        openQuestions: open.filter(({ kind }) => kind === "question").length,
        openTodos: open.filter(({ kind }) => kind === "todo").length,
      };
    });
}

function describeMeeting({ season, session }: SessionEntry, { now, zone, locale }: StartContext): string | undefined {
  const days = formatDaysUntil(session.meeting ?? "", now, zone);
  const group = season.short || season.group || "Your group";
  return days && `${group} meets ${days} · ${formatMeetingDay(season, session, locale, "long")}`;
}

function cardOf(entry: SessionEntry, { posters, progress, locale }: StartContext): SessionCard {
  const { session, season, origin, uri } = entry;
  const poster = posterOf(entry, progress.pathIn(entry), posters);
  return {
    session,
    title: tabTitle(entry),
    href: commandLink("open", { session: uri }),
    picture: poster && { light: transparentImage(poster.light), dark: transparentImage(poster.dark) },
    date: origin === "workspace" ? formatMeetingDay(season, session, locale, "long") : undefined,
  };
}

/** Prefers the poster for the paper that the reader chose. */
function posterOf(
  { session, labs }: SessionEntry,
  path: PathProgress,
  posters: StartContext["posters"],
): Poster | undefined {
  const chosen = path.chosen && composePage(outlineOf(session), path).picture?.lab;
  const lab = [chosen ?? "", ...labs.map(({ id }) => id)].find((id) => Object.hasOwn(posters, id));
  return posters[lab ?? ""];
}

/** Returns a poster as a URL, without its background, so that it suits any theme's cards. */
const transparentImage = (svg: string): string =>
  `data:image/svg+xml,${encodeURIComponent(svg.replace(/^<rect width=[^>]*\/>$/m, ""))}`;

function otherShortcuts({ catalogue, progress, now }: StartContext): readonly Shortcut[] {
  const home = homeSeason(catalogue, now);
  if (home?.origin === "workspace") {
    const subject = { season: home.folder };
    return [
      {
        icon: "calendar",
        title: "Plan the season",
        text: "Add a paper, reorder or skip a week.",
        href: commandLink("moveSeason", subject),
      },
      {
        icon: "globe",
        title: "Publish the website",
        text: "Members need only a browser.",
        href: commandLink("publishSeason", subject),
      },
    ];
  }
  const group: Shortcut = {
    icon: "group",
    title: "Start a group",
    text: "Choose papers and a day, on one page.",
    href: commandLink("newSession"),
  };
  const raft = findSession(catalogue, "classics/raft");
  if (!raft || isStarted(progress.pathIn(raft))) return [group];
  const others = allSessions(catalogue.filter((season) => season.origin === "built-in" && season !== home));
  const text = `One of ${others.length} more guides in the sidebar.`;
  return [
    group,
    { icon: "book", title: "New to the field? Try Raft", text, href: commandLink("open", { session: raft.uri }) },
  ];
}

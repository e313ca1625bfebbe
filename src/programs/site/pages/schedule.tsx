// A season's schedule: a row for each meeting, open slot and day off.
import type { JSX } from "preact";
import { hasMinutes, minutesAnchorOf } from "#reading/minutes/minutes-section";
import { joinList, lettersAndDigits } from "#base/text";
import { splitLeadingDate } from "#reading/dates/dated-text";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { isMeeting } from "#reading/schedule/calendar";
import { findDayOffLines } from "#reading/schedule/days-off";
import { addDays, isoDay, parseDay, parseInstant, utcOffsetOf, zoneOffsetMinutes } from "#reading/dates/instant";
import { meetingTimeLabels } from "#reading/schedule/meeting";
import { closingLabel, type Season, type Session } from "#reading/model/session";
import { offerUrl } from "#programs/wire/question-url";
import { simulationPath, withAnchor } from "#programs/wire/site-links";
import type { SiteContent, SiteSeason } from "../content";
import { Icon } from "#simulator/views/icon.tsx";
import { sectionPaths } from "./document";
import { assignedReadings, type Entry, entryPath, guideAndLabOf, isInstruction, readerUrl } from "./guides";
import { hasMet, placeAndLength, slidesOf, startOf, timeAttributes } from "./meeting-facts";
import { IconLink, MaybeLink, Poster } from "./parts";
import { upperFirst } from "#base/text";
import { readingNoun } from "#reading/session/reading-noun";
import { memoize } from "#base/maps";

export const calendarPath = ({ path }: SiteSeason): string => `${path}calendar.ics`;

/**
 * Sorts dated sessions by date, and leaves undated ones in place. Session numbers can be out of date order, because two
 * sessions that swap dates keep their numbers.
 */
export const inScheduleOrder = memoize(({ sessions }: Season): readonly Session[] => {
  const isDated = (session: Session): boolean => startOf(session) !== undefined;
  const byDate = sessions.filter(isDated).toSorted((one, other) => (startOf(one) ?? 0) - (startOf(other) ?? 0));
  return sessions.map((session) => (isDated(session) && byDate.shift()) || session);
});

/** Returns the day of a meeting in the group's first time zone. */
function dayOf({ zones: [first] }: Season, { meeting = "" }: Session): string | undefined {
  const at = parseInstant(meeting);
  if (at === undefined) return parseDay(meeting) === undefined ? undefined : meeting;
  return isoDay(at + (first ? zoneOffsetMinutes(at, first.zone) : utcOffsetOf(meeting)) * 60_000);
}

/** Returns the weekday and time, the place and the duration, as far as they are known. */
function detailsOf(season: Season, session: Session): readonly string[] {
  const times = meetingTimeLabels(season, session, "en-US")
    // A bare day is already in the row's first column.
    .filter((label) => label === session.when || parseDay(session.meeting ?? "") === undefined)
    .map((label) => label.replace(/^(\w+day), \w+ \d+, \d{4} at /, "$1 "));
  return [...(times.length === 0 ? [] : [times.join(", ")]), ...placeAndLength(season, session)];
}

export function Schedule(props: {
  readonly site: SiteContent;
  readonly source: SiteSeason;
  readonly title: string;
}): JSX.Element {
  const { site, source, title } = props;
  const { season } = source;
  const ordered = inScheduleOrder(season);
  const details = ordered.filter(isMeeting).map((session) => detailsOf(season, session));
  const daysOff = daysOffIn(season);
  const days = ordered.map((session) => dayOf(season, session));
  /** Returns the days off that come just before the session at an index, or after all sessions for -1. */
  const daysOffBefore = (at: number): readonly JSX.Element[] =>
    daysOff.filter(({ from }) => days.findIndex((day = "") => day > from) === at).map((off) => <DayOff {...off} />);
  // A detail is stated once if several sessions share it and they form a majority.
  const all = details.flat();
  const usual = [...new Set(all)].filter(
    (detail) => all.filter((each) => each === detail).length > Math.max(1, details.length / 2),
  );
  const isUniform = details.every((each) => usual.every((detail) => each.includes(detail)));
  return (
    <section class="site-section">
      <div class="site-heading">
        <h2>{title}</h2>
        {usual.length > 0 && <p class="site-meta">{`${isUniform ? "" : "Usually: "}${usual.join(" · ")}`}</p>}
        {ordered.some((session) => isMeeting(session) && startOf(session) !== undefined) && (
          <p class="flex-row site-calendar site-push">
            <Icon name="calendar" />
            <a href={calendarPath(source)} data-calendar>
              Download the calendar
            </a>
          </p>
        )}
      </div>
      <ol class="card site-schedule">
        {ordered.map((session, at) => (
          <>
            {daysOffBefore(at)}
            <Row
              {...{ site, source, session }}
              details={session.closing ? [] : detailsOf(season, session).filter((each) => !usual.includes(each))}
            />
          </>
        ))}
        {daysOffBefore(-1)}
      </ol>
    </section>
  );
}

const monthFormat = new Intl.DateTimeFormat("en-US", { month: "short", timeZone: "UTC" });

const Day = ({ day }: { readonly day: string | undefined }): JSX.Element =>
  day === undefined ? (
    <span />
  ) : (
    <time class="site-day" dateTime={day}>
      {monthFormat.format(parseDay(day))} <b>{Number(day.slice(8))}</b>
    </time>
  );

const DayOff = ({ day, text }: Pick<Break, "day" | "text">): JSX.Element => (
  <li class="site-day-off">
    <Day day={day} />
    <p>{text}</p>
  </li>
);

const GAP_DAYS_MAX = 366;

interface Break {
  /** The first and last day without a meeting. */
  readonly from: string;
  readonly to: string;
  /** Undefined if `text` names the days. */
  readonly day: string | undefined;
  readonly text: string;
}

/** Returns the breaks that the season's text announces, and those of its `daysOff` that no other row covers. */
function daysOffIn(season: Season): readonly Break[] {
  const ordered = inScheduleOrder(season);
  const announced = ordered.flatMap((session, at) => breaksBetween(season, session, ordered[at + 1]));
  const taken = ordered.map((session) => dayOf(season, session));
  const listed = (season.daysOff ?? [])
    .filter((day) => !taken.includes(day) && !announced.some(({ from, to }) => from <= day && day <= to))
    .map((day) => ({ from: day, to: day, day, text: "No meeting" }));
  return [...announced, ...listed].toSorted((one, other) => one.from.localeCompare(other.from));
}

function breaksBetween(season: Season, session: Session, next: Session | undefined): readonly Break[] {
  const from = dayOf(season, session);
  const to = next && dayOf(season, next);
  if (from === undefined || to === undefined) return [];
  const gap: string[] = [];
  for (let day = addDays(from, 1); day < to && gap.length < GAP_DAYS_MAX; day = addDays(day, 1)) gap.push(day);
  return findDayOffLines(season, gap).map((line) => {
    const [day = from, ...later] = gap.filter((each) => findDayOffLines({ ...season, body: line }, [each]).length > 0);
    const rest = later.length === 0 ? splitLeadingDate(line)?.rest : undefined;
    return { from: day, to: later.at(-1) ?? day, day: rest ? day : undefined, text: rest || line };
  });
}

/** Whether a session's row links to its readings, slides and minutes. */
export const hasFullRow = (session: Session): boolean =>
  !session.cancelled && !session.openSlot && (isMeeting(session) || Boolean(session.closing));

type RowProps = Entry & { readonly site: SiteContent; readonly details: readonly string[] };

function Row(props: RowProps): JSX.Element {
  const { site, source, session, details } = props;
  const day = dayOf(source.season, session);
  if (session.cancelled) return <DayOff day={day} text={`Cancelled: ${withCurlyQuotes(session.title)}`} />;
  if (session.openSlot) return <OpenSlot {...props} />;
  if (!hasFullRow(session)) return <DayOff day={day} text={session.title} />;
  const { guide, lab } = guideAndLabOf(site, props);
  const page = entryPath(props);
  const readings = assignedReadings(session);
  const urls = readings.flatMap((reading) => readerUrl(site, props, reading, "") ?? []);
  const titles = readings
    .map(({ title }) => title)
    .filter((title) => lettersAndDigits(title) !== lettersAndDigits(session.title));
  const related = session.readings
    .filter((reading) => !readings.includes(reading))
    .flatMap((reading, at) => [
      at > 0 && " · ",
      <MaybeLink href={readerUrl(site, props, reading, "")}>{withCurlyQuotes(reading.title)}</MaybeLink>,
    ]);
  const isChoice = readings.every(({ role }) => role === "choose-one");
  const { short = "" } = session;
  const facts = [
    session.closing && closingLabel,
    // A paper's title may lack the name by which it is known, as Raft's does.
    titles.length === 0 && !lettersAndDigits(session.title).includes(lettersAndDigits(short)) && short,
    joinList(titles.length > 1 ? titles.map((title) => `“${title}”`) : titles, isChoice ? "or" : "and"),
    session.presenter && `led by ${session.presenter}`,
    session.movedFrom !== undefined && !hasMet(session, site.now) && "moved",
    ...details,
  ];
  return (
    <li {...timeAttributes(props)}>
      <Day day={day} />
      <Poster site={site} root="" lab={lab} />
      <div>
        <h3>
          <a href={page}>{withCurlyQuotes(session.title)}</a>
        </h3>
        <p class="site-meta">{facts.filter(Boolean).join(" · ")}</p>
        {related.length > 0 && <p class="site-meta">Related: {related}</p>}
      </div>
      <div class="site-links">
        <IconLink icon="paper" class="to-paper" href={urls.length > 1 ? page : urls[0]}>
          {urls.length > 1
            ? "Papers"
            : readings.some(isInstruction)
              ? "Link"
              : upperFirst(readingNoun(readings[0]?.kind, readings[0]?.title))}
        </IconLink>
        <IconLink icon="guide" class="to-guide" href={guide && entryPath(guide)}>
          Guide
        </IconLink>
        <IconLink icon="simulation" class="to-simulation" href={lab && simulationPath(lab)}>
          Simulation
        </IconLink>
        <IconLink icon="slides" class="to-slides" href={slidesOf(props, "")?.url}>
          Slides
        </IconLink>
        <IconLink icon="recording" class="to-recording" href={session.recording}>
          Recording
        </IconLink>
        <IconLink
          icon="minutes"
          class="to-minutes"
          href={
            hasMinutes(session) && hasMet(session, site.now) ? withAnchor(page, minutesAnchorOf(session)) : undefined
          }
        >
          Minutes
        </IconLink>
      </div>
    </li>
  );
}

/** Renders nothing if the group has not said where offers should go. */
export function OfferToLead({ source: { season }, session }: Entry): JSX.Element | null {
  const [when = `session ${session.number}`] = meetingTimeLabels(season, session, "en-US");
  return season.ask === undefined ? null : (
    <a class="secondary large" href={offerUrl(season.ask, when)}>
      Offer to lead
    </a>
  );
}

function OpenSlot(props: RowProps): JSX.Element {
  const { site, source, session, details } = props;
  return (
    <li class="site-open-slot" {...timeAttributes(props)}>
      <Day day={dayOf(source.season, session)} />
      <span class="site-picture">
        <Icon name="plus" />
      </span>
      <div>
        <h3>Open slot</h3>
        <p class="site-meta">
          {details.map((detail) => `${detail} · `)}Bring a paper
          {site.hasWholeLibrary && [", or choose one that ", <a href={sectionPaths(site).Guides}>has a guide</a>]}.
        </p>
      </div>
      <OfferToLead {...props} />
    </li>
  );
}

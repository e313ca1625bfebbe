// A meeting's time, place and presenter, and the material that it produced.
import type { ComponentChildren, JSX } from "preact";
import { readInlines } from "#reading/markdown/inline-model";
import { replaceSpans } from "#reading/markdown/spans";
import { hasMinutes } from "#reading/minutes/minutes-section";
import { lettersAndDigits } from "#base/text";
import { defaultMeetingMinutes, isMeeting } from "#reading/schedule/calendar";
import { parseDay, parseInstant } from "#reading/dates/instant";
import { meetingDetails, meetingTimeLabels } from "#reading/schedule/meeting";
import type { Reading, Season, Session } from "#reading/model/session";
import { mayPublish } from "#reading/publishing/audience";
import { callService } from "#reading/publishing/calls";
import { callOf } from "#reading/publishing/location";
import type { SiteContent } from "../content";
import { hasBegun } from "#reading/minutes/public-minutes";
import { formatSize } from "../attachments/season-files";
import { Icon } from "#simulator/views/icon.tsx";
import { assignedReadings, type Entry, isInstruction, readerUrl } from "./guides";
import { Avatar, IconLink, inWords, MaybeLink } from "./parts";
import { chapterLabel, chapterOf } from "#reading/papers/books/chapter";
import { titleWithBook } from "#reading/session/season-book";

export const startOf = ({ meeting = "" }: Session): number | undefined => parseInstant(meeting) ?? parseDay(meeting);

/** Whether the page leads with what the meeting produced. A meeting that has not begun stays upcoming regardless. */
export function hasMet(session: Session, now: number): boolean {
  const { cancelled, recording } = session;
  return !cancelled && hasBegun(session, now) && (hasMinutes(session) || recording !== undefined);
}

/** Returns the attributes from which the browser tells whether a meeting is still to come. */
export function timeAttributes({ source, session }: Entry): Readonly<Record<string, string | number>> {
  const { meeting = "", minutes = source.season.minutes ?? defaultMeetingMinutes } = session;
  const start = parseInstant(meeting);
  if (!isMeeting(session) || startOf(session) === undefined) return {};
  return start === undefined ? { "data-day": meeting } : { "data-start": start, "data-minutes": minutes };
}

/** Returns a meeting's call, if the site publishes it. */
const publishedCall = (season: Season, session: Session): string =>
  (mayPublish(season, "call-links") && callOf(season, session)) || "";

/** Prefers a well-known call service, because the text may have other links too. */
function callUrlIn(call: string): string | undefined {
  const urls = readInlines(call).flatMap((inline) =>
    "href" in inline && /^https?:\/\//i.test(inline.href) ? inline.href : [],
  );
  return urls.find((url) => callService.test(url)) ?? urls.find((url) => !/\bmaps?\b/i.test(url));
}

/** The call's link is shortened to its host, because `JoinCall` leads to it. */
export function placeAndLength(season: Season, { presenter: _presenter, ...session }: Session): readonly string[] {
  const call = publishedCall(season, session);
  const url = callUrlIn(call);
  return meetingDetails(season, session, call).map((detail) =>
    replaceSpans(detail, readInlines(detail), (link) =>
      "href" in link && link.href === url ? hostOf(url) : undefined,
    ),
  );
}

/** Renders nothing unless the site publishes the call's link. The browser makes it the main button on the day. */
export const JoinCall = ({ source, session }: Entry): JSX.Element => (
  <IconLink icon="recording" class="secondary large site-join" href={callUrlIn(publishedCall(source.season, session))}>
    Join the call
  </IconLink>
);

export function MeetingFacts({
  site,
  source,
  session,
  children,
}: Entry & { readonly site: SiteContent; readonly children?: ComponentChildren }): JSX.Element {
  const isPast = hasMet(session, site.now);
  const daysAhead = ((startOf(session) ?? NaN) - site.now) / 86_400_000;
  const isSoon = !isPast && daysAhead > -2 && daysAhead < 180;
  const times = meetingTimeLabels(source.season, session, "en-US").map((time) =>
    isSoon ? time.replace(/, \d{4}\b/, "") : time,
  );
  const [movedFrom] = meetingTimeLabels(source.season, { meeting: session.movedFrom ?? "" }, "en-US");
  const details = isPast || session.cancelled ? [] : placeAndLength(source.season, session);
  return (
    <ul class="site-facts">
      {times.map((time, at) => (
        <li>
          <Icon name="calendar" />
          {session.cancelled ? (
            <s>{time}</s>
          ) : isPast && at === 0 && startOf(session) !== undefined ? (
            `Met on ${time}`
          ) : (
            time
          )}
        </li>
      ))}
      {movedFrom !== undefined && !isPast && !session.cancelled && (
        <li>
          <Icon name="flag" />
          <strong>Moved from {movedFrom.replace(/, \d{4}\b/, "")}</strong>
        </li>
      )}
      {!isPast && (
        <li data-your-time hidden>
          <Icon name="clock" />
        </li>
      )}
      {details.length > 0 && (
        <li>
          <Icon name="place" />
          {details.join(" · ")}
        </li>
      )}
      {session.presenter && (
        <li>
          <Avatar name={session.presenter} />
          Led by {session.presenter}
        </li>
      )}
      {children}
    </ul>
  );
}

/** Names the assigned readings in a sentence that begins with `verb`. */
export function ToRead(
  props: Entry & { readonly site: SiteContent; readonly root: string; readonly verb: string },
): JSX.Element | null {
  const { site, root, session, verb } = props;
  const name = (reading: Reading): JSX.Element => (
    <MaybeLink href={readerUrl(site, props, reading, root)}>
      {lettersAndDigits(reading.title) === lettersAndDigits(session.title)
        ? describe(reading)
        : titleWithBook(reading.title, [reading])}
    </MaybeLink>
  );
  const readings = assignedReadings(session);
  const [only, another] = readings;
  if (only === undefined) return null;
  if (another === undefined && isInstruction(only)) return <p>{name(only)}</p>;
  const named = (role: Reading["role"]): ComponentChildren[] => readings.filter((each) => each.role === role).map(name);
  const all = named("primary");
  const choice = named("choose-one");
  if (choice.length > 0) all.push([choice.length > 1 && "one of these: ", inWords(choice, "or")]);
  return (
    <p>
      {verb} {inWords(all, "and")}.
    </p>
  );
}

function describe(reading: Reading): string {
  const chapter = chapterOf(reading);
  if (!chapter) return `the ${reading.kind}`;
  return [chapterLabel(chapter).toLowerCase(), reading.book?.title || chapter.book].filter(Boolean).join(" of ");
}

export const hostOf = (url: string): string => /^https?:\/\/(?:[^/@]*@)?(?:www\.)?([^/?#]*)/i.exec(url)?.[1] ?? "";

/** Returns the URL of a session's slides, with their host or their format and size. */
export function slidesOf(
  { source, session }: Entry,
  root: string,
): { readonly url: string; readonly detail: string } | undefined {
  const { slides } = session;
  if (slides === undefined) return undefined;
  if (/^https?:/i.test(slides)) return { url: slides, detail: hostOf(slides) };
  const file = source.files.publish(slides);
  const format = /\.(\w+)$/.exec(slides)?.[1]?.toUpperCase();
  return (
    file && {
      url: root + file.path,
      detail: file.size === undefined ? "" : [format, formatSize(file.size)].filter(Boolean).join(", "),
    }
  );
}

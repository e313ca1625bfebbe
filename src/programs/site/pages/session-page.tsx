// The pages of guides and of a group's sessions. A session's page prepares for the meeting, and later leads with its
// minutes.
import { readLinks, readReferences } from "#reading/markdown/inline-model";
import { hasMinutes } from "#reading/minutes/minutes-section";
import type { JSX } from "preact";
import { renderToString } from "preact-render-to-string";
import { coverKey } from "#reading/scenes/cover-key";
import type { Scene } from "#reading/model/scene";
import { draftedCaveat, draftedLabel } from "#reading/model/drafted";
import { withCurlyQuotes } from "#reading/markdown/escape";
import type { PageOptions } from "#reading/page/page";
import { isMeeting } from "#reading/schedule/calendar";
import { meetingTimeLabels } from "#reading/schedule/meeting";
import { isGuideFolder } from "#reading/session/guide-folder";
import { placeInSeason, withNumber, type Session } from "#reading/model/session";
import { outlineOf, renderPage, renderPageParts } from "#reading/typesetting";
import { introAnchor, meetingFragment, pathFragment } from "#programs/wire/site-links";
import { holdsGuides, isLibrary, type SiteContent } from "../content";
import { withMinutesFirst } from "../check/minutes";
import { Icon } from "#simulator/views/icon.tsx";
import { Agenda, AGENDA_LENGTH_MAX, topLevelPoints, QuestionForm } from "./agenda";
import type { SitePage } from "./document";
import { assignedReadings, type Entry, entriesOf, entryPath, guideAndLabOf, topicInsteadOfSeason } from "./guides";
import { siteUrls } from "./link-urls";
import { hasMet, JoinCall, MeetingFacts, startOf, timeAttributes, ToRead } from "./meeting-facts";
import { IconLink, Poster, raw } from "./parts";
import { inScheduleOrder, OfferToLead } from "./schedule";
import { sessionData } from "./session-data";
import {
  CatchUp,
  GuidePreview,
  hasTeaching,
  LeftToDo,
  MeetingFiles,
  Readings,
  type SessionProps,
} from "./session-front";

const root = "../../";

export const eventPath = (entry: Entry): string => entryPath(entry).replace(/html$/, "meeting.ics");

export const hasGuideLayout = ({ source, session }: Entry): boolean =>
  holdsGuides(source) || isGuideFolder(source.season) || Boolean(session.closing);

/** `text` is the HTML that holds the session's own text, as the page shows it. */
export function sessionPage(site: SiteContent, entry: Entry): SitePage & { readonly text: string } {
  const { source, session } = entry;
  const { lab } = guideAndLabOf(site, entry);
  const props = { site, root, ...entry };
  return {
    title: session.title,
    description: outlineOf(session).summary ?? assignedReadings(session)[0]?.title,
    data: sessionData(site, source, session, root),
    section: holdsGuides(source) ? "Guides" : "Schedule",
    poster: lab,
    scripts: ["reader.js"],
    breadcrumb: <Breadcrumb {...entry} />,
    footer: (
      <p>
        Your notes stay in this browser. Safari may delete them after a week without a visit, so keep a copy.{" "}
        <span class="site-export" hidden>
          <input
            class="site-field"
            aria-label="Sign exported notes as"
            placeholder="Your name (optional)"
            autocomplete="given-name"
            data-member
          />
          <button type="button" class="quiet">
            Export my notes
          </button>
        </span>
      </p>
    ),
    ...(hasGuideLayout(entry) ? guideLayout(props) : meetingLayout(props)),
  };
}

function Breadcrumb({ source, session }: Entry): JSX.Element {
  const [time] = holdsGuides(source) ? [] : meetingTimeLabels(source.season, session, "en-US");
  return (
    <>
      <b>{withNumber(session, withCurlyQuotes(session.short ?? session.title))}</b>
      <span>{session.cancelled ? "Cancelled" : time?.replace(/^\w+day, |, \d{4}\b/g, "")}</span>
    </>
  );
}

interface Layout {
  readonly main: JSX.Element;
  readonly bodyClass?: string | undefined;
  readonly text: string;
}

const pageOptions = ({ site, source, session }: SessionProps): PageOptions => ({
  locale: "en-US",
  noun: source.isListed ? "session" : "guide",
  urlFor: siteUrls({ site, season: source, session: session.id, root }),
  cover: (scene, casts) => site.stills.covers[coverKey(scene, casts)] ?? posterOf(scene, site),
});

/** A poster shows the simulation's opening scenario, so it stands in only for a scene that names no other. */
const posterOf = ({ cue }: Scene, site: SiteContent): string =>
  cue.kind === "run" && cue.target.scenario === undefined
    ? renderToString(<Poster site={site} root={root} lab={cue.target.lab} />)
    : "";

function guideLayout(props: SessionProps): Layout {
  const { site, source, session } = props;
  const text = renderPage(source.season, session, [], site.registry, pageOptions(props));
  const readers = entriesOf(site.seasons).filter((each) =>
    each.session.borrowed?.some((guide) => guide.session.id === session.id),
  );
  const about = readers.find((each) => isMeeting(each.session) && !hasMet(each.session, site.now)) ?? readers.at(-1);
  const main = (
    <>
      <div {...raw(text)} />
      {!isLibrary(site) && (
        <section class="site-stack site-guide-question" data-native>
          <h2>Ask the group</h2>
          {about && (
            <p class="site-meta">
              Your question goes to session {about.session.number},{" "}
              <a href={root + entryPath(about)}>{about.session.title}</a>.
            </p>
          )}
          <div class="card">
            <QuestionForm {...props} about={about ?? props} />
          </div>
        </section>
      )}
    </>
  );
  return { main, text };
}

/** Whether the agenda shows all there is to the discussion, so that the text need not repeat it. */
function isDiscussionOnAgenda(session: Session): boolean {
  const { points, body, bodyLine, seasonLinks } = session;
  const lines = body.split(/\r\n?|\n/);
  const references = readReferences(body);
  const isOneParagraph = ({ line, end }: Session["points"][number]): boolean => {
    const text = lines
      .slice(line - bodyLine + 1, end - bodyLine - 1)
      .join("\n")
      .trim();
    return !/\n\s*\n/.test(text) && readLinks(text, references).length === 0;
  };
  return (
    points.length <= AGENDA_LENGTH_MAX &&
    topLevelPoints(session).length === points.length &&
    points.every(isOneParagraph) &&
    seasonLinks.every(({ kind }) => kind !== "point")
  );
}

function meetingLayout(props: SessionProps): Layout {
  const { site, source, session } = props;
  const parts = renderPageParts(source.season, withMinutesFirst(session), site.registry, pageOptions(props));
  const text = parts.body;
  const isPast = hasMet(session, site.now);
  // A guide needs the page's width for its stage.
  const { steps, scenes } = outlineOf(session);
  const isGuide =
    steps.some(({ part }) => part === "guide") || scenes.some((each) => each.prediction ?? each.switches[0]);
  const page = `<div class="page" id="guide">${parts.bar}${text}</div>`;
  const stage = isGuide ? parts.stage : "";
  const isRecord = isGuide && hasMinutes(session);
  const classes = ["article", stage && "with-stage", isRecord && "site-record"].filter(Boolean).join(" ");
  const article = <div class={classes} {...raw(page + stage)} />;
  const choice = parts.choice !== "" && <div class="site-wrap" {...raw(parts.choice)} />;
  const main = (
    <div class={isDiscussionOnAgenda(session) ? "site-session site-folded-points" : "site-session"}>
      <Introduction {...props} />
      {!isPast && choice}
      {isPast && <LeftToDo {...props} />}
      {isRecord && article}
      <div class="site-wrap site-columns">
        <div class="site-stack">
          <MeetingFiles {...props} />
          {!isPast && [<Readings {...props} />, <GuidePreview {...props} />]}
          {!isGuide && article}
        </div>
        <div class="site-stack" data-native>
          {isPast && <CatchUp {...props} />}
          {(!isPast || session.points.length > 0) && (
            <section class="site-stack">
              <div class="flex-row">
                <h2>Agenda</h2>
                <IconLink
                  icon="slides"
                  class="site-by site-meta site-push"
                  href={isPast || session.openSlot ? `#${meetingFragment}` : undefined}
                >
                  Lead the meeting
                </IconLink>
              </div>
              <div class="card">
                <Agenda site={site} root={root} session={session} />
                {!isPast && !session.cancelled && <QuestionForm {...props} about={props} />}
              </div>
            </section>
          )}
        </div>
      </div>
      {isPast && choice}
      {isGuide && !isRecord && article}
      <Pager {...props} />
      <div {...raw(parts.path + parts.cards)} />
    </div>
  );
  return { main, text, bodyClass: isGuide ? undefined : "without-guide" };
}

function Introduction(props: SessionProps): JSX.Element {
  const { site, source, session } = props;
  const isAhead = !hasMet(session, site.now);
  // After the meeting, the guide's card has the guide's summary.
  const standfirst = session.standfirst ?? (isAhead && outlineOf(session).summary);
  return (
    <header
      id={introAnchor}
      class="site-wrap site-stack site-intro"
      data-native
      {...(isAhead && timeAttributes(props))}
    >
      <p class="eyebrow" data-countdown=" · ">
        {topicInsteadOfSeason(props) ?? [source.season.title, placeInSeason(session)].filter(Boolean).join(" · ")}
      </p>
      <h1>{withCurlyQuotes(session.title)}</h1>
      {session.cancelled && (
        <p class="site-lead">
          <strong>This meeting is cancelled.</strong> <a href={`${root}index.html`}>See the schedule</a>.
        </p>
      )}
      {standfirst && <p class="site-lead">{withCurlyQuotes(standfirst)}</p>}
      {session.drafted && (
        <p class="site-meta">
          <strong>{draftedLabel}.</strong> {draftedCaveat}
        </p>
      )}
      {!isAhead && <ToRead {...props} verb="We read" />}
      <MeetingFacts {...props}>
        {isAhead && isMeeting(session) && startOf(session) !== undefined && (
          <li>
            <a href={root + eventPath(props)}>Add to calendar</a>
          </li>
        )}
      </MeetingFacts>
      {isAhead && !session.cancelled && (
        <div class="flex-row">
          {session.openSlot ? (
            <OfferToLead {...props} />
          ) : (
            <>
              <IconLink
                icon="play"
                class="primary large site-narrow"
                href={hasTeaching(props) ? `#${pathFragment}` : undefined}
              >
                {guideAndLabOf(props.site, props).guide ? "Prepare with the guide" : "Start the session"}
              </IconLink>
              <IconLink
                icon="ask"
                class={`${hasTeaching(props) ? "secondary" : "primary"} large site-narrow`}
                href="#ask"
              >
                Add a question
              </IconLink>
              <JoinCall {...props} />
              <IconLink icon="slides" class="secondary large" href={`#${meetingFragment}`}>
                Lead the meeting
              </IconLink>
            </>
          )}
        </div>
      )}
    </header>
  );
}

function Pager({ source, session }: Entry): JSX.Element {
  const meetings = inScheduleOrder(source.season).filter(
    (each) => each.id === session.id || each.closing || (isMeeting(each) && !each.openSlot),
  );
  const at = meetings.findIndex(({ id }) => id === session.id);
  const previous = meetings[at - 1];
  const next = meetings[at + 1];
  return (
    <nav class="site-wrap site-section flex-row site-pager" aria-label="Other sessions" data-native>
      {previous && (
        <a class="site-by" rel="prev" href={root + entryPath({ source, session: previous })}>
          <Icon name="back" />
          {withCurlyQuotes(previous.title)}
        </a>
      )}
      {next && (
        <a class="site-by site-push" rel="next" href={root + entryPath({ source, session: next })}>
          {withCurlyQuotes(next.title)}
          <Icon name="next" />
        </a>
      )}
    </nav>
  );
}

// A group's home: its name, its next meeting, its schedules and its own words about itself.
import type { JSX } from "preact";
import { hasMinutes, minutesAnchorOf } from "#reading/minutes/minutes-section";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { isMeeting } from "#reading/schedule/calendar";
import { renderMarkdown, sessionIdLookup } from "#reading/typesetting";
import { simulationPath, withAnchor } from "#programs/wire/site-links";
import { groupName, isLibrary, listedSeasons, type SiteContent, type SiteSeason } from "../content";
import type { Brand, SitePage } from "./document";
import { withoutEmptyHeadings } from "./empty-headings";
import { type Entry, entriesOf, entryPath, guideAndLabOf } from "./guides";
import { siteUrls } from "./link-urls";
import { hasMet, JoinCall, MeetingFacts, startOf, timeAttributes, ToRead } from "./meeting-facts";
import { hasPoster, IconLink, Poster, raw } from "./parts";
import { OfferToLead, Schedule } from "./schedule";

export function homePage(site: SiteContent, brand: Brand): SitePage {
  const name = groupName(site);
  const seasons = listedSeasons(site).filter(({ season }) => !isLibrary(site) || season.sessions.some(startOf));
  const description = seasons.find(({ season }) => season.description !== "")?.season.description;
  const features = featuredMeetings(site, seasons);
  const about = seasons.map((source) => renderSeasonText(site, source, source.about, "")).join("");
  const pictured = [...features.map(({ entry }) => entry), ...entriesOf(seasons)];
  return {
    title: name,
    description,
    data: { page: "list", root: "" },
    section: "Schedule",
    hasBand: true,
    poster: pictured.map((entry) => guideAndLabOf(site, entry).lab).find((lab) => hasPoster(site, lab)),
    main: (
      <>
        <div class="site-band">
          <div class="site-wrap site-welcome">
            <img src={brand.logo} alt="" width={88} height={88} />
            <h1>{name}</h1>
            {description && <p class="site-lead">{withCurlyQuotes(description)}</p>}
          </div>
        </div>
        <div class="site-wrap site-home">
          {features.map((feature, at) => (
            <Feature site={site} isHidden={at > 0} {...feature} />
          ))}
          {seasons.map((source) => (
            <Schedule
              site={site}
              source={source}
              title={source.season.title === name ? "Schedule" : source.season.title}
            />
          ))}
          <section class="site-section" id="about" hidden={about === ""}>
            <h2>About the group</h2>
            <div class="body site-prose" {...raw(about)} />
          </section>
        </div>
      </>
    ),
  };
}

/** Renders Markdown that belongs to a season rather than to a session. */
export function renderSeasonText(site: SiteContent, source: SiteSeason, markdown: string, root: string): string {
  const urlFor = siteUrls({ site, season: source, root });
  const context = { urlFor, groups: [], registry: site.registry, home: sessionIdLookup(source.season) };
  return renderMarkdown(withoutEmptyHeadings(markdown, context), context).trim();
}

interface Featured {
  readonly entry: Entry;
  readonly kind: "Next meeting" | "Latest meeting" | "First session";
}

/** Covers a meeting that has begun, and one whose day has not yet ended in every time zone. */
const GRACE_MS = 36 * 3_600_000;

/** Returns every meeting to come and then the last one. A site outlives its build, so the browser picks among them. */
function featuredMeetings({ now }: SiteContent, seasons: readonly SiteSeason[]): readonly Featured[] {
  const meetings = entriesOf(seasons).filter(({ session }) => isMeeting(session));
  const start = ({ session }: Entry): number => startOf(session) ?? NaN;
  const dated = meetings
    .filter((entry) => !Number.isNaN(start(entry)))
    .toSorted((one, other) => start(one) - start(other));
  const last = dated.findLast(({ session }) => !session.openSlot);
  const first = meetings[0];
  return [
    ...dated
      .filter((entry) => start(entry) + GRACE_MS > now && !hasMet(entry.session, now))
      .map((entry): Featured => ({ entry, kind: "Next meeting" })),
    ...(last
      ? [{ entry: last, kind: "Latest meeting" } as const]
      : first
        ? [{ entry: first, kind: "First session" } as const]
        : []),
  ];
}

function Feature({
  site,
  entry,
  kind,
  isHidden,
}: Featured & { readonly site: SiteContent; readonly isHidden: boolean }): JSX.Element {
  const { session } = entry;
  const page = entryPath(entry);
  const isNext = kind === "Next meeting";
  const { lab } = guideAndLabOf(site, entry);
  const title = site.labs.find(({ id }) => id === lab)?.title;
  const action = isNext ? "Prepare for the meeting" : hasMinutes(session) ? "Read the minutes" : "Open the session";
  const topics = session.sections.filter(({ level, replacedBy }) => level === 3 && !replacedBy).slice(0, 5);
  return (
    <section class="card site-next" hidden={isHidden} {...(isNext && timeAttributes(entry))}>
      <div class="site-stack">
        <div>
          <p class="eyebrow" data-countdown=", ">
            {kind}
          </p>
          <h2>
            <a href={page}>{session.openSlot ? "Open slot" : withCurlyQuotes(session.title)}</a>
          </h2>
        </div>
        <ToRead site={site} root="" verb={kind === "Latest meeting" ? "We read" : "Read"} {...entry} />
        <MeetingFacts site={site} {...entry} />
        <div class="flex-row">
          {session.openSlot ? (
            <OfferToLead {...entry} />
          ) : (
            <a
              class="primary large"
              href={withAnchor(page, !isNext && hasMinutes(session) ? minutesAnchorOf(session) : undefined)}
            >
              {action}
            </a>
          )}
          {isNext && <JoinCall {...entry} />}
          <IconLink
            icon="ask"
            class="secondary large"
            href={isNext && !session.openSlot && !entry.source.isShipped ? `${page}#ask` : undefined}
          >
            Add a question
          </IconLink>
        </div>
      </div>
      {hasPoster(site, lab) ? (
        <figure>
          <Poster site={site} root="" lab={lab} alt={`A moment from the simulation “${title}”`} />
          <figcaption class="flex-row site-meta">
            {title}
            <IconLink icon="play" class="site-by site-push" href={simulationPath(lab)}>
              Run this simulation
            </IconLink>
          </figcaption>
        </figure>
      ) : topics.length > 1 ? (
        <ul class="site-agenda" aria-label="Topics">
          {topics.map((topic) => (
            <li>
              <a href={`${page}#${topic.anchor}`}>{topic.title}</a>
            </li>
          ))}
        </ul>
      ) : (
        kind === "Latest meeting" && <RecentPosters site={site} source={entry.source} />
      )}
    </section>
  );
}

/** Illustrates a season whose last meeting has no picture of its own. */
function RecentPosters({ site, source }: Pick<Entry, "source"> & { readonly site: SiteContent }): JSX.Element | null {
  const ids = entriesOf([source]).map((entry) => guideAndLabOf(site, entry).lab);
  const labs = [...new Set(ids)].flatMap((id) => site.labs.find((lab) => lab.id === id && hasPoster(site, id)) ?? []);
  return labs.length < 3 ? null : (
    <figure>
      <figcaption class="site-meta">Simulations from this season</figcaption>
      <ul class="site-recent">
        {labs.slice(-3).map(({ id, title }) => (
          <li>
            <a href={simulationPath(id)}>
              <Poster site={site} root="" lab={id} />
              {title}
            </a>
          </li>
        ))}
      </ul>
    </figure>
  );
}

// What a session's page shows around its text: the readings, the guide, and the meeting's slides and recording.
import type { JSX } from "preact";
import { withFullStop } from "#base/text";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { leftOverLists } from "#reading/meeting/recap";
import { publicSession } from "#reading/publishing/privacy";
import { leftOverFrom, outlineOf } from "#reading/typesetting";
import type { Reading } from "#reading/model/session";
import { partTitle } from "#reading/path/path";
import { isArticle, isRecording, isText } from "#reading/model/reading-kind";
import { openLabel, readingNoun } from "#reading/session/reading-noun";
import { paperFragmentPrefix, pathFragment, simulationPath } from "#programs/wire/site-links";
import { Icon, type IconName } from "#simulator/views/icon.tsx";
import { assignedReadings, type Entry, entryPath, guideAndLabOf, guideNamed, paperUrl, readerUrl } from "./guides";
import { PosterCard } from "./library-pages";
import { hostOf, slidesOf } from "./meeting-facts";
import { byline, hasPoster, IconLink, MaybeLink, type Place, Poster } from "./parts";

export type SessionProps = Place & Entry;

interface FileProps {
  readonly icon: IconName;
  readonly href: string | undefined;
  readonly title: string;
  readonly detail: string;
  readonly id?: string;
}

const FileCard = ({ icon, href, title, detail, id }: FileProps): JSX.Element => (
  <div class="card site-file" id={id}>
    <Icon name={icon} />
    <p>
      <b>
        <MaybeLink href={href}>{title}</MaybeLink>
      </b>
      <span class="site-meta">{detail}</span>
    </p>
  </div>
);

export function MeetingFiles(props: SessionProps): JSX.Element | null {
  const slides = slidesOf(props, props.root);
  const { recording } = props.session;
  if (!slides && !recording) return null;
  return (
    <div class="site-pair" data-native>
      {recording && (
        <FileCard icon="recording" href={recording} title="Watch the recording" detail={hostOf(recording)} />
      )}
      {slides && <FileCard icon="slides" href={slides.url} title="Open the slides" detail={slides.detail} />}
    </div>
  );
}

export function Readings(props: SessionProps): JSX.Element | null {
  const { session } = props;
  const assigned = assignedReadings(session);
  const isChoice = assigned.length > 1 && assigned.every(({ role }) => role === "choose-one");
  if (session.readings.length === 0) return null;
  return (
    <section class="site-stack" data-native>
      <h2>
        {isChoice
          ? "Read one of these"
          : assigned.length > 0 && assigned.every(({ kind }) => kind === "lecture")
            ? "Watch"
            : "Read"}
      </h2>
      {assigned.length > 0 && (
        <div class="site-pair">
          {assigned.map((reading) => (
            <ReadingCard {...props} reading={reading} isOption={!isChoice && reading.role === "choose-one"} />
          ))}
        </div>
      )}
      <RelatedReadings {...props} />
    </section>
  );
}

function ReadingCard(props: SessionProps & { readonly reading: Reading; readonly isOption: boolean }): JSX.Element {
  const { site, root, source, reading, isOption } = props;
  const url = paperUrl(site, source, reading, root);
  const reader = readerUrl(site, props, reading, root);
  const composed = outlineOf(props.session).readings.find(({ id }) => id === reading.id);
  const facts = [reading.book?.title, byline(composed ?? reading), reading.venue].filter(Boolean).join(", ");
  const unlinked = reading.file !== undefined && url === undefined && "Ask the organiser for the group’s PDF.";
  const words = [
    isOption && "One of the choices.",
    facts && withFullStop(facts),
    composed?.why,
    reading.note,
    unlinked,
  ];
  const guide = composed?.guide && guideNamed(site, composed.guide.session);
  const isMainGuide = guide?.session === guideAndLabOf(site, props).guide?.session;
  return (
    <article class="card site-pad site-reading" id={`reading-${reading.id}`}>
      <h3>
        <MaybeLink href={reader}>{reading.title}</MaybeLink>
      </h3>
      <p class="site-meta">{withCurlyQuotes(words.filter(Boolean).join(" "))}</p>
      <div class="flex-row eyebrow">
        {isArticle(reading.kind) && reading.link !== undefined ? (
          <ArticleLinks {...props} {...{ url, reader }} />
        ) : (
          <PaperLinks {...props} {...{ url, reader }} />
        )}
        <IconLink icon="guide" href={guide && !isMainGuide ? root + entryPath(guide) : undefined}>
          Guide to {composed?.guide?.isRelated ? "a related" : "this"} paper
        </IconLink>
      </div>
    </article>
  );
}

/** `reader` differs from `url` if the site has a copy of the reading. */
type LinksProps = SessionProps & {
  readonly reading: Reading;
  readonly url: string | undefined;
  readonly reader: string | undefined;
};

const mainLinkClass = (props: SessionProps): string => `${hasTeaching(props) ? "secondary" : "primary"} large`;

function PaperLinks(props: LinksProps): JSX.Element {
  const { site, reading, url, reader } = props;
  return (
    <>
      <IconLink icon="notes" class={mainLinkClass(props)} href={reader === url ? undefined : reader}>
        Read the {readingNoun(reading.kind, reading.title)}
      </IconLink>
      <IconLink icon="paper" href={url}>
        {reader === url ? openLabel(reading.kind, reading.title) : "PDF"}
      </IconLink>
      <IconLink
        icon="notes"
        href={
          isText(reading.kind) && !guideAndLabOf(site, props).guide && reader === url
            ? `#${paperFragmentPrefix}${reading.id}`
            : undefined
        }
      >
        <span data-opens={reading.id}>Read your copy here</span>
      </IconLink>
      <IconLink icon="notes" href={isRecording(reading.kind) ? `#${paperFragmentPrefix}${reading.id}` : undefined}>
        Take notes
      </IconLink>
    </>
  );
}

/** Leads with the group's copy on a wide screen, and otherwise with the original page and a place for notes. */
function ArticleLinks(props: LinksProps): JSX.Element {
  const { reading, url, reader } = props;
  const original = (
    <>
      <IconLink icon="globe" class={mainLinkClass(props)} href={reading.link}>
        Open the article
      </IconLink>
      <IconLink icon="notes" href={`#${paperFragmentPrefix}${reading.id}`}>
        {reader === url ? "Take notes" : "Take notes on the saved copy"}
      </IconLink>
    </>
  );
  if (reader === url) return original;
  return (
    <>
      <span class="site-phone-only">{original}</span>
      <span class="site-wide-only">
        <IconLink icon="notes" class={mainLinkClass(props)} href={reader}>
          Read the article
        </IconLink>
        <IconLink icon="globe" href={reading.link}>
          Open the original
        </IconLink>
      </span>
    </>
  );
}

function RelatedReadings({ site, root, source, session }: SessionProps): JSX.Element | null {
  const related = session.readings.filter(({ role }) => role === "related");
  if (related.length === 0) return null;
  return (
    <div class="site-meta site-related">
      <b>Further reading</b>
      <ul>
        {related.map((reading) => (
          <li id={`reading-${reading.id}`}>
            <MaybeLink href={paperUrl(site, source, reading, root)}>{reading.title}</MaybeLink>
            {byline(reading) && ` (${byline(reading)})`}
            {[reading.why, reading.note].map((words) => words && ` ${withCurlyQuotes(words)}`)}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Whether the path has anything to teach before the member has opened a PDF. */
export function hasTeaching(props: SessionProps): boolean {
  const { guide, lab } = guideAndLabOf(props.site, props);
  const { check, readings } = props.session;
  return (guide ?? lab ?? check) !== undefined || readings.some(({ plan }) => plan);
}

/** The guide's picture and the parts of its path. Without a guide or a simulation, there is nothing to preview. */
export function GuidePreview(props: SessionProps): JSX.Element | null {
  const { site, root, session } = props;
  const { guide, lab } = guideAndLabOf(site, props);
  const simulation = site.labs.find(({ id }) => id === lab);
  const { readings } = outlineOf(session);
  const related = readings.find((each) => each.guide?.isRelated && each.guide.lab === lab)?.guide;
  if (!hasTeaching(props)) return null;
  return (
    <section class="site-stack" data-native>
      <h2>{session.relatedIdea ? "A related simulation" : simulation ? "See it run" : "Prepare"}</h2>
      <div class="card site-preview">
        {simulation && (
          <figure class="site-pad">
            {hasPoster(site, lab) && (
              <Poster {...{ site, root, lab }} alt={`A moment from the simulation “${simulation.title}”`} />
            )}
            <figcaption class="site-meta">
              <a href={root + simulationPath(simulation.id)}>{simulation.title}</a>.{" "}
              {withCurlyQuotes(simulation.summary)}
              {related && ` It comes from the guide to a related paper, “${related.title}”.`}
              {session.relatedIdea && ` It was suggested by the title, for the general idea: ${session.relatedIdea}.`}
            </figcaption>
          </figure>
        )}
        {(guide || session.readings.length > 0) && (
          <>
            <ol class="site-pad site-route">
              {guide && (
                <li>
                  <b>{partTitle("guide")}</b> Predict, watch and play
                </li>
              )}
              <li>
                <b>{partTitle("read", { readings })}</b>{" "}
                {guide ? "With a note beside each section" : "Take notes as you go"}
              </li>
              <li>
                <b>{partTitle("check")}</b> Answer in your own words
              </li>
            </ol>
            <div class="flex-row">
              <IconLink icon="play" class="primary large" href={`#${pathFragment}`}>
                <span class="header-start">Start the session</span>
              </IconLink>
            </div>
          </>
        )}
      </div>
    </section>
  );
}

/** After the meeting: its tasks and open questions. */
export function LeftToDo({ session }: SessionProps): JSX.Element | null {
  const leftOver = leftOverFrom(publicSession(session));
  if (!leftOver) return null;
  return (
    <div class="site-wrap site-pair site-left-over">
      {leftOverLists(leftOver).map(({ title, lines }) => (
        <section class="site-stack">
          <h2>{title}</h2>
          <ul class="card site-agenda">
            {lines.map((line) => (
              <li>{withCurlyQuotes(line)}</li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

/** After the meeting: the guide and the readings, for those who were not there. */
export function CatchUp(props: SessionProps): JSX.Element | null {
  const { site, root, session } = props;
  const { guide, lab } = guideAndLabOf(site, props);
  if (!guide && session.readings.length === 0) return null;
  const href = `#${pathFragment}`;
  return (
    <section class="site-stack">
      <h2>Missed it?</h2>
      {guide && (
        <PosterCard
          {...{ site, root, lab, guide, href }}
          title={`Guide: ${guide.session.short ?? guide.session.title}`}
        >
          <p class="site-meta">{withCurlyQuotes(guide.session.standfirst ?? "")}</p>
        </PosterCard>
      )}
      {assignedReadings(session).map((reading) => (
        <FileCard
          icon="paper"
          id={`reading-${reading.id}`}
          href={readerUrl(site, props, reading, root)}
          title={reading.title}
          detail={[reading.book?.title, byline(reading)].filter(Boolean).join(", ")}
        />
      ))}
      <RelatedReadings {...props} />
    </section>
  );
}

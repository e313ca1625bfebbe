// The library of guides and the gallery of simulations.
import type { ComponentChildren, JSX } from "preact";
import { withoutParts } from "#simulator/lab-kit/charts/study-parts";
import { formatCount, lettersAndDigits } from "#base/text";
import { keywordsOf } from "#simulations/lab-keywords";
import { labQuestions } from "#simulations/lab-questions";
import { guidePosterName, listedTopics, simulationsByTopic } from "#reading/library-topics";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { formatMinutes } from "#reading/path/path";
import { outlineOf } from "#reading/typesetting";
import { ComparisonTable } from "#simulator/views/comparison-table.tsx";
import { simulationPath } from "#programs/wire/site-links";
import { isLibrary, type SiteContent, type SiteLab } from "../content";
import type { SitePage } from "./document";
import {
  allGuides,
  assignedReadings,
  type Entry,
  entryPath,
  guideNamed,
  pictureOf,
  topicInsteadOfSeason,
} from "./guides";
import { renderLibraryOpening } from "./library-opening";
import { byline, type Place, Poster, raw } from "./parts";

interface CardProps extends Place {
  readonly lab: string | undefined;
  /** The guide that the card stands for, if it does. */
  readonly guide?: Entry;
  readonly href: string;
  readonly title: string;
  readonly number?: number;
  readonly children: ComponentChildren;
}

export const PosterCard = ({ site, root, lab, guide, href, title, number, children }: CardProps): JSX.Element => (
  <div class="card site-poster">
    <Poster {...{ site, root, lab }} name={guide && topicInsteadOfSeason(guide) && guidePosterName(guide.session.id)} />
    <div>
      <h3>
        {number && <span class="site-number">{number} </span>}
        <a href={href}>{withCurlyQuotes(title)}</a>
      </h3>
      {children}
    </div>
  </div>
);

const featured = "raft";

export function libraryPage(site: SiteContent): SitePage {
  const guides = allGuides(site);
  const topics = listedTopics.map(({ papers, ...topic }) => ({
    ...topic,
    compared: papers.flatMap(({ guide, name, answers }) => {
      const { short, title } = guideNamed(site, guide)?.session ?? {};
      return title === undefined ? [] : { name: name ?? short ?? title, answers };
    }),
    entries: [...new Set(papers.map(({ guide }) => guide))].flatMap((name) => guideNamed(site, name) ?? []),
  }));
  const listed = new Set(topics.flatMap(({ entries }) => entries.map(({ session }) => session)));
  const others = guides.filter(({ session }) => !listed.has(session));
  const opening = renderLibraryOpening(site);
  const description = `${formatCount(guides.length, "guide")}, with simulations in which you crash the servers and lose the messages.`;
  return {
    title: isLibrary(site) ? "IDSRG Reader" : "Guides",
    description,
    data: { page: "list", root: "" },
    section: "Guides",
    poster: featured,
    scripts: opening === undefined ? [] : ["start.js"],
    main: (
      <div class="site-wrap">
        {opening === undefined ? (
          <section class="site-section">
            <h1>Guides</h1>
            <p class="site-lead">{description}</p>
          </section>
        ) : (
          <div class="site-opening" {...raw(opening)} />
        )}
        {[...topics, { title: "More guides", summary: "", entries: others, questions: [], compared: [] }]
          .filter(({ entries }) => entries.length > 0)
          .map(({ title, summary, entries, questions, compared }) => (
            <section class="site-section">
              <div class="site-heading">
                <h2>{title}</h2>
                <p class="site-meta">{summary}</p>
              </div>
              <ol class="site-posters">
                {entries.map((guide, at) => (
                  <li>
                    <GuideCard site={site} guide={guide} number={at + 1} />
                  </li>
                ))}
              </ol>
              {compared.length > 1 && <ComparisonTable questions={questions} papers={compared} />}
            </section>
          ))}
      </div>
    ),
  };
}

/** The guides spell out their authors' given names, for which a card has no room. */
const surname = (name: string): string => name.replace(/^(?:\p{Lu}\S* )+(?=\S)/u, "");

function GuideCard({
  site,
  guide,
  number,
}: {
  readonly site: SiteContent;
  readonly guide: Entry;
  readonly number: number;
}): JSX.Element {
  const { standfirst = "" } = guide.session;
  const minutes = outlineOf(guide.session).readings.find(({ article }) => article)?.article?.minutes;
  return (
    <PosterCard
      site={site}
      root=""
      lab={pictureOf(guide.session)}
      guide={guide}
      href={entryPath(guide)}
      title={guide.session.short ?? guide.session.title}
      number={number}
    >
      <p class="site-meta">{withCurlyQuotes(standfirst)}</p>
      <p class="site-meta site-last">
        <span>
          {assignedReadings(guide.session)
            .slice(0, 2)
            .map((reading) => byline({ ...reading, authors: reading.authors.map(surname) }))
            .join("; ")}
        </span>
        <span>{minutes !== undefined && formatMinutes(minutes)}</span>
      </p>
    </PosterCard>
  );
}

export function galleryPage(site: SiteContent): SitePage {
  const listed = withoutParts(site.listedLabs);
  const topics = [
    { title: "Written by the group", labs: listed.filter(({ code }) => code !== undefined) },
    ...simulationsByTopic(listed.filter(({ code }) => code === undefined)),
  ].filter(({ labs }) => labs.length > 0);
  const description = "Pick a question and find the answer yourself.";
  return {
    title: "Simulations",
    description,
    data: { page: "list", root: "" },
    section: "Simulations",
    poster: featured,
    main: (
      <div class="site-wrap">
        <div class="site-stack site-intro">
          <h1>Simulations</h1>
          <div class="flex-row">
            <p class="site-lead">{description}</p>
            <form class="flex-row site-push site-filter" role="search">
              <input
                class="site-field"
                type="search"
                aria-label="Filter the simulations"
                placeholder="Filter: leader, clock, Kafka…"
              />
            </form>
          </div>
        </div>
        <div class="site-gallery">
          <nav class="site-topics" aria-label="Topics">
            {topics.map(({ title, labs }) => (
              <a href={`#${lettersAndDigits(title)}`}>
                {title} <span>{labs.length}</span>
              </a>
            ))}
          </nav>
          <div>
            {topics.map(({ title, labs }) => (
              <section class="site-section" id={lettersAndDigits(title)}>
                <h2 class="site-heading">{title}</h2>
                <ul class="site-posters">
                  {labs.map((lab) => (
                    <SimulationCard site={site} lab={lab} />
                  ))}
                </ul>
              </section>
            ))}
            <p class="site-lead" role="status" />
          </div>
        </div>
      </div>
    ),
  };
}

function SimulationCard({ site, lab }: { readonly site: SiteContent; readonly lab: SiteLab }): JSX.Element {
  const { id, title, summary, scenarios } = lab;
  const question = Object.hasOwn(labQuestions, id) ? labQuestions[id] : undefined;
  return (
    <li data-keywords={[summary, ...keywordsOf(id)].join(" ")}>
      <PosterCard site={site} root="" lab={id} href={simulationPath(id)} title={question ?? title}>
        {!question && <p class="site-meta">{withCurlyQuotes(summary)}</p>}
        <p class="site-meta site-last">
          <span class="eyebrow">{question && title}</span>
          <span>{scenarios.length > 0 && formatCount(scenarios.length, "run")}</span>
        </p>
      </PosterCard>
    </li>
  );
}

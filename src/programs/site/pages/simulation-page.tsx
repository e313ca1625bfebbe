// The page of each simulation.
import { findCitedPaper } from "#simulator/lab-kit/cited-paper";
import { referencedLabIds } from "#reading/model/referenced-labs";
import type { Session } from "#reading/model/session";
import { sentencesLinkingTo } from "#programs/wire/linking-sentences";
import { sessionPath } from "#programs/wire/site-links";
import { userLabModules, readingUrl, type SiteContent, type SiteLab, type SiteSeason } from "../content";
import type { SitePage } from "./document";

interface Home {
  readonly season: SiteSeason;
  readonly session: Session;
  readonly uri: string;
}

/** Returns the sessions that use a simulation, beginning with the one that explains it. */
function sessionsUsing({ seasons }: SiteContent, lab: SiteLab): readonly Home[] {
  const rank = ({ session }: Home): number =>
    Number(session.id === lab.session && referencedLabIds(session).includes(lab.id));
  return seasons
    .flatMap((season) =>
      season.sessions.map((session) => ({ season, session, uri: sessionPath(season.path, session.id) })),
    )
    .filter(
      ({ session }) =>
        referencedLabIds(session).includes(lab.id) || (lab.code !== undefined && session.id === lab.session),
    )
    .toSorted((one, other) => rank(other) - rank(one));
}

export function simulationPage(site: SiteContent, lab: SiteLab): SitePage {
  const { id, title, summary } = lab;
  const root = "../";
  const sessions = sessionsUsing(site, lab);
  const [home] = sessions;
  const reading = home && findCitedPaper(lab.paper, home.session.readings);
  const paperUrl = reading && readingUrl(home.season, reading, root);
  const sentences = sentencesLinkingTo(lab, sessions);
  const engine = lab.kind === "study" ? [] : ["engine.js"];
  return {
    title,
    description: summary,
    data: { page: "simulation", root, id, title, code: userLabModules([lab]), home: home?.uri, paperUrl, sentences },
    main: <p class="no-script">{summary} The simulation needs JavaScript and a web server.</p>,
    scripts: ["site-lab.js"],
    preload: [...engine, lab.code ?? `labs/${id}.js`],
    section: "Simulations",
    poster: id,
  };
}

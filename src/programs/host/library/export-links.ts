// The links that an exported session gives for its readings: the group's copy, and the built-in guide and simulation.
import type { ReadingLinks } from "#reading/render/printable";
import { resolvePaper } from "#reading/papers/identity/resolve-paper";
import type { Reading } from "#reading/model/session";
import { writePlaceLink } from "#programs/wire/link-text";
import { seasonPath, sessionPath, simulationPath } from "#programs/wire/site-links";
import { relativePath } from "#base/relative-path";
import type { SessionEntry } from "./catalogue";

interface ExportTarget {
  /** The start of every editor link. */
  readonly linkBase: string;
  /** The URI path of the exported file. */
  readonly path: string;
  /** Returns the URI path of a file that the session names. */
  readonly resolve: (file: string) => string;
}

/** Guides and simulations open on the season's website if it has one, and otherwise in the editor. */
export function exportedLinks(
  { season, session }: Pick<SessionEntry, "season" | "session">,
  target: ExportTarget,
  reading: Reading,
): ReadingLinks {
  const { file } = reading;
  const copy =
    file && `./${relativePath(target.path, target.resolve(file)).split("/").map(encodeURIComponent).join("/")}`;
  const { known, closest } = resolvePaper(reading);
  const { guide, labs: [lab] = [] } = closest ?? {};
  if (!guide || lab === undefined || (guide.season === season.id && guide.session === session.id)) return { copy };
  if (season.site === undefined) {
    const link = writePlaceLink(target.linkBase, { kind: "session", id: guide.session, season: guide.season });
    return { copy, guide: known?.hasGuide ? link : undefined, simulation: `${target.linkBase}/run?lab=${lab}` };
  }
  const page = sessionPath(seasonPath(guide.season, "guides"), guide.session);
  return {
    copy,
    guide: known?.hasGuide ? season.site + page : undefined,
    simulation: season.site + simulationPath(lab),
  };
}

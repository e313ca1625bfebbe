// The URLs of a published website, and their translation to and from the editor's links. Paths are URL-encoded and
// relative to the site's root.
import type { LabPlace } from "#reading/model/lab-place";

export const searchCorpusPath = "search.json";
/** Holds the `Background` of all the site's papers. */
export const backgroundPath = "background.json";

/**
 * Returns the folder of a season (a series of meetings). Built-in guides are published in a separate folder, so that
 * their names cannot collide with a group's own.
 */
export const seasonPath = (name: string, kind: "sessions" | "guides" = "sessions"): string =>
  `${kind}/${encodeURIComponent(name)}/`;

export const sessionPath = (season: string, id: string): string => `${season}${encodeURIComponent(id)}.html`;

export const simulationPath = (lab: string): string => `simulations/${encodeURIComponent(lab)}.html`;

/** Appends an anchor to a URL. It is encoded because browsers hide a literal ":~:text=" fragment from scripts. */
export const withAnchor = (url: string, anchor: string | undefined): string =>
  anchor === undefined ? url : `${url}#${encodeURIComponent(anchor)}`;

/**
 * The prefix of a URL fragment that encodes a run, in the same format as the editor's links. A fragment is used because
 * servers and caches never see it.
 */
export const runFragmentPrefix = "/run?";

/** Returns the path of the file that describes a session's papers to the viewer, given the path of its page. */
export const paperDescriptionsPath = (page: string): string => page.replace(/html$/, "papers.json");

/** Returns the path of the file that holds the remarks on a session's readings, by id, given the path of its page. */
export const remarksPath = (page: string): string => page.replace(/html$/, "remarks.json");

/** The prefix of a search result's URL fragment. It is followed by a block's index and the words to highlight. */
export const matchFragmentPrefix = "/match?";

/** The prefix of the URL fragment that opens a paper. It is followed by a reading's id. */
export const paperFragmentPrefix = "/read/";

/** The id of the heading and facts at the top of a group's session. */
export const introAnchor = "session-intro";

/** The URL fragments that open a session's guided reading path and its meeting view. */
export const pathFragment = "/path";
export const meetingFragment = "/meeting";

/** The URL fragments of a session's last two parts. The guide has none, and a paper has `paperFragmentPrefix`. */
export const partFragments = { check: "/think", ready: "/brief" } as const;

/** Returns the path and fragment that open a scenario or one of its steps. */
export function scenarioStepPath({ lab, scenario, moment, step }: LabPlace): string {
  const fields = Object.entries({ lab, scenario, moment, step }).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`],
  );
  return simulationPath(lab) + (fields.length > 1 ? `#${runFragmentPrefix}${fields.join("&")}` : "");
}

/** Returns the arguments of `readLink` for the URL of a session or simulation on any published site. */
export function parseWebLink(url: string): { readonly path: string; readonly query: string } | undefined {
  // Static hosts commonly serve pages without their extension too.
  const shape =
    /^https?:\/\/[^?#]+\/(?:(?:sessions|guides)\/([^/?#]+)|simulations)\/([\w-]+)(?:\.html)?(?:\?[^#]*)?(?:#(.*))?$/i;
  const [, season, id, fragment = ""] = shape.exec(url) ?? [];
  if (id === undefined) return undefined;
  try {
    const anchor = decodeURIComponent(fragment);
    if (anchor.startsWith(runFragmentPrefix)) return { path: "run", query: anchor.slice(runFragmentPrefix.length) };
    if (season === undefined) return { path: "run", query: `lab=${id}` };
    const seasonField = `season=${decodeURIComponent(season)}`;
    // A discussion point's anchor is its bare id.
    if (/^(?!section-|reading-|group-)[\w.-]+$/.test(anchor))
      return { path: "point", query: `id=${anchor}&${seasonField}` };
    return { path: "session", query: `id=${id}&${seasonField}${/^[^&/][^&]*$/.test(anchor) ? `&at=${anchor}` : ""}` };
  } catch {
    return undefined;
  }
}

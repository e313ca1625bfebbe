// Finds the sentences that link to a simulation, so that the simulation can link back to them.
import { labHref } from "#reading/model/destination";
import { namesInvention } from "#reading/model/invention-link";
import type { KnownLab, Session } from "#reading/model/session";
import type { LinkingSentence } from "./lab";

/**
 * Returns each session's links to the simulation, followed by its embedded figures. References that carry their own run
 * are skipped, because they belong to no scenario.
 */
export function sentencesLinkingTo(
  { id, scenarios: [first] }: KnownLab & { readonly id: string },
  sessions: Iterable<{ readonly uri: string; readonly session: Session }>,
): LinkingSentence[] {
  return [...sessions].flatMap(({ uri, session }) =>
    [...session.labLinks, ...session.embeds].flatMap(({ reference }) => {
      const { lab, scenario = first?.id, moment, step, run } = reference;
      return lab === id && scenario !== undefined && run === undefined && !namesInvention(reference)
        ? [{ session: uri, anchor: labHref(reference), scenario, moment, step }]
        : [];
    }),
  );
}

import { memoize } from "#base/maps";
import { labOf } from "./scene";
import type { Session } from "./session";

/** Returns the ids of the simulations that a session lists, links to or embeds. */
export const referencedLabIds = memoize(
  ({
    labs,
    labLinks,
    entries,
    ruleLabs,
    embeds,
    scenes,
    readings,
    check = [],
    picture,
  }: Session): readonly string[] => [
    ...labs,
    ...[...labLinks, ...embeds].map(({ reference }) => reference.lab),
    ...entries.map(({ run }) => run.lab),
    ...ruleLabs,
    ...scenes.flatMap(({ cue }) => labOf(cue) ?? []),
    ...(picture ? [picture.lab] : []),
    ...readings.flatMap(({ plan = [] }) => plan.flatMap(({ lab }) => (lab ? [lab.lab] : []))),
    ...readings.flatMap(({ remarks }) => remarks?.labs ?? []),
    ...check.flatMap(({ evidence }) => (evidence?.kind === "simulation" ? [evidence.target.lab] : [])),
    ...check.flatMap(({ proposals = [] }) => proposals.map(({ lab }) => lab)),
  ],
);

/** Adds the simulations that a session only links to, so that search finds them too. */
export const withReferencedLabs = (session: Session): Session => ({
  ...session,
  labs: [...new Set(referencedLabIds(session))],
});

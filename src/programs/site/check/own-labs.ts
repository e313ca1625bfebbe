// Publishes the group's own simulations, with their posters.
import { join } from "node:path";
import { uniqueBy } from "#base/maps";
import { isExercise } from "#simulations/exercises";
import { mayPublish } from "#reading/publishing/audience";
import { referencedLabIds } from "#reading/model/referenced-labs";
import { splitIntoLines } from "#reading/markdown/block-model";
import { doubtsInAttachment } from "../attachments/attached-text";
import type { SiteLab } from "../content";
import { type Disclosure, publishingHint } from "./disclosure";
import type { Doubt } from "./doubts";
import { contentHash } from "../files";
import { type LabTrial, tryLab } from "./lab-trial";
import type { SiteFiles } from "../write/output-folder";
import { posterPath } from "../posters";
import type { RedactedFolder } from "./private-text";
import { compileUserLab, type UserLabSource } from "../read/read-labs";

interface PublishedLabs extends Disclosure {
  readonly labs: readonly SiteLab[];
  /** The modules and the posters, by path within the assets. */
  readonly modules: SiteFiles;
  /** About the source code, which is published with its comments. */
  readonly doubts: readonly Doubt[];
  readonly warnings: readonly string[];
}

interface Trials {
  /** The installation whose terminal program runs the simulations. Without it, none is run. */
  readonly runner: string | undefined;
  /** Whether those that would run outside the sandbox may be run too. */
  readonly runsOwnCode?: boolean | undefined;
  readonly isCancelled: (() => boolean) | undefined;
}

/** Publishes the simulations that belong to a published session. Any other may be a private draft. */
export async function publishUserLabs(
  found: readonly UserLabSource[],
  sources: readonly RedactedFolder[],
  { runner, runsOwnCode, isCancelled }: Trials,
): Promise<PublishedLabs> {
  const withAnswers = sources.some(({ season }) => mayPublish(season, "answers"));
  const labs = new Array<SiteLab>();
  const modules = new Map<string, string | Uint8Array>();
  const doubts = new Array<Doubt>();
  const published = new Array<string>();
  const withheld = new Array<string>();
  const warnings = new Array<string>();
  for (const lab of found) {
    const { id, session: homeSession } = lab.description;
    if (isExercise(id) && !withAnswers) continue;
    const user = sources.find(({ season }) =>
      isExercise(id)
        ? mayPublish(season, "answers")
        : season.sessions.some((session) => session.id === homeSession || referencedLabIds(session).includes(id)),
    );
    if (!user) {
      withheld.push(`The simulation “${id}”, because no published session uses it`);
      continue;
    }
    const { module, isTrusted, sources: files } = await compileUserLab(lab, withAnswers);
    for (const [file, text] of files)
      doubts.push(...doubtsInAttachment({ path: file, kind: "code", lines: splitIntoLines(text) }, user));
    const name = `${id}-${contentHash([module])}`;
    const path = join(lab.folder, `${id}.lab.ts`);
    const mayRun = !isTrusted || runsOwnCode === true;
    const isTried = runner !== undefined && mayRun && !isExercise(id) && !isCancelled?.();
    const { poster, preview, fault }: LabTrial = isTried ? await tryLab(runner, path) : {};
    const code = `own/${name}.js`;
    labs.push({ ...lab.description, code, isTrusted, poster: poster && name, hasPreview: preview !== undefined });
    modules.set(code, module);
    if (poster) modules.set(posterPath(name, "light"), poster.light).set(posterPath(name, "dark"), poster.dark);
    if (preview !== undefined) modules.set(posterPath(name, "preview"), Buffer.from(preview, "base64"));
    published.push(`The simulation “${id}”, with its source code`);
    if (fault !== undefined) warnings.push(`${path}: ${fault} For the details, run “idsrg check” on it.`);
    if (!mayRun && !isExercise(id))
      withheld.push(`The poster of “${id}”. To draw it and check the simulation, add --run-simulations.`);
  }
  if (!withAnswers && found.some(({ description }) => isExercise(description.id)))
    withheld.push(`Exercise answers. ${publishingHint("answers")}`);
  return {
    labs,
    modules,
    doubts: uniqueBy(doubts, ({ path, line }) => `${path}:${line}`),
    published,
    withheld,
    warnings,
  };
}

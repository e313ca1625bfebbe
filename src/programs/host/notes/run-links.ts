// Decodes the simulation runs that Copy Link encodes in URLs, before a note is rendered.
import type { LabReference } from "#reading/model/session";
import { ignoring } from "#programs/wire/failures";
import { readLink } from "#programs/wire/link-text";

const runLink = /\b[a-z][\w+.-]*:\/\/[\w-]+\.reading-group\/run\?([\w=&.,%-]+)/gi;

/** Returns the runs that a text links to, keyed by URL. Unreadable links are omitted. */
export async function decodeLinkedRuns(body: string): Promise<ReadonlyMap<string, LabReference>> {
  const found = await Promise.all(
    [...body.matchAll(runLink)].map(async ([href, query = ""]) => {
      const reference = await referenceOf(query).catch(ignoring("a link that is no run stays an ordinary link"));
      return reference && ([href, reference] as const);
    }),
  );
  return new Map(found.filter((each) => each !== undefined));
}

async function referenceOf(query: string): Promise<LabReference | undefined> {
  const link = await readLink("/run", decodeURIComponent(query));
  if (link.kind !== "run") return undefined;
  const { lab, scenario, moment, step, ...run } = link.run;
  return { lab, scenario, moment, step, ...(Object.keys(run).length > 0 && { run }) };
}

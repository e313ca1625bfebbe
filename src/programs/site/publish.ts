// Publishes seasons as a static website: reads them, checks them, lets the caller ask, renders and writes.
import { join, relative } from "node:path";
import { setImmediate } from "node:timers/promises";
import { formatCount } from "#base/text";
import { membersOnlyFolder } from "#reading/publishing/audience";
import { type CheckedSite, type CheckRequest, checkSite, type SiteReport } from "./check/check-site";
import { checkOutputFolder, type SiteFiles, writeOutputFolder } from "./write/output-folder";
import { entriesOf, entryPath } from "./pages/guides";
import { renderSite } from "./pages/render-site";
import { DoubtError } from "./check/doubts";
import { manifestEntries } from "./check/review";
import { leavesFolder } from "./files";
import { ignoreMembersOnly } from "./write/ignore-rule";
import { recordIds } from "./write/record-ids";
import { type PublishedFolder, refuseTrackedText } from "./write/repository";
import { readSources, type SourceRequest } from "./read/read-sources";

export type PublishRequest = SourceRequest & CheckRequest;

export interface RenderProgress {
  /** Polled between pages. Once it returns true, rendering fails and nothing is written. */
  readonly isCancelled?: () => boolean;
  /** Called after each session's page, with the number of those that are rendered and of all. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** A website that has passed every check. The caller shows the report to the organiser before it calls `write`. */
export interface PreparedSite extends SiteReport {
  /** The requested folders, as they were read. */
  readonly seasons: readonly PublishedFolder[];
  /** Renders the pages and writes the output folder. Returns a sentence about what was written. */
  write(progress?: RenderProgress): Promise<string>;
}

/** Writes only ignore rules. Rejects with one "FILE:LINE: message" line for each error or doubt in the sources. */
export async function prepareSite(request: PublishRequest): Promise<PreparedSite> {
  const { out } = request;
  await checkOutputFolder(out);
  const sources = await readSources(request);
  const own = [...sources.requested, ...sources.guides].filter((each) => !sources.isShipped(each));
  const folders = own.map(({ folder }) => folder);
  await refuseTrackedText(folders);
  const site = await checkSite(sources, request).catch((error: unknown) => {
    // The stop recommends pasting text into the folder, so Git must ignore it by then.
    const paths = error instanceof DoubtError ? error.doubts.map(({ path }) => path) : [];
    for (const folder of folders.filter((each) => paths.some((path) => !leavesFolder(relative(each, path)))))
      ignoreMembersOnly(join(folder, membersOnlyFolder));
    throw error;
  });
  return {
    ...site.report,
    seasons: sources.requested.map((each) => ({ ...each, publishedMinutes: site.minutes.get(each.folder) })),
    async write(progress = {}) {
      const files = await renderFiles(site, progress);
      const edited = own.flatMap(recordIds).length;
      const removed = await writeOutputFolder(out, files, manifestEntries(site.texts, files));
      const stale = removed === 0 ? "" : ` and removed ${formatCount(removed, "stale file")}`;
      const ids = edited === 0 ? "" : ` Added the missing ids and numbers to ${formatCount(edited, "season file")}.`;
      return `Wrote ${files.size} files to ${out}${stale}.${ids}`;
    },
  };
}

async function renderFiles({ content, copies }: CheckedSite, progress: RenderProgress): Promise<SiteFiles> {
  const files = new Map(copies);
  const sessionPages = new Set(entriesOf(content.seasons).map(entryPath));
  let done = 0;
  for (const [path, text] of renderSite(content)) {
    // A rendered page is a rope of thousands of strings, which every garbage collection would visit.
    files.set(path, Buffer.from(text));
    if (sessionPages.has(path)) progress.onProgress?.(++done, sessionPages.size);
    await setImmediate();
    if (progress.isCancelled?.()) throw new Error("Publishing was cancelled.");
  }
  return files;
}

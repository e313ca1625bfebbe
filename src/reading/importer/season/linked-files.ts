// Resolves a page's links to the group's own files.
import { relativePath } from "#base/relative-path";
import type { GroupPage } from "../page";
import type { LinkResolver } from "../session-files";
import { isWebUrl, localPath } from "../text/links";
import type { FileAccess } from "./file-access";

/**
 * The site's root is unknown, so each link is tried in the page's folder and then in every folder above it within the
 * project. A file that is not found is assumed to lie beside the page or, after a leading "/", at the top.
 */
export async function createLinkResolver<Location>(
  files: FileAccess<Location>,
  pages: readonly GroupPage[],
  pageFolder: Location,
  seasonFolder: Location,
): Promise<LinkResolver> {
  const top = files.rootOf(pageFolder);
  const depth = files.pathOf(pageFolder).slice(files.pathOf(top).length).split("/").filter(Boolean).length;
  const folders = Array.from({ length: depth + 1 }, (_, up) => files.join(pageFolder, "../".repeat(up)));
  const links = pages.flatMap(({ sessions }) =>
    sessions.flatMap(({ readings }) =>
      readings.flatMap(({ link }) => (link === undefined || isWebUrl(link) ? [] : [link])),
    ),
  );
  const paths = await Promise.all(
    [...new Set(links)].map(async (link) => {
      const candidates = folders.map((folder) => files.join(folder, localPath(link)));
      const found = await Promise.all(candidates.map((candidate) => files.exists(candidate)));
      const file =
        candidates[found.indexOf(true)] ?? files.join(link.startsWith("/") ? top : pageFolder, localPath(link));
      return [link, relativePath(files.pathOf(files.join(seasonFolder, "season.md")), files.pathOf(file))] as const;
    }),
  );
  const byLink = new Map(paths);
  return (link) => byLink.get(link) ?? "";
}

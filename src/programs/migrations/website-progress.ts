// Finds the progress that versions 0.2 and 0.3 kept in a browser, under the name of each page of a website.
import * as z from "zod/mini";
import type { ProgressScope } from "#reading/path/progress-scope";
import type { SessionData } from "#programs/wire/site";
import type { RetiredPageValue } from "#programs/wire/stored-keys";
import type { EarlierSession } from "./progress";
import { parsePathProgress, parseRouteProgress } from "./progress-formats";

/** Returns the progress of a page, and that of the other pages on its papers. */
export function earlierPageProgress(
  { path, scope, migration, samePaper }: Pick<SessionData, "path" | "scope" | "migration" | "samePaper">,
  stored: (page: string, name: RetiredPageValue) => unknown,
): readonly (EarlierSession & { readonly scope: ProgressScope })[] {
  const marks = z.array(z.string()).safeParse(stored(path, "read")).data ?? [];
  const own = parsePathProgress(stored(path, "path")) ?? parseRouteProgress(migration, stored(path, "route"), marks);
  const others = samePaper.flatMap((page) => {
    const progress = parsePathProgress(stored(page.path, "path"));
    return progress ? [{ id: page.path, scope: page.scope, progress }] : [];
  });
  return [{ id: path, scope, progress: own }, ...others];
}

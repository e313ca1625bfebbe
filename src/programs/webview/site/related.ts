// Finds related texts on a website, among those that it publishes for search. Loaded with a reader's first question.
import { getOrInsert } from "#base/maps";
import { type Related, relatedFinder, type RelatedSources } from "#reading/search/related-texts";
import type { Background } from "#programs/wire/background";
import type { RelatedRequest } from "#programs/wire/related";
import type { SearchCorpus } from "#programs/wire/site";

/** `path` leads from the site's root to the session's page. */
export function relatedOnSite(
  path: string,
  { sessions }: SearchCorpus,
  { ideas, more, guided }: Background,
): (request: RelatedRequest) => Related {
  const own = sessions.find((each) => each.path === path);
  const loans = own?.session.loans ?? [];
  const names = new Set([...guided.map(({ session }) => session), ...loans.map(({ guide }) => guide)]);
  const library = sessions
    .filter((guide) => guide !== own && names.has(guide.name))
    .map((guide) => ({
      name: guide.name,
      title: guide.session.short ?? guide.session.title,
      text: guide.page.text,
      read: () => guide,
    }));
  const sources: RelatedSources = {
    own,
    isOwnAGuide: guided.some(({ session }) => session === own?.name),
    loans,
    library,
    ideas,
    more,
  };
  const finders = new Map<string | undefined, ReturnType<typeof relatedFinder>>();
  return (request) => getOrInsert(finders, request.reading, () => relatedFinder(sources, request.reading))(request);
}

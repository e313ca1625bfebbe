// Finds the texts that are related to a reader's question. They may be sent to a language model, so they come from the
// public versions of the sessions and the ideas.
import { memoize } from "#base/maps";
import type * as Finding from "#reading/finding";
import type { Idea } from "#reading/ideas/idea";
import type { Season, Session } from "#reading/model/session";
import { publicSeason, publicSession } from "#reading/publishing/privacy";
import { describeBackground } from "#programs/site/paper-background";
import type { relatedContract } from "#programs/wire/related";
import type { RpcHandlers } from "#programs/wire/rpc";
import { allSessions, type SessionEntry } from "../../library/catalogue";
import { hasOwnProse } from "../../library/known-text";
import type { SessionLibrary } from "../../library/library";
import type { UserLabs } from "../../library/simulations/user-labs";
import { lazy } from "../../platform/lazy";

interface RelatedDependencies {
  readonly library: SessionLibrary;
  readonly userLabs: UserLabs;
}

type Finder = ReturnType<typeof Finding.relatedFinder>;

export function relatedHandlers(
  dependencies: RelatedDependencies,
  entry: () => SessionEntry,
): RpcHandlers<typeof relatedContract> {
  let latest: { readonly session: Session; readonly key: string; readonly finder: Promise<Finder> } | undefined;
  return {
    related: async ({ reading, ...inquiry }) => {
      const ideas = await dependencies.library.ideas.withoutPrivateText();
      const { session } = entry();
      const key = JSON.stringify([reading, ideas]);
      if (latest?.session !== session || latest.key !== key)
        latest = { session, key, finder: createFinder(dependencies, entry(), reading, ideas) };
      return (await latest.finder)(inquiry);
    },
  };
}

/** Rendering a guide takes most of the time, so the result is shared by all pages. */
const renderedGuides = memoize((_: Session): { guide?: Finding.IndexedGuide } => ({}));

async function createFinder(
  { library, userLabs }: RelatedDependencies,
  entry: SessionEntry,
  reading: string | undefined,
  ideas: readonly Idea[],
): Promise<Finder> {
  const [finding, typesetting, labs, catalogue] = await Promise.all([
    lazy.finding(),
    lazy.typesetting(),
    userLabs.read(),
    library.catalogue(),
  ]);
  const read = (written: { readonly season: Season; readonly session: Session }): Finding.IndexedGuide => {
    const season = publicSeason(written.season);
    const session = publicSession(written.session);
    return (renderedGuides(session).guide ??= {
      session: finding.searchableSession(session, (id) =>
        typesetting.renderRemarks({ season, session, reading: id }, labs),
      ),
      page: finding.pageWords(typesetting.renderPage(season, session, [], labs)),
    });
  };
  const nameOf = ({ season, session }: Parameters<typeof read>[0]): string => `${season.id}/${session.id}`;
  const sessions = allSessions(catalogue);
  const builtIn = sessions.filter(({ origin, uri }) => origin === "built-in" && uri !== entry.uri);
  const guides = sessions.map((each) => ({ ...each, id: nameOf(each), isBuiltIn: false }));
  const sources = {
    own: entry.origin === "pdf" || entry.session.isPrivate ? undefined : read(entry),
    isOwnAGuide: !hasOwnProse(entry),
    loans: finding.loansOf(entry.session),
    library: [...(entry.session.borrowed ?? []), ...builtIn].map((guide) => ({
      name: nameOf(guide),
      title: guide.session.short ?? guide.session.title,
      text: guide.session.body,
      read: () => read(guide),
    })),
    ideas,
    more: describeBackground(ideas, guides, []).more,
  };
  return finding.relatedFinder(sources, reading);
}

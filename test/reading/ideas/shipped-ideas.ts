import { readFileSync } from "node:fs";
import { join } from "node:path";
import { allSessions } from "#programs/host/library/catalogue";
import { builtInLabs, knownLabs } from "#programs/host/library/simulations/known-labs";
import { readIdeas } from "#reading/ideas/read-ideas";
import { describeBackground } from "#programs/site/paper-background";
import type { Background } from "#programs/wire/background";
import { shippedCatalogue } from "#test/programs/host/fixtures/shipped-catalogue";

export const shippedIdeas = readIdeas(
  readFileSync(join(import.meta.dirname, "../../../sessions/ideas.yaml"), "utf8"),
  knownLabs,
);

export function shippedBackground(): Background {
  const guides = allSessions(shippedCatalogue()).map(({ uri, season, session }) => ({
    uri,
    id: `${season.id}/${session.id}`,
    session,
    isBuiltIn: true,
  }));
  return describeBackground(shippedIdeas.ideas, guides, builtInLabs);
}

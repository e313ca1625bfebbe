// Serves a page the ideas and guides that explain a paper's background, and what the user knows of them.
import { describeBackground } from "#programs/site/paper-background";
import type { backgroundCoreContract, backgroundEditorContract } from "#programs/wire/background";
import type { RpcHandlers } from "#programs/wire/rpc";
import { allSessions } from "../../library/catalogue";
import { builtInLabs } from "../../library/simulations/known-labs";
import { findCitedReadings, findOwnReading } from "./own-readings";
import type { PaperDependencies } from "./served-paper";

type Handlers = RpcHandlers<typeof backgroundCoreContract & typeof backgroundEditorContract>;

export function backgroundHandlers(dependencies: PaperDependencies): Handlers {
  const { library, paperProgress } = dependencies;
  return {
    background: async () => {
      const guides = allSessions(await library.catalogue()).map(({ uri, origin, season, session }) => ({
        uri,
        id: `${season.id}/${session.id}`,
        session,
        isBuiltIn: origin === "built-in",
      }));
      return describeBackground(await library.ideas.all(), guides, builtInLabs);
    },
    knownIdeas: () => ({ ids: paperProgress.knownIdeas() }),
    knowIdea: ({ id, isKnown }) => paperProgress.knowIdea(id, isKnown),
    ownReading: async ({ titles }) => ({ found: await findOwnReading(titles, dependencies) }),
    citedReadings: async ({ entries }) => ({ found: await findCitedReadings(entries, dependencies) }),
  };
}

// The commands for preparing a season. Those that need the importer are loaded on first use.
import type { FeatureCommands } from "../../platform/commands";
import { lazy } from "../../platform/lazy";
import { viewTypes } from "../../platform/view-types";
import type { FeatureServices } from "../services";
import { addQuestion, addSimulation } from "./add-to-session";
import type * as Authoring from "./authoring";
import { openSessionPreview } from "./preview";

export const loadAuthoring = (): Promise<typeof Authoring> => lazy.feature("authoring", () => import("./authoring"));

export function authoringCommands(services: FeatureServices) {
  services.serializers.set(viewTypes.planner, {
    deserializeWebviewPanel: async (panel, state) => (await loadAuthoring()).restorePlanner(services, panel, state),
  });
  const run =
    (
      name: Exclude<
        keyof typeof Authoring,
        "detailsFromBibtex" | "guides" | "lookUpDetails" | "offerCopies" | "restorePlanner"
      >,
    ) =>
    async (subject: unknown) =>
      (await loadAuthoring())[name](services, subject);
  return {
    importPage: run("importPage"),
    importPapers: run("importPapers"),
    exportPage: run("exportPage"),
    newSession: run("planSeason"),
    exportCalendar: run("exportCalendar"),
    addToCalendar: run("addToCalendar"),
    moveSeason: run("planSeason"),
    addQuestion: (subject) => addQuestion(services, subject),
    addSimulation: (subject) => addSimulation(services, subject),
    preview: (subject) => openSessionPreview(services, subject),
  } satisfies FeatureCommands;
}

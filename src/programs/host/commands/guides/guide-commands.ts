// The commands for drafting and checking guides, which are loaded on first use.
import type { FeatureCommands } from "../../platform/commands";
import { loadAuthoring } from "../authoring/authoring-commands";
import type { FeatureServices } from "../services";
import type { GuideChecks } from "./check-guide";
import { copyMcpConfiguration } from "./copy-mcp-configuration";

export function guideCommands(services: FeatureServices) {
  let checks: GuideChecks | undefined;
  return {
    annotatePaper: async (subject) => (await loadAuthoring()).guides.annotatePaper(services, subject),
    draftGuide: async (subject) => (await loadAuthoring()).guides.draftGuide(services, subject),
    stopSharingPaper: async () => (await loadAuthoring()).guides.stopSharingPaper(),
    copyMcpConfiguration: () => copyMcpConfiguration(services.context),
    checkGuide: async (subject) => {
      const { guides } = await loadAuthoring();
      await (checks ??= new guides.GuideChecks(services)).run(subject);
    },
  } satisfies FeatureCommands;
}

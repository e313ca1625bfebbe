// Registers the simulation panels, the editors for saved runs, and the link handler.
import * as vscode from "vscode";
import type { LabDescription } from "#simulations/descriptions";
import type { Reading } from "#reading/model/session";
import { sentencesLinkingTo } from "#programs/wire/linking-sentences";
import { labBacklinks } from "../notes/backlinks";
import { sourceReadingOf } from "#programs/site/paper-mentions";
import type { Services } from "../commands/services";
import { allSessions, type SessionEntry } from "../library/catalogue";
import { runWebLink } from "../library/web-links";
import type { LabPanelDependencies } from "../panels/simulation/lab-panel";
import type { LabHandlerDependencies } from "../panels/simulation/lab-handlers";
import { LabPanels } from "../panels/simulation/lab-panels";
import { homeSessionOf, relatedSessions } from "../library/simulations/lab-sentences";
import { LinkHandler } from "../panels/link-handler";
import { RunEditors } from "../panels/simulation/run-editors";
import { RunSharing } from "../panels/simulation/run-sharing";
import { viewTypes } from "../platform/view-types";

type Dependencies = Pick<
  Services,
  "context" | "library" | "linkBase" | "notes" | "papers" | "serializers" | "sessions"
> &
  Pick<LabPanelDependencies, "log" | "userLabs" | "panelHistory" | "progress" | "progressStore" | "resources">;

export function registerLabs(
  services: Dependencies,
): Pick<Services, "labs" | "runs" | "sharing" | "links"> & { readonly labServices: LabHandlerDependencies } {
  const { context, library, notes, papers, sessions, linkBase } = services;
  const { version } = context.extension.packageJSON as { readonly version: string };
  const sharing = new RunSharing(linkBase, version, async (run) =>
    runWebLink(await library.catalogue(), sessions.current, run),
  );
  /**
   * Uses only the paper that the simulation cites. The session's main paper may be another, with a different “§3.1”.
   */
  const paperOf = async (
    lab: LabDescription,
  ): Promise<{ readonly entry: SessionEntry; readonly reading: Reading } | undefined> => {
    const entry = homeSessionOf(lab, await library.catalogue(), sessions.current);
    const reading = entry && sourceReadingOf(lab, entry.session.readings);
    return reading && { entry, reading };
  };
  const dependencies: LabPanelDependencies = {
    ...services,
    sharing,
    openSession: async (lab, session, anchor) => {
      const home =
        session === lab.session ? homeSessionOf(lab, await library.catalogue(), sessions.current) : undefined;
      await sessions.follow(home?.uri ?? session, sessions.current, anchor);
    },
    sentencesOn: async (lab) =>
      sentencesLinkingTo(lab, relatedSessions(lab, await library.catalogue(), sessions.current)),
    notesOn: async ({ id }) => {
      const entries = allSessions(await library.catalogue());
      return labBacklinks(
        id,
        await Promise.all(entries.map(async (each) => [each, await notes.index.notesOf(each)] as const)),
      );
    },
    hasPaper: async (lab) => (await paperOf(lab)) !== undefined,
    openPaper: async (lab, location) => {
      const paper = await paperOf(lab);
      if (paper === undefined) throw new Error(vscode.l10n.t("No paper found for “{0}”.", lab.title));
      await papers.open(paper.entry, paper.reading.id, { place: location });
    },
    isReading: () => sessions.current !== undefined,
  };
  const labs: LabPanels = new LabPanels(dependencies, sessions);
  services.serializers.set(viewTypes.lab, labs);
  const links = new LinkHandler({ library, notes, sessions, labs, papers, base: linkBase });
  return { labs, runs: new RunEditors(dependencies), sharing, links, labServices: dependencies };
}

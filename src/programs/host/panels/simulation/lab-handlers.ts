// Handles a simulation's requests, whether it has a tab of its own or plays beside a session's text.
import * as vscode from "vscode";
import type { LabDescription } from "#simulations/descriptions";
import type { labHostContract, LinkingSentence, paneRunCoreContract, paneRunEditorContract } from "#programs/wire/lab";
import type { NoteBacklink } from "#programs/wire/note-backlink";
import type { RpcHandlers } from "#programs/wire/rpc";
import type { CoreServices } from "../../library/core";
import { compileDraft } from "../../library/simulations/compile-draft";
import { builtInLabs } from "../../library/simulations/known-labs";
import { executeCommand } from "../../platform/commands";
import type { RealProgramRunner } from "./real-programs";
import type { RunSharing } from "./run-sharing";
import { winsHandlers } from "./wins-handlers";

export interface LabHandlerDependencies extends Pick<
  CoreServices,
  "context" | "progress" | "progressStore" | "panelHistory" | "userLabs"
> {
  readonly sharing: RunSharing;
  openSession(lab: LabDescription, session: string, anchor: string | undefined): Promise<void>;
  /** Returns the sessions' links into a simulation. */
  sentencesOn(lab: LabDescription): Promise<LinkingSentence[]>;
  /** Returns the notes, from any session, that link into a simulation. */
  notesOn(lab: LabDescription): Promise<NoteBacklink[]>;
  /** Returns whether the simulation's session includes the paper that it models. */
  hasPaper(lab: LabDescription): Promise<boolean>;
  /** Opens a simulation's paper at a location such as "§2.1". */
  openPaper(lab: LabDescription, place: string): Promise<void>;
}

/** The page in which a simulation runs. */
interface LabPage {
  readonly panel: vscode.WebviewPanel;
  readonly programs: RealProgramRunner;
  /** Whether code from the workspace may be running in the page, and could therefore be the sender of a request. */
  readonly hasWorkspaceCode: () => boolean;
}

export const isWorkspaceLab = (lab: LabDescription): boolean => !builtInLabs.some(({ id }) => id === lab.id);

type LabHandlers = RpcHandlers<typeof labHostContract>;
/** The requests that only a simulation's own tab makes. */
type TabRequest = "ready" | "savedThread" | "saveThread";
type PaneRunHandlers = RpcHandlers<typeof paneRunCoreContract & typeof paneRunEditorContract>;

/** Handles the requests that do not depend on the simulation. */
function pageHandlers(
  { programs, hasWorkspaceCode }: LabPage,
  { sharing, userLabs }: LabHandlerDependencies,
): Pick<LabHandlers, keyof LabHandlers & keyof PaneRunHandlers> {
  const refusal = (): string =>
    vscode.l10n.t(
      "This tab has loaded a simulation from the workspace, so it starts no programs. Close and reopen it.",
    );
  return {
    share: async (params) => ({ said: await sharing.share(params) }),
    exportAs: async (params) => ({ said: await sharing.exportAs(params) }),
    ran: ({ problem, ...version }) => userLabs.recordTrial(version, problem ?? undefined),
    // Does not wait for the command, which may prompt the user.
    startExercise: () => void executeCommand("startExercise"),
    whyNothingReal: () => ({ why: hasWorkspaceCode() ? refusal() : (programs.problem ?? null) }),
    askReal: (request) => {
      if (hasWorkspaceCode()) throw new Error(refusal());
      return programs.ask(request);
    },
    stopReal: () => programs.stop(),
  };
}

export function labHandlers(
  lab: LabDescription,
  page: LabPage,
  dependencies: LabHandlerDependencies,
): Omit<LabHandlers, TabRequest> {
  const { progress, progressStore, panelHistory, userLabs } = dependencies;
  return {
    ...winsHandlers(progressStore),
    ...pageHandlers(page, dependencies),
    place: (saved) => progress.ran(saved),
    openSession: async ({ session, anchor }) => {
      panelHistory.recordActivity(page.panel);
      await dependencies.openSession(lab, session, anchor);
    },
    sentences: async () => ({ sentences: await dependencies.sentencesOn(lab) }),
    notes: async () => ({ notes: await dependencies.notesOn(lab) }),
    hasPaper: async () => ({ has: await dependencies.hasPaper(lab) }),
    openPaper: async ({ place }) => {
      panelHistory.recordActivity(page.panel);
      await dependencies.openPaper(lab, place);
    },
    codeOf: ({ lab: id }) => userLabs.codeOf(id),
    openSource: ({ rule }) => {
      if (!isWorkspaceLab(lab)) void executeCommand("openSimulationSource", { lab: lab.id, rule });
    },
    copy: ({ text }) => vscode.env.clipboard.writeText(text),
  };
}

export function paneRunHandlers(page: LabPage, dependencies: LabHandlerDependencies): PaneRunHandlers {
  const { progress, userLabs } = dependencies;
  let hasDraft = false;
  const handlersOf = (id: string): Omit<LabHandlers, TabRequest> => {
    const lab = userLabs.known.find(id);
    if (!lab) throw new Error(vscode.l10n.t("Simulation “{0}” not found.", id));
    return labHandlers(lab, page, dependencies);
  };
  return {
    ...pageHandlers({ ...page, hasWorkspaceCode: () => hasDraft || page.hasWorkspaceCode() }, dependencies),
    compileDraft: ({ lab, text }) => {
      hasDraft = true;
      return compileDraft(lab, text);
    },
    keepRun: (saved) => handlersOf(saved.setup.lab).place(saved),
    laterRun: ({ lab, kept }) => ({ saved: progress.laterLab(lab, kept) ?? null }),
    labHasPaper: ({ lab }) => handlersOf(lab).hasPaper({}),
    labNotes: ({ lab }) => handlersOf(lab).notes({}),
    openLabPaper: ({ lab, ...request }) => handlersOf(lab).openPaper(request),
    openLabSession: ({ lab, ...request }) => handlersOf(lab).openSession(request),
    openLabSource: ({ lab, ...request }) => handlersOf(lab).openSource(request),
  };
}

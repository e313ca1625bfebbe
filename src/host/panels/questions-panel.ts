// The Add Questions command: a dialog that turns pasted messages into points of the sessions that they link to.
import * as vscode from "vscode";
import { formatCount } from "../../base/text";
import { publicQuestion } from "../../reading/publishing/public-question";
import { questionsHostContract } from "../../wire/meeting";
import type { CoreServices } from "../library/core";
import { executeCommand } from "../platform/commands";
import { PageConnection } from "../platform/page-connection";
import { viewTypes } from "../platform/view-types";
import { agendaSessions } from "../library/agenda-sessions";
import { addQuestionsTo } from "../library/session-file";

/** Returns the command that opens the dialog. */
export function registerQuestionsPanel(services: CoreServices): () => Promise<void> {
  services.serializers.set(viewTypes.questions, {
    deserializeWebviewPanel: async (panel) => showQuestionsDialog(services, panel),
  });
  return () => addQuestions(services);
}

async function addQuestions(services: CoreServices): Promise<void> {
  const { library, resources } = services;
  if (agendaSessions(await library.catalogue()).length === 0)
    throw new Error(vscode.l10n.t("This workspace has no sessions. Plan or import some with “Schedule…” first."));
  const title = vscode.l10n.t("Add Questions");
  // The dialog stays alive while the organiser fetches more messages from another tab.
  const options = { ...resources.options(), retainContextWhenHidden: true };
  showQuestionsDialog(
    services,
    vscode.window.createWebviewPanel(viewTypes.questions, title, vscode.ViewColumn.Active, options),
  );
}

/** Fills a new panel, or one that the editor has restored after a reload. */
function showQuestionsDialog({ library, resources, log }: CoreServices, panel: vscode.WebviewPanel): void {
  void new PageConnection(panel, {
    serves: questionsHostContract,
    calls: {},
    handlers: {
      ready: async () => ({ sessions: agendaSessions(await library.catalogue()) }),
      add: async ({ questions: pasted, publish }) => {
        // A private question is refused before any session has changed.
        const questions = pasted.map(publicQuestion);
        const uris = new Set(questions.map(({ session }) => session));
        for (const uri of uris) {
          const entry = await library.session(uri);
          if (!entry) throw new Error(vscode.l10n.t("This session no longer exists at {0}.", uri));
          await addQuestionsTo(
            library,
            entry,
            questions.filter(({ session }) => session === uri),
          );
        }
        panel.dispose();
        if (publish) {
          const season = (await library.session([...uris][0] ?? ""))?.folder;
          return void executeCommand("updateSite", { season });
        }
        const counts = [formatCount(questions.length, "question"), formatCount(uris.size, "session")];
        void vscode.window.showInformationMessage(vscode.l10n.t("Added {0} to {1}.", ...counts));
      },
      cancel: () => panel.dispose(),
    },
    log: (line) => log.warn(line),
  });
  resources.fill(panel, "questions");
}

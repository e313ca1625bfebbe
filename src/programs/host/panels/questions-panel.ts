// The dialog that turns pasted messages into the questions and minutes of the sessions that they link to.
import * as vscode from "vscode";
import { formatCount, joinList } from "#base/text";
import { sharedQuestions } from "#reading/meeting/shared-questions";
import { publicQuestion } from "#reading/publishing/public-question";
import { type Additions, questionsHostContract } from "#programs/wire/meeting";
import type { CoreServices } from "../library/core";
import { executeCommand } from "../platform/commands";
import { PageConnection } from "../platform/page-connection";
import { viewTypes } from "../platform/view-types";
import { agendaSessions } from "../library/agenda-sessions";
import { fileRecap, requireSession } from "../library/file-recap";
import { addQuestionsTo } from "../library/session-file";
import { GatheredNotes } from "../notes/gathered-notes";
import type { NoteStore } from "../notes/note-store";

type Dependencies = CoreServices & { readonly notes: NoteStore };

/** Returns the command that opens the dialog. */
export function registerQuestionsPanel(services: Dependencies): () => Promise<void> {
  services.serializers.set(viewTypes.questions, {
    deserializeWebviewPanel: async (panel) => showQuestionsDialog(services, panel),
  });
  return () => addQuestions(services);
}

async function addQuestions(services: Dependencies): Promise<void> {
  const { library, resources } = services;
  if (agendaSessions(await library.catalogue()).length === 0)
    throw new Error(vscode.l10n.t("This workspace has no sessions. Plan or import some with “Schedule…” first."));
  const title = vscode.l10n.t("Paste Questions or a Recap");
  // The dialog stays alive while the organiser fetches more messages from another tab.
  const options = { ...resources.options(), retainContextWhenHidden: true };
  showQuestionsDialog(
    services,
    vscode.window.createWebviewPanel(viewTypes.questions, title, vscode.ViewColumn.Active, options),
  );
}

/** Fills a new panel, or one that the editor has restored after a reload. */
function showQuestionsDialog({ library, notes, resources, log }: Dependencies, panel: vscode.WebviewPanel): void {
  void new PageConnection(panel, {
    serves: questionsHostContract,
    calls: {},
    handlers: {
      ready: async () => ({ sessions: agendaSessions(await library.catalogue()) }),
      add: async ({ publish, ...additions }) => {
        const { recaps } = additions;
        // A private question is refused before any session has changed.
        const questions = additions.questions.map((question) => publicQuestion(question));
        const uris = [...new Set([...questions, ...recaps].map(({ session }) => session))];
        for (const uri of uris) {
          const own = questions.filter(({ session }) => session === uri);
          await addQuestionsTo(library, await requireSession(library, uri), own);
        }
        for (const recap of recaps) {
          const written = await new GatheredNotes(notes, library).all(await requireSession(library, recap.session));
          await fileRecap(library, recap.session, recap, sharedQuestions(written, []));
        }
        panel.dispose();
        const entries = await Promise.all(uris.map((uri) => requireSession(library, uri)));
        if (publish) return void executeCommand("updateSite", { season: entries[0]?.folder, seen: textsOf(additions) });
        const added = [
          ...(questions.length > 0 ? [formatCount(questions.length, "question")] : []),
          ...(recaps.length > 0 ? [vscode.l10n.t("the minutes")] : []),
        ];
        const titles = joinList(entries.map(({ session }) => `“${session.short ?? session.title}”`));
        void vscode.window.showInformationMessage(vscode.l10n.t("Added {0} to {1}.", joinList(added), titles));
      },
      cancel: () => panel.dispose(),
    },
    log: (line) => log.warn(line),
  });
  resources.fill(panel, "questions");
}

const textsOf = ({ questions, recaps }: Additions): readonly string[] =>
  [...questions, ...recaps.flatMap(({ topics }) => topics)]
    .flatMap((each) => [each.text, each.by, each.passage, ...("lines" in each ? each.lines : [])])
    .filter((text) => text !== undefined);

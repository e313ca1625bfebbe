// Handles the requests of a page's meeting view.
import * as vscode from "vscode";
import { agendaQuestions } from "#reading/meeting/agenda";
import { mayBeMinutes, minutedQuestions, readMinutes } from "#reading/minutes/minutes";
import { privatePoints } from "#reading/publishing/privacy";
import type { meetingEditorContract } from "#programs/wire/meeting";
import type { RpcHandlers } from "#programs/wire/rpc";
import { executeCommand } from "../../platform/commands";
import { lazy } from "../../platform/lazy";
import type { SessionEntry } from "../../library/catalogue";
import type { CoreServices } from "../../library/core";
import { changeMinutes } from "../../library/minutes-file";
import { addQuestionsTo, changeSession } from "../../library/session-file";
import { fillWindow, restoreWindow } from "./zen-mode";

export function meetingHandlers(
  { library, context }: Pick<CoreServices, "library" | "context">,
  entry: () => SessionEntry,
  panel: vscode.WebviewPanel,
): RpcHandlers<typeof meetingEditorContract> {
  panel.onDidDispose(() => void restoreWindow(panel, context.globalState));
  return {
    fillWindow: ({ isOn }) => (isOn ? fillWindow : restoreWindow)(panel, context.globalState),
    syncMinutes: async ({ changes }) => {
      const source = await changeMinutes(library, entry(), () => changes);
      if (source === undefined) return {};
      const { session } = entry();
      const withheld = new Set(privatePoints(session).map(({ id }) => id));
      const questions = [...agendaQuestions(session), ...minutedQuestions(source)].filter(
        ({ id }) => !withheld.has(id),
      );
      const minutes = readMinutes(source, questions);
      return Object.values(minutes).every(({ text }) => mayBeMinutes(text)) ? { minutes } : {};
    },
    movePrivateText: async () => {
      // Zen Mode would hide the command's notifications.
      await restoreWindow(panel, context.globalState);
      await executeCommand("movePrivateText", vscode.Uri.parse(entry().folder, true));
    },
    declineSimulation: async () => {
      const { editField } = await lazy.typesetting();
      await changeSession(
        library,
        entry(),
        editField("labs", (fields) => fields.set("labs", [])),
      );
      await library.refresh();
    },
    addPoints: ({ questions, now }) => addQuestionsTo(library, entry(), questions, now),
    finishMeeting: async ({ publish, ...fields }) => {
      const { quoted, setField } = await lazy.typesetting();
      await changeSession(library, entry(), (source, parse) =>
        (["slides", "recording"] as const).reduce((text, name) => {
          const value = fields[name]?.trim();
          if (value === undefined || value === (parse(text)[name] ?? "")) return text;
          const changed = setField(name, value === "" ? undefined : quoted(value))(text);
          if (value === "" || parse(changed)[name] !== undefined) return changed;
          throw new Error(
            name === "slides"
              ? vscode.l10n.t("The slides must be a web address, or a path such as s4/slides.pdf.")
              : vscode.l10n.t("The recording must be a web address that begins with https://."),
          );
        }, source),
      );
      await library.refresh();
      if (!publish) return { outcome: "" };
      // Zen Mode hides notifications, so the page shows the outcome.
      const outcome = await new Promise<string>((report) => {
        const reportFailure = (): void => report(vscode.l10n.t("The website was not written."));
        executeCommand("updateSite", { season: entry().folder, report }).then(reportFailure, reportFailure);
      });
      return { outcome };
    },
  };
}

// CodeLenses for Markdown files: “Open Run” above each `lab` fence, and “Show on Page” above each note in a notes file.
import * as vscode from "vscode";
import type { CommandId } from "../platform/commands";
import { lazy } from "../platform/lazy";

/** `linkBase` is the prefix of links to this extension. */
export function markdownLenses(linkBase: string): vscode.CodeLensProvider {
  return {
    provideCodeLenses: async (document) => {
      const text = document.getText();
      // Most Markdown files have neither, and should not load the parser.
      if (!/[`~][ \t]*lab\b|\^n-/.test(text)) return [];
      const { findLabFences, noteBlocks, parseNotesFile } = await lazy.typesetting();
      const notes = noteBlocks(parseNotesFile(text)).map(({ id, line }) =>
        lens(line, "idsrg.openLink", vscode.l10n.t("Show on Page"), `${linkBase}/note?id=${id}`),
      );
      return [
        ...findLabFences(text).map(({ line, content }) =>
          lens(line, "idsrg.openRunInText", vscode.l10n.t("Open Run"), content),
        ),
        ...notes,
      ];
    },
  };
}

function lens(line: number, command: CommandId, title: string, subject: string): vscode.CodeLens {
  return new vscode.CodeLens(new vscode.Range(line, 0, line, 0), { command, title, arguments: [subject] });
}

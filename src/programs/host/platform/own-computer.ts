// Reaches the reader's own computer from a remote window, such as WSL or SSH, where the extension runs elsewhere.
import * as vscode from "vscode";
import { baseName, exists } from "./files";

/** The scheme under which a remote extension host sees the files of the computer that shows the window. */
const ownComputerScheme = "vscode-local";

export const isOnOwnComputer = ({ scheme }: vscode.Uri): boolean => scheme === ownComputerScheme;

/** `npm start` sets the variable when it serves the editor to a browser on the same computer. */
const isOneComputer = (): boolean =>
  vscode.env.remoteName === undefined || (typeof process !== "undefined" && "IDSRG_LOCAL_BROWSER" in process.env);

/**
 * Asks for files to read. A remote window first asks where they are, because an extension's dialog shows only one
 * machine: that of its default folder (microsoft/vscode#131138). Returns nothing if the user cancels.
 */
export async function browseFiles(options: vscode.OpenDialogOptions): Promise<readonly vscode.Uri[]> {
  const place = isOneComputer() ? { options } : await pickMachine(options);
  const files = (place && (await vscode.window.showOpenDialog(place.options))) ?? [];
  await Promise.all(files.filter(isOnOwnComputer).map(requireReachable));
  return files;
}

/** The editor drops the server's name from a Windows UNC path, so a file on a share appears not to exist. */
async function requireReachable(file: vscode.Uri): Promise<void> {
  if (await exists(file)) return;
  throw new Error(
    vscode.l10n.t(
      "This window cannot read {0}. If it is on a network share, copy it to your computer first.",
      baseName(file),
    ),
  );
}

function pickMachine(options: vscode.OpenDialogOptions) {
  const defaultUri = vscode.Uri.from({ scheme: ownComputerScheme, path: "/" });
  const remote =
    vscode.env.remoteName === "wsl"
      ? { label: vscode.l10n.t("In WSL"), detail: vscode.l10n.t("Among your Linux files") }
      : {
          label: vscode.l10n.t("On the server"),
          detail: vscode.l10n.t("The machine that this window is connected to"),
        };
  const server = { ...remote, options };
  const own = { label: vscode.l10n.t("On my computer"), options: { ...options, defaultUri } };
  const places =
    vscode.env.uiKind === vscode.UIKind.Web
      ? [server, { ...own, detail: vscode.l10n.t("Needs Chrome or Edge") }]
      : [{ ...own, detail: vscode.l10n.t("The machine that shows this window") }, server];
  return vscode.window.showQuickPick(places, {
    ...(options.title && { title: options.title }),
    placeHolder: vscode.l10n.t("Where is the file?"),
    // A page that was clicked can take the focus back.
    ignoreFocusOut: true,
  });
}

// The command that starts the bundled CLI as a Model Context Protocol (MCP) server. Its paths change with every update
// of the extension and, on a remote host, of the editor, so assistants outside the editor are given a launcher script.
import * as vscode from "vscode";
import { decodeUnicode } from "#base/unicode";
import { ignoring } from "#programs/wire/failures";

type Installation = Pick<vscode.ExtensionContext, "extensionUri" | "globalStorageUri">;

export const mcpServerCommand = (extensionUri: vscode.Uri) => ({
  command: process.execPath,
  args: [vscode.Uri.joinPath(extensionUri, "dist/cli.js").fsPath, "mcp"],
  // On the desktop, `process.execPath` is Electron, which acts as Node only with ELECTRON_RUN_AS_NODE.
  env: { ELECTRON_RUN_AS_NODE: "1", IDSRG_URI_SCHEME: vscode.env.uriScheme },
});

const isWindows = (): boolean => process.platform === "win32";

const launcherOf = ({ globalStorageUri }: Installation): vscode.Uri =>
  vscode.Uri.joinPath(globalStorageUri, isWindows() ? "mcp.cmd" : "mcp.sh");

/** Writes the launcher, and returns the command that runs it. The editor's API cannot make a file executable. */
export async function writeMcpLauncher(installation: Installation) {
  const launcher = launcherOf(installation);
  await vscode.workspace.fs.writeFile(launcher, new TextEncoder().encode(launcherScript(installation)));
  // Without `call`, cmd drops the quotes around a path that has a bracket.
  return isWindows()
    ? { command: "cmd.exe", args: ["/d", "/c", "call", launcher.fsPath] }
    : { command: "/bin/sh", args: [launcher.fsPath] };
}

/** Points the launcher at this installation. Does nothing for a user who has never asked for one. */
export async function updateMcpLauncher(installation: Installation): Promise<void> {
  const stored = await vscode.workspace.fs
    .readFile(launcherOf(installation))
    .then(undefined, ignoring("a missing launcher needs no update"));
  if (stored && decodeUnicode(stored) !== launcherScript(installation)) await writeMcpLauncher(installation);
}

const outdated = "IDSRG Reader or the editor has been updated. Open IDSRG Reader once, then reconnect.";

function launcherScript({ extensionUri }: Installation): string {
  const { command, args, env } = mcpServerCommand(extensionUri);
  const quote = (word: string): string =>
    isWindows() ? `"${word.replaceAll("%", "%%")}"` : `'${word.replaceAll("'", "'\\''")}'`;
  const words = [command, ...args].map(quote);
  const files = words.slice(0, 2);
  const variables = Object.entries(env).map(([name, value]) => quote(`${name}=${value}`));
  const lines = isWindows()
    ? [
        "@echo off",
        // The script is in UTF-8. Without the redirection, chcp would consume the assistant's first message.
        ...(/[^ -~]/.test(words.join("")) ? ["chcp 65001 <nul >nul"] : []),
        ...files.map((file) => `if not exist ${file} (echo ${outdated} >&2 & exit /b 1)`),
        ...variables.map((variable) => `set ${variable}`),
        // cmd reads on after each line, and the file may have been rewritten by then.
        `${words.join(" ")} & exit`,
      ]
    : [
        ...files.map((file) => `[ -f ${file} ] || { echo '${outdated}' >&2; exit 1; }`),
        `export ${variables.join(" ")}`,
        `exec ${words.join(" ")}`,
      ];
  return [...lines, ""].join(isWindows() ? "\r\n" : "\n");
}

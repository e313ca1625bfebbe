// What a download needs from the editor: the user's consent to a private host, and a way to sign in to the proxy.
import * as vscode from "vscode";
import type { DownloadOptions } from "./fetch-file";

/** Consent lasts until the window closes, and applies only to links from the same host. */
const allowedRoutes = new Set<string>();

/** Returns the options for one download, which asks no further question after a refusal. */
export function editorNetwork(): Pick<DownloadOptions, "confirmHost" | "fetchUsesProxy"> {
  let hasDeclined = false;
  return {
    fetchUsesProxy: vscode.workspace.getConfiguration("http").get("fetchAdditionalSupport") === true,
    confirmHost: async (host, from) => {
      const route = `${from} ${host}`;
      if (allowedRoutes.has(route)) return true;
      hasDeclined ||= !(await askToLoad(host));
      if (!hasDeclined) allowedRoutes.add(route);
      return !hasDeclined;
    },
  };
}

async function askToLoad(host: string): Promise<boolean> {
  const load = vscode.l10n.t("Load");
  const question = vscode.l10n.t("Load this reading from {0}?", host);
  const detail = vscode.l10n.t(
    "Its link leads there, and that server is on a private network. Load it only if you know the server.",
  );
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, load)) === load;
}

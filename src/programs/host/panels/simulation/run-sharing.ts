// Shares runs as links, fenced blocks or files, and saves exports. Each operation returns a status message for the
// page.
import * as vscode from "vscode";
import type { labHostContract } from "#programs/wire/lab";
import type { RpcParams } from "#programs/wire/rpc";
import { runFenceCharactersMax, runFileExtension, writeRunFence, writeRunFile } from "#programs/wire/run-text";
import { linkCharactersMax, writeRunLink } from "#programs/wire/link-text";
import { copyPreferredLink } from "../../library/web-links";
import { saveExport } from "../../library/save-export";

type ShareRequest = RpcParams<typeof labHostContract, "share">;
type ExportRequest = RpcParams<typeof labHostContract, "exportAs">;

export class RunSharing {
  /** `base` is the prefix of links to this extension, and `version` is the extension's version. */
  constructor(
    readonly base: string,
    readonly version: string,
    readonly webLinkTo: (run: ShareRequest["run"]) => Promise<string | undefined>,
  ) {}

  async share({ how, run, title }: ShareRequest): Promise<string> {
    switch (how) {
      case "link": {
        const [editorLink, webLink] = await Promise.all([writeRunLink(this.base, run), this.webLinkTo(run)]);
        const link = webLink ?? editorLink;
        if (link.length > linkCharactersMax) {
          return vscode.l10n.t(
            "This run is too long for a link ({0} characters; many programs cut links at {1}). Save the run instead.",
            link.length,
            linkCharactersMax,
          );
        }
        await copyPreferredLink(editorLink, webLink);
        return vscode.l10n.t("Link copied ({0} characters).", link.length);
      }
      case "fence": {
        const fence = writeRunFence(run, title);
        if (fence.length > runFenceCharactersMax) {
          return vscode.l10n.t(
            "This run is too long for a code block ({0} characters; the limit is {1}). Save the run instead.",
            fence.length,
            runFenceCharactersMax,
          );
        }
        await vscode.env.clipboard.writeText(fence);
        return vscode.l10n.t("Code block copied. Paste it into a note, a session or any Markdown file.");
      }
      case "file":
        return save(
          `${title}.${runFileExtension}`,
          { [vscode.l10n.t("Saved run")]: ["json"] },
          writeRunFile(run, this.version),
          withRunExtension,
        );
    }
  }

  async exportAs({ kind, data, name }: ExportRequest): Promise<string> {
    switch (kind) {
      case "svg":
        return save(`${name}.svg`, { SVG: ["svg"] }, data);
      case "png":
        return save(
          `${name}.png`,
          { PNG: ["png"] },
          Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0)),
        );
      case "json":
        return save(`${name}.trace.json`, { JSON: ["json"] }, data);
      case "csv":
        return save(`${name}.csv`, { CSV: ["csv"] }, data);
      case "shiviz":
        return save(`${name}.log`, { ShiViz: ["log"] }, data);
    }
  }
}

async function save(
  name: string,
  filters: Record<string, string[]>,
  content: string | Uint8Array,
  rename = (uri: vscode.Uri): vscode.Uri => uri,
): Promise<string> {
  const saved = await saveExport({
    name,
    filters,
    isPersonal: false,
    render: (uri) => [{ uri: rename(uri), content }],
  });
  return saved ? vscode.l10n.t("Saved as {0}.", vscode.workspace.asRelativePath(saved)) : "";
}

/** Without this extension, the file would not open in the player. */
const withRunExtension = (uri: vscode.Uri): vscode.Uri =>
  uri.with({ path: `${uri.path.replace(/(\.labrun|\.json)+$/, "")}.${runFileExtension}` });

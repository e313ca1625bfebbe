// Turns a folder of PDFs into a schedule to import.
import * as vscode from "vscode";
import { listFolder } from "../../platform/files";
import type { ScheduleReading } from "#reading/importer/formats/schedule-schema";
import type { PanelResources } from "../../platform/panel-resources";
import { identifyPdfs } from "../identify-pdfs";

/**
 * Returns schedule JSON with one undated session for each PDF in the folder. A PDF without a recognisable title is
 * named after its file.
 */
export async function scheduleFromPdfs(resources: PanelResources, folder: vscode.Uri): Promise<string> {
  const names = (await listFolder(folder))
    .filter((name) => /\.pdf$/i.test(name))
    .toSorted(new Intl.Collator("en", { numeric: true }).compare);
  if (names.length === 0)
    throw new Error(vscode.l10n.t("There are no PDFs in {0}.", vscode.workspace.asRelativePath(folder)));
  const files = names.map((name) => vscode.Uri.joinPath(folder, name));
  const identities = await identifyPdfs(resources, files);
  if (identities.length < files.length) throw new vscode.CancellationError();
  const readings = names.map((name, at): ScheduleReading => ({
    title: identities[at]?.title || name.replace(/\.pdf$/i, ""),
    link: encodeURIComponent(name),
    authors: identities[at]?.authors ?? [],
    kind: "paper",
  }));
  return JSON.stringify({ sessions: readings.map((reading) => ({ readings: [reading] })) }, undefined, 2);
}

// Copies links. Once a season has a `site`, its links lead to that website, which members without the editor can open.
import * as vscode from "vscode";
import { labDescriptions } from "#simulations/descriptions";
import { isExercise } from "#simulations/exercises";
import { referencedLabIds } from "#reading/model/referenced-labs";
import { writeRunLink } from "#programs/wire/link-text";
import type { LabTarget } from "#programs/wire/run";
import { seasonPath, sessionPath, simulationPath, withAnchor } from "#programs/wire/site-links";
import type { Catalogue, SessionEntry } from "./catalogue";

export function sessionWebLink({ season, seasonName, session }: SessionEntry, anchor?: string): string | undefined {
  return season.site && withAnchor(season.site + sessionPath(seasonPath(seasonName), session.id), anchor);
}

/**
 * Returns a run's URL, preferably on the website of `origin`. Every site has the built-in simulations, but only those
 * workspace simulations that its sessions use.
 */
export async function runWebLink(
  catalogue: Catalogue,
  origin: SessionEntry | undefined,
  run: LabTarget,
): Promise<string | undefined> {
  const isBuiltIn = labDescriptions.some(({ id }) => id === run.lab);
  const site = [...(origin ? [origin] : []), ...catalogue]
    .map(({ season }) => season)
    .filter(
      ({ sessions, publish }) =>
        isBuiltIn ||
        (isExercise(run.lab)
          ? publish?.includes("answers")
          : sessions.some((session) => referencedLabIds(session).includes(run.lab))),
    )
    .find((season) => season.site !== undefined)?.site;
  return site && writeRunLink(`${site}${simulationPath(run.lab)}#`, run);
}

/** Copies the web link if there is one, and then offers the editor's link instead. */
export async function copyPreferredLink(editorLink: string, webLink: string | undefined): Promise<void> {
  await vscode.env.clipboard.writeText(webLink ?? editorLink);
  if (webLink === undefined) return;
  void vscode.window
    .showInformationMessage(
      vscode.l10n.t("Copied the link to your group's website."),
      vscode.l10n.t("Copy Editor Link Instead"),
    )
    .then((answer) => (answer === undefined ? undefined : vscode.env.clipboard.writeText(editorLink)));
}

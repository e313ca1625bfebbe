// Parses the body of a `lab` fence into the run that it describes, or throws an error for the user.
import * as vscode from "vscode";
import { runOfReference } from "#programs/wire/run-text";
import type { LabTarget } from "#programs/wire/run";
import { lazy } from "../platform/lazy";

export async function parseLabFence(fence: string): Promise<LabTarget> {
  const { readEmbed, Problems } = await lazy.typesetting();
  const problems = new Problems();
  const embed = readEmbed(fence, 0, problems);
  const [problem] = problems.all();
  const refused = (why: string): Error => new Error(vscode.l10n.t("This block cannot be opened. {0}", why));
  if (embed === undefined || problem !== undefined)
    throw refused(problem?.message ?? vscode.l10n.t("It does not name a simulation."));
  const result = runOfReference(embed.reference);
  if (result.kind === "refused") throw refused(result.sentence);
  return result.run;
}

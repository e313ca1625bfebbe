// Reads a workspace season for the planner, and writes its edits.
import * as vscode from "vscode";
import { isFromMember } from "#reading/model/point-header";
import { hasMinutes } from "#reading/minutes/minutes-section";
import { changing, namesIn } from "#reading/importer/season/plan";
import { lastImport, readStored, wholeTexts } from "#reading/importer/season/private-details";
import { hereAndNow } from "#reading/importer/season/source";
import type { Season } from "#reading/model/session";
import type { FileChange } from "#reading/session/edit-front-matter";
import { refuseEditsOfMovedText } from "#reading/planner/public-plan";
import { readPlan } from "#reading/planner/read-plan";
import { newSeasonChanges, planChanges } from "#reading/planner/write-plan";
import { claimUniqueName, slugify } from "#reading/slug";
import { type PlanDraft, type plannerHostContract, planSchema, type StoredSeason } from "#programs/wire/planner";
import type { RpcResult } from "#programs/wire/rpc";
import { builtInSeasons, standaloneSeasonName } from "../../library/built-in-sessions";
import type { SeasonEntry } from "../../library/catalogue";
import { listFolder } from "../../platform/files";
import { writeSeasonFiles } from "./import-files";
import { newSeasonUid, prepareImport, tableContext } from "./planned-import";
import { copyPlannedPdfs } from "./planned-pdfs";
import { workspaceFiles } from "./workspace-files";

export async function readStoredSeason({ folder, season }: SeasonEntry): Promise<StoredSeason> {
  const { text = "", corrections } = lastImport(await readStored(workspaceFiles, vscode.Uri.parse(folder, true)));
  const zones = [corrections.place ?? [], hereAndNow().place].flat();
  return {
    imported: { text, corrections },
    plan: readPlan(season, zones, Date.now()),
    sessions: season.sessions.map((session) => ({
      key: session.fileName,
      questions: session.points.filter(isFromMember).length,
      hasMinutes: hasMinutes(session),
      hasOwnGuide:
        session.scenes.some(({ passage }) => passage) ||
        session.readings.some(({ plan }) => plan?.some(({ text }) => text !== undefined)),
    })),
  };
}

async function writePlan(folder: vscode.Uri, changes: readonly FileChange[], season?: Season): Promise<void> {
  const onDisk = await readStored(workspaceFiles, folder, [...namesIn(season), ...changes.map(({ name }) => name)]);
  const texts = new Map(wholeTexts(onDisk));
  for (const { name, change } of changes)
    texts.set(
      name,
      changing(name, () => change(texts.get(name) ?? "")),
    );
  await writeSeasonFiles(folder, onDisk, texts);
}

export type SaveOutcome = RpcResult<typeof plannerHostContract, "save">["outcome"];

/** Refuses, and writes nothing, if the season is no longer the one that the draft started from. */
export async function saveSeason(entry: SeasonEntry, draft: PlanDraft, staging: vscode.Uri): Promise<SaveOutcome> {
  const { base, plan, pending } = draft;
  const current = (await readStoredSeason(entry)).plan;
  // Parsing puts the keys in one order.
  if (JSON.stringify(planSchema.parse(current)) !== JSON.stringify(planSchema.parse(base))) return "refused";
  refuseEditsOfMovedText(base, plan, entry.season);
  const folder = vscode.Uri.parse(entry.folder, true);
  const write = pending
    ? await prepareImport(await tableContext(folder, base, entry.season), pending, plan)
    : async () => writePlan(folder, planChanges(base, plan, entry.season, await listFolder(folder)), entry.season);
  if (!write) return "cancelled";
  await copyPlannedPdfs(vscode.Uri.joinPath(folder, "..", ".."), plan, staging);
  await write();
  return "saved";
}

/** Returns the season's folder, whose name no other season has, because notes are filed under it. */
export async function createSeason(
  groupFolder: vscode.Uri,
  { base, plan, pending }: PlanDraft,
  staging: vscode.Uri,
): Promise<vscode.Uri> {
  const root = vscode.Uri.joinPath(groupFolder, "sessions");
  const taken = [...(await listFolder(root)), ...builtInSeasons.map(({ folder }) => folder), standaloneSeasonName];
  const id = claimUniqueName(slugify(plan.title) || "season", new Set(taken.map((name) => name.toLowerCase())));
  const folder = vscode.Uri.joinPath(root, id);
  const write = pending
    ? await prepareImport(await tableContext(folder, base), pending, plan)
    : () => writePlan(folder, newSeasonChanges(plan, id, newSeasonUid(id)));
  await copyPlannedPdfs(groupFolder, plan, staging);
  await write?.();
  return folder;
}

// Keeps a model's unfinished simulation between its rounds. It is data in the personal store, so nothing lists or runs
// it until it has passed its check.
import * as vscode from "vscode";
import { parseJson } from "#base/json";
import { describeSaveError } from "#base/save-error";
import { decodeUnicode } from "#base/unicode";
import { hashText } from "#reading/hash";
import { type UnfinishedSimulation, unfinishedSimulationSchema } from "#programs/wire/commentary";
import { baseName, unlessAbsent } from "../../platform/files";
import { writeWhole } from "../../platform/group-gate";
import type { PersonalStore } from "../personal-store";

const fileFor = (store: PersonalStore, commentary: vscode.Uri): vscode.Uri =>
  vscode.Uri.joinPath(store.storage, "drafts", "simulations", `${hashText(baseName(commentary))}.json`);

export async function readUnfinished(
  store: PersonalStore,
  commentary: vscode.Uri,
): Promise<UnfinishedSimulation | undefined> {
  const bytes = await unlessAbsent(store.read(fileFor(store, commentary)));
  return bytes && unfinishedSimulationSchema.safeParse(parseJson(decodeUnicode(bytes))).data;
}

/** Undefined removes the draft. */
export async function keepUnfinished(
  store: PersonalStore,
  commentary: vscode.Uri,
  draft: UnfinishedSimulation | undefined,
): Promise<void> {
  const file = fileFor(store, commentary);
  if (!draft) return store.remove(file);
  await store
    .write(file, (place) => writeWhole(place, JSON.stringify(draft)))
    .catch((cause: unknown) => {
      throw new Error(describeSaveError(cause, file.fsPath, "draft"), { cause });
    });
}

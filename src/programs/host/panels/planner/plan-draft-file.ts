// Keeps the planner's unsaved changes in a file, because an editor in a browser stores its state only now and then.
import * as vscode from "vscode";
import { parseJson } from "#base/json";
import { hashText } from "#reading/hash";
import { type PlanDraft, planDraftSchema } from "#programs/wire/planner";
import type { PersonalStore } from "../../library/personal-store";
import { SharedTextFiles } from "../../platform/shared-text-file";

const files = new SharedTextFiles();

export interface PlanDraftFile {
  readonly name: string;
  read(): Promise<PlanDraft | undefined>;
  write(draft: PlanDraft | undefined): Promise<void>;
}

export function planDraftFile(store: PersonalStore, name: string): PlanDraftFile {
  const uri = vscode.Uri.joinPath(store.storage, "drafts", "plans", `${hashText(name)}.json`);
  let latest: string | undefined;
  return {
    name,
    read: async () =>
      planDraftSchema.safeParse(parseJson(latest ?? (await files.read((await store.find(uri)) ?? uri)))).data,
    write: (draft) => {
      latest = JSON.stringify(draft ?? null);
      // A queued write takes the latest text, so that it catches up with fast typing.
      return store.write(uri, (place) => files.change(place, () => latest ?? ""));
    },
  };
}

// The worker that checks a drafted simulation. This is the entry point of draft-check.js.
import { type CompiledScript, loadUserLab } from "#simulator/lab-kit/public/kit";
import { checkDraftedLab } from "#programs/proofs/check-draft";
import type { DraftedLabJob } from "#reading/model/drafted-lab-report";
import { serveWork } from "../../player/code/worker-messages";

export const serveDraftCheck = (id: string, script: CompiledScript): void =>
  serveWork(
    (scenes: DraftedLabJob["scenes"]) => checkDraftedLab(() => loadUserLab(id, script), scenes),
    ({ fallback }) => fallback !== undefined,
  );

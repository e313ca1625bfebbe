// The worker that checks a drafted simulation. This is the entry point of draft-check.js.
import { type CompiledScript, loadUserLab } from "#simulator/lab-kit/public/kit";
import { checkDraft } from "#programs/proofs/check-draft";
import type { DraftJob } from "#reading/model/draft-report";
import { serveWork } from "../../player/code/worker-messages";

export const serveDraftCheck = (id: string, script: CompiledScript): void =>
  serveWork((scenes: DraftJob["scenes"]) => checkDraft(() => loadUserLab(id, script), scenes));

// Compiles a model's simulation for the page that is checking it, so that the compiler ships only once.
import { errorMessage } from "#base/errors";
import { isSourceError } from "#simulator/lab-kit/source-error";
import type { paneRunEditorContract } from "#programs/wire/lab";
import type { RpcResult } from "#programs/wire/rpc";
import { lazy } from "../../platform/lazy";

const reasonLengthMax = 2000;

/** Runs nothing. The code is never marked as trusted. */
export async function compileDraft(
  lab: string,
  text: string,
): Promise<RpcResult<typeof paneRunEditorContract, "compileDraft">> {
  const { compileText } = await lazy.compiling();
  try {
    return { code: { lab, version: 0, code: compileText(`${lab}.lab.ts`, text) } };
  } catch (error) {
    const { reason, place } = isSourceError(error) ? error : { reason: errorMessage(error), place: undefined };
    return { problem: { reason: reason.slice(0, reasonLengthMax), ...(place && { place }) } };
  }
}

// Draws the poster of a group's simulation and checks the simulation, for the publisher (`site/check/lab-trial.ts`).
import { errorMessage } from "#base/errors";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import type { Lab } from "#simulator/lab-kit/lab";
import { describeError, isSourceError } from "#simulator/lab-kit/source-error";
import { posterSvg } from "#simulator/lab-kit/story/poster-svg";
import { type LabTrial, trialCommand } from "#programs/site/check/lab-trial";
import { posterSize } from "#programs/site/posters";
import { ignoring } from "#programs/wire/failures";
import { runIsolated } from "./run-isolated";

/** Publishing waits for the check, so it gives up early. */
const checkSecondsMax = 20;
const processSecondsMax = 90;
const previewWidth = 600;

/** Prints the trial as JSON. */
export async function runTrial(path: string): Promise<number> {
  const signal = AbortSignal.timeout(processSecondsMax * 1000);
  const { code, out, error } = await runIsolated([trialCommand], path, { out: true, error: true, signal }).catch(
    (thrown: unknown) => ({ code: 2, out: "", error: errorMessage(thrown) }),
  );
  // The simulation may have logged something before the result.
  const result = out.trimEnd().split("\n").at(-1) ?? "";
  const trial = code === 0 ? (JSON.parse(result) as LabTrial) : { fault: `It could not be run. ${error.trim()}` };
  const { rasterise } = await import("./proofs/rasterise");
  const png =
    trial.poster &&
    (await rasterise(trial.poster.light, previewWidth).catch(ignoring("a link's preview needs no picture")));
  console.log(JSON.stringify({ ...trial, preview: png && Buffer.from(png).toString("base64") }));
  return 0;
}

/** Runs in the isolated process. */
export function printTrial(lab: Lab): number {
  const [light, dark] = (["light", "dark"] as const).map((theme) => posterSvg(lab, { size: posterSize, theme }));
  console.log(`\n${JSON.stringify({ poster: { light, dark }, fault: faultOrRefusal(lab) })}`);
  return 0;
}

function faultOrRefusal(lab: Lab): string | undefined {
  try {
    return findFault(lab);
  } catch (error) {
    if (isSourceError(error)) return `It cannot be checked. ${describeError(error)}`;
    throw error;
  }
}

function findFault(lab: Lab): string | undefined {
  const deadline = performance.now() + checkSecondsMax * 1000;
  const check = plainCheck(lab, defaultSearchBounds, () => performance.now());
  let step = check.next();
  while (!step.done && performance.now() < deadline) step = check.next();
  if (!step.done) return `Its check found no violation in ${checkSecondsMax} seconds, but did not finish.`;
  const failure = step.value.finding ?? step.value.smallest.violations[0];
  if (!failure) return undefined;
  const isStuck = !("property" in failure) || "stall" in failure;
  return `With every rule on, it ${isStuck ? "can get stuck" : `violates its property “${failure.property}”`}.`;
}

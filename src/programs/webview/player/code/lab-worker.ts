// The entry points of a protocol's worker, and the runtime for workspace simulations. This is the entry point
// of engine.js.
import type { Lab } from "#simulator/lab-kit/lab";
import { loadUserLab, type CompiledScript } from "#simulator/lab-kit/public/kit";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import type { Study } from "#simulator/lab-kit/charts/study";
import { type StudyTask, runStudyTask } from "#simulator/lab-kit/charts/study-task";
import { protocolWorkHandler } from "../search/protocol-work";
import { runAndReportTrial } from "./trial-worker";
import { type WorkHandler, serveWork } from "./worker-messages";

export { runBundle } from "#simulations/bundle";
export { asCopyOf, likelyOriginal } from "#simulator/lab-kit/copies";

/** Creates a workspace simulation whose functions are aborted if they take too long, for use while the user waits. */
export const timeLimitedLab = (
  id: string,
  script: CompiledScript,
  onHalt?: (error: Error, hasHung: boolean) => void,
): UserLab => loadUserLab(id, script, { clock: () => performance.now(), onHalt });

export const runTrial = (id: string, script: CompiledScript): void =>
  runAndReportTrial(() => timeLimitedLab(id, script), script.sandbox);

/** Returns the handler for the requests that the simulation's page sends. */
export const workHandlerFor = (lab: Lab | Study): WorkHandler<never, unknown, unknown> =>
  lab.kind === "study" ? (task: StudyTask) => runStudyTask(lab, task) : protocolWorkHandler(lab);

export const serveLab = (lab: Lab): void => serveWork(protocolWorkHandler(lab));

/** A simulation that has halted gets no verdict, because the rest of its search was not its protocol. */
export function serveUserLab(id: string, script: CompiledScript, serve?: (lab: Lab) => void): void {
  const lab = loadUserLab(id, script);
  if (serve) return serve(lab);
  const begin = protocolWorkHandler(lab);
  serveWork(function* (question: Parameters<typeof begin>[0]) {
    const work = begin(question);
    for (;;) {
      const step = work.next();
      if (lab.halted()) throw lab.halted();
      if (step.done) return step.value;
      yield step.value;
    }
  });
}

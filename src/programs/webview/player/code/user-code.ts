// Tries the code of a workspace simulation in a worker, reports the outcome to the host, and loads it.
import type { UserLabProblem } from "#programs/wire/lab";
import type { CompiledScript } from "#simulator/lab-kit/public/kit";
import { compiledScriptName } from "#simulator/lab-kit/source-error";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { importBundle } from "../../platform/import-with-retry";
import { startWorker } from "../../platform/start-worker";
import { toTrialProblem } from "./trial-problem";
import type { TrialMessage } from "./trial-worker";

export type CompiledDraft = { readonly code: UserLabCode } | { readonly problem: UserLabProblem };

/** The host calls that this module needs. */
export interface UserLabPort {
  codeOf(lab: string): Promise<UserLabCode>;
  /** Only a session's page in the editor has this. */
  compile?(lab: string, text: string): Promise<CompiledDraft>;
  /** Reports the outcome of trying a version of the user's code. */
  ran?(report: { readonly lab: string; readonly version: number; readonly problem: UserLabProblem | null }): void;
}

/** The part of the engine used here, and the engine's source text for workers. */
interface Engine {
  readonly text: string;
  readonly timeLimitedLab: (
    id: string,
    script: CompiledScript,
    onHalt: (error: Error, hasHung: boolean) => void,
  ) => UserLab;
}

/** The exports of sandbox.js (`lab-kit/sandbox/bundle.ts`). */
interface SandboxFile {
  readonly default: () => { sandboxedScript(code: string): Promise<CompiledScript> };
}

/**
 * The time limit for each scenario, so that a large simulation on a busy machine is not mistaken for a hang. The
 * sandbox is slower, and stops its own hangs.
 */
const patienceFor = ({ isTrusted }: UserLabCode): number => (isTrusted ? 3000 : 20_000);

const sandboxFile = (): Promise<SandboxFile> => importBundle("sandbox.js");

/**
 * Returns the source of a worker that calls `entry(id, script)`. `entry` is an export of `bundle`, which is the text of
 * a function that returns a bundle's exports. `argument` is the source of a third argument.
 */
export async function workerScript(
  { lab, code, isTrusted }: UserLabCode,
  bundle: string,
  entry: string,
  argument = "",
): Promise<string> {
  const start = `(${bundle})().${entry}(${JSON.stringify(lab)}, script, ${argument});`;
  // Trusted code comes first, so that its line numbers are preserved.
  if (isTrusted) return `const script = ${code};\n${start}\n//# sourceURL=${compiledScriptName}`;
  // The sandbox starts asynchronously, so earlier messages are held back.
  return `const early = []; onmessage = ({ data }) => early.push(data);
(${(await sandboxFile()).default})().sandboxedScript(${JSON.stringify(code)}).then((script) => {
onmessage = null; ${start}
for (const data of early) dispatchEvent(new MessageEvent("message", { data })); }).catch(reportError);`;
}

async function scriptOf({ code, isTrusted }: UserLabCode): Promise<CompiledScript> {
  if (!isTrusted) return (await sandboxFile()).default().sandboxedScript(code);
  const address = URL.createObjectURL(
    new Blob([`export default ${code}\n//# sourceURL=${compiledScriptName}`], { type: "text/javascript" }),
  );
  try {
    return ((await import(address)) as { readonly default: CompiledScript }).default;
  } finally {
    URL.revokeObjectURL(address);
  }
}

/** Rejects with a message for the user if the code does not run. */
export async function runUserCode(own: UserLabCode, engine: Engine, port: UserLabPort): Promise<UserLab> {
  const { lab, version } = own;
  const { kind, problem } = await runTrialInWorker(await workerScript(own, engine.text, "runTrial"), patienceFor(own));
  const report = (found: UserLabProblem | undefined): void => port.ran?.({ lab, version, problem: found ?? null });
  report(problem);
  if (kind === "fails") throw new Error(describeProblem(problem));
  return engine.timeLimitedLab(lab, await scriptOf(own), (error, hasHung) => report(toTrialProblem(error, hasHung)));
}

export function describeProblem(problem: UserLabProblem | undefined): string {
  if (!problem) return "The simulation does not run.";
  const { reason, place } = problem;
  const sentence = /[.!?]$/.test(reason) ? reason : `${reason}.`;
  return place ? `${place.path}, line ${place.line}: ${sentence}` : sentence;
}

type Outcome = Exclude<TrialMessage, { readonly kind: "began" | "scenario" }>;

function runTrialInWorker(script: string, patienceMs: number): Promise<Outcome> {
  return new Promise<Outcome>((resolve) => {
    let late: ReturnType<typeof setTimeout> | undefined;
    const finish = (outcome: Outcome): void => {
      clearTimeout(late);
      stop();
      resolve(outcome);
    };
    const failed = (reason: string, hasHung = false): void => finish({ kind: "fails", problem: { reason, hasHung } });
    const { worker, stop } = startWorker(script, (message) => failed(message.replace(/^Uncaught (\w*Error: )?/, "")));
    worker.addEventListener("message", ({ data }: MessageEvent<TrialMessage>) => {
      if (data.kind !== "began" && data.kind !== "scenario") return finish(data);
      clearTimeout(late);
      late = setTimeout(
        () => failed(`One of its functions was still running after ${patienceMs / 1000} s, so it was stopped.`, true),
        patienceMs,
      );
    });
  });
}

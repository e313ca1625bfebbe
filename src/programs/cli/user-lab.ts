// A user's simulation, which commands identify by its path. It is loaded only in the isolated process
// (`isolated-command.ts`) and in that process's threads.
import { writeSync } from "node:fs";
import { dirname, join } from "node:path";
import { Script } from "node:vm";
import { errorMessage } from "#base/errors";
import { loadUserLab, type CompiledScript } from "#simulator/lab-kit/public/kit";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import type { Lab } from "#simulator/lab-kit/lab";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { asCopyOf, likelyOriginal } from "#simulator/lab-kit/copies";
import { scenarioIds } from "#simulations/descriptions";
import { findLab } from "#simulations/index";
import { compiledScriptName, isSourceError, SourceError } from "#simulator/lab-kit/source-error";
import { sandboxedScript } from "./sandbox-bundle";

export interface UserFile {
  readonly path: string;
  /** The compiled script. */
  readonly code: string;
  /** Lets the code run directly. Any other runs in the sandbox. */
  readonly isTrusted?: boolean;
  /** The run to replay, which the isolated process cannot read for itself. */
  readonly savedRun?: SavedRun;
  /** One heartbeat counter per thread. See `Watchdog`. */
  readonly beats: Int32Array;
}

/** The pipe on which the isolated process says why it is about to kill itself. */
export const lastWordsDescriptor = 3;

let loaded: { readonly file: UserFile; readonly lab: UserLab } | undefined;

/**
 * Evaluates the file and registers its simulation. Throws a `SourceError` whose path is relative to the working
 * directory. The process ends if the simulation halts, unless the caller `handlesHalt`.
 */
export async function loadUserFile(file: UserFile, thread: number, handlesHalt = false): Promise<UserLab> {
  const { path, code, isTrusted, beats } = file;
  // No result could be believed after the simulation has halted, so the command ends as it does in the watchdog.
  const onHalt = (error: SourceError): void => {
    if (handlesHalt) return;
    writeSync(
      lastWordsDescriptor,
      `${errorMessage(error.place ? withUserPath(path, error) : `${path}: ${error.reason}`)}\n`,
    );
    process.kill(process.pid, "SIGKILL");
  };
  try {
    const script = isTrusted
      ? (new Script(code, { filename: compiledScriptName }).runInThisContext() as CompiledScript)
      : await sandboxedScript(code);
    const own = loadUserLab(path, script, { beats: beats.subarray(thread, thread + 1), onHalt });
    const lab = asCopyOf(own, findLab(likelyOriginal(own, scenarioIds) ?? ""));
    loaded = { file, lab };
    return lab;
  } catch (error) {
    throw withUserPath(path, error);
  }
}

export const loadedUserFile = (): UserFile | undefined => loaded?.file;
export const findUserLab = (path: string): UserLab | undefined => (loaded?.file.path === path ? loaded.lab : undefined);

/**
 * Runs a command, then warns of any error that the user's file raised while its scenarios were tried after loading. An
 * invalid picture would otherwise go unnoticed, because most commands draw none.
 */
export async function withUserFileWarning(command: () => number | Promise<number>): Promise<number> {
  const thrown = loaded?.lab.thrown();
  const code = await command();
  const error = loaded?.lab.defect() ?? thrown;
  if (loaded && error) console.error(`warning: ${errorMessage(withUserPath(loaded.file.path, error))}`);
  const warning = loaded?.lab.warning();
  if (warning) console.error(`warning: ${warning}`);
  return code;
}

/** Looks up a built-in simulation by id, or the user's by path. */
export const findAnyLab = (id: string): Lab | undefined => findUserLab(id) ?? findLab(id);

export const isLabFilePath = (path: string): boolean => path.endsWith(".lab.ts");

/** Rebases an error's path, which is relative to the simulation's folder, onto the path that the user gave. */
export const withUserPath = (path: string, error: unknown): unknown =>
  isSourceError(error) && error.place
    ? new SourceError(error.reason, { ...error.place, path: join(dirname(path), error.place.path) })
    : error;
